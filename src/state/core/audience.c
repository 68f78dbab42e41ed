// SPDX-License-Identifier: Apache-2.0
#include "state/core/audience.h"

#include <string.h>

static const char *display_name(void *ctx, const char *user)
{
    struct wf_state_audience *s = ctx;

    if (!*user || (strcmp(s->last.name, user) != 0 && !wf_user_find(s->db, user, &s->last)))
        return NULL;
    return *s->last.display_name ? s->last.display_name : s->last.name;
}

struct wf_audience *wf_state_audience_init(struct wf_state_audience *s, struct wf_db *db,
                                           struct wf_arena *arena)
{
    *s = (struct wf_state_audience){.to = {.arena = arena, .display_name = display_name, .ctx = s},
                                    .db = db};
    return &s->to;
}
