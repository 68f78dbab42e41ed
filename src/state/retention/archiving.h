// SPDX-License-Identifier: Apache-2.0
// Decides which events move to the archive (state/core/events/event_archive.h), if an admin has set a period.
//
// - An alert's events move that many days after it was resolved. Events of other notifications, such
//   as tests, move at that age. All other events, and the newest event, stay live.
// - A sweep starts daily and when the setting changes. It writes at most four blocks per tick.
#ifndef WF_STATE_ARCHIVING_H
#define WF_STATE_ARCHIVING_H

#include "state/core/machine.h"

void wf_archiving_set(struct wf_op *op, const Wf__SetEventArchiveRequest *r);
void wf_archiving_sweep(struct wf_op *op, const char *id);

// NULL if archiving is off and the archive is empty.
Wf__EventArchive *wf_archiving_status(struct wf_db *db, struct wf_arena *a);

#endif
