// SPDX-License-Identifier: Apache-2.0
// Writes the log's lines to stderr. A reader that stands still, or a disk that hangs, must not keep a page back. So a
// node has a thread for it, and nobody waits for that longer than WF_LOG_WAIT_MS. Any thread.
#ifndef WF_BASE_STDERR_H
#define WF_BASE_STDERR_H

#include <stdbool.h>
#include <stddef.h>

// Starts the thread, which never ends. Until then, or if this returns false, each caller writes its own line.
bool wf_stderr_start(void);
// Takes a line with its newline. It is written on return, unless stderr is stuck. Then WF_LOG_KEPT_BYTES wait, and
// further lines are dropped. Returns how many were dropped before this one, if this one is taken.
unsigned long wf_stderr_put(const char *line, size_t len);

#endif
