// SPDX-License-Identifier: Apache-2.0
// Counts the starts of a node in the file "boot" of its data directory. Main thread.
#ifndef WF_DAEMON_BOOT_H
#define WF_DAEMON_BOOT_H

#include <stdint.h>

#include "base/result.h"

// Counts this start, durably. If the file is missing or damaged, the count begins again at 1.
int wf_boot_count(const char *dir, uint32_t *boot, struct wf_err *err);

#endif
