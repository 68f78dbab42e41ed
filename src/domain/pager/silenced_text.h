// SPDX-License-Identifier: Apache-2.0
// Words the monitors that a silence would suppress, for the doctor and the CLI. Any thread.
#ifndef WF_PAGER_SILENCED_TEXT_H
#define WF_PAGER_SILENCED_TEXT_H

#include "base/arena.h"
#include "watchfire/v1/common.pb-c.h"

// Returns "heartbeat backup, probe shop and 3 more" for total monitors, of which the first n are known.
// Requires an arena that does not fail.
const char *wf_silenced_list(struct wf_arena *a, Wf__SilencedMonitor *const *monitors, size_t n,
                             size_t total);

#endif
