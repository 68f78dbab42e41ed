// SPDX-License-Identifier: Apache-2.0
#include "state/paging/triage/dependency_graph.h"

int wf_query_dependencies(struct wf_state_reader *r, const Wf__GetDependenciesRequest *q,
                          ProtobufCMessage **out, struct wf_err *err)
{
    (void)r, (void)q, (void)out;
    return wf_fail(err, WF_UNIMPLEMENTED, "GetDependencies is not implemented yet");
}
