// SPDX-License-Identifier: Apache-2.0
// The commands for runbooks. Each wf_cli_run_ function returns an exit code (cli/core/exit.h).
#ifndef WF_CLI_RUNBOOK_H
#define WF_CLI_RUNBOOK_H

struct wf_cli;

int wf_cli_run_runbook_write(struct wf_cli *cli); // create and update
int wf_cli_run_runbook_edit(struct wf_cli *cli);
int wf_cli_run_runbook_show(struct wf_cli *cli);
int wf_cli_run_runbook_restore(struct wf_cli *cli);

// Prints an alert's recent deploys and its runbook. Needs no quorum, and prints nothing after a failure.
void wf_cli_put_alert_guidance(struct wf_cli *cli, const char *alert_id);

#endif
