// SPDX-License-Identifier: Apache-2.0
#include "state/core/events/events.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/assert.h"
#include "base/memory.h"
#include "proto/names.h"
#include "proto/time.h"
#include "proto/wire.h"
#include "state/core/allowance.h"
#include "state/core/hooks.h"
#include "state/core/private_texts.h"

Wf__Event *wf_event_new(struct wf_op *op, int what, const char *fmt, ...)
{
    Wf__Event *e = WF_NEW(op->arena, Wf__Event, wf__event__init);
    char text[1024];
    const char *whole = text;
    va_list ap;

    va_start(ap, fmt);
    if (strcmp(fmt, "%s") == 0) // all events of alerts, for which formatting would be slow
        whole = va_arg(ap, const char *);
    else
        vsnprintf(text, sizeof text, fmt, ap);
    va_end(ap);
    e->what_case = (Wf__Event__WhatCase)what;
    e->text = wf_arena_cut(op->arena, whole ? whole : "(null)", sizeof text - 1);
    return e;
}

// OR FAIL, since any failure rolls the whole entry back. SQLite then keeps no copies of pages for
// taking back half a statement.
#define INSERT "INSERT OR FAIL INTO events VALUES"
#define MARKS  "(?, ?, ?, ?, ?, ?)"
#define TYPES  "iniibb"
#define ROW(i)                                                                                     \
    r[i].seq, r[i].incident, r[i].at, r[i].kind, s->canonical.data + r[i].begin, r[i].len,         \
        r[i].hash, sizeof r[i].hash

static void write_held(void *state, unsigned n)
{
    struct wf_state *s = state;
    const struct wf_event_row *r = s->held;

    _Static_assert(WF_HELD_EVENTS == 8, "the statement has eight rows");
    if (n == WF_HELD_EVENTS)
        wf_db_run(&s->db,
                  INSERT MARKS "," MARKS "," MARKS "," MARKS "," MARKS "," MARKS "," MARKS
                               "," MARKS,
                  TYPES TYPES TYPES TYPES TYPES TYPES TYPES TYPES, ROW(0), ROW(1), ROW(2), ROW(3),
                  ROW(4), ROW(5), ROW(6), ROW(7));
    else
        for (unsigned i = 0; i < n; i++)
            wf_db_run(&s->db, INSERT MARKS, TYPES, ROW(i));
}

void wf_events_hold_back(struct wf_state *s)
{
    wf_db_hold_back(&s->db, "events", write_held, s);
}

static void chain(struct wf_op *op, uint64_t incident, const Wf__Event *e)
{
    struct wf_state *s = op->s;
    bool of_pager = incident == 0 && e->what_case == WF__EVENT__WHAT_PAGER;

    if (s->db.held.n == 0)
        wf_buf_reset(&s->canonical);
    size_t begin = s->canonical.len;
    if (wf_wire_pack(&s->canonical, &e->base) != WF_OK) // a command is shorter than its limit
        wf_out_of_memory("an event");
    const uint8_t *bytes = s->canonical.data + begin;
    size_t len = s->canonical.len - begin;
    wf_hash_pair(s->meta.head, WF_HASH_SIZE, bytes, len, s->meta.head);
    struct wf_event_row *r = &s->held[s->db.held.n++];
    *r = (struct wf_event_row){.seq = (int64_t)e->seq,
                               .incident = of_pager ? -1 : (int64_t)incident,
                               .at = op->time,
                               .kind = e->what_case,
                               .begin = begin,
                               .len = len};
    memcpy(r->hash, s->meta.head, WF_HASH_SIZE);
    if (s->db.held.n == WF_HELD_EVENTS || s->canonical.len >= WF_HELD_BYTES ||
        sqlite3_get_autocommit(s->db.conn))
        wf_db_write_held(&s->db);
    wf_allowance_spend(op, len);
}

uint64_t wf_event_append(struct wf_op *op, uint64_t incident, Wf__Event *e)
{
    Google__Protobuf__Timestamp at;
    char id[WF_ID_SIZE];

    WF_ASSERT(e->what_case != 0 && e->hash.len == 0);
    WF_ASSERT(incident <= op->s->meta.incidents || op->s->alone);
    wf_timestamp_init(&at, op->time);
    e->seq = ++op->s->meta.last_seq;
    e->incident_id = incident != 0 ? wf_id_text("INC-", incident, id) : "";
    e->at = &at;
    e->actor = (Wf__Actor *)op->actor;
    // A client may derive the ID from its text.
    e->request_id = op->private_incident != 0 ? "" : op->cmd->request_id;
    e->via = op->via;
    if (incident == 0 &&
        (e->what_case != WF__EVENT__WHAT_PAGER || e->pager->action == WF__PAGER_ACTION__RETENTION))
        e->change_reason = op->cmd->change_reason;
    e->no_quorum = incident != 0 ? op->no_quorum : NULL;
    if (incident != 0)
        op->s->hooks->drill_mark(op, incident, e);
    chain(op, incident, e);
    if (incident != 0)
        op->s->hooks->chat_announce(op, incident, e);
    op->s->hooks->outbound_event(op, e);
    op->s->hooks->requests_follow_event(op, incident, e);
    op->s->hooks->no_steps_event(op, e);
    op->result.seq = e->seq;
    return e->seq;
}

static Wf__Event *read_archived(struct wf_archive_cursor *archive, struct wf_arena *a, uint64_t seq)
{
    const struct wf_event_slot *slot = wf_archive_get(archive, seq);

    if (!slot)
        return NULL;
    Wf__Event *e =
        wf_arena_unpack(a, &wf__event__descriptor, slot->canonical.len, slot->canonical.data);
    if (e)
        e->hash = (ProtobufCBinaryData){WF_HASH_SIZE, wf_arena_copy(a, slot->hash, WF_HASH_SIZE)};
    return e;
}

Wf__Event *wf_event_read_with(struct wf_archive_cursor *archive, struct wf_arena *a, uint64_t seq)
{
    struct wf_db *db = archive->db;
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT canonical, hash, corrected_by FROM events LEFT JOIN corrections"
                    " USING(seq) WHERE seq = ?",
                    "i", (int64_t)seq);

    if (!wf_db_next(db, q))
        return read_archived(archive, a, seq);
    Wf__Event *e = wf_arena_unpack(a, &wf__event__descriptor, (size_t)sqlite3_column_bytes(q, 0),
                                   sqlite3_column_blob(q, 0));
    if (e) {
        e->hash.len = (size_t)sqlite3_column_bytes(q, 1);
        e->hash.data = wf_arena_copy(a, sqlite3_column_blob(q, 1), e->hash.len);
        e->corrected_by = (uint64_t)sqlite3_column_int64(q, 2);
    }
    wf_db_done(q);
    return e;
}

Wf__Event *wf_event_read(struct wf_db *db, struct wf_arena *a, uint64_t seq)
{
    struct wf_archive_cursor archive = {.db = db};
    Wf__Event *e = wf_event_read_with(&archive, a, seq);

    wf_archive_close(&archive);
    return e;
}

void wf_events_page(struct wf_db *db, struct wf_arena *a, int64_t after, int64_t before,
                    bool newest_first, struct wf_page *page, Wf__Event **out)
{
    struct wf_archive_cursor archive = {.db = db};
    int64_t newest = wf_db_int(db, 0, "SELECT max(seq) FROM events", "");
    int64_t last = before <= newest ? before - 1 : newest;

    for (int64_t i = 0; after + i < last; i++) {
        int64_t seq = newest_first ? last - i : after + 1 + i;
        Wf__Event *e = wf_event_read_with(&archive, a, (uint64_t)seq);
        if (!e || !wf_page_take(page, &e->base, seq))
            break;
        out[i] = e;
    }
    wf_archive_close(&archive);
}

void wf_event_newest(struct wf_db *db, uint64_t incident, uint64_t *seq, wf_unix_ms *at)
{
    *seq = 0;
    *at = 0;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT seq, at FROM events WHERE incident = ? ORDER BY seq DESC LIMIT 1",
                    "i", (int64_t)incident);
    if (wf_db_next(db, q)) {
        *seq = (uint64_t)sqlite3_column_int64(q, 0);
        *at = sqlite3_column_int64(q, 1);
        wf_db_done(q);
    }
}

const char *wf_event_line(const Wf__Event *e)
{
    if (e->announcement[0] != '\0')
        return e->announcement;
    if (e->what_case == WF__EVENT__WHAT_NOTE && e->text[0] == '\0')
        return e->note->text;
    return e->text;
}

Wf__TimelineLine *wf_event_timeline_line(struct wf_arena *a, const Wf__Event *e)
{
    Wf__TimelineLine *l = WF_NEW(a, Wf__TimelineLine, wf__timeline_line__init);

    l->seq = e->seq;
    l->at = e->no_quorum ? e->no_quorum->accepted_at : e->at;
    if (e->what_case == WF__EVENT__WHAT_NOTE && e->note->written_at)
        l->at = e->note->written_at;
    if (e->what_case == WF__EVENT__WHAT_NOTE && e->note->happened_at)
        l->at = e->note->happened_at;
    l->actor = e->actor ? e->actor->name : l->actor;
    l->text = wf_event_line(e);
    l->corrected_by = e->corrected_by;
    return l;
}
