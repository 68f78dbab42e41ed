// SPDX-License-Identifier: Apache-2.0
#include "proto/arena.h"
#include "query/actions/trial.h"
#include "query/forecast/planned_hold.h"
#include "state/core/resources/deletion.h"
#include "state/core/resources/things.h"
#include "state/maintenance/maintenance_adjust.h"
#include "state/policies/policy.h"
#include "state/services/checklist.h"
#include "state/services/lifecycle.h"
#include "state/services/service_names.h"

// Says whether a new critical alert would page. The lifecycle stage has no effect on that.
static const char *status_of(struct wf_op *op, const Wf__Service *s)
{
    if (s->shadow)
        return "shadow";
    const Wf__Policy *policy = wf_policy_of(&op->s->db, op->arena, s);
    if (policy->n_steps == 0)
        return *s->policy ? "no_steps" : "no_policy";
    const Wf__Hold *hold = wf_forecast_planned_hold(&op->s->db, op->arena, s, op->time);
    if (hold)
        return hold->kind == WF__HOLD_KIND__MAINTENANCE ? "maintenance" : "silenced";
    return s->never_urgent ? "low_urgency" : "paging";
}

static bool check_owner(struct wf_op *op, const Wf__Service *s)
{
    return wf_need_own_thing(op, &wf_kind_service, "name", s->name) != nullptr;
}

// The service's team may send an update that changes nothing but its window, so the request must say so.
static bool check_resuming(struct wf_op *op, const Wf__Service *s)
{
    Wf__UpdateServiceRequest *r = op->cmd->update_service;

    r->service = WF_NEW(op->arena, Wf__Service, wf__service__init);
    r->service->name = s->name;
    return check_owner(op, s);
}

// Without a stage, the service moves to its next.
static bool check_stage(struct wf_op *op, const Wf__Service *s, Wf__Stage stage)
{
    Wf__AdvanceServiceRequest r = WF__ADVANCE_SERVICE_REQUEST__INIT;

    r.name = s->name;
    r.stage = stage;
    return wf_need_advance(op, &r) != nullptr;
}

static void try_stages(struct wf_trial *t, const Wf__Service *s)
{
    WF_TRY_ACTION(t, "advance", ADVANCE_SERVICE, check_stage(&t->op, s, WF__STAGE__UNSPECIFIED));
    WF_TRY_ACTION(t, "change_stage", ADVANCE_SERVICE, check_owner(&t->op, s));
    for (int stage = WF__STAGE__PROTOTYPE; stage <= WF__STAGE__SUNSET; stage++)
        WF_TRY_TARGET(t, wf_stage_word(stage), check_stage(&t->op, s, (Wf__Stage)stage));
}

// Returns a checklist item that the caller owns, or "".
static const char *own_item(const struct wf_op *op, const Wf__Service *s)
{
    for (size_t i = 0; i < s->n_checks; i++)
        if (wf_owns_check(op, s, s->checks[i]->point))
            return s->checks[i]->point;
    return "";
}

static void try_checklists(struct wf_trial *t, const Wf__Service *s)
{
    struct wf_op *op = &t->op;

    WF_TRY_ACTION(t, "set_check", SET_CHECK, wf_need_check_right(op, s, own_item(op, s)));
    for (int stage = WF__STAGE__PROTOTYPE; stage <= WF__STAGE__SUNSET && wf_trial_wants_targets(t);
         stage++) {
        const Wf__Checklist *c = wf_checklist_of(&op->s->db, op->arena, stage);
        for (size_t i = 0; i < c->n_points; i++)
            WF_TRY_TARGET(t, c->points[i]->name, wf_need_check_right(op, s, c->points[i]->name));
    }
}

bool wf_try_service(struct wf_trial *t, const char *name)
{
    struct wf_op *op = &t->op;
    const Wf__Service *s =
        (const Wf__Service *)wf_thing_find(&op->s->db, op->arena, &wf_kind_service, name);

    if (!s)
        return false;
    t->out->status = status_of(op, s);
    WF_TRY_ACTION(t, "edit", UPDATE_SERVICE, check_owner(op, s));
    WF_TRY_ACTION(t, "rename", RENAME_SERVICE, check_owner(op, s) && wf_need_renamable(op, s));
    WF_TRY_ACTION(t, "delete", DELETE_SERVICE, wf_need_deletable(op, &wf_kind_service, name, 0));
    WF_TRY_ACTION(t, "test_alert", TRIGGER_ALERT, true);
    WF_TRY_ACTION(t, "schedule_maintenance", CREATE_MAINTENANCE, wf_need_addable_service(op, name));
    WF_TRY_ACTION(t, "resume", UPDATE_SERVICE, check_resuming(op, s));
    try_stages(t, s);
    try_checklists(t, s);
    return true;
}
