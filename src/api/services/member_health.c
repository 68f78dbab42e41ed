// SPDX-License-Identifier: Apache-2.0
#include "api/services/member_health.h"

#include "cluster/gossip/sights.h"
#include "proto/time.h"

_Static_assert((int)WF_SIGHT_SILENT == (int)WF__HEARING__SILENT &&
                   (int)WF_AGREEMENT_DIFFERS == (int)WF__DIGEST_AGREEMENT__DIFFERS &&
                   (int)WF_HEALTH_ASYMMETRIC == (int)WF__MEMBER_HEALTH__ASYMMETRIC,
               "the same numbers");

void wf_member_health_fill(Wf__Member *m, const struct wf_gossip_view *v,
                           struct wf_member_sights *room)
{
    const struct wf_gossip_seen *seen = wf_gossip_find(v, m->id);
    struct wf_region_sight sights[WF_MEMBERS_MAX];
    if (!seen)
        return;
    m->health = (Wf__MemberHealth)seen->health;
    m->digest = (Wf__DigestAgreement)seen->digest;
    m->boot = seen->boot;
    m->doubts_itself = seen->doubts_itself;
    if (seen->clock_known)
        wf_duration_init(m->clock_offset = &room->offset, seen->clock_ahead_ms);
    m->seen_from = room->list;
    m->n_seen_from = wf_region_sights(v, (unsigned)(seen - v->members), sights);
    for (unsigned i = 0; i < m->n_seen_from; i++) {
        Wf__RegionSight *s = room->list[i] = &room->sights[i];
        wf__region_sight__init(s);
        s->region = sights[i].region;
        s->hearing = (Wf__Hearing)sights[i].sight;
        s->loss_percent = sights[i].loss_percent;
        if (sights[i].rtt_us == 0)
            continue;
        s->round_trip = &room->round_trips[i];
        google__protobuf__duration__init(s->round_trip);
        s->round_trip->seconds = sights[i].rtt_us / 1000000;
        s->round_trip->nanos = (int32_t)(sights[i].rtt_us % 1000000 * 1000);
    }
}
