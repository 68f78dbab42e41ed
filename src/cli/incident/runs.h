// SPDX-License-Identifier: Apache-2.0
// This folder's commands that do more than make one call and print its response. Each function
// returns an exit code (cli/core/exit.h).
#ifndef WF_CLI_INCIDENT_RUNS_H
#define WF_CLI_INCIDENT_RUNS_H

#include "cli/core/cli.h"

int wf_cli_show_overview(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_run_brief(struct wf_cli *cli);
int wf_cli_show_claim(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_run_loop(struct wf_cli *cli);
int wf_cli_send_postmortem(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_run_postmortem_write(struct wf_cli *cli);
int wf_cli_show_postmortem_publish(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_run_postmortem_pick(struct wf_cli *cli);
int wf_cli_show_postmortem_export(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_postmortem_history(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_postmortem_version(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_send_postmortem_restore(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_run_drill_start(struct wf_cli *cli);
int wf_cli_show_drill_report(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_run_drill_scenario(struct wf_cli *cli);
int wf_cli_run_sitrep(struct wf_cli *cli);
int wf_cli_show_sitrep(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_status_post(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_status_edit(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_send_resolution(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_show_incident_times(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_send_vendor(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_send_user_set(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_send_check(struct wf_cli *cli, ProtobufCMessage *request);

#endif
