// SPDX-License-Identifier: Apache-2.0
// The table: providers.
#include "base/file_write.h"
#include "cli/core/cli.h"
#include "cli/core/commands/command_params.h"
#include "cli/paging/runs.h"
#include "watchfire/v1/provider.pb-c.h"

#define CREATED          "{provider.name} is created for {provider.channel}"
#define PROVIDER_CALL(m) .service = &wf__provider_service__descriptor, .method = m
#define PROVIDER_FLAGS                                                                             \
    FLAG("url", 0, "provider.url", STRING,                                                         \
         "server URL (the channel's default); visible to all users"),                              \
        FLAG("vendor", 0, "provider.vendor", ENUM, "sms, voice: whose API to use (twilio)"),       \
        CLEARABLE_FLAG("application-id", "provider.application_id", STRING, "none",                \
                       "voice: the ID of a Telnyx TeXML application, or none"),                    \
        CLEARABLE_FLAG("messaging-profile-id", "provider.messaging_profile_id", STRING, "none",    \
                       "sms: the Telnyx messaging profile of a named sender, or none"),            \
        FLAG("account", 0, "provider.account", STRING, "account or user name at the provider"),    \
        FLAG("sender", 0, "provider.sender", STRING,                                               \
             "the number or address that messages come from; for web-push, your email address"),   \
        FLAG("program", 0, "provider.program", STRING,                                             \
             "for exec: its name in the servers' pager.programs"),                                 \
        CLEARABLE_FLAG("modem-node", "provider.nodes", LIST, "none",                               \
                       "sms with --vendor gammu: the servers that have a modem, or none"),         \
        FLAG("region", 0, "provider.regions", LIST, "servers of these regions send first"),        \
        FLAG("rank", 0, "provider.rank", NUMBER,                                                   \
             "providers with a lower number are tried first (0)"),                                 \
        FLAG("unprobed", 0, "provider.unprobed", BOOL, "disable provider health checks"),          \
        FLAG("one-way", 0, "provider.one_way", BOOL, "the provider does not forward replies"),     \
        FLAG("summary-only", 0, "provider.summary_only", BOOL,                                     \
             "leave alerts' label values and details out of messages"),                            \
        CLEARABLE_FLAG("chat", "provider.chat_channel", STRING, "none",                            \
                       "the chat channel for every page and announcement, or none"),               \
        CLEARABLE_FLAG("incident-chat", "provider.incident_channels", LIST, "none",                \
                       "a pool of chat channels, one for each open incident; or none"),            \
        FLAG("create-incident-channels", 0, "provider.create_incident_channels", BOOL,             \
             "slack: create a channel for each incident; --incident-chat is the fallback"),        \
        CLEARABLE_FLAG("incident-channel-prefix", "provider.incident_channel_prefix", STRING,      \
                       "default", "slack: how the names of those channels begin (inc)"),           \
        CLEARABLE_FLAG("report-service", "provider.report_service", STRING, "none",                \
                       "the service that is alerted when somebody types report in chat"),          \
        CLEARABLE_FLAG("test-schedule", "provider.test_schedule", STRING, "none",                  \
                       "send a test page to whoever starts a shift in this schedule; or none"),    \
        CLEARABLE_FLAG("test-service", "provider.test_service", STRING, "none",                    \
                       "the service to alert when that test page fails"),                          \
        FLAG("max-concurrency", 0, "provider.max_concurrency", NUMBER,                             \
             "requests that a server sends at once (0: the service's limit, or 16)"),              \
        CLEARABLE_FLAG("language", "provider.language", STRING, "auto",                            \
                       "voice: the language of alerts, such as de-DE; or auto"),                   \
        CLEARABLE_FLAG("voice", "provider.voice", STRING, "default",                               \
                       "voice: a text-to-speech voice, such as Polly.Vicki; or default"),          \
        CLEARABLE_FLAG("sip-domain", "provider.sip_domain", STRING, "default",                     \
                       "sip: the domain in SIP addresses (the host of --url)"),                    \
        CLEARABLE_FLAG("dial-format", "provider.dial_format", STRING, "default",                   \
                       "sip: what to dial, such as 900{digits} ({number}, with its +)"),           \
        FLAG("sip-register", 0, "provider.sip_register", BOOL, "sip: register before each call"),  \
        CLEARABLE_FLAG("sip-extension", "provider.sip_extension", STRING, "default",               \
                       "sip: the extension to register (--account, or else --sender)"),            \
        CLEARABLE_FLAG("api-key", "provider.api_key", STRING, "none",                              \
                       "sms, voice: the SID of a Twilio API key (SK...), or none"),                \
        FLAG("no-receipts", 0, "provider.no_receipts", BOOL,                                       \
             "sms: the carriers send no delivery receipts"),                                       \
        FLAG("no-tls", 0, "provider.no_tls", BOOL, "email: the relay has no TLS"),                 \
        CLEARABLE_FLAG("oauth-token-url", "provider.oauth_token_url", STRING, "none",              \
                       "email: the OAuth2 token endpoint, or none"),                               \
        CLEARABLE_FLAG("oauth-client-id", "provider.oauth_client_id", STRING, "none",              \
                       "email: the OAuth2 client ID, or none"),                                    \
        CLEARABLE_FLAG("oauth-scope", "provider.oauth_scope", STRING, "default",                   \
                       "email: the OAuth2 scope, or default"),                                     \
        FLAG("tenant-id", 0, "provider.tenant_id", STRING,                                         \
             "teams-bot: your Microsoft Entra tenant's ID"),                                       \
        FLAG("client-id", 0, "provider.client_id", STRING, "teams-bot: the bot's client ID"),      \
        CLEARABLE_FLAG("secret-expires-on", "provider.secret_expires_on", STRING, "none",          \
                       "teams-bot: when the client secret expires, such as 2027-07-01; or none"),  \
        FLAG("display", 'd', "provider.display_name", STRING, "display name")

static int show_test(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__TestProviderResponse *r = (const void *)response;
    if (r->accepted && !r->call_failed) {
        int code = wf_cli_show(cli, response);
        if (*r->call_result && wf_cli_for_people(cli))
            wf_cli_line(cli, "Result of the call: {call_result}", response);
        return code;
    }
    if (cli->printer.format != WF_PRINT_HUMAN) {
        wf_cli_show(cli, response);
    } else if (!cli->quiet && r->call_failed) {
        wf_cli_line(cli, "The test of {PROVIDER} failed on {node}: {call_result}", response);
    } else if (!cli->quiet) {
        wf_cli_line(cli, "The test of {PROVIDER} failed on {node}: {detail}", response);
        if (*r->provider_message)
            wf_cli_line(cli, "The provider's answer: {provider_message}", response);
    }
    return WF_CLI_EXIT_REFUSED;
}

// The wait for the end of a SIP call must be over before the request times out.
static int send_test(struct wf_cli *cli, ProtobufCMessage *request)
{
    enum { TIMEOUT_MS = 55000, MARGIN_MS = 5000 }; // many proxies end a request after a minute
    bool waits = !wf_cli_args_get(&cli->args, "no-wait");
    if (waits && !cli->config.timeout && !cli->client)
        cli->config.timeout_ms = TIMEOUT_MS;
    if (waits && cli->config.timeout_ms > MARGIN_MS)
        ((Wf__TestProviderRequest *)request)->wait_seconds =
            (cli->config.timeout_ms - MARGIN_MS) / 1000;
    return wf_cli_send(cli, request, show_test);
}

static int show_manifest(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__ListProviderKindsResponse *r = (const void *)response;
    for (size_t i = 0; i < r->n_kinds; i++)
        if (r->kinds[i]->channel == WF__CHANNEL__SLACK) {
            fputs(r->kinds[i]->app_manifest, cli->out);
            wf_cli_hint(
                cli,
                "paste it at https://api.slack.com/apps, under Create New App > From a manifest",
                response);
        }
    return WF_CLI_EXIT_OK;
}

static int show_created(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Provider *p = ((const Wf__CreateProviderResponse *)response)->provider;
    if (!p || p->channel != WF__CHANNEL__TEAMS_BOT || !wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    wf_cli_line(cli, CREATED, response);
    wf_cli_hint(cli,
                "store the client secret: watchfire provider secret {provider.name}\n"
                "then see what is missing: watchfire provider setup {provider.name}",
                response);
    return WF_CLI_EXIT_OK;
}

static int show_setup(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetProviderSetupResponse *r = (const void *)response;
    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    if (*r->messaging_endpoint)
        wf_cli_line(cli, "Messaging endpoint: {messaging_endpoint}", response);
    wf_cli_line(cli, "App package: watchfire provider teams-package {PROVIDER} watchfire.zip",
                response);
    fputc('\n', cli->out);
    for (size_t i = 0; i < r->n_checks; i++) {
        const Wf__SetupCheck *c = r->checks[i];
        wf_cli_line(cli, c->passed ? "ok       {summary}" : "MISSING  {summary}", &c->base);
        if (*c->detail)
            wf_cli_line(cli, "         {detail}", &c->base);
    }
    return WF_CLI_EXIT_OK;
}

static int save_package(struct wf_cli *cli, const ProtobufCMessage *response)
{
    ProtobufCBinaryData zip = ((const Wf__GetProviderSetupResponse *)response)->app_package;
    struct wf_err err;
    if (wf_file_write(wf_cli_args_get(&cli->args, "FILE"), zip.data, zip.len, 0644,
                      wf_cli_args_get(&cli->args, "force") != NULL, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    return wf_cli_show(cli, response);
}

static const struct wf_cli_command commands[] = {
    {.noun = "provider",
     LIST_VERB("providers", "name"),
     .summary = "List providers",
     PROVIDER_CALL("ListProviders"),
     .params = PARAMS(PAGE_FLAGS),
     .show = wf_cli_show_providers},
    {.noun = "provider",
     SHOW_VERB("provider", "name"),
     .summary = "Show a provider",
     PROVIDER_CALL("GetProvider"),
     .params = PARAMS(ARG("PROVIDER", "name", STRING, "its name"), STALE_FLAG),
     .show = wf_cli_show_providers},
    {.noun = "provider",
     .verb = "probes",
     .summary = "Show which regions can reach each provider",
     PROVIDER_CALL("ListProviders"),
     .params = PARAMS(PAGE_FLAGS),
     .view = "soundings",
     .id = "providers.name"},
    {.noun = "provider",
     CREATE_VERB("provider", "name"),
     .summary = "Create a provider",
     PROVIDER_CALL("CreateProvider"),
     .params = PARAMS(ARG("PROVIDER", "provider.name", STRING, "permanent name: \"twilio-us\""),
                      ARG("CHANNEL", "provider.channel", ENUM, "the notification channel"),
                      PROVIDER_FLAGS),
     .done = CREATED,
     .show = show_created,
     .next = "if it needs a token or password: watchfire provider secret "
             "{provider.name}\nwatchfire contact add {provider.channel} ADDRESS"},
    {.noun = "provider",
     UPDATE_VERB("provider", "name"),
     .summary = "Change a provider",
     PROVIDER_CALL("UpdateProvider"),
     .params =
         PARAMS(KEY_ARG("PROVIDER", "provider.name", STRING, "its name"),
                OFF_FLAG("two-way", "provider.one_way", "the provider forwards replies"),
                OFF_FLAG("no-summary-only", "provider.summary_only",
                         "say in messages where the problem is"),
                OFF_FLAG("probed", "provider.unprobed", "enable provider health checks"),
                OFF_FLAG("no-create-incident-channels", "provider.create_incident_channels",
                         "slack: stop creating a channel for each incident"),
                OFF_FLAG("no-sip-register", "provider.sip_register", "sip: do not register"),
                OFF_FLAG("receipts", "provider.no_receipts", "sms: wait for delivery receipts"),
                OFF_FLAG("tls", "provider.no_tls", "email: require TLS"), PROVIDER_FLAGS)},
    {.noun = "provider",
     .verb = "secret",
     .summary = "Set the token or password from a prompt or standard input",
     PROVIDER_CALL("SetProviderSecret"),
     .params = PARAMS(ARG("PROVIDER", "name", STRING, "its name"),
                      FLAG("clear", 0, NULL, BOOL, "remove the secret")),
     .done = "The secret of {PROVIDER} is changed",
     .send = wf_cli_send_secret},
    {.noun = "provider",
     .verb = "test",
     .summary = "Send a test message through one provider and show its answer",
     PROVIDER_CALL("TestProvider"),
     .params = PARAMS(ARG("PROVIDER", "name", STRING, "the provider's name"),
                      FLAG("to", 0, "address", STRING,
                           "the recipient, as in --to +15551230100 (your own contact method, or "
                           "the provider's chat channel)"),
                      FLAG("no-wait", 0, NULL, BOOL, "sip: do not wait for the end of the call")),
     .id = "address",
     .done = "{PROVIDER} accepted a test message for {address} ({detail})",
     .send = send_test},
    {.noun = "provider",
     .verb = "kinds",
     .summary = "List the services that providers can send through",
     PROVIDER_CALL("ListProviderKinds"),
     .params = (const struct wf_cli_param[]){{0}},
     VIEW("kinds", "id")},
    {.noun = "provider",
     .verb = "slack-manifest",
     .summary = "Print the manifest from which to create a Slack app",
     PROVIDER_CALL("ListProviderKinds"),
     .params = (const struct wf_cli_param[]){{0}},
     .show = show_manifest},
    {.noun = "provider",
     .verb = "setup",
     .summary = "Show what works and what is missing in the setup of a Microsoft Teams bot",
     PROVIDER_CALL("GetProviderSetup"),
     .params = PARAMS(ARG("PROVIDER", "name", STRING, "the provider's name"), STALE_FLAG),
     .show = show_setup},
    {.noun = "provider",
     .verb = "teams-package",
     .summary = "Write the app package to upload to Microsoft Teams",
     PROVIDER_CALL("GetProviderSetup"),
     .params = PARAMS(ARG("PROVIDER", "name", STRING, "the provider's name"),
                      ARG("FILE", NULL, STRING, "where to write it: \"watchfire.zip\""),
                      FLAG("force", 0, NULL, BOOL, "replace the file")),
     .done = "The app package is in {FILE}",
     .next = "upload it at https://admin.teams.microsoft.com, under Teams apps > Manage apps",
     .show = save_package},
    {.noun = "provider",
     .verb = "disable",
     .summary = "Disable a provider",
     PROVIDER_CALL("UpdateProvider"),
     .params = PARAMS(KEY_ARG("PROVIDER", "provider.name", STRING, "its name")),
     .presets = PRESETS({"provider.disabled", "true"}),
     VIEW("provider", "name"),
     .done = "{provider.name} is disabled",
     .next = "watchfire provider enable {provider.name}"},
    {.noun = "provider",
     .verb = "enable",
     .summary = "Enable a provider",
     PROVIDER_CALL("UpdateProvider"),
     .params = PARAMS(KEY_ARG("PROVIDER", "provider.name", STRING, "its name")),
     .presets = PRESETS({"provider.disabled", "false"}),
     VIEW("provider", "name"),
     .done = "{provider.name} is enabled"},
    {.noun = "provider",
     DELETE_VERB("{PROVIDER} will be deleted with its secret, and will send no more pages"),
     .summary = "Delete a provider",
     PROVIDER_CALL("DeleteProvider"),
     .params = PARAMS(ARG("PROVIDER", "name", STRING, "its name")),
     .done = "{PROVIDER} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_provider = {
    .nouns = NOUNS({"provider", NULL, "Providers: the accounts that deliver pages"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__provider_condition__descriptor,
         COLUMNS(TEXT("NAME", "provider"), TEXT("FAILING", "failing"),
                 {.header = "LAST SUCCESS",
                  .path = "succeeded_at",
                  .time = WF_TIME_RELATIVE,
                  .empty = "never"},
                 AGO("LAST FAILURE", "failed_at"), TEXT("WHY", "failure"))},
        {&wf__provider_kind__descriptor,
         COLUMNS(TEXT("SERVICE", "label"), TEXT("CHANNEL", "channel"), TEXT("VENDOR", "vendor"),
                 TEXT("SETUP", "hint"))},
        {&wf__sounding__descriptor,
         COLUMNS(TEXT("PROVIDER", "provider"), TEXT("REGION", "region"), TEXT("NODE", "node"),
                 TEXT("STATE", "state"), NUMBER("MS", "milliseconds"),
                 AGO("REPORTED", "reported_at"), TEXT("WHY", "failure"))},
        {&wf__provider__descriptor,
         COLUMNS(TEXT("NAME", "name"), TEXT("CHANNEL", "channel"), NUMBER("RANK", "rank"),
                 TEXT("REGIONS", "regions"), TEXT("DISABLED", "disabled"),
                 {.header = "THROUGH", .path = "url", .otherwise = {"program", "sender"}})})};
