// SPDX-License-Identifier: Apache-2.0
#include "state/core/events/event_store.h"

#include <inttypes.h>
#include <string.h>

#include "proto/event_chain.h"
#include "state/core/events/event_archive.h"

static void damaged(struct wf_db *db, uint64_t seq)
{
    db->broken = true;
    wf_fail_reason(&db->fault, WF_DATA_LOSS, WF_WHY_STATE_DAMAGED, "event %" PRIu64 " is damaged",
                   seq);
}

static struct wf_stored_event live_event(struct wf_db *db, sqlite3_stmt *q, uint64_t seq,
                                         bool whole)
{
    struct wf_stored_event e = {
        .seq = seq,
        .at = sqlite3_column_int64(q, 1),
        .canonical = {sqlite3_column_blob(q, 2), (size_t)sqlite3_column_bytes(q, 2)}};

    if (!whole)
        return e;
    e.incident = sqlite3_column_int64(q, 3);
    e.kind = sqlite3_column_int64(q, 4);
    e.hash = sqlite3_column_blob(q, 5);
    if (sqlite3_column_bytes(q, 5) != WF_HASH_SIZE)
        damaged(db, e.seq);
    return e;
}

static struct wf_stored_event archived_event(uint64_t seq, const struct wf_event_slot *slot)
{
    return (struct wf_stored_event){.seq = seq,
                                    .at = wf_event_header(slot->canonical).at,
                                    .kind = WF__EVENT__WHAT_PAGER,
                                    .canonical = slot->canonical,
                                    .hash = slot->hash};
}

// The newest event is always live, so every archived event lies in a gap before a live row. The open
// query keeps both tables at one snapshot.
static void scan(struct wf_db *db, bool whole, uint64_t after_seq, uint64_t max,
                 bool (*each)(void *ctx, const struct wf_stored_event *e), void *ctx)
{
    struct wf_archive_cursor archive = {.db = db};

    if (after_seq >= INT64_MAX || max == 0)
        return;
    sqlite3_stmt *q = wf_db_query(
        db,
        whole ? "SELECT seq, at, canonical, incident, kind, hash FROM events WHERE seq > ?"
                " ORDER BY seq"
              : "SELECT seq, at, canonical FROM events WHERE seq > ? ORDER BY seq",
        "i", (int64_t)after_seq);
    uint64_t next = after_seq + 1;
    for (bool has_row = wf_db_next(db, q); has_row;) {
        uint64_t live = (uint64_t)sqlite3_column_int64(q, 0);
        const struct wf_event_slot *slot = next < live ? wf_archive_get(&archive, next) : NULL;
        struct wf_stored_event e =
            slot ? archived_event(next, slot) : live_event(db, q, live, whole);
        if (db->broken || !each(ctx, &e) || --max == 0)
            break;
        next = e.seq + 1;
        has_row = slot || wf_db_next(db, q);
    }
    wf_db_done(q);
    wf_archive_close(&archive);
}

void wf_events_scan(struct wf_db *db, uint64_t after_seq, uint64_t max,
                    bool (*each)(void *ctx, const struct wf_stored_event *e), void *ctx)
{
    scan(db, true, after_seq, max, each, ctx);
}

void wf_events_skim(struct wf_db *db, uint64_t after_seq, uint64_t max,
                    bool (*each)(void *ctx, const struct wf_stored_event *e), void *ctx)
{
    scan(db, false, after_seq, max, each, ctx);
}

Wf__Event *wf_stored_event_unpack(struct wf_db *db, struct wf_arena *a,
                                  const struct wf_stored_event *stored)
{
    Wf__Event *e =
        wf_arena_unpack(a, &wf__event__descriptor, stored->canonical.len, stored->canonical.data);

    if (!e)
        damaged(db, stored->seq);
    return e;
}

struct lookup {
    uint64_t seq;
    wf_unix_ms at;
    uint8_t hash[WF_HASH_SIZE];
};

static bool keep(void *ctx, const struct wf_stored_event *e)
{
    struct lookup *found = ctx;

    found->seq = e->seq;
    found->at = e->at;
    memcpy(found->hash, e->hash, WF_HASH_SIZE);
    return false;
}

static bool look_up(struct wf_db *db, uint64_t seq, struct lookup *found)
{
    *found = (struct lookup){0};
    if (seq == 0)
        return false;
    wf_events_scan(db, seq - 1, 1, keep, found);
    return found->seq == seq;
}

bool wf_event_hash(struct wf_db *db, uint64_t seq, uint8_t out[WF_HASH_SIZE])
{
    struct lookup found;

    if (!look_up(db, seq, &found))
        return false;
    memcpy(out, found.hash, WF_HASH_SIZE);
    return true;
}

wf_unix_ms wf_event_time(struct wf_db *db, uint64_t seq)
{
    struct lookup found;

    return look_up(db, seq, &found) ? found.at : INT64_MAX;
}
