// SPDX-License-Identifier: Apache-2.0
// Joins a person's urgent pages into interruptions. The pages are in the table `urgent_pages`
// (state/paging/delivery/notified.h); those from before schema 4 are the steps in the event log.
#ifndef WF_STATE_INTERRUPTIONS_H
#define WF_STATE_INTERRUPTIONS_H

#include "state/reports/duty.h"
#include "state/reports/tally.h"

// Returns the time before which the tables of the past have nothing: that of the migration to schema
// 4, or now if it is still to come. 0 for a cluster that began with schema 4.
wf_unix_ms wf_interruptions_kept_since(struct wf_db *db, wf_unix_ms now);

// Both need wf_duty_count() first, and a tally that has counted nothing.
// Adds each person's interruptions and wake-ups to their figures.
int wf_interruptions_count(struct wf_duty *d, struct wf_tally *t, struct wf_err *err);
// Answers the request, whose user is d->user.
int wf_interruptions_list(struct wf_duty *d, struct wf_tally *t,
                          const Wf__ListInterruptionsRequest *q, ProtobufCMessage **out,
                          struct wf_err *err);

#endif
