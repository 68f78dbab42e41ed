// SPDX-License-Identifier: Apache-2.0
// The output of the commands that add or change a task.
#ifndef WF_CLI_INCIDENT_TASK_H
#define WF_CLI_INCIDENT_TASK_H

#include "cli/core/cli.h"

// Shows the response of AddTask or UpdateTask, and warns if the assignee got no message.
int wf_cli_show_task(struct wf_cli *cli, const ProtobufCMessage *response);

#endif
