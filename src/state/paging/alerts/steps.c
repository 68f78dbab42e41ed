// SPDX-License-Identifier: Apache-2.0
#include "state/paging/alerts/steps.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/delivery.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/resources/ownership.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/paging/alerts/escalation.h"
#include "state/paging/delivery/contacts.h"
#include "state/paging/rules/memo.h"
#include "state/paging/rules/service.h"

// Removes the person who escalates. True if they were chosen.
static bool skip_escalating(const struct wf_alert *a, struct wf_chosen *c)
{
    size_t before = c->n;

    c->n = 0;
    for (size_t i = 0; i < before; i++) {
        if (a->escalated_by && strcmp(c->user[i], a->escalated_by) == 0)
            continue;
        c->user[c->n] = c->user[i];
        c->why[c->n++] = c->why[i];
    }
    return c->n < before;
}

static void tell_manager(struct wf_op *op, struct wf_alert *a, wf_unix_ms meant)
{
    const char *why = wf_arena_printf(op->arena, "nobody came, manager of %s", a->service->name);
    const char *owner = wf_owner_person(&op->s->db, op->arena, &a->service->base);
    struct wf_chosen c = WF_ONE_CHOSEN(owner, why);

    c.n = owner[0] != '\0';
    if (c.n == 0)
        c.lacks = "nobody came, and the service has no manager";
    if (skip_escalating(a, &c))
        c.lacks = "the service's owner escalated it, and no step is left";
    wf_alert_come_to(op, a, &c, false, meant);
}

// Chooses the people of step i. True if the person who escalates was left out.
static bool choose(struct wf_op *op, const struct wf_alert *a, const Wf__Policy *policy, size_t i,
                   struct wf_chosen *c)
{
    *c = (struct wf_chosen){0};
    wf_policy_turned(
        op, policy, i,
        wf_policy_people(&op->s->db, op->arena, policy, i, op->time, a->m->urgency, c));
    return skip_escalating(a, c);
}

// Returns when the next step is due. The delay of an election or of degraded mode shifts no later step.
static wf_unix_ms step_end(const struct wf_op *op, const Wf__PolicyStep *step, wf_unix_ms meant,
                           wf_unix_ms taken)
{
    enum { DELAY_MAX_MS = 45000 };
    int64_t wait = wf_step_wait_ms(step);
    bool late = taken - meant > MAX(WF_LATE_MS, MIN(wait / 2, DELAY_MAX_MS));

    return (late && wf_has_schema(op, WF_SCHEMA_6) ? taken : meant) + wait;
}

void wf_steps_follow_spooled_page(struct wf_op *op, struct wf_alert *a, const char *user,
                                  wf_unix_ms made)
{
    Wf__Alert *m = a->m;
    wf_unix_ms meant = 0;

    if (!a->service || !m->escalates_at || m->step == 0 || !wf_has_schema(op, WF_SCHEMA_6))
        return;
    for (size_t i = 0; i < m->n_people; i++) {
        if (m->people[i]->relieved && !m->people[i]->earlier)
            return; // a reassignment has its own wait
        meant = MAX(meant, wf_timestamp_ms(m->people[i]->paged_at));
    }
    const Wf__Policy *policy = wf_memo_policy(op, a->service)->m;
    const Wf__PagedPerson *p = wf_alert_person(m, user);
    bool of_later_step = !p || p->earlier;
    if (meant == 0 || m->step > policy->n_steps ||
        (!of_later_step && wf_timestamp_ms(p->paged_at) != meant))
        return;
    wf_unix_ms end = step_end(op, policy->steps[m->step - 1], meant, of_later_step ? meant : made);
    if (end < wf_timestamp_ms(m->escalates_at)) {
        m->escalates_at = wf_arena_time(op->arena, end);
        wf_unix_ms due = wf_due_at(&op->s->db, WF_DUE_ALERT, wf_due_id(op, a->number));
        wf_alert_store(op, a, due != 0 ? MIN(due, end) : end);
    }
}

// True if the round ended without paging anybody, and had the person who escalates.
static bool advance(struct wf_op *op, struct wf_alert *a, const Wf__Policy *policy,
                    wf_unix_ms meant)
{
    Wf__Alert *m = a->m;
    size_t reached = 0;
    bool skipped = false;

    if (m->step >= policy->n_steps && m->round >= policy->repeats) {
        tell_manager(op, a, meant);
        return false;
    }
    if (m->step >= policy->n_steps) {
        m->step = 0;
        m->round++;
    }
    while (reached == 0 && m->step < policy->n_steps) {
        struct wf_chosen c;
        size_t i = m->step++;
        if (choose(op, a, policy, i, &c)) {
            skipped = true;
            if (policy->steps[i]->round_robin) // the next person takes this turn
                choose(op, a, policy, i, &c);
        }
        reached = wf_alert_come_to(op, a, &c, policy->steps[i]->everybody, meant);
        if (reached == 0)
            wf_step_count(op, policy->steps[i], 0);
    }
    if (reached == 0 && skipped)
        return true;
    if (m->urgency == WF__URGENCY__HIGH)
        m->escalates_at =
            wf_arena_time(op->arena, step_end(op, policy->steps[m->step - 1], meant, op->time));
    return false;
}

void wf_steps_advance(struct wf_op *op, struct wf_alert *a, const Wf__Policy *policy,
                      wf_unix_ms meant)
{
    bool nobody = advance(op, a, policy, meant);

    if (nobody)
        nobody = advance(op, a, policy, meant);
    if (nobody) { // not even in a whole repeat, so the further repeats would find nobody either
        a->m->round = policy->repeats;
        tell_manager(op, a, meant);
    }
    a->escalated_by = NULL;
}

// --- the preview, which follows wf_steps_advance() -----------------------------------------------

// Removes the people who cannot be paged, and the person who escalates. True if that person was chosen.
static bool keep_reachable(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                           const char *user, struct wf_chosen *c)
{
    bool skipped = skip_escalating(&(struct wf_alert){.escalated_by = user}, c);
    size_t before = c->n;

    c->n = 0;
    for (size_t i = 0; i < before; i++)
        if (wf_contacts_reach(db, a, c->user[i], m->urgency)) {
            c->user[c->n] = c->user[i];
            c->why[c->n++] = c->why[i];
        }
    return skipped;
}

// Chooses the people of step i. True if the person who escalates was left out.
static bool preview_step(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                         const Wf__Policy *policy, size_t i, const char *user, wf_unix_ms at,
                         struct wf_chosen *c)
{
    *c = (struct wf_chosen){0};
    size_t turn = (size_t)wf_policy_people(db, a, policy, i, at, m->urgency, c);
    bool skipped = keep_reachable(db, a, m, user, c);

    if (!skipped || !policy->steps[i]->round_robin)
        return skipped;
    struct wf_chosen all = {0};
    wf_step_people(db, a, policy->steps[i], at, &all);
    for (size_t k = 0; k < all.n && c->n == 0; k++) {
        wf_choose(a, c, &all.user[(turn + k) % all.n], 1, "by turns");
        keep_reachable(db, a, m, user, c);
    }
    return true;
}

// An urgent alert that would page nobody returns to the policy (state/paging/alerts/deserted.h).
static void preview_deserted(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                             const Wf__Policy *policy, const char *user, wf_unix_ms at,
                             struct wf_chosen *c)
{
    for (size_t i = 0; i < m->n_people; i++)
        if (strcmp(m->people[i]->user, user) != 0 &&
            (wf_person_reached(m->people[i]) || m->people[i]->answer == WF__ANSWER__ESCALATE))
            return;
    for (size_t i = 0; i < policy->n_steps && c->n == 0; i++)
        preview_step(db, a, m, policy, i, user, at, c);
}

void wf_steps_preview(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m, const char *user,
                      wf_unix_ms at, struct wf_chosen *c)
{
    const Wf__Service *service = wf_service_with_policy(
        db, a, (void *)wf_thing_find(db, a, &wf_kind_service, m->service), m->policy);
    const Wf__Policy *policy = wf_policy_of(db, a, service);
    size_t step = m->step, round = m->round;

    if (!service || m->shadow || m->state == WF__ALERT_STATE__RESOLVED || policy->n_steps == 0)
        return;
    if (wf_schema_version(db) < WF_SCHEMA_4)
        user = NULL; // nobody is skipped yet
    if (at == 0)
        at = wf_db_int(db, 0, "SELECT time FROM meta", "");
    for (int pass = 0; pass < 2 && (step < policy->n_steps || round < policy->repeats); pass++) {
        bool skipped = false;
        if (step >= policy->n_steps) {
            step = 0;
            round++;
        }
        while (c->n == 0 && step < policy->n_steps)
            skipped |= preview_step(db, a, m, policy, step++, user, at, c);
        if (c->n > 0 || !skipped)
            return;
    }
    const char *owner = wf_owner_person(db, a, &service->base);
    wf_choose(a, c, &owner, *owner != '\0', "the service's owner");
    keep_reachable(db, a, m, user, c);
    if (c->n == 0 && user && m->urgency == WF__URGENCY__HIGH)
        preview_deserted(db, a, m, policy, user, at, c);
}
