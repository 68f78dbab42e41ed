// SPDX-License-Identifier: Apache-2.0
// The status and actions of an override, a cover request or a swap.
#include "proto/time.h"
#include "query/actions/trial.h"
#include "state/oncall/override_checks.h"
#include "state/oncall/override_rules.h"
#include "state/oncall/overrides.h"
#include "state/oncall/swaps.h"
#include "state/oncall/user_shifts.h"

static const char *status_of(const struct wf_op *op, const Wf__Override *o)
{
    if (wf_timestamp_ms(o->ends_at) <= op->time)
        return "ended";
    if (o->offered)
        return wf_cover_declined_by(o, op->actor->name) ? "declined" : "requested";
    if (o->no_effect)
        return "no_effect";
    return wf_timestamp_ms(o->starts_at) <= op->time ? "active" : "scheduled";
}

static bool check_accept(struct wf_op *op, const char *id)
{
    Wf__Override *o = wf_need_override(op, id), *other_half;

    return o && wf_override_check_accept(op, o, &other_half, WF_CHECKED_BY_READER);
}

static bool check_accept_part(struct wf_op *op, const char *id)
{
    Wf__AcceptShiftRequest r = WF__ACCEPT_SHIFT_REQUEST__INIT;

    r.id = id;
    r.starts_at = wf_arena_time(op->arena, op->time);
    return wf_override_check_accept_parts(op, &r);
}

static bool check_decline(struct wf_op *op, const char *id)
{
    const Wf__Override *o = wf_need_override(op, id);

    return o && wf_override_check_decline(op, o);
}

static bool check_cancel(struct wf_op *op, const char *id)
{
    const Wf__Override *o = wf_need_override(op, wf_swap_open_half(op, id));

    return o && wf_override_check_cancel(op, o);
}

bool wf_try_override(struct wf_trial *t, const char *id)
{
    struct wf_op *op = &t->op;
    const Wf__Override *o = wf_override_find(op, id);

    if (!o)
        return false;
    t->out->status = status_of(op, o);
    WF_TRY_ACTION(t, "accept", ACCEPT_SHIFT, check_accept(op, id));
    WF_TRY_ACTION(t, "accept_part", ACCEPT_SHIFT, check_accept_part(op, id));
    if (!wf_cover_declined_by(o, op->actor->name))
        WF_TRY_ACTION(t, "decline", DECLINE_SHIFT, check_decline(op, id));
    WF_TRY_ACTION(t, "cancel", DELETE_OVERRIDE, check_cancel(op, id));
    return true;
}
