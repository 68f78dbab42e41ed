// SPDX-License-Identifier: Apache-2.0
#include "state/paging/alerts/steps.h"

#include <string.h>

#include "state/core/ownership.h"
#include "state/paging/alerts/escalation.h"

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
            wf_arena_time(op->arena, meant + wf_step_wait_ms(policy->steps[m->step - 1]));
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
