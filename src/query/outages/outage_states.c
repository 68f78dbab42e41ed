// SPDX-License-Identifier: Apache-2.0
#include "query/outages/outage_states.h"

#include "proto/time.h"

enum {
    POINTS_MAX = 200,
    DOUBTS_MAX = 4, // of one alert; the newest gaps count
};

struct transition {
    wf_unix_ms at;
    uint32_t service;
    uint8_t from, to;
};

struct life {
    const struct wf_sourced_alert *alert;
    wf_unix_ms replaced_at; // the next alert with its service and key opened
    struct wf_doubt doubts[DOUBTS_MAX];
    const struct wf_source_gap *gaps[DOUBTS_MAX];
    size_t n_doubts;
};

// --- one alert ----------------------------------------------------------------------------------

static enum wf_outage_state state_at(const struct life *l, wf_unix_ms at,
                                     const struct wf_source_gap **gap)
{
    const struct wf_sourced_alert *m = l->alert;
    bool resolved = m->resolved_at != 0 && m->resolved_at <= at;

    *gap = nullptr;
    for (size_t i = 0; i < l->n_doubts && !*gap; i++) {
        const struct wf_doubt *d = &l->doubts[i];
        if ((d->from <= at && at < d->until) || (!resolved && d->missed_at <= at))
            *gap = l->gaps[i];
    }
    if (!*gap && !(resolved && m->expired))
        return resolved ? WF_OUTAGE_RECOVERED : WF_OUTAGE_BROKEN;
    return resolved && l->replaced_at <= at ? WF_OUTAGE_ABSENT : WF_OUTAGE_UNKNOWN;
}

// Returns the first time after `after` at which the alert's state may change, or INT64_MAX.
static wf_unix_ms next_change(const struct life *l, wf_unix_ms after)
{
    wf_unix_ms times[2 + 3 * DOUBTS_MAX] = {l->alert->resolved_at, l->replaced_at};
    wf_unix_ms next = INT64_MAX;
    size_t n = 2;

    for (size_t i = 0; i < l->n_doubts; i++) {
        times[n++] = l->doubts[i].from;
        times[n++] = l->doubts[i].until;
        times[n++] = l->doubts[i].missed_at;
    }
    for (size_t i = 0; i < n; i++)
        if (times[i] > after)
            next = MIN(next, times[i]);
    return next;
}

static void follow(struct wf_db *db, const struct wf_source_gaps *gaps, wf_unix_ms replaced_at,
                   wf_unix_ms until, struct wf_outage_alert *m, GArray *changes)
{
    struct life l = {.alert = &m->sample->source, .replaced_at = replaced_at};

    for (size_t i = 0; i < gaps->n && l.n_doubts < DOUBTS_MAX; i++) {
        if (gaps->all[i].pinged_at > until || gaps->all[i].returned_at <= l.alert->triggered_at)
            continue;
        l.doubts[l.n_doubts] = wf_source_doubt(db, &gaps->all[i], l.alert);
        l.gaps[l.n_doubts] = &gaps->all[i];
        l.n_doubts += l.doubts[l.n_doubts].from != INT64_MAX;
    }
    for (wf_unix_ms at = l.alert->triggered_at; at <= until; at = next_change(&l, at)) {
        const struct transition c = {at, (uint32_t)m->service, (uint8_t)m->state,
                                     (uint8_t)state_at(&l, at, &m->gap)};
        if (c.from != c.to)
            g_array_append_val(changes, c);
        m->state = c.to;
    }
}

// --- the services over time ---------------------------------------------------------------------

static int by_time(const void *x, const void *y)
{
    wf_unix_ms a = ((const struct transition *)x)->at, b = ((const struct transition *)y)->at;

    return (a > b) - (a < b);
}

static void apply(struct wf_outage_service *s, const struct transition *c,
                  unsigned services[WF_OUTAGE_STATES])
{
    enum wf_outage_state state = WF_OUTAGE_BROKEN;

    s->alerts[c->from] -= c->from != WF_OUTAGE_ABSENT;
    s->alerts[c->to] += c->to != WF_OUTAGE_ABSENT;
    while (state != WF_OUTAGE_ABSENT && s->alerts[state] == 0)
        state--;
    if (state == s->state)
        return;
    services[s->state]--;
    services[state]++;
    s->state = state;
    s->since = c->at;
}

// A point replaces the one before it if both are in the same slice of time. The first point has a slice of its own.
static void add_point(struct wf_arena *a, struct wf_outage_states *out, wf_unix_ms at,
                      const unsigned services[WF_OUTAGE_STATES], wf_unix_ms slice_ms)
{
    Wf__OutagePoint *p = out->n_history > 0 ? out->history[out->n_history - 1] : nullptr;

    if (p && p->broken == services[WF_OUTAGE_BROKEN] &&
        p->recovered == services[WF_OUTAGE_RECOVERED] && p->unknown == services[WF_OUTAGE_UNKNOWN])
        return;
    if (!p || out->n_history == 1 || wf_timestamp_ms(p->at) / slice_ms != at / slice_ms) {
        p = out->history[out->n_history++] = WF_NEW(a, Wf__OutagePoint, wf__outage_point__init);
        p->at = wf_arena_time(a, at);
    }
    wf_timestamp_init(p->at, at);
    p->broken = services[WF_OUTAGE_BROKEN];
    p->recovered = services[WF_OUTAGE_RECOVERED];
    p->unknown = services[WF_OUTAGE_UNKNOWN];
}

static void replay(struct wf_arena *a, GArray *changes, struct wf_outage_states *out)
{
    unsigned services[WF_OUTAGE_STATES] = {[WF_OUTAGE_ABSENT] = (unsigned)out->n_services};

    if (changes->len == 0)
        return;
    g_array_sort(changes, by_time); // which is stable
    const struct transition *all = &g_array_index(changes, struct transition, 0);
    // The span touches at most one slice more than it is long.
    wf_unix_ms slice_ms = (all[changes->len - 1].at - all[0].at) / (POINTS_MAX - 2) + 1;
    out->history = wf_arena_calloc(a, POINTS_MAX, sizeof(void *));
    for (unsigned i = 0; i < changes->len; i++) {
        apply(&out->services[all[i].service], &all[i], services);
        if (i + 1 == changes->len || all[i + 1].at != all[i].at)
            add_point(a, out, all[i].at, services, slice_ms);
    }
}

// --- all of them --------------------------------------------------------------------------------

static void list_services(struct wf_arena *a, struct wf_outage_states *out)
{
    g_autoptr(GHashTable) indexes = g_hash_table_new(nullptr, nullptr);

    for (size_t i = 0; i < out->n_alerts; i++) {
        void *name = (void *)out->alerts[i].sample->service;
        size_t position = GPOINTER_TO_SIZE(g_hash_table_lookup(indexes, name));
        if (position == 0)
            g_hash_table_insert(indexes, name, GSIZE_TO_POINTER(position = ++out->n_services));
        out->alerts[i].service = position - 1;
    }
    out->services = wf_arena_calloc(a, out->n_services + 1, sizeof *out->services);
    for (size_t i = 0; i < out->n_alerts; i++)
        out->services[out->alerts[i].service].name = out->alerts[i].sample->service;
}

static unsigned hash_problem(const void *x)
{
    const struct wf_alert_sample *m = x;

    return (unsigned)m->key ^ g_direct_hash(m->service);
}

static int is_same_problem(const void *x, const void *y)
{
    const struct wf_alert_sample *a = x, *b = y;

    return a->key == b->key && a->service == b->service;
}

struct wf_outage_states wf_outage_states_at(struct wf_sampler *s,
                                            const struct wf_outage_members *members,
                                            const struct wf_source_gaps *gaps, wf_unix_ms at)
{
    g_autoptr(GArray) changes = g_array_new(false, false, sizeof(struct transition));
    g_autoptr(GHashTable) later = g_hash_table_new(hash_problem, is_same_problem);
    struct wf_outage_states out = {
        .alerts = wf_arena_calloc(s->arena, members->n + 1, sizeof *out.alerts),
        .n_alerts = members->n};

    for (size_t i = 0; i < members->n; i++)
        out.alerts[i].sample = members->alerts[i];
    list_services(s->arena, &out);
    for (size_t i = members->n; i-- > 0;) {
        const struct wf_alert_sample *m = members->alerts[i], *next = g_hash_table_lookup(later, m);
        follow(s->db, gaps, next ? next->source.triggered_at : INT64_MAX, at, &out.alerts[i],
               changes);
        if (m->key != 0)
            g_hash_table_add(later, (void *)m);
    }
    replay(s->arena, changes, &out);
    return out;
}
