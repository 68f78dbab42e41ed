// SPDX-License-Identifier: Apache-2.0
// `watchfire key`: integration keys, their setup instructions and test alerts.
#include <glib.h>
#include <string.h>

#include "cli/core/cli.h"
#include "cli/core/commands/command_params.h"
#include "cli/core/input/request.h"
#include "cli/paging/maintenance.h"
#include "cli/paging/key_setup.h"
#include "cli/paging/runs.h"
#include "watchfire/v1/service.pb-c.h"

#define SERVICE_CALL(m) .service = &wf__service_service__descriptor, .method = m
#define TYPE_HELP       "the monitoring tool, from `watchfire key types`"
#define SCOPE_HELP                                                                                 \
    "wider access: alerts:read, alerts:write, changes:write, heartbeats:ping, "                    \
    "oncall:read, tickets:write. With changes:write, only alerts:send lets the key send alerts "   \
    "(none)"

// A script that sets the same scopes again must not stop the key's alerts.
static int update(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__UpdateRoutingKeyRequest *r = (Wf__UpdateRoutingKeyRequest *)request;

    for (size_t i = 0; i < r->key->n_scopes; i++)
        if (strcmp(r->key->scopes[i], "changes:write") == 0)
            r->keep_added_scope = !wf_cli_args_get(&cli->args, "remove-added-scope");
    return wf_cli_send(cli, request, wf_cli_show);
}

// Fills in a TriggerAlert request for the service of the key on the command line.
static int address_test(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__GetRoutingKeyRequest get = WF__GET_ROUTING_KEY_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    struct wf_err err;
    get.id = wf_cli_args_get(&cli->args, "KEY");
    int code = wf_cli_call_unless(cli, "/watchfire.v1.ServiceService/GetRoutingKey", &get.base,
                                  &response, WF_WHY_NONE);
    const Wf__RoutingKey *key = response ? ((Wf__GetRoutingKeyResponse *)response)->key : NULL;
    if (key) {
        g_autofree char *summary =
            g_strconcat("Test alert for ", *key->name ? key->name : key->id, NULL);
        if (wf_cli_request_set(request, "service", WF_PARAM_STRING, key->service, &err) != WF_OK ||
            wf_cli_request_set(request, "signal.summary", WF_PARAM_STRING, summary, &err) != WF_OK)
            code = wf_cli_report_local(cli, &err);
    }
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

static int send_test(struct wf_cli *cli, ProtobufCMessage *request)
{
    int code = address_test(cli, request);
    if (code == WF_CLI_EXIT_OK)
        return wf_cli_send(cli, request, wf_cli_show_test_alert);
    return code;
}

static int run_snippet(struct wf_cli *cli)
{
    return wf_cli_key_setup(cli, wf_cli_args_get(&cli->args, "TYPE"), NULL);
}

static const struct wf_cli_command commands[] = {
    {.noun = "key",
     .verb = "create",
     .alias = "new add",
     .summary = "Create an integration key; its secret is shown once",
     SERVICE_CALL("CreateRoutingKey"),
     .params = PARAMS(ARG("SERVICE", "service", STRING, "the service that receives its alerts"),
                      OPT_ARG("NAME", "name", STRING, "who uses it: \"prometheus-fra\""),
                      FLAG("type", 0, "type", STRING, TYPE_HELP),
                      FLAG("scope", 0, "scopes", LIST, SCOPE_HELP),
                      FLAG("import", 0, NULL, BOOL,
                           "reuse a key from another pager, read from a prompt or standard input")),
     .view = "key",
     .id = "secret",
     .done = "{key.id} for {key.service}:\n{secret}",
     .send = wf_cli_send_key},
    {.noun = "key",
     LIST_VERB("keys", "id"),
     .summary = "List integration keys, without their secrets",
     SERVICE_CALL("ListRoutingKeys"),
     .params = PARAMS(OPT_ARG("SERVICE", "service", STRING, "only its keys"), SEARCH_FLAGS)},
    {.noun = "key",
     SHOW_VERB("key", "id"),
     .summary = "Show a key's last event and last rejected request",
     SERVICE_CALL("GetRoutingKey"),
     .params = PARAMS(ARG("KEY", "id", STRING, "\"key-3\""), STALE_FLAG)},
    {.noun = "key",
     UPDATE_VERB("key", "id"),
     .summary = "Change a key's name, type or scopes",
     SERVICE_CALL("UpdateRoutingKey"),
     .params = PARAMS(KEY_ARG("KEY", "key.id", STRING, "\"key-3\""),
                      FLAG("name", 0, "key.name", STRING, "who uses it"),
                      FLAG("type", 0, "key.type", STRING, TYPE_HELP),
                      CLEARABLE_FLAG("scope", "key.scopes", LIST, "none", SCOPE_HELP),
                      FLAG("remove-added-scope", 0, NULL, BOOL,
                           "with --scope: remove alerts:send if Watchfire has added it")),
     .send = update},
    {.noun = "key",
     .verb = "types",
     .summary = "List the supported monitoring tools and their URLs",
     SERVICE_CALL("ListIntegrationTypes"),
     .params = (const struct wf_cli_param[]){{0}},
     VIEW("types", "id"),
     .run = wf_cli_run_key_types},
    {.noun = "key",
     .verb = "snippet",
     .summary = "Print the configuration to paste into a monitoring tool",
     SERVICE_CALL("ListIntegrationTypes"),
     .params = PARAMS(ARG("TYPE", NULL, STRING, TYPE_HELP)),
     .run = run_snippet},
    {.noun = "key",
     .verb = "test",
     .summary = "Open a test alert, which pages the key's service",
     .service = &wf__alert_service__descriptor,
     .method = "TriggerAlert",
     .params = PARAMS(ARG("KEY", NULL, STRING, "\"key-3\"")),
     .presets = PRESETS({"signal.severity", "critical"}),
     VIEW("alert", "id"),
     .done = "{alert.id} is {alert.state}: {alert.signal.summary}",
     .next = "watchfire alert resolve {alert.id}",
     .send = send_test},
    {.noun = "key",
     .verb = "delete",
     .alias = "rm remove revoke",
     .summary = "Delete an integration key",
     SERVICE_CALL("DeleteRoutingKey"),
     .params = PARAMS(ARG("KEY", "id", STRING, "\"key-3\"")),
     CONFIRM("{KEY} will stop working immediately: alerts sent with it page nobody. Its open "
             "alerts page again the next time they fire, even if acknowledged"),
     .done = "{KEY} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_key = {
    .nouns = NOUNS({"key", NULL, "Integration keys for monitoring tools"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__integration_type__descriptor,
         COLUMNS(TEXT("TYPE", "id"), TEXT("TOOL", "label"), TEXT("URL", "url"))},
        {&wf__routing_key__descriptor,
         COLUMNS(
             TEXT("ID", "id"), TEXT("SERVICE", "service"), TEXT("TYPE", "type"),
             TEXT("BY", "created_by"), AGO("CREATED", "created_at"),
             {.header = "USED", .path = "last_used_at", .time = WF_TIME_RELATIVE, .empty = "never"},
             AGO("REJECTED", "last_rejection.at"), TEXT("SCOPES", "scopes"),
             TEXT("NAME", "name"))})};
