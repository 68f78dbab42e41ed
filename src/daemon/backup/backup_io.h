// SPDX-License-Identifier: Apache-2.0
// Writes large files without delaying commits, which need the same disk and cores. Calls block.
#ifndef WF_DAEMON_BACKUP_IO_H
#define WF_DAEMON_BACKUP_IO_H

#include <stddef.h>
#include <stdint.h>

#include "base/clock.h"
#include "base/result.h"

// Set fd, and zero the rest.
struct wf_paced_file {
    int fd;
    size_t written; // since the last pause
    wf_mono_ns began;
};

// Writes all n bytes. After each MiB it flushes the file, and pauses for as long as that MiB took.
int wf_paced_write(struct wf_paced_file *f, const uint8_t *data, size_t n, struct wf_err *err);

// Give this thread its own table of descriptors, with stdin, stdout and stderr only. A thread that
// waits for a dead disk survives SIGKILL and keeps its files open. These are then only its files in
// the folder, and not the port and the data directory, which the node needs to start again.
void wf_backup_own_files(void);

#endif
