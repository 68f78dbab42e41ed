// SPDX-License-Identifier: Apache-2.0
// This folder's commands that do more than make one call and print its response. Each function
// returns an exit code (cli/core/exit.h).
#ifndef WF_CLI_CORE_RUNS_H
#define WF_CLI_CORE_RUNS_H

struct wf_cli;

int wf_cli_run_risks(struct wf_cli *cli);
int wf_cli_run_adopt(struct wf_cli *cli);
int wf_cli_run_user_remove(struct wf_cli *cli);
int wf_cli_run_log(struct wf_cli *cli);
int wf_cli_run_completion(struct wf_cli *cli);
int wf_cli_run_version(struct wf_cli *cli);
int wf_cli_run_help(struct wf_cli *cli);

#endif
