// SPDX-License-Identifier: Apache-2.0
#include "cli/paging/key_setup.h"

#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "cli/core/cli.h"
#include "cli/core/output/text.h"
#include "watchfire/v1/service.pb-c.h"

static int fetch_types(struct wf_cli *cli, ProtobufCMessage **response)
{
    Wf__ListIntegrationTypesRequest request = WF__LIST_INTEGRATION_TYPES_REQUEST__INIT;
    int code = WF_CLI_EXIT_OK;
    *response = NULL;
    if (!wf_cli_client(cli, &code))
        return code;
    g_autofree char *base = g_strconcat("https://", cli->config.endpoints[0], NULL);
    request.base_url = base;
    return wf_cli_call_unless(cli, "/watchfire.v1.ServiceService/ListIntegrationTypes",
                              &request.base, response, WF_WHY_NONE);
}

int wf_cli_run_key_types(struct wf_cli *cli)
{
    ProtobufCMessage *response;
    int code = fetch_types(cli, &response);
    if (response)
        code = wf_cli_show(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

char *wf_cli_public_events_url(struct wf_cli *cli)
{
    Wf__ListIntegrationTypesRequest request = WF__LIST_INTEGRATION_TYPES_REQUEST__INIT;
    struct wf_client_error ignored = WF_CLIENT_ERROR_INIT;
    ProtobufCMessage *response = NULL;
    char *url = NULL;
    int code;
    g_autofree char *base = g_strconcat("https://", cli->config.endpoints[0], NULL);
    request.base_url = base;
    (void)wf_client_call(wf_cli_client(cli, &code),
                         "/watchfire.v1.ServiceService/ListIntegrationTypes", &request.base,
                         &response, NULL, &ignored);
    const Wf__ListIntegrationTypesResponse *all = (const void *)response;
    for (size_t i = 0; all && i < all->n_types && !url; i++)
        if (strcmp(all->types[i]->id, "pagerduty") == 0 &&
            !g_str_has_prefix(all->types[i]->url, base))
            url = g_strdup(all->types[i]->url);
    protobuf_c_message_free_unpacked(response, NULL);
    wf_client_error_clear(&ignored);
    return url;
}

// Does not wrap lines, so that they can be pasted.
static void put_with_key(FILE *out, const char *text, const char *secret)
{
    g_autoptr(GString) filled = g_string_new(text);
    struct wf_buf clean;
    if (secret)
        g_string_replace(filled, "YOUR_INTEGRATION_KEY", secret, 0);
    wf_buf_init(&clean, WF_COMMAND_MAX);
    wf_text_clean(&clean, filled->str, filled->len, false);
    const char *printable = wf_buf_cstr(&clean);
    fputs(printable ? printable : "", out);
    wf_buf_free(&clean);
}

static int show_type(struct wf_cli *cli, const Wf__IntegrationType *type, const char *secret)
{
    if (cli->printer.format != WF_PRINT_HUMAN)
        return wf_cli_show(cli, &type->base);
    g_autofree char *heading = g_strdup_printf("\nURL: %s\n\n%s:\n", type->url, type->snippet_name);
    if (!cli->quiet) {
        wf_cli_say(cli, "", type->instructions);
        put_with_key(cli->err, heading, secret);
    }
    put_with_key(secret ? cli->err : cli->out, type->snippet, secret);
    return WF_CLI_EXIT_OK;
}

int wf_cli_key_setup(struct wf_cli *cli, const char *type, const char *secret)
{
    ProtobufCMessage *response;
    struct wf_err err;
    int code = fetch_types(cli, &response);
    if (!response)
        return code;
    const Wf__ListIntegrationTypesResponse *all = (const void *)response;
    size_t i = 0;
    while (i < all->n_types && strcmp(all->types[i]->id, type) != 0)
        i++;
    if (i < all->n_types) {
        code = show_type(cli, all->types[i], secret);
    } else {
        wf_fail(&err, WF_INVALID_ARGUMENT,
                "unknown integration type; `watchfire key types` lists the types");
        code = wf_cli_report_local(cli, &err);
    }
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}
