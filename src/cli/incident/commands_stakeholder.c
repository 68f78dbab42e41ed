// SPDX-License-Identifier: Apache-2.0
// The commands of `watchfire stakeholder`.
#include "cli/core/commands/command_params.h"
#include "cli/core/input/team_flags.h"
#include "cli/incident/outbound.h"
#include "watchfire/v1/stakeholder.pb-c.h"

#define CALL(m)  .service = &wf__stakeholder_service__descriptor, .method = m
#define NAME_ARG ARG("NAME", "name", STRING, "the stakeholder's name")
#define SETTINGS                                                                                   \
    FLAG("display", 'd', "stakeholder.display_name", STRING, "the name shown in the console"),     \
        CLEARABLE_FLAG("email", "stakeholder.emails", LIST, "none",                                \
                       "addresses of people or mailing lists"),                                    \
        CLEARABLE_FLAG("chat-provider", "stakeholder.chat_provider", STRING, "none",               \
                       "the provider that posts to chat"),                                         \
        CLEARABLE_FLAG("chat-channel", "stakeholder.chat_channel", STRING, "none",                 \
                       "the channel, room or chat ID"),                                            \
        FLAG("timezone", 'z', "stakeholder.time_zone", STRING,                                     \
             "time zone of the times in updates: \"Europe/Prague\" (UTC)"),                        \
        FLAG("no-links", 0, "stakeholder.no_links", BOOL,                                          \
             "send no links that work without a login, and end those already sent"),               \
        FLAG("internal-postmortems", 0, "stakeholder.internal_postmortems", BOOL,                  \
             "also send the internal version of a post-mortem"),                                   \
        FLAG("no-internal-postmortems", 0, "stakeholder.no_internal_postmortems", BOOL,            \
             "send only the public version of a post-mortem (the default)"),                       \
        FLAG("customer-updates", 0, "stakeholder.customer_updates", BOOL,                          \
             "also send each status update for customers, ready to be passed on"),                 \
        PERSON_OWNER_FLAGS("stakeholder"),                                                         \
        CLEARABLE_FLAG("service", "stakeholder.services", LIST, "all", "only these services"),     \
        CLEARABLE_FLAG("min-severity", "stakeholder.min_severity", ENUM, "all",                    \
                       "only incidents that are at least this severe")

static const struct wf_cli_command commands[] = {
    {.noun = "stakeholder",
     LIST_VERB("stakeholders", "name"),
     .summary = "List stakeholders with their last delivery",
     CALL("ListStakeholders"),
     .params = PARAMS(PAGE_FLAGS)},
    {.noun = "stakeholder",
     SHOW_VERB("stakeholder", "name"),
     .summary = "Show a stakeholder's settings and delivery status",
     CALL("GetStakeholder"),
     .params = PARAMS(NAME_ARG, STALE_FLAG)},
    {.noun = "stakeholder",
     CREATE_VERB("stakeholder", "name"),
     .summary = "Subscribe email addresses or a chat channel to incident updates",
     CALL("CreateStakeholder"),
     .params = PARAMS(ARG("NAME", "stakeholder.name", STRING, "a permanent name"), SETTINGS),
     .done = "Created stakeholder {stakeholder.name}",
     .next = "watchfire stakeholder test {stakeholder.name}"},
    {.noun = "stakeholder",
     UPDATE_VERB("stakeholder", "name"),
     .summary = "Change a stakeholder",
     CALL("UpdateStakeholder"),
     .params =
         PARAMS(KEY_ARG("NAME", "stakeholder.name", STRING, "the stakeholder's name"), SETTINGS,
                OFF_FLAG("links", "stakeholder.no_links", "send links that work without a login"),
                OFF_FLAG("no-customer-updates", "stakeholder.customer_updates",
                         "stop sending the status updates for customers"))},
    {.noun = "stakeholder",
     .verb = "recipients",
     .summary = "Show who receives an incident's updates",
     CALL("GetRecipients"),
     .params = PARAMS(INCIDENT_ARG, STALE_FLAG),
     VIEW("recipients", "address")},
    {.noun = "stakeholder",
     .verb = "test",
     .summary = "Send a test and show the result",
     CALL("TestStakeholder"),
     .params = PARAMS(NAME_ARG),
     .show = wf_cli_show_outbound_test},
    {.noun = "stakeholder",
     .verb = "disable",
     .summary = "Stop sending, and discard pending deliveries",
     CALL("UpdateStakeholder"),
     .params = PARAMS(KEY_ARG("NAME", "stakeholder.name", STRING, "the stakeholder's name")),
     .presets = PRESETS({"stakeholder.disabled", "true"}),
     VIEW("stakeholder", "name"),
     .done = "{stakeholder.name} is disabled"},
    {.noun = "stakeholder",
     .verb = "enable",
     .summary = "Resume sending",
     CALL("UpdateStakeholder"),
     .params = PARAMS(KEY_ARG("NAME", "stakeholder.name", STRING, "the stakeholder's name")),
     .presets = PRESETS({"stakeholder.disabled", "false"}),
     VIEW("stakeholder", "name"),
     .done = "{stakeholder.name} is enabled"},
    {.noun = "stakeholder",
     DELETE_VERB("{NAME} will receive no more updates"),
     .summary = "Delete a stakeholder",
     CALL("DeleteStakeholder"),
     .params = PARAMS(NAME_ARG),
     .done = "Deleted stakeholder {NAME}"},
    {0},
};

const struct wf_cli_part wf_cli_stakeholder = {
    .nouns = NOUNS({"stakeholder", NULL, "Who receives sitreps and incident state changes"}),
    .commands = commands,
    .tables =
        TABLES({&wf__stakeholder__descriptor,
                COLUMNS(TEXT("NAME", "name"), TEXT("EMAIL", "emails"), TEXT("CHAT", "chat_channel"),
                        NUMBER("PENDING", "condition.pending"), AGO("LAST", "condition.last.at"),
                        TEXT("RESULT", "condition.last.detail"))},
               {&wf__update_recipient__descriptor,
                COLUMNS(TEXT("ADDRESS", "address"), TEXT("STAKEHOLDER", "stakeholder"),
                        TEXT("PROBLEM", "problem"))})};
