// SPDX-License-Identifier: Apache-2.0
// Sessions of browsers. A session is a token (state/auth/tokens.h), and all rules of tokens hold for it
// (decision 0105). What is its own:
//
// - A link is a session that no browser has opened yet. Opening it replaces the link's secret with
//   the cookie's, so it works once.
// - A session has the scopes of the token it was made with. It does not outlive that token, or the
//   certificate it was made with, or the role of the admin who made its link.
// - An owner has at most WF_SESSIONS_OF_ONE_MAX. One more ends the one that was used least lately:
//   nobody is locked out by browsers they have forgotten. A caller with fewer rights than the owner
//   ends only what they have made.
// - A session that has ended is in no list.
// - Renewal, and what survives a logout, are in state/auth/session_terms.h.
#ifndef WF_STATE_SESSIONS_H
#define WF_STATE_SESSIONS_H

#include "state/auth/tokens.h"

// Creates an invitation or an emailed link, which opens a personal session with the owner's role.
// An admin's session is temporary instead if the caller is, and expires with the caller's credential.
// Requires secret_hash, owner, method and ends. False after refusing.
bool wf_login_issue_link(struct wf_op *op, struct wf_new_token link);

void wf_login_create(struct wf_op *op, const Wf__CreateSessionCommand *c);
// Returns the link's session, or NULL after refusing. Its owner becomes the actor; the caller restores op->self.
const Wf__Session *wf_login_open_link(struct wf_op *op, const Wf__OpenSessionCommand *c);
// May refuse after it has changed the user, so the caller must be able to roll back.
void wf_login_begin_oidc(struct wf_op *op, const Wf__OidcSessionCommand *c);
void wf_logins_revoke(struct wf_op *op, const Wf__RevokeSessionsRequest *r);
void wf_login_end(struct wf_op *op, const Wf__LogOutRequest *r);

// The steps that provisional logins share (state/accounts/provisional.h). They write no event.
// Stores a session within its owner's limits. Returns its number, or 0 after refusing.
int64_t wf_login_insert(struct wf_op *op, const struct wf_new_token *t);
// Turns the link with that number into a browser's session.
void wf_login_use_link(struct wf_op *op, int64_t number, const char *owner,
                       const Wf__OpenSessionCommand *c);
// Returns the session or link if it was good when the command was given, and is not revoked. Otherwise NULL.
Wf__Session *wf_login_read(struct wf_op *op, int64_t number);
// Returns the caller's scopes, joined by spaces.
const char *wf_login_scopes(struct wf_op *op);

// Ends the sessions that the OpenID Connect provider has vouched for.
void wf_logins_revoke_oidc(struct wf_op *op);

int wf_query_sessions(struct wf_state_reader *r, const Wf__ListSessionsRequest *q,
                      ProtobufCMessage **out, struct wf_err *err);

#endif
