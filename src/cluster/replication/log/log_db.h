// SPDX-License-Identifier: Apache-2.0
// The file log.db: records, term and vote, manifest and identity, in SQLite. All functions are
// synchronous. The store above (log_store_sqlite.h) calls them on its log thread. One thread at a
// time.
//
// The table meta holds everything except the records, and a hash for each value. `base` names the
// last record that is not kept, and the hash that the first kept record follows. Rows at or below
// base are garbage, which wf_log_db_sweep() removes piece by piece.
//
// Write between begin and commit. If a function fails, the file stays as of the last commit, and
// the caller must not write again.
#ifndef WF_REPLICATION_LOG_DB_H
#define WF_REPLICATION_LOG_DB_H

#include <sqlite3.h>
#include <stdbool.h>

#include "base/buf.h"
#include "cluster/replication/log/log_mark.h"
#include "cluster/replication/log/log_store.h"

// Increase this when older programs can no longer read the format.
enum { WF_LOG_FORMAT = 1 };

enum wf_log_stmt { // prepared statements
    WF_SQL_BEGIN,
    WF_SQL_COMMIT,
    WF_SQL_ROLLBACK,
    WF_SQL_META_GET,
    WF_SQL_META_SET,
    WF_SQL_INSERT,
    WF_SQL_HASH,
    WF_SQL_PIECE,
    WF_SQL_DROP_FROM,
    WF_SQL_GARBAGE,
    WF_SQL_SWEEP,
    WF_SQL_COUNT_,
};

struct wf_log_base {
    uint64_t generation;        // see struct wf_mark
    uint64_t index, term;       // of the last record that is not kept; 0: none
    uint8_t hash[WF_HASH_SIZE]; // the hash that record index + 1 follows
};

struct wf_log_db {
    sqlite3 *sql;
    sqlite3_stmt *stmt[WF_SQL_COUNT_];
    struct wf_mark_file mark;
    int wal_frames; // frames in the write-ahead log since the last checkpoint
    bool swept;     // no garbage rows are left

    struct wf_node_identity identity;
    uint64_t term, vote;
    struct wf_log_base base;
    struct wf_manifest manifest; // its bytes are in manifest_bytes
    struct wf_buf manifest_bytes;
    bool lost;   // the log cannot be trusted, and takes no write: see wf_log_db_load()
    bool broken; // set by the caller after a failed write: closing then writes nothing more
    char lost_why[400];
    bool loaded;
    uint64_t last_index; // last_index and last_hash are valid if loaded is true
    uint8_t last_hash[WF_HASH_SIZE];
    struct wf_mark marked; // the mark as last written
    char dir[4000];
};

// Makes dir/log.db for this identity. The file is either complete and durable, or not there. told
// may be NULL (see struct wf_log_store). Returns WF_ALREADY_EXISTS if there is a log.db.
int wf_log_db_create(const char *dir, const struct wf_node_identity *id,
                     const struct wf_membership *told, struct wf_err *err);

// Opens dir/log.db and reads its meta values. Returns WF_NOT_FOUND if there is none,
// WF_FAILED_PRECONDITION with reason NEWER_FORMAT for a newer format, and WF_DATA_LOSS if the
// damage hides whose log it is. Lesser damage sets db->lost.
int wf_log_db_open(struct wf_log_db *db, const char *dir, struct wf_err *err);

// Checkpoints and closes the file. A failed checkpoint does no harm: the write-ahead log still has
// all data.
void wf_log_db_close(struct wf_log_db *db);

// Checks the file's structure and the whole hash chain, and passes every record to each, which may
// be NULL. Sets last_index and last_hash. Returns WF_DATA_LOSS if a durable record is unreadable or
// breaks the chain, or if the mark proves that the end of the log is missing. It then sets db->lost
// and does not change the file.
int wf_log_db_load(struct wf_log_db *db,
                   int (*each)(void *arg, uint64_t index, const struct wf_record *record),
                   void *arg, struct wf_err *err);

// Fills a piece (log_store.h). Checks each record's hash, and that it follows the one before it.
// Returns WF_DATA_LOSS and sets db->lost if one does not. Requires wf_log_db_load().
int wf_log_db_read(struct wf_log_db *db, struct wf_log_piece *piece, struct wf_err *err);

int wf_log_db_begin(struct wf_log_db *db, struct wf_err *err);
// Commits. The transaction is durable on return. Then updates the mark.
int wf_log_db_commit(struct wf_log_db *db, struct wf_err *err);
void wf_log_db_rollback(struct wf_log_db *db);

// Call these inside a transaction. Append requires wf_log_db_load(); the new record's index is
// last_index + 1.
int wf_log_db_append(struct wf_log_db *db, const struct wf_record *record, struct wf_err *err);
int wf_log_db_truncate(struct wf_log_db *db, uint64_t index, struct wf_err *err);
int wf_log_db_snapshot(struct wf_log_db *db, const struct wf_manifest *manifest,
                       uint64_t first_kept, struct wf_err *err);
int wf_log_db_set_vote(struct wf_log_db *db, uint64_t term, uint64_t vote, struct wf_err *err);
int wf_log_db_set_identity(struct wf_log_db *db, const struct wf_node_identity *id,
                           struct wf_err *err);

// Reads a value of the store above by its key. *found is false if there is none.
int wf_log_db_get(struct wf_log_db *db, const char *key, struct wf_buf *out, bool *found,
                  struct wf_err *err);
int wf_log_db_set(struct wf_log_db *db, const char *key, struct wf_bytes value, struct wf_err *err);

// Removes about max_bytes of garbage rows in a transaction of its own. Sets swept when none is
// left.
int wf_log_db_sweep(struct wf_log_db *db, size_t max_bytes, struct wf_err *err);

// Moves the content of the write-ahead log into the main file, so that the write-ahead log starts
// over.
int wf_log_db_checkpoint(struct wf_log_db *db, struct wf_err *err);

// Rewrites the file in one transaction and empties the write-ahead log, so that nothing is left of
// dropped records. Requires swept. Appends wait meanwhile, so *done is false and nothing happens
// if more than WF_LOG_VACUUM_MAX bytes are in use, or if the disk is nearly full.
enum { WF_LOG_VACUUM_MAX = 16 * 1024 * 1024 };
int wf_log_db_vacuum(struct wf_log_db *db, bool *done, struct wf_err *err);

#endif
