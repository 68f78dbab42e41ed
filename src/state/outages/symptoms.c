// SPDX-License-Identifier: Apache-2.0
#include "state/outages/symptoms.h"

#include <sys/param.h>

#include "base/limits/alerts.h"
#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/display_names.h"
#include "state/core/resources/things.h"
#include "state/integrations/sources.h"
#include "state/outages/cause_tables.h"
#include "state/outages/place_holds.h"
#include "state/outages/cause_facts.h"

// The time is the state's, so that the answer does not change between commands.
static struct wf_cause_match predict(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    Wf__Service *service = (void *)wf_thing_find(db, a, &wf_kind_service, m->service);
    wf_unix_ms now = wf_db_int(db, 0, "SELECT time FROM meta", "");
    struct wf_case c = {db, a, service, m->signal, now, WF_SILENCE_STEPS, .alert = m};
    struct wf_cause_match found;

    if (service)
        service->shadow = m->shadow;
    if (!service || !wf_cause_find(&c, wf_timestamp_ms(m->triggered_at), m->urgency, false, &found))
        found = (struct wf_cause_match){.limit = now, .pages_at = now};
    found.pages_at = MAX(found.pages_at, wf_timestamp_ms(m->ack_ends_at));
    return found;
}

static const char *describe(struct wf_db *db, struct wf_arena *a, const Wf__Symptom *s)
{
    const char *name = *s->place ? wf_arena_printf(a, "the outage of %s", s->place)
                                 : wf_display_name_of(db, a, "service", s->cause_service);
    const char *worker =
        *s->worked_on_by ? wf_display_name_of(db, a, "user", s->worked_on_by) : "being paged";

    if (s->ended_at)
        return *s->place ? wf_arena_printf(a, "Waited for %s", name)
                         : wf_arena_printf(a, "Waited for %s (%s)", name, s->cause_id);
    if (s->cause_resolved_at)
        return wf_arena_printf(a, "Waiting to recover after %s", name);
    return wf_arena_printf(a, "Waiting for %s%s (%s)", *s->maintenance ? "the maintenance of " : "",
                           name, worker);
}

static void add_cause(struct wf_db *db, struct wf_arena *a, const struct wf_cause_facts *cause,
                      Wf__Symptom *s)
{
    const Wf__Alert *m = cause->alert;

    s->cause_id = cause->id;
    s->worked_on_by = cause->worker;
    s->incident_id = cause->incident_id;
    s->maintenance = cause->maintenance;
    if (!m) {
        s->place = cause->place_hold->place;
        s->cause_summary = cause->title;
        s->cause_resolved_at = cause->place_hold->ended_at;
        return;
    }
    s->cause_service = m->service;
    s->cause_summary = m->signal->summary;
    s->cause_resolved_at = m->resolved_at;
    s->cause_expired = m->resolved_at && !wf_alert_has_recovered(db, a, m);
}

static Wf__Symptom *symptom_of(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                               wf_unix_ms *limit)
{
    int64_t number = wf_alert_number(m->id);
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT cause, named, ended_at, (SELECT min(held_at) FROM symptoms WHERE alert = ?1)"
        " FROM symptoms WHERE alert = ?1 ORDER BY ended_at = 0 DESC, ended_at DESC",
        "i", number);

    if (!wf_db_next(db, q))
        return NULL;
    Wf__Symptom *s = WF_NEW(a, Wf__Symptom, wf__symptom__init);
    int64_t of = sqlite3_column_int64(q, 0);
    wf_unix_ms ended = sqlite3_column_int64(q, 2);
    s->named = sqlite3_column_int(q, 1);
    s->held_at = wf_arena_time(a, sqlite3_column_int64(q, 3));
    wf_db_done(q);
    struct wf_cause_facts cause;
    if (!wf_cause_facts(db, a, of, &cause)) // retention has deleted it
        return NULL;
    add_cause(db, a, &cause, s);
    s->released = wf_symptom_is_released(db, number);
    if (ended != 0) {
        s->ended_at = wf_arena_time(a, ended);
    } else {
        struct wf_cause_match found = predict(db, a, m);
        s->pages_at = wf_arena_time(a, found.pages_at);
        *limit = found.limit;
    }
    s->description = describe(db, a, s);
    return s;
}

Wf__Symptom *wf_symptom_of(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    return wf_schema_version(db) >= WF_SCHEMA_9 ? symptom_of(db, a, m, &(wf_unix_ms){0}) : NULL;
}

Wf__SymptomCounts *wf_symptom_counts(struct wf_db *db, struct wf_arena *a, int64_t cause)
{
    if (wf_schema_version(db) < WF_SCHEMA_9 || !wf_has_symptoms(db, cause))
        return NULL;
    Wf__SymptomCounts *counts = WF_NEW(a, Wf__SymptomCounts, wf__symptom_counts__init);
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT count(*) FROM symptoms WHERE cause = ? AND ended_at = 0 GROUP BY service", "i",
        cause);

    for (; wf_db_next(db, q); counts->services++)
        counts->alerts += (uint32_t)sqlite3_column_int(q, 0);
    return counts;
}

void wf_symptoms_fill(struct wf_db *db, struct wf_arena *a, Wf__Alert *m)
{
    Wf__Hold *h = m->hold ? m->hold : m->ack_hold;
    wf_unix_ms limit = 0;

    if (wf_schema_version(db) < WF_SCHEMA_9)
        return;
    m->symptom = symptom_of(db, a, m, &limit);
    m->symptoms = wf_symptom_counts(db, a, wf_alert_number(m->id));
    if (h && limit != 0) // it rises when a second service has symptoms
        h->ends_at = wf_arena_time(a, limit);
}

Wf__PlaceHold *wf_place_hold_of(struct wf_db *db, struct wf_arena *a, int64_t cause)
{
    wf_unix_ms now = wf_db_int(db, 0, "SELECT time FROM meta", "");
    struct wf_place_hold hold;
    struct wf_cause row;

    if (!wf_place_hold_read(db, a, cause, &hold))
        return NULL;
    if (wf_cause_read(db, a, cause, &row) && row.until > now) {
        hold.m->pages_at = wf_arena_time(a, wf_place_hold_until(db, a, &row));
        hold.m->waiting = wf_symptom_counts(db, a, cause);
        hold.m->recovering = wf_place_recovery_at(db, a, cause, now).most;
    }
    return hold.m;
}

size_t wf_place_holds_shown(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                            Wf__PlaceHold ***out)
{
    int64_t causes[WF_PLACE_HOLDS_SHOWN];
    size_t found = wf_place_holds_of(db, incident, false, causes, WF_PLACE_HOLDS_SHOWN), n = 0;

    *out = wf_arena_calloc(a, found + 1, sizeof(void *));
    for (size_t i = 0; i < found; i++)
        n += ((*out)[n] = wf_place_hold_of(db, a, causes[i])) != NULL;
    return n;
}
