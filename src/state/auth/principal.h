// SPDX-License-Identifier: Apache-2.0
// Identifies callers and their permissions by the certificate or token that they show. For readers
// (state.h) and for the current command.
#ifndef WF_STATE_PRINCIPAL_H
#define WF_STATE_PRINCIPAL_H

#include "state/core/machine.h"

// Returns the user or service in a certificate. If the cluster gives it no role, the role is
// UNSPECIFIED.
void wf_principal_certificate(struct wf_db *db, const char *name, int kind,
                              struct wf_principal *out);

// Returns the owner of a token as of time now, with at most the token's role. q is a query of
// WF_TOKEN_COLUMNS for the token; this function ends it. Errors: UNAUTHENTICATED with TOKEN_REVOKED
// or TOKEN_EXPIRED, or NOT_FOUND if there is no such token.
int wf_principal_token(struct wf_db *db, struct wf_arena *a, sqlite3_stmt *q, wf_unix_ms now,
                       struct wf_principal *out, struct wf_err *err);

// Identifies the caller of the current command, at its time. Sets op->who, op->actor and
// op->display. Results are cached until access changes (wf_access_event). False after refusing.
bool wf_need_caller(struct wf_op *op);
// Makes who the caller for the rest of the command. who must last that long.
void wf_act_as(struct wf_op *op, const struct wf_principal *who);

// Makes the contact's user the caller, without admin rights. credential is the enum wf_method_trait of the way in which they
// act. Returns op->cmd, which is now a copy that can be given another request. NULL after refusing. A deactivated user
// who keeps their duties is refused unless the command may answer a page; the table of methods then decides.
Wf__Command *wf_act_for_contact(struct wf_op *op, const Wf__Contact *contact, uint32_t credential,
                                bool answers_page);

#endif
