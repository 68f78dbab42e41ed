// SPDX-License-Identifier: Apache-2.0
// Claims and draft checks: calls whose request or response needs special treatment.
#include "cli/core/cli.h"
#include "cli/core/warnings/findings.h"
#include "cli/incident/runs.h"
#include "watchfire/v1/incident.pb-c.h"
#include "watchfire/v1/status.pb-c.h"

int wf_cli_show_claim(struct wf_cli *cli, const ProtobufCMessage *response)
{
    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    const Wf__RoleAssignment *role = ((const Wf__ClaimRoleResponse *)response)->role;
    bool waiting = role && role->claim;
    wf_cli_line(cli,
                waiting ? "Claimed {role.role} {role.group}; it is yours "
                          "{role.claim.valid_at} unless {role.holder} refuses"
                : role && role->acting
                    ? "{role.holder} is acting {role.role} {role.group} of {INCIDENT}"
                    : "{role.role} {role.group} of {INCIDENT} is {role.holder}'s, "
                      "epoch {role.epoch}",
                response);
    wf_cli_hint(cli, waiting ? "watchfire watch {INCIDENT}" : "watchfire brief {INCIDENT}",
                response);
    return WF_CLI_EXIT_OK;
}

int wf_cli_send_check(struct wf_cli *cli, ProtobufCMessage *request)
{
    ProtobufCMessage *response = NULL;
    int code = wf_cli_call(cli, request, &response);
    if (code != WF_CLI_EXIT_OK)
        return code;
    const char *draft = ((const Wf__CheckStatusDraftRequest *)request)->body;
    const Wf__CheckStatusDraftResponse *found = (const void *)response;
    if (!wf_cli_for_people(cli))
        code = wf_cli_show(cli, response);
    else if (found->n_findings == 0)
        fputs("No wording problems found.\n", cli->out);
    else
        wf_findings_print(cli->out, draft, found->findings, found->n_findings, cli->printer.width,
                          cli->printer.color);
    if (code == WF_CLI_EXIT_OK && found->n_findings > 0)
        code = WF_CLI_EXIT_FINDINGS;
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}
