// SPDX-License-Identifier: Apache-2.0
#include "state/forecast/next_step.h"

#include <string.h>

#include "proto/time.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/escalation/deserted.h"
#include "state/escalation/person_state.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/waking.h"
#include "state/forecast/forecast.h"
#include "state/services/service.h"

struct preview {
    struct wf_forecaster *f;
    const Wf__Alert *alert;
    const char *user; // who escalates, or NULL
    struct wf_next_step next;
    bool is_retrying; // the alert is undeliverable now, and the step is in the future
    bool goes_on;     // a further step, a repeat or the page to the owner is still to come
    bool delayed;     // a step fails only after a notification rule's delay, and waits until then
    bool awaits_first_failure; // so far, the person with that rule counts as reached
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
        if (i < judged.n && wf_forecast_awaits_failure(p->f, &judged, i, w->urgency)) {
            const Wf__PagedPerson *old = wf_alert_person(p->alert, *user);
            p->delayed = true;
            p->awaits_first_failure |= !old || old->earlier || !old->failing;
        }
    }
    return p->delayed ? WF_STEP_WAITS : result;
}

static bool is_among(const struct wf_chosen *people, const char *user)
{
    for (size_t i = 0; i < people->n; i++)
        if (strcmp(people->user[i], user) == 0)
            return true;
    return false;
}

// False if the user escalates, or has just been paged.
static bool is_unaffected(const struct preview *p, const char *user)
{
    return g_strcmp0(user, p->user) != 0 && !is_among(&p->next.paged, user) &&
           !is_among(&p->next.skipped, user);
}

// A person stays marked as failing until the alert next moves, even if a retry has arrived or will have by then.
static Wf__PagedPerson *after_retry(const struct wf_step_walk *w, const struct preview *p,
                                    Wf__PagedPerson *person)
{
    if (!person->failing || person->unreachable)
        return person;
    Wf__PagedPerson *copy = wf_arena_alloc(w->arena, sizeof *copy);
    *copy = *person;
    if (wf_alert_fate(w->db, w->arena, p->alert, person, w->at) == WF_FATE_ARRIVED ||
        (!p->user && wf_can_be_paged(wf_reach_of(p->f, person->user, w->urgency))))
        wf_person_apply(copy, WF_PERSON_ON_PAGE_ARRIVED);
    return copy;
}

// True if the alert would have run through its steps without reaching anybody.
static bool is_undeliverable(const struct wf_step_walk *w, const struct preview *p)
{
    Wf__Alert after = *p->alert;
    const struct wf_chosen *lists[] = {&p->next.paged, &p->next.skipped};

    if (w->urgency != WF__URGENCY__HIGH || after.signal->test || p->awaits_first_failure ||
        w->step < w->policy->n_steps)
        return false;
    after.urgency = w->urgency;
    after.people = wf_arena_calloc(w->arena, after.n_people + lists[0]->n + lists[1]->n + 1,
                                   sizeof(Wf__PagedPerson *));
    after.n_people = 0;
    for (size_t i = 0; i < p->alert->n_people; i++)
        if (is_unaffected(p, p->alert->people[i]->user))
            after.people[after.n_people++] = after_retry(w, p, p->alert->people[i]);
    for (size_t k = 0; k < G_N_ELEMENTS(lists); k++)
        for (size_t i = 0; i < lists[k]->n; i++) {
            Wf__PagedPerson *old = wf_alert_person(p->alert, lists[k]->user[i]);
            Wf__PagedPerson *person =
                wf_person_new(w->arena, lists[k]->user[i], old ? after_retry(w, p, old) : NULL);
            bool paged = lists[k] == &p->next.paged;
            person->reason = (Wf__PageReason *)lists[k]->why[i];
            wf_person_assign(w->arena, person,
                             (struct wf_assignment){.at = w->at, .has_contact = paged});
            if (paged)
                wf_person_apply(person, WF_PERSON_ON_RULE_FIRED);
            wf_person_advance_rules(w->arena, person, w->at);
            after.people[after.n_people++] = person;
        }
    return !wf_alert_reaches_somebody(w->db, w->arena, &after);
}

static bool has_turn(void *ctx, const char *user)
{
    const struct wf_step_walk *w = ctx;
    struct preview *p = w->ctx;
    wf_unix_ms turn = wf_deserted_turn(w->db, w->arena, p->alert, user, w->at);
    // An alert that is undeliverable already does not keep a retry for its next step.
    bool comes_earlier = p->is_retrying && turn > 0 && turn < w->at;

    return is_unaffected(p, user) && turn <= w->at && !comes_earlier &&
           wf_has_contact(wf_reach_of(p->f, user, WF__URGENCY__HIGH));
}

// An undeliverable alert returns to the first step with somebody left, and continues from there
// (state/escalation/deserted.h). False if there is no such step.
static bool return_to_step(struct wf_step_walk *w)
{
    struct preview *p = w->ctx;

    for (uint32_t i = 0; i < w->policy->n_steps; i++) {
        const Wf__PolicyStep *step = w->policy->steps[i];
        struct wf_chosen people = {0};
        wf_step_people(w->db, w->arena, step, w->at, &people);
        wf_chosen_filter(&people, has_turn, w);
        if (people.n == 0)
            continue;
        people.n = step->round_robin ? 1 : people.n;
        if (!p->goes_on || !wf_deserted_only_retries(w->db, w->arena, p->alert, &people, w->at))
            w->step = i + 1;
        p->goes_on = true;
        w->escalated_by = NULL;
        if (preview_step(w, step, &people) != WF_STEP_WAITS && w->step < w->policy->n_steps)
            wf_step_walk_next(w);
        return true;
    }
    return false;
}

// An alert may learn of a changed policy or a higher urgency only when it pages again, and then starts over.
static void restart_if_outdated(struct wf_step_walk *w, const Wf__Alert *m)
{
    wf_unix_ms rises;
    int64_t print =
        wf_db_int(w->db, 0, "SELECT print FROM alerts WHERE id = ?", "i", wf_alert_number(m->id));

    if (m->urgency == WF__URGENCY__LOW)
        w->urgency = wf_service_urgency(w->db, w->arena, w->service, m->signal, w->at, &rises);
    if (w->urgency != m->urgency || (print != 0 && print != wf_policy_print(w->arena, w->policy)))
        w->step = w->round = 0;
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
        return (struct wf_next_step){0};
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
    p.user = user;
    p.is_retrying = !user && m->step >= policy->n_steps && !wf_alert_reaches_somebody(db, a, m);
    restart_if_outdated(&w, m);
    p.goes_on = wf_step_walk_next(&w);
    for (int turns = 0; turns < WF_PAGED_MAX && is_undeliverable(&w, &p); turns++)
        if (!return_to_step(&w))
            break;
    return p.next;
}
