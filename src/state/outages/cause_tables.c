// SPDX-License-Identifier: Apache-2.0
#include "state/outages/cause_tables.h"

#include <endian.h>
#include <glib.h>
#include <inttypes.h>
#include <string.h>

#include "proto/time.h"
#include "state/alerts/ledger.h"
#include "state/auth/grants.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/resources/things.h"
#include "state/escalation/escalation_parts.h"
#include "state/escalation/primary_step.h"
#include "state/integrations/late.h"
#include "state/outages/dependencies.h"
#include "state/outages/leaders.h"
#include "state/outages/outage_counts.h"
#include "state/outages/place_holds.h"
#include "state/outages/places_seen.h"
#include "state/outages/planned_causes.h"
#include "state/outages/symptom_news.h"
#include "state/responders/muster.h"
#include "state/services/memo.h"

// --- reading causes -----------------------------------------------------------------------------

// Schema 10 has added the last four columns.
#define COLUMNS "c.*"
enum { N_COLUMNS_9 = 16, N_COLUMNS = 20 };

// others: the number of the query's columns that follow the cause's.
static struct wf_cause cause_of_row(struct wf_arena *a, sqlite3_stmt *q, int others)
{
    struct wf_cause c = {.alert = sqlite3_column_int64(q, 0),
                         .service = wf_arena_text(a, wf_db_text(q, 1)),
                         .labels = sqlite3_column_int64(q, 2),
                         .phase = (enum wf_cause_phase)sqlite3_column_int(q, 3),
                         .severity = (Wf__AlertSeverity)sqlite3_column_int(q, 4),
                         .shadow = sqlite3_column_int(q, 5),
                         .incident = sqlite3_column_int64(q, 6),
                         .opened_at = sqlite3_column_int64(q, 7),
                         .began_at = sqlite3_column_int64(q, 8),
                         .paging_at = sqlite3_column_int64(q, 9),
                         .sending_at = sqlite3_column_int64(q, 10),
                         .woken_at = sqlite3_column_int64(q, 11),
                         .active_at = sqlite3_column_int64(q, 12),
                         .ended_at = sqlite3_column_int64(q, 13),
                         .until = sqlite3_column_int64(q, 14),
                         .expected = sqlite3_column_int64(q, 15)};

    if (sqlite3_column_count(q) - others == N_COLUMNS_9)
        return c;
    if (sqlite3_column_bytes(q, 16) == sizeof c.place)
        memcpy(&c.place, sqlite3_column_blob(q, 16), sizeof c.place);
    for (size_t i = 0; i < WF_PLACE_PARTS; i++)
        c.place.part[i] = (int64_t)le64toh((uint64_t)c.place.part[i]);
    c.planned = sqlite3_column_int(q, 17);
    c.request = sqlite3_column_int64(q, 18);
    c.extended_at = sqlite3_column_int64(q, 19);
    return c;
}

// place NULL: of any place.
static size_t read_causes_for(struct wf_db *db, struct wf_arena *a, sqlite3_stmt *q,
                              const struct wf_place *place, struct wf_cause *out, size_t max)
{
    enum { ROWS_MAX = 200 }; // if more causes of other places come first, the alert pages
    size_t n = 0;

    for (int rows = 0; n < max && rows < ROWS_MAX && wf_db_next(db, q); rows++) {
        out[n] = cause_of_row(a, q, 0);
        n += !place ||
             wf_place_difference(&out[n].place, place, out[n].labels != 0) == WF_PLACE_PARTS;
    }
    wf_db_done(q);
    return n;
}

static size_t read_causes(struct wf_db *db, struct wf_arena *a, sqlite3_stmt *q,
                          struct wf_cause *out, size_t max)
{
    return read_causes_for(db, a, q, NULL, out, max);
}

bool wf_has_causes(struct wf_op *op)
{
    return wf_causes_exist(op) && wf_db_int(&op->s->db, 0, "SELECT max(alert) FROM causes", "");
}

bool wf_cause_read(struct wf_db *db, struct wf_arena *a, int64_t alert, struct wf_cause *out)
{
    *out = (struct wf_cause){0};
    return read_causes(
        db, a, wf_db_query(db, "SELECT " COLUMNS " FROM causes c WHERE alert = ?", "i", alert), out,
        1);
}

size_t wf_causes_of(struct wf_db *db, struct wf_arena *a, const struct wf_cause_filter *wanted,
                    wf_unix_ms since, wf_unix_ms at, struct wf_cause *out, size_t max)
{
    _Static_assert(WF_CAUSE_PAGING == 2 && WF_CAUSE_ENDED == 3, "the statements say so");
    return read_causes_for(
        db, a,
        wf_db_query(
            db,
            "SELECT " COLUMNS " FROM causes c WHERE service = ? AND labels = ?"
            " AND phase IN (1, 2, 3) AND severity IN (1, 2, 3, 4) AND +severity <= ?"
            " AND began_at >= ? AND (max(until, expected) > ? OR phase = 2 AND woken_at = 0)"
            " ORDER BY phase, severity, began_at, alert",
            "siiii", wanted->service, wanted->labels, (int64_t)wanted->severity, since, at),
        wanted->place, out, max);
}

size_t wf_planned_causes_of(struct wf_db *db, struct wf_arena *a,
                            const struct wf_cause_filter *wanted, struct wf_cause *out, size_t max)
{
    return read_causes_for(
        db, a,
        wf_db_query(db,
                    "SELECT " COLUMNS " FROM causes c INDEXED BY causes_planned WHERE planned = 1"
                    " AND service = ? AND labels = ? AND phase <> 3 AND severity <= ?"
                    " ORDER BY alert",
                    "sii", wanted->service, wanted->labels, (int64_t)wanted->severity),
        wanted->place, out, max);
}

size_t wf_place_causes(struct wf_db *db, struct wf_arena *a, struct wf_cause *out, size_t max)
{
    return read_causes(
        db, a,
        wf_db_query(db, "SELECT " COLUMNS " FROM causes c WHERE alert > ? ORDER BY alert", "i",
                    WF_PLACE_CAUSE),
        out, max);
}

#define NAMED(columns, more)                                                                       \
    "SELECT " COLUMNS ", user, seq, at, " columns " FROM named_causes n CROSS JOIN causes c"       \
    " ON alert = cause WHERE n.service = ?" more " ORDER BY seq DESC"

size_t wf_causes_named_for(struct wf_db *db, struct wf_arena *a, const char *service, int64_t place,
                           struct wf_cause *out, struct wf_named_cause *namings, size_t max)
{
    enum { OF_NAMING = 4 };
    sqlite3_stmt *q =
        place == 0 ? wf_db_query(db, NAMED("0", ""), "s", service)
                   : wf_db_query(db, NAMED("insists", " AND n.place = ?"), "si", service, place);
    int first = place == 0 ? N_COLUMNS_9 : N_COLUMNS;
    size_t n = 0;

    for (; n < max && wf_db_next(db, q); n++) {
        out[n] = cause_of_row(a, q, OF_NAMING);
        namings[n] = (struct wf_named_cause){.user = wf_arena_text(a, wf_db_text(q, first)),
                                             .seq = (uint64_t)sqlite3_column_int64(q, first + 1),
                                             .at = sqlite3_column_int64(q, first + 2),
                                             .place = place,
                                             .insists = sqlite3_column_int(q, first + 3)};
    }
    wf_db_done(q);
    return n;
}

bool wf_cause_shares_request(struct wf_db *db, int64_t cause, int64_t request)
{
    return wf_db_int(
        db, 0,
        "SELECT 1 FROM causes WHERE request = ? AND request > 0 AND alert <> ? AND phase <> 3",
        "ii", request, cause);
}

size_t wf_causes_that_held(struct wf_db *db, struct wf_arena *a, int64_t alert,
                           struct wf_cause *out, size_t max)
{
    int64_t current = wf_symptom_cause(db, alert);

    if (current == 0)
        return 0;
    size_t n = wf_cause_read(db, a, current, out);
    return n + read_causes(db, a,
                           wf_db_query(db,
                                       "SELECT " COLUMNS " FROM symptoms s CROSS JOIN causes c"
                                       " ON c.alert = cause WHERE s.alert = ? AND cause <> ?"
                                       " ORDER BY cause DESC",
                                       "ii", alert, current),
                           out + n, max - n);
}

bool wf_cause_is_due(struct wf_db *db, int64_t cause, wf_unix_ms at)
{
    return wf_db_int(db, 0, "SELECT 1 FROM due WHERE kind = ? AND id = CAST(? AS TEXT) AND at <= ?",
                     "iii", (int64_t)WF_DUE_CAUSE, cause, at);
}

// --- reading symptoms ---------------------------------------------------------------------------

int64_t wf_symptom_cause(struct wf_db *db, int64_t alert)
{
    return wf_db_int(db, 0, "SELECT cause FROM symptoms WHERE alert = ? AND +ended_at = 0", "i",
                     alert);
}

bool wf_has_symptoms(struct wf_db *db, int64_t cause)
{
    return wf_db_int(db, 0, "SELECT 1 FROM symptoms WHERE cause = ? AND ended_at = 0", "i", cause);
}

bool wf_has_symptoms_beside(struct wf_db *db, int64_t cause, const char *service)
{
    return wf_db_int(db, 0,
                     "SELECT 1 FROM symptoms WHERE cause = ?1 AND urgent = 1 AND service < ?2"
                     " UNION ALL"
                     " SELECT 1 FROM symptoms WHERE cause = ?1 AND urgent = 1 AND service > ?2",
                     "is", cause, service);
}

bool wf_waited_beside_others(struct wf_db *db, int64_t alert, const char *service)
{
    return wf_db_int(db, 0,
                     "SELECT 1 FROM symptoms s WHERE alert = ?1 AND (EXISTS(SELECT 1 FROM symptoms"
                     " WHERE cause = s.cause AND urgent = 1 AND service < ?2) OR EXISTS(SELECT 1"
                     " FROM symptoms WHERE cause = s.cause AND urgent = 1 AND service > ?2))",
                     "is", alert, service);
}

const char *wf_symptom_service_after(struct wf_db *db, struct wf_arena *a, int64_t cause,
                                     const char *after)
{
    return wf_rows_text(db, a,
                        wf_db_query(db,
                                    "SELECT service FROM symptoms WHERE cause = ? AND ended_at = 0"
                                    " AND service > ? ORDER BY service",
                                    "is", cause, after));
}

bool wf_has_outlasted_cause(struct wf_db *db, int64_t alert, int64_t other_than)
{
    return wf_symptom_cause(db, alert) == 0 &&
           wf_db_int(db, 0,
                     "SELECT 1 FROM symptoms s WHERE alert = ? AND cause <> ? AND NOT EXISTS("
                     "SELECT 1 FROM causes c WHERE c.alert = s.cause AND phase <> 3)",
                     "ii", alert, other_than);
}

// --- looking again ------------------------------------------------------------------------------

static void look_at_service(struct wf_op *op, int64_t cause, const char *service, wf_unix_ms at)
{
    wf_due_by(op, WF_DUE_SYMPTOMS, wf_arena_printf(op->arena, "%s %" PRId64, service, cause), at);
}

static int64_t count_dependencies(struct wf_op *op, const char *name)
{
    const Wf__Service *service = wf_memo_service(op, name);
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_dependencies d = {.n = 1};

    if (service)
        wf_dependencies_of(&op->s->db, op->arena, service, &d);
    wf_arena_back(op->arena, mark);
    op->work += (unsigned)d.n / 2;
    return (int64_t)d.n - 1;
}

// Dependencies come first, so that they can hold what depends on them. A service has more dependencies than any of those,
// and its alerts are due a millisecond later for each.
void wf_symptoms_look(struct wf_op *op, int64_t cause)
{
    struct waiting {
        const char *service;
        int64_t dependencies;
    } w = {.service = ""};
    g_autoptr(GArray) all = g_array_new(false, false, sizeof w);
    int64_t fewest = INT64_MAX;

    while ((w.service = wf_symptom_service_after(&op->s->db, op->arena, cause, w.service))) {
        w.dependencies = count_dependencies(op, w.service);
        fewest = MIN(fewest, w.dependencies);
        g_array_append_val(all, w);
    }
    for (unsigned i = 0; i < all->len; i++) {
        w = g_array_index(all, struct waiting, i);
        look_at_service(op, cause, w.service, op->time + w.dependencies - fewest);
    }
}

void wf_symptoms_fall_due(struct wf_op *op, const char *id)
{
    char *cause = wf_arena_text(op->arena, id);
    const char *service = strsep(&cause, " ");

    wf_db_run(&op->s->db,
              WF_DUE_INSERT "SELECT ?, alert, ? FROM symptoms"
                            " WHERE cause = ? AND ended_at = 0 AND service = ?" WF_DUE_SOONER,
              "iiis", (int64_t)WF_DUE_ALERT, op->due_at, wf_due_number(cause), service);
    wf_due_count_rows(op);
}

void wf_dependents_fall_due(struct wf_op *op, const char *service)
{
    struct wf_db *db = &op->s->db;
    sqlite3_stmt *q = wf_dependents_query(db, service);

    for (; wf_db_next(db, q); op->work++)
        if (wf_mark(db, WF_MARK_OPEN, wf_db_text(q, 0), "") > 0)
            wf_alerts_look(op, wf_db_text(q, 0));
}

static void look_at_named(struct wf_op *op, int64_t cause)
{
    wf_db_run(&op->s->db,
              WF_DUE_INSERT "SELECT ?, service, ? FROM named_causes WHERE cause = ?" WF_DUE_SOONER,
              "iii", (int64_t)WF_DUE_ALERTS, op->time, cause);
    wf_due_count_rows(op);
}

// The new cause may take their symptoms over.
static void look_at_ended(struct wf_op *op, const struct wf_cause *cause)
{
    enum { ENDED_MAX = 10 }; // the others are taken over when their grace ends
    struct wf_db *db = &op->s->db;
    int64_t ended[ENDED_MAX];
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db,
                    "SELECT alert FROM causes WHERE service = ? AND labels = ? AND phase = ?"
                    " ORDER BY severity, began_at, alert",
                    "sii", cause->service, cause->labels, (int64_t)WF_CAUSE_ENDED),
        ended, ENDED_MAX);

    for (size_t i = 0; i < n; i++)
        wf_symptoms_look(op, ended[i]);
}

// --- storing causes -----------------------------------------------------------------------------

// Lets the service's page find the outage.
static void note_outage(struct wf_op *op, int64_t alert, const char *service)
{
    wf_db_run(&op->s->db, "INSERT OR IGNORE INTO outage_alerts VALUES(?, ?)", "is", alert, service);
}

void wf_cause_write(struct wf_op *op, const struct wf_cause *c)
{
#define REPLACE "REPLACE INTO causes VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?"
#define TYPES   "isiiiiiiiiiiiiii"
#define VALUES                                                                                     \
    c->alert, c->service, c->labels, (int64_t)c->phase, (int64_t)c->severity, (int64_t)c->shadow,  \
        c->incident, c->opened_at, c->began_at, c->paging_at, c->sending_at, c->woken_at,          \
        c->active_at, c->ended_at, c->until, c->expected
    uint64_t place[WF_PLACE_PARTS];

    for (size_t i = 0; i < WF_PLACE_PARTS; i++)
        place[i] = htole64((uint64_t)c->place.part[i]);
    if (wf_has_schema(op, WF_SCHEMA_10))
        wf_db_run(&op->s->db, REPLACE ", ?, ?, ?, ?)", TYPES "biii", VALUES, place, sizeof place,
                  (int64_t)c->planned, c->request, c->extended_at);
    else
        wf_db_run(&op->s->db, REPLACE ")", TYPES, VALUES);
}

// Has the next ticks look at the alerts whose hold may begin or end with this change.
static void follow_change(struct wf_op *op, const struct wf_cause *was, const struct wf_cause *is)
{
    bool held = was->until > op->time && was->phase != WF_CAUSE_ENDED;
    bool holds = is->until > op->time && is->phase != WF_CAUSE_ENDED;
    bool matches_others =
        was->alert != 0 && (strcmp(was->service, is->service) != 0 || was->labels != is->labels ||
                            was->severity != is->severity || was->shadow != is->shadow ||
                            memcmp(&was->place, &is->place, sizeof is->place) != 0);
    bool limit_returns = was->planned && !is->planned; // the one for a single service

    if (matches_others || limit_returns ||
        (is->phase == WF_CAUSE_ENDED && was->phase != WF_CAUSE_ENDED &&
         wf_mark(&op->s->db, WF_MARK_OPEN, is->service, "") > 1))
        wf_symptoms_look(op, is->alert);
    if (holds && !held) {
        look_at_ended(op, is);
        look_at_named(op, is->alert);
    }
    bool stopped = held && !matches_others && was->phase == WF_CAUSE_ANSWERED;
    bool stops = is->until > op->time && (is->phase == WF_CAUSE_ANSWERED ||
                                          (wf_cause_has_grace(is) && was->phase != WF_CAUSE_ENDED));
    if (stops && !stopped)
        wf_due_by(op, WF_DUE_DEPENDENTS, is->service, op->time);
}

// A naming rests on its caller's credential, as an acknowledgement does. Revoking that stores the cause
// (state/alerts/quiet.h).
#define NAMING "' named ' || "

static void drop_revoked_namings(struct wf_op *op, int64_t cause)
{
    struct wf_db *db = &op->s->db;

    wf_db_run(db,
              "DELETE FROM named_causes WHERE cause = ?1 AND EXISTS(SELECT 1 FROM quiet CROSS JOIN"
              " grants ON n = rests_on WHERE alert = ?1 AND person = " NAMING
              "named_causes.seq AND orphan)",
              "i", cause);
    if (sqlite3_changes(db->conn) > 0)
        wf_symptoms_look(op, cause);
}

void wf_cause_note_namer(struct wf_op *op, int64_t cause, const Wf__Actor *by,
                         const struct wf_named_cause *naming)
{
    wf_db_run(&op->s->db, "REPLACE INTO quiet VALUES(?, " NAMING "?, ?)", "iii", cause,
              (int64_t)naming->seq, wf_grant_for_quiet(op, by, NULL));
}

static struct wf_cause store_cause(struct wf_op *op, const struct wf_alert *a,
                                   const struct wf_cause *was)
{
    struct wf_cause is = wf_cause_update(op, a, was);
    bool has_symptoms = wf_has_symptoms(&op->s->db, a->number);

    wf_cause_write(op, &is);
    drop_revoked_namings(op, a->number);
    follow_change(op, was, &is);
    if (has_symptoms && !is.shadow)
        wf_symptom_news_look(op, a->number);
    if (has_symptoms || a->m->state == WF__ALERT_STATE__RESOLVED)
        wf_due_set(op, WF_DUE_CAUSE, wf_due_id(op, a->number), MAX(is.until, op->time));
    else if (is.planned) // so that its first symptom sets the timer, which asks the planner
        wf_due_set(op, WF_DUE_CAUSE, wf_due_id(op, a->number), 0);
    if (was->request != 0 && (!is.planned || is.phase == WF_CAUSE_ENDED) &&
        !wf_cause_shares_request(&op->s->db, a->number, was->request))
        wf_muster_dismiss(op, was->request, &wf_the_pager,
                          "maintenance no longer suppresses the cause");
    return is;
}

struct wf_cause wf_cause_require(struct wf_op *op, const struct wf_alert *a)
{
    struct wf_cause was;

    op->s->may_have.causes = true;
    wf_cause_read(&op->s->db, op->arena, a->number, &was);
    return store_cause(op, a, &was);
}

void wf_cause_name(struct wf_op *op, int64_t cause, const char *service,
                   const struct wf_named_cause *naming)
{
    if (wf_has_schema(op, WF_SCHEMA_10))
        wf_db_run(&op->s->db, "REPLACE INTO named_causes VALUES(?, ?, ?, ?, ?, ?, ?)", "sisiiii",
                  service, cause, naming->user, (int64_t)naming->seq, naming->at, naming->place,
                  (int64_t)naming->insists);
    else
        wf_db_run(&op->s->db, "REPLACE INTO named_causes VALUES(?, ?, ?, ?, ?)", "sisii", service,
                  cause, naming->user, (int64_t)naming->seq, naming->at);
    note_outage(op, cause, service);
    wf_alerts_look(op, service);
}

const char *wf_named_service_after(struct wf_db *db, struct wf_arena *a, int64_t cause,
                                   const char *after)
{
    return wf_rows_text(
        db, a,
        wf_db_query(
            db, "SELECT service FROM named_causes WHERE cause = ? AND service > ? ORDER BY service",
            "is", cause, after));
}

int64_t wf_cause_unname(struct wf_op *op, int64_t cause, const char *service)
{
    struct wf_db *db = &op->s->db;

    wf_db_run(db, "DELETE FROM named_causes WHERE service = ? AND cause = ?", "si", service, cause);
    int64_t waiting = wf_db_int(
        db, 0, "SELECT count(*) FROM symptoms WHERE cause = ? AND ended_at = 0 AND service = ?",
        "is", cause, service);
    // A naming that was taken back proposes no dependency.
    wf_db_run(db, "UPDATE symptoms SET named = 0 WHERE cause = ? AND service = ? AND named = 1",
              "is", cause, service);
    look_at_service(op, cause, service, op->time);
    return waiting;
}

void wf_cause_note_work(struct wf_op *op, const struct wf_alert *a)
{
    wf_db_run(&op->s->db, "UPDATE causes SET active_at = ? WHERE alert = ?", "ii", op->time,
              a->number);
}

void wf_cause_fall_due(struct wf_op *op, const char *number)
{
    enum { RELEASE_MS = 60000 }; // its symptoms need the row until they have been looked at
    struct wf_db *db = &op->s->db;
    int64_t alert = wf_due_number(number);
    struct wf_cause cause;
    struct wf_alert a;

    if (wf_cause_is_place(alert) && wf_place_hold_follow(op, alert))
        return;
    bool open = wf_alert_load(op, alert, &a) && a.m->state != WF__ALERT_STATE__RESOLVED;
    if (open) // an acknowledgement that expires now pages before the symptoms are judged
        wf_alert_catch_up(op, &a);
    if (!wf_cause_read(db, op->arena, alert, &cause))
        return;
    if (open && wf_planned_is_unasked(&cause, op->time) && wf_has_symptoms(db, alert)) {
        wf_planned_ask(op, &a, &cause);
        cause = wf_cause_require(op, &a);
    }
    if (cause.until > op->time) {
        if (!open)
            wf_due_set(op, WF_DUE_CAUSE, number, cause.until);
        return;
    }
    bool has_symptoms = wf_has_symptoms(db, alert);
    wf_symptoms_look(op, alert);
    wf_due_set(op, WF_DUE_CAUSE, number, has_symptoms && !open ? op->time + RELEASE_MS : 0);
    if (open || has_symptoms)
        return;
    wf_db_run(db, "DELETE FROM causes WHERE alert = ?", "i", alert);
    wf_db_run(db, "DELETE FROM named_causes WHERE cause = ?", "i", alert);
}

// --- storing symptoms ---------------------------------------------------------------------------

static int64_t cause_in(const Wf__Alert *m)
{
    return wf_cause_of_hold(m->hold ? m->hold : m->ack_hold);
}

// Call it before the alert's row in `symptoms` changes. was and is are its causes, or 0.
static void count_symptom(struct wf_op *op, const struct wf_alert *a, int64_t was, int64_t is)
{
    struct wf_db *db = &op->s->db;

    if (a->m->shadow || (was == 0 && is == 0))
        return;
    const char *service =
        wf_rows_text(db, op->arena,
                     wf_db_query(db, "SELECT service FROM symptoms WHERE alert = ? AND cause = ?",
                                 "ii", a->number, was));
    if (service && was == is && strcmp(service, a->m->service) == 0)
        return;
    if (service) {
        wf_symptom_count_end(op, a, was, service);
        wf_symptom_news_look(op, was);
    }
    if (is == 0)
        return;
    wf_symptom_count_begin(op, a, is, was != 0);
    if (was == 0)
        wf_symptom_news_stopped(op, a, is);
    wf_symptom_news_look(op, is);
}

static void store_symptom(struct wf_op *op, const struct wf_alert *a)
{
    enum { PAUSE_MS = 1000 };
    struct wf_db *db = &op->s->db;
    int64_t was = wf_symptom_cause(db, a->number), is = cause_in(a->m);

    count_symptom(op, a, was, is);
    if (was != 0 && was != is) {
        wf_db_run(db, "UPDATE symptoms SET ended_at = ? WHERE alert = ? AND cause = ?", "iii",
                  op->time, a->number, was);
    }
    if (is == 0)
        return;
    wf_db_run(db,
              "INSERT INTO symptoms SELECT ?1, ?2, ?3, ?4, EXISTS(SELECT 1 FROM named_causes"
              " WHERE service = ?3 AND cause = ?2), ?5, 0 ON CONFLICT DO UPDATE SET service = ?3,"
              " urgent = ?4, named = excluded.named, ended_at = 0"
              " WHERE (service, urgent, named, ended_at) <> (?3, ?4, excluded.named, 0)",
              "iisii", a->number, is, a->m->service, (int64_t)(a->m->urgency == WF__URGENCY__HIGH),
              op->time);
    // The cause's timer may have run out just before its page arrived. It then pauses, so that the two never keep each
    // other busy.
    if (wf_due_at(db, WF_DUE_CAUSE, wf_due_id(op, is)) == 0)
        wf_due_set(op, WF_DUE_CAUSE, wf_due_id(op, is), op->time + (was == is ? PAUSE_MS : 0));
}

static bool may_become_cause(struct wf_op *op, const struct wf_alert *a)
{
    const Wf__Alert *m = a->m;

    return m->state != WF__ALERT_STATE__RESOLVED && m->urgency == WF__URGENCY__HIGH &&
           (!wf_suppression(op, m) || (wf_has_schema(op, WF_SCHEMA_10) && wf_planned_hold(m))) &&
           wf_thing_named_by(op, &wf_kind_service, a->service->name, &wf_kind_service, "");
}

// A planner may have answered.
static void look_at_planned(struct wf_op *op, int64_t request)
{
    wf_db_run(&op->s->db,
              WF_DUE_INSERT
              "SELECT ?, alert, ? FROM causes WHERE request = ? AND request > 0" WF_DUE_SOONER,
              "iii", (int64_t)WF_DUE_CAUSE, op->time, request);
    wf_due_count_rows(op);
}

void wf_causes_store(struct wf_op *op, const struct wf_alert *a)
{
    bool resolved = a->m->state == WF__ALERT_STATE__RESOLVED;
    bool has_places = wf_has_schema(op, WF_SCHEMA_10);
    struct wf_cause was;

    if (a->m->kind == WF__ALERT_KIND__MAINTENANCE_CAUSE)
        look_at_planned(op, a->number);
    if (!a->service || !wf_has_schema(op, WF_SCHEMA_9))
        return;
    if (has_places && wf_timestamp_ms(a->m->triggered_at) == wf_taken(op))
        wf_places_note(op, a->m->signal);
    if (resolved)
        wf_mark_set(&op->s->db, WF_MARK_RELEASED, wf_due_id(op, a->number), "", 0);
    wf_alerting_note(op, a);
    if (resolved &&
        (*a->m->incident_id ||
         (wf_causes_exist(op) &&
          wf_db_int(&op->s->db, 0, "SELECT 1 FROM named_causes WHERE cause = ?", "i", a->number))))
        note_outage(op, a->number, a->m->service);
    if (!wf_causes_exist(op))
        return;
    store_symptom(op, a);
    if (resolved && has_places)
        wf_place_holds_note_resolved(op, a);
    if (wf_cause_read(&op->s->db, op->arena, a->number, &was) || may_become_cause(op, a))
        store_cause(op, a, &was);
}

// --- releasing ----------------------------------------------------------------------------------

bool wf_symptom_is_released(struct wf_db *db, int64_t alert)
{
    return wf_db_int(db, 0,
                     "SELECT 1 FROM marks WHERE kind = ? AND name = CAST(? AS TEXT) AND part = ''",
                     "ii", (int64_t)WF_MARK_RELEASED, alert);
}

void wf_symptom_release(struct wf_op *op, int64_t alert, bool always)
{
    struct wf_db *db = &op->s->db;

    if (wf_has_schema(op, WF_SCHEMA_9) &&
        (always || wf_db_int(db, 0, "SELECT 1 FROM symptoms WHERE alert = ?", "i", alert)))
        wf_mark_set(db, WF_MARK_RELEASED, wf_due_id(op, alert), "", 1);
}

int64_t wf_symptoms_release(struct wf_op *op, int64_t cause, const char *service)
{
    wf_db_run(&op->s->db,
              "INSERT OR IGNORE INTO marks SELECT ?, alert, '', 1 FROM symptoms"
              " WHERE cause = ? AND ended_at = 0 AND service = ?",
              "iis", (int64_t)WF_MARK_RELEASED, cause, service);
    int64_t released = sqlite3_changes(op->s->db.conn);
    look_at_service(op, cause, service, op->time);
    return released;
}

// --- rare events --------------------------------------------------------------------------------

#define BACK(column) column " = iif(" column " > 0, " column " - ?1, 0)"

void wf_causes_set_back(struct wf_op *op, int64_t by)
{
    if (!wf_has_schema(op, WF_SCHEMA_9))
        return;
    // clang-format off
    wf_db_run(&op->s->db,
              "UPDATE causes SET " BACK("opened_at") ", " BACK("began_at") ", " BACK("paging_at") ", "
              BACK("sending_at") ", " BACK("woken_at") ", " BACK("active_at") ", " BACK("ended_at") ", "
              BACK("until") ", " BACK("expected"),
              "i", by);
    // clang-format on
    wf_db_run(&op->s->db, "UPDATE named_causes SET at = at - ?", "i", by);
    wf_db_run(&op->s->db, "UPDATE alerting_services SET began_at = began_at - ?", "i", by);
    if (wf_has_schema(op, WF_SCHEMA_10))
        wf_db_run(&op->s->db,
                  "UPDATE symptom_counts SET " BACK(
                      "recovered_at") " WHERE cause IN (SELECT alert FROM causes)",
                  "i", by);
}

// Alerts that hold others get their rows at once, because a symptom that is looked at first would page. Then every leader
// and follower is judged by the new rules.
void wf_causes_migrated(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;
    struct wf_alert a;

    wf_holds_load(op->s);
    for (int64_t leader = 0;
         (leader = wf_db_int(db, 0, "SELECT min(leader) FROM followers WHERE leader > ?", "i",
                             leader)) != 0;) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        if (wf_alert_load(op, leader, &a) && a.m->state != WF__ALERT_STATE__RESOLVED)
            wf_causes_store(op, &a);
        wf_leaders_release(op, leader);
        wf_arena_back(op->arena, mark);
    }
    wf_db_run(db, WF_DUE_INSERT "SELECT ?, alert, ? FROM leaders WHERE 1" WF_DUE_SOONER, "ii",
              (int64_t)WF_DUE_ALERT, op->time);
    wf_due_count_rows(op);
}

// A naming keeps the places of the alerts that it has held.
static void give_namings_places(struct wf_op *op, int64_t cause)
{
    struct wf_db *db = &op->s->db;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT alert, service FROM symptoms WHERE cause = ? AND named = 1", "i", cause);

    for (; wf_db_next(db, q); wf_arena_back(op->arena, mark)) {
        const Wf__Alert *m = wf_alert_read(db, op->arena, sqlite3_column_int64(q, 0));
        if (!m)
            continue;
        const struct wf_place place = wf_place_of(m->signal);
        wf_db_run(db,
                  "INSERT OR IGNORE INTO named_causes SELECT service, cause, user, seq, at, ?, 1"
                  " FROM named_causes WHERE service = ? AND cause = ? AND place = 0",
                  "isi", wf_place_key(&place), wf_db_text(q, 1), cause);
    }
    wf_db_run(db, "DELETE FROM named_causes WHERE cause = ? AND place = 0", "i", cause);
}

// Symptoms that wait across environments or places page now.
void wf_causes_get_places(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_cause cause;

    for (int64_t n = 0;
         (n = wf_db_int(db, 0, "SELECT min(alert) FROM causes WHERE alert > ?", "i", n)) != 0;
         wf_arena_back(op->arena, mark)) {
        const Wf__Alert *m = wf_alert_read(db, op->arena, n);
        const Wf__Service *service = m ? wf_memo_service(op, m->service) : NULL;
        if (!service || !wf_cause_read(db, op->arena, n, &cause))
            continue;
        cause.place = wf_place_of(m->signal);
        cause.labels = wf_cause_labels(db, service, m->service, m->signal);
        wf_cause_write(op, &cause);
        give_namings_places(op, n);
        wf_symptoms_look(op, n);
    }
    wf_db_run(db,
              WF_DUE_INSERT "SELECT DISTINCT ?, service, ? FROM maintenance_services"
                            " WHERE starts_at <= ?2 AND ends_at > ?2" WF_DUE_SOONER,
              "ii", (int64_t)WF_DUE_ALERTS, op->time);
    wf_due_count_rows(op);
}
