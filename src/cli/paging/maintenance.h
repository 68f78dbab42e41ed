// SPDX-License-Identifier: Apache-2.0
// What the commands of maintenance, services and test alerts say about planned work.
#ifndef WF_CLI_PAGING_MAINTENANCE_H
#define WF_CLI_PAGING_MAINTENANCE_H

#include "cli/core/cli.h"

// For the responses of MaintenanceService's writes.
int wf_cli_show_maintenance_change(struct wf_cli *cli, const ProtobufCMessage *response);

// For `service maintenance` and `service resume`.
int wf_cli_send_service_maintenance(struct wf_cli *cli, ProtobufCMessage *request);

int wf_cli_show_service_list(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_service_card(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_test_alert(struct wf_cli *cli, const ProtobufCMessage *response);

#endif
