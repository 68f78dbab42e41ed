// SPDX-License-Identifier: Apache-2.0
// Moves an open alert on in time: its steps, its urgency and its suppression.
#include "base/assert.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/escalation/ack_hold.h"
#include "state/responders/commanders.h"
#include "state/alerts/decoys.h"
#include "state/escalation/deserted.h"
#include "state/escalation/escalation_parts.h"
#include "state/alerts/group_answer.h"
#include "state/alerts/ledger.h"
#include "state/alerts/move.h"
#include "state/escalation/person_state.h"
#include "state/escalation/policy_edit.h"
#include "state/escalation/primary_step.h"
#include "state/escalation/returning.h"
#include "state/escalation/steps.h"
#include "state/outbox/held_before_schema_8.h"
#include "state/outbox/held_review.h"
#include "state/outbox/waiting.h"
#include "state/integrations/episodes.h"
#include "state/integrations/late.h"
#include "state/outages/cause_tables.h"
#include "state/alert_rules/holds.h"
#include "state/outages/leaders.h"
#include "state/services/memo.h"
#include "state/alert_rules/merging.h"
#include "state/services/service.h"
#include "state/degraded/awaited.h"
#include "state/degraded/positions.h"

static wf_unix_ms time_or_never(const Google__Protobuf__Timestamp *t)
{
    return t ? wf_timestamp_ms(t) : INT64_MAX;
}

static void page_without_steps(struct wf_op *op, struct wf_alert *a, const Wf__Policy *policy,
                               wf_unix_ms meant)
{
    struct wf_chosen admins = {0};

    if (wf_deserted_unroutable(op, a, &admins))
        wf_alert_come_to(op, a, &admins, false, meant);
    else
        wf_alert_note_at(op, a, WF__PAGER_ACTION__NOBODY, meant,
                         policy->name[0] != '\0' ? "pages nobody: its policy has no steps"
                                                 : "pages nobody: its service has no policy");
}

// Takes the step that is due, and those behind it until one reaches somebody.
static void take_step(struct wf_op *op, struct wf_alert *a, const Wf__Policy *policy)
{
    Wf__Alert *m = a->m;
    wf_unix_ms meant = wf_timestamp_ms(m->escalates_at);

    WF_ASSERT(m->escalates_at && meant <= op->time);
    if (m->acknowledged_by[0] != '\0')
        wf_waiting_drop_updates(op, a);
    m->state = WF__ALERT_STATE__TRIGGERED;
    m->acknowledged_by = m->merged_into = "";
    m->escalates_at = m->ack_ends_at = NULL;
    wf_alert_need_nobody(m);
    if (wf_alert_return(op, a, policy, meant))
        return;
    bool has_paged = m->n_people > 0;
    if (policy->n_steps > 0)
        wf_steps_advance(op, a, policy, meant);
    if (has_paged)
        wf_schema_7_step_taken(op, a);
    if (policy->n_steps == 0)
        page_without_steps(op, a, policy, meant);
    if (m->signal->test)
        m->escalates_at = NULL;
}

void wf_alert_reset_steps(struct wf_op *op, struct wf_alert *a, wf_unix_ms at)
{
    Wf__Alert *m = a->m;

    wf_position_restart(op, a, at);
    m->state = WF__ALERT_STATE__TRIGGERED;
    m->escalates_at = wf_arena_time(op->arena, at);
    m->ack_ends_at = NULL;
    m->merged_into = "";
    m->step = m->round = 0;
    m->n_returns_to = 0;
    wf_people_apply(m, WF_PERSON_ON_RESTART);
}

static void begin_again(struct wf_op *op, struct wf_alert *a, wf_unix_ms at, const char *why)
{
    wf_alert_reset_steps(op, a, at);
    wf_deserted_forget(op, a);
    wf_alert_note_at(op, a, WF__PAGER_ACTION__REOPENED, at,
                     wf_arena_printf(op->arena, "is at its first step: %s", why));
}

// Like begin_again(), after a pause in which the alert has stayed with its people.
static void resume(struct wf_op *op, struct wf_alert *a, wf_unix_ms at, const char *why)
{
    size_t kept = a->m->n_returns_to;

    begin_again(op, a, at, why);
    a->m->n_returns_to = kept;
}

// The alert has a hold. was: the hold that it had before, or NULL.
static void suppress(struct wf_op *op, struct wf_alert *a, const Wf__Hold *was)
{
    Wf__Alert *m = a->m;

    m->state = WF__ALERT_STATE__SILENCED;
    m->acknowledged_by = "";
    m->escalates_at = m->ack_ends_at = NULL;
    m->step = m->round = 0;
    wf_alert_need_nobody(m);
    if (!was && m->n_people > 0)
        wf_alert_stop_unneeded(op, a);
    if (!was)
        wf_merging_end(op, m);
}

static void wait_for_maintenance(struct wf_op *op, struct wf_alert *a)
{
    if (a->escalated_by && wf_has_schema(op, WF_SCHEMA_7)) // a person overrules maintenance
        return;
    if (!a->m->hold && !wf_move_keeps_paging(op, a->m) && (a->m->hold = wf_holds_restart(op, a)))
        suppress(op, a, NULL);
}

void wf_alert_restart(struct wf_op *op, struct wf_alert *a, wf_unix_ms at, const char *why)
{
    begin_again(op, a, at, why);
    wait_for_maintenance(op, a);
}

// Nobody has heard of the alert yet, unless they have acknowledged it.
static void leave_shadow(struct wf_op *op, struct wf_alert *a)
{
    a->m->shadow = false;
    a->m->n_people = 0;
    a->m->step = 0;
    if (a->m->merged_into[0] != '\0')
        wf_due_set(op, WF_DUE_MERGED, a->m->id, op->time);
    if (a->m->state == WF__ALERT_STATE__TRIGGERED || a->m->escalates_at)
        begin_again(op, a, op->time, "its service has gone live");
}

// Gives an alert the urgency of this hour, and returns when that rises. Only one that is held back
// becomes less urgent.
static wf_unix_ms follow_hours(struct wf_op *op, struct wf_alert *a)
{
    Wf__Alert *m = a->m;
    wf_unix_ms rises;

    if ((m->state == WF__ALERT_STATE__ACKNOWLEDGED && time_or_never(m->escalates_at) > op->time) ||
        (m->urgency == WF__URGENCY__HIGH &&
         (!wf_suppression(op, m) || wf_move_keeps_paging(op, m))))
        return INT64_MAX;
    Wf__Urgency was = m->urgency;
    m->urgency = wf_holds_urgency(op, a->service, m->signal, op->time, &rises);
    if (m->urgency > was) {
        wf_alert_note_at(op, a, WF__PAGER_ACTION__SUPPRESSED, 0,
                         wf_service_why_low(op->arena, rises));
    } else if (m->urgency < was && !m->hold) {
        resume(op, a, op->time,
               a->service->n_support_hours > 0 ? "it is urgent in the support hours"
                                               : "it is urgent now");
        wait_for_maintenance(op, a);
    }
    return rises;
}

bool wf_alert_is_unheard(const Wf__Alert *m)
{
    return m->hold && m->hold->kind != WF__HOLD_KIND__GROUP && !wf_stays_in_primary(m->hold);
}

// Returns when the hold has ended. After a lost quorum that is long ago, and delayed rules must not start again.
static wf_unix_ms released_at(const struct wf_op *op, const Wf__Alert *m, const Wf__Hold *hold)
{
    if (m->state != WF__ALERT_STATE__SILENCED || !wf_has_schema(op, WF_SCHEMA_7))
        return op->time;
    return wf_earlier(op->time, time_or_never(hold->ends_at));
}

// Holds an alert back or lets it go, and returns when the hold ends.
static wf_unix_ms follow_holds(struct wf_op *op, struct wf_alert *a)
{
    Wf__Alert *m = a->m;
    const Wf__Hold *was = m->hold, *suppression = wf_suppression(op, m);

    if (wf_alert_is_unheard(m))
        m->held_at = wf_arena_time(op->arena, op->time);
    if (m->state == WF__ALERT_STATE__ACKNOWLEDGED && time_or_never(m->escalates_at) > op->time)
        return INT64_MAX;
    if (!(m->hold = wf_holds_find(op, a))) {
        if (was) {
            m->held_at = wf_arena_time(op->arena, op->time);
            resume(op, a, released_at(op, m, was),
                   wf_arena_printf(op->arena, "%s holds it back no longer", was->cause));
        }
        return INT64_MAX;
    }
    suppress(op, a, wf_at_primary_step(op, m) ? m->hold : suppression);
    return time_or_never(m->hold->ends_at);
}

void wf_alert_overrule_holds(struct wf_op *op, Wf__Alert *m)
{
    m->escalated_seq = op->s->meta.last_seq;
    wf_symptom_release(op, wf_alert_number(m->id), false);
    wf_episode_wants(op, m, wf_taken(op));
    if (m->hold)
        m->held_at = wf_arena_time(op->arena, op->time);
    m->hold = NULL;
}

// Lets an alert that its group suppresses share what people have decided about the group's first alert.
// True if that one is acknowledged, and this one must stay urgent to remain in its group.
static bool follow_group(struct wf_op *op, struct wf_alert *a)
{
    const Wf__Hold *h = a->m->hold;

    if (!h || h->kind != WF__HOLD_KIND__GROUP || !wf_has_schema(op, WF_SCHEMA_8))
        return false;
    const Wf__Alert *leader = wf_alert_read(&op->s->db, op->arena, wf_alert_number(h->alert_id));
    if (!leader || wf_alert_move_along(op, a, leader) || wf_group_answer_take(op, a, leader))
        return false;
    return leader->state == WF__ALERT_STATE__ACKNOWLEDGED && leader->urgency == WF__URGENCY__HIGH &&
           a->m->urgency == WF__URGENCY__HIGH;
}

static void end_acknowledgement(struct wf_op *op, struct wf_alert *a)
{
    if (a->m->escalates_at) // its step still waits for other people, so nobody has it yet
        a->m->n_returns_to = 0;
    resume(op, a, wf_timestamp_ms(a->m->ack_ends_at), "its acknowledgement has ended");
}

// Returns when its urgency or its hold changes.
static wf_unix_ms follow_policy(struct wf_op *op, struct wf_alert *a)
{
    bool stays_urgent = follow_group(op, a);
    const struct wf_memo_policy *kept = wf_memo_policy(op, a->service);
    const Wf__Policy *policy = kept->m;
    Wf__Alert *m = a->m;

    if (m->shadow && !a->service->shadow)
        leave_shadow(op, a);
    wf_policy_edit_follow(op, a);
    wf_unix_ms extended = wf_ack_hold_follow(op, a);
    if (time_or_never(m->ack_ends_at) <= op->time)
        end_acknowledgement(op, a);
    else if (a->print != 0 && a->print != kept->print && wf_alert_follows_steps(m))
        begin_again(op, a, op->time, "its policy has changed");
    wf_unix_ms rises = stays_urgent ? INT64_MAX : follow_hours(op, a);
    wf_unix_ms held = follow_holds(op, a);
    if (time_or_never(m->escalates_at) <= op->time) {
        a->print = kept->print;
        take_step(op, a, m->shadow ? wf_policy_in_shadow(op->arena, policy) : policy);
    }
    return wf_earlier(extended, wf_earlier(rises, held));
}

// Gives a call of the commander to the next one, if it is time.
static void follow_commanders(struct wf_op *op, struct wf_alert *a)
{
    wf_unix_ms meant = time_or_never(a->m->escalates_at);

    if (meant > op->time)
        return;
    struct wf_chosen c = {0};
    if (wf_commander_next(op, a, &c))
        wf_alert_come_to(op, a, &c, false, meant);
}

// Pages those whom a deserted alert can reach by now. Returns when to look again.
static wf_unix_ms follow_deserted(struct wf_op *op, struct wf_alert *a)
{
    struct wf_chosen c = {0};
    bool everybody;
    wf_unix_ms again = wf_deserted_look(op, a, &c, &everybody);

    wf_held_review_alert(op, a); // also a new alert's step may have moved since its rows were added
    if (c.n == 0)
        return again;
    wf_alert_come_to(op, a, &c, everybody, op->time);
    wf_schema_7_step_taken(op, a);
    return wf_earlier(again, wf_alert_follow_rules(op, a));
}

void wf_alert_catch_up(struct wf_op *op, struct wf_alert *a)
{
    Wf__Alert *m = a->m;

    wf_deserted_recover(op, a);
    wf_unix_ms due = a->service ? follow_policy(op, a) : INT64_MAX;
    if (!a->service)
        follow_commanders(op, a);
    else
        wf_commander_call_follow(op, a);
    due = wf_earlier(due, wf_alert_follow_rules(op, a));
    if (wf_deserted(op, a))
        due = wf_earlier(due, follow_deserted(op, a));
    due =
        wf_earlier(due, wf_earlier(time_or_never(m->escalates_at), time_or_never(m->ack_ends_at)));
    wf_alert_store(op, a, wf_earlier(due, wf_alert_expires_at(op, a)));
}

void wf_alert_go_on(struct wf_op *op, struct wf_alert *a)
{
    if (op->defer_until) {
        wf_unix_ms due = wf_due_at(&op->s->db, WF_DUE_ALERT, wf_due_id(op, a->number));
        wf_alert_store(op, a, due ? wf_earlier(due, op->defer_until) : op->defer_until);
    } else if (op->s->people < WF_ENTRY_PEOPLE) {
        wf_alert_catch_up(op, a);
    } else {
        wf_alert_store(op, a, op->time);
    }
}

void wf_alert_rewind(struct wf_op *op, struct wf_alert *a, const char *why)
{
    begin_again(op, a, op->time, why);
}

void wf_alert_begin_again(struct wf_op *op, struct wf_alert *a, const char *why, bool at_once)
{
    if (at_once)
        wf_alert_rewind(op, a, why);
    else
        wf_alert_restart(op, a, op->time, why);
    wf_alert_catch_up(op, a);
}

void wf_alert_insist(struct wf_op *op, struct wf_alert *a)
{
    wf_alert_overrule_holds(op, a->m);
    if (a->m->state == WF__ALERT_STATE__SILENCED)
        begin_again(op, a, op->time, "an incident needs its people");
    wf_alert_go_on(op, a);
}

void wf_alert_fall_due(struct wf_op *op, const char *number)
{
    struct wf_alert a;

    if (!wf_alert_load(op, wf_due_number(number), &a) || a.m->state == WF__ALERT_STATE__RESOLVED ||
        wf_awaited_postpone(op, a.number))
        return;
    wf_unix_ms end = wf_alert_expires_at(op, &a);
    if (a.m->signal->test && end <= op->time) {
        wf_alert_end(op, &a, &wf_the_pager, "it was a test");
        return;
    }
    // A late time-out counts anew: no source was heard meanwhile, or the clocks have jumped.
    if (a.service && end <= op->time && op->time - wf_earlier(end, op->due_at) > WF_LATE_MS) {
        a.m->held_at = wf_arena_time(op->arena, op->time);
        // If it was over after all, the next firing must page.
        wf_episode_over(op, a.m, end, op->time);
    }
    if (wf_leaders_resolve_along(op, &a))
        return;
    wf_decoy_look(op, &a);
    if (wf_alert_expires_at(op, &a) <= op->time)
        wf_alert_resolve_by(op, &a, &wf_the_pager);
    else
        wf_alert_catch_up(op, &a);
}
