// SPDX-License-Identifier: Apache-2.0
// SimulateAlert, which state/policies/policy.h declares: a forecast as a response.
#include <string.h>

#include "base/text/span.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/core/db/schema.h"
#include "state/core/resources/display_names.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/escalation/person_state.h"
#include "state/forecast/forecast.h"
#include "state/alert_rules/holds.h"
#include "state/policies/risks.h"
#include "state/services/service.h"

struct simulation {
    struct wf_db *db;
    struct wf_arena *arena;
    Wf__SimulateAlertResponse *response;
};

static void add_note(struct simulation *s, const char *words)
{
    s->response->notes = wf_arena_grow(s->arena, s->response->notes, s->response->n_notes++,
                                       wf_arena_printf(s->arena, "The alert %s.", words));
}
#define NOTE(s, ...) add_note(s, wf_arena_printf((s)->arena, __VA_ARGS__))

static const char *title(struct simulation *s, const char *kind, const char *id)
{
    return wf_display_name_of(s->db, s->arena, kind, id);
}

static void note_routing(struct simulation *s, const struct wf_forecast *x)
{
    const char *cuts = wf_signal_cuts(s->arena, x->signal);
    const Wf__Route *r = x->route;

    if (*cuts)
        NOTE(s, "is cut to fit: %s", cuts);
    for (const struct wf_forecast *other = x->next; other; other = other->next)
        NOTE(s, "opens a separate alert in %s for %s=%s (not shown here)",
             title(s, "service", other->service->name), other->recipients->name,
             other->recipients->value);
    if (x->doubt)
        NOTE(s, "is not routed to every recipient: %s", x->doubt);
    if (r && *r->policy)
        NOTE(s, "follows the escalation policy %s in %s, chosen by the route %s",
             title(s, "policy", r->policy), title(s, "service", x->service->name),
             title(s, "route", r->name));
    else if (r)
        NOTE(s, "goes to %s by the route %s", title(s, "service", x->service->name),
             title(s, "route", r->name));
    else if (x->routes_too_slow)
        add_note(s, "is not routed: the routes take too long to match");
}

static const char *why_low(struct simulation *s, const struct wf_forecast *x)
{
    if (x->service->never_urgent)
        return "has low urgency, because its service is never urgent";
    if (x->signal->ticket)
        return "has low urgency, because it is a ticket";
    return wf_service_why_low(s->arena, x->rises);
}

static void note_delays(struct simulation *s, const struct wf_forecast *x)
{
    const Wf__PrimaryPager *p = wf_rows_doc(
        s->db, s->arena, &wf__primary_pager__descriptor,
        wf_db_query(
            s->db,
            "SELECT doc FROM named n CROSS JOIN things t ON t.kind = n.kind AND name = thing"
            " WHERE user = 'service/' || ? AND n.kind = ?",
            "si", x->service->name, (int64_t)WF__CONFIG_CHANGED__THING_PRIMARY_PAGER));

    if (x->silences_too_slow)
        add_note(s, "is not silenced: the silences take too long to match");
    for (size_t i = 0; i < x->n_holds; i++) {
        const Wf__Hold *h = x->holds[i];
        const char *name =
            title(s, h->kind == WF__HOLD_KIND__SILENCE ? "silence" : "service", h->name);
        if (h->kind == WF__HOLD_KIND__DEPENDENCY && wf_schema_version(s->db) >= WF_SCHEMA_9) {
            NOTE(s, "waits for %s until %s, if nobody acts again",
                 *h->place_hold_id ? h->cause
                                   : wf_arena_printf(s->arena, "%s of %s", h->alert_id, name),
                 wf_rfc3339(wf_timestamp_ms(h->ends_at) / 1000 * 1000, (char[WF_RFC3339_SIZE]){0}));
            continue;
        }
        struct wf_case c = {.arena = s->arena,
                            .wait_route = *h->route ? title(s, "route", h->route) : NULL};
        add_note(
            s, wf_hold_words(s->arena, wf_hold_new(&c, h->kind, name, wf_alert_number(h->alert_id),
                                                   wf_timestamp_ms(h->ends_at))));
        if (*h->alert_id && !h->ends_at)
            NOTE(s, "pages later if %s runs out of escalation steps without a response",
                 h->alert_id);
    }
    if (x->urgency == WF__URGENCY__LOW)
        add_note(s, why_low(s, x));
    if (x->urgency && p && !p->disabled && !x->service->shadow)
        NOTE(s,
             "first waits for the primary pager %s, and takes these steps only if the backup is "
             "needed",
             title(s, "primary_pager", p->name));
}

static void note_rule_delays(struct simulation *s, const struct wf_forecast_round *round)
{
    for (size_t i = 0; i < round->n_people; i++) {
        const struct wf_reachability *r = round->people[i]->reach;
        if (wf_is_reached(r) && r->after_ms > 0)
            NOTE(s, "%s %s only %s after step %zu begins, because of their notification rules",
                 r->level == WF_REACH_WOKEN ? "wakes" : "reaches", title(s, "user", r->user),
                 WF_SPAN(r->after_ms), round->people[i]->step + 1);
    }
}

static Wf__PagedPerson *person_of(struct wf_arena *a, const struct wf_forecast *x,
                                  const struct wf_forecast_person *p)
{
    Wf__PagedPerson *person = wf_arena_message(a, &wf__paged_person__descriptor);
    Wf__ExpectedPage *page = person->expected = wf_arena_message(a, &wf__expected_page__descriptor);
    const struct wf_reachability *r = p->reach;

    person->user = wf_arena_text(a, r->user);
    person->reason = wf_page_reason_copy(a, p->why);
    person->why = wf_page_reason_sentence(a, p->why);
    wf_person_assign(a, person,
                     (struct wf_assignment){.at = p->at,
                                            .has_contact = wf_is_reached(r),
                                            .needed = x->policy->steps[p->step]->everybody,
                                            .simulated = true});
    page->wakes = r->level == WF_REACH_WOKEN;
    if (wf_is_reached(r)) {
        page->channel = r->channel;
        page->provider = wf_arena_text(a, r->provider);
        page->sent_at = wf_arena_time(a, p->rules_from + r->after_ms);
    }
    if (r->obstacle)
        page->problem = wf_problems[wf_obstacle_problem(r->obstacle)].code;
    if (r->failing_provider)
        page->failing_provider = wf_arena_text(a, r->failing_provider);
    return person;
}

int wf_query_simulation(struct wf_state_reader *r, const Wf__SimulateAlertRequest *q,
                        ProtobufCMessage **out, struct wf_err *err)
{
    struct simulation s = {r->db, &r->arena,
                           wf_arena_message(&r->arena, &wf__simulate_alert_response__descriptor)};
    WF_SCOPED_FORECASTER(f, r->db);
    ProtobufCMessage *service;
    int rc = wf_thing_get(r, &wf_kind_service, q->service, &service, err);

    if (rc != WF_OK)
        return rc;
    const struct wf_forecast *x =
        wf_forecast(&f, s.arena, (Wf__Service *)service, q->signal, wf_timestamp_ms(q->at));
    note_routing(&s, x);
    note_delays(&s, x);
    note_rule_delays(&s, &x->round);
    s.response->shadow = x->service->shadow;
    s.response->service = x->service->name;
    for (size_t i = 0; i < x->n_holds; i++)
        s.response->holds = wf_arena_grow(s.arena, s.response->holds, s.response->n_holds++,
                                          wf_arena_clone(s.arena, &x->holds[i]->base));
    s.response->people = wf_reader_rows(r, x->round.n_people);
    for (size_t i = 0; i < x->round.n_people; i++)
        s.response->people[s.response->n_people++] = person_of(s.arena, x, x->round.people[i]);
    *out = &s.response->base;
    return WF_OK;
}
