// SPDX-License-Identifier: Apache-2.0
// This folder's commands that do more than make one call and print its response. Each function
// returns an exit code (cli/core/exit.h).
#ifndef WF_CLI_CLUSTER_RUNS_H
#define WF_CLI_CLUSTER_RUNS_H

#include "cli/core/cli.h"

int wf_cli_send_watch(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_run_verify(struct wf_cli *cli);
int wf_cli_run_export(struct wf_cli *cli);
int wf_cli_send_status(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_run_promote(struct wf_cli *cli);
int wf_cli_run_replace(struct wf_cli *cli);
int wf_cli_run_shrink(struct wf_cli *cli);
int wf_cli_run_invite(struct wf_cli *cli);
int wf_cli_run_renew(struct wf_cli *cli);
int wf_cli_run_remove(struct wf_cli *cli);
int wf_cli_run_backup(struct wf_cli *cli);
int wf_cli_send_revoke(struct wf_cli *cli, ProtobufCMessage *asked);
int wf_cli_run_rotate_key(struct wf_cli *cli);
int wf_cli_show_key_status(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_run_restore(struct wf_cli *cli);
int wf_cli_run_init(struct wf_cli *cli);

#endif
