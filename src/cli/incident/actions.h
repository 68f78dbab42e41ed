// SPDX-License-Identifier: Apache-2.0
// What the commands for action items show and ask. Each function returns an exit code.
#ifndef WF_CLI_INCIDENT_ACTIONS_H
#define WF_CLI_INCIDENT_ACTIONS_H

#include "cli/core/cli.h"
#include "watchfire/v1/postmortem.pb-c.h"

// Shows the action item of a response, with its owner and its ticket.
int wf_cli_show_action(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_converted_tasks(struct wf_cli *cli, const ProtobufCMessage *response);
// These add the local date of --by to the request. The last one also adds the numbers of --task.
int wf_cli_send_add_action(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_send_update_action(struct wf_cli *cli, ProtobufCMessage *request);
int wf_cli_send_convert_tasks(struct wf_cli *cli, ProtobufCMessage *request);

// A list may end with tasks that have no due date. They are printed apart, so that nobody takes a task's number for an
// action item's. The first function returns how many action items precede them.
size_t wf_cli_count_dated(Wf__Action *const *all, size_t n);
void wf_cli_put_undated(struct wf_cli *cli, Wf__Action *const *tasks, size_t n);

// For a person, the list also has the open tasks of resolved incidents, and nothing of drills.
int wf_cli_send_list_actions(struct wf_cli *cli, ProtobufCMessage *request);

#endif
