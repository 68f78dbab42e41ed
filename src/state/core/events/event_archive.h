// SPDX-License-Identifier: Apache-2.0
// The event archive: compressed blocks of old paging events, in the state's own database. Each event
// is either live (a row of `events`) or archived, and moves within one transaction.
//
// Every node compresses for itself. Compressed bytes and sizes may differ between nodes, so they must
// not affect any decision, event or result of the state machine.
#ifndef WF_STATE_EVENT_ARCHIVE_H
#define WF_STATE_EVENT_ARCHIVE_H

#include "state/core/db/db.h"
#include "state/core/events/event_block.h"

struct wf_archive_size {
    int64_t events, original_bytes, bytes;
};

// Keeps the last used block decompressed. Valid within one transaction.
struct wf_archive_cursor {
    struct wf_db *db;
    struct wf_archive_block *block;
};

// Stores the changes of wf_archive_put(), and frees the block.
void wf_archive_close(struct wf_archive_cursor *cursor);

// Returns an archived event, which is valid until the cursor's next use, or NULL. A damaged block is
// a failure of the database.
const struct wf_event_slot *wf_archive_get(struct wf_archive_cursor *cursor, uint64_t seq);

// Adds or replaces an event; empty bytes remove it. They must stay valid until the cursor is closed.
void wf_archive_put(struct wf_archive_cursor *cursor, uint64_t seq,
                    const struct wf_event_slot *event);

// False before schema 3.
bool wf_archive_exists(struct wf_db *db);
struct wf_archive_size wf_archive_totals(struct wf_db *db);

// Each write of a block has a higher version. Finds the next block that was written after *version,
// and sets *version and the seq of its first slot. False if there is none.
bool wf_archive_next_change(struct wf_db *db, int64_t *version, int64_t *first_seq);

#endif
