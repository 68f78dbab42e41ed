// SPDX-License-Identifier: Apache-2.0
// Commands that do more than one call and show its response. Each function returns an exit code
// (cli/exit.h).
#ifndef WF_CLI_RUNS_H
#define WF_CLI_RUNS_H

struct wf_cli;

int wf_cli_run_overview(struct wf_cli *cli);
int wf_cli_run_brief(struct wf_cli *cli);
int wf_cli_run_claim(struct wf_cli *cli);
int wf_cli_run_loop(struct wf_cli *cli);
int wf_cli_run_postmortem(struct wf_cli *cli);
int wf_cli_run_postmortem_write(struct wf_cli *cli);
int wf_cli_run_postmortem_pick(struct wf_cli *cli);
int wf_cli_run_postmortem_export(struct wf_cli *cli);
int wf_cli_run_drill_start(struct wf_cli *cli);
int wf_cli_run_drill_report(struct wf_cli *cli);
int wf_cli_run_drill_scenario(struct wf_cli *cli);
int wf_cli_run_sitrep(struct wf_cli *cli);
int wf_cli_run_sitrep_show(struct wf_cli *cli);
int wf_cli_run_status_post(struct wf_cli *cli);
int wf_cli_run_vendor(struct wf_cli *cli);
int wf_cli_run_schedule(struct wf_cli *cli);
int wf_cli_run_schedule_update(struct wf_cli *cli);
int wf_cli_run_shifts(struct wf_cli *cli);
int wf_cli_run_risks(struct wf_cli *cli);
int wf_cli_run_resolve(struct wf_cli *cli);
int wf_cli_run_ack(struct wf_cli *cli);
int wf_cli_run_alert(struct wf_cli *cli);
int wf_cli_run_call(struct wf_cli *cli);
int wf_cli_run_prove(struct wf_cli *cli);
int wf_cli_run_simulate(struct wf_cli *cli);
int wf_cli_run_service(struct wf_cli *cli);
int wf_cli_run_board(struct wf_cli *cli);
int wf_cli_run_checklist(struct wf_cli *cli);
int wf_cli_run_policy(struct wf_cli *cli);
int wf_cli_run_key(struct wf_cli *cli);
int wf_cli_run_me(struct wf_cli *cli);
int wf_cli_run_card(struct wf_cli *cli);
int wf_cli_run_providers(struct wf_cli *cli);
int wf_cli_run_secret(struct wf_cli *cli);
int wf_cli_run_oidc(struct wf_cli *cli);
int wf_cli_run_oidc_show(struct wf_cli *cli);
int wf_cli_run_event(struct wf_cli *cli);
int wf_cli_run_user_set(struct wf_cli *cli);
int wf_cli_run_adopt(struct wf_cli *cli);
int wf_cli_run_user_remove(struct wf_cli *cli);
int wf_cli_run_log(struct wf_cli *cli);
int wf_cli_run_whoami(struct wf_cli *cli);
int wf_cli_run_check(struct wf_cli *cli);
int wf_cli_run_watch(struct wf_cli *cli);
int wf_cli_run_verify(struct wf_cli *cli);
int wf_cli_run_export(struct wf_cli *cli);
int wf_cli_run_status(struct wf_cli *cli);
int wf_cli_run_promote(struct wf_cli *cli);
int wf_cli_run_replace(struct wf_cli *cli);
int wf_cli_run_backup(struct wf_cli *cli);
int wf_cli_run_revoke(struct wf_cli *cli);
int wf_cli_run_restore(struct wf_cli *cli);
int wf_cli_run_init(struct wf_cli *cli);
int wf_cli_run_completion(struct wf_cli *cli);
int wf_cli_run_version(struct wf_cli *cli);
int wf_cli_run_help(struct wf_cli *cli);

#endif
