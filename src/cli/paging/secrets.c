// SPDX-License-Identifier: Apache-2.0
// Secrets of providers, and routing keys. They are read from the terminal or standard input, since
// everybody on a machine can read a command line.
#include <glib.h>
#include <openssl/crypto.h>
#include <string.h>

#include "base/limits.h"
#include "base/limits/delivery.h"
#include "cli/core/cli.h"
#include "cli/core/input/prompt.h"
#include "cli/core/input/request.h"
#include "cli/core/output/text.h"
#include "cli/paging/key_setup.h"
#include "cli/paging/runs.h"
#include "proto/fields.h"
#include "state/integrations/key_access.h"
#include "watchfire/v1/service.pb-c.h"

int wf_cli_read_secret(struct wf_cli *cli, ProtobufCMessage *request, const char *field,
                       struct wf_err *err)
{
    char text[WF_SECRET_MAX + 4] = ""; // with CR, LF, a byte too many, and NUL
    size_t n = cli->terminal_in
                   ? wf_prompt_hidden(cli->in, cli->err, "Secret", text, sizeof text - 1)
                   : fread(text, 1, sizeof text - 1, cli->in);
    int rc;
    while (n > 0 && (text[n - 1] == '\n' || text[n - 1] == '\r'))
        text[--n] = '\0';
    if (n == 0 || ferror(cli->in))
        rc = wf_fail(err, WF_INVALID_ARGUMENT,
                     "no secret was read: type it, or give it on standard input");
    else if (n > WF_SECRET_MAX || strcspn(text, "\r\n") != n)
        rc = wf_fail(err, WF_INVALID_ARGUMENT, "the secret must be one line of at most %d bytes",
                     WF_SECRET_MAX);
    else
        rc = wf_cli_request_set(request, field, WF_PARAM_STRING, text, err);
    OPENSSL_cleanse(text, sizeof text);
    return rc;
}

static int send_with(struct wf_cli *cli, ProtobufCMessage *request, bool secret,
                     wf_cli_show_fn show)
{
    struct wf_err err;
    if (secret && wf_cli_read_secret(cli, request, "secret", &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    return wf_cli_send(cli, request, show);
}

int wf_cli_send_secret(struct wf_cli *cli, ProtobufCMessage *request)
{
    return send_with(cli, request, !wf_cli_args_get(&cli->args, "clear"), wf_cli_show);
}

// Show a new key with the command that sends a first alert.
static int show_key(struct wf_cli *cli, const ProtobufCMessage *response)
{
    int code = wf_cli_show(cli, response);
    if (!wf_cli_for_people(cli))
        return code;
    const Wf__RoutingKey *key = ((const Wf__CreateRoutingKeyResponse *)response)->key;
    const char *type = wf_cli_args_get(&cli->args, "type");
    if (wf_is_deploy_key(key)) {
        wf_cli_hint(
            cli,
            "save the key now, it is not shown again\n"
            "it reports deploys to /v2/change/enqueue, and needs the scope " WF_SCOPE_ALERTS_SEND
            " to send alerts\n"
            "see docs/guides/deploys.md",
            response);
        return code;
    }
    if (type && *type) {
        wf_cli_hint(cli, "save the key now, it is not shown again", response);
        (void)wf_cli_key_setup(cli, type,
                               wf_field_text(response, "secret")); // the key exists anyway
        return code;
    }
    if (key && wf_key_has_scope(key, WF_SCOPE_TICKETS)) {
        wf_cli_hint(cli,
                    "save the key now, it is not shown again\n"
                    "have the helpdesk post to /hooks/tickets, with the key as its bearer token\n"
                    "see docs/guides/customers.md",
                    response);
        return code;
    }
    struct wf_buf line;
    wf_buf_init(&line, WF_COMMAND_MAX);
    g_autofree char *url = wf_cli_public_events_url(cli);
    if (url) {
        wf_buf_puts(&line, "curl ");
        wf_text_quote(&line, url);
    } else {
        wf_buf_printf(&line, "curl 'https://%s/v2/enqueue' \\\n  --cacert ",
                      cli->config.endpoints[0]);
        wf_text_quote(&line, cli->config.ca);
    }
    wf_buf_puts(&line,
                " \\\n  -H content-type:application/json -d '{\"event_action\":\"trigger\",\n");
    wf_text_fill(&line, "  \"routing_key\":\"{secret}\",\n", response, &cli->args, 0);
    wf_buf_puts(
        &line,
        "  \"payload\":{\"summary\":\"A test\",\"source\":\"curl\",\"severity\":\"critical\"}}'");
    wf_cli_hint(cli, "save the key now, it is not shown again. This command pages {key.service}:",
                response);
    const char *s = wf_buf_cstr(&line);
    fprintf(cli->err, "%s\n", s ? s : "");
    wf_buf_free(&line);
    return code;
}

int wf_cli_send_key(struct wf_cli *cli, ProtobufCMessage *request)
{
    return send_with(cli, request, wf_cli_args_get(&cli->args, "import") != NULL, show_key);
}
