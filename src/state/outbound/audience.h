// SPDX-License-Identifier: Apache-2.0
// An incident's recipients: in words, for the person who confirms a post without a quorum, and passed on at a merge.
#ifndef WF_STATE_OUTBOUND_AUDIENCE_H
#define WF_STATE_OUTBOUND_AUDIENCE_H

#include "state/core/machine.h"
#include "watchfire/v1/stakeholder.pb-c.h"

// Returns one line for each group of recipients. Requires the request's post_kind.
const char **wf_audience_of_post(struct wf_db *db, struct wf_arena *a,
                                 const Wf__GetRecipientsRequest *req, size_t *n);
// From schema 7: notes in a post that is being accepted what its event seq says, and who gets it.
void wf_audience_record(struct wf_op *op, uint64_t seq, Wf__SpooledPost *post);

// From schema 7: has the stakeholders and webhooks that get the updates of `from` follow `to`. `from` need not be stored.
void wf_audience_pass_on(struct wf_op *op, const Wf__Incident *from, const Wf__Incident *to);

#endif
