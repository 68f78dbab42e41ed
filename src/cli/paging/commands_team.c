// SPDX-License-Identifier: Apache-2.0
// The table: teams.
#include "cli/core/commands/command_params.h"
#include "cli/core/input/team_flags.h"
#include "cli/paging/team_show.h"
#include "watchfire/v1/team.pb-c.h"

#define TEAM_CALL(m) .service = &wf__team_service__descriptor, .method = m
#define TEAM_FLAGS                                                                                 \
    FLAG("display", 'd', "team.display_name", STRING, "display name"),                             \
        CLEARABLE_FLAG("restricted", "team.restricted", BOOL, "false",                             \
                       "only members, admins and those paged resolve or silence its alerts; "      \
                       "--restricted=false undoes it"),                                            \
        FLAG("member", 0, "team.members", LIST,                                                    \
             "the members; replaces the list; may be repeated"),                                   \
        FLAG("channel", 'c', "team.chat_channel", STRING, "chat channel: \"#runtime\"")

static const struct wf_cli_command commands[] = {
    {.noun = "team",
     LIST_VERB("teams", "name"),
     .summary = "List teams",
     TEAM_CALL("ListTeams"),
     .params = PARAMS(FLAG("member", 0, "member", STRING, "only the teams of this user"),
                      FLAG("my-teams", 0, NULL, BOOL, "only your teams"), SEARCH_FLAGS)},
    {.noun = "team",
     SHOW_VERB("team", "name"),
     .summary = "Show a team, who is on call for it, and its resources",
     TEAM_CALL("GetTeam"),
     .params = PARAMS(ARG("TEAM", "name", STRING, "its name"), STALE_FLAG),
     .show = wf_cli_show_team},
    {.noun = "team",
     CREATE_VERB("team", "name"),
     .summary = "Create a team",
     TEAM_CALL("CreateTeam"),
     .params = PARAMS(ARG("TEAM", "team.name", STRING, "permanent name: \"runtime\""),
                      PERSON_OWNER_FLAGS("team"), TEAM_FLAGS),
     .done = "{team.name} is created; {team.manager} owns it",
     .next = "watchfire team show {team.name}"},
    {.noun = "team",
     UPDATE_VERB("team", "name"),
     .summary = "Change a team",
     TEAM_CALL("UpdateTeam"),
     .params = PARAMS(KEY_ARG("TEAM", "team.name", STRING, "its name"), PERSON_OWNER_FLAGS("team"),
                      TEAM_FLAGS)},
    {.noun = "team",
     DELETE_VERB("{TEAM} will be deleted; its history stays in the event log"),
     .summary = "Delete a team",
     TEAM_CALL("DeleteTeam"),
     .params = PARAMS(ARG("TEAM", "name", STRING, "its name")),
     .done = "{TEAM} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_team = {
    .nouns = NOUNS({"team", NULL, "Teams, their members and chat channels"}),
    .commands = commands,
    .tables = TABLES({&wf__team__descriptor,
                      COLUMNS(TEXT("NAME", "name"), TEXT("DISPLAY", "display_name"),
                              TEXT("OWNER", "manager"), TEXT("MEMBERS", "members"),
                              TEXT("CHANNEL", "chat_channel"), TEXT("RESTRICTED", "restricted"))})};
