// SPDX-License-Identifier: Apache-2.0
// The functions that the files of log_db.h share: log_db.c (statements, records), log_meta.c
// (values), log_file.c (opening, creating, setting aside). No other file includes this header.
#ifndef WF_REPLICATION_LOG_DB_PRIVATE_H
#define WF_REPLICATION_LOG_DB_PRIVATE_H

#include "cluster/replication/log/log_db.h"

enum { WF_MANIFEST_MAX = 1024 * 1024 };

// Fills err from the connection's last error. what is "cannot write" or similar. Returns the code.
int wf_log_db_fail(const struct wf_log_db *db, struct wf_err *err, const char *what);

// Marks the log as lost: it cannot be trusted. The first reason is kept.
void wf_log_db_lose(struct wf_log_db *db, const char *why);

// Prepares all statements.
int wf_log_db_prepare(struct wf_log_db *db, struct wf_err *err);
// Returns a prepared statement, which must be idle.
sqlite3_stmt *wf_log_db_use(struct wf_log_db *db, enum wf_log_stmt which);
// Runs a statement that returns no rows, and resets it.
int wf_log_db_run(struct wf_log_db *db, sqlite3_stmt *s, const char *what, struct wf_err *err);
int wf_log_db_exec(struct wf_log_db *db, const char *sql, const char *what, struct wf_err *err);

// Call these inside a transaction. They store the value and then copy it to db.
int wf_log_db_set_base(struct wf_log_db *db, const struct wf_log_base *base, struct wf_err *err);
int wf_log_db_set_manifest(struct wf_log_db *db, const struct wf_manifest *m, struct wf_err *err);

// Reads all values of the meta table. A damaged value makes the log lost. Returns WF_DATA_LOSS if
// the identity is unreadable, or the vote is and there is no mark.
int wf_log_db_read_meta(struct wf_log_db *db, bool have_mark, struct wf_err *err);

#endif
