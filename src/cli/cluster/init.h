// SPDX-License-Identifier: Apache-2.0
// The parts of `watchfire init` that other commands use. One thread.
#ifndef WF_CLI_INIT_H
#define WF_CLI_INIT_H

#include "cluster/pki/cluster_file.h"
#include "cli/core/cli.h"

// The commands that start a node, for root on the node's machine. The node's directory must already
// be there as /etc/watchfire.
#define WF_INIT_OWNER "chown -R watchfire: /etc/watchfire"
#define WF_INIT_START "systemctl enable --now watchfired"

// Make the directory of a node that replaces the node leaving. dir is the directory of an earlier
// init. If the new node already has a directory, it is not changed. The node joins the members of
// staying, or else those of cluster.yaml.
int wf_cli_init_replace(struct wf_cli *cli, const char *dir, const char *leaving,
                        const struct wf_cluster_member *m, const struct wf_cluster_file *staying,
                        struct wf_err *err);

#endif
