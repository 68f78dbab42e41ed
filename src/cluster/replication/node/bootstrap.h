// SPDX-License-Identifier: Apache-2.0
// Writes the first entry of a new cluster's log: the list of its members. Main thread, before a
// node runs.
#ifndef WF_REPLICATION_BOOTSTRAP_H
#define WF_REPLICATION_BOOTSTRAP_H

#include "cluster/replication/log/log_store.h"
#include "cluster/replication/node/node.h"

// Writes the entry. Every founder must pass the same members in the same order. The store must be
// open and not loaded.
int wf_bootstrap(struct wf_log_store *store, const struct wf_member *members, unsigned n,
                 struct wf_err *err);

// Encodes these members as a configuration, in the form that a manifest holds. Release the bytes
// with wf_bootstrap_free().
int wf_bootstrap_encode(const struct wf_member *members, unsigned n, struct wf_bytes *out,
                        struct wf_err *err);
void wf_bootstrap_free(struct wf_bytes configuration);

// Fails with reason REMOVED, LEFT_BEHIND or MISLED if the cluster goes on without this node. The node then
// must not start, unless it is recovered.
int wf_check_not_ended(struct wf_log_store *store, struct wf_err *err);

// Recovers a cluster that has lost its quorum, on the order of an operator. self becomes the only
// voter, and the cluster gets another incarnation. Nodes of the old incarnation do not talk to it.
// The store must be open and not loaded.
int wf_recover(struct wf_log_store *store, const struct wf_member *self, uint64_t incarnation,
               struct wf_err *err);

#endif
