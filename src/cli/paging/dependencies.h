// SPDX-License-Identifier: Apache-2.0
// Prints a service's dependencies, and the dependencies that outages have revealed.
#ifndef WF_CLI_PAGING_DEPENDENCIES_H
#define WF_CLI_PAGING_DEPENDENCIES_H

#include "cli/core/cli.h"

int wf_cli_show_dependencies(struct wf_cli *cli, const ProtobufCMessage *response);
// Reads and prints the proposals that follow from an incident. Prints nothing if there are none, or the read fails.
void wf_cli_put_incident_proposals(struct wf_cli *cli, const char *incident_id);

#endif
