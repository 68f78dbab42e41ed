// SPDX-License-Identifier: Apache-2.0
// The earlier texts of a post-mortem. They have no table: the event of each save or publication has
// the parts concerned, so whatever redacts events also reaches the history.
#ifndef WF_STATE_POSTMORTEM_HISTORY_H
#define WF_STATE_POSTMORTEM_HISTORY_H

#include "state/core/machine.h"

int wf_query_postmortem_history(struct wf_state_reader *r,
                                const Wf__ListPostmortemHistoryRequest *req, ProtobufCMessage **out,
                                struct wf_err *err);
int wf_query_postmortem_history_entry(struct wf_state_reader *r,
                                      const Wf__GetPostmortemHistoryEntryRequest *req,
                                      ProtobufCMessage **out, struct wf_err *err);

#endif
