// SPDX-License-Identifier: Apache-2.0
// A fair queue. Each address or caller has a lane, and the lanes take turns, so a caller with
// thousands of requests delays only its own. If both fast and other lanes have somebody waiting,
// every other turn goes to a fast lane. So neither kind can block the other. The owner embeds line,
// lanes and places; nothing is allocated. One thread.
#ifndef WF_BASE_LINE_H
#define WF_BASE_LINE_H

#include <stdbool.h>
#include <sys/queue.h>

struct wf_line_place {
    TAILQ_ENTRY(wf_line_place) next;
    struct wf_line_lane *lane; // NULL: not in the queue
};

struct wf_line_lane {
    TAILQ_HEAD(, wf_line_place) places;
    TAILQ_ENTRY(wf_line_lane) next; // in the queue while the lane has somebody waiting
    bool fast;
};

struct wf_line {
    TAILQ_HEAD(, wf_line_lane) lanes[2]; // [0] other lanes, [1] fast lanes
    bool fast_was_last;
    unsigned n;
};

void wf_line_init(struct wf_line *line);
void wf_line_lane_init(struct wf_line_lane *lane, bool fast);

// Adds p at the end of a lane. Requires that p is in no queue.
void wf_line_enter(struct wf_line *line, struct wf_line_lane *lane, struct wf_line_place *p);
// Removes p. Does nothing if p is in no queue.
void wf_line_leave(struct wf_line *line, struct wf_line_place *p);
// Removes and returns the next place. NULL if nobody waits.
struct wf_line_place *wf_line_next(struct wf_line *line);

#endif
