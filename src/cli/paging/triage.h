// SPDX-License-Identifier: Apache-2.0
// Commands that act on several alerts, given by their ids or by a filter. One thread.
#ifndef WF_CLI_TRIAGE_H
#define WF_CLI_TRIAGE_H

#include "cli/core/cli.h"

// True if the command line has a filter or more than one id.
bool wf_cli_selects_many(const struct wf_cli *cli);
// Runs the command's action for each selected alert. Fails if it fails for any alert.
int wf_cli_run_bulk(struct wf_cli *cli);

int wf_cli_run_merge(struct wf_cli *cli);
int wf_cli_run_silence_like(struct wf_cli *cli);
int wf_cli_show_history(struct wf_cli *cli, const ProtobufCMessage *response);
// Counts an incident's open alerts in *n, and asks a person whether to resolve them. Returns their IDs if so, or else
// NULL. The caller frees them with g_strfreev().
char **wf_cli_offer_alerts_of(struct wf_cli *cli, const char *incident_id, size_t *n);
// Takes a GetHeartbeatResponse, and resolves the alerts that its source has not repeated since it returned.
int wf_cli_close_stale(struct wf_cli *cli, const ProtobufCMessage *response);

// Prints the alert's newest notes, if it has any and a node answers quickly.
void wf_cli_put_alert_notes(struct wf_cli *cli, const char *id);

#endif
