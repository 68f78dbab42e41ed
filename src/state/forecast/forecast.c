// SPDX-License-Identifier: Apache-2.0
#include "state/forecast/forecast.h"

#include <string.h>

#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/core/db/schema.h"
#include "state/alerts/fan_out.h"
#include "state/alert_rules/flapping.h"
#include "state/services/service.h"
#include "state/alert_rules/silence.h"

// --- escalation ---

struct escalation {
    struct wf_forecaster *f;
    struct wf_arena *arena;
    const Wf__Policy *policy;
    Wf__Urgency urgency;
    wf_unix_ms at;
    GPtrArray *people;
    struct wf_forecast_round round;
    // When the last of the people so far turns out to be unreachable, by their loudest way.
    wf_unix_ms last_failure[WF_LOUDNESSES];
    wf_unix_ms
        ended_early; // when a failure last ended a step. At the end of its wait, the next step comes first
};

static const char *schedule_of(struct escalation *e, const Wf__PolicyStep *step, const char *user)
{
    const char *const *users;

    for (size_t i = 0; i < step->n_schedules; i++)
        for (size_t k = wf_on_call_in(e->f->db, e->arena, e->f->on_call, step->schedules[i], e->at,
                                      &users);
             k-- > 0;)
            if (strcmp(users[k], user) == 0)
                return step->schedules[i];
    return NULL;
}

// Returns when the person's first message leaves, or fails.
static wf_unix_ms page(struct escalation *e, size_t step, const char *user,
                       const Wf__PageReason *why)
{
    struct wf_forecast_person *p = wf_arena_alloc(e->arena, sizeof *p);
    bool just_failed = false; // that counts for this step too, and the rules start again

    *p = (struct wf_forecast_person){
        wf_reach_of(e->f, user, e->urgency),         step, e->at, e->at, why,
        schedule_of(e, e->policy->steps[step], user)};
    // Somebody with only email left fails at once, but that email keeps its time too.
    bool only_email = p->reach->waking == WF_WAKING_LOST && wf_is_reached(p->reach);
    int64_t delay = only_email ? p->reach->after_ms : p->reach->rule_ms;
    for (size_t i = 0; delay > 0 && i < e->people->len; i++) {
        const struct wf_forecast_person *earlier = e->people->pdata[i];
        wf_unix_ms due = earlier->rules_from + delay;
        if (earlier->reach != p->reach || due < e->at)
            continue;
        just_failed |= due == e->at && e->ended_early == e->at && !wf_can_be_paged(p->reach) &&
                       wf_schema_version(e->f->db) >= WF_SCHEMA_7;
        p->rules_from = just_failed ? e->at : earlier->rules_from;
    }
    g_ptr_array_add(e->people, p);
    if (step == ((struct wf_forecast_person *)e->people->pdata[0])->step)
        e->round.first = wf_reach_better(e->round.first, p->reach);
    e->round.best = wf_reach_better(e->round.best, p->reach);
    wf_unix_ms due = just_failed ? e->at : p->rules_from + p->reach->rule_ms;
    wf_unix_ms *failure = &e->last_failure[p->reach->loudest];
    if (!wf_can_be_paged(p->reach))
        *failure = MAX(*failure, due);
    return due;
}

// An email is worse than a failed page, after which somebody else is paged at once.
static int turn_rank(const struct wf_reachability *r)
{
    return r->level == WF_REACH_EMAIL_LEFT ? -1 : (int)r->level;
}

// Replaces the person whose turn it is. People without a contact method never get a turn.
static void choose_worst_turn(struct escalation *e, size_t step, struct wf_chosen *turn)
{
    const struct wf_reachability *worst = NULL;
    struct wf_chosen c = {0};

    wf_step_people_from(e->f->db, e->arena, e->f->on_call, e->policy->steps[step], e->at, &c);
    for (size_t i = 0; i < c.n; i++) {
        const struct wf_reachability *r = wf_reach_of(e->f, c.user[i], e->urgency);
        if (!wf_has_contact(r) || (worst && turn_rank(r) >= turn_rank(worst)))
            continue;
        worst = r;
        turn->user[0] = c.user[i];
        turn->why[0] = c.why[i];
    }
}

static enum wf_loudness loudest_among(struct wf_forecaster *f, const struct wf_chosen *people,
                                      Wf__Urgency urgency)
{
    enum wf_loudness loudest = WF_BY_EMAIL;

    for (size_t i = 0; i < people->n && loudest < WF_BY_PHONE; i++)
        loudest = MAX(loudest, wf_reach_of(f, people->user[i], urgency)->loudest);
    return loudest;
}

enum wf_step_result wf_forecast_step(struct wf_forecaster *f, const struct wf_chosen *people,
                                     Wf__Urgency urgency)
{
    bool tried = false, emailed = false;
    enum wf_loudness needed = loudest_among(f, people, urgency);

    for (size_t i = 0; i < people->n; i++) {
        const struct wf_reachability *r = wf_reach_of(f, people->user[i], urgency);
        // Somebody whose urgent rules have only email counts as emailed, even if that fails over to their phone.
        if (r->level == WF_REACH_WOKEN && r->waking == WF_WAKING_PRESENT && r->loudest == needed)
            return WF_STEP_WAITS;
        tried |= wf_has_contact(r);
        emailed |= wf_is_reached(r);
    }
    if (!tried)
        return WF_STEP_EMPTY;
    if (urgency == WF__URGENCY__LOW) // failed messages end only the steps of an urgent alert
        return WF_STEP_WAITS;
    return emailed && !(needed > WF_BY_EMAIL && wf_schema_version(f->db) >= WF_SCHEMA_7)
               ? WF_STEP_WAITS
               : WF_STEP_FAILS;
}

bool wf_forecast_awaits_failure(struct wf_forecaster *f, const struct wf_chosen *people, size_t i,
                                Wf__Urgency urgency)
{
    const struct wf_reachability *r = wf_reach_of(f, people->user[i], urgency);

    return !wf_can_be_paged(r) && r->rule_ms != 0 &&
           r->loudest == loudest_among(f, people, urgency);
}

static enum wf_step_result take_step(struct wf_step_walk *w, const Wf__PolicyStep *step,
                                     struct wf_chosen *people)
{
    struct escalation *e = w->ctx;
    size_t i = w->step - 1;

    e->round.step_at[i] = e->at = w->at;
    if (e->f->worst_turn && step->round_robin) {
        choose_worst_turn(e, i, people);
        wf_step_mark_reasons(e->arena, people, i, true);
    }
    wf_unix_ms fails_at = w->at; // nobody knows of a failure before the message has been tried
    for (size_t k = 0; k < people->n; k++) {
        wf_unix_ms due = page(e, i, people->user[k], people->why[k]);
        if (wf_forecast_awaits_failure(e->f, people, k, e->urgency))
            fails_at = MAX(fails_at, due);
    }
    if (e->f->rules_only && people->n > 0)
        return WF_STEP_WAITS;
    enum wf_step_result result = wf_forecast_step(e->f, people, e->urgency);
    if (result != WF_STEP_FAILS || wf_schema_version(w->db) < WF_SCHEMA_7)
        return result;
    wf_unix_ms wait_ends = w->at + wf_step_wait_ms(step);
    if (fails_at < wait_ends)
        e->ended_early = fails_at;
    w->at = MIN(fails_at, wait_ends);
    return result;
}

// False if the alert would be undeliverable with the people so far.
static bool is_settled(const struct escalation *e)
{
    struct wf_chosen all = {.n = e->people->len};

    all.user = wf_arena_calloc(e->arena, all.n + 1, sizeof *all.user);
    for (size_t i = 0; i < all.n; i++)
        all.user[i] = ((struct wf_forecast_person *)e->people->pdata[i])->reach->user;
    return wf_forecast_step(e->f, &all, e->urgency) == WF_STEP_WAITS;
}

// An urgent alert that has reached nobody goes to the other people of a round-robin step.
static void take_other_turns(struct escalation *e, size_t step)
{
    struct wf_chosen c = {0};

    wf_step_people_from(e->f->db, e->arena, e->f->on_call, e->policy->steps[step], e->at, &c);
    wf_step_mark_reasons(e->arena, &c, step, false);
    for (size_t i = 0; i < c.n; i++) {
        const struct wf_reachability *r = wf_reach_of(e->f, c.user[i], e->urgency),
                                     *best = e->round.best;
        if (r->level <= best->level && !(r->level == WF_REACH_WOKEN && r->loudest > best->loudest))
            continue;
        // Once somebody who should have been woken has failed, the alert waits for no email.
        wf_unix_ms failed = 0;
        for (size_t k = WF_LOUDNESSES; failed == 0 && k-- > 0;)
            failed = e->last_failure[k];
        if (wf_schema_version(e->f->db) >= WF_SCHEMA_7)
            e->at = e->ended_early = MAX(e->at, failed);
        page(e, step, c.user[i], c.why[i]);
        if (is_settled(e))
            return;
    }
}

struct wf_forecast_round wf_forecast_policy(struct wf_forecaster *f, struct wf_arena *a,
                                            const Wf__Policy *policy, Wf__Urgency urgency,
                                            wf_unix_ms at)
{
    g_autoptr(GPtrArray) people = g_ptr_array_new();
    struct escalation e = {.f = f,
                           .arena = a,
                           .policy = policy,
                           .urgency = urgency,
                           .at = at,
                           .people = people,
                           .round = {.first = &wf_reach_nobody, .best = &wf_reach_nobody}};
    struct wf_step_walk w = {.db = f->db,
                             .arena = a,
                             .on_call = f->on_call,
                             .policy = policy,
                             .urgency = urgency,
                             .at = at,
                             .page = take_step,
                             .ctx = &e};

    while (w.step < policy->n_steps) {
        wf_step_walk_next(&w);
        if (urgency == WF__URGENCY__LOW || w.step == policy->n_steps)
            break;
        w.at += wf_step_wait_ms(policy->steps[w.step - 1]);
    }
    for (size_t i = 0; i < policy->n_steps && urgency == WF__URGENCY__HIGH && !f->rules_only; i++)
        if (policy->steps[i]->round_robin && !is_settled(&e))
            take_other_turns(&e, i);
    e.round.people = wf_arena_calloc(a, people->len + 1, sizeof(struct wf_forecast_person *));
    for (; e.round.n_people < people->len; e.round.n_people++)
        e.round.people[e.round.n_people] = people->pdata[e.round.n_people];
    return e.round;
}

// --- suppression ---

// A matcher is never certain about a label that may have been dropped.
const Wf__Signal *wf_any_critical_alert(struct wf_arena *a, const Wf__Service *service)
{
    const char *const known[][2] = {{"service", service->name}, {"severity", "critical"}};
    Wf__Signal *s = wf_arena_message(a, &wf__signal__descriptor);

    s->severity = WF__ALERT_SEVERITY__CRITICAL;
    s->dropped_labels = 1;
    for (size_t i = 0; i < G_N_ELEMENTS(known); i++) {
        Wf__Label *l = wf_arena_message(a, &wf__label__descriptor);
        l->name = known[i][0];
        l->value = known[i][1];
        s->labels = wf_arena_grow(a, s->labels, s->n_labels++, l);
    }
    return s;
}

// Moves c->at to when the alert begins to page. False if no beginning is in sight.
static bool wait_for_holds(const struct wf_forecaster *f, struct wf_case *c, struct wf_forecast *x)
{
    for (wf_unix_ms since = c->at; x->n_holds < WF_FORECAST_HOLDS;) {
        x->urgency = wf_service_urgency(c->db, c->arena, c->service, c->signal, c->at, &x->rises);
        c->steps = WF_SILENCE_STEPS;
        const Wf__Hold *h = f->rules_only ? wf_holds_wait(c, since) : wf_silence_hold(c, 0);
        x->silences_too_slow |= !h && c->steps < 0;
        if (!h && (f->rules_only || !(h = wf_holds_early(c, 0, since, x->urgency))))
            return true;
        x->holds[x->n_holds++] = h;
        if (!h->ends_at)
            break;
        c->at = wf_timestamp_ms(h->ends_at);
    }
    return false;
}

static struct wf_forecast *follow(struct wf_forecaster *f, struct wf_case c, const Wf__Route *route)
{
    struct wf_forecast *x = wf_arena_alloc(c.arena, sizeof *x);

    *x = (struct wf_forecast){.service = c.service,
                              .route = route,
                              .signal = c.signal,
                              .policy = wf_policy_of(c.db, c.arena, c.service),
                              .round = {.first = &wf_reach_nobody, .best = &wf_reach_nobody},
                              .routes_too_slow = !route && c.steps < 0};
    c.policy = route ? route->policy : "";
    if (!f->rules_only && wf_schema_version(c.db) >= WF_SCHEMA_7)
        c.waited_ms = wf_flapping_balance_at(c.db, c.arena, c.service, c.signal->key, c.at);
    if (wait_for_holds(f, &c, x))
        x->round = wf_forecast_policy(
            f, c.arena, c.service->shadow ? wf_policy_in_shadow(c.arena, x->policy) : x->policy,
            x->urgency, c.at);
    else
        x->urgency = WF__URGENCY__UNSPECIFIED;
    x->starts = c.at;
    return x;
}

struct wf_forecast *wf_forecast_routed(struct wf_forecaster *f, struct wf_arena *a,
                                       const Wf__Service *service, const Wf__Signal *signal,
                                       wf_unix_ms at)
{
    signal = signal ? signal : wf_any_critical_alert(a, service);
    return follow(f, (struct wf_case){f->db, a, service, signal, .at = at}, NULL);
}

// --- routing ---

struct wf_forecast *wf_forecast(struct wf_forecaster *f, struct wf_arena *a,
                                const Wf__Service *service, const Wf__Signal *signal, wf_unix_ms at)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    struct wf_case c = {f->db, a, service, .at = at};
    struct wf_forecast *first = NULL;

    s = *wf_route_add_responders(a, service, signal ? signal : &s);
    s.severity = s.severity ? s.severity : WF__ALERT_SEVERITY__CRITICAL;
    c.signal = (wf_schema_version(c.db) >= WF_SCHEMA_3 ? wf_signal_fit : wf_signal_fit_v2)(a, &s);
    c.steps = wf_route_steps(c.signal);
    if (!wf_fans_out(c.signal, NULL)) {
        const Wf__Route *route = wf_route_find(&c);
        return follow(f, c, route);
    }
    struct wf_branches *plan = wf_arena_alloc(a, sizeof *plan);
    wf_fan_out_plan(&c, plan);
    for (size_t i = plan->n; i-- > 0;) {
        struct wf_case branch = c;
        branch.service = plan->all[i].service;
        branch.wait_route = plan->all[i].wait_route;
        branch.signal = wf_branch_signal(&c, &plan->all[i]);
        struct wf_forecast *x = follow(f, branch, plan->all[i].route);
        x->recipients = &plan->all[i].recipients;
        x->doubt = plan->doubt;
        x->next = first;
        first = x;
    }
    return first ? first : follow(f, c, NULL);
}
