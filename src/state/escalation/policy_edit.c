// SPDX-License-Identifier: Apache-2.0
#include "state/escalation/policy_edit.h"

#include <string.h>

#include "proto/time.h"
#include "state/core/due.h"
#include "state/escalation/escalation_parts.h"
#include "state/alerts/move.h"
#include "state/escalation/person_state.h"
#include "state/contact_methods/contacts.h"
#include "state/policies/former_steps.h"
#include "state/services/memo.h"
#include "state/policies/policy.h"

static bool is_among(const struct wf_chosen *people, const char *user)
{
    for (size_t i = 0; i < people->n; i++)
        if (strcmp(people->user[i], user) == 0)
            return true;
    return false;
}

// --- the plan ---

struct search {
    struct wf_db *db;
    struct wf_arena *arena;
    const Wf__Alert *m;
    wf_unix_ms now;
    // Everybody whom the former steps that are due would page now. Somebody whose shift has begun since is not new.
    struct wf_chosen known;
};

static bool has_had_turn(const Wf__Alert *m, const char *user)
{
    const Wf__PagedPerson *p = wf_alert_person(m, user);

    return p && !p->earlier;
}

static bool is_new(void *ctx, const char *user)
{
    const struct search *s = ctx;

    return !is_among(&s->known, user) && !has_had_turn(s->m, user) &&
           wf_contacts_reach(s->db, s->arena, user, s->m->urgency);
}

// Adds the new people of step i, from 0 on. True if there are any.
static bool add_new_people(struct search *s, const Wf__Policy *policy, size_t i,
                           struct wf_chosen *out)
{
    const Wf__PolicyStep *step = policy->steps[i];
    struct wf_chosen c = {0};

    wf_step_people(s->db, s->arena, step, s->now, &c);
    for (size_t k = 0; step->round_robin && k < c.n; k++)
        if (has_had_turn(s->m, c.user[k]))
            return false; // the step pages one person, and has done so
    wf_chosen_filter(&c, is_new, s);
    if (step->round_robin && c.n > 1)
        c.n = 1;
    wf_step_mark_reasons(s->arena, &c, i, step->round_robin);
    wf_move_mark_reasons(s->arena, s->m, &c);
    for (size_t k = 0; k < c.n; k++)
        wf_choose_targets(s->db, s->arena, out, &c.user[k], 1, c.why[k]);
    return c.n > 0;
}

static bool has_run_out(const Wf__Alert *m)
{
    return m->state == WF__ALERT_STATE__TRIGGERED && m->urgency == WF__URGENCY__HIGH &&
           !m->escalates_at && !m->signal->test;
}

// Returns the first step, from 0 on, whose new people the alert pages. With m->step, that is none.
static size_t first_open_step(const Wf__Alert *m)
{
    if (m->state == WF__ALERT_STATE__TRIGGERED)
        return m->n_returns_to > 0 ? m->step : 0; // a reassignment has relieved the steps' people
    // An acknowledged alert escalates only while its step waits for everybody.
    return m->escalates_at && m->step > 0 ? m->step - 1 : m->step;
}

struct wf_policy_edit wf_policy_edit_plan(struct wf_db *db, struct wf_arena *arena,
                                          const struct wf_alert *a, const Wf__Policy *policy,
                                          wf_unix_ms now)
{
    const Wf__Alert *m = a->m;
    bool routed = strcmp(m->policy, a->service->policy) == 0;
    const Wf__Policy *former = wf_former_steps(db, arena, a->service, routed, a->print);
    struct search s = {db, arena, m, now, .known = {0}};

    if (!former || m->step > policy->n_steps)
        return (struct wf_policy_edit){0};
    struct wf_policy_edit edit = {.former = former, .step = m->step};
    size_t first = first_open_step(m);
    for (size_t i = 0; first < m->step && i < m->step && i < former->n_steps; i++)
        wf_step_people(db, arena, former->steps[i], now, &s.known);
    for (size_t i = first; i < m->step; i++)
        if (m->state == WF__ALERT_STATE__TRIGGERED || policy->steps[i]->everybody)
            add_new_people(&s, policy, i, &edit.paged);
    while (has_run_out(m) && edit.step < policy->n_steps)
        if (add_new_people(&s, policy, edit.step++, &edit.paged))
            break;
    return edit;
}

// --- following it ---

// The last people of an alert are taken for its current step, whose failure ends its wait. So those who were paged at
// that time go behind the people whom an edit has added.
static void keep_last(struct wf_op *op, Wf__Alert *m, wf_unix_ms paged_at)
{
    Wf__PagedPerson **last = wf_arena_calloc(op->arena, m->n_people, sizeof *last);
    size_t n_others = 0, n_last = 0;

    for (size_t i = 0; i < m->n_people; i++) {
        Wf__PagedPerson *p = m->people[i];
        if (wf_timestamp_ms(p->paged_at) == paged_at)
            last[n_last++] = p;
        else
            m->people[n_others++] = p;
    }
    memcpy(m->people + n_others, last, n_last * sizeof *last);
}

static wf_unix_ms step_began(const Wf__Alert *m)
{
    for (size_t i = m->n_people; i-- > 0;)
        if (m->people[i]->paged_at)
            return wf_timestamp_ms(m->people[i]->paged_at);
    return 0;
}

void wf_alert_add_beside(struct wf_op *op, struct wf_alert *a, const Wf__PagedPerson *other,
                         const struct wf_chosen *c)
{
    wf_unix_ms began = step_began(a->m);
    uint32_t step = a->m->step;

    if (other->reason && other->reason->step > 0)
        a->m->step = (uint32_t)other->reason->step; // the alert's history shows it
    wf_alert_come_to(op, a, c, other->needed, op->time);
    a->m->step = step;
    if (wf_timestamp_ms(other->paged_at) != began)
        keep_last(op, a->m, began);
}

static void page_new_people(struct wf_op *op, struct wf_alert *a, const Wf__Policy *policy,
                            const struct wf_policy_edit *edit)
{
    Wf__Alert *m = a->m;
    wf_unix_ms began = step_began(m);
    bool goes_on = edit->step > m->step;

    for (uint32_t step = 1; step <= edit->step; step++) {
        struct wf_chosen c = {0};
        for (size_t i = 0; i < edit->paged.n; i++)
            if ((uint32_t)edit->paged.why[i]->step == step)
                wf_choose_targets(&op->s->db, op->arena, &c, &edit->paged.user[i], 1,
                                  edit->paged.why[i]);
        m->step = step; // the alert's history shows it
        if (c.n > 0)
            wf_alert_come_to(op, a, &c, step == edit->step && policy->steps[step - 1]->everybody,
                             op->time);
    }
    if (!goes_on && edit->paged.n > 0 && began != 0)
        keep_last(op, m, began);
    if (goes_on && m->step < policy->n_steps)
        m->escalates_at =
            wf_arena_time(op->arena, op->time + wf_step_wait_ms(policy->steps[m->step - 1]));
}

// A step that waits for everybody stops waiting for those whom the edit has removed.
static void release_removed_people(struct wf_op *op, struct wf_alert *a, const Wf__PolicyStep *was,
                                   const Wf__PolicyStep *is)
{
    Wf__Alert *m = a->m;
    struct wf_chosen before = {0}, after = {0};

    wf_step_people(&op->s->db, op->arena, was, op->time, &before);
    wf_step_people(&op->s->db, op->arena, is, op->time, &after);
    for (size_t i = 0; i < m->n_people; i++) {
        const char *user = m->people[i]->user;
        if (!is->everybody || (is_among(&before, user) && !is_among(&after, user)))
            wf_person_apply(m->people[i], WF_PERSON_ON_NOT_NEEDED);
    }
    if (m->state == WF__ALERT_STATE__ACKNOWLEDGED && wf_alert_stop_unneeded(op, a))
        m->escalates_at = NULL;
}

void wf_policy_edit_follow(struct wf_op *op, struct wf_alert *a)
{
    const struct wf_memo_policy *now = wf_memo_policy(op, a->service);
    Wf__Alert *m = a->m;

    if (a->print == 0 || a->print == now->print)
        return;
    struct wf_policy_edit edit = wf_policy_edit_plan(&op->s->db, op->arena, a, now->m, op->time);
    if (!edit.former)
        return;
    a->print = now->print;
    if (!wf_alert_follows_steps(m) || m->step == 0)
        return;
    size_t i = m->step - 1;
    page_new_people(op, a, now->m, &edit);
    for (size_t k = 0; k < m->step; k++)
        wf_step_count(op, now->m->steps[k], 0);
    if (edit.step == i + 1 && i < edit.former->n_steps && edit.former->steps[i]->everybody)
        release_removed_people(op, a, edit.former->steps[i], now->m->steps[i]);
    // A step that has failed waits only while it is the last one.
    wf_due_by(op, WF_DUE_UNREACHED, wf_due_id(op, a->number), op->time);
}
