// SPDX-License-Identifier: Apache-2.0
#include "query/outages/outage.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/outages/cause_tables.h"
#include "state/services/service_names.h"
#include "state/outages/nearby_alerts.h"
#include "state/outages/symptoms.h"

enum {
    OUTAGES_MAX = 10,
    SERVICES_MAX = 200,
    EXAMPLES_MAX = 3,
    ALERTING_MIN = 3, // with fewer services, nobody is asked which is the cause
    ALERTING_MAX = 100,
};

static Wf__Alert *read_brief(struct wf_db *db, struct wf_arena *a, int64_t number)
{
    Wf__Alert *m = wf_alert_read(db, a, number);

    if (!m)
        return NULL;
    wf_symptoms_fill(db, a, m);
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
    size_t n = wf_rows_numbers(db,
                               wf_db_query(db,
                                           "SELECT alert FROM symptoms s WHERE cause = ?1"
                                           " AND urgent IN (0, 1) AND service = ?2"
                                           " ORDER BY " STATUS ", alert LIMIT ?3",
                                           "isi", cause, s->service, (int64_t)EXAMPLES_MAX),
                               numbers, EXAMPLES_MAX);

    for (size_t i = 0; i < n; i++) {
        Wf__Alert *m = read_brief(db, a, numbers[i]);
        if (!m)
            continue;
        s->alerts = wf_arena_grow(a, s->alerts, s->n_alerts++, m);
        Google__Protobuf__Timestamp *at = m->symptom ? m->symptom->pages_at : NULL;
        if (at && (!s->pages_at || wf_timestamp_ms(at) < wf_timestamp_ms(s->pages_at)))
            s->pages_at = at;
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

Wf__Outage *wf_outage_of_cause(struct wf_db *db, struct wf_arena *a, int64_t cause)
{
    if (wf_schema_version(db) < WF_SCHEMA_9 ||
        !wf_db_int(db, 0, "SELECT 1 FROM symptoms WHERE cause = ?", "i", cause))
        return NULL;
    const Wf__Alert *whole = wf_alert_read(db, a, cause);
    if (!whole)
        return NULL;
    Wf__Outage *o = WF_NEW(a, Wf__Outage, wf__outage__init);
    o->worked_on_by = wf_cause_worker(whole);
    o->cause = read_brief(db, a, cause);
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
    // Its own alerts that are causes, and the causes of its own alerts.
    size_t found = wf_rows_numbers(
        db,
        wf_db_query(db,
                    "SELECT n FROM marks WHERE kind = ?1 AND name = 'INC-' || ?2"
                    " AND EXISTS(SELECT 1 FROM symptoms WHERE cause = n)"
                    " UNION SELECT cause FROM marks CROSS JOIN symptoms ON alert = n"
                    " WHERE kind = ?1 AND name = 'INC-' || ?2 ORDER BY 1",
                    "ii", (int64_t)WF_MARK_ALERTS, (int64_t)incident),
        causes, OUTAGES_MAX);
    *out = wf_arena_calloc(a, OUTAGES_MAX, sizeof(void *));
    for (size_t i = 0; i < found; i++)
        n += ((*out)[n] = wf_outage_of_cause(db, a, causes[i])) != NULL;
    return n;
}

// --- which is the cause? ------------------------------------------------------------------------

struct alerting {
    int64_t worst; // the earliest of the most severe alerts that can be named
    Wf__AlertSeverity severity;
    bool follows; // `worst` is merged or grouped behind another alert
    int64_t first;
    uint32_t alerts;
    bool pages; // one of its alerts waits for no cause
};

static void count_alert(void *ctx, const Wf__Alert *m)
{
    struct alerting *s = g_hash_table_lookup(ctx, m->service);
    const Wf__Hold *h = m->hold ? m->hold : m->ack_hold;
    int64_t number = wf_alert_number(m->id);
    bool follows = *m->merged_into || (h && h->kind == WF__HOLD_KIND__GROUP);

    if (m->shadow || (m->hold && wf_hold_is_planned(m->hold)))
        return;
    if (!s)
        g_hash_table_insert(ctx, g_strdup(m->service), s = g_new0(struct alerting, 1));
    if (s->alerts == 0 || follows < s->follows ||
        (follows == s->follows && (m->signal->severity < s->severity ||
                                   (m->signal->severity == s->severity && number < s->worst)))) {
        s->worst = number;
        s->severity = m->signal->severity;
        s->follows = follows;
    }
    s->first = s->alerts++ == 0 ? number : MIN(s->first, number);
    s->pages |= !follows && (!h || h->kind != WF__HOLD_KIND__DEPENDENCY);
}

static int by_first(const void *x, const void *y)
{
    int64_t a = ((const struct alerting *)x)->first, b = ((const struct alerting *)y)->first;

    return (a > b) - (a < b);
}

static void add_alerting(struct wf_db *db, struct wf_arena *a, int64_t near, wf_unix_ms at,
                         Wf__GetOutageResponse *out)
{
    g_autoptr(GHashTable) services = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    size_t paging = 0;
    bool named = false;

    if (wf_schema_version(db) < WF_SCHEMA_9)
        return;
    wf_nearby_alerts(db, near, at - WF_CAUSE_WINDOW_MS, at + WF_CAUSE_WINDOW_MS, count_alert,
                     services);
    g_autoptr(GList) all = g_list_sort(g_hash_table_get_values(services), by_first);
    for (const GList *s = all; s; s = s->next) {
        const struct alerting *found = s->data;
        paging += found->pages;
        named |= wf_db_int(db, 0, "SELECT 1 FROM named_causes WHERE cause = ?", "i", found->worst);
    }
    // A person may have named the wrong cause, so the question remains.
    if (g_hash_table_size(services) < ALERTING_MIN || (paging < 2 && !named))
        return;
    out->alerting = wf_arena_calloc(a, ALERTING_MAX, sizeof(void *));
    for (const GList *s = all; s && out->n_alerting < ALERTING_MAX; s = s->next) {
        const struct alerting *found = s->data;
        Wf__AlertingService *row = WF_NEW(a, Wf__AlertingService, wf__alerting_service__init);
        row->alerts = found->alerts;
        if ((row->alert = read_brief(db, a, found->worst)))
            out->alerting[out->n_alerting++] = row;
    }
}

// --- the request --------------------------------------------------------------------------------

Wf__GetOutageResponse *wf_outage_around(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    Wf__GetOutageResponse *out = WF_NEW(a, Wf__GetOutageResponse, wf__get_outage_response__init);
    const Wf__Symptom *symptom = wf_symptom_of(db, a, m);
    const int64_t causes[] = {symptom ? wf_alert_number(symptom->cause_id) : 0,
                              wf_alert_number(m->id)};

    for (size_t i = 0; i < G_N_ELEMENTS(causes); i++) {
        Wf__Outage *o = wf_outage_of_cause(db, a, causes[i]);
        if (o)
            out->outages = wf_arena_grow(a, out->outages, out->n_outages++, o);
    }
    if (m->state != WF__ALERT_STATE__RESOLVED && m->urgency == WF__URGENCY__HIGH && !m->shadow &&
        wf_is_ordinary_alert(db, m->signal, m))
        add_alerting(db, a, wf_alert_number(m->id), wf_timestamp_ms(m->triggered_at), out);
    return out;
}

// An incident without an open alert looks around its declaration.
static Wf__GetOutageResponse *around_incident(struct wf_db *db, struct wf_arena *a, uint64_t number)
{
    Wf__GetOutageResponse *out = WF_NEW(a, Wf__GetOutageResponse, wf__get_outage_response__init);
    const Wf__Incident *inc = wf_incident_read(db, a, number, false);

    out->n_outages = wf_outages_of_incident(db, a, number, &out->outages);
    if (!inc || inc->resolved_at || inc->drill)
        return out;
    int64_t first = wf_db_int(db, 0,
                              "SELECT min(n) FROM marks CROSS JOIN open_alerts ON id = n"
                              " WHERE kind = ? AND name = ?",
                              "is", (int64_t)WF_MARK_ALERTS, inc->id);
    const Wf__Alert *m = wf_alert_read(db, a, first);
    add_alerting(db, a, m ? first : INT64_MAX,
                 wf_timestamp_ms(m ? m->triggered_at : inc->declared_at), out);
    return out;
}

int wf_query_outage(struct wf_state_reader *r, const Wf__GetOutageRequest *q,
                    ProtobufCMessage **out, struct wf_err *err)
{
    uint64_t incident = 0;
    Wf__Alert *m = NULL;

    if (!*q->alert_id == !*q->incident_id)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                              "give either alert_id or incident_id");
    int rc = *q->alert_id ? wf_alert_get(r, q->alert_id, &m, err)
                          : wf_reader_need_incident(r, q->incident_id, &incident, err);
    if (rc == WF_OK)
        *out = &(m ? wf_outage_around(r->db, &r->arena, m)
                   : around_incident(r->db, &r->arena, incident))
                    ->base;
    return rc;
}
