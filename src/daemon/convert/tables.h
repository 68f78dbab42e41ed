// SPDX-License-Identifier: Apache-2.0
// Fills a new state database from the tables of release ed3c0644.
#ifndef WF_CONVERT_TABLES_H
#define WF_CONVERT_TABLES_H

#include "daemon/convert/convert.h"
#include "state/core/db/db.h"

// db is a new, empty state with the old state attached as "old". The result has schema version 2,
// whose tables never change; the cluster migrates further when it starts. Verifies the old hash
// chain, and returns WF_DATA_LOSS if it is broken. Sets the totals and the old head in report.
int wf_convert_tables(struct wf_db *db, struct wf_convert_report *report, struct wf_err *err);

#endif
