// SPDX-License-Identifier: Apache-2.0
// watchfire oidc show, which also says that there is nothing to show.
#include "cli/admin/runs.h"
#include "cli/core/cli.h"
#include "watchfire/v1/session.pb-c.h"

int wf_cli_show_oidc(struct wf_cli *cli, const ProtobufCMessage *response)
{
    if (((const Wf__GetOidcResponse *)response)->oidc || !wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    wf_cli_line(cli, "There is no OpenID Connect provider.", response);
    wf_print_staleness(&cli->printer, response);
    wf_cli_hint(cli, "watchfire help oidc set", response);
    return WF_CLI_EXIT_OK;
}
