// SPDX-License-Identifier: Apache-2.0
#include "state/paging/forecast/next_step.h"

#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/paging/alerts/deserted.h"
#include "state/paging/delivery/contacts.h"
#include "state/paging/delivery/waking.h"
#include "state/paging/forecast/forecast.h"
#include "state/paging/rules/service.h"

struct preview {
    struct wf_forecaster *f;
    const Wf__Alert *alert;
    struct wf_next_step next;
    bool delayed; // a step fails only after a notification rule's delay, and waits until then
};

static enum wf_step_result preview_step(struct wf_step_walk *w, const Wf__PolicyStep *step,
                                        struct wf_chosen *people)
{
    struct preview *p = w->ctx;
    struct wf_chosen judged = *people;

    (void)step;
    // Whoever has a page's link can ask again and again, so the rest of a large team needs only a contact method.
    judged.n = MIN(people->n, WF_PAGED_MAX);
    enum wf_step_result result = wf_forecast_step(p->f, &judged, w->urgency);
    for (size_t i = 0; i < people->n; i++) {
        const char *const *user = &people->user[i];
        bool paged = i < judged.n ? wf_can_be_paged(wf_reach_of(p->f, *user, w->urgency))
                                  : wf_contacts_reach(w->db, w->arena, *user, w->urgency);
        wf_choose_targets(w->db, w->arena, paged ? &p->next.paged : &p->next.skipped, user, 1,
                          people->why[i]);
        if (paged && i >= judged.n)
            result = WF_STEP_WAITS;
        if (!paged && i < judged.n && wf_reach_of(p->f, *user, w->urgency)->rule_ms > 0)
            p->delayed = true;
    }
    return p->delayed ? WF_STEP_WAITS : result;
}

static bool has_turn(void *ctx, const char *user)
{
    const struct wf_step_walk *w = ctx;
    struct preview *p = w->ctx;

    return g_strcmp0(user, w->escalated_by) != 0 &&
           wf_deserted_turn(w->db, w->arena, p->alert, user, w->at) <= w->at &&
           wf_can_be_paged(wf_reach_of(p->f, user, WF__URGENCY__HIGH));
}

// An urgent alert that has reached nobody returns to the steps (state/paging/alerts/deserted.h).
static void preview_undeliverable(struct wf_step_walk *w, struct wf_chosen *paged)
{
    for (size_t i = 0; i < w->policy->n_steps && paged->n == 0; i++) {
        wf_step_people(w->db, w->arena, w->policy->steps[i], w->at, paged);
        wf_chosen_filter(paged, has_turn, w);
        if (w->policy->steps[i]->round_robin)
            paged->n = MIN(paged->n, 1);
    }
}

struct wf_next_step wf_forecast_next_step(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                                          const char *user, wf_unix_ms at)
{
    const Wf__Service *service = wf_service_with_policy(
        db, a, (void *)wf_thing_find(db, a, &wf_kind_service, m->service), m->policy);
    const Wf__Policy *policy = wf_policy_of(db, a, service);
    WF_SCOPED_FORECASTER(f, db);
    struct preview p = {.f = &f, .alert = m};

    if (!service || m->shadow || m->state == WF__ALERT_STATE__RESOLVED || policy->n_steps == 0)
        return p.next;
    if (wf_schema_version(db) < WF_SCHEMA_4)
        user = NULL; // nobody is skipped yet
    struct wf_step_walk w = {.db = db,
                             .arena = a,
                             .policy = policy,
                             .service = service,
                             .urgency = m->urgency,
                             .at = at != 0 ? at : wf_db_int(db, 0, "SELECT time FROM meta", ""),
                             .escalated_by = user,
                             .page = preview_step,
                             .ctx = &p,
                             .step = m->step,
                             .round = m->round};
    wf_step_walk_next(&w);
    w.escalated_by = user;
    if (m->urgency == WF__URGENCY__HIGH && !m->signal->test && !p.delayed &&
        !wf_alert_reaches_somebody(db, a, m, user))
        preview_undeliverable(&w, &p.next.paged);
    return p.next;
}
