// SPDX-License-Identifier: Apache-2.0
#include "cli/core/input/open_incident.h"

#include "watchfire/v1/incident.pb-c.h"

// The newest of the most severe ones.
static const Wf__Incident *worst(const Wf__ListIncidentsResponse *open)
{
    const Wf__Incident *found = open->incidents[0];
    for (size_t i = 1; i < open->n_incidents; i++)
        if (open->incidents[i]->severity < found->severity)
            found = open->incidents[i];
    return found;
}

bool wf_cli_choose_incident(struct wf_cli *cli, int *code)
{
    Wf__ListIncidentsRequest request = WF__LIST_INCIDENTS_REQUEST__INIT;
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    ProtobufCMessage *response = NULL;
    struct wf_err wrong = {0};
    const struct wf_cli_command *c = cli->args.command;
    if (!wf_cli_client(cli, code))
        return false;
    request.open = 1;
    if (wf_cli_look(cli, "/watchfire.v1.IncidentService/ListIncidents", &request.base, &response,
                    &err) != WF_CLIENT_OK) {
        *code = wf_cli_report_call(cli, &err, NULL);
        wf_client_error_clear(&err);
        return false;
    }
    wf_client_error_clear(&err);
    const Wf__ListIncidentsResponse *open = (const void *)response;
    bool one = open->n_incidents == 1;
    if (one)
        wf_cli_args_add(&cli->args, c->params, open->incidents[0]->id, &wrong);
    else if (open->n_incidents == 0)
        wf_fail(&wrong, WF_INVALID_ARGUMENT,
                "no incident is open; watchfire incident list shows all");
    else
        wf_fail(&wrong, WF_INVALID_ARGUMENT,
                "%zu incidents are open; choose one: watchfire %s%s%s %s", open->n_incidents,
                c->noun, c->verb ? " " : "", c->verb ? c->verb : "", worst(open)->id);
    if (open->n_incidents > 1 && wf_cli_for_people(cli))
        (void)wf_print(&cli->printer, response, "incidents", &wrong);
    protobuf_c_message_free_unpacked(response, NULL);
    if (wrong.code != WF_OK)
        *code = wf_cli_report_local(cli, &wrong);
    return one && wrong.code == WF_OK;
}
