// SPDX-License-Identifier: Apache-2.0
#include "cli/incident/task.h"

#include "watchfire/v1/incident.pb-c.h"

int wf_cli_show_task(struct wf_cli *cli, const ProtobufCMessage *response)
{
    bool not_notified = response->descriptor == &wf__add_task_response__descriptor
                            ? ((const Wf__AddTaskResponse *)response)->assignee_not_notified
                            : ((const Wf__UpdateTaskResponse *)response)->assignee_not_notified;
    int code = wf_cli_show(cli, response);

    if (not_notified && wf_cli_for_people(cli))
        wf_cli_say(cli, "Warning: ",
                   "the assignee could not be notified. Tell them yourself, or page them.");
    return code;
}
