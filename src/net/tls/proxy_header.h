// SPDX-License-Identifier: Apache-2.0
// The header of HAProxy's PROXY protocol, versions 1 and 2. A load balancer sends it in one piece, before
// the client's bytes, to say who the client is (decision 0150). Pure; any thread.
#ifndef WF_TLS_PROXY_HEADER_H
#define WF_TLS_PROXY_HEADER_H

#include <sys/socket.h>

#include "base/buf.h"

// Returns the length of the header that the bytes begin with; 0: there is no whole and valid one. The
// family of *client is AF_UNSPEC then, and also if the header names nobody, as for a health check.
size_t wf_proxy_header_read(struct wf_bytes in, struct sockaddr_storage *client);

#endif
