// SPDX-License-Identifier: Apache-2.0
// The tables of state.db, all STRICT, and the migration from one version to the next.
//
// The version is part of the state. A command of the log (MigrateCommand) raises it, so that every
// node migrates at the same index, and only once the programs of all members know the new version.
// A program can continue with a state of any version that it knows.
//
// An incident is stored in incidents.doc as a packed watchfire.v1.Incident; the other columns are
// for indexes and for people with an sqlite3 shell. Sitreps and status posts are stored in their
// events and found by seq. Times are milliseconds since 1970.
#ifndef WF_STATE_SCHEMA_H
#define WF_STATE_SCHEMA_H

#include "base/result.h"
#include "base/version.h"
#include "state/core/db/db.h"

// Creates the tables of the first version in an empty file. Refuses a file newer than this program
// (FAILED_PRECONDITION).
int wf_schema_prepare(struct wf_db *db, struct wf_err *err);

// Returns the file's version; 0 if the file is empty.
int wf_schema_version(struct wf_db *db);

// Raises the file to a known, higher version, within the current transaction. Failures are kept in
// db.
void wf_schema_raise(struct wf_db *db, int version);

// Checks a file that came over the network. It must have exactly the tables and indexes of a
// version that we know, and nothing that could run by itself (triggers, views); else DATA_LOSS.
int wf_schema_check(struct wf_db *db, struct wf_err *err);

#endif
