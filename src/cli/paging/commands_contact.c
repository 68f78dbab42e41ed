// SPDX-License-Identifier: Apache-2.0
// The table: contacts.
#include "cli/core/cli.h"
#include "cli/core/commands/command_params.h"
#include "cli/core/output/list_entry.h"
#include "watchfire/v1/contact.pb-c.h"
#include "watchfire/v1/user.pb-c.h"

#define CONTACT_CALL(m) .service = &wf__contact_service__descriptor, .method = m
#define CONTACT_ARG     ARG("CONTACT", "contact_id", STRING, "\"con-7\"")
#define CONTACT_KEY     KEY_ARG("CONTACT", "contact.id", STRING, "\"con-7\"")
#define RULE_HELP                                                                                  \
    "notification rules: \"high\" immediately for urgent alerts, \"high 5m\" after five minutes, " \
    "\"low\"; replaces all rules"
#define NO_UPDATES_FLAG                                                                            \
    FLAG("no-updates", 0, "contact.no_updates", BOOL, "send no acknowledged or resolved notices")

// A chat account that was matched by email address needs no code.
static int show_added(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Contact *c = ((const Wf__CreateContactResponse *)response)->contact;

    if (!c || !c->verified || !wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    wf_cli_line(cli, "{contact.id} is created: pages for {contact.user} go to {contact.address}",
                response);
    return WF_CLI_EXIT_OK;
}

static const struct wf_cli_command commands[] = {
    {.noun = "contact",
     .verb = "add",
     .alias = "create new",
     .summary = "Add a contact method and send it a verification code",
     CONTACT_CALL("CreateContact"),
     .params =
         PARAMS(ARG("CHANNEL", "contact.channel", ENUM, "how"),
                OPT_ARG("ADDRESS", "contact.address", STRING,
                        "+15551230100, an email address, a topic, a user key; slack and teams-bot "
                        "need none if your email address is known there"),
                FLAG("user", 'u', "contact.user", STRING, "its owner (you)"),
                FLAG("rule", 0, "contact.rules", FORM, RULE_HELP), NO_UPDATES_FLAG),
     VIEW("contact", "id"),
     .done = "{contact.id} is created; sending a code to {contact.address}",
     .next = "within an hour: watchfire contact verify {contact.id} CODE\n"
             "if no code arrives, check: watchfire contact list",
     .show = show_added},
    {.noun = "contact",
     .verb = "verify",
     .summary = "Verify a contact method so that it receives pages",
     CONTACT_CALL("VerifyContact"),
     .params =
         PARAMS(CONTACT_ARG, ARG("CODE", "code", STRING, "the six digits that were sent to it")),
     VIEW("contact", "id"),
     .done = "{contact.id} is verified: pages for {contact.user} go to it",
     .next = "watchfire contact test {contact.id}\n"
             "mute the phone for the test; for the settings that let it ring: watchfire me"},
    {.noun = "contact",
     LIST_VERB("contacts", "id"),
     .summary = "List contact methods with their last delivery result",
     CONTACT_CALL("ListContacts"),
     .params = PARAMS(OPT_ARG("USER", "user", STRING, "only theirs"), PAGE_FLAGS)},
    {.noun = "contact",
     SHOW_ENTRY_VERB("contacts", "id"),
     .summary = "Show a contact method",
     CONTACT_CALL("ListContacts"),
     .params = PARAMS(ENTRY_ARG("its ID, such as con-7"), STALE_FLAG)},
    {.noun = "contact",
     UPDATE_VERB("contact", "id"),
     .summary = "Change a contact method's notification rules",
     CONTACT_CALL("UpdateContact"),
     .params = PARAMS(
         CONTACT_KEY,
         CLEARABLE_FLAG("rule", "contact.rules", FORM, "none",
                        RULE_HELP "; with none it is only a fallback"),
         OFF_FLAG("default-rules", "contact.own_rules", "follow its user's default rules again"),
         NO_UPDATES_FLAG,
         OFF_FLAG("updates", "contact.no_updates", "send acknowledged and resolved notices"))},
    {.noun = "contact",
     .verb = "disable",
     .summary = "Disable a contact method",
     CONTACT_CALL("UpdateContact"),
     .params = PARAMS(CONTACT_KEY),
     .presets = PRESETS({"contact.disabled", "true"}),
     VIEW("contact", "id"),
     .done = "{contact.id} is disabled",
     .next = "watchfire contact enable {contact.id}"},
    {.noun = "contact",
     .verb = "enable",
     .summary = "Enable a contact method",
     CONTACT_CALL("UpdateContact"),
     .params = PARAMS(CONTACT_KEY),
     .presets = PRESETS({"contact.disabled", "false"}),
     VIEW("contact", "id"),
     .done = "{contact.id} is enabled"},
    {.noun = "contact",
     .verb = "test",
     .summary = "Send a test to one of your contact methods",
     CONTACT_CALL("TestContact"),
     .params = PARAMS(CONTACT_ARG),
     .done = "A test is on its way to {CONTACT}",
     .next = "check the result: watchfire contact list"},
    {.noun = "contact",
     DELETE_VERB("{CONTACT} will be deleted, and gets no more pages"),
     .summary = "Delete a contact method",
     CONTACT_CALL("DeleteContact"),
     .params = PARAMS(CONTACT_ARG),
     .done = "{CONTACT} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_contact = {
    .nouns = NOUNS({"contact", NULL, "Contact methods: phone, push, email, chat"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__contact__descriptor,
         COLUMNS(TEXT("ID", "id"), TEXT("USER", "user"), TEXT("CHANNEL", "channel"),
                 TEXT("ADDRESS", "address"),
                 {.header = "VERIFIED", .path = "verified", .empty = "no"}, TEXT("OFF", "disabled"),
                 TEXT("SUSPENDED", "orphaned"), TEXT("RULES", "rules"),
                 DESCRIBED("LAST MESSAGE", "last_result_description", "last_result"))},
        {&wf__default_rule__descriptor,
         COLUMNS(TEXT("CHANNEL", "channel"), TEXT("URGENCY", "urgency"),
                 {.header = "AFTER", .path = "after", .empty = "at once"})},
        {&wf__contact_rule__descriptor,
         COLUMNS(TEXT("URGENCY", "urgency"),
                 {.header = "AFTER", .path = "after", .empty = "at once"})})};
