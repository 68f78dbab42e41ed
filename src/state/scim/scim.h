// SPDX-License-Identifier: Apache-2.0
// SCIM provisioning, from schema 9: the token, and the commands that the provider's requests become. inbound/scim parses
// those requests, so no JSON is read here.
//
// The token is not a user's: it has no role, is in no table that the API's callers are looked up in, and outlasts the
// admin who created it. It is a grant (state/auth/grants.h), and what the provider sets up rests on it.
#ifndef WF_STATE_SCIM_SCIM_H
#define WF_STATE_SCIM_SCIM_H

#include "state/core/machine.h"

void wf_scim_token_create(struct wf_op *op, const Wf__CreateScimTokenCommand *c);
void wf_scim_disable(struct wf_op *op, const Wf__DisableScimRequest *r);
void wf_scim_link_user(struct wf_op *op, const Wf__LinkScimUserRequest *r);
void wf_scim_apply(struct wf_op *op, const Wf__ScimCommand *c);

int wf_query_scim(struct wf_state_reader *r, const Wf__GetScimRequest *q, ProtobufCMessage **out,
                  struct wf_err *err);
// UNAUTHENTICATED unless that is the hash of the token, and the token is not suspended.
int wf_state_scim_token(struct wf_state_reader *r, const uint8_t hash[WF_HASH_SIZE],
                        struct wf_err *err);

#endif
