// SPDX-License-Identifier: Apache-2.0
// The addresses that a stranger may have a node send requests to. Pure, any thread.
#ifndef WF_NOTIFY_OUTSIDE_H
#define WF_NOTIFY_OUTSIDE_H

#include <stdbool.h>
#include <sys/socket.h>

// True for an address of the public internet. False for this machine, private and link-local
// networks, the clouds' metadata services, and for IPv6 addresses that stand for one of IPv4.
bool wf_is_outside(const struct sockaddr *address);

#endif
