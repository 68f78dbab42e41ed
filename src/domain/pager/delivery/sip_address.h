// SPDX-License-Identifier: Apache-2.0
// The server address and the dial format of a SIP provider. Pure functions, any thread. The state
// machine validates providers with them, so a change may need a new schema version.
#ifndef WF_PAGER_SIP_ADDRESS_H
#define WF_PAGER_SIP_ADDRESS_H

#include <stdbool.h>

#include "base/arena.h"

struct wf_sip_server {
    char host[256]; // an IPv6 address keeps its brackets
    int port;
    const char *transport; // "udp", "tcp" or "tls"
    bool srtp;             // the scheme is sips
};

// Parses "sip:HOST[:PORT][;transport=udp|tcp|tls]" or "sips:HOST[:PORT]". Returns false for other text.
bool wf_sip_server_parse(const char *url, struct wf_sip_server *out);
// True if the text is empty, or needs no escaping as the host or the user of a SIP address.
bool wf_sip_host_ok(const char *host);
bool wf_sip_user_ok(const char *user);
// Returns the user of the SIP address that calls a number such as "+15551230100", or NULL if the
// format is invalid. The arena must not fail.
const char *wf_sip_dial(struct wf_arena *a, const char *format, const char *number);

#endif
