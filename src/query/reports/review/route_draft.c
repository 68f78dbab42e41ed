// SPDX-License-Identifier: Apache-2.0
#include "query/reports/review/route_draft.h"

#include <string.h>

#include "base/text/name.h"
#include "domain/pager/match/labels.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/services/service.h"
#include "query/reports/review/past_routing.h"
#include "query/reports/review/route_matchers.h"

enum {
    ALERTS_ROUTED = 100,  // routing an alert can read 256 routes, so only the newest are routed
    LAST_POSITION = 1000, // leaves room for the routes that people add later
    NAME_BYTES = 32,      // of the alert's name, in that of the route
};

struct draft {
    struct wf_what_if *w;
    struct wf_db *db;
    struct wf_arena *a;
    uint64_t noise_key;
    const struct wf_past_alert *latest;
    Wf__Route *route;
};

static bool is_noisy(const struct draft *d, const struct wf_past_alert *p)
{
    return p->noise_key == d->noise_key;
}

// --- matchers -----------------------------------------------------------------------------------

static const char *shared_label(const struct draft *d, const char *label)
{
    return wf_shared_label_matcher(&(struct wf_occurrences){d->w, d->latest}, label);
}

static void add_matcher(struct draft *d, const char *text)
{
    Wf__Route *r = d->route;
    const char **all = (const char **)wf_arena_calloc(d->a, r->n_matchers + 1, sizeof *all);

    for (size_t i = 0; i < r->n_matchers; i++) {
        if (strcmp(r->matchers[i], text) == 0)
            return;
        all[i] = r->matchers[i];
    }
    all[r->n_matchers++] = text;
    r->matchers = all;
}

// Adds the matchers that single out the alert, and returns them as a phrase. NULL if there are none.
static const char *add_identity(struct draft *d)
{
    const char *matchers[WF_MATCHERS_MAX + 1], *phrase = NULL;
    size_t n = wf_identifying_matchers(&(struct wf_occurrences){d->w, d->latest}, matchers);

    // The same rule often has a critical threshold too, which must still page at once.
    if (n > 0 && (matchers[n] = shared_label(d, "severity")))
        n++;
    for (size_t i = 0; i < n; i++) {
        add_matcher(d, matchers[i]);
        phrase = i == 0 ? matchers[i]
                        : wf_arena_printf(d->a, "%s%s %s", phrase, i + 1 < n ? "," : " and",
                                          matchers[i]);
    }
    return phrase;
}

static bool matchers_fit(const Wf__Route *r)
{
    size_t bytes = 0;

    for (size_t i = 0; i < r->n_matchers; i++)
        bytes += strlen(r->matchers[i]);
    return r->n_matchers <= WF_MATCHERS_MAX && bytes <= WF_MATCHERS_BYTES;
}

// --- the alert's way today ----------------------------------------------------------------------

static bool route_today(const struct draft *d, const struct wf_past_alert *p,
                        struct wf_past_routing *way)
{
    const char *origin = wf_past_origin(d->db, d->a, p->m);

    return origin && wf_past_route(d->db, d->a, p->m, origin, way);
}

// Returns the route that ends the alert's routing, or NULL if it passes all routes of its service.
static const Wf__Route *final_route(const struct wf_past_routing *way)
{
    const Wf__Route *r = way->last;

    return r && r->use_target_routes && strcmp(r->service, way->target->name) != 0 ? NULL : r;
}

static const char *final_name(const struct wf_past_routing *way)
{
    return final_route(way) ? way->last->name : "";
}

// True if the other occurrences take the same way, so that one route reaches them all.
static bool all_go(const struct draft *d, const struct wf_past_routing *way)
{
    bool same = true;

    for (size_t i = 0, routed = 0; same && i < d->w->alerts->len && routed < ALERTS_ROUTED; i++) {
        const struct wf_past_alert *p = d->w->alerts->pdata[i];
        struct wf_arena_mark mark = wf_arena_here(d->a);
        struct wf_past_routing other;
        if (!is_noisy(d, p))
            continue;
        routed++;
        same = route_today(d, p, &other) && strcmp(final_name(&other), final_name(way)) == 0;
        wf_arena_back(d->a, mark);
    }
    return same;
}

// --- name and position --------------------------------------------------------------------------

static bool is_free(const struct draft *d, const char *name)
{
    return wf_name_ok(name) && wf_thing_revision(d->db, &wf_kind_route, name) == 0;
}

// Returns a name such as "wait-backup-job-late".
static const char *name_of(const struct draft *d, const char *title)
{
    g_autoptr(GString) name = g_string_new("wait-");

    for (const char *c = title; *c && name->len < NAME_BYTES; c++) {
        if (g_ascii_isalnum(*c))
            g_string_append_c(name, g_ascii_tolower(*c));
        else if (name->str[name->len - 1] != '-')
            g_string_append_c(name, '-');
    }
    if (name->str[name->len - 1] == '-')
        g_string_truncate(name, name->len - 1);
    if (!is_free(d, name->str))
        g_string_append_printf(name, "-%lld", (long long)d->latest->number);
    return wf_arena_text(d->a, name->str);
}

static bool precedes(const Wf__Route *a, const Wf__Route *b)
{
    return a->position != b->position ? a->position < b->position : strcmp(a->name, b->name) < 0;
}

// Finds the route before `next`, or without `next` the last one. False if the service has no room.
static bool find_previous(const struct draft *d, const Wf__Route *next, const Wf__Route **previous)
{
    sqlite3_stmt *q = wf_routes_of(d->db, d->route->service);
    size_t n = 0;

    *previous = NULL;
    for (; wf_db_next(d->db, q); n++) {
        const Wf__Route *r = wf_row_doc(d->db, d->a, &wf__route__descriptor, q);
        if (r && (!next || precedes(r, next)))
            *previous = r;
    }
    return n < WF_ROUTES_MAX;
}

// Puts the route directly before `next`, or without `next` after all others. Routes with the same
// position are ordered by name, so the name may need a prefix.
static bool place(struct draft *d, const Wf__Route *next)
{
    Wf__Route *r = d->route;
    const Wf__Route *previous;

    if (!find_previous(d, next, &previous))
        return false;
    uint32_t latest = next ? next->position : MAX(previous ? previous->position : 0, LAST_POSITION);
    const char *names[] = {r->name,
                           wf_arena_printf(d->a, "%s-%s", previous ? previous->name : "0", r->name),
                           wf_arena_printf(d->a, "0-%s", r->name)};
    const uint32_t positions[] = {latest, next ? latest - (latest > 0) : latest + 1};

    for (size_t i = 0; i < G_N_ELEMENTS(names) * G_N_ELEMENTS(positions); i++) {
        r->name = names[i / G_N_ELEMENTS(positions)];
        r->position = positions[i % G_N_ELEMENTS(positions)];
        if ((!previous || precedes(previous, r)) && (!next || precedes(r, next)) &&
            is_free(d, r->name))
            return true;
    }
    return false;
}

// --- the draft ----------------------------------------------------------------------------------

// Makes the route match a part of what `today` matches, and lead to the same service and policy.
static bool narrow(struct draft *d, const Wf__Route *today)
{
    Wf__Route *r = d->route;

    r->service = today->service;
    r->owner_team = today->owner_team;
    r->matchers = today->matchers;
    r->n_matchers = today->n_matchers;
    r->detail_matchers = today->detail_matchers;
    r->n_detail_matchers = today->n_detail_matchers;
    r->to_service = *today->to_label ? d->w->service->name : today->to_service;
    r->policy = today->policy;
    if (today->n_hours > 0) // a copy of the hours would not follow their changes
        return false;
    if (!*today->to_label)
        return true;
    // A route by label cannot have a wait, so this one names the label's value and its service.
    const Wf__Label *label = wf_label_find(d->latest->m->signal, today->to_label);
    const char *value = shared_label(d, today->to_label);
    if (value)
        add_matcher(d, value);
    return value && (!label || label->n_more_values == 0);
}

static const struct wf_past_alert *latest_of(const struct draft *d)
{
    for (size_t i = 0; i < d->w->alerts->len; i++)
        if (is_noisy(d, d->w->alerts->pdata[i]))
            return d->w->alerts->pdata[i];
    return NULL;
}

bool wf_draft_route(struct wf_what_if *w, uint64_t noise_key, struct wf_route_draft *out)
{
    struct draft d = {w, w->t->r->db, &w->arena, .noise_key = noise_key};
    struct wf_past_routing way;

    d.latest = latest_of(&d);
    if (!d.latest || !route_today(&d, d.latest, &way) || !all_go(&d, &way))
        return false;
    // It came from a service that is not known, and a route here would never see it.
    if (!way.last && wf_past_was_routed(d.db, d.a, d.latest->number))
        return false;
    const Wf__Route *today = final_route(&way);
    d.route = WF_NEW(d.a, Wf__Route, wf__route__init);
    d.route->service = w->service->name;
    d.route->owner_team = w->service->owner_team;
    const char *condition = !today || narrow(&d, today) ? add_identity(&d) : NULL;
    if (!condition)
        return false;
    *out = (struct wf_route_draft){d.route, condition, wf_service_wait_ms(way.target)};
    const Wf__Signal *s = d.latest->m->signal;
    const char *label = wf_naming_label(s);
    const char *title = label ? wf_label_of("", s, label) : s->summary;
    d.route->name = name_of(&d, title);
    d.route->display_name =
        wf_arena_cut(d.a, wf_arena_printf(d.a, "Wait for %s", s->summary), WF_NAME_MAX);
    return matchers_fit(d.route) && place(&d, today);
}
