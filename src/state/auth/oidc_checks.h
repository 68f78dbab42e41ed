// SPDX-License-Identifier: Apache-2.0
// Checks that the OpenID Connect provider still accepts the users who have logged in there, from schema 9. The leader
// asks the provider (api/jobs/oidc_checks.c); this file stores the refresh tokens and acts on the results.
//
// - A user has one refresh token, from their latest login that brought one. Some providers revoke the previous token
//   at each login, and Google sends a token only at the first.
// - A provider may replace the token each time it is used. A node therefore claims a check before it asks, and nobody
//   else uses that token for WF_OIDC_CHECK_RETRY_MS.
// - A refusal logs the user out of the console and the CLI. Their role, API tokens and pages stay as they are.
// - From schema 10, an account that the provider calls disabled also loses login by email, and a token that has only
//   expired is deleted without any other effect.
#ifndef WF_STATE_AUTH_OIDC_CHECKS_H
#define WF_STATE_AUTH_OIDC_CHECKS_H

#include "state/core/machine.h"

enum {
    WF_OIDC_CHECK_MS = 6 * 3600 * 1000, // leaves 18 hours of the day for retries
    WF_OIDC_CHECK_RETRY_MS = 30 * 60 * 1000,
    WF_OIDC_REFRESH_PARTS_MAX =
        4, // of WF_SECRET_MAX bytes each; Entra ID's tokens have up to 2 KiB
};

// The label under which part i of n is encrypted.
#define WF_OIDC_REFRESH_LABEL "oidc refresh token/%zu/%zu"

// Stores the refresh token of a successful login, if it has one.
void wf_oidc_checks_note_login(struct wf_op *op, const Wf__Oidc *o,
                               const Wf__OidcSessionCommand *c);
void wf_oidc_checks_forget(struct wf_op *op, const char *user);
// Also logs the user out of the console and the CLI, with that sentence as the event.
void wf_oidc_checks_log_out(struct wf_op *op, const char *user, const char *sentence);
// Deletes all tokens if they belong to another provider or client now, or the checks are off. old and o may be NULL.
void wf_oidc_checks_remap(struct wf_op *op, const Wf__Oidc *old, const Wf__Oidc *o);

// True from a check that has found the user's account disabled, until wf_oidc_checks_enable_user().
bool wf_is_disabled_at_provider(struct wf_db *db, const char *user);
// Call when the provider has accepted the user again, when they accept an invitation, and when they are gone for good.
void wf_oidc_checks_enable_user(struct wf_op *op, const char *user);

void wf_oidc_check(struct wf_op *op, const Wf__OidcCheckCommand *c);

// Returns GetOidcResponse.checks in the arena, or NULL before schema 9.
Wf__OidcChecks *wf_oidc_checks_summary(struct wf_db *db, struct wf_arena *a);
// Returns the check that is most overdue, with the stored token, or NULL. It is in a. Requires schema 9.
Wf__OidcCheckCommand *wf_state_oidc_check_due(struct wf_state_reader *r, struct wf_arena *a,
                                              wf_unix_ms now);
// True if the user has a refresh token.
bool wf_state_oidc_checks_user(struct wf_state_reader *r, const char *user);

#endif
