// SPDX-License-Identifier: Apache-2.0
#include "query/actions/maintenance_actions.h"

#include "proto/arena.h"
#include "proto/time.h"
#include "query/actions/trial.h"
#include "state/alerts/page_actions.h"
#include "state/apply.h"
#include "state/auth/principal.h"
#include "state/core/allowance.h"
#include "state/core/queries/read_time.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/resources/deletion.h"
#include "state/core/resources/things.h"
#include "state/maintenance/maintenance_adjust.h"
#include "state/maintenance/maintenance_ending.h"
#include "state/maintenance/maintenance_windows.h"

// Checks the smallest change of that kind. w.ends is 0 if the maintenance has no window.
static bool check_window(struct wf_op *op, const Wf__Maintenance *m, Wf__MaintenanceAction action,
                         struct wf_window w)
{
    Wf__AdjustMaintenanceRequest r = WF__ADJUST_MAINTENANCE_REQUEST__INIT;
    Google__Protobuf__Duration second = GOOGLE__PROTOBUF__DURATION__INIT;

    second.seconds = 1;
    r.name = m->name;
    r.action = action;
    r.window = w.ends != 0 ? wf_arena_time(op->arena, w.ends - 1) : nullptr;
    if (action == WF__MAINTENANCE_ACTION__EXTEND)
        r.extend_by = &second;
    if (action == WF__MAINTENANCE_ACTION__CORRECT) // neither direction silences any longer
        r.starts_at = wf_arena_time(op->arena, w.starts > op->time ? w.starts + 1 : w.starts - 1);
    return wf_check_adjustment(op, &r);
}

#define TRY_WINDOW(t, name, m, ACTION, w)                                                          \
    WF_TRY_ACTION(t, name, ADJUST_MAINTENANCE,                                                     \
                  check_window(&(t)->op, m, WF__MAINTENANCE_ACTION__##ACTION, w))

// Lists the services that m may have. m is NULL for new maintenance.
static void list_services(struct wf_trial *t, const Wf__Maintenance *m)
{
    struct wf_op *op = &t->op;

    for (const char *name = "";
         wf_trial_wants_targets(t) &&
         (name = wf_thing_after(&op->s->db, op->arena, &wf_kind_service, name));)
        WF_TRY_TARGET(t, name,
                      wf_may_add_to_maintenance(op, name) || wf_maintenance_has_service(m, name));
}

static bool check_announcing(struct wf_op *op)
{
    Wf__Maintenance announced = WF__MAINTENANCE__INIT;

    announced.body = "A message for customers";
    return wf_need_announcer(op, &announced);
}

static bool check_editing(struct wf_op *op, const Wf__Maintenance *m)
{
    return wf_need_own_thing(op, &wf_kind_maintenance, "name", m->name) && wf_need_announcer(op, m);
}

static void try_new(struct wf_trial *t)
{
    t->out->status = "new";
    WF_TRY_ACTION(t, "schedule", CREATE_MAINTENANCE, true);
    list_services(t, nullptr);
    WF_TRY_ACTION(t, "announce", CREATE_MAINTENANCE, check_announcing(&t->op));
}

static void try_stored(struct wf_trial *t, const Wf__Maintenance *m)
{
    struct wf_op *op = &t->op;
    struct wf_window next, previous;
    bool ahead = wf_window_next(&op->s->db, op->arena, m, op->time, &next);
    bool behind = wf_window_previous(&op->s->db, op->arena, m, op->time, &previous);
    struct wf_window shown = ahead ? next : behind ? previous : (struct wf_window){};

    t->out->status = !ahead ? "ended" : next.starts > op->time ? "scheduled" : "in_progress";
    TRY_WINDOW(t, "extend", m, EXTEND, shown);
    TRY_WINDOW(t, "end", m, END, shown);
    TRY_WINDOW(t, "cancel", m, CANCEL, shown);
    TRY_WINDOW(t, "correct", m, CORRECT, shown);
    if (ahead && behind)
        TRY_WINDOW(t, "correct_previous", m, CORRECT, previous);
    WF_TRY_ACTION(t, "edit", UPDATE_MAINTENANCE, check_editing(op, m));
    list_services(t, m);
    WF_TRY_ACTION(t, "announce", UPDATE_MAINTENANCE, check_editing(op, m) && check_announcing(op));
    WF_TRY_ACTION(t, "delete", DELETE_MAINTENANCE,
                  wf_need_deletable(op, &wf_kind_maintenance, m->name, 0));
}

bool wf_try_maintenance(struct wf_trial *t, const char *name)
{
    const Wf__Maintenance *m = wf_maintenance_find(&t->op.s->db, t->op.arena, name);

    if (m)
        try_stored(t, m);
    else if (!*name)
        try_new(t);
    return m || !*name;
}

// --- the link ---

// Follows the way of an AnswerCommand to wf_maintenance_adjust().
static void check_link(struct wf_op *op, const Wf__AnswerCommand *c)
{
    Wf__AdjustMaintenanceRequest r = WF__ADJUST_MAINTENANCE_REQUEST__INIT;
    struct wf_answerer by;
    const Wf__Page *p = wf_need_answerable(op, c, &by);

    if (!p || !wf_maintenance_ending_request(op, p, c->extend_minutes, &r) || !r.action)
        return;
    Wf__Command *cmd = wf_act_for_contact(op, by.contact, by.credential, true);
    if (!cmd)
        return;
    cmd->request_case = WF__COMMAND__REQUEST_ADJUST_MAINTENANCE;
    cmd->adjust_maintenance = wf_arena_clone(op->arena, &r.base);
    if (wf_need_allowance(op) && wf_need_method(op))
        wf_check_adjustment(op, &r);
}

const char *wf_link_extension_refusal(struct wf_state_reader *r, const Wf__AnswerCommand *c,
                                      wf_unix_ms now)
{
    static const struct wf_principal nobody = {};
    bool begun = wf_reader_begin(r);
    struct wf_trial t;
    struct wf_err err;

    wf_reader_set_time(r, now);
    wf_trial_open(&t, r, &nobody);
    check_link(&t.op, c);
    const char *refusal = wf_fits(&t.op) ? nullptr : t.op.result.messages[0];
    wf_trial_close(&t);
    return wf_reader_end(r, begun, WF_OK, &err) == WF_OK ? refusal : nullptr;
}
