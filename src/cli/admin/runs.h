// SPDX-License-Identifier: Apache-2.0
// This folder's commands that do more than make one call and print its response. Each function
// returns an exit code (cli/core/exit.h).
#ifndef WF_CLI_ADMIN_RUNS_H
#define WF_CLI_ADMIN_RUNS_H

#include "cli/core/cli.h"

int wf_cli_show_oidc(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_send_oidc(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_run_login(struct wf_cli *cli);
int wf_cli_run_offboard(struct wf_cli *cli);
int wf_cli_run_confirm_deactivation(struct wf_cli *cli);
int wf_cli_run_confirm_demotion(struct wf_cli *cli);
int wf_cli_run_user_restore(struct wf_cli *cli);
int wf_cli_send_reactivate(struct wf_cli *cli, ProtobufCMessage *message);
int wf_cli_run_user_email(struct wf_cli *cli);
int wf_cli_send_user_invite(struct wf_cli *cli, ProtobufCMessage *message);
int wf_cli_show_whoami(struct wf_cli *cli, const ProtobufCMessage *response);

#endif
