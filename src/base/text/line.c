// SPDX-License-Identifier: Apache-2.0
#include "base/text/line.h"

#include <stddef.h>

#include "base/assert.h"

void wf_line_lane_init(struct wf_line_lane *lane, bool fast)
{
    TAILQ_INIT(&lane->places);
    lane->fast = fast;
}

void wf_line_init(struct wf_line *line)
{
    TAILQ_INIT(&line->lanes[false]);
    TAILQ_INIT(&line->lanes[true]);
    line->fast_was_last = false;
    line->n = 0;
}

void wf_line_enter(struct wf_line *line, struct wf_line_lane *lane, struct wf_line_place *p)
{
    WF_ASSERT(!p->lane);
    if (TAILQ_EMPTY(&lane->places))
        TAILQ_INSERT_TAIL(&line->lanes[lane->fast], lane, next);
    TAILQ_INSERT_TAIL(&lane->places, p, next);
    p->lane = lane;
    line->n++;
}

void wf_line_leave(struct wf_line *line, struct wf_line_place *p)
{
    struct wf_line_lane *lane = p->lane;
    if (!lane)
        return;
    WF_ASSERT(line->n > 0);
    TAILQ_REMOVE(&lane->places, p, next);
    if (TAILQ_EMPTY(&lane->places))
        TAILQ_REMOVE(&line->lanes[lane->fast], lane, next);
    p->lane = NULL;
    line->n--;
}

struct wf_line_place *wf_line_next(struct wf_line *line)
{
    bool fast = !line->fast_was_last;
    if (TAILQ_EMPTY(&line->lanes[fast]))
        fast = !fast;
    struct wf_line_lane *lane = TAILQ_FIRST(&line->lanes[fast]);
    if (!lane)
        return NULL;
    line->fast_was_last = fast;
    TAILQ_REMOVE(&line->lanes[fast], lane, next);
    TAILQ_INSERT_TAIL(&line->lanes[fast], lane, next);
    struct wf_line_place *p = TAILQ_FIRST(&lane->places);
    wf_line_leave(line, p);
    return p;
}
