// SPDX-License-Identifier: Apache-2.0
#include "cli/admin/domain_removal.h"

#include <glib.h>
#include <string.h>

#include "watchfire/v1/settings.pb-c.h"

static int confirm(struct wf_cli *cli, const char *domain)
{
    g_autofree char *warning = g_strdup_printf(
        "%s stops working at once, so alerts that are sent to it page nobody.", domain);

    wf_cli_say(cli, "warning: ", warning);
    return wf_cli_ask_to_continue(cli);
}

int wf_cli_confirm_domain_removal(struct wf_cli *cli)
{
    Wf__GetSettingsRequest request = WF__GET_SETTINGS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    const char *domain = wf_cli_args_get(&cli->args, "domain");

    if (!domain || (*domain && strcmp(domain, "none") != 0) || cli->yes ||
        wf_cli_args_get(&cli->args, "dry-run"))
        return WF_CLI_EXIT_OK;
    int code = wf_cli_call_unless(cli, "/watchfire.v1.SettingsService/GetSettings", &request.base,
                                  &response, WF_WHY_NONE);
    if (!response)
        return code;
    const Wf__ClusterSettings *settings = ((const Wf__GetSettingsResponse *)response)->settings;
    if (settings && *settings->domain)
        code = confirm(cli, settings->domain);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}
