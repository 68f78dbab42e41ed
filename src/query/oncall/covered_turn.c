// SPDX-License-Identifier: Apache-2.0
#include "query/oncall/covered_turn.h"

#include <string.h>

#include "state/core/db/schema.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"
#include "state/oncall/kept_shifts.h"
#include "state/oncall/overrides.h"
#include "state/oncall/shifts.h"

static bool is_covered_now(struct wf_state_reader *r, const char *schedule, const char *user,
                           wf_unix_ms now)
{
    const Wf__Schedule *s = (void *)wf_thing_find(r->db, &r->arena, &wf_kind_schedule, schedule);
    const struct wf_shifts_asked q = {.from = now, .until = now + 1, .max = 1};
    Wf__Override **overrides;
    Wf__Shift **shifts;

    if (!s || wf_shifts_find(r->db, &r->arena, schedule, &q, &shifts) == 0 ||
        shifts[0]->n_users == 0)
        return false;
    size_t n = wf_overrides_between(r->db, &r->arena, schedule, q.from, q.until, &overrides);
    for (size_t i = 0; i < n; i++) {
        const Wf__Override *o = overrides[i];
        if (!o->offered && (o->taken || strcmp(o->instead_of, user) == 0))
            return true;
    }
    return wf_kept_until(s) > now;
}

bool wf_state_turn_is_covered(struct wf_state_reader *r, const char *schedule, const char *user,
                              wf_unix_ms now, wf_unix_ms ends)
{
    const struct wf_shifts_asked q = {now, ends, 1, WF_SHIFTS_WITH, user};
    Wf__Shift **own;
    bool covered = wf_schema_version(r->db) >= WF_SCHEMA_10 &&
                   is_covered_now(r, schedule, user, now) &&
                   wf_shifts_find(r->db, &r->arena, schedule, &q, &own) == 0;

    return wf_reader_finish(r, WF_OK, NULL) == WF_OK && covered;
}
