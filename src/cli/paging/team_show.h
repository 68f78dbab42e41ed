// SPDX-License-Identifier: Apache-2.0
// `watchfire team show`: a team, who is on call for it, and its resources.
#ifndef WF_CLI_TEAM_SHOW_H
#define WF_CLI_TEAM_SHOW_H

#include "cli/core/cli.h"

int wf_cli_show_team(struct wf_cli *cli, const ProtobufCMessage *response);

#endif
