// SPDX-License-Identifier: Apache-2.0
// Generates one-time login links. The state gets only a hash, and for an email the encrypted URL.
// API worker thread.
#ifndef WF_API_LOGIN_LINK_H
#define WF_API_LOGIN_LINK_H

#include "api/core/context.h"
#include "delivery/notify/key.h"

// Returns the console's origin for an authenticated caller. Where the configuration has no better name, the Host
// header is used if it names loopback or a member. Free it with g_free().
char *wf_console_origin(const struct wf_api *api, const struct wf_request *r);
// The same for an unauthenticated client, who must not choose where a link leads.
char *wf_console_origin_trusted(const struct wf_api *api, const struct wf_request *r);
// False if that origin is merely the address at which the caller has reached this server.
bool wf_console_origin_is_configured(void);

struct wf_login_link {
    char url[WF_SECRET_MAX + 1];
    uint8_t hash[WF_HASH_SIZE];
    uint8_t encrypted[WF_SEALED_SECRET_MAX];
    size_t encrypted_len;
    bool provisional;
};

// next: the page that opens afterwards, or "". Only this node opens a provisional link.
int wf_login_link_generate(struct wf_login_link *out, const struct wf_api *api, bool provisional,
                           const char *origin, const char *next, struct wf_err *err);
// Encrypts the URL for an email, and erases it.
int wf_login_link_encrypt(struct wf_login_link *link, const struct wf_api *api, struct wf_err *err);

// Proposes the call's command. Unless the URL is erased, the response has it as field 2.
void wf_login_link_write(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                         const ProtobufCMessage *command, struct wf_login_link *link);

#endif
