// SPDX-License-Identifier: Apache-2.0
// Who is paged about a change of command without a quorum (state/incident/acting.h):
//
// - the recipient of an offer, and the former holder of a role that was taken over. Every merge opens these calls,
//   so that the pages and answers that follow in the spool find them;
// - when the cluster supersedes the change: its author, the commander, and the holder of the role. From schema 8,
//   that call has low urgency if the incident is resolved;
// - when the cluster rejects the change: the same people, and the recipient of an offer.
#ifndef WF_STATE_PAGING_SPOOL_ACTING_PAGES_H
#define WF_STATE_PAGING_SPOOL_ACTING_PAGES_H

#include "state/core/machine.h"

// Call when op->spooled, which has this change, has been applied or superseded.
void wf_acting_page(struct wf_op *op, const Wf__CommandChange *change);
// Notes in the incident that the item's valid change was rejected, and pages. op->spooled must be NULL.
void wf_acting_reject(struct wf_op *op, const Wf__Incident *inc, const Wf__SpoolItem *item,
                      const char *reason);

#endif
