// SPDX-License-Identifier: Apache-2.0
// The earlier texts of a post-mortem. They have no table: the event of each save or publication has
// the parts concerned, so whatever redacts events also reaches the history.
#ifndef WF_STATE_POSTMORTEM_HISTORY_H
#define WF_STATE_POSTMORTEM_HISTORY_H

#include "state/core/machine.h"

// Call after the event seq has changed a post-mortem. Unless the request has named the revision that
// it was based on, tells those whose text it has replaced.
void wf_postmortem_saved(struct wf_op *op, const Wf__Postmortem *before,
                         const Wf__Postmortem *after, uint64_t seq, bool had_revision);

// Empties the parts in a post-mortem's event, and returns how many bytes they had.
size_t wf_postmortem_omit_text(Wf__Event *e);

int wf_query_postmortem_history(struct wf_state_reader *r,
                                const Wf__ListPostmortemHistoryRequest *req, ProtobufCMessage **out,
                                struct wf_err *err);
int wf_query_postmortem_history_entry(struct wf_state_reader *r,
                                      const Wf__GetPostmortemHistoryEntryRequest *req,
                                      ProtobufCMessage **out, struct wf_err *err);

#endif
