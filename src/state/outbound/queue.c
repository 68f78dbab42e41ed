// SPDX-License-Identifier: Apache-2.0
#include "state/outbound/queue.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/delivery.h"
#include "base/limits/outbound.h"
#include "domain/pager/event_type.h"
#include "domain/pager/match/signal.h"
#include "state/auth/grants.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/self_monitoring/owners.h"
#include "state/outbox/bulk.h"

#define OF " WHERE kind = ?1 AND name = ?2"

enum { NEXT_DELIVERY_MS = 5 }; // results that arrive together share a tick

static const char *noun(struct wf_subscription s)
{
    if (s.kind == WF_PRIMARY_PAGER)
        return "primary_pager";
    if (s.kind == WF_TRACKER)
        return "tracker";
    return s.kind == WF_WEBHOOK ? "webhook" : "stakeholder";
}

const char *wf_subscription_id(struct wf_arena *a, struct wf_subscription s)
{
    return wf_arena_printf(a, "%s/%s", noun(s), s.name);
}

void wf_subscription_need_room(struct wf_op *op, struct wf_subscription s, int max)
{
    if (wf_db_int(&op->s->db, 0, "SELECT count(*) FROM things WHERE kind = ?", "i", s.kind) >= max)
        wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "name", max,
                     "a cluster can have at most %d %ss: delete one first", max, noun(s));
}

// --- status --------------------------------------------------------------------------------------

static Wf__OutboundStatus *load_status(struct wf_db *db, struct wf_arena *a,
                                       struct wf_subscription s)
{
    Wf__OutboundStatus *status =
        wf_rows_doc(db, a, &wf__outbound_status__descriptor,
                    wf_db_query(db, "SELECT doc FROM outbound_status" OF, "is", s.kind, s.name));

    return status ? status : WF_NEW(a, Wf__OutboundStatus, wf__outbound_status__init);
}

void wf_outbound_store_status(struct wf_op *op, struct wf_subscription s,
                              const Wf__OutboundStatus *status)
{
    struct wf_bytes doc = wf_row_pack(op->arena, &status->base);

    wf_db_run(&op->s->db, "REPLACE INTO outbound_status VALUES(?, ?, coalesce(?, x''))", "isb",
              s.kind, s.name, doc.data, doc.len);
}

Wf__OutboundStatus *wf_outbound_status(struct wf_db *db, struct wf_arena *a,
                                       struct wf_subscription s)
{
    Wf__OutboundStatus *status = load_status(db, a, s);

    status->suspended = wf_orphaned(db, wf_subscription_id(a, s));
    return status;
}

static const char *alert_key(struct wf_op *op, struct wf_subscription s)
{
    return wf_arena_printf(op->arena, WF_OUTBOUND_ALERT "%s", wf_subscription_id(op->arena, s));
}

void wf_outbound_raise_alert(struct wf_op *op, struct wf_subscription s, const char *why)
{
    wf_owners_raise(op, alert_key(op, s), false,
                    wf_arena_printf(op->arena, "An update for %s %s could not be delivered (%s)",
                                    noun(s), s.name, why),
                    WF_FACTS(.detail = why));
}

void wf_outbound_clear_failure(struct wf_op *op, struct wf_subscription s,
                               Wf__OutboundStatus *status, const char *address)
{
    if (address && (!status->failure || (s.kind != WF_PRIMARY_PAGER &&
                                         strcmp(status->failure->recipient, address) != 0)))
        return;
    status->failure = NULL;
    wf_owners_resolve(op, alert_key(op, s), "deliveries no longer fail");
}

// Removes entries of incident_failures. NULL matches every address or incident.
static void forget_incident_failures(Wf__OutboundStatus *status, const char *address,
                                     const char *incident)
{
    size_t kept = 0;

    for (size_t i = 0; i < status->n_incident_failures; i++) {
        Wf__OutboundResult *r = status->incident_failures[i];
        if ((address && strcmp(r->recipient, address) != 0) ||
            (incident && strcmp(r->incident_id, incident) != 0))
            status->incident_failures[kept++] = r;
    }
    status->n_incident_failures = kept;
}

// Keeps the failure of an incident's update for the brief.
static void track_incident(struct wf_op *op, Wf__OutboundStatus *status, Wf__OutboundResult *r,
                           const Wf__Event *e)
{
    if (!wf_has_schema(op, WF_SCHEMA_5) || !e || !*e->incident_id)
        return;
    r->incident_id = e->incident_id;
    forget_incident_failures(status, r->recipient, r->incident_id);
    if (r->ok)
        return;
    if (status->n_incident_failures >= WF_UNREACHED_MAX) {
        status->incident_failures++;
        status->n_incident_failures--;
    }
    status->incident_failures =
        wf_arena_grow(op->arena, status->incident_failures, status->n_incident_failures++, r);
}

static Wf__OutboundResult *new_result(struct wf_op *op, const char *address, const char *detail)
{
    Wf__OutboundResult *r = WF_NEW(op->arena, Wf__OutboundResult, wf__outbound_result__init);

    r->at = wf_arena_time(op->arena, op->time);
    r->detail = wf_signal_line(op->arena, detail, WF_ACCOUNT_MAX);
    r->recipient = address;
    return r;
}

// --- the queue -----------------------------------------------------------------------------------

void wf_outbound_wake(struct wf_op *op, const char *lane, wf_unix_ms at)
{
    if (wf_has_schema(op, WF_SCHEMA_5))
        wf_due_by(op, WF_DUE_OUTBOUND, lane, at);
}

const char *wf_outbound_lane_after(struct wf_db *db, struct wf_arena *a, const char *lane)
{
    return wf_rows_text(db, a,
                        wf_db_query(db,
                                    "SELECT lane FROM outbound INDEXED BY outbound_next"
                                    " WHERE lane > ? AND next_at > 0 ORDER BY lane",
                                    "s", lane));
}

// Returns the recipient's oldest delivery that is not a test, or 0.
static int64_t oldest(struct wf_db *db, struct wf_subscription s, const char *address)
{
    return wf_db_int(db, 0,
                     "SELECT id FROM outbound" OF " AND address = ? AND seq > 0 ORDER BY seq",
                     "iss", s.kind, s.name, address);
}

void wf_outbound_add(struct wf_op *op, struct wf_subscription s, const char *lane,
                     const char *address, uint64_t seq)
{
    struct wf_db *db = &op->s->db;
    Wf__OutboundStatus *status = load_status(db, op->arena, s);

    op->work++;
    if (seq != 0 &&
        wf_db_int(db, 0, "SELECT 1 FROM outbound WHERE seq = ? AND address = ? AND lane = ?", "iss",
                  (int64_t)seq, address, lane))
        return;
    if (seq != 0 && status->pending >= WF_OUTBOUND_QUEUE_MAX) {
        status->dropped++;
        wf_outbound_raise_alert(op, s, "its queue is full");
        track_incident(op, status, new_result(op, address, "its queue is full"),
                       wf_event_read(db, op->arena, seq));
    } else {
        int64_t id = wf_mark(db, WF_MARK_OUTBOUND, "", "") + 1;
        bool waits = seq != 0 && oldest(db, s, address) != 0;
        wf_mark_set(db, WF_MARK_OUTBOUND, "", "", id);
        if (wf_has_schema(op, WF_SCHEMA_6) &&
            !wf_mark(db, WF_MARK_OUTBOUND, WF_FIRST_STABLE_ID, ""))
            wf_mark_set(db, WF_MARK_OUTBOUND, WF_FIRST_STABLE_ID, "", id);
        wf_db_run(db,
                  "INSERT INTO outbound(id, kind, name, lane, address, seq, at, attempts, next_at)"
                  " VALUES(?, ?, ?, ?, ?, ?, ?, 0, ?)",
                  "iisssiii", id, s.kind, s.name, lane, address, (int64_t)seq, op->time,
                  waits ? 0 : op->time);
        wf_outbound_wake(op, lane, op->time);
        status->pending++;
        status->pending_tests += seq == 0;
    }
    wf_outbound_store_status(op, s, status);
}

bool wf_outbound_begin_test(struct wf_op *op, struct wf_subscription s)
{
    Wf__OutboundStatus *status = wf_outbound_status(&op->s->db, op->arena, s);

    if (status->suspended)
        return wf_refuse(
            op, WF_FAILED_PRECONDITION, WF_WHY_ORPHANED,
            "%s %s is suspended, because the credential that configured it was revoked: "
            "transfer its ownership first",
            noun(s), s.name);
    if (status->pending_tests > 0)
        return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_TOO_MANY,
                         "a test of %s %s is still running: wait for its result", noun(s), s.name);
    status->last_test = NULL;
    wf_outbound_store_status(op, s, status);
    return true;
}

void wf_outbound_discard(struct wf_op *op, struct wf_subscription s, const char *address)
{
    struct wf_db *db = &op->s->db;
    Wf__OutboundStatus *status = load_status(db, op->arena, s);

    wf_db_run(db, "DELETE FROM outbound" OF " AND address = coalesce(?, address)", "iss", s.kind,
              s.name, address);
    status->pending =
        (uint32_t)wf_db_int(db, 0, "SELECT count(*) FROM outbound" OF, "is", s.kind, s.name);
    status->pending_tests = (uint32_t)wf_db_int(
        db, 0, "SELECT count(*) FROM outbound" OF " AND seq = 0", "is", s.kind, s.name);
    wf_outbound_clear_failure(op, s, status, address);
    forget_incident_failures(status, address, NULL);
    wf_outbound_store_status(op, s, status);
}

void wf_outbound_discard_events(struct wf_op *op, struct wf_subscription s,
                                bool (*unwanted)(const Wf__Event *e))
{
    struct wf_db *db = &op->s->db;
    int64_t *ids = wf_arena_calloc(op->arena, WF_OUTBOUND_QUEUE_MAX, sizeof *ids);
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT id, seq FROM outbound" OF " AND seq > 0 ORDER BY address, seq",
                    "is", s.kind, s.name);
    struct wf_outbound_row row;
    size_t n = 0;

    while (n < WF_OUTBOUND_QUEUE_MAX && wf_db_next(db, q)) {
        struct wf_arena_mark mark = wf_arena_here(op->arena);
        const Wf__Event *e = wf_event_read(db, op->arena, (uint64_t)sqlite3_column_int64(q, 1));
        if (e && unwanted(e))
            ids[n++] = sqlite3_column_int64(q, 0);
        wf_arena_back(op->arena, mark);
    }
    wf_db_done(q);
    if (n == 0)
        return;
    Wf__OutboundStatus *status = load_status(db, op->arena, s);
    for (size_t i = 0; i < n && wf_outbound_read(db, op->arena, ids[i], &row); i++) {
        wf_db_run(db, "DELETE FROM outbound WHERE id = ?", "i", row.id);
        wf_db_run(db, "UPDATE outbound SET next_at = ? WHERE id = ?", "ii", op->time,
                  oldest(db, s, row.address));
        wf_outbound_wake(op, row.lane, op->time);
        status->pending--;
    }
    wf_outbound_store_status(op, s, status);
}

bool wf_outbound_cancel(struct wf_op *op, struct wf_subscription s, const char *address)
{
    struct wf_db *db = &op->s->db;

    if (oldest(db, s, address) == 0)
        return false;
    Wf__OutboundStatus *status = load_status(db, op->arena, s);
    wf_db_run(db, "DELETE FROM outbound" OF " AND address = ? AND seq > 0", "iss", s.kind, s.name,
              address);
    status->pending -= (uint32_t)sqlite3_changes(db->conn);
    wf_outbound_store_status(op, s, status);
    return true;
}

void wf_outbound_retry_now(struct wf_op *op, struct wf_subscription s)
{
    if (wf_has_schema(op, WF_SCHEMA_5)) {
        wf_db_run(&op->s->db,
                  WF_DUE_INSERT "SELECT ?4, lane, ?3 FROM outbound" OF
                                " AND next_at > ?3 ORDER BY address, seq" WF_DUE_SOONER,
                  "isii", s.kind, s.name, op->time, (int64_t)WF_DUE_OUTBOUND);
        wf_due_count_rows(op);
    }
    wf_db_run(&op->s->db, "UPDATE outbound SET next_at = ?3" OF " AND next_at > ?3", "isi", s.kind,
              s.name, op->time);
}

void wf_outbound_forget(struct wf_op *op, struct wf_subscription s)
{
    wf_outbound_discard(op, s, NULL);
    wf_db_run(&op->s->db, "DELETE FROM outbound_status" OF, "is", s.kind, s.name);
    wf_db_run(&op->s->db, "DELETE FROM outbound_incidents" OF, "is", s.kind, s.name);
    wf_grant_forget(op,
                    s.kind == WF_WEBHOOK         ? WF_GRANT_WEBHOOK
                    : s.kind == WF_TRACKER       ? WF_GRANT_TRACKER
                    : s.kind == WF_PRIMARY_PAGER ? WF_GRANT_PRIMARY_PAGER
                                                 : WF_GRANT_STAKEHOLDER,
                    s.name);
}

bool wf_outbound_read(struct wf_db *db, struct wf_arena *a, int64_t id, struct wf_outbound_row *out)
{
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT kind, name, lane, address, seq, at, attempts FROM outbound WHERE id = ?", "i",
        id);

    if (!wf_db_next(db, q))
        return false;
    *out = (struct wf_outbound_row){
        .id = id,
        .of = {sqlite3_column_int64(q, 0), wf_arena_text(a, wf_db_text(q, 1))},
        .lane = wf_arena_text(a, wf_db_text(q, 2)),
        .address = wf_arena_text(a, wf_db_text(q, 3)),
        .seq = (uint64_t)sqlite3_column_int64(q, 4),
        .at = sqlite3_column_int64(q, 5),
        .attempts = (uint32_t)sqlite3_column_int64(q, 6),
    };
    wf_db_done(q);
    return true;
}

// --- results -------------------------------------------------------------------------------------

static void retry_later(struct wf_op *op, const struct wf_outbound_row *row,
                        const Wf__OutboundResultCommand *c, bool uncertain)
{
    struct wf_db *db = &op->s->db;
    int64_t pause = MIN((int64_t)WF_OUTBOUND_PAUSE_MS << MIN(row->attempts, WF_OUTBOUND_ATTEMPTS),
                        WF_OUTBOUND_PAUSE_MAX_MS);
    int64_t asked = (int64_t)MIN(c->retry_after_seconds, WF_RETRY_AFTER_MAX_S) * 1000;

    if (wf_has_schema(op, WF_SCHEMA_5)) {
        // Each retry of a message that may have arrived can be another duplicate.
        int64_t slower = uncertain ? 3 : 1;
        pause = MIN(pause, slower * wf_bulk_pause_ms(op->time - row->at));
        wf_db_run(db,
                  "UPDATE outbound SET may_repeat = may_repeat OR ?, not_before = ? WHERE id = ?",
                  "iii", (int64_t)uncertain, op->time + asked, row->id);
    }
    wf_db_run(db, "UPDATE outbound SET attempts = attempts + 1, next_at = ? WHERE id = ?", "ii",
              op->time + MAX(asked, pause), row->id);
    wf_outbound_wake(op, row->lane, op->time + MAX(asked, pause));
}

// Alerts once for each delivery.
static void alert_if_overdue(struct wf_op *op, const struct wf_outbound_row *row, const char *why)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_5) || row->attempts == 0 ||
        row->at > op->time - WF_OUTBOUND_ALERT_MS)
        return;
    if (wf_owners_have_problem(op, alert_key(op, row->of)))
        return; // the doctor reports a failing primary pager sooner
    wf_db_run(db, "UPDATE outbound SET alerted = 1 WHERE id = ? AND NOT alerted", "i", row->id);
    if (sqlite3_changes(db->conn) > 0)
        wf_outbound_raise_alert(op, row->of, why);
}

static bool is_last_round(struct wf_op *op, const struct wf_outbound_row *row)
{
    return row->at < op->time - WF_OUTBOUND_AGE_MS ||
           (row->attempts + 1 >= WF_OUTBOUND_ATTEMPTS &&
            (!wf_has_schema(op, WF_SCHEMA_5) || row->at <= op->time - WF_OUTBOUND_RETRY_MS));
}

static void finish(struct wf_op *op, const struct wf_outbound_row *row, Wf__OutboundStatus *status)
{
    struct wf_db *db = &op->s->db;

    wf_db_run(db, "DELETE FROM outbound WHERE id = ?", "i", row->id);
    status->pending--;
    if (row->seq == 0) {
        status->pending_tests--;
        if (!status->last_test || status->last_test->ok)
            status->last_test = status->last;
        return;
    }
    wf_db_run(db, "UPDATE outbound SET next_at = ? WHERE id = ?", "ii", op->time,
              oldest(db, row->of, row->address));
    wf_outbound_wake(op, row->lane, op->time + NEXT_DELIVERY_MS);
    if (status->last->ok) {
        status->delivered++;
        if (status->dropped > 0 && status->pending == 0 && !status->failure &&
            wf_has_schema(op, WF_SCHEMA_6))
            wf_outbound_clear_failure(op, row->of, status, NULL); // the queue may have been full
    } else {
        status->dropped++;
        wf_outbound_raise_alert(op, row->of, status->last->detail);
    }
}

void wf_outbound_end_round(struct wf_op *op, const Wf__OutboundResultCommand *c,
                           struct wf_round_end end)
{
    struct wf_db *db = &op->s->db;
    struct wf_outbound_row row;

    if (!wf_has_schema(op, WF_SCHEMA_3) || !wf_outbound_read(db, op->arena, c->id, &row) ||
        row.attempts != c->attempts)
        return;
    const Wf__Event *e = wf_event_read(db, op->arena, row.seq);
    Wf__OutboundStatus *status = load_status(db, op->arena, row.of);
    Wf__OutboundResult *r = status->last = new_result(op, row.address, c->detail);

    r->ok = c->ok;
    r->event = row.of.kind == WF_PRIMARY_PAGER ? ""
               : !e                            ? "test"
               : row.of.kind == WF_WEBHOOK     ? wf_webhook_event_type(e)
                                               : wf_event_type(e);
    track_incident(op, status, r, e);
    if (c->ok)
        wf_outbound_clear_failure(op, row.of, status, row.address);
    else
        status->failure = r;
    if (c->ok || c->permanent || row.seq == 0 || (!end.deferred && is_last_round(op, &row))) {
        finish(op, &row, status);
    } else {
        retry_later(op, &row, c, end.uncertain);
        if (!end.deferred) // work that is set aside has its own alert
            alert_if_overdue(op, &row, r->detail);
    }
    wf_outbound_store_status(op, row.of, status);
    if (row.of.kind == WF_PRIMARY_PAGER && e && e->what_case == WF__EVENT__WHAT_PAGER)
        op->s->hooks->primary_result(op, e->pager, c);
}

void wf_outbound_result(struct wf_op *op, const Wf__OutboundResultCommand *c)
{
    wf_outbound_end_round(op, c, (struct wf_round_end){.uncertain = true});
}
