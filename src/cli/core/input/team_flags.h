// SPDX-License-Identifier: Apache-2.0
// The flags --owner, --team and --my-teams.
#ifndef WF_CLI_TEAM_FLAGS_H
#define WF_CLI_TEAM_FLAGS_H

#include "cli/core/cli.h"

// Lines of the command table. word is the resource's field in the request, such as "service".
#define MANAGER_FLAG(word)                                                                         \
    FLAG("manager", 'm', word ".manager", STRING, "set only the person who owns it")
#define OWNER_FLAGS(word)                                                                          \
    FLAG("owner", 0, word ".manager", STRING, "its owner: USER or team:NAME (the creator)"),       \
        MANAGER_FLAG(word)
#define PERSON_OWNER_FLAGS(word)                                                                   \
    FLAG("owner", 0, word ".manager", STRING, "the user who owns it (the creator)"),               \
        FLAG("manager", 'm', word ".manager", STRING, "the same as --owner")
#define MY_TEAMS_FLAG FLAG("my-teams", 0, NULL, BOOL, "only what belongs to your teams")
#define TEAM_FILTER_FLAGS                                                                          \
    FLAG("team", 0, "teams", LIST, "only what belongs to this team; may be repeated"), MY_TEAMS_FLAG

// Completes a built request from these flags. Reports a failure and returns its exit code.
int wf_cli_apply_team_flags(struct wf_cli *cli, ProtobufCMessage *request);

#endif
