// SPDX-License-Identifier: Apache-2.0
// Lists of IP networks, such as "10.0.0.0/8, ::1". NULL is the empty list. Pure functions, any thread.
#ifndef WF_BASE_NETWORKS_H
#define WF_BASE_NETWORKS_H

#include <stdbool.h>
#include <sys/socket.h>

enum { WF_NETWORK_NONE = -1, WF_NETWORK_WRONG = -2 };

bool wf_networks_ok(const char *list);

// Returns the bits of the longest prefix in the list that has the address, or one of the above.
// IPv4 counts as mapped into IPv6, so its prefixes have 96 bits more.
int wf_networks_longest(const char *list, const struct sockaddr *address);

#endif
