// SPDX-License-Identifier: Apache-2.0
// The part of `cluster status` that gossip knows: each member's health, and how each region hears it.
#ifndef WF_CLI_MEMBERS_HEALTH_H
#define WF_CLI_MEMBERS_HEALTH_H

#include "cli/core/output/print.h"
#include "watchfire/v1/cluster.pb-c.h"

// Prints nothing for a node that is alone.
void wf_print_members_health(const struct wf_printer *p, const Wf__GetClusterStatusResponse *s);

#endif
