// SPDX-License-Identifier: Apache-2.0
// Providers that only some nodes can use, such as a modem (Provider.nodes).
#ifndef WF_STATE_PAGING_DELIVERY_PROVIDER_NODES_H
#define WF_STATE_PAGING_DELIVERY_PROVIDER_NODES_H

#include "domain/pager/delivery/way.h"
#include "state/core/machine.h"

// Refuses invalid modem settings. before is the stored provider, or NULL.
void wf_provider_nodes_check(struct wf_op *op, const Wf__Provider *before, const Wf__Provider *p);

// True if the provider lists nodes, and all of them are reported down.
bool wf_provider_nodes_down(struct wf_op *op, const Wf__Provider *p);

// Removes the providers that no node can use, or in degraded mode this node, and returns how many are
// left. A provider whose nodes are down stays, because the report may be wrong, but is tried last.
size_t wf_provider_nodes_filter(struct wf_op *op, struct wf_way_provider *all, size_t n);

// False if the provider lists nodes, and none of them is a member that sends pages, or a running one.
bool wf_provider_has_server(struct wf_db *db, const Wf__Provider *p, bool running);

#endif
