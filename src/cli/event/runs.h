// SPDX-License-Identifier: Apache-2.0
// This folder's commands that do more than make one call and print its response. Each function
// returns an exit code (cli/core/exit.h).
#ifndef WF_CLI_EVENT_RUNS_H
#define WF_CLI_EVENT_RUNS_H

struct wf_cli;

int wf_cli_run_event(struct wf_cli *cli);

#endif
