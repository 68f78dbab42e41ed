// SPDX-License-Identifier: Apache-2.0
#include "cli/paging/declare.h"

#include "watchfire/v1/incident.pb-c.h"

static int show_restricted(struct wf_cli *cli, const ProtobufCMessage *response, bool is_private)
{
    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    wf_cli_line(cli, cli->args.command->done, response);
    wf_cli_line(cli,
                is_private ? "Private: only its members can read it"
                           : "Quiet: stakeholders, chat and webhooks are not notified",
                response);
    wf_cli_hint(cli,
                is_private ? "watchfire incident add-member {incident.id} USER"
                           : "watchfire incident announce {incident.id}",
                response);
    return WF_CLI_EXIT_OK;
}

int wf_cli_send_declaration(struct wf_cli *cli, ProtobufCMessage *request)
{
    const Wf__DeclareIncidentRequest *given = (const void *)request;
    Wf__DeclareRestrictedIncidentRequest r = WF__DECLARE_RESTRICTED_INCIDENT_REQUEST__INIT;
    bool is_private = wf_cli_args_get(&cli->args, "private") != NULL;
    ProtobufCMessage *response = NULL;

    if (!is_private && !wf_cli_args_get(&cli->args, "no-announce"))
        return wf_cli_send(cli, request, wf_cli_show);
    if (given->without_quorum) {
        wf_cli_say(cli, "watchfire: ",
                   "a quiet or private incident needs a quorum: leave out --without-quorum");
        return WF_CLI_EXIT_USAGE;
    }
    r.request_id = given->request_id;
    r.title = given->title;
    r.severity = given->severity;
    r.services = given->services;
    r.n_services = given->n_services;
    r.component_groups = given->component_groups;
    r.n_component_groups = given->n_component_groups;
    r.first_responder = given->first_responder;
    r.alert_id = given->alert_id;
    r.call_url = given->call_url;
    r.visibility = is_private ? WF__INCIDENT_VISIBILITY__PRIVATE : WF__INCIDENT_VISIBILITY__QUIET;
    int code = wf_cli_call_unless(cli, "/watchfire.v1.IncidentService/DeclareRestrictedIncident",
                                  &r.base, &response, WF_WHY_NONE);
    if (code == WF_CLI_EXIT_OK)
        code = show_restricted(cli, response, is_private);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}
