// SPDX-License-Identifier: Apache-2.0
// `watchfire team show`: a team, who is on call for it, and its resources.
#ifndef WF_CLI_TEAM_SHOW_H
#define WF_CLI_TEAM_SHOW_H

struct wf_cli;

int wf_cli_run_team_show(struct wf_cli *cli);

#endif
