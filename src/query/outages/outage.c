// SPDX-License-Identifier: Apache-2.0
#include "query/outages/outage.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "proto/time.h"
#include "query/outages/outage_summary.h"
#include "query/outages/shared_place.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/private_texts.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/outages/cause_tables.h"
#include "state/outages/place_holds.h"
#include "state/services/service_names.h"
#include "query/outages/cause_choices.h"
#include "state/outages/cause_facts.h"
#include "state/outages/symptoms.h"

enum {
    OUTAGES_MAX = 10,
    SERVICES_MAX = 200,
    EXAMPLES_MAX = 3,
};

Wf__Alert *wf_outage_alert(struct wf_db *db, struct wf_arena *a, int64_t number)
{
    Wf__Alert *m = wf_alert_read(db, a, number);

    if (!m)
        return NULL;
    wf_symptoms_fill(db, a, m);
    wf_alert_fill_unknown(db, a, m);
    m->n_people = m->signal->n_labels = 0;
    m->signal->details = "";
    if (m->latest)
        m->latest->details = "";
    return m;
}

// --- causes and symptoms ------------------------------------------------------------------------

// The rows of the cause ?1, with 0 for an alert that waits, 1 for another open alert, and 2 for a resolved one.
// An alert that another cause has taken over still waits.
#define STATUS                                                                                     \
    "iif(ended_at = 0, 0, iif(EXISTS(SELECT 1 FROM open_alerts WHERE id = s.alert),"               \
    " NOT EXISTS(SELECT 1 FROM symptoms WHERE alert = s.alert AND +ended_at = 0), 2))"

static void add_examples(struct wf_db *db, struct wf_arena *a, int64_t cause,
                         Wf__ServiceSymptoms *s)
{
    int64_t numbers[EXAMPLES_MAX];
    // The index has these in order, which saves sorting thousands.
    size_t n =
        wf_rows_numbers(db,
                        wf_db_query(db,
                                    "SELECT alert FROM symptoms WHERE cause = ? AND ended_at = 0"
                                    " AND service = ? ORDER BY alert",
                                    "is", cause, s->service),
                        numbers, EXAMPLES_MAX);

    if (n < EXAMPLES_MAX)
        n = wf_rows_numbers(db,
                            wf_db_query(db,
                                        "SELECT alert FROM symptoms s WHERE cause = ?1"
                                        " AND urgent IN (0, 1) AND service = ?2"
                                        " ORDER BY " STATUS ", alert LIMIT ?3",
                                        "isi", cause, s->service, (int64_t)EXAMPLES_MAX),
                            numbers, EXAMPLES_MAX);
    for (size_t i = 0; i < n; i++) {
        Wf__Alert *m = wf_outage_alert(db, a, numbers[i]);
        if (!m)
            continue;
        s->alerts = wf_arena_grow(a, s->alerts, s->n_alerts++, m);
        Google__Protobuf__Timestamp *at = m->symptom ? m->symptom->pages_at : NULL;
        if (at && (!s->pages_at || wf_timestamp_ms(at) < wf_timestamp_ms(s->pages_at)))
            s->pages_at = at;
    }
}

static void count_unknown(struct wf_sampler *sampler, const struct wf_source_gaps *gaps,
                          Wf__Outage *o)
{
    sqlite3_stmt *q = wf_db_query(sampler->db, "SELECT alert FROM symptoms WHERE cause = ?", "i",
                                  wf_cause_number(o->cause->id));

    while (wf_db_next(sampler->db, q)) {
        const struct wf_alert_sample *m = wf_sample(sampler, sqlite3_column_int64(q, 0));
        if (!wf_sample_end_is_in_doubt(sampler->db, gaps, m))
            continue;
        // A service that was renamed may have two rows.
        for (size_t i = 0; i < o->n_services; i++)
            if (o->services[i]->unknown < o->services[i]->resolved &&
                strcmp(o->services[i]->service, m->service) == 0) {
                o->services[i]->unknown++;
                break;
            }
    }
}

void wf_outages_count_unknown(struct wf_sampler *sampler, Wf__Outage *const *outages, size_t n)
{
    const struct wf_source_gaps gaps =
        wf_source_gaps_since(sampler->db, sampler->arena, WF_SOURCES_NOW);

    for (size_t i = 0; i < n; i++) {
        bool any_resolved = false;
        for (size_t k = 0; k < outages[i]->n_services; k++)
            any_resolved |= outages[i]->services[k]->resolved > 0;
        if (any_resolved)
            count_unknown(sampler, &gaps, outages[i]);
    }
}

// Services without a team come last.
static int by_team(const void *x, const void *y)
{
    const Wf__ServiceSymptoms *a = *(Wf__ServiceSymptoms *const *)x,
                              *b = *(Wf__ServiceSymptoms *const *)y;
    int order = !*a->team != !*b->team ? !*a->team - !*b->team : strcmp(a->team, b->team);

    return order != 0 ? order : strcmp(a->service, b->service);
}

static Wf__Outage *describe(struct wf_db *db, struct wf_arena *a,
                            const struct wf_cause_facts *cause)
{
    Wf__Outage *o = WF_NEW(a, Wf__Outage, wf__outage__init);

    o->worked_on_by = cause->worker;
    o->maintenance = cause->maintenance;
    o->named = wf_named_service_after(db, a, cause->number, "") != NULL;
    if (cause->ended && cause->row.until != 0 && wf_has_symptoms(db, cause->number))
        o->waits_until = wf_arena_time(a, cause->row.until);
    if (cause->alert) {
        o->cause = wf_outage_alert(db, a, cause->number);
        return o;
    }
    o->place_hold = wf_place_hold_of(db, a, cause->number);
    o->cause = WF_NEW(a, Wf__Alert, wf__alert__init);
    o->cause->id = cause->id;
    o->cause->incident_id = cause->place_hold->incident_id;
    o->cause->signal = WF_NEW(a, Wf__Signal, wf__signal__init);
    o->cause->signal->summary = cause->title;
    return o;
}

Wf__Outage *wf_outage_of_cause(struct wf_db *db, struct wf_arena *a, int64_t cause)
{
    if (wf_schema_version(db) < WF_SCHEMA_9 ||
        !wf_db_int(db, 0, "SELECT 1 FROM symptoms WHERE cause = ?", "i", cause))
        return NULL;
    struct wf_cause_facts facts;
    if (!wf_cause_facts(db, a, cause, &facts))
        return NULL;
    Wf__Outage *o = describe(db, a, &facts);
    o->services = wf_arena_calloc(a, SERVICES_MAX, sizeof(void *));
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT service, sum(status = 0), sum(status = 1), sum(status = 2)"
                    " FROM (SELECT service, " STATUS " AS status FROM symptoms s"
                    " WHERE cause = ?1) GROUP BY service LIMIT ?2",
                    "ii", cause, (int64_t)SERVICES_MAX);
    while (wf_db_next(db, q)) {
        Wf__ServiceSymptoms *s = WF_NEW(a, Wf__ServiceSymptoms, wf__service_symptoms__init);
        s->service = wf_arena_text(a, wf_db_text(q, 0));
        s->waiting = (uint32_t)sqlite3_column_int(q, 1);
        s->released = (uint32_t)sqlite3_column_int(q, 2);
        s->resolved = (uint32_t)sqlite3_column_int(q, 3);
        o->services[o->n_services++] = s;
    }
    for (size_t i = 0; i < o->n_services; i++) {
        Wf__ServiceSymptoms *s = o->services[i];
        add_examples(db, a, cause, s);
        s->service = wf_service_current_name(db, a, s->service);
        const Wf__Service *service = (void *)wf_thing_find(db, a, &wf_kind_service, s->service);
        s->team = service ? service->team : "";
    }
    qsort(o->services, o->n_services, sizeof(void *), by_team);
    return o;
}

size_t wf_outages_of_incident(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                              Wf__Outage ***out)
{
    int64_t causes[OUTAGES_MAX];
    size_t n = 0;

    if (wf_schema_version(db) < WF_SCHEMA_9)
        return 0;
    // Its place holds, its own alerts that are causes, and the causes of its own alerts.
    size_t found = wf_place_holds_of(db, incident, false, causes, OUTAGES_MAX / 2);
    found += wf_rows_numbers(
        db,
        wf_db_query(db,
                    "SELECT n FROM marks WHERE kind = ?1 AND name = 'INC-' || ?2"
                    " AND EXISTS(SELECT 1 FROM symptoms WHERE cause = n)"
                    " UNION SELECT cause FROM marks CROSS JOIN symptoms ON alert = n"
                    " WHERE kind = ?1 AND name = 'INC-' || ?2 AND cause < ?3 ORDER BY 1",
                    "iii", (int64_t)WF_MARK_ALERTS, (int64_t)incident, WF_PLACE_CAUSE),
        causes + found, OUTAGES_MAX - found);
    *out = wf_arena_calloc(a, OUTAGES_MAX, sizeof(void *));
    for (size_t i = 0; i < found; i++)
        n += ((*out)[n] = wf_outage_of_cause(db, a, causes[i])) != NULL;
    return n;
}

// --- the request --------------------------------------------------------------------------------

static void add_incident(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                         Wf__GetOutageResponse *out)
{
    out->incident_id = inc->id;
    out->n_place_holds =
        wf_place_holds_shown(db, a, wf_incident_number(inc->id), &out->place_holds);
}

Wf__GetOutageResponse *wf_outage_around(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                                        const Wf__Alert *cause, const char *user)
{
    Wf__GetOutageResponse *out = WF_NEW(a, Wf__GetOutageResponse, wf__get_outage_response__init);
    const Wf__Symptom *symptom = wf_symptom_of(db, a, m);
    const Wf__Incident *inc = wf_open_incident_of(db, a, m);
    const int64_t causes[] = {symptom ? wf_cause_number(symptom->cause_id) : 0,
                              wf_alert_number(m->id)};

    for (size_t i = 0; i < G_N_ELEMENTS(causes); i++) {
        Wf__Outage *o = wf_outage_of_cause(db, a, causes[i]);
        if (o)
            out->outages = wf_arena_grow(a, out->outages, out->n_outages++, o);
    }
    if (inc)
        add_incident(db, a, inc, out);
    if (cause || wf_may_be_named(db, m))
        wf_cause_choices_add(db, a, cause ? cause : wf_cause_to_propose(db, a, m),
                             wf_alert_number(m->id), wf_timestamp_ms(m->triggered_at), user, out);
    return out;
}

// An incident without an open alert looks around its declaration.
static Wf__GetOutageResponse *around_incident(struct wf_db *db, struct wf_arena *a, uint64_t number,
                                              const Wf__Alert *cause, const char *user)
{
    Wf__GetOutageResponse *out = WF_NEW(a, Wf__GetOutageResponse, wf__get_outage_response__init);
    const Wf__Incident *inc = wf_incident_read(db, a, number, false);

    out->n_outages = wf_outages_of_incident(db, a, number, &out->outages);
    if (inc)
        add_incident(db, a, inc, out);
    if (inc && !inc->resolved_at && !inc->drill)
        wf_cause_choices_add(db, a, cause ? cause : wf_cause_of_incident(db, a, inc), INT64_MAX,
                             wf_timestamp_ms(inc->declared_at), user, out);
    return out;
}

int wf_query_outage(struct wf_state_reader *r, const Wf__GetOutageRequest *q,
                    ProtobufCMessage **out, struct wf_err *err)
{
    uint64_t incident = 0;
    Wf__Alert *m = NULL, *cause = NULL;

    if (!*q->alert_id == !*q->incident_id)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                              "give either alert_id or incident_id");
    int rc = *q->alert_id ? wf_alert_get(r, q->alert_id, &m, err)
                          : wf_reader_need_incident(r, q->incident_id, &incident, err);
    if (rc == WF_OK && *q->cause_id)
        rc = wf_alert_get(r, q->cause_id, &cause, err);
    if (cause && !wf_may_be_named(r->db, cause))
        cause = NULL;
    if (rc != WF_OK)
        return rc;
    const char *user = r->caller && r->caller->role != WF__ROLE__ADMIN ? r->caller->name : "";
    Wf__GetOutageResponse *answer = m ? wf_outage_around(r->db, &r->arena, m, cause, user)
                                      : around_incident(r->db, &r->arena, incident, cause, user);
    // Only a request that names a private incident is checked for its members.
    const Wf__Incident *own = m ? wf_open_incident_of(r->db, &r->arena, m) : NULL;
    if (own && !wf_is_private(own))
        incident = wf_incident_number(own->id);
    WF_SCOPED_SAMPLER(sampler, r->db, &r->arena);
    if (incident != 0) {
        answer->summary = wf_outage_summary_sampled(r, &sampler, incident);
        answer->shared_place = wf_shared_place_offer(&sampler, incident);
    }
    wf_outages_count_unknown(&sampler, answer->outages, answer->n_outages);
    *out = &answer->base;
    return WF_OK;
}
