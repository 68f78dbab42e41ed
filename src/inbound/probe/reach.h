// SPDX-License-Identifier: Apache-2.0
// The addresses that probes may reach (decision 0088). Link-local addresses, the clouds' metadata
// services, multicast and this machine are closed. A node's configuration opens and closes more.
// The longest prefix decides; among equals `deny`, then `allow`. Pure functions, any thread.
#ifndef WF_PROBE_REACH_H
#define WF_PROBE_REACH_H

#include <sys/socket.h>

#include "inbound/probe/check.h"

bool wf_reach_allows(const struct wf_checker_options *o, const struct sockaddr *address);

#endif
