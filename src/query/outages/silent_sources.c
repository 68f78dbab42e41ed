// SPDX-License-Identifier: Apache-2.0
#include "query/outages/silent_sources.h"

#include <stdlib.h>
#include <string.h>

#include "base/text/span.h"
#include "proto/time.h"
#include "state/alerts/alerts.h"
#include "state/core/queries/read_time.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"

enum { SOURCES_MAX = 20, UNREPEATED_MAX = 1000, UNMONITORED_MAX = 500 };

struct source {
    struct wf_sampler *sampler;
    const struct wf_source_gap *gap;
    struct wf_watched_service **watched;
    size_t n_watched;
    Wf__SilentSource *out;
};

static struct source source_of(struct wf_sampler *s, const struct wf_source_gap *gap, wf_unix_ms at)
{
    struct source source = {.sampler = s,
                            .gap = gap,
                            .out = WF_NEW(s->arena, Wf__SilentSource, wf__silent_source__init)};

    source.out->heartbeat = gap->heartbeat;
    source.out->silent_since = wf_arena_time(s->arena, gap->pinged_at);
    if (gap->returned_at != INT64_MAX)
        source.out->returned_at = wf_arena_time(s->arena, gap->returned_at);
    if (at < gap->returned_at)
        source.n_watched = wf_source_services(s->db, s->arena, gap, at, &source.watched);
    for (size_t i = 0; i < source.n_watched; i++)
        source.watched[i]->service = wf_sampler_service(s, source.watched[i]->service);
    return source;
}

static int by_name(const void *x, const void *y)
{
    return strcmp(*(const char *const *)x, *(const char *const *)y);
}

// Lists the source's services that are not in `alerting`, and adds them to it.
static void add_unmonitored(const struct source *s, GHashTable *alerting)
{
    struct wf_arena *a = s->sampler->arena;
    Wf__SilentSource *out = s->out;

    out->unmonitored_services = wf_arena_calloc(a, UNMONITORED_MAX, sizeof(void *));
    for (size_t i = 0; i < s->n_watched && out->n_unmonitored_services < UNMONITORED_MAX; i++) {
        const char *name = s->watched[i]->service;
        struct wf_arena_mark mark = wf_arena_here(a);
        if (g_hash_table_add(alerting, (void *)name) &&
            wf_thing_find(s->sampler->db, a, &wf_kind_service, name))
            out->unmonitored_services[out->n_unmonitored_services++] = name;
        wf_arena_back(a, mark);
    }
    qsort((void *)out->unmonitored_services, out->n_unmonitored_services, sizeof(void *), by_name);
}

// Lists the open alerts that the source has not repeated, oldest first. While it is silent, it lists none, and adds the
// services of its open alerts to `alerting`, which may be NULL. Returns how many open alerts are unknown.
static uint32_t read_open_alerts(const struct source *s, wf_unix_ms now, GHashTable *alerting)
{
    struct wf_arena *a = s->sampler->arena;
    Wf__SilentSource *out = s->out;
    uint32_t unknown = 0;
    int64_t *open;

    out->unrepeated_alert_ids = wf_arena_calloc(a, UNREPEATED_MAX, sizeof(void *));
    for (size_t i = wf_open_alert_numbers(s->sampler, INT64_MAX, WF_OUTAGE_OPEN_ALERTS_READ, &open);
         i-- > 0;) {
        const struct wf_alert_sample *m = wf_sample(s->sampler, open[i]);
        if (!m || m->source.triggered_at > s->gap->returned_at)
            break;
        const struct wf_doubt d = wf_source_doubt(s->sampler->db, s->gap, &m->source);
        if (d.missed_at > now && (d.from > now || d.until <= now))
            continue;
        unknown++;
        if (alerting)
            g_hash_table_add(alerting, (void *)m->service);
        if (d.missed_at <= now && out->n_unrepeated_alert_ids < UNREPEATED_MAX)
            out->unrepeated_alert_ids[out->n_unrepeated_alert_ids++] = wf_alert_id(a, open[i]);
    }
    return unknown;
}

static void describe(const struct source *s, wf_unix_ms at, bool ended, bool lasting)
{
    struct wf_arena *a = s->sampler->arena;
    size_t n = s->out->n_unrepeated_alert_ids;
    const char *title = s->out->title = wf_source_title(s->sampler->db, a, s->gap->heartbeat);

    if (at >= s->gap->returned_at)
        s->out->description = wf_arena_printf(a, "%s is back, and has not repeated %zu alert%s.",
                                              title, n, n == 1 ? "" : "s");
    else if (lasting)
        s->out->description = wf_arena_printf(a, "%s is silent.", title);
    else
        s->out->description =
            wf_arena_printf(a, "%s %s been silent for %s.", title, ended ? "had" : "has",
                            WF_SPAN_AS(at - s->gap->pinged_at, WF_SPAN_ELAPSED));
}

// --- an incident's ------------------------------------------------------------------------------

static bool is_held(const struct wf_outage_members *members, const struct wf_place *place)
{
    for (size_t i = 0; i < members->n_places; i++)
        if (wf_held_place_has(members->places[i], place))
            return true;
    return false;
}

static bool is_elsewhere(const struct wf_place *x, const struct wf_place *y)
{
    for (size_t i = 0; i < WF_PLACE_PARTS; i++)
        if (x->part[i] > 0 && y->part[i] > 0 && x->part[i] != y->part[i])
            return true;
    return false;
}

// True if the incident is about the source's place, its heartbeat, or a service that it watches.
static bool concerns(const struct source *s, const struct wf_source_view *view)
{
    g_autoptr(GHashTable) watched = g_hash_table_new(nullptr, nullptr);

    for (size_t i = 0; i < s->n_watched; i++) {
        if (is_held(view->members, &s->watched[i]->place))
            return true;
        g_hash_table_add(watched, (void *)s->watched[i]->service);
    }
    for (size_t i = 0; i < view->members->n; i++) {
        const struct wf_alert_sample *m = view->members->alerts[i];
        if (wf_source_is_in(s->gap, m->source.place) ||
            (m->heartbeat && strcmp(m->heartbeat, s->gap->heartbeat) == 0) ||
            (g_hash_table_contains(watched, m->service) &&
             !is_elsewhere(&s->gap->place, m->source.place)))
            return true;
    }
    for (size_t i = 0; view->members->n == 0 && i < view->incident->n_services; i++)
        if (g_hash_table_contains(watched,
                                  wf_sampler_service(s->sampler, view->incident->services[i])))
            return true;
    return is_held(view->members, &s->gap->place);
}

// An alert can be unknown because of several gaps of one heartbeat.
static uint32_t count_stale(const struct wf_outage_states *states, const char *heartbeat)
{
    uint32_t n = 0;

    for (size_t i = 0; i < states->n_alerts; i++)
        n += states->alerts[i].state == WF_OUTAGE_UNKNOWN && states->alerts[i].gap &&
             strcmp(states->alerts[i].gap->heartbeat, heartbeat) == 0;
    return n;
}

static bool is_listed(Wf__SilentSource *const *all, size_t n, const char *heartbeat)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(all[i]->heartbeat, heartbeat) == 0)
            return true;
    return false;
}

size_t wf_silent_sources_of(struct wf_sampler *sampler, const struct wf_source_view *view,
                            Wf__SilentSource ***out)
{
    size_t n = 0;

    *out = wf_arena_calloc(sampler->arena, SOURCES_MAX, sizeof(void *));
    for (size_t i = 0; i < view->gaps->n && n < SOURCES_MAX; i++) {
        const struct wf_source_gap *gap = &view->gaps->all[i];
        bool silent = view->at < gap->returned_at;
        if (gap->pinged_at > view->at || is_listed(*out, n, gap->heartbeat))
            continue;
        uint32_t stale = count_stale(view->states, gap->heartbeat);
        if (!silent && stale == 0)
            continue;
        const struct source s = source_of(sampler, gap, view->at);
        if (stale == 0 && !concerns(&s, view))
            continue;
        g_autoptr(GHashTable) alerting = g_hash_table_new(nullptr, nullptr);
        for (size_t k = 0; k < view->states->n_services; k++)
            g_hash_table_add(alerting, (void *)view->states->services[k].name);
        add_unmonitored(&s, alerting);
        s.out->stale_alerts = stale;
        if (s.out->returned_at)
            read_open_alerts(&s, view->now, nullptr);
        if (!silent && s.out->n_unrepeated_alert_ids == 0)
            continue;
        describe(&s, view->at, view->incident->resolved_at != nullptr, view->lasting);
        (*out)[n++] = s.out;
    }
    return n;
}

// --- a heartbeat's ------------------------------------------------------------------------------

void wf_heartbeat_fill_source(struct wf_state_reader *r, Wf__Heartbeat *h)
{
    if (!h->condition->stands_for_source)
        return;
    const struct wf_source_gap *gap = wf_source_last_gap(r->db, &r->arena, h->name);
    if (!gap)
        return;
    WF_SCOPED_SAMPLER(sampler, r->db, &r->arena);
    g_autoptr(GHashTable) alerting = g_hash_table_new(nullptr, nullptr);
    wf_unix_ms now = wf_reader_now(r);
    const struct source s = source_of(&sampler, gap, now);
    s.out->stale_alerts = read_open_alerts(&s, now, alerting);
    add_unmonitored(&s, alerting);
    describe(&s, now, false, false);
    if (!s.out->returned_at || s.out->n_unrepeated_alert_ids > 0)
        h->condition->silent_source = s.out;
}
