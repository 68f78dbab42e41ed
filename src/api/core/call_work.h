// SPDX-License-Identifier: Apache-2.0
// Names an API call's work by its method and caller, and refuses calls that are set aside. API worker.
#ifndef WF_API_CALL_WORK_H
#define WF_API_CALL_WORK_H

#include "net/rpc/server.h"

// For wf_rpc_server_admit(), with the api as its context. A TriggerAlert that is set aside is admitted.
wf_rpc_admit_fn wf_call_admit;
// Replaces the text of such a TriggerAlert by a notice. Other calls stay as they are.
void wf_call_omit_set_aside_text(struct wf_call *call);

#endif
