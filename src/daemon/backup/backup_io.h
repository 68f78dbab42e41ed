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

#endif
