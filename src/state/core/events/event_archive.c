// SPDX-License-Identifier: Apache-2.0
#include "state/core/events/event_archive.h"

#include <inttypes.h>
#include <stdlib.h>

#include "base/memory.h"
#include "base/version.h"
#include "state/core/db/schema.h"

struct wf_archive_block {
    int64_t id;
    bool changed;
    struct wf_archive_size stored; // its part of the totals
    void *memory;
    struct wf_event_slot slots[WF_BLOCK_SLOTS];
};

bool wf_archive_exists(struct wf_db *db)
{
    return wf_schema_version(db) >= WF_SCHEMA_3;
}

static struct wf_archive_size measure(const struct wf_archive_block *block, size_t compressed)
{
    struct wf_archive_size size = {.bytes = (int64_t)compressed};

    for (size_t i = 0; i < WF_BLOCK_SLOTS; i++) {
        if (block->slots[i].canonical.len == 0)
            continue;
        size.events++;
        size.original_bytes += (int64_t)block->slots[i].canonical.len + WF_HASH_SIZE;
    }
    return size;
}

static struct wf_archive_block *load(struct wf_db *db, int64_t id)
{
    struct wf_archive_block *block = wf_need(calloc(1, sizeof *block), "archived events");

    block->id = id;
    if (!wf_archive_exists(db))
        return block;
    sqlite3_stmt *q = wf_db_query(db, "SELECT data FROM event_archive WHERE id = ?", "i", id);
    if (!wf_db_next(db, q))
        return block;
    struct wf_bytes data = {sqlite3_column_blob(q, 0), (size_t)sqlite3_column_bytes(q, 0)};
    block->memory = wf_event_block_decode(data, block->slots);
    block->stored = measure(block, data.len);
    wf_db_done(q);
    if (!block->memory) {
        db->broken = true;
        wf_fail_reason(&db->fault, WF_DATA_LOSS, WF_WHY_STATE_DAMAGED,
                       "block %" PRId64 " of the event archive is damaged", id);
    }
    return block;
}

static void store(struct wf_db *db, const struct wf_archive_block *block)
{
    WF_SCOPED_BUF(data, (size_t)2 * WF_BLOCK_SLOTS * WF_BLOCK_EVENT_MAX);

    wf_event_block_encode(block->slots, &data);
    struct wf_archive_size size = measure(block, data.len);
    int64_t version = wf_db_int(db, 0, "SELECT max(version) FROM event_archive", "") + 1;
    wf_db_run(db, "REPLACE INTO event_archive VALUES(?, ?, ?)", "iib", block->id, version,
              data.data, data.len);
    wf_db_run(db,
              "INSERT INTO event_archive_totals VALUES(1, ?1, ?2, ?3) ON CONFLICT DO UPDATE SET"
              " events = events + ?1, original_bytes = original_bytes + ?2, bytes = bytes + ?3",
              "iii", size.events - block->stored.events,
              size.original_bytes - block->stored.original_bytes, size.bytes - block->stored.bytes);
}

void wf_archive_close(struct wf_archive_cursor *cursor)
{
    if (!cursor->block)
        return;
    if (cursor->block->changed)
        store(cursor->db, cursor->block);
    free(cursor->block->memory);
    free(cursor->block);
    cursor->block = NULL;
}

static struct wf_event_slot *seek(struct wf_archive_cursor *cursor, uint64_t seq)
{
    int64_t id = (int64_t)(seq / WF_BLOCK_SLOTS);

    if (!cursor->block || cursor->block->id != id) {
        wf_archive_close(cursor);
        cursor->block = load(cursor->db, id);
    }
    return &cursor->block->slots[seq % WF_BLOCK_SLOTS];
}

const struct wf_event_slot *wf_archive_get(struct wf_archive_cursor *cursor, uint64_t seq)
{
    const struct wf_event_slot *slot = seek(cursor, seq);

    return slot->canonical.len > 0 ? slot : NULL;
}

void wf_archive_put(struct wf_archive_cursor *cursor, uint64_t seq,
                    const struct wf_event_slot *event)
{
    *seek(cursor, seq) = *event;
    cursor->block->changed = true;
}

struct wf_archive_size wf_archive_totals(struct wf_db *db)
{
    struct wf_archive_size size = {0};

    if (!wf_archive_exists(db))
        return size;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT events, original_bytes, bytes FROM event_archive_totals WHERE id = 1", "");
    if (wf_db_next(db, q)) {
        size.events = sqlite3_column_int64(q, 0);
        size.original_bytes = sqlite3_column_int64(q, 1);
        size.bytes = sqlite3_column_int64(q, 2);
        wf_db_done(q);
    }
    return size;
}

bool wf_archive_next_change(struct wf_db *db, int64_t *version, int64_t *first_seq)
{
    if (!wf_archive_exists(db))
        return false;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT version, id * ? FROM event_archive WHERE version > ? ORDER BY version LIMIT 1",
        "ii", (int64_t)WF_BLOCK_SLOTS, *version);
    if (!wf_db_next(db, q))
        return false;
    *version = sqlite3_column_int64(q, 0);
    *first_seq = sqlite3_column_int64(q, 1);
    wf_db_done(q);
    return true;
}
