// SPDX-License-Identifier: Apache-2.0
#include "query/probes/probe_failures.h"

#include <string.h>

#include "proto/time.h"
#include "state/core/events/events.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/alerts/alerts.h"

// Events of the cluster that one request examines, in about 0.1 s. Those of alerts and incidents are
// not among them.
enum { EVENTS_MAX = 100000 };
// A verdict's command records what it does to the alert within this many events.
enum { FOLLOWING_MAX = 8 };

// A change of the probe's verdict. A pause counts as UP.
struct verdict_change {
    int64_t seq; // 0: none
    wf_unix_ms at;
    const Wf__ProbeCondition *condition; // NULL for a pause
};

struct reading {
    struct wf_state_reader *r;
    const Wf__ListProbeFailuresRequest *q;
    const Wf__Probe *probe;
    Wf__ListProbeFailuresResponse *answer;
    struct wf_page page;
    struct wf_arena scratch;
    struct verdict_change later; // the change after the one that is being read
    Wf__ProbeFailure *failure;   // whose beginning is still to be found, or NULL
};

static Wf__ProbeVerdict verdict_of(const struct verdict_change *c)
{
    if (!c->condition)
        return WF__PROBE_VERDICT__UP;
    return c->condition->feared_down ? WF__PROBE_VERDICT__DOWN : c->condition->verdict;
}

static bool is_outage(Wf__ProbeVerdict v)
{
    return v == WF__PROBE_VERDICT__DOWN || v == WF__PROBE_VERDICT__PARTIAL;
}

// Returns the probe's alert that the change triggered or resolved, or NULL.
static const char *alert_after(struct reading *g, const struct verdict_change *c,
                               Wf__PagerAction action)
{
    struct wf_db *db = g->r->db;
    const char *key = wf_arena_printf(&g->scratch, "probe/%s", g->probe->name);

    for (int64_t seq = c->seq + 1; c->seq != 0 && seq <= c->seq + FOLLOWING_MAX; seq++) {
        const Wf__Event *e = wf_event_read(db, &g->scratch, (uint64_t)seq);
        if (!e || wf_timestamp_ms(e->at) != c->at || e->what_case == WF__EVENT__WHAT_PROBE)
            break;
        if (e->what_case != WF__EVENT__WHAT_PAGER || e->pager->action != action)
            continue;
        const Wf__Alert *m = wf_alert_read(db, &g->scratch, wf_alert_number(e->pager->alert_id));
        if (m && strcmp(m->signal->key, key) == 0)
            return wf_arena_text(&g->r->arena, m->id);
    }
    return NULL;
}

// An earlier vote of a region replaces a later one.
static void add_votes(struct wf_arena *a, Wf__ProbeFailure *f, const Wf__ProbeCondition *c)
{
    for (size_t i = 0; i < c->n_votes; i++) {
        const Wf__ProbeVote *v = c->votes[i];
        bool unknown = f->verdict == WF__PROBE_VERDICT__UNKNOWN && v->vote > WF__VOTE__FAILS;
        size_t k = 0;
        if (v->vote != WF__VOTE__FAILS && !unknown)
            continue;
        while (k < f->n_votes && strcmp(f->votes[k]->region, v->region) != 0)
            k++;
        if (k == f->n_votes)
            f->votes = wf_arena_grow(a, f->votes, f->n_votes++, NULL);
        f->votes[k] = wf_arena_clone(a, &v->base);
    }
}

// Lists the current failure if it is in the period. False if the list is full.
static bool finish(struct reading *g)
{
    Wf__ProbeFailure *f = g->failure;

    g->failure = NULL;
    if (!f)
        return true;
    wf_unix_ms start = wf_timestamp_ms(f->starts_at);
    if (start >= g->page.below || (g->q->ends_at && start >= wf_timestamp_ms(g->q->ends_at)))
        return true;
    if (!wf_page_take(&g->page, &f->base, start))
        return false;
    g->answer->failures[g->answer->n_failures++] = f;
    return true;
}

static Wf__ProbeFailure *new_failure(struct reading *g, Wf__ProbeVerdict verdict)
{
    Wf__ProbeFailure *f = WF_NEW(&g->r->arena, Wf__ProbeFailure, wf__probe_failure__init);
    const char *alert = alert_after(g, &g->later, WF__PAGER_ACTION__RESOLVED);

    f->verdict = verdict;
    if (g->later.seq != 0)
        f->ends_at = wf_arena_time(&g->r->arena, g->later.at);
    else if (g->probe->condition)
        alert = g->probe->condition->alert_id;
    f->alert_id = alert ? alert : "";
    return f;
}

// Takes the next older change. False if no older change is needed.
static bool take(struct reading *g, const struct verdict_change *c)
{
    Wf__ProbeVerdict verdict = verdict_of(c);
    Wf__ProbeFailure *f = g->failure;

    if (!f || !(f->verdict == verdict || (is_outage(f->verdict) && is_outage(verdict)))) {
        if (!finish(g) || (g->later.seq != 0 && g->later.at < wf_timestamp_ms(g->q->starts_at)))
            return false;
        f = g->failure = verdict == WF__PROBE_VERDICT__UP ? NULL : new_failure(g, verdict);
    }
    if (f) {
        const char *alert = alert_after(g, c, WF__PAGER_ACTION__TRIGGERED);
        if (verdict == WF__PROBE_VERDICT__DOWN)
            f->verdict = verdict;
        if (alert && (verdict == f->verdict || !*f->alert_id))
            f->alert_id = alert;
        f->starts_at = wf_arena_time(&g->r->arena, c->at);
        add_votes(&g->r->arena, f, c->condition);
    }
    g->later = (struct verdict_change){.seq = c->seq, .at = c->at};
    return true;
}

// True if the row's event is a verdict or a pause of the probe.
static bool read_change(struct reading *g, sqlite3_stmt *row, struct verdict_change *out)
{
    int kind = sqlite3_column_int(row, 3);
    const char *name = g->probe->name;

    if (kind != WF__EVENT__WHAT_PROBE && kind != WF__EVENT__WHAT_CONFIG)
        return false;
    const void *bytes = sqlite3_column_blob(row, 0);
    if (!bytes || !memmem(bytes, (size_t)sqlite3_column_bytes(row, 0), name, strlen(name)))
        return false;
    wf_arena_reset(&g->scratch);
    const Wf__Event *e = wf_row_doc(g->r->db, &g->scratch, &wf__event__descriptor, row);
    *out = (struct verdict_change){.seq = sqlite3_column_int64(row, 1),
                                   .at = sqlite3_column_int64(row, 2)};
    if (e && e->what_case == WF__EVENT__WHAT_PROBE) {
        out->condition = e->probe->condition;
        return out->condition && strcmp(e->probe->probe, name) == 0;
    }
    return e && e->what_case == WF__EVENT__WHAT_CONFIG &&
           e->config->thing_case == WF__CONFIG_CHANGED__THING_PROBE && e->config->probe->paused &&
           strcmp(e->config->probe->name, name) == 0;
}

// A probe that has been up since before the period needs no event at all.
static bool was_always_up(const struct reading *g)
{
    const Wf__ProbeCondition *c = g->probe->condition;

    return c && c->verdict == WF__PROBE_VERDICT__UP &&
           wf_timestamp_ms(c->since) < wf_timestamp_ms(g->q->starts_at);
}

static void read_events(struct reading *g)
{
    struct wf_db *db = g->r->db;
    int64_t created = wf_db_int(db, 0, "SELECT made FROM probes WHERE name = ?", "s", g->q->name);
    sqlite3_stmt *row = wf_db_query(db,
                                    "SELECT canonical, seq, at, kind FROM events"
                                    " WHERE incident = 0 AND seq > ? ORDER BY seq DESC LIMIT ?",
                                    "ii", created, (int64_t)EVENTS_MAX);
    struct verdict_change change;
    int examined = 0;
    bool more = true;

    for (; more && wf_db_next(db, row); examined++)
        if (read_change(g, row, &change))
            more =
                take(g, &change) && (g->failure || change.at >= wf_timestamp_ms(g->q->starts_at));
    wf_db_done(row);
    finish(g);
    g->answer->incomplete = more && examined == EVENTS_MAX;
    g->answer->next_page_token = wf_page_next(&g->page, &g->r->arena);
}

int wf_query_probe_failures(struct wf_state_reader *r, const Wf__ListProbeFailuresRequest *q,
                            ProtobufCMessage **out, struct wf_err *err)
{
    struct reading g = {.r = r, .q = q};
    ProtobufCMessage *probe;

    int rc = wf_page_begin(&g.page, q->page_size, q->page_token, err);
    if (rc == WF_OK)
        rc = wf_thing_get(r, &wf_kind_probe, q->name, &probe, err);
    if (rc != WF_OK)
        return rc;
    g.probe = (const Wf__Probe *)probe;
    g.answer =
        WF_NEW(&r->arena, Wf__ListProbeFailuresResponse, wf__list_probe_failures_response__init);
    g.answer->failures = wf_reader_rows(r, g.page.size);
    wf_arena_init_sure(&g.scratch);
    if (!was_always_up(&g))
        read_events(&g);
    wf_arena_free(&g.scratch);
    *out = &g.answer->base;
    return WF_OK;
}
