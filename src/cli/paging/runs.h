// SPDX-License-Identifier: Apache-2.0
// This folder's commands that do more than make one call and print its response. Each function
// returns an exit code (cli/core/exit.h).
#ifndef WF_CLI_PAGING_RUNS_H
#define WF_CLI_PAGING_RUNS_H

struct wf_cli;

int wf_cli_run_schedule(struct wf_cli *cli);
int wf_cli_run_schedule_update(struct wf_cli *cli);
int wf_cli_run_shifts(struct wf_cli *cli);
int wf_cli_run_team_timeline(struct wf_cli *cli);
int wf_cli_run_handoff(struct wf_cli *cli);
int wf_cli_run_handoff_note(struct wf_cli *cli);
int wf_cli_run_swap(struct wf_cli *cli);
int wf_cli_run_time_off(struct wf_cli *cli);
int wf_cli_run_cancel_time_off(struct wf_cli *cli);
int wf_cli_run_request_cover(struct wf_cli *cli);
int wf_cli_run_accept_cover(struct wf_cli *cli);
int wf_cli_run_conflicts(struct wf_cli *cli);
int wf_cli_run_resolve(struct wf_cli *cli);
int wf_cli_run_ack(struct wf_cli *cli);
int wf_cli_run_alert(struct wf_cli *cli);
int wf_cli_run_call(struct wf_cli *cli);
int wf_cli_run_prove(struct wf_cli *cli);
int wf_cli_run_simulate(struct wf_cli *cli);
int wf_cli_run_service(struct wf_cli *cli);
int wf_cli_run_board(struct wf_cli *cli);
int wf_cli_run_checklist(struct wf_cli *cli);
int wf_cli_run_advance(struct wf_cli *cli);
int wf_cli_run_set_check(struct wf_cli *cli);
int wf_cli_run_hours(struct wf_cli *cli);
int wf_cli_run_policy(struct wf_cli *cli);
int wf_cli_run_key(struct wf_cli *cli);
int wf_cli_run_me(struct wf_cli *cli);
int wf_cli_run_card(struct wf_cli *cli);
int wf_cli_run_providers(struct wf_cli *cli);
int wf_cli_run_secret(struct wf_cli *cli);
// Reads one line from standard input, or from the terminal without echo, into a request's field.
struct ProtobufCMessage;
struct wf_err;
int wf_cli_read_secret(struct wf_cli *cli, struct ProtobufCMessage *request, const char *field,
                       struct wf_err *err);
int wf_cli_run_probe_credentials(struct wf_cli *cli);
int wf_cli_run_oidc(struct wf_cli *cli);

#endif
