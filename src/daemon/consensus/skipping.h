// SPDX-License-Identifier: Apache-2.0
// Carries out committed skip orders (decision 0182). Consensus thread.
#ifndef WF_DAEMON_SKIPPING_H
#define WF_DAEMON_SKIPPING_H

#include "api/core/skip_store.h"
#include "cluster/replication/node/node.h"

// Returns the batch with the order as an additional first command, in an arena that cannot fail.
struct wf_batch wf_skipping_prepend(struct wf_arena *a, const Wf__SkipOrder *order,
                                    const struct wf_batch *batch);

// Call once a second. Replaces applied entries that have an order by a snapshot, because a node that
// joins later has no order, and would crash on them.
void wf_skipping_trim_log(struct wf_skip_store *store, struct wf_node *node,
                          const struct wf_node_status *status);

#endif
