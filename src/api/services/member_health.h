// SPDX-License-Identifier: Apache-2.0
// What gossip knows of a member, in the status. Pure.
#ifndef WF_API_MEMBER_HEALTH_H
#define WF_API_MEMBER_HEALTH_H

#include "cluster/gossip/view.h"
#include "watchfire/v1/cluster.pb-c.h"

// The messages to which the member points.
struct wf_member_sights {
    Wf__RegionSight sights[WF_MEMBERS_MAX], *list[WF_MEMBERS_MAX];
    Google__Protobuf__Duration round_trips[WF_MEMBERS_MAX], offset;
};

// Fills in the member with m->id, which then points into v and room.
void wf_member_health_fill(Wf__Member *m, const struct wf_gossip_view *v,
                           struct wf_member_sights *room);

#endif
