// SPDX-License-Identifier: Apache-2.0
#include "query/reports/reliability/past_incidents.h"

#include <string.h>

#include "proto/time.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/events/event_store.h"
#include "state/core/private_texts.h"
#include "state/incident/duplicates.h"
#include "state/incident/incident.h"
#include "state/alerts/alert_scan.h"
#include "state/incident/times.h"
#include "state/outages/symptom_services.h"
#include "state/postmortems/actions.h"
#include "query/reports/alert_facts.h"

enum { POSTMORTEM_PUBLISHED_AT = 14, POSTMORTEM_CHANGED_CHANGE = 1 }; // field numbers

void wf_past_incidents_init(struct wf_past_incidents *past, struct wf_tally *t)
{
    *past = (struct wf_past_incidents){.t = t, .all = g_ptr_array_new()};
    past->by_number = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, NULL);
    wf_arena_init_sure(&past->scratch);
}

void wf_past_incidents_clear(struct wf_past_incidents *past)
{
    g_ptr_array_unref(past->all);
    g_hash_table_unref(past->by_number);
    wf_arena_free(&past->scratch);
}

// --- one incident -------------------------------------------------------------------------------

struct replay {
    struct wf_arena *a;
    struct wf_past_incident *inc;
    struct wf_open_span *open; // NULL while the incident is resolved
    Wf__Severity severity;
    wf_unix_ms at, now; // at never goes back, even if the cluster's time did
};

static void begin_span(struct replay *r)
{
    r->open = wf_arena_alloc(r->a, sizeof *r->open);
    *r->open = (struct wf_open_span){r->at, MAX(r->at, r->now), r->severity};
    r->inc->spans = wf_arena_grow(r->a, r->inc->spans, r->inc->n_spans++, r->open);
}

static void end_span(struct replay *r)
{
    r->open->until = r->at;
    r->open = NULL;
}

// Cuts the incident's time off at a corrected end, or extends its last span to it.
static void move_end(struct wf_past_incident *inc, wf_unix_ms end)
{
    for (size_t i = 0; i < inc->n_spans; i++) {
        inc->spans[i]->from = MIN(inc->spans[i]->from, end);
        inc->spans[i]->until = i + 1 == inc->n_spans ? end : MIN(inc->spans[i]->until, end);
    }
}

static void move_start(struct wf_past_incident *inc, wf_unix_ms start)
{
    for (size_t i = 0; i < inc->n_spans; i++) {
        inc->spans[i]->from = i == 0 ? start : MAX(inc->spans[i]->from, start);
        inc->spans[i]->until = MAX(inc->spans[i]->until, start);
    }
}

// A change after the resolution is a correction, and so applies to the whole incident.
static void change_severity(struct replay *r, Wf__Severity severity)
{
    if (severity == r->severity)
        return;
    r->severity = severity;
    if (r->open) {
        end_span(r);
        begin_span(r);
        return;
    }
    for (size_t i = 0; i < r->inc->n_spans; i++)
        r->inc->spans[i]->severity = severity;
}

static void replay_event(struct replay *r, const Wf__Event *e)
{
    if (e->what_case == WF__EVENT__WHAT_DECLARED) {
        r->severity = e->declared->severity;
        if (r->open)
            r->open->severity = r->severity;
        return;
    }
    r->at = MAX(r->at, wf_timestamp_ms(e->at));
    if (e->what_case == WF__EVENT__WHAT_UPDATED)
        change_severity(r, e->updated->severity);
    if (e->what_case != WF__EVENT__WHAT_STATE_CHANGED)
        return;
    bool resolves = e->state_changed->to == WF__INCIDENT_STATE__RESOLVED;
    if (e->state_changed->ended_at)
        move_end(r->inc, wf_timestamp_ms(e->state_changed->ended_at));
    if (resolves && r->open)
        end_span(r);
    else if (!resolves && !r->open)
        begin_span(r);
}

static struct wf_bytes blob_of(sqlite3_stmt *q, int column)
{
    const uint8_t *data = sqlite3_column_blob(q, column);

    return (struct wf_bytes){data, (size_t)sqlite3_column_bytes(q, column)};
}

// A post-mortem's events are large, so they are not unpacked.
static bool publishes(struct wf_bytes event)
{
    struct wf_wire_field f = wf_packed_field(event.data, event.len, WF__EVENT__WHAT_POSTMORTEM);

    return wf_packed_field(f.data, f.len, POSTMORTEM_CHANGED_CHANGE).value ==
           WF__POSTMORTEM_CHANGE__PUBLISHED;
}

static void read_events(struct wf_past_incidents *past, struct wf_past_incident *inc,
                        Wf__Severity severity)
{
    struct wf_db *db = past->t->r->db;
    struct replay r = {&past->t->r->arena, inc, NULL, severity, inc->declared_at, past->t->until};
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT seq, at, kind, canonical FROM events WHERE incident = ? AND kind IN (?, ?, ?, ?)"
        " ORDER BY seq",
        "iiiii", (int64_t)inc->number, (int64_t)WF__EVENT__WHAT_DECLARED,
        (int64_t)WF__EVENT__WHAT_UPDATED, (int64_t)WF__EVENT__WHAT_STATE_CHANGED,
        (int64_t)WF__EVENT__WHAT_POSTMORTEM);

    begin_span(&r);
    while (wf_db_next(db, q)) {
        const struct wf_stored_event stored = {.seq = (uint64_t)sqlite3_column_int64(q, 0),
                                               .canonical = blob_of(q, 3)};
        if (sqlite3_column_int(q, 2) != WF__EVENT__WHAT_POSTMORTEM) {
            const Wf__Event *e = wf_stored_event_unpack(db, &past->scratch, &stored);
            if (e)
                replay_event(&r, e);
        } else if (inc->published_at == 0 && publishes(stored.canonical)) {
            inc->published_at = sqlite3_column_int64(q, 1);
        }
    }
    inc->worst = inc->spans[0]->severity;
    for (size_t i = 1; i < inc->n_spans; i++)
        inc->worst = MIN(inc->worst, inc->spans[i]->severity);
}

// Adds the duplicate's time that precedes the incident, and that no earlier duplicate has added.
static void add_earlier_time(struct wf_past_incidents *past, struct wf_past_incident *inc,
                             struct wf_past_incident *duplicate)
{
    read_events(past, duplicate, WF__SEVERITY__UNSPECIFIED);
    for (size_t i = 0; i < duplicate->n_spans; i++) {
        struct wf_open_span *span = duplicate->spans[i];
        span->from = MAX(span->from, inc->n_spans > 0 ? inc->spans[inc->n_spans - 1]->until : 0);
        span->until = MIN(span->until, inc->declared_at);
        if (span->from < span->until)
            inc->spans = wf_arena_grow(&past->t->r->arena, inc->spans, inc->n_spans++, span);
    }
}

// An outage begins with its first incident, whichever was kept. Returns that declaration's time.
static wf_unix_ms read_earlier_duplicates(struct wf_past_incidents *past, const Wf__Incident *m,
                                          struct wf_past_incident *inc)
{
    struct wf_db *db = past->t->r->db;
    wf_unix_ms first = inc->declared_at;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT id, declared_at FROM marks CROSS JOIN incidents ON id = n"
                                  " WHERE kind = ? AND name = ? AND declared_at < ? ORDER BY id",
                                  "isi", (int64_t)WF_MARK_DUPLICATES, m->id, first);

    while (wf_db_next(db, q)) {
        struct wf_past_incident duplicate = {.number = (uint64_t)sqlite3_column_int64(q, 0),
                                             .declared_at = sqlite3_column_int64(q, 1)};
        if (!wf_incident_leads_to(db, &past->scratch, duplicate.number, inc->number))
            continue;
        first = MIN(first, duplicate.declared_at);
        add_earlier_time(past, inc, &duplicate);
    }
    return first;
}

static int64_t ms_to_declare(struct wf_tally *t, const Wf__Incident *m, wf_unix_ms declared_at)
{
    int64_t first = wf_db_int(t->r->db, 0, "SELECT min(n) FROM marks WHERE kind = ? AND name = ?",
                              "is", (int64_t)WF_MARK_ALERTS, m->id);
    wf_unix_ms opened = first != 0 ? wf_alert_facts_read(t, first).opened_at : 0;

    return opened != 0 ? declared_at - opened : -1;
}

static void add_service(struct wf_tally *t, const char *name, struct wf_past_incident *inc)
{
    const struct wf_tally_row *service = wf_tally_service(t, name);
    const struct wf_tally_term *term = wf_tally_term_at(service, inc->declared_at);

    if (!wf_past_incident_affects(inc, service->m.name))
        inc->services =
            wf_arena_grow(&t->r->arena, inc->services, inc->n_services++, (void *)service);
    inc->passes |= term->chosen;
    inc->has_team |= term->team != NULL;
}

bool wf_past_incident_affects(const struct wf_past_incident *inc, const char *service)
{
    for (size_t i = 0; i < inc->n_services; i++)
        if (strcmp(inc->services[i]->m.name, service) == 0)
            return true;
    return false;
}

static void read_services(struct wf_past_incidents *past, Wf__Incident m,
                          struct wf_past_incident *inc)
{
    inc->passes = past->t->all;
    if (wf_is_private(&m))
        return;
    if (m.n_symptom_services == 0 || !m.resolved_at) // also if it was resolved before schema 10
        wf_symptom_services_add(past->t->r->db, &past->scratch, &m);
    for (size_t i = 0; i < m.n_services; i++)
        add_service(past->t, m.services[i], inc);
    for (size_t i = 0; i < m.n_symptom_services; i++)
        add_service(past->t, m.symptom_services[i], inc);
}

static void read_actions(struct wf_past_incidents *past, struct wf_past_incident *inc)
{
    struct wf_tally *t = past->t;
    Wf__Action **all;
    size_t n = wf_actions_of(t->r->db, &past->scratch, inc->number, &all);

    for (size_t i = 0; i < n; i++) {
        const struct wf_tally_row *team = wf_tally_team(t, all[i]->team);
        if (!(t->all || (team ? team->passes : inc->passes)))
            continue;
        struct wf_past_action *x = wf_arena_alloc(&t->r->arena, sizeof *x);
        *x = (struct wf_past_action){all[i]->state, wf_timestamp_ms(all[i]->closed_at)};
        inc->actions = wf_arena_grow(&t->r->arena, inc->actions, inc->n_actions++, x);
    }
}

static struct wf_past_incident *read_counted(struct wf_past_incidents *past, const Wf__Incident *m,
                                             uint64_t number)
{
    struct wf_tally *t = past->t;
    struct wf_past_incident *inc = wf_arena_calloc(&t->r->arena, 1, sizeof *inc);
    inc->number = number;
    inc->title = wf_is_private(m) ? WF_PRIVATE_TEXT : wf_arena_text(&t->r->arena, m->title);
    inc->declared_at = wf_timestamp_ms(m->declared_at);
    inc->resolved_at = wf_timestamp_ms(m->resolved_at);
    inc->started_at = wf_incident_start(m);
    inc->ended_at = wf_incident_end_time(m);
    inc->ms_to_declare = ms_to_declare(t, m, read_earlier_duplicates(past, m, inc));
    inc->postmortem_is_due =
        wf_db_int(t->r->db, 0, "SELECT state FROM postmortems WHERE incident = ?", "i",
                  (int64_t)number) == WF__POSTMORTEM_STATE__DRAFT;
    read_services(past, *m, inc);
    read_events(past, inc, m->severity);
    if (m->ended_at && inc->ended_at <= inc->spans[0]->from) // no severity is from its real time
        inc->spans[0]->severity = inc->worst;
    if (m->ended_at)
        move_end(inc, inc->ended_at);
    if (m->started_at)
        move_start(inc, inc->started_at);
    read_actions(past, inc);
    return inc;
}

static struct wf_past_incident *read_incident(struct wf_past_incidents *past, uint64_t number)
{
    wf_arena_reset(&past->scratch);
    const Wf__Incident *m = wf_incident_read(past->t->r->db, &past->scratch, number, false);
    if (m && *m->duplicate_of) // the kept incident has its time, but may be of a later period
        wf_past_incident(past, wf_incident_number(m->duplicate_of));
    else if (m && !m->drill)
        return read_counted(past, m, number);
    return NULL;
}

const struct wf_past_incident *wf_past_incident(struct wf_past_incidents *past, uint64_t number)
{
    void *inc;

    if (g_hash_table_lookup_extended(past->by_number, &number, NULL, &inc))
        return inc;
    inc = read_incident(past, number);
    g_hash_table_insert(past->by_number, g_memdup2(&number, sizeof number), inc);
    if (inc)
        g_ptr_array_add(past->all, inc);
    return inc;
}

// --- a period's incidents -----------------------------------------------------------------------

static int add_selected(struct wf_past_incidents *past, sqlite3_stmt *q, struct wf_err *err)
{
    int rc = WF_OK;

    while (rc == WF_OK && wf_db_next(past->t->r->db, q)) {
        wf_past_incident(past, (uint64_t)sqlite3_column_int64(q, 0));
        rc = wf_tally_check_time(past->t, err);
    }
    wf_db_done(q);
    return rc;
}

// An incident that ended before the period may have got its post-mortem since.
static void add_published(struct wf_past_incidents *past, wf_unix_ms from)
{
    struct wf_db *db = past->t->r->db;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT id, postmortems.doc FROM incidents CROSS JOIN postmortems"
                                  " ON incident = id WHERE resolved_at < ?",
                                  "i", from);

    while (wf_db_next(db, q)) {
        struct wf_bytes doc = blob_of(q, 1);
        if (wf_packed_time(wf_packed_field(doc.data, doc.len, POSTMORTEM_PUBLISHED_AT)) >= from)
            wf_past_incident(past, (uint64_t)sqlite3_column_int64(q, 0));
    }
}

// An action's id is its incident's number times 1000, plus its own number.
static sqlite3_stmt *select_with_closed_actions(struct wf_tally *t, wf_unix_ms from,
                                                wf_unix_ms until)
{
    if (t->schema < WF_SCHEMA_9)
        return wf_db_query(t->r->db, "SELECT id / 1000 FROM actions WHERE id > 0 AND state >= ?",
                           "i", (int64_t)WF__ACTION_STATE__DONE);
    return wf_db_query(
        t->r->db,
        "SELECT id / 1000 FROM actions WHERE closed_at > 0 AND closed_at >= ? AND closed_at < ?",
        "ii", from, until);
}

int wf_past_incidents_read(struct wf_past_incidents *past, wf_unix_ms from, wf_unix_ms until,
                           struct wf_err *err)
{
    struct wf_db *db = past->t->r->db;
    int rc = add_selected(
        past,
        wf_db_query(db,
                    "SELECT id FROM incidents WHERE resolved_at >= ?1 AND declared_at < ?2"
                    " UNION ALL SELECT id FROM incidents WHERE state <> 4 AND declared_at < ?2",
                    "ii", from, until),
        err);

    if (rc == WF_OK)
        rc = add_selected(past,
                          wf_db_query(db,
                                      "SELECT CAST(substr(name, 5) AS INTEGER) FROM marks"
                                      " WHERE kind = ? AND n >= ? AND CAST(part AS INTEGER) < ?",
                                      "iii", (int64_t)WF_MARK_INCIDENT_TIMES, from, until),
                          err);
    if (rc == WF_OK)
        rc = add_selected(past, select_with_closed_actions(past->t, from, until), err);
    if (rc == WF_OK)
        add_published(past, from);
    return rc;
}
