// SPDX-License-Identifier: Apache-2.0
// The table: teams.
#include "cli/core/command_params.h"
#include "watchfire/v1/team.pb-c.h"

#define TEAM_CALL(m) .service = &wf__team_service__descriptor, .method = m
#define TEAM_FLAGS                                                                                 \
    FLAG("display", 'd', "team.display_name", STRING, "its name for people"),                      \
        FLAG("member", 0, "team.members", LIST,                                                    \
             "all its members: others are taken out; may be repeated"),                            \
        FLAG("channel", 'c', "team.chat_channel", STRING, "where it talks: \"#runtime\"")

static const struct wf_cli_command commands[] = {
    {.noun = "team",
     .verb = "list",
     .alias = "ls",
     .summary = "Teams by name",
     TEAM_CALL("ListTeams"),
     .params = PARAMS(PAGE_FLAGS),
     .view = "teams",
     .id = "teams.name"},
    {.noun = "team",
     .verb = "show",
     .alias = "get",
     .summary = "One team",
     TEAM_CALL("GetTeam"),
     .params = PARAMS(ARG("TEAM", "name", STRING, "its name"), STALE_FLAG),
     .view = "team",
     .id = "team.name"},
    {.noun = "team",
     .verb = "create",
     .alias = "new add",
     .summary = "Make a team",
     TEAM_CALL("CreateTeam"),
     .params = PARAMS(ARG("TEAM", "team.name", STRING, "its name, which stays: \"runtime\""),
                      FLAG("manager", 'm', "team.manager", STRING, "who answers for it (you)"),
                      TEAM_FLAGS),
     .view = "team",
     .id = "team.name",
     .done = "{team.name} is there; {team.manager} manages it",
     .next = "watchfire team show {team.name}"},
    {.noun = "team",
     .verb = "update",
     .alias = "set edit",
     .summary = "Change a team",
     TEAM_CALL("UpdateTeam"),
     .params =
         PARAMS(KEY_ARG("TEAM", "team.name", STRING, "its name"),
                FLAG("manager", 'm', "team.manager", STRING, "who answers for it"), TEAM_FLAGS),
     .view = "team",
     .id = "team.name"},
    {.noun = "team",
     .verb = "delete",
     .alias = "rm remove",
     .summary = "Delete a team",
     TEAM_CALL("DeleteTeam"),
     .params = PARAMS(ARG("TEAM", "name", STRING, "its name")),
     .traits = WF_CLI_CONFIRM,
     .warning = "{TEAM} will be gone; the record keeps how it was",
     .done = "{TEAM} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_team = {
    .nouns = NOUNS({"team", NULL, "Teams: who answers for what, and where they talk"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__team__descriptor,
         COLUMNS(TEXT("NAME", "name"), TEXT("DISPLAY", "display_name"), TEXT("MANAGER", "manager"),
                 TEXT("MEMBERS", "members"), TEXT("CHANNEL", "chat_channel"))})};
