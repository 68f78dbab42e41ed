// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/notified.h"

#include <sys/param.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/contact.h"
#include "proto/time.h"
#include "state/core/db/batch.h"
#include "state/core/due.h"
#include "state/alerts/ledger.h"
#include "state/outbox/lanes.h"
#include "state/outbox/outbox.h"
#include "state/outbox/waiting.h"
#include "state/outbox/low_urgency.h"
#include "state/services/memo.h"
#include "state/services/past_teams.h"
#include "state/degraded/spooled.h"

enum {
    COUNTS_PER_EVENT = 500,
    RETRIED_MS = 3 * 3600 * 1000, // no page is retried for longer
};

// A message that is still owed keeps its time. One from before the alert was suppressed is forgotten.
#define ASSIGN_AGAIN(suppressed_at)                                                                \
    " ON CONFLICT DO UPDATE SET step = excluded.step,"                                             \
    " due_at = iif(due_at > 0, due_at, excluded.due_at),"                                          \
    " notified_at = iif(notified_at >= " suppressed_at ", notified_at, 0)"

void wf_notified_assign(struct wf_op *op, const struct wf_alert *a, const Wf__PagedPerson *p)
{
    static const struct wf_insert never_suppressed =
        WF_INSERT(WF_TABLE_PAGED, "isni", "INSERT OR FAIL INTO paged VALUES", "(?, ?, ?, ?, 0)",
                  ASSIGN_AGAIN("0"));
    const struct wf_memo_contacts *own = wf_contacts_for_alert(op, a->m, p->user);
    wf_unix_ms assigned = wf_timestamp_ms(p->paged_at), due = INT64_MAX;
    bool counts = !a->m->shadow && !a->m->drill;

    for (size_t i = 0; counts && i < own->n; i++) {
        wf_unix_ms rule = wf_contact_next(own->all[i], a->m->urgency, assigned, assigned - 1, 0);
        due = MIN(due, rule);
    }
    if (counts && !*a->m->service && a->m->urgency != WF__URGENCY__LOW)
        wf_past_teams_note_request(op, a->number, p->user);
    int64_t step = counts ? (int64_t)a->m->step : -1;
    due = due == INT64_MAX ? 0 : due;
    if (a->m->held_at)
        wf_db_run(&op->s->db, "INSERT INTO paged VALUES(?, ?, ?, ?, 0)" ASSIGN_AGAIN("?"), "isnii",
                  a->number, p->user, step, due, wf_timestamp_ms(a->m->held_at));
    else
        wf_db_insert(&op->s->db, &never_suppressed, a->number, p->user, step, due);
}

void wf_notified_expect(struct wf_op *op, const Wf__Page *p)
{
    wf_slices_before_page(op, p);
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_db_run(&op->s->db,
                  "UPDATE told SET step = (SELECT step FROM paged WHERE alert = told.alert"
                  " AND user = ?) WHERE page = ?",
                  "si", p->user, (int64_t)p->number);
}

// The rows of the page ?1, for the alerts from ?2 to ?3, that are first messages.
#define ARE_FIRST " WHERE page = ?1 AND alert BETWEEN ?2 AND ?3 AND step NOT NULL"
#define FIRST     " FROM told INDEXED BY told_page" ARE_FIRST
// Counts them by service and urgency. ?4 is WF_RANK_LOW, and those due before ?5 are late.
#define COUNTS                                                                                     \
    "SELECT " WF_TOLD_SERVICE ", rank > ?4, count(*), sum(step > 1), sum(due_at < ?5), ?1" FIRST   \
    " GROUP BY 1, 2 ORDER BY 1, 2"

static void read_counts(struct wf_op *op, sqlite3_stmt *q, size_t most, Wf__PagerRecord *r)
{
    struct wf_db *db = &op->s->db;

    r->notifications = wf_arena_calloc(op->arena, most, sizeof(void *));
    while (r->n_notifications < most && wf_db_next(db, q)) {
        Wf__NotificationCount *c =
            WF_NEW(op->arena, Wf__NotificationCount, wf__notification_count__init);
        c->service = wf_arena_text(op->arena, wf_db_text(q, 0));
        c->low_urgency = sqlite3_column_int(q, 1);
        c->alerts = (uint32_t)sqlite3_column_int(q, 2);
        c->escalated = (uint32_t)sqlite3_column_int(q, 3);
        c->late = (uint32_t)sqlite3_column_int(q, 4);
        r->notifications[r->n_notifications++] = c;
    }
    wf_db_done(q);
}

// Moves counts into further events until the record is small.
static void split_record(struct wf_op *op, Wf__PagerRecord *r)
{
    while (r->n_notifications > COUNTS_PER_EVENT) {
        Wf__PagerRecord *more = wf_ledger_record(op, r->action, 0);
        r->n_notifications -= COUNTS_PER_EVENT;
        more->notifications = r->notifications + r->n_notifications;
        more->n_notifications = COUNTS_PER_EVENT;
        more->alert_id = r->alert_id;
        more->page_key = r->page_key;
        more->users = r->users;
        more->n_users = r->n_users;
        wf_ledger_put(
            op, &wf_the_pager, 0, more,
            wf_arena_printf(op->arena, "The page for %s also lists further services", r->alert_id));
    }
}

static void keep_urgent(struct wf_op *op, const Wf__Page *p, const Wf__PagerRecord *r,
                        wf_unix_ms at)
{
    int64_t urgent = 0;

    for (size_t i = 0; i < r->n_notifications; i++)
        urgent += r->notifications[i]->low_urgency ? 0 : r->notifications[i]->alerts;
    if (urgent > 0)
        wf_db_run(&op->s->db,
                  "INSERT INTO urgent_pages VALUES(?, ?, ?, ?, ?)"
                  " ON CONFLICT DO UPDATE SET alerts = alerts + excluded.alerts",
                  "isiii", at, p->user, (int64_t)p->alert, urgent, (int64_t)p->channel);
}

// The row has the page's own time, so that a delivery receipt adds no second row.
static void keep_further(struct wf_op *op, const Wf__Page *p)
{
    if (wf_has_schema(op, WF_SCHEMA_7) && !p->low_priority && !wf_channel_of(p->channel)->quiet)
        wf_db_run(&op->s->db,
                  "INSERT INTO urgent_pages SELECT made_at, ?2, ?3, 0, ?4 FROM pages WHERE id = ?1"
                  " AND NOT EXISTS(SELECT 1 FROM told WHERE page = ?1 AND due_at NOT NULL)"
                  " ON CONFLICT DO UPDATE SET channel = ?4 WHERE ?5 >> channel & 1",
                  "isiii", (int64_t)p->number, p->user, (int64_t)p->alert, (int64_t)p->channel,
                  wf_channels_quiet());
}

// Notes when the slice's first messages were due, and returns their number.
static size_t note_due(struct wf_db *db, const struct wf_slice *s)
{
    wf_db_run(db,
              "UPDATE told INDEXED BY told_page SET due_at = coalesce((SELECT due_at FROM paged"
              " WHERE alert = told.alert AND user = ?4 AND due_at > 0), ?5)" ARE_FIRST,
              "iiisi", s->page, s->first, s->last, s->user, s->at);
    return (size_t)sqlite3_changes(db->conn);
}

static void note_sent(struct wf_db *db, const struct wf_slice *s, wf_unix_ms now)
{
    wf_db_run(db,
              "UPDATE paged SET step = NULL, due_at = 0,"
              " notified_at = iif(notified_at > 0, notified_at, ?5) WHERE user = ?4"
              " AND alert IN (SELECT alert" FIRST ")",
              "iiisi", s->page, s->first, s->last, s->user, s->at);
    // Neither a further attempt nor a page to another contact method counts again.
    wf_db_run(db,
              "UPDATE told INDEXED BY told_to SET step = NULL WHERE alert IN (SELECT alert" FIRST
              ")"
              " AND contact IN (SELECT id FROM contacts WHERE user = ?4) AND at > ?5"
              " AND step NOT NULL AND page <> ?1",
              "iiisi", s->page, s->first, s->last, s->user, now - RETRIED_MS);
    wf_db_run(db, "UPDATE told INDEXED BY told_page SET step = NULL" ARE_FIRST, "iii", s->page,
              s->first, s->last);
}

void wf_notified_sent(struct wf_op *op, const Wf__Page *p, Wf__PagerRecord *r)
{
    struct wf_db *db = &op->s->db;
    const struct wf_slice all = {
        .page = (int64_t)p->number, .user = p->user, .at = wf_when(op), .last = INT64_MAX};

    if (p->kind != WF__PAGE_KIND__ALERT || !wf_has_schema(op, WF_SCHEMA_4))
        return;
    if (wf_slices_apply_to(op, p)) {
        bool counted = wf_db_int(db, 0, "SELECT 1 FROM told WHERE page = ? AND due_at NOT NULL",
                                 "i", all.page);
        if (!counted && wf_slices_accept(op, p))
            r->page = p->number;
        return;
    }
    wf_slices_before_page(op, p);
    size_t alerts = note_due(db, &all);
    if (alerts == 0) {
        keep_further(op, p);
        return;
    }
    r->page = p->number;
    read_counts(op,
                wf_db_query(db, COUNTS, "iiiii", all.page, all.first, all.last,
                            (int64_t)WF_RANK_LOW, all.at - WF_LATE_MS),
                alerts, r);
    keep_urgent(op, p, r, all.at);
    note_sent(db, &all, op->time);
    split_record(op, r);
}

bool wf_notified_slice(struct wf_db *db, const struct wf_slice *s)
{
    // Every alert that is loaded asks each job, and this costs far less than an update without rows.
    if (!wf_db_int(db, 0, "SELECT 1" FIRST, "iii", s->page, s->first, s->last))
        return false;
    note_due(db, s);
    wf_db_run(db,
              "INSERT INTO slice_counts(service, low, alerts, escalated, late, page) " COUNTS
              " ON CONFLICT DO UPDATE SET alerts = alerts + excluded.alerts,"
              " escalated = escalated + excluded.escalated, late = late + excluded.late",
              "iiiii", s->page, s->first, s->last, (int64_t)WF_RANK_LOW, s->at - WF_LATE_MS);
    note_sent(db, s, s->at);
    return true;
}

void wf_notified_after_slices(struct wf_op *op, const struct wf_slice *last)
{
    struct wf_db *db = &op->s->db;
    Wf__Page *p = wf_outbox_read(db, op->arena, last->page);
    Wf__PagerRecord *r = wf_ledger_record(op, WF__PAGER_ACTION__SENT, 0);

    if (p) // otherwise retention has deleted it
        read_counts(op,
                    wf_db_query(db,
                                "SELECT service, low, alerts, escalated, late FROM slice_counts"
                                " WHERE page = ? ORDER BY service, low",
                                "i", last->page),
                    MIN(p->alerts, WF_BUNDLE_MAX), r);
    wf_db_run(db, "DELETE FROM slice_counts WHERE page = ?", "i", last->page);
    if (!p)
        return;
    if (r->n_notifications == 0) {
        keep_further(op, p);
        return;
    }
    r->page = p->number;
    r->page_key = p->key;
    r->alert_id = wf_alert_id(op->arena, (int64_t)p->alert);
    r->users = &p->user;
    r->n_users = 1;
    keep_urgent(op, p, r, last->at);
    split_record(op, r);
    wf_ledger_put(op, &wf_the_pager, 0, r,
                  wf_arena_printf(op->arena,
                                  "The page for %s and %u more is counted in the reports",
                                  r->alert_id, p->alerts - 1));
}

void wf_notified_covered(struct wf_op *op, int64_t alert, const char *user)
{
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_db_run(&op->s->db, "UPDATE paged SET due_at = 0 WHERE alert = ? AND user = ?", "is",
                  alert, user);
}

#define OWED " WHERE alert = ?1 AND due_at > 0 AND (?2 IS NULL OR user = ?2)"

void wf_notified_stop(struct wf_op *op, const struct wf_alert *a, const char *user)
{
    struct wf_db *db = &op->s->db;
    Wf__PagerRecord *r = NULL;
    wf_unix_ms first = INT64_MAX;
    bool owed = false;

    if (!wf_has_schema(op, WF_SCHEMA_4))
        return;
    sqlite3_stmt *q = wf_db_query(db, "SELECT user, due_at FROM paged" OWED " ORDER BY user", "is",
                                  a->number, user);
    for (; wf_db_next(db, q); owed = true) {
        wf_unix_ms due = sqlite3_column_int64(q, 1);
        if (wf_when(op) - due <= WF_LATE_MS)
            continue;
        r = r ? r : wf_ledger_record(op, WF__PAGER_ACTION__NOT_NOTIFIED, 0);
        r->users = wf_arena_grow(op->arena, r->users, r->n_users++,
                                 wf_arena_text(op->arena, wf_db_text(q, 0)));
        first = MIN(first, due);
    }
    if (owed)
        wf_db_run(db, "UPDATE paged SET due_at = 0" OWED, "is", a->number, user);
    if (!r)
        return;
    r->meant_at = wf_arena_time(op->arena, first);
    r->alert_id = a->m->id;
    r->service = a->m->service;
    r->low_urgency = a->m->urgency == WF__URGENCY__LOW;
    r->counted = true;
    const char *more =
        r->n_users > 1 ? wf_arena_printf(op->arena, " and %zu more", r->n_users - 1) : "";
    wf_ledger_put(op, &wf_the_pager, a->number, r,
                  wf_arena_printf(op->arena, "%s stopped paging before %s%s could be notified",
                                  a->m->id, r->users[0], more));
}

void wf_notified_acknowledged(struct wf_op *op, int64_t alert, const char *user, Wf__PagerRecord *r)
{
    if (r->shadow || !wf_has_schema(op, WF_SCHEMA_4))
        return;
    // NULL: the alert was assigned before schema 4.
    wf_unix_ms at = wf_db_int(
        &op->s->db, 0, "SELECT coalesce(notified_at, -1) FROM paged WHERE alert = ? AND user = ?",
        "is", alert, user);
    r->unprompted = at == 0;
    if (at <= 0)
        return;
    r->took_since_notified = wf_arena_alloc(op->arena, sizeof *r->took_since_notified);
    wf_duration_init(r->took_since_notified, MAX(wf_when(op) - at, 0));
}

// Returns when the alert's first urgent message from `since` on was accepted by a provider, or else when such a
// message was first attempted. 0: there was none.
static wf_unix_ms first_page(struct wf_db *db, int64_t alert, wf_unix_ms since)
{
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT at, iif(due_at IS NULL, 0, max(at, coalesce((SELECT notified_at"
                    " FROM contacts c CROSS JOIN paged p ON p.alert = ?1 AND p.user = c.user"
                    " WHERE c.id = contact), 0)))"
                    " FROM told WHERE alert = ?1 AND rank < ?2 AND at >= ?3 ORDER BY page",
                    "iii", alert, (int64_t)WF_RANK_LOW, since);
    wf_unix_ms attempted = 0, accepted = 0;

    while (accepted == 0 && wf_db_next(db, q)) {
        attempted = attempted != 0 ? attempted : sqlite3_column_int64(q, 0);
        accepted = sqlite3_column_int64(q, 1);
    }
    wf_db_done(q);
    return accepted != 0 ? accepted : attempted;
}

void wf_notified_time_since_page(struct wf_op *op, const Wf__Alert *m, Wf__PagerRecord *r)
{
    struct wf_db *db = &op->s->db;

    if (m->shadow || r->low_urgency || !wf_has_schema(op, WF_SCHEMA_9))
        return;
    int64_t alert = wf_alert_number(m->id);
    wf_unix_ms since = wf_timestamp_ms(m->held_at);
    if (m->moved)
        since = MAX(since, wf_mark(db, WF_MARK_RESTARTED, wf_due_id(op, alert), ""));
    wf_unix_ms paged = first_page(db, alert, since);
    if (paged == 0 && since != 0)
        paged = first_page(db, alert, 0);
    r->unpaged = paged == 0;
    if (r->unpaged)
        return;
    r->took_since_paged = wf_arena_alloc(op->arena, sizeof *r->took_since_paged);
    wf_duration_init(r->took_since_paged, MAX(wf_when(op) - paged, 0));
}

void wf_notified_set_back(struct wf_op *op, int64_t by)
{
    if (!wf_has_schema(op, WF_SCHEMA_4))
        return;
    wf_db_run(&op->s->db,
              "UPDATE paged SET due_at = iif(due_at > 0, due_at - ?1, 0),"
              " notified_at = iif(notified_at > 0, notified_at - ?1, notified_at)"
              " WHERE alert IN (SELECT id FROM open_alerts)",
              "i", by);
}

wf_unix_ms wf_notified_due(struct wf_db *db, int64_t alert, const Wf__PagerRecord *r)
{
    if (r->page == 0)
        return 0;
    return wf_db_int(db, 0, "SELECT due_at FROM told WHERE alert = ? AND page = ?", "ii", alert,
                     (int64_t)r->page);
}
