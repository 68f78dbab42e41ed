// SPDX-License-Identifier: Apache-2.0
// The people to whom an alert is assigned: starts, follows and stops their notification rules.
#include "base/assert.h"
#include "domain/pager/delivery/contact.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/escalation/deserted.h"
#include "state/escalation/escalation_parts.h"
#include "state/escalation/person_state.h"
#include "state/chat/messages/chat.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/low_urgency.h"
#include "state/outbox/waiting.h"
#include "state/outbox/waking.h"
#include "state/services/memo.h"

// True if the person is being paged, and their first rule that can wake them, or else their first rule, is still to come.
// False once the alert has restarted, because its urgency may have changed.
static bool awaits_first_rule(struct wf_op *op, const struct wf_alert *a, const Wf__PagedPerson *p,
                              const struct wf_memo_contacts *own)
{
    wf_unix_ms from = wf_person_rules_from(p), waking = INT64_MAX, any = INT64_MAX;

    if (!wf_person_is(p, WF_PERSON_REACHED | WF_PERSON_RETRYING | WF_PERSON_FAILED_BEFORE_RULE))
        return false;
    struct wf_ways ways = wf_ways_among(&op->s->db, op->arena, p->user, own->all, own->n);
    for (size_t i = 0; i < own->n; i++) {
        wf_unix_ms at = wf_contact_next(own->all[i], a->m->urgency, from, from - 1, 0);
        any = wf_earlier(any, at);
        if (a->m->urgency == WF__URGENCY__HIGH && wf_ways_wake(ways, own->all[i]->channel))
            waking = wf_earlier(waking, at);
    }
    wf_unix_ms first = waking != INT64_MAX ? waking : any;
    return first != INT64_MAX && first > wf_timestamp_ms(p->rules_done_at);
}

size_t wf_alert_come_to(struct wf_op *op, struct wf_alert *a, const struct wf_chosen *c,
                        bool needed, wf_unix_ms meant)
{
    WF_ASSERT(a->m->state != WF__ALERT_STATE__RESOLVED);
    for (size_t i = 0; i < c->n; i++) {
        const struct wf_memo_contacts *own = wf_contacts_for_alert(op, a->m, c->user[i]);
        const Wf__PagedPerson *old = wf_alert_person(a->m, c->user[i]);
        Wf__PagedPerson *p = wf_alert_add_person(op, a->m, c->user[i]);
        p->why = wf_page_reason_sentence(op->arena, c->why[i]);
        if (c->why[i] && wf_has_schema(op, WF_SCHEMA_7))
            p->reason = wf_page_reason_copy(op->arena, c->why[i]);
        bool has_contact = wf_contacts_have_rule(own->all, own->n, a->m->urgency);
        wf_person_assign(op->arena, p,
                         (struct wf_assignment){.at = meant,
                                                .has_contact = has_contact,
                                                .needed = needed && has_contact,
                                                .simulated = a->m->shadow});
        // Starting the rules again would postpone the person's page with each step and repeat. A step from a spool
        // can be the earlier one.
        if (old && wf_has_schema(op, WF_SCHEMA_7) && wf_person_rules_from(old) <= meant &&
            awaits_first_rule(op, a, old, own))
            wf_person_keep_rules(p, old);
        wf_alert_follows(op, a, p->user);
    }
    if (c->lacks)
        wf_alert_note_at(op, a, WF__PAGER_ACTION__NOBODY, meant,
                         a->service
                             ? wf_arena_printf(op->arena, "at step %u: %s", a->m->step, c->lacks)
                             : wf_arena_printf(op->arena, "lacks somebody: %s", c->lacks));
    if (!a->m->shadow)
        wf_chat_paged(op, a, c);
    wf_alert_note_people(op, a, c->n, false, meant);
    return wf_alert_note_people(op, a, c->n, true, meant);
}

// True if a change of rules or contacts has taken away all that were to page the person first.
static bool lost_first_page(struct wf_op *op, const struct wf_alert *a, const Wf__PagedPerson *p,
                            const struct wf_memo_contacts *own)
{
    if (!wf_person_is(p, WF_PERSON_BEFORE_RULE | WF_PERSON_FAILING_BEFORE_RULE))
        return false;
    for (size_t i = 0; i < own->n; i++)
        if (wf_contact_next(own->all[i], a->m->urgency, wf_person_rules_from(p),
                            wf_timestamp_ms(p->rules_done_at), op->time) != INT64_MAX)
            return false;
    return true;
}

// True if the step may have to end for a reason that no failing page will report: the person has only email left,
// has just got an email after their pages failed, or cannot be paged in a step that sends emails to others.
static bool needs_review(struct wf_op *op, const struct wf_alert *a, const Wf__PagedPerson *p,
                         const struct wf_memo_contacts *own, bool is_new)
{
    if (!wf_has_schema(op, WF_SCHEMA_7) || a->m->urgency != WF__URGENCY__HIGH ||
        wf_person_is(p, WF_PERSON_EARLIER) ||
        (wf_person_is(p, WF_PERSON_UNREACHABLE) && !(is_new && a->m->n_people > 1)))
        return false;
    return wf_person_is(p, WF_PERSON_RETRYING | WF_PERSON_GIVEN_UP) ||
           wf_ways_among(&op->s->db, op->arena, p->user, own->all, own->n).waking == WF_WAKING_LOST;
}

// Fires the person's rules that are due. Returns when the next one is.
static wf_unix_ms follow_rules(struct wf_op *op, const struct wf_alert *a, Wf__PagedPerson *p)
{
    wf_unix_ms paged = wf_person_rules_from(p), done = wf_timestamp_ms(p->rules_done_at);
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const struct wf_memo_contacts *own = wf_contacts_for_alert(op, a->m, p->user);
    wf_unix_ms next = INT64_MAX;

    if (!p->unreachable && !wf_contacts_have_rule(own->all, own->n, a->m->urgency))
        wf_deserted_lose(op, a, p);
    if (lost_first_page(op, a, p, own))
        done = paged - 1;
    for (size_t i = 0; i < own->n; i++) {
        const Wf__Contact *c = own->all[i];
        // At the first look every rule counts, however late the step is taken.
        wf_unix_ms at = wf_contact_next(c, a->m->urgency, paged, done, done < paged ? 0 : op->time);
        if (at <= op->time) {
            wf_waiting_add(op, c, a, p->why, at);
            wf_person_apply(p, WF_PERSON_ON_RULE_FIRED);
        }
        next = wf_earlier(next, wf_contact_next(c, a->m->urgency, paged, op->time, op->time));
    }
    if (needs_review(op, a, p, own, done < paged))
        wf_due_by(op, WF_DUE_UNREACHED, wf_due_id(op, a->number), op->time);
    wf_arena_back(op->arena, mark);
    WF_ASSERT(next > op->time); // or the alert's timer would never rest
    wf_person_advance_rules(op->arena, p, op->time);
    return next;
}

wf_unix_ms wf_alert_follow_rules(struct wf_op *op, const struct wf_alert *a)
{
    wf_unix_ms next = INT64_MAX;

    for (size_t i = 0; i < a->m->n_people; i++)
        if (a->m->people[i]->rules_done_at)
            next = wf_earlier(next, follow_rules(op, a, a->m->people[i]));
    return next;
}

bool wf_alert_stop_unneeded(struct wf_op *op, const struct wf_alert *a)
{
    bool all = true;

    for (size_t i = 0; i < a->m->n_people; i++)
        all = all && !a->m->people[i]->needed;
    for (size_t i = 0; i < a->m->n_people; i++) {
        Wf__PagedPerson *p = a->m->people[i];
        if (p->needed || !p->rules_done_at)
            continue;
        wf_person_apply(p, WF_PERSON_ON_STOP);
        if (!all)
            wf_waiting_drop(op, a, p->user);
    }
    if (all)
        wf_waiting_drop(op, a, NULL);
    return all;
}

void wf_alert_stop_person(struct wf_op *op, const struct wf_alert *a, Wf__PagedPerson *p)
{
    if (p) {
        wf_person_apply(p, WF_PERSON_ON_STOP);
        wf_waiting_drop(op, a, p->user);
    }
}

void wf_alert_need_nobody(Wf__Alert *m)
{
    wf_people_apply(m, WF_PERSON_ON_NOT_NEEDED);
}

void wf_alert_hush(struct wf_op *op, struct wf_alert *a)
{
    a->m->escalates_at = a->m->ack_ends_at = NULL;
    wf_alert_need_nobody(a->m);
    wf_alert_stop_unneeded(op, a);
}
