// SPDX-License-Identifier: Apache-2.0
#include "state/escalation/steps.h"

#include <sys/param.h>

#include "base/limits/delivery.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/escalation/escalation.h"
#include "state/alerts/move.h"
#include "state/escalation/returning.h"
#include "state/outbox/held_before_schema_8.h"
#include "state/services/memo.h"
#include "state/policies/step_walk.h"

wf_unix_ms wf_step_end(const struct wf_op *op, int64_t wait, wf_unix_ms meant, wf_unix_ms taken)
{
    enum { DELAY_MAX_MS = 45000 };
    bool late = taken - meant > MAX(WF_LATE_MS, MIN(wait / 2, DELAY_MAX_MS));

    return (late && wf_has_schema(op, WF_SCHEMA_6) ? taken : meant) + wait;
}

void wf_steps_follow_spooled_page(struct wf_op *op, struct wf_alert *a, const char *user,
                                  wf_unix_ms made)
{
    Wf__Alert *m = a->m;
    wf_unix_ms meant = 0;

    if (!a->service || !m->escalates_at || (m->step == 0 && m->n_returns_to == 0) ||
        !wf_has_schema(op, WF_SCHEMA_6))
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
    int64_t wait = m->step > 0 ? wf_step_wait_ms(policy->steps[m->step - 1]) : WF_RETURN_MS;
    wf_unix_ms end = wf_step_end(op, wait, meant, of_later_step ? meant : made);
    if (end < wf_timestamp_ms(m->escalates_at)) {
        m->escalates_at = wf_arena_time(op->arena, end);
        wf_unix_ms due = wf_due_at(&op->s->db, WF_DUE_ALERT, wf_due_id(op, a->number));
        wf_alert_store(op, a, due != 0 ? MIN(due, end) : end);
        wf_schema_7_step_shortened(op, a);
    }
}

struct escalation {
    struct wf_op *op;
    struct wf_alert *alert;
    wf_unix_ms meant;
};

static enum wf_step_result page_step(struct wf_step_walk *w, const Wf__PolicyStep *step,
                                     struct wf_chosen *people)
{
    const struct escalation *e = w->ctx;

    e->alert->m->step = w->step;
    e->alert->m->round = w->round;
    if (step) {
        wf_policy_turned(e->op, w->policy, w->step - 1, w->turns[w->step - 1].next);
        wf_move_mark_reasons(w->arena, e->alert->m, people);
    }
    if (wf_alert_come_to(e->op, e->alert, people, step && step->everybody, e->meant) > 0)
        return WF_STEP_WAITS;
    if (step)
        wf_step_count(e->op, step, 0);
    return WF_STEP_EMPTY;
}

void wf_steps_advance(struct wf_op *op, struct wf_alert *a, const Wf__Policy *policy,
                      wf_unix_ms meant)
{
    Wf__Alert *m = a->m;
    struct wf_step_walk w = {.db = &op->s->db,
                             .arena = op->arena,
                             .policy = policy,
                             .service = a->service,
                             .urgency = m->urgency,
                             .at = op->time,
                             .escalated_by = a->escalated_by,
                             .page = page_step,
                             .ctx = &(struct escalation){op, a, meant},
                             .step = m->step,
                             .round = m->round};

    if (wf_step_walk_next(&w) && m->urgency == WF__URGENCY__HIGH)
        m->escalates_at =
            wf_arena_time(op->arena, wf_step_end(op, wf_step_wait_ms(policy->steps[m->step - 1]),
                                                 meant, op->time));
    a->escalated_by = NULL;
}
