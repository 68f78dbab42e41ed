// SPDX-License-Identifier: Apache-2.0
// The commands of webhooks, stakeholders and the status page that do more than one call.
#ifndef WF_CLI_INCIDENT_OUTBOUND_H
#define WF_CLI_INCIDENT_OUTBOUND_H

#include "cli/core/cli.h"

// Create or update a webhook with the file of --template, or the status page with that of --logo.
int wf_cli_run_webhook(struct wf_cli *cli);
int wf_cli_run_site(struct wf_cli *cli);

// Sends a test to a webhook or stakeholder, and waits for the result. Exits with 1 if it failed.
int wf_cli_show_outbound_test(struct wf_cli *cli, const ProtobufCMessage *response);

#endif
