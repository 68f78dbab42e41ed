// SPDX-License-Identifier: Apache-2.0
// The commands of `watchfire webhook`.
#include "cli/core/commands/command_params.h"
#include "cli/incident/outbound.h"
#include "cli/paging/runs.h"
#include "watchfire/v1/webhook.pb-c.h"

#define CALL(m)  .service = &wf__webhook_service__descriptor, .method = m
#define NAME_ARG ARG("NAME", "name", STRING, "the webhook's name")
#define SETTINGS                                                                                   \
    FLAG("display", 'd', "webhook.display_name", STRING, "the name shown in the console"),         \
        CLEARABLE_FLAG("event", "webhook.events", LIST, "all",                                     \
                       "event types, such as alert.triggered or incident.*"),                      \
        CLEARABLE_FLAG("match", "webhook.matchers", FORM, "none",                                  \
                       "only alerts that match, such as severity=critical"),                       \
        CLEARABLE_FLAG("header", "webhook.headers", FORM, "none",                                  \
                       "a header that is not secret: \"Accept: application/json\""),               \
        CLEARABLE_FLAG("template", "webhook.body_template", STRING, "none",                        \
                       "a file with the JSON body template"),                                      \
        CLEARABLE_FLAG("service", "webhook.services", LIST, "all", "only these services"),         \
        CLEARABLE_FLAG("min-severity", "webhook.min_severity", ENUM, "all",                        \
                       "only incidents that are at least this severe")

static const struct wf_cli_command commands[] = {
    {.noun = "webhook",
     LIST_VERB("webhooks", "name"),
     .summary = "List webhooks with their last delivery",
     CALL("ListWebhooks"),
     .params = PARAMS(PAGE_FLAGS)},
    {.noun = "webhook",
     SHOW_VERB("webhook", "name"),
     .summary = "Show a webhook's settings and delivery status",
     CALL("GetWebhook"),
     .params = PARAMS(NAME_ARG, STALE_FLAG)},
    {.noun = "webhook",
     CREATE_VERB("webhook", "name"),
     .summary = "Create an outgoing webhook",
     CALL("CreateWebhook"),
     .params = PARAMS(ARG("NAME", "webhook.name", STRING, "a permanent name"),
                      ARG("URL", "webhook.url", STRING, "where events are posted"), SETTINGS),
     .done = "Created webhook {webhook.name}",
     .next = "watchfire webhook test {webhook.name}",
     .run = wf_cli_run_webhook},
    {.noun = "webhook",
     UPDATE_VERB("webhook", "name"),
     .summary = "Change a webhook",
     CALL("UpdateWebhook"),
     .params = PARAMS(KEY_ARG("NAME", "webhook.name", STRING, "the webhook's name"),
                      FLAG("url", 0, "webhook.url", STRING, "where events are posted"), SETTINGS),
     .run = wf_cli_run_webhook},
    {.noun = "webhook",
     .verb = "secret",
     .summary = "Set the signing key or another secret from standard input",
     CALL("SetWebhookSecret"),
     .params = PARAMS(
         NAME_ARG, FLAG("header", 0, "header", STRING, "the secret is the value of this header"),
         FLAG("url-suffix", 0, "url_suffix", BOOL, "the secret is appended to the URL"),
         FLAG("clear", 0, NULL, BOOL, "remove the secret")),
     .done = "Changed a secret of webhook {NAME}",
     .send = wf_cli_send_secret},
    {.noun = "webhook",
     .verb = "test",
     .summary = "Send a test and show the result",
     CALL("TestWebhook"),
     .params = PARAMS(NAME_ARG),
     .show = wf_cli_show_outbound_test},
    {.noun = "webhook",
     .verb = "disable",
     .summary = "Stop sending, and discard pending deliveries",
     CALL("UpdateWebhook"),
     .params = PARAMS(KEY_ARG("NAME", "webhook.name", STRING, "the webhook's name")),
     .presets = PRESETS({"webhook.disabled", "true"}),
     VIEW("webhook", "name"),
     .done = "{webhook.name} is disabled"},
    {.noun = "webhook",
     .verb = "enable",
     .summary = "Resume sending",
     CALL("UpdateWebhook"),
     .params = PARAMS(KEY_ARG("NAME", "webhook.name", STRING, "the webhook's name")),
     .presets = PRESETS({"webhook.disabled", "false"}),
     VIEW("webhook", "name"),
     .done = "{webhook.name} is enabled"},
    {.noun = "webhook",
     DELETE_VERB("{NAME} will receive no more updates"),
     .summary = "Delete a webhook",
     CALL("DeleteWebhook"),
     .params = PARAMS(NAME_ARG),
     .done = "Deleted webhook {NAME}"},
    {0},
};

const struct wf_cli_part wf_cli_webhook = {
    .nouns = NOUNS({"webhook", NULL, "Send alert and incident events to other systems"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__webhook__descriptor,
         COLUMNS(TEXT("NAME", "name"), TEXT("URL", "url"), NUMBER("PENDING", "condition.pending"),
                 AGO("LAST", "condition.last.at"), TEXT("RESULT", "condition.last.detail"))})};
