// SPDX-License-Identifier: Apache-2.0
// The commands of `watchfire tracker`.
#include "cli/core/commands/command_params.h"
#include "cli/incident/outbound.h"
#include "cli/paging/runs.h"
#include "watchfire/v1/tracker.pb-c.h"

#define CALL(m)      .service = &wf__tracker_service__descriptor, .method = m
#define NAME_ARG     ARG("NAME", "name", STRING, "the issue tracker's name")
#define NAME_KEY     KEY_ARG("NAME", "tracker.name", STRING, "the issue tracker's name")
#define URL_HELP     "the address that people open"
#define PROJECT_HELP "a Jira project's key, or OWNER/REPOSITORY"
#define SETTINGS                                                                                   \
    FLAG("display", 'd', "tracker.display_name", STRING, "the name shown in the console"),         \
        CLEARABLE_FLAG("team", "tracker.teams", LIST, "all",                                       \
                       "the teams whose action items get a ticket here"),                          \
        FLAG("account", 0, "tracker.account", STRING,                                              \
             "for Jira Cloud: the token's email address"),                                         \
        CLEARABLE_FLAG("issue-type", "tracker.issue_type", STRING, "default",                      \
                       "for Jira: the type of new tickets (Task)"),                                \
        CLEARABLE_FLAG("label", "tracker.labels", LIST, "none", "labels for new tickets"),         \
        CLEARABLE_FLAG("extra-fields", "tracker.extra_fields", STRING, "none",                     \
                       "a JSON object with more fields for new tickets"),                          \
        CLEARABLE_FLAG("dropped-as", "tracker.dropped_as", LIST, "none",                           \
                       "for Jira: more resolutions or statuses like Won't Do"),                    \
        CLEARABLE_FLAG("assignee", "tracker.assignees", LIST, "none",                              \
                       "USER=ACCOUNT, for owners who are not found by email address"),             \
        FLAG("allow-public", 0, "tracker.allow_public", BOOL,                                      \
             "for GitHub: open tickets in a public repository"),                                   \
        CLEARABLE_FLAG("api-url", "tracker.api_url", STRING, "default",                            \
                       "the API's address, for a Jira token with scopes"),                         \
        CLEARABLE_FLAG("every", "tracker.every", MINUTES, "default",                               \
                       "how often tickets are read (2m)")

static const struct wf_cli_command commands[] = {
    {.noun = "tracker",
     LIST_VERB("trackers", "name"),
     .summary = "List issue trackers with their failures",
     CALL("ListTrackers"),
     .params = PARAMS(PAGE_FLAGS)},
    {.noun = "tracker",
     SHOW_VERB("tracker", "name"),
     .summary = "Show an issue tracker's settings and status",
     CALL("GetTracker"),
     .params = PARAMS(NAME_ARG, STALE_FLAG)},
    {.noun = "tracker",
     CREATE_VERB("tracker", "name"),
     .summary = "Connect a Jira project or a GitHub repository",
     CALL("CreateTracker"),
     .params = PARAMS(ARG("NAME", "tracker.name", STRING, "a permanent name"),
                      ARG("TYPE", "tracker.type", ENUM, "the product"),
                      ARG("URL", "tracker.url", STRING, URL_HELP),
                      ARG("PROJECT", "tracker.project", STRING, PROJECT_HELP), SETTINGS),
     .done = "Created issue tracker {tracker.name}",
     .next = "watchfire tracker secret {tracker.name}"},
    {.noun = "tracker",
     UPDATE_VERB("tracker", "name"),
     .summary = "Change an issue tracker",
     CALL("UpdateTracker"),
     .params = PARAMS(NAME_KEY, FLAG("url", 0, "tracker.url", STRING, URL_HELP),
                      FLAG("project", 0, "tracker.project", STRING, PROJECT_HELP), SETTINGS,
                      OFF_FLAG("no-allow-public", "tracker.allow_public",
                               "open tickets only while the repository is private"))},
    {.noun = "tracker",
     .verb = "secret",
     .summary = "Set the API token from standard input",
     CALL("SetTrackerSecret"),
     .params = PARAMS(NAME_ARG, FLAG("clear", 0, NULL, BOOL, "remove the token")),
     .done = "Changed the token of issue tracker {NAME}",
     .next = "watchfire tracker test {NAME}",
     .send = wf_cli_send_secret},
    {.noun = "tracker",
     .verb = "test",
     .summary = "Check that a ticket would open, without opening one",
     CALL("TestTracker"),
     .params = PARAMS(NAME_ARG),
     .show = wf_cli_show_outbound_test},
    {.noun = "tracker",
     .verb = "disable",
     .summary = "Stop opening and reading tickets",
     CALL("UpdateTracker"),
     .params = PARAMS(NAME_KEY),
     .presets = PRESETS({"tracker.disabled", "true"}),
     VIEW("tracker", "name"),
     .done = "{tracker.name} is disabled"},
    {.noun = "tracker",
     .verb = "enable",
     .summary = "Resume opening and reading tickets",
     CALL("UpdateTracker"),
     .params = PARAMS(NAME_KEY),
     .presets = PRESETS({"tracker.disabled", "false"}),
     VIEW("tracker", "name"),
     .done = "{tracker.name} is enabled"},
    {.noun = "tracker",
     DELETE_VERB("action items will no longer follow their tickets in {NAME}"),
     .summary = "Delete an issue tracker",
     CALL("DeleteTracker"),
     .params = PARAMS(NAME_ARG),
     .done = "Deleted issue tracker {NAME}"},
    {0},
};

const struct wf_cli_part wf_cli_tracker = {
    .nouns = NOUNS({"tracker", NULL, "Keep action items in Jira or GitHub Issues"}),
    .commands = commands,
    .tables =
        TABLES({&wf__tracker__descriptor,
                COLUMNS(TEXT("NAME", "name"), TEXT("TYPE", "type"), TEXT("PROJECT", "project"),
                        TEXT("TEAMS", "teams"), NUMBER("PENDING", "condition.pending"),
                        TEXT("FAILURE", "condition.failure.detail"))})};
