// SPDX-License-Identifier: Apache-2.0
// Who is on call over time: steps, each of which holds until the next one. Layers, overrides and
// their result are all timelines. One owner; no I/O.
//
// Memory is the only thing that can fail here. It marks the timeline as failed, which is checked
// once at the end.
#ifndef WF_PAGER_TIMELINE_H
#define WF_PAGER_TIMELINE_H

#include <stdbool.h>
#include <stddef.h>

#include "base/clock.h"

// A set of people: bit i is person i of a list that the caller keeps.
typedef unsigned __int128 wf_people;
enum { WF_PEOPLE_MAX = 128 };
#define WF_PERSON(i) ((wf_people)1 << (i))

struct wf_step {
    wf_unix_ms at;
    wf_people who; // 0: nobody
};

// Begins as {0}. Before its first step nobody is on call.
struct wf_timeline {
    struct wf_step *steps; // ascending
    size_t n, cap;
    bool failed;
};

void wf_timeline_free(struct wf_timeline *t);

// From then on they are on call. Not before the last step; at the same time it replaces that.
void wf_timeline_set(struct wf_timeline *t, wf_unix_ms at, wf_people who);

// The step that holds at that time; NULL: none does yet.
const struct wf_step *wf_timeline_at(const struct wf_timeline *t, wf_unix_ms at);

enum wf_stacking {
    WF_REPLACES, // above where it has somebody, else below
    WF_JOINS,    // both
    WF_WITHIN,   // below where above has somebody, else nobody
};

// Put one timeline on another. out is empty, and none of the two.
void wf_timeline_stack(struct wf_timeline *out, const struct wf_timeline *below,
                       const struct wf_timeline *above, enum wf_stacking how);

// For some hours somebody goes (0: nobody) and somebody comes (0: nobody). With both, who comes is
// on call only where who goes was.
void wf_timeline_override(struct wf_timeline *t, wf_unix_ms from, wf_unix_ms until, wf_people goes,
                          wf_people comes);

// Take everybody out who is not in the set.
void wf_timeline_keep(struct wf_timeline *t, wf_people who);

// The next time without anybody that ends after *from, at most until the end. True: there is one,
// from *from to *until.
bool wf_timeline_gap(const struct wf_timeline *t, wf_unix_ms end, wf_unix_ms *from,
                     wf_unix_ms *until);

#endif
