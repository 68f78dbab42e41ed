// SPDX-License-Identifier: Apache-2.0
// The free disk space of a data directory: decides when it is low, and makes a node wait at the
// start while there is none.
#ifndef WF_DAEMON_DISK_SPACE_H
#define WF_DAEMON_DISK_SPACE_H

#include <stdbool.h>
#include <stdint.h>

#include "base/result.h"

// Returns true if this much free space is too little: less than WF_DISK_LOW, and after that until
// WF_DISK_LOW_END is free again. Pure.
bool wf_disk_space_is_low(bool was_low, uint64_t bytes);

// True if dir has less than WF_DISK_START_MIN free, or a quota allows less.
bool wf_disk_space_is_full(const char *dir);

// Wait until the file system of dir has WF_DISK_START_MIN free. A node with a full disk would stop
// at its first write, and take part in elections until then. Checks the space every second, and
// logs the reason for waiting now and every minute. Returns an error if the space cannot be read.
// Main thread.
int wf_disk_space_await(const char *dir, struct wf_err *err);

#endif
