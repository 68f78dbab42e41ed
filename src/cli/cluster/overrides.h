// SPDX-License-Identifier: Apache-2.0
// Tells the user when a node's file or flags override the cluster's settings.
#ifndef WF_CLI_CLUSTER_OVERRIDES_H
#define WF_CLI_CLUSTER_OVERRIDES_H

#include "cli/core/cli.h"

// For a response of SettingsService that has the field overridden.
void wf_cli_warn_of_overrides(struct wf_cli *cli, const ProtobufCMessage *response);
// Asks a node first. Prints nothing if that fails.
void wf_cli_check_overrides(struct wf_cli *cli);

#endif
