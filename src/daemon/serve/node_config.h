// SPDX-License-Identifier: Apache-2.0
// Writes and loads DIR/watchfired.yaml for `watchfired serve`. Main thread.
#ifndef WF_DAEMON_SERVE_NODE_CONFIG_H
#define WF_DAEMON_SERVE_NODE_CONFIG_H

#include "daemon/runtime/config.h"
#include "daemon/serve/options.h"
#include "cluster/pki/cluster_file.h"

#define WF_SERVE_CONFIG     "watchfired.yaml"
#define WF_SERVE_LISTEN     "[::]:7411"
#define WF_SERVE_BACKUP_KEY "backup-key.txt" // with --hide-secrets, until the operator deletes it

struct wf_serve_node {
    struct wf_cluster_file cluster; // a joining node asks its members
    struct wf_cluster_member self;
    char settings[24][600]; // inherited from the cluster: "section.key=value"
    unsigned n_settings;
    const char *admin; // set if this node creates the cluster
};

int wf_serve_config_write(const struct wf_serve_options *o, const struct wf_serve_node *node,
                          struct wf_err *err);
// Loads the file and applies the flags.
int wf_serve_config_load(const struct wf_serve_options *o, struct wf_config **out,
                         struct wf_err *err);

// Returns where this machine reaches a listener: a wildcard host becomes 127.0.0.1. Free with g_free().
char *wf_serve_local_address(const char *listen);

// Returns --listen, or its default for a node at this address. The caller frees it.
char *wf_serve_listen_address(const struct wf_serve_options *o, const char *advertise);
// Fails unless all three addresses can be bound together. Each may be NULL or "off".
int wf_serve_check_ports(const char *tls, const char *http, const char *public, struct wf_err *err);

#endif
