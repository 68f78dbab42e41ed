// SPDX-License-Identifier: Apache-2.0
#include "query/search/search_prune.h"

#include "base/limits/api.h"
#include "state/core/events/event_archive.h"
#include "state/core/db/rows.h"
#include "query/search/search_words.h"

// Only events without an incident are archived.
static void prune_block(struct wf_db *index, struct wf_db *state, int64_t first)
{
    struct wf_archive_cursor archive = {.db = state};
    int64_t indexed[WF_BLOCK_SLOTS];
    sqlite3_stmt *q = wf_db_query(index, "SELECT id FROM words_docsize WHERE id >= ? AND id < ?",
                                  "ii", first, first + WF_BLOCK_SLOTS);
    size_t n = wf_rows_numbers(index, q, indexed, WF_BLOCK_SLOTS);

    WF_SCOPED_BUF(text, WF_MESSAGE_MAX);
    for (size_t i = 0; i < n; i++) {
        const struct wf_event_slot *slot = wf_archive_get(&archive, (uint64_t)indexed[i]);
        Wf__Event *e =
            slot ? wf__event__unpack(NULL, slot->canonical.len, slot->canonical.data) : NULL;
        if (e)
            wf_search_words_remove(index, e, 0, &text);
        wf__event__free_unpacked(e, NULL);
    }
    wf_archive_close(&archive);
}

// FTS5 records a deletion by adding entries, and frees the space only when it merges its segments. A negative page
// count starts a merge of all segments. Later writes continue it if the limit is over first.
static void merge_segments(struct wf_db *index, const struct wf_state_limit *limit)
{
    enum { PAGES = 64 };
    int64_t pages = -PAGES, changes;

    do {
        changes = sqlite3_total_changes64(index->conn);
        wf_db_run(index, "INSERT INTO words(words, rank) VALUES('merge', ?)", "i", pages);
        pages = PAGES;
    } while (sqlite3_total_changes64(index->conn) - changes > 1 && !limit->over(limit->ctx));
}

bool wf_search_prune(struct wf_db *index, struct wf_db *state, const struct wf_state_limit *limit)
{
    int64_t first;

    if (wf_archive_totals(state).events == 0)
        return true;
    wf_db_exec(index, "BEGIN IMMEDIATE");
    wf_db_exec(index, "CREATE TABLE IF NOT EXISTS pruned(id INTEGER PRIMARY KEY,"
                      " version INTEGER NOT NULL) STRICT");
    int64_t version = wf_db_int(index, 0, "SELECT version FROM pruned WHERE id = 1", "");
    bool more = wf_archive_next_change(state, &version, &first), pruned = more;
    while (more && !index->broken) {
        prune_block(index, state, first);
        wf_db_run(index, "REPLACE INTO pruned VALUES(1, ?)", "i", version);
        more = wf_archive_next_change(state, &version, &first);
        if (limit->over(limit->ctx))
            break;
    }
    wf_db_exec(index, state->broken ? "ROLLBACK" : "COMMIT");
    if (pruned && !more)
        merge_segments(index, limit);
    return !more;
}
