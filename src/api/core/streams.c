// SPDX-License-Identifier: Apache-2.0
#include "api/core/streams.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/budget.h"
#include "base/limits/api.h"

struct wf_streamer *wf_streams_enter(struct wf_streams *all, const char *who)
{
    struct wf_budget open = {.max = WF_SUBSCRIBERS_MAX};
    struct wf_streamer *by = NULL;
    for (struct wf_streamer *s = LIST_FIRST(all); s; s = LIST_NEXT(s, others)) {
        open.used += s->n;
        if (strcmp(s->name, who) == 0)
            by = s;
    }
    if (!wf_budget_room(&open, by ? by->n : 0, 1))
        return NULL;
    if (!by) {
        if (!(by = calloc(1, sizeof *by)))
            return NULL;
        snprintf(by->name, sizeof by->name, "%s", who);
        wf_line_lane_init(&by->lane, false);
        LIST_INSERT_HEAD(all, by, others);
    }
    by->n++;
    return by;
}

void wf_streams_leave(struct wf_streamer *by)
{
    if (--by->n > 0)
        return;
    LIST_REMOVE(by, others);
    free(by);
}
