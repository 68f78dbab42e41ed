// SPDX-License-Identifier: Apache-2.0
// The table: escalation policies.
#include "cli/core/commands/command_params.h"
#include "cli/core/input/team_flags.h"
#include "cli/paging/runs.h"
#include "watchfire/v1/policy.pb-c.h"

#define POLICY_CALL(m) .service = &wf__policy_service__descriptor, .method = m
#define STEP_HELP                                                                                  \
    "whom to page, and how long to wait (5m): \"schedule:ops,ada 5m\". Targets are USER, "         \
    "schedule:NAME, team:NAME, owner:TEAM and oncall:ic; round-robin or everybody may follow. "    \
    "Give all steps, in order"
#define POLICY_FLAGS                                                                               \
    FLAG("repeats", 'r', "policy.repeats", NUMBER,                                                 \
         "how many times to repeat the policy, 0 to 9 (2)"),                                       \
        OWNER_FLAGS("policy"), FLAG("display", 'd', "policy.display_name", STRING, "display name")

static const struct wf_cli_command commands[] = {
    {.noun = "policy",
     LIST_VERB("policies", "name"),
     .summary = "List policies",
     POLICY_CALL("ListPolicies"),
     .params = PARAMS(TEAM_FILTER_FLAGS, SEARCH_FLAGS)},
    {.noun = "policy",
     SHOW_VERB("policy", "name"),
     .summary = "Show a policy",
     POLICY_CALL("GetPolicy"),
     .params = PARAMS(ARG("POLICY", "name", STRING, "its name"), STALE_FLAG),
     .show = wf_cli_show_policy},
    {.noun = "policy",
     CREATE_VERB("policy", "name"),
     .summary = "Create a policy",
     POLICY_CALL("CreatePolicy"),
     .params = PARAMS(ARG("POLICY", "policy.name", STRING, "permanent name: \"runtime\""),
                      NEED_FLAG("step", 's', "policy.steps", FORM, STEP_HELP), POLICY_FLAGS),
     .done = "{policy.name} is created: {policy.steps}",
     .next = "watchfire service create SERVICE --policy {policy.name}"},
    {.noun = "policy",
     UPDATE_VERB("policy", "name"),
     .summary = "Change a policy",
     POLICY_CALL("UpdatePolicy"),
     .params = PARAMS(KEY_ARG("POLICY", "policy.name", STRING, "its name"),
                      FLAG("step", 's', "policy.steps", FORM, STEP_HELP), POLICY_FLAGS),
     .show = wf_cli_show_policy},
    {.noun = "policy",
     DELETE_VERB("{POLICY} will be deleted; its history stays in the event log"),
     .summary = "Delete a policy",
     POLICY_CALL("DeletePolicy"),
     .params = PARAMS(ARG("POLICY", "name", STRING, "its name")),
     .done = "{POLICY} is deleted"},
    {.noun = "policy",
     .verb = "preview",
     .summary = "Show who a policy would page, and when",
     POLICY_CALL("PreviewPolicy"),
     .params = PARAMS(ARG("POLICY", "name", STRING, "policy name"),
                      FLAG("at", 0, "at", WHEN, "for an alert at this time (now)"), STALE_FLAG),
     VIEW("steps", "users")},
    {0},
};

const struct wf_cli_part wf_cli_policy = {
    .nouns = NOUNS({"policy", NULL, "Escalation policies: who is paged, in which order"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__policy__descriptor, COLUMNS(TEXT("NAME", "name"), TEXT("OWNER", "manager"),
                                          NUMBER("REPEATS", "repeats"), TEXT("STEPS", "steps"))},
        {&wf__step_preview__descriptor,
         COLUMNS(NUMBER("STEP", "step"), TEXT("AFTER", "after"),
                 {.header = "PAGES", .path = "users", .empty = "nobody"},
                 TEXT("CANNOT BE PAGED", "unreachable"))},
        {&wf__policy_step__descriptor,
         COLUMNS(TEXT("USERS", "users"), TEXT("SCHEDULES", "schedules"), TEXT("TEAMS", "teams"),
                 TEXT("OWNERS OF", "managers_of"), TEXT("WAIT", "wait"))})};
