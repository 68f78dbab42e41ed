// SPDX-License-Identifier: Apache-2.0
// Onboarding: invitations, emailed login links, proposed contact methods, and the list of accounts.
// The commands need schema 3.
#ifndef WF_STATE_ACCOUNTS_H
#define WF_STATE_ACCOUNTS_H

#include "state/core/machine.h"

void wf_user_invite(struct wf_op *op, const Wf__InviteUserCommand *c);
// Opens a login link, at any schema. From schema 5, an emailed invitation verifies its address as a contact method.
void wf_login_open(struct wf_op *op, const Wf__OpenSessionCommand *c);
// Succeeds without effect for an unknown or suspended address, and beyond the user's rate limit.
void wf_login_by_email(struct wf_op *op, const Wf__EmailLoginCommand *c);
// Its steps. The first returns the user who gets login links at that address, or NULL.
const char *wf_login_email_user(struct wf_op *op, const char *address);
void wf_login_email_send(struct wf_op *op, const char *user, const Wf__EmailLoginCommand *c);
// Records that the email providers may have seen a link. Sending does that too.
void wf_login_email_note_providers(struct wf_op *op);
// Opens a session, after creating the user or changing their role if the settings say so. Any schema.
void wf_login_by_oidc(struct wf_op *op, const Wf__OidcSessionCommand *c);

void wf_contacts_propose(struct wf_op *op, const Wf__ProposeContactsRequest *r);
void wf_contacts_confirm(struct wf_op *op, const Wf__ConfirmContactsRequest *r);

int wf_query_accounts(struct wf_state_reader *r, const Wf__ListAccountsRequest *request,
                      ProtobufCMessage **out, struct wf_err *err);

#endif
