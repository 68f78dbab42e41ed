// SPDX-License-Identifier: Apache-2.0
// Shows alerts. One thread.
#ifndef WF_CLI_ALERT_H
#define WF_CLI_ALERT_H

#include "cli/core/cli.h"
#include "watchfire/v1/alert.pb-c.h"

// Prints a table of people who were called, with their answers.
void wf_cli_put_called(struct wf_cli *cli, Wf__PagedPerson **people, size_t n);

#endif
