// SPDX-License-Identifier: Apache-2.0
// Reads and checks what an OpenID Connect provider answers (OpenID Connect Core 1.0, 3.1). Results
// are in an arena that must not fail. Pure, any thread.
//
// Errors are WF_UNKNOWN if the provider is at fault, and PERMISSION_DENIED if its answer lets nobody
// in. Their messages are for the person who logs in.
#ifndef WF_INTAKE_OIDC_H
#define WF_INTAKE_OIDC_H

#include "base/arena.h"
#include "base/buf.h"
#include "base/clock.h"
#include "base/result.h"
#include "watchfire/v1/session.pb-c.h"

// Addresses are https, and fit for a header.
struct wf_oidc_provider {
    const char *authorize, *token, *keys;
    const char *userinfo; // NULL: it has none
    bool secret_in_form;  // it takes no client secret by HTTP Basic
    bool offline_access;  // it lists that scope, with which a client asks for a refresh token
};
int wf_oidc_read_discovery(struct wf_bytes body, const char *issuer, struct wf_arena *a,
                           struct wf_oidc_provider *out, struct wf_err *err);

struct wf_oidc_tokens {
    const char *id;
    const char *access;  // fit for a header, or NULL
    const char *refresh; // NULL if there is none, or it expires within a day
    bool
        offline_refused; // after an error: the login may succeed without asking for a refresh token
};
// Reads the token endpoint's answer, which has that HTTP status.
int wf_oidc_read_tokens(int status, struct wf_bytes body, struct wf_arena *a,
                        struct wf_oidc_tokens *out, struct wf_err *err);

// Why a provider does not accept a refresh token.
enum wf_oidc_refusal {
    WF_OIDC_NOT_REFUSED,
    WF_OIDC_REFUSED,  // it does not say, as Okta never does
    WF_OIDC_EXPIRED,  // the token is too old, which says nothing about the user
    WF_OIDC_DISABLED, // the user's account is disabled or deleted
};

// Reads that endpoint's answer to a refresh token. *next is the token that replaces it, or NULL. Only a refusal of the
// token or its user is PERMISSION_DENIED.
int wf_oidc_read_refresh(int status, struct wf_bytes body, struct wf_arena *a, const char **next,
                         enum wf_oidc_refusal *refusal, struct wf_err *err);
// True if a login that has asked for a refresh token may have got this OAuth error for that reason.
bool wf_oidc_refuses_offline(const char *error, const char *description);

// What a provider has vouched for.
struct wf_oidc_person {
    const char *subject;
    const char *claim;        // the value of the one that the settings name; NULL: it is missing
    bool verified;            // email_verified, or xms_edov
    const char *email;        // the claim "email", verified or not; or NULL
    const char *display_name; // the claim "name", or NULL
    Wf__OidcLogin sent;       // whether there were groups, and which
    Wf__Role group_role;      // the highest role of those groups
    const char **groups;      // those that the settings map to a role or a team
    size_t n_groups;
};

// Checks an ID token's signature by the provider's keys, a JWK set. *claims is its JSON then.
// NOT_FOUND if no key fits: the provider may have newer ones.
int wf_oidc_verify(const char *token, struct wf_bytes keys, struct wf_arena *a,
                   struct wf_bytes *claims, struct wf_err *err);
// Checks that these claims are for this client and this login, and good now.
int wf_oidc_read_claims(struct wf_bytes claims, const Wf__Oidc *o, const char *nonce,
                        wf_unix_ms now, struct wf_arena *a, struct wf_oidc_person *out,
                        struct wf_err *err);
// True if the ID token does not say enough, and the userinfo endpoint should be asked.
bool wf_oidc_lacks(const Wf__Oidc *o, const struct wf_oidc_person *p);
// Takes the claim from that endpoint's answer, if it is about the same subject.
int wf_oidc_read_userinfo(struct wf_bytes body, const Wf__Oidc *o, struct wf_arena *a,
                          struct wf_oidc_person *p, struct wf_err *err);

// Returns the claim if it is an email address that the provider has verified, or else "".
const char *wf_oidc_verified_email(const Wf__Oidc *o, const struct wf_oidc_person *p);
// Returns the name of the user that the claim stands for. The name is "" for a verified address that gives no
// valid name, such as sean.o'brien@example.com, because a user may have it as their login email address.
int wf_oidc_user(const Wf__Oidc *o, const struct wf_oidc_person *p, struct wf_arena *a,
                 const char **name, struct wf_err *err);

// Returns an OAuth error code, such as "access_denied", if the text is one; else "an error".
const char *wf_oidc_error(const char *text);

#endif
