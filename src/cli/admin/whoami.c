// SPDX-License-Identifier: Apache-2.0
// watchfire whoami: shows who the caller is.
#include "cli/admin/runs.h"
#include "cli/core/cli.h"
#include "watchfire/v1/access.pb-c.h"

int wf_cli_show_whoami(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__WhoAmIResponse *r = (const void *)response;
    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    if (r->actor && r->actor->role) {
        wf_cli_line(cli,
                    r->auditor
                        ? "{actor.name} ({display_name}), access level {actor.role}, auditor, by "
                          "{credential} {token_id}"
                        : "{actor.name} ({display_name}), access level {actor.role}, by "
                          "{credential} {token_id}",
                    response);
    } else {
        wf_cli_line(
            cli,
            "{actor.name}, by {credential} {token_id}: no access level, so all requests are denied",
            response);
        bool person = r->actor && r->actor->kind == WF__ACTOR_KIND__USER;
        wf_cli_hint(cli,
                    person
                        ? "an admin runs: watchfire user set {actor.name} ROLE"
                        : "an admin runs: watchfire user set {actor.name} ROLE --kind {actor.kind}",
                    response);
    }
    return WF_CLI_EXIT_OK;
}
