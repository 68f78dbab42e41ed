// SPDX-License-Identifier: Apache-2.0
// Acknowledges, snoozes, escalates, reassigns and resolves alerts.
#include "base/assert.h"
#include "domain/pager/alert_kind.h"
#include "proto/time.h"
#include "state/core/hooks.h"
#include "state/responders/commanders.h"
#include "state/alerts/alert_requests.h"
#include "state/alerts/decoys.h"
#include "state/escalation/deserted.h"
#include "state/escalation/escalation_parts.h"
#include "state/alerts/group_answer.h"
#include "state/alerts/ledger.h"
#include "state/responders/joining.h"
#include "state/responders/muster.h"
#include "state/escalation/person_state.h"
#include "state/escalation/policy_edit.h"
#include "state/escalation/primary_step.h"
#include "state/responders/requests.h"
#include "state/escalation/returning.h"
#include "state/outbox/answered.h"
#include "state/outbox/stood_down.h"
#include "state/outbox/waiting.h"
#include "state/integrations/episodes.h"
#include "state/integrations/late.h"
#include "state/services/memo.h"
#include "state/alert_rules/merging.h"
#include "state/services/service.h"
#include "state/degraded/awaited.h"
#include "state/degraded/early_answers.h"
#include "state/degraded/positions.h"
#include "state/outages/brief_refresh.h"
#include "state/outages/stand_down.h"

enum { REASSIGNED_MS = 5 * 60 * 1000 };

// Resolves the alert. The sentence that says so is on the record.
static void finish(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by, const char *sentence)
{
    Wf__Alert *m = a->m;

    wf_group_answer_leave(op, a);
    m->state = WF__ALERT_STATE__RESOLVED;
    m->resolved_by = by->name;
    m->resolved_at = wf_arena_time(op->arena, wf_quieted_at(op, m));
    m->escalates_at = m->ack_ends_at = NULL;
    wf_alert_need_nobody(m);
    wf_alert_stop_unneeded(op, a);
    if (a->service || by != &wf_the_pager) {
        wf_stand_down_replaces_update(op, a);
        wf_waiting_update(op, a, by, sentence);
    } else {
        wf_stood_down_forget(op, a->number);
    }
    wf_alert_store(op, a, INT64_MAX);
    if (by->kind == WF__ACTOR_KIND__USER)
        wf_early_note_closed(op, a);
    wf_episode_forget(op, m);
    wf_merging_end(op, m);
    wf_briefs_alert_ended(op, a);
    if (m->commander_call_id[0] != '\0')
        wf_muster_dismiss(op, wf_alert_number(m->commander_call_id), by, sentence);
}

void wf_alert_resolve_by(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by)
{
    bool is_timeout =
        a->service && by == &wf_the_pager; // of a lease, or the service's idle_timeout

    if (by->kind == WF__ACTOR_KIND__USER)
        wf_decoy_resolving(op, a);
    if (a->service && by != &wf_the_pager)
        wf_episode_resolved(op, a->m->signal->key);
    a->m->expired = is_timeout && wf_has_schema(op, WF_SCHEMA_10);
    finish(op, a, by, wf_alert_note_by(op, a, by, WF__PAGER_ACTION__RESOLVED, "resolved"));
}

void wf_alert_end(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by, const char *why)
{
    const char *sentence = wf_arena_printf(op->arena, "%s is over (%s)", a->m->id, why);

    wf_alert_say(op, a, by, WF__PAGER_ACTION__RESOLVED, sentence);
    finish(op, a, by, sentence);
}

// Only requests that were made at schema 7 or later know who asked.
static bool is_commander_request(const Wf__Alert *m)
{
    return m->for_commander && *m->requested_by;
}

static void acknowledge(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by,
                        int64_t snooze_ms)
{
    static const char *const words[2][2] = {{"is coming for", "comes later for"},
                                            {"acknowledged", "snoozed"}};
    Wf__Alert *m = a->m;

    WF_ASSERT(m->state != WF__ALERT_STATE__RESOLVED);
    const char *sentence = wf_alert_note_by(op, a, by, WF__PAGER_ACTION__ACKNOWLEDGED,
                                            words[a->service != NULL][snooze_ms > 0]);

    if (snooze_ms == 0 && (a->service || wf_alert_is_request(m)))
        wf_joining_note_work(op, m->incident_id, by);
    // A commander is needed now.
    if (!a->service && (m->escalates_at || is_commander_request(m)) && snooze_ms > 0) {
        wf_alert_stop_person(op, a, wf_alert_person(m, by->name));
        return;
    }
    m->state = WF__ALERT_STATE__ACKNOWLEDGED;
    m->acknowledged_by = by->name;
    if (!m->acknowledged_at)
        m->acknowledged_at = wf_arena_time(op->arena, wf_quieted_at(op, m));
    if (wf_alert_stop_unneeded(op, a))
        m->escalates_at = NULL;
    if (m->drill)
        op->s->hooks->drill_acknowledged(op, a);
    if (!a->service)
        return;
    if (wf_has_schema(op, WF_SCHEMA_7))
        wf_deserted_forget(op, a);
    if (!m->shadow)
        wf_five_minutes_begin(op, a);
    m->snoozed = snooze_ms > 0 && wf_has_schema(op, WF_SCHEMA_4);
    m->ack_ends_at = wf_arena_time(
        op->arena, wf_when(op) + (snooze_ms > 0 ? snooze_ms : wf_service_ack_ms(a->service)));
    if (m->urgency == WF__URGENCY__LOW &&
        snooze_ms == 0) // it is not worth a reminder each half hour
        m->ack_ends_at = NULL;
    wf_waiting_update(op, a, by, sentence);
}

static void pass_on(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by, Wf__PagedPerson *p)
{
    wf_alert_note_by(op, a, by, WF__PAGER_ACTION__DECLINED,
                     a->service ? "escalated" : "cannot come for");
    wf_alert_overrule_holds(op, a->m);
    wf_alert_stop_person(op, a, p);
    a->m->n_returns_to = 0;
    if (p && a->service && wf_has_schema(op, WF_SCHEMA_4)) {
        a->escalated_by = p->user;
        // Otherwise an undeliverable alert would return to them at once.
        wf_person_apply(p, WF_PERSON_ON_ESCALATED);
    }
    if (a->service || a->m->escalates_at)
        a->m->escalates_at = wf_arena_time(op->arena, wf_when(op));
}

bool wf_alert_has_answer(struct wf_op *op, const struct wf_alert *a, const Wf__Actor *by,
                         Wf__Answer answer)
{
    bool person = by->kind == WF__ACTOR_KIND__USER;
    const Wf__PagedPerson *p = person ? wf_alert_person(a->m, by->name) : NULL;
    bool counts = (p && p->needed) || (person && wf_acknowledged_in_primary(op, a->m));
    bool stands = a->m->state == WF__ALERT_STATE__ACKNOWLEDGED && !counts;

    return a->service ? answer == WF__ANSWER__ACKNOWLEDGE && stands : p && p->answer == answer;
}

bool wf_alert_answer(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by, Wf__Answer answer,
                     int64_t snooze_ms)
{
    Wf__Alert *m = a->m;
    bool person = by->kind == WF__ACTOR_KIND__USER;
    Wf__PagedPerson *p = person ? wf_alert_person(m, by->name) : NULL;
    bool was_needed = p && p->needed;
    bool said = wf_alert_has_answer(op, a, by, answer);

    if (person)
        wf_answered_note(op, by->name);
    if (answer != WF__ANSWER__ESCALATE || !op->spooled)
        wf_awaited_release(op, a->number);
    if (m->state == WF__ALERT_STATE__RESOLVED || said)
        return false;
    if (wf_answer_outdated(op, m, by, answer)) {
        if (answer == WF__ANSWER__RESOLVE)
            wf_alert_fire_anew(op, a, wf_timestamp_ms(m->repeated_at));
        return false;
    }
    if (a->service && answer != WF__ANSWER__ESCALATE && (person || op->spooled) &&
        wf_said_before(op, m)) {
        wf_alert_note_by(op, a, by, WF__PAGER_ACTION__ACKNOWLEDGED,
                         "acknowledged an earlier firing of");
        return false;
    }
    if (answer != WF__ANSWER__ESCALATE && answer != WF__ANSWER__RESOLVE &&
        wf_answer_overtaken(op, m, by->name)) {
        wf_alert_note_by(op, a, by, WF__PAGER_ACTION__ACKNOWLEDGED, "came too late to acknowledge");
        return false;
    }
    if (person && !p && m->n_people < wf_alert_people_max(op->s->schema))
        p = wf_alert_add_person(op, m, by->name);
    if (p && p->answer && answer == WF__ANSWER__RESOLVE)
        wf_request_report_now(op, m);
    if (p)
        wf_person_respond(p, answer, wf_arena_time(op->arena, wf_quieted_at(op, m)));
    if (answer == WF__ANSWER__RESOLVE) {
        wf_alert_resolve_by(op, a, by);
        return true;
    }
    if (answer != WF__ANSWER__ACKNOWLEDGE && is_commander_request(m))
        wf_request_back_out(op, m, by->name);
    if (answer != WF__ANSWER__ESCALATE && a->service)
        wf_returning_note_answer(op, a, p, was_needed);
    if (answer == WF__ANSWER__ESCALATE)
        pass_on(op, a, by, p);
    else if (answer == WF__ANSWER__SNOOZE)
        acknowledge(op, a, by, snooze_ms > 0 ? snooze_ms : WF_SNOOZE_S * 1000);
    else
        acknowledge(op, a, by, 0);
    wf_alert_catch_up(op, a);
    return true;
}

void wf_alert_give(struct wf_op *op, struct wf_alert *a, const struct wf_chosen *c)
{
    Wf__Alert *m = a->m;

    WF_ASSERT(a->service);
    wf_alert_note_by(op, a, op->actor, WF__PAGER_ACTION__REASSIGNED, "reassigned");
    wf_people_apply(m, WF_PERSON_ON_RELIEVED);
    wf_alert_overrule_holds(op, m);
    wf_alert_hush(op, a);
    wf_waiting_drop_updates(op, a);
    m->state = WF__ALERT_STATE__TRIGGERED;
    m->acknowledged_by = m->merged_into = "";
    if (m->urgency == WF__URGENCY__HIGH)
        m->escalates_at = wf_arena_time(op->arena, op->time + REASSIGNED_MS);
    wf_returning_note_reassignment(op, m, c);
    wf_policy_edit_follow(op, a);
    int64_t print = wf_memo_policy(op, a->service)->print;
    if (a->print != print) // it has lost its place meanwhile, so the first step is the next
        m->step = m->round = 0;
    a->print = print;
    wf_position_restart(op, a, op->time);
    wf_alert_come_to(op, a, c, false, op->time);
    wf_alert_catch_up(op, a);
}
