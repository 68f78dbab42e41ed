// SPDX-License-Identifier: Apache-2.0
#include "state/policies/step_walk.h"

#include <string.h>

#include "base/assert.h"
#include "state/core/resources/ownership.h"

static bool is_not_escalating(void *ctx, const char *user)
{
    const struct wf_step_walk *w = ctx;

    return !w->escalated_by || strcmp(user, w->escalated_by) != 0;
}

// Removes the person who escalates. True if they were chosen.
static bool skip_escalating(struct wf_step_walk *w, struct wf_chosen *c)
{
    size_t before = c->n;

    wf_chosen_filter(c, is_not_escalating, w);
    return c->n < before;
}

// Chooses the people of step i. True if the person who escalates was left out.
static bool choose(struct wf_step_walk *w, size_t i, struct wf_chosen *c)
{
    const Wf__PolicyStep *step = w->policy->steps[i];

    *c = (struct wf_chosen){0};
    wf_step_people_from(w->db, w->arena, w->on_call, step, w->at, c);
    if (step->round_robin) {
        int64_t turn =
            w->turns[i].taken ? w->turns[i].next : wf_policy_turn(w->db, w->arena, w->policy, i);
        w->turns[i].next = wf_step_take_turn(w->db, w->arena, w->urgency, turn, c);
        w->turns[i].taken = true;
    }
    wf_step_mark_reasons(w->arena, c, i, step->round_robin);
    return skip_escalating(w, c);
}

// False if the rest of the round has nobody but the person who escalates.
static bool walk_round(struct wf_step_walk *w)
{
    bool skipped = false;

    while (w->step < w->policy->n_steps) {
        size_t i = w->step++;
        struct wf_chosen c;
        if (choose(w, i, &c)) {
            skipped = true;
            if (w->policy->steps[i]->round_robin) // the next person takes this turn
                choose(w, i, &c);
        }
        enum wf_step_result result = w->page(w, w->policy->steps[i], &c);
        if (result == WF_STEP_WAITS)
            return true;
        if (result == WF_STEP_FAILS) { // the failure ends this step, and skips nobody
            w->escalated_by = NULL;
            skipped = false;
        }
    }
    return !skipped;
}

static void page_owner(struct wf_step_walk *w)
{
    WF_ASSERT(w->service);
    const char *owner = wf_owner_person(w->db, w->arena, &w->service->base);
    struct wf_chosen c =
        WF_ONE_CHOSEN(owner, WF_PAGE_REASON(w->arena, SERVICE_OWNER, .name = w->service->name));

    c.n = owner[0] != '\0';
    if (c.n == 0)
        c.lacks = "nobody came, and the service has no manager";
    if (skip_escalating(w, &c))
        c.lacks = "the service's owner escalated it, and no step is left";
    w->page(w, NULL, &c);
}

bool wf_step_walk_next(struct wf_step_walk *w)
{
    const Wf__Policy *policy = w->policy;

    WF_ASSERT(policy->n_steps > 0 && policy->n_steps <= WF_STEPS_MAX);
    for (bool retried = false; w->step < policy->n_steps || w->round < policy->repeats;
         retried = true) {
        if (w->step >= policy->n_steps) {
            w->step = 0;
            w->round++;
        }
        if (walk_round(w))
            return true;
        if (retried) // a whole repeat has found nobody, so the further repeats would not either
            w->round = policy->repeats;
    }
    page_owner(w);
    return false;
}
