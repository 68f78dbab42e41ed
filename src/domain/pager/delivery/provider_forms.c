// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/delivery/provider_forms.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/slack_manifest.h"
#include "proto/arena.h"

enum { OWN_FIELDS = 4, SECRETS = 3 };
enum prominence { SHOWN, ADVANCED, PREFILLED, REQUIRED };

struct input {
    const char *name, *label, *example, *hint;
    enum prominence prominence; // PREFILLED: with its example; REQUIRED: only for secrets
};

struct form {
    const char *id, *label, *hint;
    Wf__Channel channel;
    Wf__Vendor vendor;
    struct input fields[OWN_FIELDS]; // where the usual wording does not fit
    struct input secrets[SECRETS];
};

// clang-format off
// In the order of the form.
static const struct input usual[] = {
    {"url", "Server URL", "", "Leave empty to use the service's own server.", ADVANCED},
    {"account", "Username", "", "Leave empty if the server needs none.", SHOWN},
    {"application_id", "TeXML application ID", "", "An application with an outbound voice profile and the method POST.", SHOWN},
    {"nodes", "Servers with a modem", "fra-1", "Only these servers send through this provider.", SHOWN},
    {"sender", "From number", "+15551230100", "A phone number of your account.", SHOWN},
    {"messaging_profile_id", "Messaging profile ID", "", "Required to send from a name instead of a number.", ADVANCED},
    {"program", "Script", "", "A file name in each server's pager.programs directory.", SHOWN},
    {"tenant_id", "Tenant ID", "", "On the overview page of the Microsoft Entra admin center.", SHOWN},
    {"client_id", "Client ID", "", "The Developer Portal lists it as the bot ID.", SHOWN},
    {"secret_expires_on", "Secret expires on", "", "Watchfire warns 14 days before. Entra shows the date under App registrations > your bot > Certificates & secrets.", SHOWN},
    {"chat_channel", "Channel for all alerts", "#ops", "Receives every alert and incident announcement.", SHOWN},
    {"create_incident_channels", "Create a channel for each incident", "", "Responders are invited, and the brief is pinned. If Slack refuses, the incident gets one of the incident channels.", SHOWN},
    {"incident_channel_prefix", "Prefix of created channels", "inc", "As in #inc-42-checkout-fails.", ADVANCED},
    {"incident_channels", "Incident channels", "", "Each open incident gets one of these channels.", ADVANCED},
    {"report_service", "Service for reported problems", "", "The ID of the service that is alerted when somebody types /watchfire report. Leave empty to turn that off.", ADVANCED},
    {"api_key", "API key SID", "SK0123abcd", "With an API key, enter its secret, a space and the auth token as the secret.", ADVANCED},
    {"dial_format", "Dial format", "{number}", "{number} includes the +, and {digits} does not. With 9 for an outside line: 900{digits}.", SHOWN},
    {"sip_register", "Register before each call", "", "For servers that accept calls only from registered phones.", SHOWN},
    {"sip_extension", "Extension to register", "2001", "Only if the username is a separate authentication ID.", ADVANCED},
    {"sip_domain", "SIP domain", "example.com", "Only if it differs from the server's name.", ADVANCED},
    {"language", "Language", "de-DE", "Leave empty to choose by the alert's text.", ADVANCED},
    {"voice", "Voice", "Polly.Vicki", "A text-to-speech voice for that language.", ADVANCED},
    {"no_receipts", "No delivery receipts", "", "Count a message as delivered once the carrier accepts it.", ADVANCED},
    {"no_tls", "Send without TLS", "", "Only for a relay that needs no login.", ADVANCED},
    {"oauth_token_url", "OAuth2 token URL", "", "Log in with OAuth2 instead of a password.", ADVANCED},
    {"oauth_client_id", "OAuth2 client ID", "", "Required with a token URL.", ADVANCED},
    {"oauth_scope", "OAuth2 scope", "", "Leave empty for Microsoft 365, or with a refresh token.", ADVANCED},
};

#define SECRET(label, hint)          {"", label, "", hint, REQUIRED}
#define OPTIONAL_SECRET(label, hint) {"", label, "", hint, SHOWN}
#define TWILIO \
    .fields = {{"account", "Account SID", "AC0123abcd", "Under Account Info in the Twilio Console.", SHOWN}}, \
    .secrets = {SECRET("Auth token", "Below the account SID.")}
#define TELNYX \
    .vendor = WF__VENDOR__TELNYX, \
    .fields = {{"account", "Account ID", "", "The account SID of Telnyx's TeXML API.", SHOWN}}, \
    .secrets = {SECRET("API key", "Create the key in the Telnyx portal."), \
                OPTIONAL_SECRET("Public key", "Your account's public key. Replies and key presses need it.")}
#define CHAT_WEBHOOK(label) \
    .fields = {{"chat_channel", "Channel for all alerts", "#ops", \
                "Enter the channel's name to post every alert and incident announcement there.", SHOWN}, \
               {"incident_channels", "Incident channels", "", \
                "IDs of providers. Each open incident gets the channel of one provider.", ADVANCED}}, \
    .secrets = {SECRET(label, "Paste the whole URL.")}

static const struct form forms[] = {
    {"email", "Email", "Send through any SMTP server.", WF__CHANNEL__EMAIL,
     .fields = {{"url", "SMTP server", "smtp://smtp.example.com:587", "Use smtps:// for port 465.", SHOWN},
                {"sender", "From address", "pager@example.com", "An address that the account may send from.", SHOWN}},
     .secrets = {OPTIONAL_SECRET("Password", "With OAuth2: the client secret, then a space and the refresh token, if any.")}},
    {"twilio-sms", "Twilio SMS", "A trial account cannot send pages: upgrade it, and submit a compliance profile in Trust Hub. For replies, set the number's webhook to /twilio/sms/PROVIDER_ID at your public URL.",
     WF__CHANNEL__SMS, TWILIO},
    {"twilio-voice", "Twilio voice", "A trial account cannot send pages: upgrade it, and submit a compliance profile in Trust Hub. Use a number that can make calls. Key presses need a public URL.", WF__CHANNEL__VOICE, TWILIO},
    {"telnyx-sms", "Telnyx SMS", "For replies, set the messaging profile's webhook to /telnyx/sms/PROVIDER_ID at your public URL.",
     WF__CHANNEL__SMS, TELNYX},
    {"modem", "SMS modem", "Sends without the internet. Set up Gammu on the server first. Watchfire reads and deletes all SMS in the modem's inbox.",
     WF__CHANNEL__SMS, WF__VENDOR__GAMMU,
     .fields = {{"sender", "SIM card's number", "+15551230100", "For the contact card, and for replies that lack a country code.", SHOWN}}},
    {"telnyx-voice", "Telnyx voice", "Use a number that can make calls. Key presses need a public URL.", WF__CHANNEL__VOICE, TELNYX},
    {"sip", "SIP voice", "Call through your phone system or a SIP trunk. Install espeak-ng on each server first. If the servers are behind NAT, turn on symmetric RTP at the trunk.",
     WF__CHANNEL__VOICE, WF__VENDOR__SIP,
     .fields = {{"url", "SIP server", "sip:pbx.example.com:5060", "Add ;transport=tcp for TCP. Start with sips: for TLS and encrypted audio.", SHOWN},
                {"sender", "Caller ID", "+15551230100", "A number of your trunk, or the extension.", SHOWN},
                {"voice", "Voice", "en-gb-scotland", "An espeak-ng voice for that language.", ADVANCED}},
     .secrets = {OPTIONAL_SECRET("Password", "Leave empty if the server trusts the Watchfire servers' IP addresses.")}},
    {"ntfy", "ntfy", "Push notifications through ntfy.sh or your own server. Without a paid plan, ntfy.sh accepts 250 messages a day.", WF__CHANNEL__NTFY,
     .fields = {{"url", "Server URL", "https://ntfy.sh", "Leave empty to use ntfy.sh.", SHOWN}},
     .secrets = {OPTIONAL_SECRET("Access token or password", "Leave empty if the server needs none.")}},
    {"pushover", "Pushover", "Push notifications that repeat until they are acknowledged.", WF__CHANNEL__PUSHOVER,
     .secrets = {SECRET("Application token", "Register an application at pushover.net.")}},
    {"bark", "Bark", "Free critical alerts that ring on a muted iPhone. No account is needed.", WF__CHANNEL__BARK,
     .fields = {{"url", "Server URL", "https://api.day.app", "Without a device key. Leave empty to use Bark's own server.", SHOWN}},
     .secrets = {OPTIONAL_SECRET("Password", "Leave empty if the server needs none.")}},
    {"web-push", "Browser push", "Push notifications to the console. No account is needed.", WF__CHANNEL__WEB_PUSH,
     .fields = {{"sender", "Contact email", "ops@example.com", "Push services report problems to this address.", SHOWN}}},
    {"slack", "Slack", "Create a Slack app from Watchfire's manifest, and install it in your workspace.", WF__CHANNEL__SLACK,
     .secrets = {SECRET("Bot token or webhook URL", "Only a bot can update its messages."),
                 OPTIONAL_SECRET("App-level token", "Starts with xapp-. Buttons and commands then work without a public hostname."),
                 OPTIONAL_SECRET("Signing secret", "Only without an app-level token: Slack then calls your public hostname.")}},
    {"teams-bot", "Microsoft Teams bot", "Pages with buttons, commands, and a thread for each incident. Register a bot in the Developer Portal for Teams, and upload Watchfire's app package.",
     WF__CHANNEL__TEAMS_BOT,
     .fields = {{"url", "Server URL", "", "Leave empty to use Microsoft's servers. This server gets the client secret.", ADVANCED},
                {"chat_channel", "Channel for all alerts", "Operations/Alerts", "The team and one of its standard channels, as Teams shows them.", SHOWN},
                {"incident_channels", "Channel for incidents", "Operations/Incidents", "One channel, in which each incident gets a thread. Leave empty to use the channel for all alerts.", ADVANCED},
                {"report_service", "Service for reported problems", "", "The ID of the service that is alerted when somebody types @Watchfire report. Leave empty to turn that off.", ADVANCED}},
     .secrets = {SECRET("Client secret", "The secret's value, not its ID.")}},
    {"teams", "Microsoft Teams workflow", "One-way cards without a bot. Add the workflow \"Send webhook alerts to a channel\" in Teams.",
     WF__CHANNEL__TEAMS, CHAT_WEBHOOK("Workflow URL")},
    {"telegram", "Telegram", "A bot whose buttons work without a public hostname.", WF__CHANNEL__TELEGRAM,
     .fields = {{"chat_channel", "Group for all alerts", "-1001234567890",
                 "To get the ID, save the provider, add the bot to the group and send /id there.", SHOWN}},
     .secrets = {SECRET("Bot token", "Send /newbot to @BotFather. Use the bot only for this provider.")}},
    {"discord", "Discord", "Create a webhook in the channel's settings, under Integrations.",
     WF__CHANNEL__DISCORD, CHAT_WEBHOOK("Webhook URL")},
    {"google-chat", "Google Chat", "Add a webhook to the space, under Apps & integrations.",
     WF__CHANNEL__GOOGLE_CHAT, CHAT_WEBHOOK("Webhook URL")},
    {"matrix", "Matrix", "Post from a bot account to the rooms that it has joined.", WF__CHANNEL__MATRIX,
     .fields = {{"url", "Homeserver URL", "https://matrix.example.org", "The server of the bot's account.", SHOWN},
                {"chat_channel", "Room for all alerts", "!abc123:example.org", "A room ID, not an alias.", SHOWN}},
     .secrets = {SECRET("Access token", "A token of the bot's account that does not expire.")}},
    {"mattermost", "Mattermost", "Use an incoming webhook for people, and a bot for channels.", WF__CHANNEL__MATTERMOST,
     .fields = {{"url", "Server URL", "https://chat.example.com", "Only for a bot.", SHOWN},
                {"chat_channel", "Channel for all alerts", "", "The channel's ID for a bot, or its name for a webhook.", SHOWN}},
     .secrets = {SECRET("Bot token or webhook URL", "Only a bot can update its messages."),
                 OPTIONAL_SECRET("Slash command token", "Slash commands need it.")}},
    {"webhook", "Webhook", "Post each notification as JSON to your own service.", WF__CHANNEL__WEBHOOK,
     .fields = {{"url", "URL", "https://example.com/pages", "All users can read this URL.", SHOWN}},
     .secrets = {OPTIONAL_SECRET("Signing key", "Used for the Watchfire-Signature header.")}},
    {"script", "Script", "Run your own script for each notification.", WF__CHANNEL__EXEC,
     .secrets = {OPTIONAL_SECRET("Secret", "The script receives it in WATCHFIRE_SECRET.")}},
    {"apprise", "Apprise", "Reach many more services. Install Apprise on each server first.", WF__CHANNEL__EXEC,
     .fields = {{"program", "Script", "notify-apprise",
                 "Included with Watchfire: set pager.programs to /usr/share/watchfire/programs.", PREFILLED}},
     .secrets = {SECRET("Apprise URL", "{address} in the URL stands for the contact method's address.")}},
};
// clang-format on

static Wf__ProviderField *describe_input(struct wf_arena *a, const struct input *in, bool required)
{
    Wf__ProviderField *f = wf_arena_message(a, &wf__provider_field__descriptor);
    f->name = in->name;
    f->label = in->label;
    f->hint = in->hint;
    f->example = in->example;
    f->required = required;
    f->advanced = in->prominence == ADVANCED;
    f->default_value = in->prominence == PREFILLED ? in->example : "";
    return f;
}

static const struct input *wording(const struct form *form, const struct input *in)
{
    for (size_t i = 0; i < OWN_FIELDS && form->fields[i].name; i++)
        if (strcmp(form->fields[i].name, in->name) == 0)
            return &form->fields[i];
    return in;
}

static Wf__ProviderKind *describe_form(struct wf_arena *a, const struct form *form)
{
    Wf__ProviderKind *k = wf_arena_message(a, &wf__provider_kind__descriptor);
    Wf__Provider p = WF__PROVIDER__INIT;
    k->id = form->id;
    k->label = form->label;
    k->hint = form->hint;
    k->channel = p.channel = form->channel;
    k->vendor = p.vendor = form->vendor;
    k->app_manifest = form->channel == WF__CHANNEL__SLACK ? wf_slack_manifest : "";
    k->test_without_address = wf_channel_of(form->channel)->per_webhook;
    for (const struct input *in = usual; in < usual + sizeof usual / sizeof *usual; in++)
        if (wf_provider_accepts(&p, in->name))
            k->fields = wf_arena_grow(
                a, k->fields, k->n_fields++,
                describe_input(a, wording(form, in), wf_provider_requires(&p, in->name)));
    for (const struct input *in = form->secrets; in < form->secrets + SECRETS && in->label; in++)
        k->secrets = wf_arena_grow(a, k->secrets, k->n_secrets++,
                                   describe_input(a, in, in->prominence == REQUIRED));
    return k;
}

static Wf__ChannelKind *describe_channel(struct wf_arena *a, Wf__Channel channel)
{
    const struct wf_channel_info *row = wf_channel_of(channel);
    Wf__ChannelKind *k = wf_arena_message(a, &wf__channel_kind__descriptor);
    k->channel = channel;
    k->label = row->label;
    k->address_label = row->address_label;
    k->address_hint = row->hint;
    k->address_example = wf_arena_cut(a, row->example, strcspn(row->example, ","));
    k->chat_prefix = row->chat_prefix ? row->chat_prefix : "";
    return k;
}

Wf__ListProviderKindsResponse *wf_provider_forms(struct wf_arena *a)
{
    Wf__ListProviderKindsResponse *r =
        wf_arena_message(a, &wf__list_provider_kinds_response__descriptor);
    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++)
        r->kinds = wf_arena_grow(a, r->kinds, r->n_kinds++, describe_form(a, &forms[i]));
    for (Wf__Channel c = WF__CHANNEL__EMAIL; wf_channel_of(c)->label; c++)
        r->channels = wf_arena_grow(a, r->channels, r->n_channels++, describe_channel(a, c));
    return r;
}

bool wf_provider_needs_secret(Wf__Channel channel, Wf__Vendor vendor)
{
    for (const struct form *f = forms; f < forms + sizeof forms / sizeof *forms; f++)
        if (f->channel == channel && (!vendor || f->vendor == vendor))
            return f->secrets[0].label && f->secrets[0].prominence == REQUIRED;
    return false;
}
