// SPDX-License-Identifier: Apache-2.0
// Finds the client behind reverse proxies from X-Forwarded-For. Pure function, any thread.
#ifndef WF_HTTP_FORWARDED_H
#define WF_HTTP_FORWARDED_H

#include <netinet/in.h>

#include "net/http/exchange.h"

// Each proxy appends its own peer's address, and whatever precedes that may be forged. So the client
// is the last entry that is not in the networks of proxies. peer is the connection's "IP:PORT".
// Returns false if peer is no proxy, or names no client.
bool wf_forwarded_client(const char *proxies, const char *peer, const struct wf_header *headers,
                         size_t n_headers, struct sockaddr_in6 *out);

#endif
