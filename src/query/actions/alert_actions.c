// SPDX-License-Identifier: Apache-2.0
// The actions on an alert, a request, an offer or a reminder. An action that would change nothing is left out, and so is
// one that means nothing for that kind of alert.
#include <string.h>

#include "domain/pager/alert_kind.h"
#include "domain/pager/alert_status.h"
#include "query/actions/trial.h"
#include "state/alert_rules/merging.h"
#include "state/alerts/alert_notes.h"
#include "state/alerts/alert_requests.h"
#include "state/alerts/alerts.h"
#include "state/alerts/move.h"
#include "state/auth/access.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/integrations/sources.h"
#include "state/responders/commanders.h"
#include "state/responders/muster.h"
#include "state/services/restriction.h"

// --- targets ------------------------------------------------------------------------------------

typedef bool target_check(struct wf_op *op, const struct wf_alert *a, const char *target);

// A storm has many candidates, so each check gives its memory back.
static bool accepts(const struct wf_trial *t, const struct wf_alert *a, target_check *check,
                    const char *target)
{
    struct wf_op probe = t->op;
    struct wf_arena_mark mark = wf_arena_here(probe.arena);
    bool accepted = check(&probe, a, target) && wf_fits(&probe);

    wf_arena_back(probe.arena, mark);
    return accepted;
}

static void try_resources(struct wf_trial *t, const struct wf_alert *a, const struct wf_kind *kind,
                          const char *prefix, target_check *check)
{
    struct wf_op *op = &t->op;

    for (const char *name = "";
         wf_trial_wants_targets(t) && (name = wf_thing_after(&op->s->db, op->arena, kind, name));) {
        const char *target = wf_arena_printf(op->arena, "%s%s", prefix, name);
        WF_TRY_TARGET(t, target, accepts(t, a, check, target));
    }
}

static const char *user_after(struct wf_op *op, const char *name)
{
    return wf_rows_text(&op->s->db, op->arena,
                        wf_db_query(&op->s->db,
                                    "SELECT name FROM users WHERE name > ? ORDER BY name LIMIT 1",
                                    "s", name));
}

static void try_assignees(struct wf_trial *t, const struct wf_alert *a)
{
    for (const char *name = ""; wf_trial_wants_targets(t) && (name = user_after(&t->op, name));) {
        const char *target = wf_arena_printf(t->op.arena, "user:%s", name);
        WF_TRY_TARGET(t, target, accepts(t, a, wf_check_assignee, target));
    }
    try_resources(t, a, &wf_kind_team, "team:", wf_check_assignee);
    try_resources(t, a, &wf_kind_schedule, "schedule:", wf_check_assignee);
    try_resources(t, a, &wf_kind_service, "service:", wf_check_assignee);
}

static bool can_merge_into(struct wf_op *op, const struct wf_alert *a, const char *id)
{
    struct wf_alert into;

    return strcmp(a->m->merged_into, id) != 0 && wf_need_live_alert(op, id, &into) &&
           wf_check_alert_merge(op, a->m, into.m);
}

static int64_t open_alert_before(struct wf_op *op, int64_t number)
{
    return wf_db_int(&op->s->db, 0, "SELECT max(id) FROM open_alerts WHERE id < ?", "i", number);
}

static void try_merge_targets(struct wf_trial *t, const struct wf_alert *a)
{
    for (int64_t n = INT64_MAX;
         wf_trial_wants_targets(t) && (n = open_alert_before(&t->op, n)) != 0;) {
        const char *id = wf_alert_id(t->op.arena, n);
        WF_TRY_TARGET(t, id, accepts(t, a, can_merge_into, id));
    }
}

static bool can_attach_to(struct wf_op *op, const struct wf_alert *a, const char *id)
{
    struct wf_err why;

    op->private_incident = wf_incident_number(id); // as wf_run_with_privacy() lets a member use it
    return strcmp(a->m->incident_id, id) != 0 &&
           wf_check_incident_member(&op->s->db, wf_incident_number(id), op->who, &why) == WF_OK &&
           wf_need_open_incident(op, id);
}

// Returns the newest open incident below *number that the alert can be added to, or NULL.
static const char *next_incident(struct wf_trial *t, const struct wf_alert *a, int64_t *number)
{
    while ((*number = wf_db_int(&t->op.s->db, 0,
                                "SELECT id FROM incidents WHERE state <> 4 AND id < ?"
                                " ORDER BY id DESC LIMIT 1",
                                "i", *number)) != 0) {
        const char *id = wf_arena_printf(t->op.arena, "INC-%lld", (long long)*number);
        if (accepts(t, a, can_attach_to, id))
            return id;
    }
    return NULL;
}

// --- actions ------------------------------------------------------------------------------------

static bool is_open(const struct wf_alert *a)
{
    return a->m->state != WF__ALERT_STATE__RESOLVED;
}

// Only the people who were asked respond to a request.
static bool is_wanted(struct wf_op *op, const struct wf_alert *a, Wf__Answer answer)
{
    return (!wf_alert_asks(a->m) || wf_alert_person(a->m, op->actor->name)) &&
           !wf_alert_has_answer(op, a, op->actor, answer);
}

static void try_answers(struct wf_trial *t, const struct wf_alert *a)
{
    struct wf_op *op = &t->op;
    const struct wf_alert_question *question = wf_alert_question(a->m);
    bool is_request = wf_alert_is_request(a->m);
    const char *id = a->m->id;

    if (is_wanted(op, a, WF__ANSWER__ACKNOWLEDGE))
        WF_TRY_ACTION(t, "acknowledge", ACKNOWLEDGE_ALERT,
                      wf_check_answer(op, id, a, WF__ANSWER__ACKNOWLEDGE));
    if ((a->service || is_request) && is_wanted(op, a, WF__ANSWER__SNOOZE))
        WF_TRY_ACTION(t, "snooze", SNOOZE_ALERT, wf_check_answer(op, id, a, WF__ANSWER__SNOOZE));
    if ((a->service || is_request || (question && question->no)) &&
        is_wanted(op, a, WF__ANSWER__ESCALATE))
        WF_TRY_ACTION(t, "escalate", ESCALATE_ALERT,
                      wf_check_answer(op, id, a, WF__ANSWER__ESCALATE));
    if (is_open(a) && (is_request || !wf_alert_asks(a->m)))
        WF_TRY_ACTION(t, "resolve", RESOLVE_ALERT, wf_check_answer(op, id, a, WF__ANSWER__RESOLVE));
}

static void try_handovers(struct wf_trial *t, const struct wf_alert *a)
{
    struct wf_op *op = &t->op;
    const char *id = a->m->id;

    WF_TRY_ACTION(t, "reassign", REASSIGN_ALERT, wf_check_control(op, id, a, "reassign"));
    try_assignees(t, a);
    WF_TRY_ACTION(t, "move", MOVE_ALERT,
                  wf_check_control(op, id, a, "move") && wf_check_movable(op, a->m));
    try_resources(t, a, &wf_kind_service, "", wf_can_move_to);
    WF_TRY_ACTION(t, "merge", MERGE_ALERT, wf_check_control(op, id, a, "merge"));
    try_merge_targets(t, a);
}

static void try_attaching(struct wf_trial *t, const struct wf_alert *a)
{
    int64_t number = INT64_MAX;
    const char *id = wf_trial_wants(t, "attach") ? next_incident(t, a, &number) : NULL;

    if (!id)
        return;
    WF_TRY_ACTION(t, "attach", ATTACH_ALERT, wf_check_control(&t->op, a->m->id, a, "attach"));
    for (; id && wf_trial_wants_targets(t); id = next_incident(t, a, &number))
        WF_TRY_TARGET(t, id, true);
}

static bool can_declare(struct wf_op *op, const Wf__Alert *m)
{
    Wf__Incident draft = WF__INCIDENT__INIT;

    return wf_need_role(op, wf_role_to_hold(op, WF__INCIDENT_ROLE__COMMANDER)) &&
           wf_muster_declaring(op, m->id, &draft, &(struct wf_alert){0});
}

// True for a commander who has accepted a request about an alert that has no incident.
static bool is_to_declare(const struct wf_op *op, const struct wf_alert *a)
{
    const Wf__PagedPerson *own = wf_alert_person(a->m, op->actor->name);

    return a->m->for_commander && is_open(a) && !*a->m->incident_id && own &&
           own->answer == WF__ANSWER__ACKNOWLEDGE;
}

static void try_service_actions(struct wf_trial *t, const struct wf_alert *a)
{
    struct wf_op *op = &t->op;
    const char *id = a->m->id;

    if (a->m->state == WF__ALERT_STATE__ACKNOWLEDGED)
        WF_TRY_ACTION(t, "unacknowledge", UNACKNOWLEDGE_ALERT, wf_check_live(op, id, a));
    if (wf_alert_is_waiting(a->m))
        WF_TRY_ACTION(t, "release", RELEASE_ALERTS, true);
    try_handovers(t, a);
    try_attaching(t, a);
    WF_TRY_ACTION(t, "page_commander", CALL_COMMANDER,
                  wf_check_live(op, id, a) && wf_check_commander_call(op, a->m));
    // An outsider's silence is saved, but skips the service.
    if (wf_trial_wants(t, "silence") && !wf_restricts(op, a, op->actor))
        WF_TRY_ACTION(t, "silence", CREATE_SILENCE, true);
}

bool wf_try_alert(struct wf_trial *t, const char *id)
{
    struct wf_op *op = &t->op;
    struct wf_alert a;

    if (!wf_alert_load(op, wf_alert_number(id), &a))
        return false;
    if (!is_open(&a))
        wf_alert_fill_unknown(&op->s->db, op->arena, a.m);
    t->out->status = wf_alert_status_word(a.m, false);
    try_answers(t, &a);
    if (a.service)
        try_service_actions(t, &a);
    if (a.service || is_to_declare(op, &a))
        WF_TRY_ACTION(t, "declare", DECLARE_INCIDENT, can_declare(op, a.m));
    WF_TRY_ACTION(t, "add_note", ADD_ALERT_NOTE, wf_need_note_room(op, &a));
    WF_TRY_ACTION(t, "redact", REDACT_TEXT, true);
    return true;
}
