// SPDX-License-Identifier: Apache-2.0
// Reads causes and their symptoms.
#ifndef WF_STATE_PAGING_TRIAGE_OUTAGE_H
#define WF_STATE_PAGING_TRIAGE_OUTAGE_H

#include "state/core/queries/reader.h"

int wf_query_outage(struct wf_state_reader *r, const Wf__GetOutageRequest *q,
                    ProtobufCMessage **out, struct wf_err *err);

#endif
