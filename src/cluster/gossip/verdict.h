// SPDX-License-Identifier: Apache-2.0
// What the members' sights come to at one moment. A pure function. The rules:
//
// - A member is down if this node itself finds it silent, no witness hears it, and its accusers are
//   enough and stand in a majority of the witnesses' regions. With fewer it is suspect.
// - A faulty edge between living members is held against the end that has more of them, and against
//   both if they have as many.
#ifndef WF_GOSSIP_VERDICT_H
#define WF_GOSSIP_VERDICT_H

#include "cluster/gossip/view.h"

_Static_assert(WF_MEMBERS_MAX < 32, "a set of members has a bit for each place");

struct wf_testimony {
    unsigned n, self;
    uint32_t voters;
    uint32_t witnesses;             // whose sights are current; self is one
    uint32_t doubting;              // these accuse nobody
    uint8_t region[WF_MEMBERS_MAX]; // the first place with the same region
    uint64_t sights[WF_MEMBERS_MAX];
};

static inline enum wf_sight wf_sight_at(uint64_t sights, unsigned place)
{
    return (enum wf_sight)(sights >> 2 * place & 3);
}

// True if the set is a majority of the members, or of the voters.
bool wf_testimony_enough(const struct wf_testimony *t, uint32_t set);

void wf_testimony_judge(const struct wf_testimony *t, enum wf_health out[WF_MEMBERS_MAX]);

#endif
