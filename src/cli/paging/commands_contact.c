// SPDX-License-Identifier: Apache-2.0
// The table: contacts.
#include "cli/core/command_params.h"
#include "watchfire/v1/contact.pb-c.h"
#include "watchfire/v1/user.pb-c.h"

#define CONTACT_CALL(m) .service = &wf__contact_service__descriptor, .method = m
#define CONTACT_ARG     ARG("CONTACT", "contact_id", STRING, "\"con-7\"")
#define CONTACT_KEY     KEY_ARG("CONTACT", "contact.id", STRING, "\"con-7\"")
#define RULE_HELP                                                                                  \
    "when it is paged: \"high\" at once for urgent alerts, \"high 5m\" after five minutes, "       \
    "\"low\"; give all rules"
#define NO_UPDATES_FLAG                                                                            \
    FLAG("no-updates", 0, "contact.no_updates", BOOL,                                              \
         "do not tell it who has acknowledged or resolved")

static const struct wf_cli_command commands[] = {
    {.noun = "contact",
     .verb = "add",
     .alias = "create new",
     .summary = "Add a way to reach you; a code is sent to it",
     CONTACT_CALL("CreateContact"),
     .params = PARAMS(ARG("CHANNEL", "contact.channel", ENUM, "how"),
                      ARG("ADDRESS", "contact.address", STRING,
                          "+15551230100, a mail address, a topic, a user key"),
                      FLAG("user", 'u', "contact.user", STRING, "whose it is (yours)"),
                      FLAG("rule", 0, "contact.rules", FORM, RULE_HELP), NO_UPDATES_FLAG),
     .view = "contact",
     .id = "contact.id",
     .done = "{contact.id} is there; a code is on its way to {contact.address}",
     .next = "within an hour: watchfire contact verify {contact.id} CODE\n"
             "if none comes, this says why: watchfire contact list"},
    {.noun = "contact",
     .verb = "verify",
     .summary = "Enter the code; from then on the contact is paged",
     CONTACT_CALL("VerifyContact"),
     .params =
         PARAMS(CONTACT_ARG, ARG("CODE", "code", STRING, "the six digits that were sent to it")),
     .view = "contact",
     .id = "contact.id",
     .done = "{contact.id} is verified: pages for {contact.user} go to it",
     .next = "watchfire contact test {contact.id}"},
    {.noun = "contact",
     .verb = "list",
     .alias = "ls",
     .summary = "Contacts, and what became of the last message to each",
     CONTACT_CALL("ListContacts"),
     .params = PARAMS(OPT_ARG("USER", "user", STRING, "only theirs"), PAGE_FLAGS),
     .view = "contacts",
     .id = "contacts.id"},
    {.noun = "contact",
     .verb = "update",
     .alias = "set edit",
     .summary = "Change when a contact is paged",
     CONTACT_CALL("UpdateContact"),
     .params = PARAMS(
         CONTACT_KEY,
         CLEARABLE_FLAG("rule", "contact.rules", FORM, "none",
                        RULE_HELP "; with none it only stands in for others"),
         OFF_FLAG("default-rules", "contact.own_rules", "follow its user's default rules again"),
         NO_UPDATES_FLAG, OFF_FLAG("updates", "contact.no_updates", "tell it again")),
     .view = "contact",
     .id = "contact.id"},
    {.noun = "contact",
     .verb = "disable",
     .summary = "Send nothing to it",
     CONTACT_CALL("UpdateContact"),
     .params = PARAMS(CONTACT_KEY),
     .presets = PRESETS({"contact.disabled", "true"}),
     .view = "contact",
     .id = "contact.id",
     .done = "{contact.id} is disabled",
     .next = "watchfire contact enable {contact.id}"},
    {.noun = "contact",
     .verb = "enable",
     .summary = "Send to it again",
     CONTACT_CALL("UpdateContact"),
     .params = PARAMS(CONTACT_KEY),
     .presets = PRESETS({"contact.disabled", "false"}),
     .view = "contact",
     .id = "contact.id",
     .done = "{contact.id} is enabled"},
    {.noun = "contact",
     .verb = "test",
     .summary = "Send a test to a contact of yours",
     CONTACT_CALL("TestContact"),
     .params = PARAMS(CONTACT_ARG),
     .done = "A test is on its way to {CONTACT}",
     .next = "what became of it: watchfire contact list"},
    {.noun = "contact",
     .verb = "delete",
     .alias = "rm remove",
     .summary = "Delete a contact with its address",
     CONTACT_CALL("DeleteContact"),
     .params = PARAMS(CONTACT_ARG),
     .traits = WF_CLI_CONFIRM,
     .warning = "{CONTACT} will be gone, and gets no more pages",
     .done = "{CONTACT} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_contact = {
    .nouns = NOUNS({"contact", NULL, "How people are reached: phone, push, mail, chat"}),
    .commands = commands,
    .tables = TABLES({&wf__contact__descriptor,
                      COLUMNS(TEXT("ID", "id"), TEXT("USER", "user"), TEXT("CHANNEL", "channel"),
                              TEXT("ADDRESS", "address"),
                              {.header = "VERIFIED", .path = "verified", .empty = "no"},
                              TEXT("OFF", "disabled"), TEXT("ORPHAN", "orphaned"),
                              TEXT("RULES", "rules"), TEXT("LAST MESSAGE", "last_result"))},
                     {&wf__default_rule__descriptor,
                      COLUMNS(TEXT("CHANNEL", "channel"), TEXT("URGENCY", "urgency"),
                              {.header = "AFTER", .path = "after", .empty = "at once"})},
                     {&wf__contact_rule__descriptor,
                      COLUMNS(TEXT("URGENCY", "urgency"),
                              {.header = "AFTER", .path = "after", .empty = "at once"})})};
