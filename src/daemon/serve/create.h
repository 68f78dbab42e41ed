// SPDX-License-Identifier: Apache-2.0
// Creates the keys and configuration of a new one-node cluster. Main thread.
#ifndef WF_DAEMON_SERVE_CREATE_H
#define WF_DAEMON_SERVE_CREATE_H

#include "base/seal.h"
#include "daemon/serve/node_config.h"
#include "daemon/serve/options.h"
#include "net/tls/tls.h"

// Fills o->dir. The secret backup key is returned and stored nowhere.
int wf_serve_create(const struct wf_serve_options *o, char backup_secret[WF_BECH32_MAX],
                    struct wf_err *err);

// Gives the flags' defaults to the name, region and address of a cluster's first server.
void wf_serve_describe_self(const struct wf_serve_options *o, struct wf_cluster_member *self);

// For a restore. o->dir has the configuration, pager.key and the old ca.pem. Adds a new CA, the node's
// certificate and admin/.
int wf_serve_recreate(const struct wf_serve_options *o, const struct wf_serve_node *node,
                      const char *admin, struct wf_err *err);

// Returns CLUSTER_RUNNING if a server answers at one of o->peers, other than the address self.
int wf_serve_check_peers(const struct wf_serve_options *o, const char *self, struct wf_tls *tls,
                         struct wf_err *err);

#endif
