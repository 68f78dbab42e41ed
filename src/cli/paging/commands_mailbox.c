// SPDX-License-Identifier: Apache-2.0
// The commands of `watchfire mailbox`.
#include <jansson.h>

#include "cli/core/cli.h"
#include "cli/core/commands/command_params.h"
#include "cli/event/event_mail.h"
#include "cli/paging/runs.h"
#include "watchfire/v1/mailbox.pb-c.h"

static int run_parse(struct wf_cli *cli)
{
    struct wf_mail m;
    struct wf_err err;

    if (wf_cli_read_mail(cli->in, &m, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    json_t *j = json_pack("{ss ss ss ss}", "subject", m.subject, "from", m.from, "address",
                          m.address, "text", m.text);
    bool written =
        j && json_dumpf(j, cli->out, JSON_INDENT(2)) == 0 && fputc('\n', cli->out) != EOF;
    json_decref(j);
    if (written)
        return WF_CLI_EXIT_OK;
    (void)wf_fail(&err, WF_INTERNAL, "cannot write to standard output");
    return wf_cli_report_local(cli, &err);
}

#define CALL(m)  .service = &wf__mailbox_service__descriptor, .method = (m)
#define NAME_ARG ARG("NAME", "name", STRING, "the mailbox's name")
#define NAME_KEY KEY_ARG("NAME", "mailbox.name", STRING, "the mailbox's name")
#define URL_HELP "imaps://HOST, or imap://HOST for STARTTLS"
#define SETTINGS                                                                                   \
    FLAG("service", 0, "mailbox.service", STRING, "the service that gets the alerts"),             \
        FLAG("account", 0, "mailbox.account", STRING, "the login name"),                           \
        CLEARABLE_FLAG("folder", "mailbox.folder", STRING, "default",                              \
                       "the folder to read (INBOX)"),                                              \
        CLEARABLE_FLAG("oauth-token-url", "mailbox.oauth_token_url", STRING, "none",               \
                       "the OAuth2 token endpoint"),                                               \
        CLEARABLE_FLAG("oauth-client-id", "mailbox.oauth_client_id", STRING, "none",               \
                       "the OAuth2 client ID"),                                                    \
        CLEARABLE_FLAG("oauth-scope", "mailbox.oauth_scope", STRING, "default",                    \
                       "the OAuth2 scope"),                                                        \
        CLEARABLE_FLAG("sender", "mailbox.senders", LIST, "all",                                   \
                       "only from ups@example.com or @example.com"),                               \
        CLEARABLE_FLAG("dedup-from", "mailbox.dedup_from", STRING, "none",                         \
                       "a regex that finds the alert's key in the subject"),                       \
        CLEARABLE_FLAG("resolve-if", "mailbox.resolve_if", STRING, "none",                         \
                       "a regex for the subjects of recoveries"),                                  \
        CLEARABLE_FLAG("alert-per-email", "mailbox.alert_per_email", BOOL, "false",                \
                       "do not group emails by subject"),                                          \
        FLAG("severity", 0, "mailbox.severity", ENUM, "the severity of its alerts (error)"),       \
        CLEARABLE_FLAG("label", "mailbox.labels", LIST, "none", "labels of its alerts: env=prod"), \
        CLEARABLE_FLAG("every", "mailbox.every", MINUTES, "default",                               \
                       "the pause between polls (30s)"),                                           \
        CLEARABLE_FLAG("grace", "mailbox.grace", MINUTES, "default",                               \
                       "alert if it is unreadable for this long (5m)"),                            \
        FLAG("display", 'd', "mailbox.display_name", STRING, "the name shown in the console")

static const struct wf_cli_command commands[] = {
    {.noun = "mailbox",
     LIST_VERB("mailboxes", "name"),
     .summary = "List mailboxes with their health",
     CALL("ListMailboxes"),
     .params = PARAMS(PAGE_FLAGS)},
    {.noun = "mailbox",
     SHOW_VERB("mailbox", "name"),
     .summary = "Show a mailbox's settings and health",
     CALL("GetMailbox"),
     .params = PARAMS(NAME_ARG, STALE_FLAG)},
    {.noun = "mailbox",
     CREATE_VERB("mailbox", "name"),
     .summary = "Turn new emails in an IMAP folder into alerts",
     CALL("CreateMailbox"),
     .params = PARAMS(ARG("NAME", "mailbox.name", STRING, "a permanent name"),
                      ARG("URL", "mailbox.url", STRING, URL_HELP), SETTINGS),
     .done = "Created mailbox {mailbox.name}",
     .next = "watchfire mailbox secret {mailbox.name}"},
    {.noun = "mailbox",
     UPDATE_VERB("mailbox", "name"),
     .summary = "Change a mailbox",
     CALL("UpdateMailbox"),
     .params = PARAMS(NAME_KEY, FLAG("url", 0, "mailbox.url", STRING, URL_HELP), SETTINGS)},
    {.noun = "mailbox",
     .verb = "secret",
     .summary = "Set the password or OAuth2 secret from standard input",
     CALL("SetMailboxSecret"),
     .params = PARAMS(NAME_ARG, FLAG("clear", 0, NULL, BOOL, "remove the secret")),
     .done = "Changed the secret of mailbox {NAME}",
     .next = "watchfire mailbox show {NAME}",
     .send = wf_cli_send_secret},
    {.noun = "mailbox",
     .verb = "disable",
     .summary = "Stop polling, and skip the emails that arrive meanwhile",
     CALL("UpdateMailbox"),
     .params = PARAMS(NAME_KEY),
     .presets = PRESETS({"mailbox.disabled", "true"}),
     VIEW("mailbox", "name"),
     .done = "{mailbox.name} is disabled"},
    {.noun = "mailbox",
     .verb = "enable",
     .summary = "Resume polling",
     CALL("UpdateMailbox"),
     .params = PARAMS(NAME_KEY),
     .presets = PRESETS({"mailbox.disabled", "false"}),
     VIEW("mailbox", "name"),
     .done = "{mailbox.name} is enabled"},
    {.noun = "mailbox",
     DELETE_VERB("emails to {NAME} will page nobody"),
     .summary = "Delete a mailbox; its emails stay on the mail server",
     CALL("DeleteMailbox"),
     .params = PARAMS(NAME_ARG),
     .done = "Deleted mailbox {NAME}"},
    {.noun = "mailbox",
     .verb = "parse",
     .summary = "Show how an email on standard input is read",
     .params = PARAMS({0}),
     .run = run_parse},
    {0},
};

const struct wf_cli_part wf_cli_mailbox = {
    .nouns = NOUNS({"mailbox", NULL, "Receive alerts by email from an IMAP mailbox"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__mailbox__descriptor,
         COLUMNS(TEXT("NAME", "name"), TEXT("SERVICE", "service"), TEXT("STATE", "condition.state"),
                 NUMBER("EMAILS", "condition.received"), AGO("LAST EMAIL", "condition.received_at"),
                 TEXT("PROBLEM", "condition.failure"))})};
