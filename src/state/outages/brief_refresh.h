// SPDX-License-Identifier: Apache-2.0
// Edits the messages in chat that say what is broken, recovered and unknown, when that changes without an event of the
// incident. These functions do nothing before schema 10.
#ifndef WF_STATE_OUTAGES_BRIEF_REFRESH_H
#define WF_STATE_OUTAGES_BRIEF_REFRESH_H

#include "state/core/alert_row.h"

// The alert has just been resolved.
void wf_briefs_alert_ended(struct wf_op *op, const struct wf_alert *a);
// A source has gone silent, or has returned.
void wf_briefs_source_changed(struct wf_op *op);
// WF_DUE_BRIEF. id is "INC-4", a cause's number, or "" for the newest open incidents.
void wf_brief_fall_due(struct wf_op *op, const char *id);

#endif
