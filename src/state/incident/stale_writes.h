// SPDX-License-Identifier: Apache-2.0
// Refuses a change of an incident that is based on an outdated read.
//
// An incident's revision is a position in the event log: the request's read_seq. A write is stale only if a later event
// has changed the same thing, such as the same task. Notes, pages and changes of other things do not count.
// Nothing is stored for this. Writes without a quorum are not checked, because their server cannot know the newest state.
#ifndef WF_STATE_INCIDENT_STALE_WRITES_H
#define WF_STATE_INCIDENT_STALE_WRITES_H

#include "state/core/machine.h"

// False after refusing with STALE_REVISION. True for any command without a read_seq. In a private incident, call it
// after the request's texts have been replaced by their placeholders.
bool wf_need_current_read(struct wf_op *op);
// Returns the event after read_seq that makes the request stale, or NULL.
const Wf__Event *wf_change_since(struct wf_op *op, const ProtobufCMessage *request,
                                 const Wf__Incident *inc, int64_t read_seq);

#endif
