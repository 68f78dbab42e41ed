// SPDX-License-Identifier: Apache-2.0
// Detects that the node is out of inodes or file descriptors. Main thread.
#ifndef WF_DAEMON_SHORTAGE_H
#define WF_DAEMON_SHORTAGE_H

#include "base/telemetry/metrics.h"
#include "daemon/runtime/config.h"

// Starts as zeros.
struct wf_shortage {
    struct wf_listener_metrics listeners;
    uint64_t dropped;  // connections, at the last check
    uint64_t until_ms; // descriptors count as exhausted until then
};

// True if the process has too few free descriptors to accept an alert and send its page, and clients
// are not the cause: they must not be able to restart a node. Any thread.
bool wf_has_used_up_descriptors(void);

// Returns the bits of base/node_condition.h that apply. May block if the disk hangs.
unsigned wf_shortage_check(struct wf_shortage *s, const struct wf_config *config,
                           struct wf_metrics *metrics, uint64_t now_ms);

#endif
