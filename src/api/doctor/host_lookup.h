// SPDX-License-Identifier: Apache-2.0
// Resolves a hostname as a sender would: now, and without the fallback of delivery/notify/resolver.h. Each
// lookup has its own thread, so a silent name server blocks neither libuv's pool nor a shutdown.
#ifndef WF_API_HOST_LOOKUP_H
#define WF_API_HOST_LOOKUP_H

#include <netinet/in.h>
#include <stdatomic.h>
#include <stdbool.h>

enum { WF_LOOKUP_ADDRESSES_MAX = 16 };

struct wf_host_lookup {
    atomic_bool done; // read the results only afterwards
    int error;        // of getaddrinfo()
    unsigned n;
    char addresses[WF_LOOKUP_ADDRESSES_MAX][INET6_ADDRSTRLEN + 2]; // sorted; IPv6 in brackets
    char host[256];
};

// Returns NULL if no thread can be started.
struct wf_host_lookup *wf_host_lookup_start(const char *host);
// May be called before the lookup is done, and with NULL.
void wf_host_lookup_release(struct wf_host_lookup *l);

#endif
