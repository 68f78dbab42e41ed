// SPDX-License-Identifier: Apache-2.0
#include "cli/incident/merge.h"

#include "watchfire/v1/incident.pb-c.h"

// The merge itself reports every failure.
static int confirm(struct wf_cli *cli, const Wf__MergeIncidentRequest *merge)
{
    Wf__PreviewMergeRequest q = WF__PREVIEW_MERGE_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    int code = WF_CLI_EXIT_OK;

    q.incident_id = merge->incident_id;
    q.into = merge->into;
    if (!wf_cli_client(cli, &code) || wf_cli_look(cli, "/watchfire.v1.IncidentService/PreviewMerge",
                                                  &q.base, &response, NULL) != WF_CLIENT_OK)
        return code;
    const Wf__PreviewMergeResponse *preview = (const void *)response;
    for (size_t i = 0; i < preview->n_moves; i++)
        wf_cli_say(cli, "", preview->moves[i]);
    for (size_t i = 0; i < preview->n_effects; i++)
        wf_cli_say(cli, "", preview->effects[i]);
    if (preview->n_moves + preview->n_effects > 0)
        code = wf_cli_ask_to_continue(cli);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

int wf_cli_send_incident_merge(struct wf_cli *cli, ProtobufCMessage *request)
{
    int code = wf_cli_for_people(cli) ? confirm(cli, (const void *)request) : WF_CLI_EXIT_OK;

    return code == WF_CLI_EXIT_OK ? wf_cli_send(cli, request, wf_cli_show) : code;
}
