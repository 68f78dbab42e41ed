// SPDX-License-Identifier: Apache-2.0
// Keeps the OAuth2 refresh tokens that token endpoints have rotated (RFC 6749, section 6) until
// api/jobs/refresh_tokens.c has stored them in the cluster. Meanwhile, for example without a quorum, all
// threads of this node use them. No I/O; any thread.
#ifndef WF_NOTIFY_REFRESH_TOKENS_H
#define WF_NOTIFY_REFRESH_TOKENS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"
#include "base/limits/delivery.h"

struct wf_oauth_secret {
    bool of_mailbox; // otherwise it is a provider's
    char name[WF_NAME_MAX + 1];
    char text[WF_SECRET_MAX + 1]; // the client secret, and optionally a space and a refresh token
    uint64_t origin;              // a hash of the secret that the admin has set
    uint64_t rotations;           // since then
};

// Convert from and to the stored form, which has origin and rotations in a further line after a
// rotation. Formatting returns false if the secret is too long to be stored.
void wf_oauth_secret_parse(bool of_mailbox, const char *name, const char *stored,
                           struct wf_oauth_secret *out);
bool wf_oauth_secret_format(const struct wf_oauth_secret *s, char out[WF_SECRET_MAX + 1]);

// Replaces the secret by a later rotation of it, if this node has any.
void wf_refresh_tokens_update(struct wf_oauth_secret *s);
// A request with that secret has returned this refresh token.
void wf_refresh_tokens_add(const struct wf_oauth_secret *used, const char *token);
// Copies the secret at that position among those that are not stored yet. False if there is none.
bool wf_refresh_tokens_get(size_t position, struct wf_oauth_secret *out);
// Erases the secret, unless it has been rotated again.
void wf_refresh_tokens_remove(const struct wf_oauth_secret *s);

#endif
