// SPDX-License-Identifier: Apache-2.0
#include "query/search/search_prune.h"

#include "state/core/events/event_archive.h"
#include "state/core/db/rows.h"

static void prune_block(struct wf_db *index, struct wf_db *state, int64_t first)
{
    int64_t indexed[WF_BLOCK_SLOTS];
    sqlite3_stmt *q = wf_db_query(index, "SELECT rowid FROM words WHERE rowid >= ? AND rowid < ?",
                                  "ii", first, first + WF_BLOCK_SLOTS);
    size_t n = wf_rows_numbers(index, q, indexed, WF_BLOCK_SLOTS);

    for (size_t i = 0; i < n; i++)
        if (!wf_db_int(state, 0, "SELECT 1 FROM events WHERE seq = ?", "i", indexed[i]))
            wf_db_run(index, "DELETE FROM words WHERE rowid = ?", "i", indexed[i]);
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
    bool more = wf_archive_next_change(state, &version, &first);
    while (more && !index->broken) {
        prune_block(index, state, first);
        wf_db_run(index, "REPLACE INTO pruned VALUES(1, ?)", "i", version);
        more = wf_archive_next_change(state, &version, &first);
        if (limit->over(limit->ctx))
            break;
    }
    wf_db_exec(index, state->broken ? "ROLLBACK" : "COMMIT");
    return !more;
}
