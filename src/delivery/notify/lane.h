// SPDX-License-Identifier: Apache-2.0
// A lane is what one provider has under way. A provider that hangs fills only its own lane. Each kind of
// traffic has its own, so that no page waits for other messages. So has each push service, and each
// recipient of an outgoing webhook or a primary pager.
#ifndef WF_NOTIFY_LANE_H
#define WF_NOTIFY_LANE_H

#include <stdbool.h>
#include <sys/queue.h>

#include "base/limits.h"
#include "delivery/notify/traffic.h"

struct wf_send_lane {
    char provider[WF_NAME_MAX + 1];
    char origin[128]; // of the push service; or that recipient; or empty
    enum wf_traffic traffic;
    unsigned jobs, flying;
    unsigned limit;      // of flying
    uint64_t first_poll; // when its most overdue poll was due
    unsigned waiting;    // counted again in each round
    LIST_ENTRY(wf_send_lane) others;
};
LIST_HEAD(wf_send_lanes, wf_send_lane);

// Counts one more job in the delivery's lane, which it creates if necessary. Returns NULL if out of memory.
// Whoever ends the lane's last job removes and frees the lane.
struct wf_send_lane *wf_send_lane_join(struct wf_send_lanes *lanes, const char *provider,
                                       const Wf__Delivery *d);
bool wf_same_provider(const struct wf_send_lane *a, const struct wf_send_lane *b);

#endif
