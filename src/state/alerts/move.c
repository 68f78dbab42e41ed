// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/move.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "proto/time.h"
#include "state/core/hooks.h"
#include "state/core/near.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/alerts/alert_requests.h"
#include "state/alerts/decoys.h"
#include "state/escalation/deserted.h"
#include "state/escalation/escalation_parts.h"
#include "state/alerts/ledger.h"
#include "state/escalation/person_state.h"
#include "state/alerts/quiet.h"
#include "state/outbox/waiting.h"
#include "state/outages/cause_tables.h"
#include "state/outages/leaders.h"
#include "state/services/memo.h"
#include "state/alert_rules/merging.h"
#include "state/services/restriction.h"
#include "state/services/service.h"
#include "state/services/service_names.h"

bool wf_can_take_alerts(struct wf_db *db, struct wf_arena *a, const Wf__Service *s)
{
    return !s->shadow && wf_policy_of(db, a, s)->n_steps > 0;
}

// by is NULL if nobody moves this alert by hand.
static bool has_room(struct wf_op *op, const struct wf_alert *a, const Wf__Service *to,
                     const Wf__Actor *by)
{
    return wf_room_for(&op->s->db, op->arena, to, a->owner, by, a->m->signal) > 0;
}

// In the new service, the same key belongs to another alert.
static void leave_key_behind(struct wf_op *op, int64_t alert)
{
    struct wf_db *db = &op->s->db;

    op->s->may_have.routes = true;
    wf_db_run(db,
              "REPLACE INTO routed SELECT owner, key, id FROM open_alerts"
              " WHERE id = ? AND key <> ''",
              "i", alert);
    wf_db_run(db, "UPDATE open_alerts SET key = '' WHERE id = ?", "i", alert);
}

static void change_service(struct wf_op *op, struct wf_alert *a, const Wf__Service *to)
{
    struct wf_db *db = &op->s->db;
    Wf__Alert *m = a->m;

    leave_key_behind(op, a->number);
    wf_alert_change_owner(op, a->number, a->owner, to->name);
    (void)wf_near_count(db, a->owner, -1);
    (void)wf_near_count(db, to->name, 1);
    wf_marks_drop(db, WF_MARK_MOVED, m->id);
    wf_mark_set(db, WF_MARK_MOVED, m->id, to->name, 1);
    a->owner = m->service = to->name;
    a->service = to;
    a->print = 0;
    m->moved = true;
    m->policy = m->wait_route = "";
    m->wait_before_paging = m->waited_before = NULL;
}

static void stop_paging(struct wf_op *op, struct wf_alert *a)
{
    Wf__Alert *m = a->m;

    wf_people_apply(m, WF_PERSON_ON_RELIEVED);
    wf_alert_hush(op, a);
    wf_waiting_drop_updates(op, a);
    wf_deserted_forget(op, a);
    op->s->hooks->primary_release(op, a);
    wf_alert_overrule_holds(op, m);
}

static struct wf_case case_of(struct wf_op *op, const struct wf_alert *a)
{
    return (struct wf_case){.db = &op->s->db,
                            .arena = op->arena,
                            .service = a->service,
                            .signal = a->m->signal,
                            .at = op->time,
                            .steps = WF_SILENCE_STEPS,
                            .policy = a->m->policy,
                            .alert = a->m};
}

// Returns the name under which the alert's group stays together, or "" if its service does not group it.
static const char *group_of(struct wf_op *op, const struct wf_alert *a)
{
    const Wf__Alert *m = a->m;
    struct wf_case c = case_of(op, a);
    uint8_t key[WF_HASH_SIZE];

    if (*m->moved_group)
        return m->moved_group;
    if (m->hold && m->hold->kind == WF__HOLD_KIND__GROUP)
        return m->hold->alert_id;
    return wf_group_key(&c, key) ? m->id : "";
}

// Puts the alert behind the first alert of its group, if that is in the new service already.
static void rejoin_group(struct wf_op *op, struct wf_alert *a)
{
    Wf__Alert *m = a->m;
    struct wf_case c = case_of(op, a);
    Wf__Hold *h = *m->moved_group
                      ? wf_leaders_hold(&c, a->number, wf_timestamp_ms(m->triggered_at), m->urgency)
                      : NULL;

    if (!h || h->kind != WF__HOLD_KIND__GROUP)
        return;
    m->hold = h;
    wf_alert_note(op, a, WF__PAGER_ACTION__SUPPRESSED, wf_hold_words(op->arena, h));
    wf_merging_end(op, m);
}

// Gives the alert its urgency in the new service. Returns when that rises.
static wf_unix_ms set_urgency(struct wf_op *op, struct wf_alert *a)
{
    Wf__Alert *m = a->m;
    wf_unix_ms rises = INT64_MAX;

    if (m->urgency != WF__URGENCY__HIGH)
        m->urgency = wf_holds_urgency(op, a->service, m->signal, op->time, &rises);
    if (m->urgency !=
        WF__URGENCY__HIGH) // only an urgent alert overrules what suppresses the service
        m->escalated_seq = 0;
    return rises;
}

// The new service's hours, maintenance and silences applied to urgent alerts too.
static wf_unix_ms set_urgency_before_schema_9(struct wf_op *op, struct wf_alert *a)
{
    wf_unix_ms rises;

    a->m->escalated_seq = 0;
    a->m->urgency = wf_holds_urgency(op, a->service, a->m->signal, op->time, &rises);
    return rises;
}

// The caller has set moved_by and moved_group.
static void move(struct wf_op *op, struct wf_alert *a, const Wf__Service *to, const Wf__Actor *by)
{
    Wf__Alert *m = a->m;
    const char *from = m->service;

    stop_paging(op, a);
    wf_symptom_release(op, a->number, false);
    change_service(op, a, to);
    wf_unix_ms rises =
        wf_has_schema(op, WF_SCHEMA_9) ? set_urgency(op, a) : set_urgency_before_schema_9(op, a);
    Wf__PagerRecord *r = wf_alert_record(op, a, WF__PAGER_ACTION__MOVED, 0);
    r->from_service = from;
    wf_ledger_put(op, by, a->number, r,
                  wf_arena_printf(op->arena, "%s was moved from %s to %s", m->id, from, to->name));
    if (rises != INT64_MAX)
        wf_alert_note(op, a, WF__PAGER_ACTION__SUPPRESSED, wf_service_why_low(op->arena, rises));
    wf_alert_restart(op, a, op->time, "it has another service");
    if (!m->hold)
        rejoin_group(op, a);
}

void wf_move_mark_reasons(struct wf_arena *a, const Wf__Alert *m, struct wf_chosen *c)
{
    for (size_t i = 0; *m->moved_by && i < c->n; i++) {
        Wf__PageReason *why = wf_page_reason_copy(a, c->why[i]);
        why->moved_by = m->moved_by;
        c->why[i] = why;
    }
}

bool wf_alert_move_along(struct wf_op *op, struct wf_alert *a, const Wf__Alert *leader)
{
    if (!leader->moved || strcmp(leader->service, a->m->service) == 0 || a->m->kind ||
        wf_may_be_decoy(op, leader))
        return false;
    const Wf__Service *to = wf_memo_service(op, leader->service);
    if (!to || !wf_can_take_alerts(&op->s->db, op->arena, to) || !has_room(op, a, to, NULL))
        return false;
    a->m->moved_by = leader->moved_by;
    a->m->moved_group = leader->moved_group;
    move(op, a, to, &wf_the_pager);
    return true;
}

bool wf_alert_is_movable(struct wf_db *, struct wf_arena *, const Wf__Alert *m)
{
    return !m->kind; // Watchfire finds and resolves its own alerts by their service
}

bool wf_check_movable(struct wf_op *op, const Wf__Alert *m)
{
    return wf_alert_is_movable(&op->s->db, op->arena, m) ||
           wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_CHANGEABLE,
                     "%s is about Watchfire itself, and cannot be moved: reassign it instead",
                     m->id);
}

static bool need_destination(struct wf_op *op, const struct wf_alert *a, const Wf__Service *to)
{
    if (!wf_can_take_alerts(&op->s->db, op->arena, to))
        return wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_NOBODY_TO_PAGE, "service", 0,
                            "%s was not moved, because %s %s and would page nobody: choose another "
                            "service, or reassign the alert",
                            a->m->id, wf_named(op, "service", to->name),
                            to->shadow ? "is in shadow mode" : "has no escalation steps");
    return has_room(op, a, to, op->actor) ||
           wf_refuse_at(
               op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "service", 0,
               "%s was not moved, because %s has too many open alerts: reassign it instead",
               a->m->id, wf_named(op, "service", to->name));
}

bool wf_can_move_to(struct wf_op *op, const struct wf_alert *a, const char *service)
{
    const Wf__Service *to = (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_service, service);

    return to && strcmp(a->m->service, service) != 0 && need_destination(op, a, to);
}

void wf_alert_move(struct wf_op *op, const Wf__MoveAlertRequest *r)
{
    const char *name = wf_service_current_name(&op->s->db, op->arena, r->service);
    const Wf__Service *to = (void *)wf_need_thing(op, &wf_kind_service, "service", name);
    struct wf_alert a;

    if (!to || !wf_need_alert(op, r->alert_id, &a) ||
        !wf_check_control(op, r->alert_id, &a, "move"))
        return;
    if (strcmp(a.m->service, to->name) != 0) {
        if (!wf_check_movable(op, a.m) || !need_destination(op, &a, to))
            return;
        if (wf_has_schema(op, WF_SCHEMA_9)) {
            a.m->moved_by = op->actor->name;
            a.m->moved_group = group_of(op, &a);
        }
        move(op, &a, to, op->actor);
        wf_decoy_shaped(op, &a, op->actor); // after a revocation, the next firing is routed again
        wf_leaders_release(op, a.number);
        wf_alert_catch_up(op, &a);
    }
    WF_ANSWER(op, Wf__MoveAlertResponse, wf__move_alert_response__init)->alert = a.m;
}
