// SPDX-License-Identifier: Apache-2.0
// The evidence for an audit: who had which access in a period, the changes, and the incidents with their reviews.
// It is computed from the event log when it is read, one page of one table at a time.
#ifndef WF_STATE_EVIDENCE_H
#define WF_STATE_EVIDENCE_H

#include "state/state.h"
#include "watchfire/v1/evidence.pb-c.h"

int wf_query_evidence(struct wf_state_reader *r, const Wf__GetEvidenceRequest *request,
                      ProtobufCMessage **out, struct wf_err *err);

#endif
