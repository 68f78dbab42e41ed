// SPDX-License-Identifier: Apache-2.0
// Shows responders an incident's entry on the status page, as it is now or as it would be after a merge. For a
// reader's thread.
#ifndef WF_STATE_SITE_ENTRY_READING_H
#define WF_STATE_SITE_ENTRY_READING_H

#include "state/core/machine.h"

// Fills in status_entry, the outage's times and the possible duplicate. Requires the brief's incident.
void wf_entry_brief(struct wf_db *db, struct wf_arena *a, Wf__GetBriefResponse *brief);

int wf_query_merge_preview(struct wf_state_reader *r, const Wf__PreviewMergeRequest *req,
                           ProtobufCMessage **out, struct wf_err *err);

#endif
