// SPDX-License-Identifier: Apache-2.0
// Gives a restored user their shifts, resources and follow-up work back.
#include <string.h>

#include "base/limits/state.h"
#include "proto/time.h"
#include "state/accounts/offboarding.h"
#include "state/accounts/offboarding_record.h"
#include "state/accounts/places.h"
#include "state/accounts/restore_parts.h"
#include "state/auth/groups.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/hooks.h"
#include "state/customers/affected.h"
#include "state/incident/tasks.h"
#include "state/oncall/followers.h"
#include "state/oncall/kept_shifts.h"
#include "state/oncall/override_restore.h"
#include "state/oncall/schedule.h"
#include "state/oncall/schedule_names.h"
#include "state/oncall/shifts.h"
#include "state/oncall/time_off.h"
#include "state/postmortems/actions.h"
#include "state/postmortems/postmortem.h"
#include "state/services/restriction.h"

// --- resources ----------------------------------------------------------------------------------

static const struct wf_kind *kind_named(const struct wf_op *op, const char *word)
{
    for (int i = 0; i < op->s->hooks->n_kinds; i++)
        if (strcmp(wf_kind_word(op->s->hooks->kinds[i]), word) == 0)
            return op->s->hooks->kinds[i];
    return NULL;
}

// The successor stays in their own turns, and others may have joined since.
static bool is_crowded(struct wf_op *op, const ProtobufCMessage *resource)
{
    struct wf_chosen people = {0};

    if (resource->descriptor == &wf__schedule__descriptor)
        wf_schedule_members(op->arena, (const Wf__Schedule *)resource, 0, &people);
    return people.n > WF_LIST_MAX;
}

static void restore_resource(const struct wf_restoration *r, const struct wf_kind *k,
                             const Wf__OffboardedDuty *duty)
{
    struct wf_op *op = r->op;
    const char *name =
        k->current_name ? k->current_name(&op->s->db, op->arena, duty->name) : duty->name;
    ProtobufCMessage *resource = wf_thing_find(&op->s->db, op->arena, k, name);
    struct wf_places_outcome outcome = {.missed = true};
    struct wf_kind kind = *k;

    if (resource)
        outcome = wf_places_give_back(op->arena, resource, duty, r->user);
    if (outcome.changed && is_crowded(op, resource))
        outcome = (struct wf_places_outcome){.missed = true};
    if (outcome.missed)
        wf_restoration_report(r, false, duty->kind, name);
    if (!outcome.changed)
        return;
    if (!outcome.paged) // an ordinary edit would reactivate a suspended silence or probe
        kind.changed = NULL;
    wf_thing_replace(op, &kind, resource,
                     wf_arena_printf(op->arena, "%s restored %s in the %s %s", op->display, r->user,
                                     duty->kind, name));
    wf_restoration_report(r, true, duty->kind, name);
}

// --- shifts -------------------------------------------------------------------------------------

// A swap comes back as a whole, or not at all.
static bool is_restorable(struct wf_op *op, const Wf__OffboardedDuty *duty,
                          Wf__OffboardedDuty *const *all, size_t n)
{
    const Wf__SwapHalf *swap = duty->override->swap;

    for (size_t i = 0; swap && !duty->override_after && i < n; i++)
        if (all[i]->override && !all[i]->override_after &&
            strcmp(all[i]->override->id, swap->other_half) == 0 &&
            !wf_override_is_restorable(op, all[i]->override, NULL))
            return false;
    return wf_override_is_restorable(op, duty->override, duty->override_after);
}

static void restore_overrides(const struct wf_restoration *r, Wf__OffboardedDuty *const *all,
                              size_t n)
{
    struct wf_op *op = r->op;
    bool *restorable = wf_arena_calloc(op->arena, n, sizeof *restorable);

    for (size_t i = 0; i < n; i++)
        restorable[i] = all[i]->override && is_restorable(op, all[i], all, n);
    for (size_t i = 0; i < n; i++) {
        const Wf__Override *o = all[i]->override;
        if (restorable[i])
            wf_override_restore(op, o, r->user);
        if (o && wf_timestamp_ms(o->ends_at) > op->time)
            wf_restoration_report(r, restorable[i], WF_DUTY_OVERRIDE, o->id);
    }
}

static void refresh_with_followers(struct wf_op *op, const char *name)
{
    const Wf__Schedule *s =
        (const void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_schedule, name);
    const Wf__SchedulePlan *plan = wf_shifts_plan_of(&op->s->db, op->arena, name);

    if (!s || !plan)
        return;
    wf_followers_update(op, s, plan, WF_PLAN_NO_EDIT);
    wf_shifts_refresh(op, name);
}

// The shifts are computed last, because a swap ends if its shifts are missing. Returns the number of schedules.
static size_t restore_shifts(const struct wf_restoration *r, Wf__OffboardedDuty *const *all,
                             size_t n)
{
    struct wf_op *op = r->op;
    struct wf_chosen schedules = {0};

    for (size_t i = 0; i < n; i++) {
        all[i]->name = wf_schedule_current_name(&op->s->db, op->arena, all[i]->name);
        wf_choose(op->arena, &schedules, &all[i]->name, 1, NULL);
        if (all[i]->override)
            all[i]->override->schedule = all[i]->name;
    }
    restore_overrides(r, all, n);
    for (size_t i = 0; i < n; i++)
        if (!all[i]->override)
            restore_resource(r, &wf_kind_schedule, all[i]);
    for (size_t i = 0; i < schedules.n; i++)
        wf_kept_shifts_avoid_own_backup(op, schedules.user[i]);
    for (size_t i = 0; i < schedules.n;
         i++) // primaries first, which give their followers the rules
        if (wf_follower_after(op, schedules.user[i], ""))
            refresh_with_followers(op, schedules.user[i]);
    for (size_t i = 0; i < schedules.n; i++)
        if (!wf_follower_after(op, schedules.user[i], ""))
            wf_shifts_refresh(op, schedules.user[i]);
    return schedules.n;
}

// --- follow-up work -----------------------------------------------------------------------------

// Each returns false if the work is finished, or somebody else has it now.

static bool restore_task(const struct wf_restoration *r, const Wf__OffboardedDuty *duty)
{
    Wf__UpdateTaskRequest request = WF__UPDATE_TASK_REQUEST__INIT;
    Wf__Task task = WF__TASK__INIT;

    if (!wf_db_int(&r->op->s->db, 0,
                   "SELECT 1 FROM tasks WHERE incident = ? AND number = ? AND owner = ?"
                   " AND closed = 0",
                   "iis", (int64_t)wf_incident_number(duty->name), (int64_t)duty->number,
                   duty->successor))
        return false;
    request.incident_id = duty->name;
    request.task = &task;
    task.number = duty->number;
    task.owner = r->user;
    wf_task_update(r->op, &request);
    return true;
}

static bool restore_action(const struct wf_restoration *r, const Wf__OffboardedDuty *duty)
{
    Wf__UpdateActionRequest request = WF__UPDATE_ACTION_REQUEST__INIT;
    Wf__Action action = WF__ACTION__INIT;

    request.incident_id = action.incident_id = duty->name;
    request.action = &action;
    action.number = duty->number;
    action.owner = r->user;
    const Wf__Action *now = wf_action_read(&r->op->s->db, r->op->arena, wf_action_id(&action));
    if (!now || now->state != WF__ACTION_STATE__OPEN || strcmp(now->owner, duty->successor) != 0)
        return false;
    action.incident_id = "";
    wf_action_update(r->op, &request);
    return true;
}

static bool restore_postmortem(const struct wf_restoration *r, const Wf__OffboardedDuty *duty)
{
    struct wf_op *op = r->op;
    const char *display = op->display;
    Wf__UpdatePostmortemRequest request = WF__UPDATE_POSTMORTEM_REQUEST__INIT;
    Wf__Postmortem change = WF__POSTMORTEM__INIT;
    const Wf__Postmortem *due = wf_rows_doc(
        &op->s->db, op->arena, &wf__postmortem__descriptor,
        wf_db_query(&op->s->db, "SELECT doc FROM postmortems WHERE incident = ? AND state = 1", "i",
                    (int64_t)wf_incident_number(duty->name)));

    if (!due || strcmp(due->owner, duty->successor) != 0)
        return false;
    request.postmortem = &change;
    change.incident_id = duty->name;
    change.owner = r->user;
    wf_postmortem_update(op, &request);
    op->display = display; // the update appends "(admin)"
    return true;
}

static void restore_work(const struct wf_restoration *r, const Wf__OffboardedDuty *duty)
{
    bool tried = strcmp(duty->kind, WF_DUTY_TASK) == 0     ? restore_task(r, duty)
                 : strcmp(duty->kind, WF_DUTY_ACTION) == 0 ? restore_action(r, duty)
                                                           : restore_postmortem(r, duty);

    wf_restoration_report(r, wf_restoration_succeeded(r->op) && tried, duty->kind, duty->name);
}

// --- all duties ---------------------------------------------------------------------------------

// Returns the cost, in resources.
static int restore(const struct wf_restoration *r, Wf__OffboardedDuty *const *duties, size_t n)
{
    const Wf__OffboardedDuty *duty = duties[0];
    const struct wf_kind *k = kind_named(r->op, duty->kind);

    if (duty->override || k == &wf_kind_schedule)
        return (int)(restore_shifts(r, duties, n) * WF_SCHEDULE_TRANSFER_COST + n);
    if (k)
        restore_resource(r, k, duty);
    else if (strcmp(duty->kind, WF_DUTY_SCIM_ROLE) == 0)
        wf_groups_review_responder(r->op, r->user);
    else if (strcmp(duty->kind, WF_DUTY_LOGIN_ROLE) == 0)
        return 0; // the next login decides
    else if (!duty->time_off)
        restore_work(r, duty);
    else if (wf_timestamp_ms(duty->time_off->ends_at) > r->op->time)
        wf_restoration_report(r, wf_time_off_restore(r->op, duty->time_off), duty->kind,
                              duty->name);
    return k == &wf_kind_team ? WF_SCHEDULE_TRANSFER_COST : 1; // a team can be large
}

bool wf_restore_duties(const struct wf_restoration *r)
{
    struct wf_op *op = r->op;
    Wf__OffboardedDuty **duties;
    size_t n;

    for (int budget = WF_TRANSFERS_MAX;
         budget > 0 && (n = wf_offboarding_record_take(op, r->user, &duties)) > 0;)
        budget -= restore(r, duties, n);
    wf_restrictions_look(op); // the user's silences have the rights of an owner again
    wf_affected_look_all(op);
    return !wf_offboarding_record_has_duties(&op->s->db, r->user);
}
