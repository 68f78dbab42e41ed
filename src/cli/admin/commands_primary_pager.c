// SPDX-License-Identifier: Apache-2.0
// The commands of `watchfire primary-pager`.
#include "base/file_write.h"
#include "base/limits/state.h"
#include "base/text/bom.h"
#include "cli/admin/code.h"
#include "cli/core/commands/command_params.h"
#include "cli/paging/runs.h"
#include "config/code/import.h"
#include "config/code/import_backup.h"

#define SERVICE "/watchfire.v1.PrimaryPagerService/"

static int set_keys(struct wf_cli *cli, struct wf_setup *s, const Wf__PrimaryPager *p)
{
    const char *keys = wf_cli_args_get(&cli->args, "keys");
    Wf__SetPrimaryPagerSecretRequest **requests;
    WF_SCOPED_BUF(dump, WF_CODE_FILE_MAX);
    int code = WF_CLI_EXIT_OK;
    struct wf_err err;
    int rc = wf_text_file_read(wf_cli_args_get(&cli->args, "FILE"), cli->in, &dump, &err);

    if (rc == WF_OK && keys)
        rc = wf_cli_add_keys(cli, keys, &dump, &err);
    if (rc == WF_OK)
        rc = wf_import(s, p->type == WF__PRIMARY_PAGER_TYPE__OPSGENIE ? "opsgenie" : "pagerduty",
                       (struct wf_bytes){dump.data, dump.len}, cli->printer.now, &(unsigned){0},
                       &err);
    if (rc != WF_OK)
        return wf_cli_report_local(cli, &err);
    size_t n = wf_import_backup_keys(s, p, &requests);
    for (size_t i = 0; i < n && code == WF_CLI_EXIT_OK; i++) {
        ProtobufCMessage *response = NULL;
        code = wf_cli_call_unless(cli, SERVICE "SetPrimaryPagerSecret", &requests[i]->base,
                                  &response, WF_WHY_NONE);
        protobuf_c_message_free_unpacked(response, NULL);
    }
    if (code == WF_CLI_EXIT_OK && !cli->quiet)
        fprintf(cli->out,
                cli->printer.format == WF_PRINT_HUMAN
                    ? "Set the integration keys of %zu of %zu services\n"
                    : "{\"keys\":%zu,\"services\":%zu}\n",
                n, p->n_services);
    return code;
}

static int import_keys(struct wf_cli *cli, const ProtobufCMessage *response)
{
    struct wf_setup *s = wf_setup_new(cli->schema);
    int code = set_keys(cli, s, ((const Wf__GetPrimaryPagerResponse *)response)->primary_pager);

    wf_setup_free(s);
    return code;
}

#define CALL(m)  .service = &wf__primary_pager_service__descriptor, .method = m
#define NAME_ARG ARG("NAME", "name", STRING, "the primary pager's name")
#define NAME_KEY KEY_ARG("NAME", "primary_pager.name", STRING, "the primary pager's name")
#define SHOWN    .view = "primary_pager", .id = "primary_pager.name"
#define SETTINGS                                                                                   \
    FLAG("display", 'd', "primary_pager.display_name", STRING, "the name shown in the console"),   \
        CLEARABLE_FLAG("service", "primary_pager.services", LIST, "none",                          \
                       "the services that wait for it"),                                           \
        FLAG("wait", 0, "primary_pager.wait", MINUTES,                                             \
             "page if not acknowledged there by then (5m)"),                                       \
        FLAG("forward", 0, "primary_pager.forward", BOOL, "forward each alert to it"),             \
        CLEARABLE_FLAG("url", "primary_pager.url", STRING, "default",                              \
                       "its API's base URL, for the EU region or Jira")

static const struct wf_cli_command commands[] = {
    {.noun = "primary-pager",
     LIST_VERB("primary_pagers", "name"),
     .summary = "List the pagers that Watchfire backs up",
     CALL("ListPrimaryPagers"),
     .params = PARAMS(PAGE_FLAGS)},
    {.noun = "primary-pager",
     .verb = "show",
     .alias = "get",
     .summary = "Show a primary pager's settings and status",
     CALL("GetPrimaryPager"),
     .params = PARAMS(NAME_ARG, STALE_FLAG),
     SHOWN},
    {.noun = "primary-pager",
     .verb = "create",
     .alias = "new add",
     .summary = "Put services behind PagerDuty or Opsgenie",
     CALL("CreatePrimaryPager"),
     .params = PARAMS(ARG("NAME", "primary_pager.name", STRING, "a permanent name"),
                      ARG("TYPE", "primary_pager.type", ENUM, "the product"), SETTINGS),
     SHOWN,
     .done = "Created primary pager {NAME}. Point its webhook to /hooks/primary/{NAME}",
     .next = "watchfire primary-pager secret {NAME}"},
    {.noun = "primary-pager",
     .verb = "update",
     .alias = "set edit",
     .summary = "Change a primary pager",
     CALL("UpdatePrimaryPager"),
     .params = PARAMS(
         NAME_KEY, SETTINGS,
         OFF_FLAG("no-forward", "primary_pager.forward", "monitoring sends alerts to both pagers")),
     SHOWN},
    {.noun = "primary-pager",
     .verb = "secret",
     .summary = "Set the webhook secret or a key from standard input",
     CALL("SetPrimaryPagerSecret"),
     .params =
         PARAMS(NAME_ARG,
                FLAG("service", 0, "service", STRING, "it is the integration key for this service"),
                FLAG("default-key", 0, "key", BOOL, "it is the key for all other services"),
                FLAG("clear", 0, NULL, BOOL, "remove the secret")),
     .done = "Changed a secret of primary pager {NAME}",
     .send = wf_cli_send_secret},
    {.noun = "primary-pager",
     .verb = "import-keys",
     .summary = "Set the services' integration keys from a dump",
     CALL("GetPrimaryPager"),
     .params =
         PARAMS(NAME_ARG, ARG("FILE", NULL, STRING, "the dump that was imported"),
                FLAG("keys", 0, NULL, STRING, "a JSON file with Opsgenie's keys, as for import")),
     .show = import_keys},
    {.noun = "primary-pager",
     .verb = "report",
     .summary = "List each time that the backup was needed",
     CALL("ListTakeovers"),
     .params = PARAMS(OPT_ARG("NAME", "primary_pager", STRING, "only for this primary pager"),
                      PAGE_FLAGS),
     VIEW("takeovers", "alert_id")},
    {.noun = "primary-pager",
     .verb = "disable",
     .summary = "Page at once, and send nothing to it",
     CALL("UpdatePrimaryPager"),
     .params = PARAMS(NAME_KEY),
     .presets = PRESETS({"primary_pager.disabled", "true"}),
     SHOWN,
     .done = "{NAME} is disabled: Watchfire pages at once"},
    {.noun = "primary-pager",
     .verb = "enable",
     .summary = "Let new alerts wait for it again",
     CALL("UpdatePrimaryPager"),
     .params = PARAMS(NAME_KEY),
     .presets = PRESETS({"primary_pager.disabled", "false"}),
     SHOWN,
     .done = "{NAME} is enabled"},
    {.noun = "primary-pager",
     DELETE_VERB("The services of {NAME} will page at once"),
     .summary = "Delete a primary pager and its secrets",
     CALL("DeletePrimaryPager"),
     .params = PARAMS(NAME_ARG),
     .done = "Deleted primary pager {NAME}"},
    {0},
};

const struct wf_cli_part wf_cli_primary_pager = {
    .nouns = NOUNS({"primary-pager", NULL, "Be the backup of PagerDuty or Opsgenie"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__primary_pager__descriptor,
         COLUMNS(TEXT("NAME", "name"), TEXT("TYPE", "type"), NUMBER("ALERTS", "condition.alerts"),
                 NUMBER("TAKEOVERS", "condition.takeovers"),
                 AGO("WEBHOOK", "condition.last_webhook_at"),
                 TEXT("LAST REQUEST", "condition.deliveries.last.detail"))},
        {&wf__takeover__descriptor,
         COLUMNS(TEXT("ALERT", "alert_id"), AGO("WHEN", "at"), TEXT("SERVICE", "service"),
                 TEXT("REASON", "description"), TEXT("ACKED BY", "acknowledged_by"),
                 TEXT("SUMMARY", "summary"))})};
