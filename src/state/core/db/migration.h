// SPDX-License-Identifier: Apache-2.0
// Runs the SQL steps between schema versions, and tells whether a file has the tables that those
// steps produce. A step may use any statement, including ALTER TABLE and DROP INDEX.
#ifndef WF_STATE_MIGRATION_H
#define WF_STATE_MIGRATION_H

#include "base/hash.h"
#include "state/core/db/db.h"

enum { WF_STEP_STATEMENTS = 160 };

// The statements that raise a file by one version; unused entries are NULL.
typedef const char *const wf_migration_step[WF_STEP_STATEMENTS];

// Runs steps[from] to steps[to - 1]. Failures are kept in db.
void wf_migration_run(struct wf_db *db, wf_migration_step *steps, int from, int to);

// Hashes the definitions of all tables, indexes, views and triggers. Failures are kept in db.
void wf_migration_fingerprint(struct wf_db *db, uint8_t out[WF_HASH_SIZE]);

// Returns the fingerprint of a database that is built in memory from the first `version` steps.
int wf_migration_expected(wf_migration_step *steps, int version, uint8_t out[WF_HASH_SIZE],
                          struct wf_err *err);

#endif
