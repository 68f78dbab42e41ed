// SPDX-License-Identifier: Apache-2.0
#include "cluster/gossip/autopilot.h"

#include <string.h>

static bool has_been(const struct wf_seat *s, enum wf_fitness fitness, uint64_t ms)
{
    return s->fitness == fitness && s->for_ms >= ms;
}

// Both of a pair vote. The voter keeps its place unless the stand-in is better.
static struct wf_move finish(const struct wf_seat *stand_in)
{
    const struct wf_seat *voter = stand_in->stands_for;
    bool stays = voter->fitness == WF_FIT || stand_in->fitness == WF_GONE ||
                 voter->fitness == stand_in->fitness;
    const struct wf_seat *out = stays ? stand_in : voter;

    return (struct wf_move){out->leads ? WF_MOVE_HAND_OVER : WF_MOVE_DEMOTE, out,
                            stays ? voter : stand_in};
}

// Returns the standby whose region has the fewest other voters, or NULL. One that has a stand-in
// itself waits for its own place.
static const struct wf_seat *choose(const struct wf_seat *seats, unsigned n, unsigned voters,
                                    const struct wf_seat *lost)
{
    const struct wf_seat *best = NULL;
    unsigned fewest = voters;

    for (const struct wf_seat *s = seats; s < seats + n; s++) {
        bool idle = !s->voter && has_been(s, WF_FIT, WF_AUTOPILOT_WAIT_MS);
        unsigned beside = 0;
        for (const struct wf_seat *v = seats; v < seats + n; v++) {
            beside += v->voter && v != lost && strcmp(v->region, s->region) == 0;
            idle = idle && !(v->voter && v->stands_for == s);
        }
        if (idle && beside < fewest &&
            (2 * (beside + 1) < voters || strcmp(s->region, lost->region) == 0)) {
            best = s;
            fewest = beside;
        }
    }
    return best;
}

struct wf_move wf_autopilot_move(const struct wf_seat *seats, unsigned n)
{
    unsigned voters = 0, alive = 0;

    for (const struct wf_seat *s = seats; s < seats + n; s++) {
        voters += s->voter;
        alive += s->voter && s->fitness != WF_GONE;
    }
    if (voters < 3 || 2 * alive <= voters)
        return (struct wf_move){0};
    for (const struct wf_seat *s = seats; s < seats + n; s++) {
        if (voters > 3 && s->voter && s->stands_for && s->stands_for->voter)
            return finish(s);
    }
    for (const struct wf_seat *s = seats; s < seats + n; s++) {
        const struct wf_seat *back = s->voter ? s->stands_for : NULL;
        if (back && !back->voter && has_been(back, WF_FIT, WF_AUTOPILOT_BACK_MS))
            return (struct wf_move){WF_MOVE_PROMOTE, back, s};
    }
    for (const struct wf_seat *s = seats; s < seats + n; s++) {
        bool lost = s->voter && has_been(s, WF_GONE, WF_AUTOPILOT_WAIT_MS);
        const struct wf_seat *in = lost ? choose(seats, n, voters, s) : NULL;
        if (in)
            return (struct wf_move){in->stands_for == s ? WF_MOVE_PROMOTE : WF_MOVE_PLAN, in, s};
    }
    return (struct wf_move){0};
}

// Counts the voters in a region, as if `extra` (may be NULL) were a voter, too.
static unsigned voters_in(const struct wf_seat *seats, unsigned n, const char *region,
                          const struct wf_seat *extra)
{
    unsigned count = 0;

    for (const struct wf_seat *s = seats; s < seats + n; s++)
        count += (s->voter || s == extra) && strcmp(s->region, region) == 0;
    return count;
}

// Returns the invited standby, other than `first`, whose region has the fewest voters. A region gets
// no third voter: that would be a majority of five.
static const struct wf_seat *next_voter(const struct wf_seat *seats, unsigned n, unsigned voters,
                                        const struct wf_seat *first)
{
    const struct wf_seat *best = NULL;
    unsigned fewest = voters < 3 ? 3 : 2;

    for (const struct wf_seat *s = seats; s < seats + n; s++) {
        unsigned beside = voters_in(seats, n, s->region, first);
        if (s->invited && !s->voter && s != first && s->fitness == WF_FIT && beside < fewest) {
            best = s;
            fewest = beside;
        }
    }
    return best;
}

const struct wf_seat *wf_autopilot_grow(const struct wf_seat *seats, unsigned n)
{
    unsigned voters = 0;

    for (const struct wf_seat *s = seats; s < seats + n; s++) {
        if (s->voter && (s->fitness != WF_FIT || s->stands_for))
            return NULL;
        voters += s->voter;
    }
    const struct wf_seat *first = voters < 5 ? next_voter(seats, n, voters, NULL) : NULL;
    return voters % 2 == 0 || next_voter(seats, n, voters, first) ? first : NULL;
}
