// SPDX-License-Identifier: Apache-2.0
// Returns a private incident's texts to its members. Queries, caches, remembered responses and
// the events that watches share all hold placeholders, which are replaced in the bytes for one call.
#ifndef WF_API_PRIVATE_REPLIES_H
#define WF_API_PRIVATE_REPLIES_H

#include "api/core/context.h"

// Returns the name by which the caller can be a member. It is "" for assistants, and for clients that are
// too old. On the loop.
const char *wf_call_member_name(const struct wf_api *api, struct wf_call *call,
                                const struct wf_principal *who);

// Rewrites the call's packed response for that name. On the reader's thread.
int wf_reveal_packed(struct wf_state_reader *reader, struct wf_call *call, const char *member,
                     struct wf_buf *response, struct wf_err *err);
// The same on the loop, for the response in api->scratch and the call's current credential.
int wf_reveal_scratch(struct wf_api *api, struct wf_call *call, struct wf_err *err);
// Likewise for the message of a refusal.
void wf_reveal_error(struct wf_api *api, struct wf_call *call, struct wf_err *refusal);

// Turns the placeholders whose texts are gone into "Private incident", in place: those of a refused request, and
// those in a remembered response after the incident was opened. The message must have been unpacked.
void wf_drop_placeholder_hashes(char *text);
void wf_drop_all_placeholder_hashes(ProtobufCMessage *m);

// Sets the warning of a response to a page, if it was for a private incident and there is no quorum.
void wf_warn_of_unreadable_page(struct wf_api *api, struct wf_call *call,
                                ProtobufCMessage *response);

#endif
