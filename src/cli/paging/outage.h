// SPDX-License-Identifier: Apache-2.0
// The output of the commands about causes and symptoms.
#ifndef WF_CLI_PAGING_OUTAGE_H
#define WF_CLI_PAGING_OUTAGE_H

#include "cli/core/cli.h"
#include "watchfire/v1/alert.pb-c.h"

int wf_cli_show_hold(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_release(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_outage(struct wf_cli *cli, const ProtobufCMessage *response);

// Prints each cause, and below it a line for each service with symptoms.
void wf_cli_put_outages(struct wf_cli *cli, Wf__Outage *const *outages, size_t n);

#endif
