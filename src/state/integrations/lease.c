// SPDX-License-Identifier: Apache-2.0
#include "state/integrations/lease.h"

#include <string.h>

#include "proto/wire.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/paging.h"
#include "state/alerts/alert_text.h"
#include "state/alerts/decoys.h"
#include "state/escalation/escalation.h"
#include "state/alerts/ledger.h"
#include "state/integrations/episodes.h"
#include "state/integrations/routing_keys.h"
#include "state/alert_rules/route.h"
#include "state/degraded/early_answers.h"

enum { RESERVE_MS = 300000 };

static int64_t half_reserve(int64_t ms)
{
    return (ms < RESERVE_MS ? ms : RESERVE_MS) / 2;
}

static void set(struct wf_op *op, const char *id, int64_t mark, wf_unix_ms due)
{
    wf_mark_set(&op->s->db, WF_MARK_LEASE, id, "", mark);
    wf_due_set(op, WF_DUE_LEASE, id, due);
}

static int64_t length_ms(uint32_t seconds)
{
    return (int64_t)(seconds < WF_LEASE_MAX_S ? seconds : WF_LEASE_MAX_S) * 1000;
}

void wf_lease_begin(struct wf_op *op, int64_t alert, uint32_t seconds)
{
    int64_t ms = length_ms(seconds);

    set(op, wf_due_id(op, alert), ms, op->time + ms + half_reserve(ms));
}

void wf_lease_renew(struct wf_op *op, const Wf__Actor *by, int64_t alert, uint32_t seconds)
{
    int64_t ms = length_ms(seconds);
    struct wf_alert a;

    if (alert == 0 || ms == 0)
        return;
    const char *id = wf_due_id(op, alert);
    wf_unix_ms was = wf_due_at(&op->s->db, WF_DUE_LEASE, id),
               due = op->time + ms + half_reserve(ms);
    if (was == 0 && wf_alert_load(op, alert, &a)) {
        if (a.m->doubted)
            return;
        wf_unix_ms next = wf_due_at(&op->s->db, WF_DUE_ALERT, id);
        size_t keys = a.m->n_routing_key_ids;
        a.m->leased = true;
        wf_decoy_shaped(op, &a, by);
        if (a.m->n_routing_key_ids > keys) // else only "the time-out" would be named for its end
            wf_alert_say(op, &a, by, WF__PAGER_ACTION__LINKED,
                         wf_arena_printf(op->arena,
                                         "%s will be resolved when %s stops repeating it", a.m->id,
                                         by->name));
        wf_alert_store(op, &a, next != 0 ? next : INT64_MAX);
    }
    if (due > was)
        set(op, id, ms, due);
}

bool wf_lease_is_overdue(struct wf_op *op, int64_t alert)
{
    wf_unix_ms due = wf_due_at(&op->s->db, WF_DUE_LEASE, wf_due_id(op, alert));

    return due != 0 && due <= op->time;
}

wf_unix_ms wf_lease_renewed_at(struct wf_db *db, int64_t alert)
{
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT at, n FROM due d CROSS JOIN marks m ON m.kind = ?3"
                                  " AND name = d.id AND part = ''"
                                  " WHERE d.kind = ?2 AND d.id = CAST(?1 AS TEXT)",
                                  "iii", alert, (int64_t)WF_DUE_LEASE, (int64_t)WF_MARK_LEASE);

    if (!wf_db_next(db, q))
        return 0;
    wf_unix_ms due = sqlite3_column_int64(q, 0);
    int64_t mark = sqlite3_column_int64(q, 1), ms = mark < 0 ? -mark : mark;
    wf_db_done(q);
    return due - ms - (mark < 0 ? 2 : 1) * half_reserve(ms);
}

void wf_lease_drop(struct wf_op *op, int64_t alert)
{
    set(op, wf_due_id(op, alert), 0, 0);
}

void wf_lease_fall_due(struct wf_op *op, const char *number)
{
    int64_t mark = wf_mark(&op->s->db, WF_MARK_LEASE, number, ""), ms = mark < 0 ? -mark : mark;
    struct wf_alert a;

    if (!wf_alert_load(op, wf_due_number(number), &a))
        return;
    if (ms > 0 && wf_due_is_late(op, ms)) {
        set(op, number, ms, op->time + ms + half_reserve(ms));
        wf_episode_unheard(op, a.m);
    } else if (mark > 0) {
        set(op, number, -ms, op->time + half_reserve(ms));
    } else {
        wf_alert_answer(op, &a, &wf_the_pager, WF__ANSWER__RESOLVE, 0);
    }
}

// Returns a field of a packed message. Its data is NULL if it is absent.
static struct wf_bytes field_of(struct wf_bytes message, unsigned number)
{
    struct wf_wire w = wf_wire_of(message.data, message.len);
    struct wf_wire_field f;

    while (wf_wire_next(&w, &f))
        if (f.number == number)
            return (struct wf_bytes){f.data, f.len};
    return (struct wf_bytes){0};
}

static bool is_empty_or(const char *text, struct wf_bytes stored)
{
    return !*text || (strlen(text) == stored.len && memcmp(text, stored.data, stored.len) == 0);
}

// Returns when the alert's lease is due, or 0. *same is true if the alert shows the signal's text already.
// That holds for nearly every repeat, so the stored alert is not unpacked for it.
static wf_unix_ms read_lease(struct wf_db *db, int64_t alert, const Wf__Signal *s, bool *same)
{
    enum { SIGNAL = 3, SUMMARY = 2, DETAILS = 5 };            // of Alert and Signal
    enum { LATEST = 23, LATEST_SUMMARY = 1, LATEST_DETAILS }; // of Alert and AlertText
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT at, doc FROM due d LEFT JOIN alerts a ON a.id = ?1"
                                  " WHERE d.kind = ?2 AND d.id = CAST(?1 AS TEXT)",
                                  "ii", alert, (int64_t)WF_DUE_LEASE);

    *same = false;
    if (!wf_db_next(db, q))
        return 0;
    wf_unix_ms due = sqlite3_column_int64(q, 0);
    struct wf_bytes doc = {sqlite3_column_blob(q, 1), 0};
    doc.len = (size_t)sqlite3_column_bytes(q, 1);
    struct wf_bytes latest = field_of(doc, LATEST);
    struct wf_bytes shown = latest.data ? latest : field_of(doc, SIGNAL);
    *same = is_empty_or(s->summary, field_of(shown, latest.data ? LATEST_SUMMARY : SUMMARY)) &&
            is_empty_or(s->details, field_of(shown, latest.data ? LATEST_DETAILS : DETAILS));
    wf_db_done(q);
    return due;
}

// True if the item must go into the log. A repeat becomes a renewal, which has only the key
// and changed text. Text that changes often waits for a renewal that is due anyway.
static bool is_news(struct wf_state_reader *r, const char *service, wf_unix_ms now, bool takes_text,
                    Wf__IntakeItem *item)
{
    const char *key = item->signal->key;
    int64_t alert = wf_route_open(r->db, service, key);
    bool fires = item->action == WF__INTAKE_ACTION__TRIGGER;

    if (alert == 0 || !fires)
        return fires || alert != 0 || wf_early_resolve_is_news(r->db, service, key, now);
    enum wf_episode_news news = wf_episode_news(r, alert, item, now);
    bool same;
    wf_unix_ms due = read_lease(r->db, alert, item->signal, &same);
    // An alert without a lease is doubted, or another source has opened it.
    if (due == 0 || news == WF_FIRES_ANEW || item->may_be_over)
        return true;
    struct wf_arena_mark mark = wf_arena_here(&r->arena);
    const Wf__Signal sent = *item->signal;
    const Wf__Alert *m = takes_text && !same ? wf_alert_read(r->db, &r->arena, alert) : NULL;
    bool changed = m && wf_alert_text_differs(m, &sent);
    bool at_once = changed && m->text_updates < WF_TEXT_UPDATES_LOGGED;
    wf_arena_back(&r->arena, mark);
    item->action = WF__INTAKE_ACTION__RENEW;
    item->from_prometheus = false;
    wf__signal__init(item->signal);
    item->signal->key = key;
    item->signal->summary = changed ? sent.summary : item->signal->summary;
    item->signal->details = changed ? sent.details : item->signal->details;
    return at_once || news == WF_START_MOVED || due < now + (int64_t)item->lease_seconds * 1000;
}

int wf_state_news(struct wf_state_reader *r, const uint8_t hash[WF_HASH_SIZE], wf_unix_ms now,
                  Wf__IntakeItem **items, size_t *n, struct wf_err *err)
{
    bool begun = wf_reader_begin(r);
    struct wf_routing_key key;
    bool opens = false, closes = false; // an item that is kept, which a later one may undo
    bool takes_text = wf_schema_version(r->db) >= WF_SCHEMA_3;
    size_t kept = 0;
    int rc = wf_routing_key_find(r->db, &r->arena, (struct wf_bytes){hash, WF_HASH_SIZE}, now, &key,
                                 err);

    for (size_t i = 0; rc == WF_OK && i < *n; i++) {
        Wf__IntakeItem *item = items[i];
        if (!(item->action == WF__INTAKE_ACTION__TRIGGER ? closes : opens) &&
            !is_news(r, key.service, now, takes_text, item))
            continue;
        opens = opens || item->action == WF__INTAKE_ACTION__TRIGGER;
        closes = closes || item->action == WF__INTAKE_ACTION__RESOLVE;
        items[kept++] = item;
    }
    *n = kept;
    return wf_reader_end(r, begun, rc, err);
}
