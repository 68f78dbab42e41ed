// SPDX-License-Identifier: Apache-2.0
// Reads what a service depends on, and what depends on it.
#ifndef WF_STATE_PAGING_TRIAGE_DEPENDENCY_GRAPH_H
#define WF_STATE_PAGING_TRIAGE_DEPENDENCY_GRAPH_H

#include "state/core/queries/reader.h"

int wf_query_dependencies(struct wf_state_reader *r, const Wf__GetDependenciesRequest *q,
                          ProtobufCMessage **out, struct wf_err *err);

#endif
