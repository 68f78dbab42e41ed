// SPDX-License-Identifier: Apache-2.0
// The commands with which an incident holds a place, and what other commands say about those holds.
#ifndef WF_CLI_INCIDENT_PLACES_H
#define WF_CLI_INCIDENT_PLACES_H

#include "cli/core/cli.h"

// Shows a person what the request would hold, and asks before it sends it.
int wf_cli_send_place_hold(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_show_place_release(struct wf_cli *cli, const ProtobufCMessage *response);

// Shows an offered or accepted role. For the commander's, it adds the places that the incident holds.
int wf_cli_show_role_change(struct wf_cli *cli, const ProtobufCMessage *response);

#endif
