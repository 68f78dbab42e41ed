// SPDX-License-Identifier: Apache-2.0
// watchfire oidc show, which also says that there is nothing to show.
#include "cli/admin/runs.h"
#include "cli/core/cli.h"
#include "watchfire/v1/session.pb-c.h"

static int show(struct wf_cli *cli, const ProtobufCMessage *response)
{
    if (((const Wf__GetOidcResponse *)response)->oidc || cli->quiet ||
        cli->printer.format != WF_PRINT_HUMAN)
        return wf_cli_show(cli, response);
    wf_cli_line(cli, "There is no OpenID Connect provider.", response);
    wf_print_staleness(&cli->printer, response);
    wf_cli_hint(cli, "watchfire help oidc set", response);
    return WF_CLI_EXIT_OK;
}

int wf_cli_run_oidc_show(struct wf_cli *cli)
{
    return wf_cli_run_shown(cli, show);
}
