// SPDX-License-Identifier: Apache-2.0
// Opens the private copy of the state on which a node pages without a quorum (state/degraded/alone.h).
#include "domain/pager/delivery/throttle.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/db/schema.h"
#include "state/chat/messages/chat.h"
#include "state/outbox/outbox.h"
#include "state/outbox/overrun.h"
#include "state/outbox/slices.h"
#include "state/outbox/waiting.h"
#include "state/degraded/alone.h"
#include "state/degraded/cargo.h"

// The pages that keep waiting for their receipt: those on the channel ?3, and those that were sent without a quorum.
// Each of the latter has a cover of its own time.
#define AWAITED                                                                                    \
    "(SELECT page FROM outbox CROSS JOIN told t USING(page) WHERE live AND awaits = ?1 AND"        \
    " (EXISTS(SELECT 1 FROM contacts WHERE id = t.contact AND channel = ?3) OR EXISTS(SELECT 1"    \
    " FROM covers c WHERE c.alert = t.alert AND c.contact = t.contact AND c.at = t.at)))"

// Nobody knows what has become of the pages that were under way, so their alerts wait again. The exceptions are an SMS
// that a carrier has accepted, because this node can ask for its receipt, and a page of an earlier outage, so that a
// quorum that comes and goes does not repeat it each time.
static void take_over(struct wf_state *s, bool bare)
{
    struct wf_db *db = &s->db;
    const int64_t receipt = WF_AWAITS_RECEIPT, sms = bare ? 0 : WF__CHANNEL__SMS;

    wf_slices_before_all(db, NULL);
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT doc FROM outbox CROSS JOIN pages p ON p.id = page"
                                  " WHERE p.kind <= ?2 AND page NOT IN " AWAITED " ORDER BY page",
                                  "iii", receipt, (int64_t)WF__PAGE_KIND__ALERT, sms);
    while (wf_db_next(db, q)) {
        struct wf_arena_mark mark = wf_arena_here(&s->arena);
        const Wf__Page *p = wf_row_doc(db, &s->arena, &wf__page__descriptor, q);
        if (p)
            wf_alone_wait_again(db, p);
        wf_arena_back(&s->arena, mark);
    }
    wf_db_run(db,
              "REPLACE INTO due(kind, id, at) SELECT DISTINCT ?, contact, time FROM waiting, meta",
              "i", (int64_t)WF_DUE_CONTACT);
    wf_db_run(db,
              "UPDATE pages SET made_at = made_at - ?2 WHERE kind = 1"
              " AND id IN (SELECT page FROM outbox) AND id NOT IN " AWAITED,
              "iii", receipt, (int64_t)WF_THROTTLE_MS, sms);
    // A repeat takes its page's place in the rate limits. If they held the repeat, the step would count as failed.
    wf_db_run(db,
              "UPDATE pages SET subject = ?2 WHERE kind = 1 AND id IN (SELECT page FROM outbox"
              " CROSS JOIN told t USING(page) CROSS JOIN waiting w"
              " ON w.alert = t.alert AND w.contact = t.contact WHERE live AND w.kind = 1)"
              " AND id NOT IN " AWAITED,
              "isi", receipt, WF_SUBJECT_REPEATED, sms);
    wf_db_run(db, "DELETE FROM outbox WHERE page NOT IN " AWAITED, "iii", receipt, INT64_C(0), sms);
}

// Likewise, the updates that were queued or under way are due again.
static void take_over_updates(struct wf_state *s)
{
    struct wf_db *db = &s->db;

    wf_chat_take_over(db, &s->arena);
    wf_db_run(db, "UPDATE subscribers SET sent = sent - (page > 0), page = 0 WHERE page <> 0", "");
    // A recipient's first delivery may have been about an alert, and those are not copied.
    wf_db_run(db,
              "UPDATE outbound SET next_at = max(at, not_before) WHERE id IN (SELECT id FROM"
              " (SELECT id, min(seq) FROM outbound GROUP BY kind, name, address))",
              "");
    wf_db_run(db,
              "INSERT INTO due(kind, id, at) SELECT t.*, time FROM meta, (SELECT ?1, '' UNION"
              " SELECT ?1, lane FROM outbound UNION SELECT ?2, '' UNION"
              " SELECT ?3, room FROM chat_queue) t",
              "iii", (int64_t)WF_DUE_OUTBOUND, (int64_t)WF_DUE_NEWS, (int64_t)WF_DUE_CHAT);
}

// Ends the transaction that has filled the copy with the result rc.
static int finish(struct wf_state **out, struct wf_state *s, struct wf_alone *alone, bool bare,
                  int rc, struct wf_err *err)
{
    struct wf_db *db = &s->db;

    wf_db_run(db,
              "UPDATE request_callers SET bytes = (SELECT coalesce(sum(bytes), 0) FROM requests "
              "WHERE caller = id)",
              "");
    wf_db_run(db, "DELETE FROM due WHERE kind IN (?, ?, ?)", "iii", (int64_t)WF_DUE_OUTBOUND,
              (int64_t)WF_DUE_NEWS, (int64_t)WF_DUE_CHAT);
    if (!alone->pages_only && wf_schema_version(db) >= WF_SCHEMA_6)
        take_over_updates(s);
    take_over(s, bare);
    if (bare)
        wf_db_run(db, "DELETE FROM due", "");
    wf_db_run(db, "COMMIT", "");
    wf_state_load(s);
    if (rc != WF_OK || (rc = wf_db_fault(db, err)) != WF_OK) {
        wf_state_close(s);
        return rc;
    }
    alone->last_alert = wf_db_int(db, 0, "SELECT max(id) FROM alerts", "");
    alone->known = s->meta.applied;
    alone->known_seq = s->meta.last_seq;
    s->alone = alone;
    s->chat = false;
    *out = s;
    return WF_OK;
}

int wf_state_copy(struct wf_state **out, struct wf_state_reader *r, struct wf_alone *alone,
                  bool bare, struct wf_err *err)
{
    struct wf_state *s;
    int rc = wf_state_open(&s, NULL, err);

    if (rc != WF_OK)
        return rc;
    struct wf_db *db = &s->db;
    bool begun = wf_reader_begin(r);
    if (wf_schema_version(r->db) > s->schema)
        wf_schema_raise(db, wf_schema_version(r->db));
    wf_db_run(db, "BEGIN", "");
    bool updates = !alone->pages_only && wf_schema_version(db) >= WF_SCHEMA_6;
    rc = wf_cargo_copy(db, r->db, updates ? WF_CARGO_FOR_UPDATES : WF_CARGO_FOR_PAGING, &r->arena,
                       err);
    return finish(out, s, alone, bare, wf_reader_end(r, begun, rc, err), err);
}

int wf_state_copy_whole(struct wf_state **out, struct wf_state_reader *r, struct wf_alone *alone,
                        bool bare, struct wf_err *err)
{
    enum { MIB_MAX = 256 }; // two copies are in memory while one replaces the other
    struct wf_state *s;
    int rc = wf_state_open(&s, NULL, err);

    if (rc != WF_OK)
        return rc;
    bool begun = wf_reader_begin(r);
    int64_t bytes =
        wf_db_int(r->db, 0, "PRAGMA page_count", "") * wf_db_int(r->db, 0, "PRAGMA page_size", "");
    sqlite3_backup *b =
        bytes >> 20 < MIB_MAX ? sqlite3_backup_init(s->db.conn, "main", r->db->conn, "main") : NULL;
    if (!b || sqlite3_backup_step(b, -1) != SQLITE_DONE)
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "cannot copy the whole state (%d MiB) into memory",
                     (int)(bytes >> 20));
    sqlite3_backup_finish(b);
    alone->pages_only = true;
    wf_db_exec(&s->db, "BEGIN; DELETE FROM chat_queue; DELETE FROM subscribers");
    if (wf_schema_version(&s->db) >= WF_SCHEMA_3)
        wf_db_exec(&s->db, "DELETE FROM outbound");
    return finish(out, s, alone, bare, wf_reader_end(r, begun, rc, err), err);
}
