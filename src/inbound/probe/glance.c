// SPDX-License-Identifier: Apache-2.0
#include "inbound/probe/glance.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { FRESH_MS = 5000 }; // ten times as long as between two writes

static int by_name(const void *a, const void *b)
{
    return strcmp(a, b);
}

static int by_size(const void *a, const void *b)
{
    const uint32_t *x = a, *y = b;
    return (*x > *y) - (*x < *y);
}

void wf_glance_clear(struct wf_glance *g)
{
    pthread_mutex_lock(&g->lock);
    free(g->rows);
    g->rows = NULL;
    g->n = g->capacity = 0;
    pthread_mutex_unlock(&g->lock);
}

static bool grow(struct wf_glance *g)
{
    size_t capacity = 2 * g->capacity + 64;
    struct wf_glance_row *rows = realloc(g->rows, capacity * sizeof *rows);
    if (!rows)
        return false;
    g->rows = rows;
    g->capacity = capacity;
    return true;
}

void wf_glance_begin(struct wf_glance *g)
{
    pthread_mutex_lock(&g->lock);
    g->n = 0;
}

void wf_glance_add(struct wf_glance *g, const char *probe, bool sure,
                   const struct wf_region_vote *votes, size_t n)
{
    struct wf_glance_row row = {.sure = sure};
    uint32_t us[WF_MEMBERS_MAX] = {0};
    for (size_t i = 0; i < n; i++) {
        row.failing += votes[i].vote == WF__VOTE__FAILS;
        row.failing_places |= (uint32_t)(votes[i].vote == WF__VOTE__FAILS) << votes[i].place;
        if (votes[i].vote == WF__VOTE__PASSES || votes[i].vote == WF__VOTE__EXPIRING)
            us[row.passing++] = votes[i].ballot.latency_us;
    }
    qsort(us, row.passing, sizeof *us, by_size);
    row.latency_us = us[row.passing / 2];
    snprintf(row.probe, sizeof row.probe, "%s", probe);
    if (g->n < g->capacity || grow(g))
        g->rows[g->n++] = row;
}

void wf_glance_add_failure(struct wf_glance *g, const char *probe, const char *region,
                           const char *error)
{
    struct wf_glance_row *row = g->n > 0 ? &g->rows[g->n - 1] : NULL;
    if (!row || strcmp(row->probe, probe) != 0) // there was no memory for its row
        return;
    snprintf(row->pending_region, sizeof row->pending_region, "%s", region);
    snprintf(row->pending_error, sizeof row->pending_error, "%s", error);
}

void wf_glance_end(struct wf_glance *g, int64_t now)
{
    if (g->n > 0)
        qsort(g->rows, g->n, sizeof *g->rows, by_name);
    g->at = now;
    pthread_mutex_unlock(&g->lock);
}

Wf__ProbeVote *wf_glance_pending_failure(struct wf_glance *g, const char *probe, struct wf_arena *a)
{
    Wf__ProbeVote *v = NULL;

    pthread_mutex_lock(&g->lock);
    const struct wf_glance_row *r =
        g->n > 0 ? bsearch(probe, g->rows, g->n, sizeof *r, by_name) : NULL;
    if (r && *r->pending_error) {
        v = wf_arena_alloc(a, sizeof *v);
        wf__probe_vote__init(v);
        v->vote = WF__VOTE__FAILS;
        v->region = wf_arena_text(a, r->pending_region);
        v->error = wf_arena_text(a, r->pending_error);
    }
    pthread_mutex_unlock(&g->lock);
    return v;
}

// A probe that fails somewhere has no latency there, so its latency is not known to be good.
void wf_glance_measure(struct wf_glance *g, struct wf_gauge *gauge, int64_t now)
{
    const Wf__Vital *v = gauge->vital;
    bool latency = v->source == WF__VITAL_SOURCE__LATENCY;
    int64_t passing = 0, all = 0, us = 0;

    pthread_mutex_lock(&g->lock);
    size_t n = now - g->at <= FRESH_MS ? g->n : 0;
    for (size_t i = 0; i < v->n_probes; i++) {
        const struct wf_glance_row *r =
            n > 0 ? bsearch(v->probes[i], g->rows, n, sizeof *r, by_name) : NULL;
        if (!r || !r->sure || r->passing + r->failing == 0 || (latency && r->failing > 0))
            gauge->lacking = v->probes[i];
        if (!r)
            continue;
        passing += r->passing;
        all += r->passing + r->failing;
        us = r->latency_us > us ? r->latency_us : us;
    }
    pthread_mutex_unlock(&g->lock);
    gauge->known = (latency ? passing : all) > 0;
    if (gauge->known) // in tenths, rounded to the worse
        gauge->value = (latency ? (us + 99) / 100 : 1000 * passing / all) * (WF_GAUGE_ONE / 10);
}

bool wf_glance_one_region_fails(struct wf_glance *g, const Wf__Vital *v)
{
    _Static_assert(WF_MEMBERS_MAX <= 32, "failing_places has a bit for each member");
    uint32_t places = 0;
    bool outvoted = v->source == WF__VITAL_SOURCE__AVAILABILITY;

    pthread_mutex_lock(&g->lock);
    for (size_t i = 0; g->n > 0 && i < v->n_probes; i++) {
        const struct wf_glance_row *r = bsearch(v->probes[i], g->rows, g->n, sizeof *r, by_name);
        if (r && r->failing > 0) {
            places |= r->failing_places;
            outvoted = outvoted && r->passing > r->failing;
        }
    }
    pthread_mutex_unlock(&g->lock);
    return outvoted && __builtin_popcount(places) == 1;
}

// Returns NULL if the vital has no history. Requires the lock.
static struct wf_glance_vital *history_of(struct wf_glance *g, const Wf__Vital *v)
{
    for (size_t i = 0; i < WF_VITALS_MAX; i++)
        if (g->vitals[i].source == v->source && strcmp(g->vitals[i].name, v->name) == 0)
            return &g->vitals[i];
    return NULL;
}

void wf_glance_record(struct wf_glance *g, const Wf__Vital *v, int64_t now, wf_unix_ms time)
{
    struct wf_gauge gauge = {.vital = v};

    wf_glance_measure(g, &gauge, now);
    pthread_mutex_lock(&g->lock);
    struct wf_glance_vital *kept = history_of(g, v);
    if (!kept) {
        kept = g->vitals;
        for (size_t i = 1; i < WF_VITALS_MAX; i++)
            if (g->vitals[i].recorded_at < kept->recorded_at)
                kept = &g->vitals[i];
        *kept = (struct wf_glance_vital){.source = v->source};
        snprintf(kept->name, sizeof kept->name, "%s", v->name);
    }
    kept->recorded_at = time;
    if (gauge.known)
        wf_gauge_history_put(&kept->history, time, gauge.value);
    pthread_mutex_unlock(&g->lock);
}

void wf_glance_history(struct wf_glance *g, const Wf__Vital *v, struct wf_gauge_history *out)
{
    pthread_mutex_lock(&g->lock);
    const struct wf_glance_vital *kept = history_of(g, v);
    *out = kept ? kept->history : (struct wf_gauge_history){0};
    pthread_mutex_unlock(&g->lock);
}
