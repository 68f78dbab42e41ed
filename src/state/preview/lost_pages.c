// SPDX-License-Identifier: Apache-2.0
// Compares the forecasts for the alerts of a service or route, before and after the changes.
#include <string.h>

#include "base/assert.h"
#include "base/text/words.h"
#include "domain/pager/match/matcher.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/paging/alerts/owners.h"
#include "state/paging/rules/route.h"
#include "state/paging/rules/service_names.h"
#include "state/preview/comparison.h"

static const Wf__Service *service_in(const struct wf_survey *s, const char *name)
{
    const struct wf_surveyed *item = wf_survey_find(s, "service", name);

    return item ? (Wf__Service *)item->thing : NULL;
}

const struct wf_surveyed *wf_policy_at(const struct wf_survey *s, struct wf_destination d,
                                       Wf__ConsequenceCause *cause)
{
    const Wf__Service *service = service_in(s, d.service);

    *cause = service ? CAUSE(SHADOW_MODE) : CAUSE(DELETED);
    if (!service || service->shadow)
        return NULL;
    const struct wf_surveyed *policy =
        wf_survey_find(s, "policy", *d.policy ? d.policy : service->policy);
    *cause = policy ? CAUSE(NO_RESPONDER) : CAUSE(NO_POLICY);
    return policy;
}

// Requires that the item exists before and after.
static bool same_field(const struct wf_survey_diff *c, const char *name)
{
    return wf_field_equal(
        protobuf_c_message_descriptor_get_field_by_name(c->is->thing->descriptor, name),
        c->was->thing, c->is->thing);
}

// --- some alerts over time ---

struct alerts {
    struct wf_destination from, to;
    const Wf__Route *during;          // only in its hours; or NULL
    const struct wf_surveyed *router; // the service whose routes they pass, or NULL
    // What they look like, to find their route. Without it, `to` applies unless a route takes every alert.
    const Wf__Signal *sample;
};

// Moves alerts->to to where they go at that time. False if a route's own entry covers them.
static bool follow_routes(struct wf_survey_diff *c, struct alerts *alerts, wf_unix_ms at,
                          wf_unix_ms *until)
{
    const struct wf_surveyed *router = alerts->router;
    bool taken = false;

    for (size_t i = 0; router && i < router->n_routes; i++)
        taken |= wf_value_at(wf_outlook_route(&c->after->outlook, router->routes[i]), at, until) &&
                 wf_route_takes_all(router->routes[i]);
    if (!router || !alerts->sample)
        return !taken;
    struct wf_arena_mark mark = wf_arena_here(c->op->arena);
    struct wf_case routed = {&c->op->s->db,  c->op->arena, (Wf__Service *)router->thing,
                             alerts->sample, at,           .steps = wf_route_steps(alerts->sample)};
    wf_route_find(&routed);
    const Wf__Service *service = service_in(c->after, routed.service->name);
    const struct wf_surveyed *policy = wf_survey_find(c->after, "policy", routed.service->policy);
    alerts->to = (struct wf_destination){service ? service->name : "", policy ? policy->name : ""};
    wf_arena_back(c->op->arena, mark);
    return true;
}

static bool is_urgent(struct wf_survey_diff *c, const Wf__Service *s, wf_unix_ms at,
                      wf_unix_ms *until)
{
    return wf_value_at(wf_outlook_urgent(&c->after->outlook, s), at, until) != 0;
}

struct loss {
    bool found, unknown;
    bool added;     // the alerts were not meant to page before
    unsigned level; // that is left
    Wf__ConsequenceCause cause;
    const struct wf_surveyed *policy;
};

static struct loss loss_at(struct wf_survey_diff *c, const struct alerts *alerts, wf_unix_ms at,
                           wf_unix_ms *until)
{
    const Wf__Service *old = service_in(c->before, alerts->from.service),
                      *service = service_in(c->after, alerts->to.service);
    struct loss l = {.added = !old || old->shadow};
    const struct wf_surveyed *was = wf_policy_at(c->before, alerts->from, &l.cause);

    l.policy = wf_policy_at(c->after, alerts->to, &l.cause);
    // Self-monitoring without a policy pages the admins, whom the settings' entry covers.
    if (!service || (l.added && service->shadow) ||
        ((!l.policy || l.policy->n_steps == 0) && strcmp(service->name, WF_OWNERS_SERVICE) == 0))
        return l;
    unsigned before = l.added ? WF_REACH_QUIET : wf_value_at(was ? was->levels : NULL, at, until);
    l.level = wf_value_at(l.policy ? l.policy->levels : NULL, at, until);
    l.unknown = before == WF_SHIFTS_UNKNOWN || l.level == WF_SHIFTS_UNKNOWN;
    if (!l.policy || l.level >= WF_REACH_WOKEN || (l.level >= before && old == service)) {
        l.found = l.level < before;
        return l;
    }
    if (was && !is_urgent(c, old, at, until)) // new support hours must have somebody too
        before = WF_REACH_QUIET;
    l.found = l.level < before && is_urgent(c, service, at, until);
    return l;
}

// Returns the worst loss, and fills in when there is any.
static struct loss find_losses(struct wf_survey_diff *c, struct alerts *alerts,
                               struct wf_timeline *times)
{
    wf_unix_ms end = c->after->outlook.period.until;
    const struct wf_timeline *hours =
        alerts->during ? wf_outlook_route(&c->after->outlook, alerts->during) : NULL;
    struct loss worst = {0};

    for (wf_unix_ms at = c->op->time, until = end; at < end; at = until, until = end) {
        struct loss l = {0};
        if ((!hours || wf_value_at(hours, at, &until)) && follow_routes(c, alerts, at, &until))
            l = loss_at(c, alerts, at, &until);
        // A new service does not answer for a distant gap that its policy has already.
        if (l.unknown || (l.added && !worst.found && at >= c->after->horizon))
            break;
        wf_timeline_set(times, at, l.found);
        if (l.found && (!worst.found || l.level < worst.level))
            worst = l;
    }
    WF_ASSERT(!times->failed);
    return worst;
}

static bool report_losses(struct wf_survey_diff *c, struct alerts *alerts)
{
    WF_SCOPED_TIMELINE(times);
    struct loss l = find_losses(c, alerts, &times);

    if (!l.found)
        return false;
    struct wf_periods periods = wf_periods_of(c->op->arena, &times);
    Wf__Consequence *m = wf_consequence_add(c, KIND(SERVICE_UNPAGEABLE), !l.added);
    m->cause = l.level >= WF_REACH_EMAIL_LEFT ? CAUSE(ONLY_EMAIL) : l.cause;
    // A new service that only routes alerts needs no policy.
    m->unpageable =
        l.level < WF_REACH_QUIET && !(l.added && !l.policy && c->is && c->is->has_routes);
    // Without a policy, the description has no period, so one entry is enough.
    periods.longest = l.policy ? periods.longest : periods.first;
    wf_consequence_set_periods(c, m, periods);
    for (size_t i = 0; m->unpageable && l.policy && i < l.policy->n_steps; i++)
        for (size_t k = 0; k < l.policy->steps[i].n_schedules; k++)
            g_hash_table_add(c->losing, (void *)l.policy->steps[i].schedules[k]->name);
    return !l.policy || (!m->starts_at && periods.first.until >= c->after->horizon);
}

// True if nothing has changed that decides about the alerts of a destination.
static bool is_unchanged(struct wf_survey_diff *c, struct wf_destination d)
{
    Wf__ConsequenceCause unused;
    const struct wf_surveyed *was = wf_policy_at(c->before, d, &unused),
                             *is = wf_policy_at(c->after, d, &unused);

    return service_in(c->before, d.service) == service_in(c->after, d.service) && was && is &&
           wf_timelines_equal(was->levels, is->levels);
}

bool wf_find_lost_pages(struct wf_survey_diff *c, const char *from, const char *to, bool routed)
{
    struct alerts alerts = {
        {from, ""}, {to, ""}, .router = routed ? wf_survey_find(c->after, "service", to) : NULL};

    return !(strcmp(from, to) == 0 && is_unchanged(c, alerts.to)) && report_losses(c, &alerts);
}

// --- routes ---

// A route by label stands for its alerts with any other service that pages.
static struct wf_destination target_of(const struct wf_survey *s, const Wf__Route *r)
{
    struct wf_destination found = {wf_text_or(r->to_service, r->service), r->policy};
    GTreeNode *n =
        g_tree_lower_bound(s->items, &(struct wf_surveyed){.kind = "service", .name = ""});
    Wf__ConsequenceCause unused;

    for (unsigned best = 0; *r->to_label && n && best < WF_REACH_WOKEN; n = g_tree_node_next(n)) {
        const struct wf_surveyed *item = g_tree_node_value(n);
        if (strcmp(item->kind, "service") != 0)
            break;
        const struct wf_surveyed *policy =
            wf_policy_at(s, (struct wf_destination){item->name, ""}, &unused);
        for (size_t i = 0;
             policy && i + 1 < policy->levels->n && strcmp(item->name, r->service) != 0; i++)
            if (policy->levels->steps[i].who > best) {
                best = (unsigned)policy->levels->steps[i].who;
                found.service = item->name;
            }
    }
    return found;
}

// Where the alerts of a service go that match no other route.
static struct wf_destination default_of(const struct wf_survey *s, const char *service)
{
    const struct wf_surveyed *item = wf_survey_find(s, "service", service);
    const Wf__Route *first = NULL;

    for (size_t i = 0; item && i < item->n_routes; i++)
        if (item->routes[i]->n_hours == 0 &&
            (!first || item->routes[i]->position < first->position))
            first = item->routes[i];
    return first ? target_of(s, first) : (struct wf_destination){service, ""};
}

// A service without a policy can still page through its own routes. Returns the first destination
// with a policy that they lead to, or else d.
static struct wf_destination beyond_routes(const struct wf_survey *s, struct wf_destination d)
{
    const char *service = d.service;
    Wf__ConsequenceCause unused;

    for (int hop = 1; service && hop < WF_ROUTE_HOPS_MAX && !wf_policy_at(s, d, &unused); hop++) {
        const char *next = NULL;
        for (GTreeNode *n =
                 g_tree_lower_bound(s->items, &(struct wf_surveyed){.kind = "route", .name = ""});
             n; n = g_tree_node_next(n)) {
            const struct wf_surveyed *item = g_tree_node_value(n);
            if (strcmp(item->kind, "route") != 0)
                break;
            const Wf__Route *r = (Wf__Route *)item->thing;
            if (strcmp(r->service, service) != 0)
                continue;
            struct wf_destination to = target_of(s, r);
            if (wf_policy_at(s, to, &unused))
                return to;
            next = r->use_target_routes ? to.service : next;
        }
        service = next;
    }
    return d;
}

static void add_label(struct wf_arena *a, Wf__Signal *s, const char *name, const char *value)
{
    Wf__Label *l = wf_arena_message(a, &wf__label__descriptor);

    l->name = wf_arena_text(a, name);
    l->value = wf_arena_text(a, value);
    s->labels = wf_arena_grow(a, s->labels, s->n_labels++, l);
}

// Returns an alert that the route sends to that service, or NULL if its matchers are too intricate.
static const Wf__Signal *sample_of(struct wf_arena *a, const Wf__Route *r, const char *target)
{
    Wf__Signal *s = wf_arena_message(a, &wf__signal__descriptor);
    struct wf_matcher m;

    s->severity = WF__ALERT_SEVERITY__CRITICAL;
    if (*r->to_label)
        add_label(a, s, r->to_label, target);
    for (size_t i = 0; i < r->n_matchers; i++) {
        if (wf_matcher_read(r->matchers[i], &m) || m.negated)
            continue;
        m.value[strcspn(m.value, m.pattern ? "|" : "")] = '\0'; // "db.*" matches itself
        add_label(a, s, m.name, m.value);
    }
    bool matches =
        r->n_detail_matchers == 0 &&
        wf_matchers_match(r->matchers, r->n_matchers, r->service, s, &(int64_t){WF_ROUTE_STEPS});
    return matches ? s : NULL;
}

// Routing is slow among thousands of routes, so it only confirms a loss at the new route's target.
static bool report_new_route(struct wf_survey_diff *c, const Wf__Route *r,
                             struct wf_destination from)
{
    struct alerts alerts = {from, target_of(c->after, r), .during = r};
    WF_SCOPED_TIMELINE(times);

    if (*r->to_label || !find_losses(c, &alerts, &times).found)
        return false;
    alerts.sample = sample_of(c->op->arena, r, "");
    alerts.router = alerts.sample ? wf_survey_find(c->after, "service", r->service) : NULL;
    return report_losses(c, &alerts);
}

static Wf__Consequence *add_suppression(struct wf_survey_diff *c, struct wf_period p)
{
    Wf__Consequence *m = wf_consequence_add(c, KIND(LONG_SUPPRESSION), true);

    m->unpageable = true;
    wf_consequence_set_periods(c, m, (struct wf_periods){1, .first = p, .longest = p});
    return m;
}

// Reports a route that begins to send alerts to a service that is suppressed for more than a week.
static bool report_suppressed_target(struct wf_survey_diff *c, struct wf_destination from,
                                     struct wf_destination to)
{
    const Wf__Service *s = service_in(c->after, to.service);
    struct wf_period p = {.from = c->op->time};
    Wf__ConsequenceCause unused;

    if (strcmp(from.service, to.service) == 0 || !wf_policy_at(c->after, to, &unused))
        return false;
    struct wf_arena_mark mark = wf_arena_here(c->op->arena);
    p.until =
        wf_forecast_routed(&c->after->outlook.forecaster, c->op->arena, s, NULL, p.from)->starts;
    wf_arena_back(c->op->arena, mark);
    return p.until - p.from > WEEK_MS && add_suppression(c, p);
}

bool wf_find_lost_routed_pages(struct wf_survey_diff *c, struct wf_destination *from,
                               struct wf_destination *to)
{
    const Wf__Route *was = c->was ? (Wf__Route *)c->was->thing : NULL,
                    *is = c->is ? (Wf__Route *)c->is->thing : NULL;
    const Wf__Route *either = was ? was : is;
    unsigned found = c->found->len;

    WF_ASSERT(either);
    struct alerts alerts = {
        was ? target_of(c->before, was) : default_of(c->before, either->service),
        is ? target_of(c->after, is) : default_of(c->after, either->service), .during = was};
    if (was && was->use_target_routes &&
        !(is && is->use_target_routes && same_field(c, "to_service")))
        alerts.from = beyond_routes(c->before, alerts.from);
    *from = alerts.from;
    *to = alerts.to;
    if (*either->to_label || (is && *is->to_label)) // the people of one service would mislead
        *from = *to = (struct wf_destination){"", ""};
    if (was != is && report_suppressed_target(c, *from, *to))
        return true;
    if (!was)
        return report_new_route(c, either, alerts.from);
    if (was ==
        is) { // the target's own entry says it, unless its routes or this route's policy apply
        const struct wf_surveyed *target = wf_survey_find(c->after, "service", alerts.to.service);
        return (*is->policy || (target && target->n_routes > 0)) && !is_unchanged(c, alerts.to) &&
               report_losses(c, &alerts);
    }
    alerts.sample = sample_of(c->op->arena, was, alerts.from.service);
    alerts.router = alerts.sample ? wf_survey_find(c->after, "service", was->service) : NULL;
    if (!service_in(c->after, alerts.from.service) && !is) // both are retired
        return false;
    if (report_losses(c, &alerts))
        return true;
    // With other matchers or hours, it also takes alerts that it did not have.
    bool widens = is && !(same_field(c, "matchers") && same_field(c, "hours") &&
                          was->outside_hours == is->outside_hours);
    return widens && c->found->len == found &&
           report_new_route(c, is, default_of(c->before, is->service));
}

// --- long suppression ---

// Returns how long the period is from now, without what an earlier period had already.
static wf_unix_ms added_time(const struct wf_survey_diff *c, const char *starts, const char *ends,
                             bool same_alerts, struct wf_period *p)
{
    const ProtobufCMessage *is = c->is->thing, *was = c->was && same_alerts ? c->was->thing : NULL;
    struct wf_period both[2] = {{0}};

    for (int i = 0; i < (was ? 2 : 1); i++) {
        const void *end = wf_field_message(i ? was : is, ends);
        both[i].from =
            MAX(c->op->time, wf_timestamp_ms((const void *)wf_field_message(i ? was : is, starts)));
        both[i].until =
            end || is->descriptor != &wf__silence__descriptor ? wf_timestamp_ms(end) : INT64_MAX;
    }
    *p = both[0];
    return p->until - p->from - MAX(0, MIN(p->until, both[1].until) - MAX(p->from, both[1].from));
}

// True if the service would page, but this item begins more than a week of suppression then.
static bool is_suppressed(struct wf_survey_diff *c, const Wf__Service *s, wf_unix_ms at)
{
    struct wf_arena_mark mark = wf_arena_here(c->op->arena);
    const struct wf_forecast *x =
        wf_forecast_routed(&c->after->outlook.forecaster, c->op->arena, s, NULL, at);
    bool suppressed = false;

    for (size_t i = 0; i < x->n_holds; i++)
        suppressed |= strcmp(x->holds[i]->name, c->is->name) == 0;
    suppressed &= x->starts - at > WEEK_MS && !s->shadow && x->policy->n_steps > 0;
    wf_arena_back(c->op->arena, mark);
    return suppressed;
}

bool wf_find_long_maintenance(struct wf_survey_diff *c)
{
    struct wf_period p;

    return c->is && added_time(c, "maintenance_starts_at", "maintenance_ends_at", true, &p) > 0 &&
           is_suppressed(c, (Wf__Service *)c->is->thing, p.from) && add_suppression(c, p);
}

bool wf_find_long_silence(struct wf_survey_diff *c)
{
    enum { SERVICES_SHOWN = 5 };
    const Wf__Silence *silence = c->is ? (Wf__Silence *)c->is->thing : NULL;
    bool same_alerts = silence && c->was && same_field(c, "service") && same_field(c, "matchers") &&
                       same_field(c, "hours") && same_field(c, "monthly");
    Wf__Consequence *m = NULL;
    struct wf_period p;

    if (!silence || added_time(c, "starts_at", "ends_at", same_alerts, &p) <= 0 ||
        p.until - p.from <= WEEK_MS)
        return false;
    for (GTreeNode *n = g_tree_lower_bound(
             c->after->items, &(struct wf_surveyed){.kind = "service", .name = silence->service});
         n && !(m && m->n_services == SERVICES_SHOWN);
         n = *silence->service ? NULL : g_tree_node_next(n)) {
        const struct wf_surveyed *item = g_tree_node_value(n);
        if (strcmp(item->kind, "service") != 0)
            break;
        const Wf__Service *s = (Wf__Service *)item->thing;
        struct wf_arena_mark mark = wf_arena_here(c->op->arena);
        enum wf_match match =
            wf_service_matchers_test(c->op->arena, silence->matchers, silence->n_matchers, s,
                                     wf_any_critical_alert(c->op->arena, s), WF_EVERY_RECIPIENT,
                                     &(int64_t){WF_SILENCE_STEPS});
        wf_arena_back(c->op->arena, mark);
        if (match != WF_MATCH_YES || !is_suppressed(c, s, p.from))
            continue;
        m = m ? m : add_suppression(c, p);
        m->services = wf_arena_grow(c->op->arena, m->services, m->n_services++, (void *)s->name);
    }
    return m != NULL;
}
