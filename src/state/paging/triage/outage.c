// SPDX-License-Identifier: Apache-2.0
#include "state/paging/triage/outage.h"

int wf_query_outage(struct wf_state_reader *r, const Wf__GetOutageRequest *q,
                    ProtobufCMessage **out, struct wf_err *err)
{
    (void)r, (void)q, (void)out;
    return wf_fail(err, WF_UNIMPLEMENTED, "GetOutage is not implemented yet");
}
