// SPDX-License-Identifier: Apache-2.0
// A member as each region sees it, for people and metrics. Pure.
#ifndef WF_GOSSIP_SIGHTS_H
#define WF_GOSSIP_SIGHTS_H

#include "cluster/gossip/view.h"

struct wf_region_sight {
    const char *region;  // points into the view
    enum wf_sight sight; // the best of its other members'
    // The means of those that hear datagrams, and have measured. rtt_us 0: neither is known.
    uint32_t rtt_us, loss_percent;
};

// Fills in one for each region, and returns their number. subject is a place in the view.
unsigned wf_region_sights(const struct wf_gossip_view *v, unsigned subject,
                          struct wf_region_sight out[WF_MEMBERS_MAX]);

#endif
