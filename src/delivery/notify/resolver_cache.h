// SPDX-License-Identifier: Apache-2.0
// The last good addresses of the hosts that this process sends to. Lookups use getaddrinfo() on
// background threads, so /etc/hosts and nsswitch.conf apply. Any thread; only loading blocks.
#ifndef WF_NOTIFY_RESOLVER_CACHE_H
#define WF_NOTIFY_RESOLVER_CACHE_H

#include <stdbool.h>

enum { WF_HOST_SIZE = 256, WF_HOST_ADDRESSES_SIZE = 512 };

// Loads the file "dns-cache" of that directory, and saves changes there from now on. A missing file
// and damaged lines are ignored. Call it before the first lookup.
void wf_resolver_cache_load(const char *dir);

// Starts a lookup, unless one is running or has just ended.
void wf_resolver_cache_refresh(const char *host);
// True while the host has addresses that a lookup may soon replace: for 1.5 s at most.
bool wf_resolver_cache_pending(const char *host);
// Copies the host's addresses, such as "192.0.2.1,[2001:db8::1]". False if none are known.
bool wf_resolver_cache_get(const char *host, char out[WF_HOST_ADDRESSES_SIZE]);

#endif
