// SPDX-License-Identifier: Apache-2.0
// This folder's commands that do more than make one call and print its response. Each function
// returns an exit code (cli/core/exit.h).
#ifndef WF_CLI_PAGING_RUNS_H
#define WF_CLI_PAGING_RUNS_H

#include "cli/core/cli.h"

int wf_cli_run_schedule(struct wf_cli *cli);
int wf_cli_send_schedule_update(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_send_secondary(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_send_follow(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_send_temporary_rules(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_send_override(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_show_shifts(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_send_team_timeline(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_show_handoff(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_handoff_note(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_send_swap(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_send_time_off(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_show_absences(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_cancel_time_off(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_request_cover(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_accept_cover(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_send_conflicts(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_run_resolve(struct wf_cli *cli);
int wf_cli_run_ack(struct wf_cli *cli);
int wf_cli_run_alert(struct wf_cli *cli);
int wf_cli_run_call(struct wf_cli *cli);
int wf_cli_send_prove(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_show_simulate(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_service(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_send_board(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_show_checklist(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_advance(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_set_check(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_send_hours(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_show_policy(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_send_key(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_show_me(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_card(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_providers(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_send_secret(struct wf_cli *cli, ProtobufCMessage *request);
// Reads one line from standard input, or from the terminal without echo, into a request's field.
int wf_cli_read_secret(struct wf_cli *cli, ProtobufCMessage *request, const char *field,
                       struct wf_err *err);
int wf_cli_send_probe_credentials(struct wf_cli *cli, ProtobufCMessage *request);

#endif
