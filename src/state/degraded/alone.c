// SPDX-License-Identifier: Apache-2.0
#include "state/degraded/alone.h"

#include <string.h>

#include "base/limits/delivery.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/delivery/throttle.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/outbox/lanes.h"
#include "state/outbox/outbox.h"
#include "state/outbox/waiting.h"
#include "state/degraded/positions.h"
#include "state/degraded/spooled.h"

// --- the copy -----------------------------------------------------------------------------------

Wf__SpooledPage *wf_state_changed_page(struct wf_state *copy, struct wf_arena *a)
{
    struct wf_db *db = &copy->db;
    int64_t page =
        wf_db_int(db, 0, "SELECT min(n) FROM marks WHERE kind = ?", "i", (int64_t)WF_MARK_CHANGED);
    Wf__Page *p = wf_outbox_read(db, a, page);

    if (!p)
        return NULL;
    wf_marks_drop(db, WF_MARK_CHANGED, p->key);
    Wf__SpooledPage *s = WF_NEW(a, Wf__SpooledPage, wf__spooled_page__init);
    size_t most = p->alerts < WF_BUNDLE_MAX ? p->alerts : WF_BUNDLE_MAX;
    s->page = p;
    for (size_t i = 0; i < p->n_attempts; i++) // the copy's own entries mean nothing to others
        if (p->attempts[i]->index > copy->alone->known)
            p->attempts[i]->index = copy->alone->known;
    s->made_ms = wf_outbox_answerable(db, p) - WF_ANSWER_MS;
    s->since_ms = wf_db_int(db, 0, "SELECT since FROM told WHERE alert = ? AND page = ?", "ii",
                            (int64_t)p->alert, page);
    s->subject =
        wf_rows_text(db, a, wf_db_query(db, "SELECT subject FROM pages WHERE id = ?", "i", page));
    s->alerts = wf_arena_calloc(a, most + 1, sizeof *s->alerts);
    s->n_alerts = wf_rows_numbers(
        db,
        wf_db_query(db, "SELECT alert FROM told WHERE page = ? AND (alert <= ? OR alert >= ?)",
                    "iii", page, copy->alone->last_alert, WF_PROVISIONAL),
        (int64_t *)s->alerts, most);
    s->has_positions = copy->schema >= WF_SCHEMA_8;
    for (size_t i = 0; i < s->n_alerts; i++)
        wf_position_recheck(copy, (int64_t)s->alerts[i]);
    return db->broken ? NULL : s;
}

// --- the real state -----------------------------------------------------------------------------

int wf_state_pulse(struct wf_state_reader *r, const char *node, struct wf_pulse *out,
                   struct wf_err *err)
{
    sqlite3_stmt *q = wf_db_query(
        r->db,
        "SELECT applied, time, (SELECT count(*) FROM members WHERE role), (SELECT count(*)"
        " FROM members WHERE role AND name <= (SELECT name FROM members WHERE name = ? AND role)),"
        " coalesce(at, ?), d.name, incarnation, (SELECT max(n) FROM marks WHERE kind = ?)"
        " FROM meta LEFT JOIN (SELECT at,"
        " at || kind || id AS name FROM " WF_DUE_FIRST ") d",
        "sii", node, INT64_MAX, (int64_t)WF_MARK_OUSTED);

    while (wf_db_next(r->db, q)) {
        *out = (struct wf_pulse){.applied = (uint64_t)sqlite3_column_int64(q, 0),
                                 .incarnation = (uint64_t)sqlite3_column_int64(q, 6),
                                 .ousted = (uint64_t)sqlite3_column_int64(q, 7),
                                 .time = sqlite3_column_int64(q, 1),
                                 .n = (unsigned)sqlite3_column_int(q, 2),
                                 .rank = (unsigned)sqlite3_column_int(q, 3),
                                 .due = sqlite3_column_int64(q, 4)};
        for (const char *p = wf_db_text(q, 5); *p; p++)
            out->row = out->row * 131 + (uint8_t)*p;
    }
    return wf_reader_finish(r, WF_OK, err);
}

size_t wf_state_others(struct wf_state_reader *r, const char *node,
                       const char *out[WF_MEMBER_ADDRESSES])
{
    sqlite3_stmt *q = wf_db_query(
        r->db,
        "SELECT address FROM members WHERE role AND name <> ?1 UNION ALL SELECT part FROM marks"
        " CROSS JOIN members USING(name) WHERE kind = ?2 AND role AND name <> ?1",
        "si", node, (int64_t)WF_MARK_SECOND_ADDRESS);
    size_t n = 0;

    wf_arena_reset(&r->arena);
    while (n < WF_MEMBER_ADDRESSES && wf_db_next(r->db, q))
        out[n++] = wf_arena_text(&r->arena, wf_db_text(q, 0));
    wf_db_done(q);
    (void)wf_reader_finish(r, WF_OK, NULL);
    return n;
}

bool wf_state_has_item(struct wf_state_reader *r, uint64_t id, wf_unix_ms at)
{
    bool has =
        wf_db_int(r->db, 0, "SELECT 1 FROM spooled WHERE id = ? AND at = ?", "ii", (int64_t)id, at);

    return wf_reader_finish(r, WF_OK, NULL) == WF_OK && has;
}

// --- for the rules ------------------------------------------------------------------------------

bool wf_alone_doubts_time(const struct wf_op *op)
{
    return op->s->alone && op->s->alone->time_in_doubt;
}

bool wf_alone_settles(int due_kind)
{
    switch (due_kind) {
    case WF_DUE_ANSWER:
    case WF_DUE_HOTLINE_CALL:
    case WF_DUE_ALERTS:
    case WF_DUE_ALERT:
    case WF_DUE_PAGE:
    case WF_DUE_SILENCE:
    case WF_DUE_MAINTENANCE:
    case WF_DUE_FOLLOWERS:
    case WF_DUE_CAUSE:
    case WF_DUE_SYMPTOMS:
    case WF_DUE_QUIET:
    case WF_DUE_WIDE:
    case WF_DUE_FULL:
    case WF_DUE_SPENT:
    case WF_DUE_MERGED:
    case WF_DUE_UNREACHED:
    case WF_DUE_TEAM_PAGES:
    case WF_DUE_DESERTED:
    case WF_DUE_OVERRUN:
    case WF_DUE_HELD:
    case WF_DUE_CONTACT:
    case WF_DUE_OUTBOUND:
    case WF_DUE_NEWS:
    case WF_DUE_CHAT:
        return true;
    default:
        return false;
    }
}

// An alert that no item names is paged, and is not merged.
int64_t wf_alone_alert_number(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;
    int64_t id = op->spooled ? (int64_t)op->spooled->id : 0;

    if (id != 0 && !wf_db_int(db, 0, "SELECT 1 FROM alerts WHERE id = ?", "i", id))
        return id;
    return wf_db_int(db, 0, "SELECT max(id) FROM alerts WHERE id < ?", "i", WF_PROVISIONAL) + 1;
}

uint64_t wf_alone_page_alias(struct wf_op *op, const Wf__Page *p)
{
    wf_db_run(&op->s->db, "REPLACE INTO spooled VALUES(?, ?, 0, ?)", "iii",
              (int64_t)op->s->alone->next, op->time, (int64_t)p->number);
    return op->s->alone->next++;
}

static bool is_own(const struct wf_op *op, const Wf__Page *p)
{
    return p->alias != 0 && p->n_attempts > 0 &&
           strcmp(p->attempts[0]->node, op->s->alone->node) == 0;
}

bool wf_alone_owns(struct wf_op *op, const Wf__Page *told)
{
    const Wf__Page *known = wf_outbox_read(&op->s->db, op->arena, (int64_t)told->alias);

    bool named = false;

    for (size_t i = 0; i < told->n_attempts; i++) // as it would be stored
        named |= strcmp(wf_signal_line(op->arena, told->attempts[i]->node, WF_NODE_NAME_MAX),
                        op->s->alone->node) == 0;
    return named || (known && is_own(op, known));
}

void wf_alone_wait_again(struct wf_db *db, const Wf__Page *p)
{
    wf_db_run(
        db,
        "INSERT OR IGNORE INTO " WF_WAITING_ROW
        " SELECT contact, 1, 0, owner, alert, rank, since, since, ?2 FROM told t"
        " WHERE page = ?1 AND live AND NOT EXISTS(SELECT 1 FROM covers c WHERE c.alert = t.alert"
        " AND c.contact = t.contact AND c.at >= since AND c.at <> t.at)",
        "is", (int64_t)p->number, p->text);
}

// What another node's item has changed must not become this node's word.
void wf_alone_page_changed(struct wf_op *op, const Wf__Page *p)
{
    if (is_own(op, p) && !p->sent_update &&
        !(op->spooled && (op->spooled->page || !wf_spooled_is_own(op->spooled))))
        wf_mark_set(&op->s->db, WF_MARK_CHANGED, p->key, "", (int64_t)p->number);
}

// True if each alert that waits for the contact has an earlier page to another person that no provider
// has accepted yet. That page may never succeed, so the wait is bounded.
static bool would_overtake(struct wf_op *op, int64_t contact, wf_unix_ms turn)
{
    enum { START_MS = 500, SEND_MS = WF_ATTEMPT_MS + WF_HEDGE_MS }; // one timeout, and its retry

    return op->time < turn + SEND_MS &&
           !wf_db_int(&op->s->db, 0,
                      "SELECT 1 FROM waiting w CROSS JOIN contacts own ON own.id = w.contact"
                      " WHERE w.contact = ?1 AND w.kind = 1"
                      " AND NOT EXISTS(SELECT 1 FROM told t INDEXED BY told_alive"
                      " CROSS JOIN outbox o USING(page) CROSS JOIN contacts c ON c.id = t.contact"
                      " WHERE t.alert = w.alert AND live AND t.since < w.since AND t.at > ?2"
                      " AND o.awaits <> ?3 AND c.user <> own.user)"
                      " AND NOT EXISTS(SELECT 1 FROM waiting e INDEXED BY waiting_alert"
                      " CROSS JOIN contacts c ON c.id = e.contact WHERE ?4 AND e.alert = w.alert"
                      " AND e.kind = 1 AND e.since < w.since AND c.user <> own.user)",
                      "iiii", contact, op->time - SEND_MS, (int64_t)WF_AWAITS_RECEIPT,
                      (int64_t)(op->time < turn + START_MS));
}

wf_unix_ms wf_alone_turn(struct wf_op *op, int64_t contact, wf_unix_ms allowed)
{
    const struct wf_alone *alone = op->s->alone;
    struct wf_db *db = &op->s->db;
    const Wf__Page *last = wf_outbox_read(
        db, op->arena,
        wf_db_int(db, 0, "SELECT max(id) FROM pages WHERE contact = ? AND kind = 1", "i", contact));
    // The node that has paged the contact last goes first when its limits allow the next page.
    wf_unix_ms wanted = wf_db_int(
        db, 0, "SELECT max(min(meant_at), ?, ?) FROM waiting WHERE contact = ? AND kind = 1", "iii",
        alone->news > alone->from ? alone->news : alone->from,
        last && is_own(op, last) ? 0 : allowed, contact);
    // Low-urgency pages, drills and tests must not use up the node's limit for urgent alerts.
    int64_t urgent = wf_db_int(
        db, 0,
        "SELECT 1 FROM waiting WHERE contact = ? AND kind = 1 AND may_pass < 2 AND rank < ?"
        " AND owner NOT IN " WF_LANES,
        "ii", contact, (int64_t)WF_RANK_LOW);
    wf_unix_ms busy = wf_db_int(
        db, 0, "SELECT made_at FROM pages WHERE kind = 1 ORDER BY id DESC LIMIT 1 OFFSET ?", "i",
        (int64_t)WF_GASP_PAGES_MINUTE - 1);
    if (busy != 0 && urgent)
        busy = wf_db_int(
            db, 0,
            "SELECT made_at FROM pages WHERE id > (SELECT max(id) FROM pages) - ? AND kind = 1"
            " AND EXISTS(SELECT 1 FROM told WHERE page = id AND rank < ?)"
            " AND subject NOT IN " WF_LANES " ORDER BY id DESC LIMIT 1 OFFSET ?",
            "iii", 20 * (int64_t)WF_GASP_PAGES_MINUTE, (int64_t)WF_RANK_LOW,
            (int64_t)WF_GASP_PAGES_MINUTE - 1);

    enum { RECHECK_MS = 250 };
    wf_unix_ms turn = wanted + alone->stagger_ms;

    if (busy >= alone->from && busy + 60000 > op->time)
        return busy + 60000;
    return turn <= op->time && would_overtake(op, contact, turn) ? op->time + RECHECK_MS : turn;
}

bool wf_alone_restarts(const struct wf_op *op, Wf__Attempt *t)
{
    if (!op->s->alone || t->ends_ms >= op->s->alone->held_until + WF_ATTEMPT_MS)
        return false;
    t->ends_ms = op->s->alone->held_until + WF_ATTEMPT_MS;
    return true;
}

bool wf_alone_is_far(const struct wf_op *op, const Wf__Provider *p)
{
    for (size_t i = 0; i < p->n_regions; i++)
        if (strcmp(p->regions[i], op->s->alone->region) == 0)
            return false;
    return p->n_regions > 0;
}
