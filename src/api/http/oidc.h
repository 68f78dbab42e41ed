// SPDX-License-Identifier: Apache-2.0
// Login by OpenID Connect: the authorization code flow with PKCE (decision 0106). A node keeps
// nothing between a login's two requests: state, nonce and verifier follow from a secret in a cookie.
// Front thread.
#ifndef WF_API_OIDC_H
#define WF_API_OIDC_H

#include "net/http/request.h"

#define WF_OIDC_CALLBACK "/login/oidc/callback"

// Sends the browser to the provider.
void wf_on_oidc(void *api, struct wf_request *r, const char *const *parts);
// Takes the code that it comes back with to the provider, and opens a session.
void wf_on_oidc_callback(void *api, struct wf_request *r, const char *const *parts);

#endif
