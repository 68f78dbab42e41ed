// SPDX-License-Identifier: Apache-2.0
#include "state/degraded/updates.h"

#include <string.h>
#include <sys/param.h>

#include "proto/names.h"
#include "proto/time.h"
#include "state/core/events/events.h"
#include "state/core/db/rows.h"
#include "state/incident/spooled_post.h"
#include "state/degraded/alone.h"
#include "state/degraded/covers.h"
#include "state/degraded/lost_time.h"

enum {
    NEXT_PART_MS = 2000,           // for the next part of a spool to be committed
    RECEIPT_KEPT_MS = 2 * 86400000 // longer than any update is retried
};

struct update {
    const Wf__NoQuorumPost *post; // or NULL
    uint64_t event, bulletin;     // one of them is 0
    int kind;                     // a post can cause several events or bulletins
    wf_unix_ms at;
    bool resent;
};

// A post has another event and bulletin in each copy, so its own number identifies it.
static int64_t key_of(const struct update *u, const char *recipient)
{
    uint8_t hash[WF_HASH_SIZE];
    struct wf_hash h;

    wf_hash_init(&h);
    wf_hash_u64(&h, u->post && !u->resent ? u->post->id : u->event + u->bulletin);
    wf_hash_u64(&h, u->post ? 0 : (uint64_t)u->at);
    wf_hash_u64(&h, (uint64_t)u->kind);
    wf_hash_update(&h, recipient, strlen(recipient));
    wf_hash_final(&h, hash);
    struct wf_reader r = wf_reader_of(hash, sizeof hash);
    return (int64_t)(wf_get_u64(&r) >> 1);
}

static bool prepare_in_copy(struct wf_op *op, Wf__Page *p, const struct update *u, int64_t key)
{
    const struct wf_alone *alone = op->s->alone;

    p->sent_update = WF_NEW(op->arena, Wf__SentUpdate, wf__sent_update__init);
    p->sent_update->key = key;
    if (!u->post || !u->post->pending) {
        p->sent_update->event = u->event;
        p->sent_update->bulletin = u->bulletin;
        p->may_repeat = true;
        return true;
    }
    p->may_repeat |= !wf_mark(&op->s->db, WF_MARK_UNSENT, wf_due_id(op, (int64_t)u->post->id), "");
    return !alone->pages_only && strcmp(u->post->node, alone->node) == 0 &&
           wf_timestamp_ms(u->post->accepted_at) > alone->handed_at;
}

static bool prepare(struct wf_op *op, Wf__Page *p, const struct update *u, const char *recipient)
{
    int64_t key = key_of(u, recipient);

    if ((op->s->alone || !u->resent) &&
        wf_db_int(&op->s->db, 0, "SELECT 1 FROM spooled_receipts WHERE key = ?", "i", key))
        return false;
    if (op->s->alone)
        return prepare_in_copy(op, p, u, key);
    p->may_repeat |= u->post || u->resent || u->at < wf_covers_last_stall(op);
    return true;
}

enum wf_resent wf_update_resent(struct wf_db *db, uint64_t seq)
{
    char name[WF_ID_SIZE];

    return (enum wf_resent)wf_mark(db, WF_MARK_RESENT, wf_id_text("", seq, name), "");
}

bool wf_update_prepare_event(struct wf_op *op, Wf__Page *p, uint64_t seq, const char *recipient)
{
    if (!wf_has_schema(op, WF_SCHEMA_6))
        return true;
    const Wf__Event *e = seq != 0 ? wf_event_read(&op->s->db, op->arena, seq) : NULL;
    if (!e || !*e->incident_id)
        return !op->s->alone;
    const struct update u = {.post = e->no_quorum,
                             .event = seq,
                             .kind = (int)e->what_case,
                             .at = wf_timestamp_ms(e->at),
                             .resent =
                                 p->outbound && wf_update_resent(&op->s->db, seq) != WF_NOT_RESENT};
    return prepare(op, p, &u, recipient);
}

static bool has_newer_bulletin(struct wf_op *op, const Wf__Bulletin *b)
{
    enum { READ_MAX = 8 };
    struct wf_db *db = &op->s->db;
    bool found = false;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT doc FROM bulletins WHERE story = ? AND id > ? AND "
                                  "length(doc) > 0 ORDER BY id LIMIT ?",
                                  "iii", (int64_t)b->story, (int64_t)b->number, (int64_t)READ_MAX);

    while (wf_db_next(db, q)) {
        const Wf__Bulletin *newer = wf_row_doc(db, op->arena, &wf__bulletin__descriptor, q);
        found |= newer && !newer->same;
    }
    return found;
}

bool wf_update_prepare_bulletin(struct wf_op *op, Wf__Page *p, const Wf__Bulletin *b,
                                const char *recipient)
{
    const struct update u = {.post = b->no_quorum,
                             .bulletin = b->number,
                             .kind = (int)b->kind,
                             .at = b->at_ms,
                             .resent = b->resends};

    if (wf_is_from_backup(op, b->at_ms) && has_newer_bulletin(op, b))
        return false;
    return !wf_has_schema(op, WF_SCHEMA_6) || prepare(op, p, &u, recipient);
}

void wf_update_arrived(struct wf_op *op, const Wf__Page *p)
{
    struct wf_alone *alone = op->s->alone;

    if (alone && p->sent_update && alone->n_sent < WF_RECEIPTS_MAX)
        alone->sent[alone->n_sent++] = *p->sent_update;
}

// Returns the number of the newest bulletin that the cluster may have sent to any subscriber, or 0.
static int64_t last_started_bulletin(struct wf_db *db)
{
    // `sent` is INT64_MAX while a subscriber has not confirmed.
    return wf_db_int(db, 0, "SELECT max(sent) FROM subscribers WHERE sent < ?", "i", INT64_MAX);
}

// Returns a time by which the merged receipts' updates had arrived, or INT64_MAX if that is not known.
static wf_unix_ms arrived_by(struct wf_op *op)
{
    enum { CLOCK_ERROR_MS = 10000 };

    if (op->spooled->own_clock || !wf_has_schema(op, WF_SCHEMA_10))
        return INT64_MAX;
    return MIN(op->spooled->at_ms, op->time) + CLOCK_ERROR_MS;
}

// These two return the newest event or bulletin that may have arrived before the receipts' updates.
static int64_t last_event_before(struct wf_op *op, int64_t incident)
{
    wf_unix_ms by = arrived_by(op);

    if (by == INT64_MAX)
        return wf_db_int(&op->s->db, 0, "SELECT max(seq) FROM events", "");
    return wf_db_int(
        &op->s->db, INT64_MAX,
        "SELECT seq FROM events WHERE incident = ? AND at <= ? ORDER BY seq DESC LIMIT 1", "ii",
        incident, by);
}

static int64_t last_bulletin_before(struct wf_op *op, int64_t story, int64_t last_started)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const Wf__Bulletin *latest = wf_rows_doc(
        &op->s->db, op->arena, &wf__bulletin__descriptor,
        wf_db_query(&op->s->db,
                    "SELECT doc FROM bulletins WHERE id = (SELECT newest FROM stories WHERE id = ?)"
                    " AND length(doc) > 0",
                    "i", story));
    int64_t last = latest && latest->at_ms > arrived_by(op)
                       ? MIN(last_started, (int64_t)latest->number - 1)
                       : last_started;

    wf_arena_back(op->arena, mark);
    return last;
}

// A node that was cut off may have sent a queued update after the cluster had sent a newer one.
static void resend_if_outdated(struct wf_op *op, const Wf__SentUpdate *sent, int64_t last_bulletin)
{
    struct wf_db *db = &op->s->db;
    int64_t event = (int64_t)sent->event, bulletin = (int64_t)sent->bulletin;
    int64_t incident = wf_db_int(db, 0, "SELECT incident FROM events WHERE seq = ?", "i", event);
    int64_t story = wf_db_int(db, 0, "SELECT story FROM bulletins WHERE id = ?", "i", bulletin);
    char text[WF_ID_SIZE];

    if (incident > 0) {
        const char *id = wf_id_text("INC-", (uint64_t)incident, text);
        wf_resend_later(op, WF_DUE_RESEND, id, event);
        wf_resend_limit(op, id, last_event_before(op, incident));
    }
    if (story > 0) {
        wf_resend_later(op, WF_DUE_RESEND_STORY, wf_due_id(op, story), bulletin);
        wf_resend_limit(op, wf_due_id(op, story),
                        MAX(bulletin, last_bulletin_before(op, story, last_bulletin)));
    }
}

void wf_updates_merge(struct wf_op *op)
{
    const Wf__SpoolItem *item = op->spooled;
    struct wf_db *db = &op->s->db;
    int64_t last_bulletin = last_started_bulletin(db);

    wf_db_run(db,
              "DELETE FROM spooled_receipts WHERE key IN (SELECT key FROM spooled_receipts"
              " WHERE at < ? ORDER BY at, key LIMIT ?)",
              "ii", op->time - RECEIPT_KEPT_MS, 2 * (int64_t)WF_RECEIPTS_MAX);
    for (size_t i = 0; i < item->n_sent; i++) {
        wf_db_run(db, "REPLACE INTO spooled_receipts VALUES(?, ?)", "ii", item->sent[i]->key,
                  op->time);
        if (item->sent[i]->event != 0 || item->sent[i]->bulletin != 0)
            resend_if_outdated(op, item->sent[i], last_bulletin);
    }
    wf_updates_expect_receipts(op);
}

void wf_updates_expect_receipts(struct wf_op *op)
{
    wf_mark_set(&op->s->db, WF_MARK_STALL, "receipts", "", op->time + NEXT_PART_MS);
}

// The lanes of primary pagers carry alerts, and never wait.
static bool sends_updates(struct wf_db *db, int due_kind, const char *id)
{
    if (due_kind == WF_DUE_OUTBOUND)
        return wf_db_int(db, 0, "SELECT kind FROM outbound WHERE lane = ? AND next_at > 0", "s",
                         id) != WF__CONFIG_CHANGED__THING_PRIMARY_PAGER;
    return due_kind == WF_DUE_NEWS || due_kind == WF_DUE_CHAT || due_kind == WF_DUE_RESEND ||
           due_kind == WF_DUE_RESEND_STORY ||
           due_kind == WF_DUE_REQUEST; // the answer may be in the spool
}

wf_unix_ms wf_updates_wait(struct wf_op *op, int due_kind, const char *id)
{
    const struct wf_alone *alone = op->s->alone;

    if (!wf_has_schema(op, WF_SCHEMA_6) || !sends_updates(&op->s->db, due_kind, id))
        return 0;
    if (alone) { // the first pages go first
        wf_unix_ms turn = alone->from + alone->stagger_ms + 1;
        return turn > op->time ? turn : 0;
    }
    wf_unix_ms until = wf_mark(&op->s->db, WF_MARK_STALL, "receipts", "");
    if (due_kind != WF_DUE_CHAT) // channels also show alerts
        until = MAX(until, wf_covers_first_wait(op));
    return until > op->time && until <= op->time + WF_MERGE_WAIT_MS ? until : 0;
}
