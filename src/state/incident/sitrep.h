// SPDX-License-Identifier: Apache-2.0
// Situation reports. They are numbered per incident, get a new version with each amendment, and are
// kept for ever. The rules:
//
// - The commander, the scribe or an admin may post and amend. A new report needs an open incident;
//   an old one may be amended after the incident is resolved.
// - All four sections are required, so that no report leaves a question open.
// - Posting sets the time at which the next report is due; amending does not. By default, a report
//   keeps the interval of the previous report.
// - Sections left empty in an amendment stay as they were. An amendment that changes nothing is
//   refused.
#ifndef WF_STATE_SITREP_H
#define WF_STATE_SITREP_H

#include "state/core/machine.h"

// Returns the newest version of a sitrep in the arena, or NULL. number 0 is the newest sitrep.
Wf__Sitrep *wf_sitrep_read(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                           uint32_t number);

// Returns the event of the newest sitrep that is not superseded, or NULL.
Wf__Event *wf_sitrep_current(struct wf_db *db, struct wf_arena *a, uint64_t incident);

// Returns the seconds from the newest sitrep to the next, as its author chose them. 0 if there is no sitrep.
int64_t wf_sitrep_interval_s(struct wf_db *db, struct wf_arena *a, uint64_t incident);

void wf_sitrep_post(struct wf_op *op, const Wf__PostSitrepRequest *r);
void wf_sitrep_amend(struct wf_op *op, const Wf__AmendSitrepRequest *r);

// Checks that the caller is the commander, the scribe or an admin, and that the epoch is right.
bool wf_check_reporter(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch);
// The preconditions of a new sitrep.
bool wf_check_sitrep(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch);

#endif
