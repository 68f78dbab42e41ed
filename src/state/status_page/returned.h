// SPDX-License-Identifier: Apache-2.0
// Tells the commanders when status posts from a server that was cut off bring an outage back. Requires schema 7.
//
// - The check runs once the spool is merged, because a later post in it may end the outage.
// - An outage has returned if the cluster has improved the component, or resolved an incident about it, since the server
//   was cut off. The commanders on both sides are then paged.
// - If the other incident is resolved, either commander may merge the returned incident into it, which ends the outage.
// - If the outage is only new to somebody who has taken command meanwhile, that person gets a low-urgency alert.
#ifndef WF_STATE_SITE_RETURNED_H
#define WF_STATE_SITE_RETURNED_H

#include "domain/pager/story.h"
#include "state/core/machine.h"

// Call these around each change of a story. They record which components got better, because the story itself does not
// show that after an edit or a withdrawal.
struct wf_story wf_returned_before_change(struct wf_op *op, uint64_t story);
void wf_returned_after_change(struct wf_op *op, const struct wf_story *before);

// Call when the accepted post of op->spooled has reached the incident's story, as bulletin b.
void wf_returned_look(struct wf_op *op, const Wf__Incident *inc, const Wf__Bulletin *b);
// The handler of WF_DUE_RETURNED.
void wf_returned_fall_due(struct wf_op *op, const char *incident);
// Ends the pages, because somebody has posted to the incident, or has resolved or merged it.
void wf_returned_settle(struct wf_op *op, const Wf__Incident *inc);

#endif
