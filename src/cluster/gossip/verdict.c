// SPDX-License-Identifier: Apache-2.0
#include "cluster/gossip/verdict.h"

// For each sight and member, the witnesses that have this sight of it.
typedef uint32_t tally[WF_SIGHT_SILENT + 1][WF_MEMBERS_MAX];

static unsigned count(uint32_t set)
{
    return (unsigned)__builtin_popcount(set);
}

bool wf_testimony_enough(const struct wf_testimony *t, uint32_t set)
{
    return 2 * count(set) > t->n || 2 * count(set & t->voters) > count(t->voters);
}

static unsigned regions(const struct wf_testimony *t, uint32_t set)
{
    uint32_t found = 0;

    for (unsigned i = 0; i < t->n; i++)
        found |= (set >> i & 1) << t->region[i];
    return count(found);
}

static bool convicts(const struct wf_testimony *t, uint32_t accusers)
{
    accusers &= ~t->doubting;
    return (accusers >> t->self & 1) && wf_testimony_enough(t, accusers) &&
           2 * regions(t, accusers) > regions(t, t->witnesses);
}

// Returns the members against whom the faulty edges are held.
static uint32_t blame(const struct wf_testimony *t, const uint32_t *faulty, uint32_t alive)
{
    uint32_t ends[WF_MEMBERS_MAX] = {0}, blamed = 0;

    for (unsigned i = 0; i < t->n; i++)
        for (uint32_t by = alive >> i & 1 ? faulty[i] : 0; by != 0; by &= by - 1) {
            ends[i] |= by & -by;
            ends[__builtin_ctz(by)] |= 1u << i;
        }
    for (unsigned i = 0; i < t->n; i++)
        for (uint32_t other = ends[i]; other != 0; other &= other - 1)
            if (count(ends[i]) >= count(ends[__builtin_ctz(other)]))
                blamed |= 1u << i;
    return blamed;
}

void wf_testimony_judge(const struct wf_testimony *t, enum wf_health out[WF_MEMBERS_MAX])
{
    uint32_t alive = 1u << t->self;
    tally by = {{0}};

    for (unsigned i = 0; i < t->n; i++) {
        for (unsigned w = 0; w < t->n; w++)
            if (w != i && (t->witnesses >> w & 1))
                by[wf_sight_at(t->sights[w], i)][i] |= 1u << w;
        if (by[WF_SIGHT_HEARD][i] != 0 || by[WF_SIGHT_LINK][i] != 0)
            alive |= 1u << i;
    }
    uint32_t cut = blame(t, by[WF_SIGHT_SILENT], alive);
    uint32_t impaired = blame(t, by[WF_SIGHT_LINK], alive);
    for (unsigned i = 0; i < t->n; i++) {
        if (by[WF_SIGHT_UNKNOWN][i] >> t->self & 1)
            out[i] = WF_HEALTH_UNKNOWN;
        else if (!(alive >> i & 1))
            out[i] = convicts(t, by[WF_SIGHT_SILENT][i]) ? WF_HEALTH_DOWN : WF_HEALTH_SUSPECT;
        else if (cut >> i & 1)
            out[i] = WF_HEALTH_ASYMMETRIC;
        else
            out[i] = impaired >> i & 1 ? WF_HEALTH_UDP_IMPAIRED : WF_HEALTH_UP;
    }
}
