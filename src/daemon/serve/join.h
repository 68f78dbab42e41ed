// SPDX-License-Identifier: Apache-2.0
// Exchanges a join token for the node's certificate and the cluster's keys. Main thread; blocks.
#ifndef WF_DAEMON_JOIN_H
#define WF_DAEMON_JOIN_H

#include "daemon/serve/node_config.h"

// Writes ca.pem, node.pem, node.key and pager.key into o->dir, and fills node. After a refusal the
// directory is as it was. If the outcome is unknown, node.key stays, and the call can be repeated.
int wf_serve_join(const struct wf_serve_options *o, struct wf_serve_node *node, struct wf_err *err);

// For a directory that already has a node. Refuses a token for another node or cluster.
int wf_serve_check_token(const struct wf_serve_options *o, const struct wf_config *config,
                         struct wf_err *err);

#endif
