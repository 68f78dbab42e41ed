// SPDX-License-Identifier: Apache-2.0
#include "state/escalation/returning.h"

#include <string.h>

#include "state/core/resources/things.h"
#include "state/responders/commanders.h"
#include "state/escalation/escalation.h"
#include "state/escalation/person_state.h"
#include "state/escalation/steps.h"
#include "state/contact_methods/contacts.h"
#include "state/services/memo.h"

static bool is_among(const char *user, const char *const *users, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(users[i], user) == 0)
            return true;
    return false;
}

static void add_user(struct wf_op *op, Wf__Alert *m, const char *user)
{
    if (!is_among(user, m->returns_to, m->n_returns_to))
        m->returns_to = wf_arena_grow(op->arena, m->returns_to, m->n_returns_to++,
                                      wf_arena_text(op->arena, user));
}

static void set_users(struct wf_op *op, Wf__Alert *m, const char *const *users, size_t n)
{
    m->returns_to = NULL;
    m->n_returns_to = 0;
    for (size_t i = 0; i < n; i++)
        add_user(op, m, users[i]);
}

void wf_returning_note_reassignment(struct wf_op *op, Wf__Alert *m, const struct wf_chosen *c)
{
    if (wf_has_schema(op, WF_SCHEMA_8))
        set_users(op, m, c->user, c->n);
}

static bool is_in_policy(struct wf_op *op, const Wf__Policy *policy, const char *user)
{
    for (size_t i = 0; i < policy->n_steps; i++) {
        struct wf_chosen c = {0};
        wf_step_people(&op->s->db, op->arena, policy->steps[i], op->time, &c);
        wf_step_count(op, policy->steps[i], c.n);
        if (is_among(user, c.user, c.n))
            return true;
    }
    return false;
}

// False if the person got the alert because of a shift that has ended.
static bool is_on_duty(struct wf_op *op, const Wf__PagedPerson *p)
{
    struct wf_db *db = &op->s->db;
    struct wf_chosen commanders = {0};
    const char *const *users;
    const void *service;
    size_t n;

    switch (p->reason->kind) {
    case WF__PAGE_REASON_KIND__ON_CALL:
        n = wf_on_call_in(db, op->arena, (struct wf_on_call_source){0}, p->reason->name, op->time,
                          &users);
        return is_among(p->user, users, n);
    case WF__PAGE_REASON_KIND__COMMANDER_ON_CALL:
        wf_commanders_at(db, op->arena, op->time, &commanders);
        return is_among(p->user, commanders.user, commanders.n);
    case WF__PAGE_REASON_KIND__SERVICE_RESPONDER:
        service = wf_thing_find(db, op->arena, &wf_kind_service, p->reason->name);
        return is_in_policy(op, wf_policy_of(db, op->arena, service), p->user);
    default:
        return true;
    }
}

// True if the reason why the alert has paged the person still holds.
static bool is_responsible(struct wf_op *op, const Wf__Policy *policy, const Wf__PagedPerson *p)
{
    return is_on_duty(op, p) && (p->reason->step == 0 || is_in_policy(op, policy, p->user));
}

// True if the person takes the alert of their own accord: it has never paged them, or they acknowledge it although it
// has stopped paging them and would not page them again.
static bool volunteers(struct wf_op *op, const struct wf_alert *a, const Wf__PagedPerson *p)
{
    if (!wf_has_schema(op, WF_SCHEMA_9))
        return false;
    return !p->reason ||
           (p->answer == WF__ANSWER__ACKNOWLEDGE && !wf_person_is(p, WF_PERSON_CURRENT) &&
            !is_responsible(op, wf_memo_policy(op, a->service)->m, p));
}

void wf_returning_note_answer(struct wf_op *op, struct wf_alert *a, Wf__PagedPerson *p,
                              bool was_needed)
{
    Wf__Alert *m = a->m;

    if (!wf_has_schema(op, WF_SCHEMA_8) || !p)
        return;
    if (volunteers(op, a, p)) {
        if (!wf_contacts_reach(&op->s->db, op->arena, p->user, m->urgency))
            return; // such as a service account
        if (p->reason) {
            p->reason = WF_PAGE_REASON(op->arena, VOLUNTEER);
            p->why = wf_page_reason_sentence(op->arena, p->reason);
        }
    } else if (!p->reason) {
        return;
    }
    bool is_others = m->n_returns_to > 0 && !is_among(p->user, m->returns_to, m->n_returns_to);
    if (was_needed)
        add_user(op, m, p->user);
    else if (p->answer == WF__ANSWER__ACKNOWLEDGE || !is_others)
        set_users(op, m, &p->user, 1);
}

static bool may_return_to(struct wf_op *op, const Wf__Alert *m, const Wf__Policy *policy,
                          const Wf__PagedPerson *p)
{
    // Somebody who is not `earlier` has had their turn since the pause. Only a volunteer has no reason.
    return p && p->earlier &&
           (p->reason ? is_responsible(op, policy, p) : wf_has_schema(op, WF_SCHEMA_9)) &&
           wf_contacts_reach(&op->s->db, op->arena, p->user, m->urgency);
}

// True if the policy's first step would page the same people. It then keeps its own wait.
static bool is_first_step(struct wf_op *op, const Wf__Policy *policy, const struct wf_chosen *c)
{
    struct wf_chosen first = {0};

    if (policy->n_steps == 0)
        return false;
    wf_step_people(&op->s->db, op->arena, policy->steps[0], op->time, &first);
    for (size_t i = 0; i < first.n; i++)
        if (!is_among(first.user[i], c->user, c->n))
            return false;
    return first.n == c->n;
}

bool wf_alert_return(struct wf_op *op, struct wf_alert *a, const Wf__Policy *policy,
                     wf_unix_ms meant)
{
    Wf__Alert *m = a->m;
    struct wf_chosen c = {0};

    for (size_t i = 0; m->step == 0 && i < m->n_returns_to; i++) {
        const Wf__PagedPerson *p = wf_alert_person(m, m->returns_to[i]);
        if (!may_return_to(op, m, policy, p))
            continue;
        Wf__PageReason *why = p->reason ? wf_page_reason_copy(op->arena, p->reason)
                                        : WF_PAGE_REASON(op->arena, VOLUNTEER);
        why->returned = true;
        wf_choose(op->arena, &c, &p->user, 1, why);
    }
    if (c.n > 0 && is_first_step(op, policy, &c))
        c.n = 0;
    set_users(op, m, c.user, c.n);
    if (c.n == 0)
        return false;
    if (m->urgency == WF__URGENCY__HIGH)
        m->escalates_at = wf_arena_time(op->arena, wf_step_end(op, WF_RETURN_MS, meant, op->time));
    wf_alert_come_to(op, a, &c, false, meant);
    return true;
}
