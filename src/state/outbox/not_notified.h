// SPDX-License-Identifier: Apache-2.0
// Explains why no message has left for a person. It is computed when an alert is read, from the
// alert's pages and from what waits for a contact method, and so works at every schema version.
#ifndef WF_STATE_NOT_NOTIFIED_H
#define WF_STATE_NOT_NOTIFIED_H

#include "state/core/machine.h"

// Sets PagedPerson.not_notified in an alert that was read from db. Subtracts the people and pages that
// it examines from *budget, and does nothing once that is used up. Start with WF_NOT_NOTIFIED_ROWS.
void wf_not_notified_fill(struct wf_db *db, struct wf_arena *arena, Wf__Alert *m, int *budget);

#endif
