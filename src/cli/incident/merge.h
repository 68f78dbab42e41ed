// SPDX-License-Identifier: Apache-2.0
// The command `incident merge`. One thread.
#ifndef WF_CLI_INCIDENT_MERGE_H
#define WF_CLI_INCIDENT_MERGE_H

#include "cli/core/cli.h"

// Says what customers will see, asks a person who has typed the command, and sends the MergeIncidentRequest.
int wf_cli_send_incident_merge(struct wf_cli *cli, ProtobufCMessage *request);

#endif
