// SPDX-License-Identifier: Apache-2.0
// A limit that many holders share without fixed parts. No holder gets more than is left for the
// others: a single holder gets at most half, two get a third each, so a new one still finds room.
// One thread.
#ifndef WF_BASE_BUDGET_H
#define WF_BASE_BUDGET_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/param.h>

struct wf_budget {
    size_t max, used;
    size_t peak; // the highest use so far; the reader of this metric resets it
};

// The parts of a front's budgets that one address holds.
struct wf_holdings {
    size_t request_bytes, response_bytes, health_watches;
    size_t secondary_bytes, secondary_connections; // console traffic at the public listener
    size_t response_counted;                       // see wf_budget_count()
    uint64_t address;                              // the same whenever that address comes back
};

// True if a holder that has held may take more on top.
static inline bool wf_budget_room(const struct wf_budget *b, size_t held, size_t more)
{
    size_t left = b->used < b->max ? b->max - b->used : 0;
    return more <= left && held + more <= left - more;
}

// The same for addresses, of which a stranger may have many. Thirteen use up a budget, each with half
// of what is left. So half as much again is given out in small shares, which last for hundreds.
enum { WF_BUDGET_SHARES = 64 };
static inline bool wf_budget_room_for_address(const struct wf_budget *b, size_t held, size_t more)
{
    return wf_budget_room(b, held, more) ||
           b->used + (held + more) * WF_BUDGET_SHARES <= b->max + b->max / 2;
}

// Records that one part of a holder's share changed from one size to another.
static inline void wf_budget_move(struct wf_budget *b, size_t *held, size_t from, size_t to)
{
    b->used = b->used - from + to;
    *held = *held - from + to;
    if (b->used > b->peak)
        b->peak = b->used;
}

// Records what an address holds now, where it can come to hold more than it has room for. Only its
// share is counted. So the excess takes its own room, and nobody else's.
static inline void wf_budget_count(struct wf_budget *b, size_t *counted, size_t held)
{
    size_t others = b->used - *counted, all = b->max + b->max / 2;
    size_t share =
        MAX((b->max - MIN(others, b->max)) / 2, (all - MIN(others, all)) / (WF_BUDGET_SHARES + 1));
    wf_budget_move(b, counted, *counted, MIN(held, MAX(*counted, share)));
}

#endif
