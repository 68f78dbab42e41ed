// SPDX-License-Identifier: Apache-2.0
// Who would get a post without a quorum, in words, for the person who has to confirm it.
#ifndef WF_STATE_OUTBOUND_AUDIENCE_H
#define WF_STATE_OUTBOUND_AUDIENCE_H

#include "state/core/machine.h"
#include "watchfire/v1/stakeholder.pb-c.h"

// Returns one line for each group of recipients. Requires the request's post_kind.
const char **wf_audience_of_post(struct wf_db *db, struct wf_arena *a,
                                 const Wf__GetRecipientsRequest *req, size_t *n);

#endif
