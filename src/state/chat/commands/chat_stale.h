// SPDX-License-Identifier: Apache-2.0
// A form that is prefilled from the newest sitrep or status post carries the hidden value "read_seq". If somebody
// posts while it is open, its first submission is rejected. Slack cannot change a form while it shows an error, so
// the state remembers that the user was told, and accepts the next submission.
#ifndef WF_STATE_CHAT_STALE_H
#define WF_STATE_CHAT_STALE_H

#include "state/chat/commands/chat_typed.h"

// Adds the hidden value to the reply's form.
void wf_typed_prefill_read_seq(struct wf_typed *t);
// False after rejecting the submission. request is a PostSitrepRequest or a PostStatusRequest.
bool wf_typed_need_current_form(struct wf_typed *t, const Wf__Incident *inc,
                                const ProtobufCMessage *request);

#endif
