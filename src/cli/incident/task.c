// SPDX-License-Identifier: Apache-2.0
#include "cli/incident/task.h"

#include "watchfire/v1/incident.pb-c.h"

int wf_cli_show_task(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__AddTaskResponse *added =
        response->descriptor == &wf__add_task_response__descriptor ? (const void *)response : NULL;
    bool not_notified = added ? added->assignee_not_notified
                              : ((const Wf__UpdateTaskResponse *)response)->assignee_not_notified;
    int code = wf_cli_show(cli, response);

    if (added && added->task && !*added->task->owner && wf_cli_for_people(cli))
        wf_cli_hint(cli, "watchfire task assign {INCIDENT} {task.number} NAME", response);
    if (not_notified && wf_cli_for_people(cli))
        wf_cli_say(cli, "Warning: ",
                   "the assignee could not be notified. Tell them yourself, or page them.");
    return code;
}
