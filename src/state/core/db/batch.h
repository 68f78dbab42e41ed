// SPDX-License-Identifier: Apache-2.0
// Saves statements while one command opens many alerts. It changes no result, so nodes may differ in it.
//
// - New rows are queued, and one statement inserts WF_BATCH_ROWS of them. A table's queue is written before
//   any other statement that names the table, and before a savepoint.
// - What the alerts share is read once. It is forgotten when a statement may write one of its tables.
//
// Outside a batch, rows are inserted at once and nothing is remembered.
#ifndef WF_STATE_DB_BATCH_H
#define WF_STATE_DB_BATCH_H

#include "base/arena.h"
#include "state/core/db/db.h"

enum wf_batch_table {
    WF_TABLE_ALERTS = 1 << 0,
    WF_TABLE_DUE = 1 << 1,
    WF_TABLE_LEDGER = 1 << 2,
    WF_TABLE_MARKS = 1 << 3,
    WF_TABLE_PAGED = 1 << 4,
    WF_TABLE_SHIFTS = 1 << 5,
    WF_TABLE_WAITING = 1 << 6,
    WF_TABLES_ALL = (1 << 7) - 1,
};

// Call both within one transaction of a connection that has wf_db_watch(). Batches do not nest.
void wf_db_batch_begin(struct wf_db *db);
void wf_db_batch_end(struct wf_db *db);

// A statement that inserts one row, and its form for WF_BATCH_ROWS rows. It uses no other table.
struct wf_insert {
    enum wf_batch_table table;
    const char *types, *one, *many;
};
enum { WF_BATCH_ROWS = 16 };
// NOLINTBEGIN(bugprone-macro-parentheses): string literals are joined
#define WF_FOUR_TIMES(row) row "," row "," row "," row
#define WF_INSERT(table, types, head, row, tail)                                                   \
    {                                                                                              \
        table, types, head row tail, head WF_FOUR_TIMES(WF_FOUR_TIMES(row)) tail                   \
    }
// NOLINTEND(bugprone-macro-parentheses)

// Like wf_db_run(), but sqlite3_changes() says nothing about it. insert must be static.
void wf_db_insert(struct wf_db *db, const struct wf_insert *insert, ...);

// Identifies a shared read.
struct wf_shared_key {
    enum {
        WF_SHARED_LAST_ALERT,
        WF_SHARED_OPEN_ALERTS,
        WF_SHARED_ON_CALL,
        WF_SHARED_JOINS,
        WF_SHARED_SOURCES
    } what;
    unsigned tables; // from which it is read
    const char *name;
    int64_t number;
};

struct wf_shared_read {
    bool known; // otherwise the caller reads the value, and sets this
    int64_t number;
    const void *data;
    struct wf_arena *arena; // for data; it lasts until the batch ends
    // Set it after changing the number. It is called once, before the table is next used.
    void (*store)(struct wf_db *db, const char *name, int64_t number);
};

// Returns the place of a shared read, or NULL if there is no batch or no room. wf_db_insert() forgets
// nothing, so its caller must update a value that the new row changes.
struct wf_shared_read *wf_db_shared(struct wf_db *db, const struct wf_shared_key *key);

// For db.c: the tables that a statement names, and the call before a statement of a batch runs.
unsigned wf_db_batch_tables(const char *sql);
void wf_db_batch_before(struct wf_db *db, unsigned tables, bool writes);

#endif
