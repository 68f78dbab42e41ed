// SPDX-License-Identifier: Apache-2.0
// Takes what a query finds into an arena. The query has ended afterwards, so the caller may change
// the table while it goes through the result.
#ifndef WF_STATE_ROWS_H
#define WF_STATE_ROWS_H

#include "state/core/db/marks.h"
#include "state/core/machine.h"

// Unpacks column 0 of the present row. A damaged message is a failure of db, and NULL.
void *wf_row_doc(struct wf_db *db, struct wf_arena *a, const ProtobufCMessageDescriptor *d,
                 sqlite3_stmt *q);

// The same for the first row of a query that has just begun; NULL: there is none.
void *wf_rows_doc(struct wf_db *db, struct wf_arena *a, const ProtobufCMessageDescriptor *d,
                  sqlite3_stmt *q);

// Returns column 0 of the first row as text; NULL: there is none.
const char *wf_rows_text(struct wf_db *db, struct wf_arena *a, sqlite3_stmt *q);

// Writes column 0 of the first max rows as numbers, and returns how many there are.
size_t wf_rows_numbers(struct wf_db *db, sqlite3_stmt *q, int64_t *out, size_t max);

// Packs a message for a row.
struct wf_bytes wf_row_pack(struct wf_arena *a, const ProtobufCMessage *m);

// Returns the number in "INC-42"; 0 for other texts.
uint64_t wf_incident_number(const char *id);

bool wf_liveness_is_down(struct wf_db *db, const char *name);

#endif
