// SPDX-License-Identifier: Apache-2.0
#include "state/core/audience.h"

#include <string.h>

#include "base/version.h"
#include "state/core/schema.h"

static bool find(struct wf_state_audience *s, const char *user)
{
    if (strcmp(s->last.name, user) == 0)
        return true;
    if (!wf_user_find(s->db, user, &s->last))
        return false;
    if (s->schema == 0)
        s->schema = wf_schema_version(s->db);
    s->removed_seq = 0;
    if (s->schema >= WF_SCHEMA_3) // which has the index
        s->removed_seq =
            (uint64_t)wf_db_int(s->db, 0,
                                "SELECT seq FROM audit WHERE target = ? AND code = 0"
                                " AND method = '/watchfire.v1.AccessService/RevokeRole'"
                                " ORDER BY id DESC LIMIT 1",
                                "s", user);
    return true;
}

static const char *display_name(void *ctx, const char *user)
{
    struct wf_state_audience *s = ctx;

    if (!*user || !find(s, user) || (s->to.seq != 0 && s->to.seq <= s->removed_seq))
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
