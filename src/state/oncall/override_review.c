// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/override_review.h"

#include <string.h>
#include <sys/param.h>

#include "proto/time.h"
#include "state/auth/access.h"
#include "state/oncall/override_rules.h"
#include "state/oncall/swaps.h"

static Wf__NoEffect why_no_effect(struct wf_op *op, const struct wf_override_effect *e)
{
    const Wf__Override *o = e->m;

    if (o->offered || e->ms > 0)
        return WF__NO_EFFECT__UNSPECIFIED;
    if (*o->user && !wf_may_hold(op, o->user, WF__INCIDENT_ROLE__UNSPECIFIED))
        return WF__NO_EFFECT__UNAVAILABLE;
    return *o->instead_of && !o->taken && e->replaced == 0 ? WF__NO_EFFECT__NO_SHIFT
                                                           : WF__NO_EFFECT__REPLACED;
}

static bool same_receivers(const struct wf_override_effect *e)
{
    bool same = e->n_passed_on_to == e->m->n_passed_on_to;

    for (size_t i = 0; same && i < e->n_passed_on_to; i++)
        same = strcmp(e->passed_on_to[i], e->m->passed_on_to[i]) == 0;
    return same;
}

static void review(struct wf_op *op, struct wf_arena *a, const struct wf_override_effect *e)
{
    Wf__Override *o = e->m;
    Wf__NoEffect why = why_no_effect(op, e);
    bool new_swap = o->swap && !o->swap->agreed;

    if (why == o->no_effect && !new_swap && same_receivers(e))
        return;
    o->passed_on_to = e->passed_on_to;
    o->n_passed_on_to = e->n_passed_on_to;
    if (new_swap) {
        wf_duration_init(o->swap->agreed = wf_arena_alloc(a, sizeof *o->swap->agreed), e->replaced);
        o->swap->last_shift_ends_at = wf_arena_time(a, e->replaced_until);
    }
    if (!why)
        o->no_effect_from = NULL;
    else if (!o->no_effect)
        o->no_effect_from = wf_arena_time(a, MAX(op->time, wf_timestamp_ms(o->starts_at)));
    o->no_effect = why;
    wf_override_amend(op, o);
}

void wf_overrides_review(struct wf_op *op, const char *schedule)
{
    struct wf_arena a;

    if (!wf_has_schema(op, WF_SCHEMA_9) || op->s->alone ||
        !wf_db_int(&op->s->db, 0, "SELECT 1 FROM overrides WHERE schedule = ? AND ends_at > ?",
                   "si", schedule, op->time))
        return;
    wf_arena_init_sure(&a);
    const struct wf_coverage *c = wf_shifts_evaluate(op, &a, schedule);
    op->shifts += c->work;
    wf_swaps_end_broken(op, c);
    for (size_t i = 0; i < c->n_overrides; i++)
        review(op, &a, &c->overrides[i]);
    wf_arena_free(&a);
}
