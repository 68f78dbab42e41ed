// SPDX-License-Identifier: Apache-2.0
// Shows the product's health. One thread.
#ifndef WF_CLI_HEALTH_H
#define WF_CLI_HEALTH_H

#include "cli/core/cli.h"
#include "watchfire/v1/vital.pb-c.h"

// Prints the vitals and an empty line, or nothing if there are none.
void wf_cli_put_health(struct wf_cli *cli, Wf__VitalReading *const *health, size_t n);

int wf_cli_show_health(struct wf_cli *cli, const ProtobufCMessage *response);

#endif
