// SPDX-License-Identifier: Apache-2.0
#include "state/services/service_changes.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/runbooks.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/core/resources/display_names.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/alerts/alert_text.h"
#include "state/alerts/alerts.h"
#include "state/alerts/ledger.h"
#include "state/services/service_names.h"
#include "state/integrations/key_access.h"

enum { SOURCE_MAX = 255, CLOCK_DOUBT_MS = 300000 };

// --- writing ------------------------------------------------------------------------------------

static void append_event(struct wf_op *op, const Wf__Actor *by, const Wf__ServiceChange *c)
{
    Wf__PagerRecord *r = wf_ledger_record(op, WF__PAGER_ACTION__CHANGE, 0);

    r->service = c->service;
    wf_ledger_put(op, by, 0, r,
                  wf_arena_printf(op->arena, "Change of %s: %s%s%s", c->service, c->summary,
                                  *c->url ? " " : "", c->url));
}

// Call after append_event().
static void store(struct wf_op *op, Wf__ServiceChange *c, wf_unix_ms at)
{
    c->seq = op->s->meta.last_seq;
    c->at = wf_arena_time(op->arena, at);
    struct wf_bytes doc = wf_row_pack(op->arena, &c->base);
    wf_db_run(&op->s->db, "REPLACE INTO service_changes VALUES(?, ?, ?, ?)", "isib",
              (int64_t)c->seq, c->service, at, doc.data, doc.len);
}

static void add_names(struct wf_db *db, struct wf_arena *a, Wf__ServiceChange *c)
{
    c->service = wf_service_current_name(db, a, c->service);
    c->service_name = wf_display_name_of(db, a, "service", c->service);
    c->author_name = wf_display_name_of(db, a, "user", c->author);
}

// Returns the service that the sender names, or NULL if the change is for the key's own service.
static const char *named_service(struct wf_op *op, const Wf__IntakeItem *item)
{
    return *item->service && wf_intake_has_scope(op, WF_SCOPE_CHANGES)
               ? wf_service_current_name(&op->s->db, op->arena, item->service)
               : NULL;
}

bool wf_need_changed_service(struct wf_op *op, const Wf__IntakeItem *item)
{
    const char *name = named_service(op, item);

    return !name || wf_thing_revision(&op->s->db, &wf_kind_service, name) != 0 ||
           wf_refuse(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME,
                     "there is no service \"%s\": set payload.custom_details.service to a name "
                     "from watchfire service list",
                     wf_signal_line(op->arena, name, WF_NAME_MAX));
}

void wf_change_take_in(struct wf_op *op, const Wf__Actor *by, const char *service,
                       const Wf__IntakeItem *item)
{
    const Wf__Signal *s = wf_alert_fit(op, item->signal);
    Wf__ServiceChange c = WF__SERVICE_CHANGE__INIT;
    wf_unix_ms now = wf_when(op);
    bool plausible = item->began_ms <= now && item->began_ms >= now - WF_CHANGE_AGE_MS;
    const char *named = named_service(op, item);

    c.service = named ? named : service;
    c.summary = s->summary;
    c.url = s->url;
    c.source = s->source;
    c.author = wf_signal_line(op->arena, item->note_by, WF_NAME_MAX);
    append_event(op, by, &c);
    if (wf_has_schema(op, WF_SCHEMA_4) && !item->unlisted)
        store(op, &c, plausible ? item->began_ms : now);
}

void wf_change_report(struct wf_op *op, const Wf__ReportChangeRequest *r)
{
    const char *service = wf_service_current_name(&op->s->db, op->arena, r->service);
    wf_unix_ms at = r->at ? wf_timestamp_ms(r->at) : op->time;

    wf_need_line(op, "service", r->service, 1, WF_USER_NAME_MAX);
    wf_need_line(op, "summary", r->summary, 1, WF_SUMMARY_MAX);
    wf_need_line(op, "author", r->author, 0, WF_NAME_MAX);
    wf_need_url(op, "url", r->url, 0);
    wf_need_line(op, "source", r->source, 0, SOURCE_MAX);
    if (at > op->time + CLOCK_DOUBT_MS || at < op->time - WF_CHANGE_AGE_MS)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "at", 0,
                        "at must be within the last 7 days: leave it out for the present time");
    if (!wf_fits(op) || !wf_need_thing(op, &wf_kind_service, "service", service))
        return;
    Wf__ServiceChange *c = WF_NEW(op->arena, Wf__ServiceChange, wf__service_change__init);
    c->service = service;
    c->summary = r->summary;
    c->author = *r->author || op->actor->kind != WF__ACTOR_KIND__USER ? r->author : op->actor->name;
    c->url = r->url;
    c->source = r->source;
    append_event(op, op->actor, c);
    store(op, c, at < op->time ? at : op->time);
    add_names(&op->s->db, op->arena, c);
    WF_ANSWER(op, Wf__ReportChangeResponse, wf__report_change_response__init)->change = c;
}

// --- the services to look at --------------------------------------------------------------------

// Rows keep the name that their service had then, so the list also has former names.
struct services {
    struct wf_db *db;
    struct wf_arena *a;
    struct {
        const char *name;
        bool dependency;
    } all[WF_CHANGE_SERVICES_MAX];
    size_t n;
};

static void add_service(struct services *s, const char *name, bool dependency)
{
    for (size_t i = 0; i < s->n; i++)
        if (strcmp(s->all[i].name, name) == 0)
            return;
    if (s->n == WF_CHANGE_SERVICES_MAX || !*name)
        return;
    s->all[s->n].name = name;
    s->all[s->n++].dependency = dependency;
}

static void add_affected(struct services *s, const char *name)
{
    add_service(s, wf_service_current_name(s->db, s->a, name), false);
}

// Breadth first, so that the limit cuts the most distant dependencies.
static void add_related(struct services *s, bool dependencies)
{
    for (size_t i = 0; i < s->n && s->n < WF_CHANGE_SERVICES_MAX; i++) {
        const Wf__Service *service =
            (void *)wf_thing_find(s->db, s->a, &wf_kind_service, s->all[i].name);
        for (size_t k = 0; service && k < service->n_former_names; k++)
            add_service(s, service->former_names[k], s->all[i].dependency);
        for (size_t k = 0; service && dependencies && k < service->n_depends_on; k++)
            add_service(s, service->depends_on[k], true);
    }
}

// --- reading ------------------------------------------------------------------------------------

struct place {
    wf_unix_ms at;
    int64_t seq;
    bool dependency;
};

static int newest_first(const void *a, const void *b)
{
    const struct place *x = a;
    const struct place *y = b;

    return x->at != y->at ? (x->at < y->at) - (x->at > y->at)
                          : (x->seq < y->seq) - (x->seq > y->seq);
}

// Adds the query's rows to the n places, and keeps the newest max. places has room for twice as many.
static size_t merge(struct wf_db *db, sqlite3_stmt *q, bool dependency, struct place *places,
                    size_t n, size_t max)
{
    for (size_t taken = 0; taken < max && wf_db_next(db, q); taken++)
        places[n++] =
            (struct place){sqlite3_column_int64(q, 0), sqlite3_column_int64(q, 1), dependency};
    wf_db_done(q);
    qsort(places, n, sizeof *places, newest_first);
    return n < max ? n : max;
}

// Finds the newest max changes from that time on, and before end. Without services: of all services.
static size_t find(const struct services *s, wf_unix_ms from, struct place end, size_t max,
                   struct place **out)
{
    size_t n = 0;

    *out = wf_arena_calloc(s->a, 2 * max, sizeof **out);
    if (s->n == 0)
        return merge(s->db,
                     wf_db_query(s->db,
                                 "SELECT at, seq FROM service_changes WHERE at BETWEEN ?1 AND ?2"
                                 " AND (at < ?2 OR seq < ?3) ORDER BY at DESC, seq DESC",
                                 "iii", from, end.at, end.seq),
                     false, *out, 0, max);
    for (size_t i = 0; i < s->n; i++)
        n = merge(s->db,
                  wf_db_query(s->db,
                              "SELECT at, seq FROM service_changes WHERE service = ?4"
                              " AND at BETWEEN ?1 AND ?2 AND (at < ?2 OR seq < ?3)"
                              " ORDER BY at DESC, seq DESC",
                              "iiis", from, end.at, end.seq, s->all[i].name),
                  s->all[i].dependency, *out, n, max);
    return n;
}

static Wf__ServiceChange *read_change(const struct services *s, const struct place *p)
{
    Wf__ServiceChange *c = wf_rows_doc(
        s->db, s->a, &wf__service_change__descriptor,
        wf_db_query(s->db, "SELECT doc FROM service_changes WHERE seq = ?", "i", p->seq));

    if (c) {
        c->dependency = p->dependency;
        add_names(s->db, s->a, c);
    }
    return c;
}

static bool has_table(struct wf_db *db)
{
    return wf_schema_version(db) >= WF_SCHEMA_4;
}

// The two periods have separate limits, so that later deploys do not hide the likely cause.
static size_t around(struct services *s, wf_unix_ms start, const Google__Protobuf__Timestamp *end,
                     Wf__ServiceChange ***out)
{
    const wf_unix_ms edges[] = {end ? wf_timestamp_ms(end) : INT64_MAX, start,
                                start - WF_CHANGE_RECENT_MS};
    size_t n = 0;

    if (s->n == 0 || !wf_db_int(s->db, 0, "SELECT 1 FROM service_changes WHERE at BETWEEN ? AND ?",
                                "ii", edges[2], edges[0]))
        return 0;
    add_related(s, true);
    *out = wf_arena_calloc(s->a, 2 * (size_t)WF_CHANGES_SHOWN, sizeof(void *));
    for (int period = 0; period < 2; period++) {
        struct place *places;
        size_t found =
            find(s, edges[period + 1] + 1, (struct place){.at = edges[period], .seq = INT64_MAX},
                 WF_CHANGES_SHOWN, &places);
        for (size_t i = 0; i < found && ((*out)[n] = read_change(s, &places[i])); i++, n++)
            if (places[i].at <= start)
                wf_duration_init((*out)[n]->before =
                                     wf_arena_alloc(s->a, sizeof(Google__Protobuf__Duration)),
                                 start - places[i].at);
    }
    return n;
}

size_t wf_changes_of_alert(struct wf_db *db, struct wf_arena *a, const Wf__Alert *alert,
                           Wf__ServiceChange ***out)
{
    struct services s = {.db = db, .a = a};

    *out = NULL;
    if (!*alert->service || alert->drill || !has_table(db))
        return 0;
    add_affected(&s, alert->service);
    return around(&s, wf_timestamp_ms(alert->triggered_at), alert->resolved_at, out);
}

size_t wf_changes_of_incident(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                              Wf__ServiceChange ***out)
{
    const Wf__Incident *inc = has_table(db) ? wf_incident_read(db, a, incident, false) : NULL;
    struct services s = {.db = db, .a = a};
    int64_t first = 0;

    *out = NULL;
    if (!inc || inc->drill)
        return 0;
    for (size_t i = 0; i < inc->n_services; i++)
        add_affected(&s, inc->services[i]);
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT n, owner FROM marks CROSS JOIN alerts ON id = n"
                                  " WHERE kind = ? AND name = ?",
                                  "is", (int64_t)WF_MARK_ALERTS, inc->id);
    while (wf_db_next(db, q)) {
        int64_t number = sqlite3_column_int64(q, 0);
        first = first == 0 || number < first ? number : first;
        add_service(&s, wf_arena_text(a, wf_db_text(q, 1)), false);
    }
    for (size_t i = 0, n = s.n; i < n; i++) // resolved alerts keep a former name
        add_affected(&s, s.all[i].name);
    const Wf__Alert *alert = wf_alert_read(db, a, first);
    wf_unix_ms start = wf_timestamp_ms(inc->declared_at);
    if (alert && wf_timestamp_ms(alert->triggered_at) < start)
        start = wf_timestamp_ms(alert->triggered_at);
    return around(&s, start, inc->resolved_at, out);
}

// --- ListChanges --------------------------------------------------------------------------------

// Lists at least one change more than the page takes, unless the list ends.
static int list_of_service(struct wf_state_reader *r, const char *service,
                           const struct wf_page *page, Wf__ServiceChange ***out, size_t *n,
                           struct wf_err *err)
{
    struct services s = {.db = r->db, .a = &r->arena};
    struct place end = {.at = INT64_MAX, .seq = page->below};
    struct place *places;
    ProtobufCMessage *found;

    add_affected(&s, service);
    int rc = *service ? wf_thing_get(r, &wf_kind_service, s.all[0].name, &found, err) : WF_OK;
    if (rc != WF_OK || !has_table(r->db))
        return rc;
    add_related(&s, false);
    end.at = wf_db_int(r->db, INT64_MAX, "SELECT at FROM service_changes WHERE seq = ?", "i",
                       page->below);
    size_t count = find(&s, 0, end, (size_t)page->size + 1, &places);
    *out = wf_reader_rows(r, count + 1);
    while (*n < count && ((*out)[*n] = read_change(&s, &places[*n])))
        ++*n;
    return WF_OK;
}

static int list(struct wf_state_reader *r, const Wf__ListChangesRequest *q,
                const struct wf_page *page, Wf__ServiceChange ***out, size_t *n, struct wf_err *err)
{
    Wf__Alert *alert;
    uint64_t incident;
    int rc;

    if ((*q->service != '\0') + (*q->alert_id != '\0') + (*q->incident_id != '\0') > 1)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "give only one of service, alert_id and incident_id");
    if (*q->alert_id) {
        if ((rc = wf_alert_get(r, q->alert_id, &alert, err)) == WF_OK)
            *n = wf_changes_of_alert(r->db, &r->arena, alert, out);
        return rc;
    }
    if (!*q->incident_id)
        return list_of_service(r, q->service, page, out, n, err);
    if ((rc = wf_reader_need_incident(r, q->incident_id, &incident, err)) == WF_OK)
        *n = wf_changes_of_incident(r->db, &r->arena, incident, out);
    return rc;
}

// The page token is the seq of the last change of the previous page.
int wf_query_changes(struct wf_state_reader *r, const Wf__ListChangesRequest *q,
                     ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListChangesResponse *answer =
        WF_NEW(&r->arena, Wf__ListChangesResponse, wf__list_changes_response__init);
    Wf__ServiceChange **all = NULL;
    struct wf_page page;
    size_t n = 0;
    size_t first = 0;
    int rc = wf_page_begin(&page, q->page_size, q->page_token, err);

    if (rc != WF_OK || (rc = list(r, q, &page, &all, &n, err)) != WF_OK)
        return rc;
    for (size_t i = 0; i < n; i++)
        first = (int64_t)all[i]->seq == page.below ? i + 1 : first;
    answer->changes = wf_reader_rows(r, page.size);
    for (size_t i = first; i < n && wf_page_take(&page, &all[i]->base, (int64_t)all[i]->seq); i++)
        answer->changes[answer->n_changes++] = all[i];
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}
