// SPDX-License-Identifier: Apache-2.0
// The first start of a node: creates its log store, either as a founder of a new cluster or as a
// node that joins. Main thread, before any other thread runs.
#ifndef WF_DAEMON_BEGIN_H
#define WF_DAEMON_BEGIN_H

#include "base/hash.h"
#include "daemon/runtime/config.h"
#include "daemon/runtime/node_dir.h"
#include "net/tls/tls.h"

// Prepare the data directory. After WF_OK the node can run from it. bootstrap is true if the person
// asked for a new cluster. The message of a refusal says what to do instead. Reasons: NOT_EMPTY,
// CLUSTER_RUNNING, NOT_A_MEMBER, NO_DATA and WRONG_IDENTITY.
int wf_begin(const struct wf_config *config, const struct wf_node_dir *dir, struct wf_tls *tls,
             bool bootstrap, struct wf_err *err);

// Call before a founder starts with a restored state of this digest, as this incarnation. Asks the
// other founders that can be reached. Returns CLUSTER_RUNNING if one of them runs the cluster that was
// restored from this state and this node was already part of it: an empty disk has lost its votes and
// must not vote again. Returns CLUSTER_RUNNING also if one of them follows a leader of the cluster that
// was backed up: that cluster is still alive.
// With digest NULL, the check is that of --bootstrap.
int wf_begin_check_founders(const struct wf_config *config, struct wf_tls *tls,
                            const uint8_t *digest, uint64_t incarnation, struct wf_err *err);

// Returns CLUSTER_RUNNING if the node at address still follows a leader of the old cluster. For
// members that are not founders of the restored cluster.
int wf_begin_check_gone(const struct wf_config *config, struct wf_tls *tls, const char *address,
                        struct wf_err *err);

// Create the store of a founder without asking other nodes. An existing state is not changed.
// backup is the image that the cluster is restored from; the log begins after it. backup is NULL
// for a new cluster, whose incarnation is 1. The directory has no log until this function returns
// WF_OK.
struct wf_image_info;
int wf_begin_found(const struct wf_config *config, const struct wf_node_dir *dir,
                   const struct wf_image_info *backup, uint64_t incarnation, struct wf_err *err);

// Copy the members of config->bootstrap. They are numbered in the order of the configuration, so
// that all founders use the same numbers. Returns how many there are.
struct wf_member;

#endif
