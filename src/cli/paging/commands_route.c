// SPDX-License-Identifier: Apache-2.0
// The table: routes.
#include "cli/core/commands/command_params.h"
#include "cli/core/input/team_flags.h"
#include "cli/paging/matchers.h"
#include "watchfire/v1/route.pb-c.h"

#define ROUTE_CALL(m) .service = &wf__route_service__descriptor, .method = m
#define ROUTE_FLAGS                                                                                \
    CLEARABLE_FLAG("match", "route.matchers", FORM, "none",                                        \
                   "env=prod, env!=prod, host=~'db.*' or host!~'db.*'; may be repeated"),          \
        FLAG("to", 0, "route.to_service", STRING, "the destination service"),                      \
        FLAG("to-label", 0, "route.to_label", STRING, "or the label that names that service"),     \
        CLEARABLE_FLAG("match-detail", "route.detail_matchers", FORM, "none",                      \
                       "like --match, for a \"name: value\" line of the alert's details"),         \
        CLEARABLE_FLAG("policy", "route.policy", STRING, "none",                                   \
                       "escalation policy to use instead of the service's (none)"),                \
        CLEARABLE_FLAG("wait-before-paging", "route.wait_before_paging", MINUTES, "none",          \
                       "wait to use instead of the service's (none)"),                             \
        CLEARABLE_FLAG("use-target-routes", "route.use_target_routes", BOOL, "false",              \
                       "apply the destination's routes too; =false undoes it"),                    \
        CLEARABLE_FLAG("hours", "route.hours", FORM, "always",                                     \
                       "match only in these hours: \"mon-fri 09:00-17:00\" (always)"),             \
        FLAG("zone", 'z', "route.time_zone", STRING, "time zone of the hours: \"Europe/Prague\""), \
        FLAG("outside-hours", 0, "route.outside_hours", BOOL, "match outside the hours instead"),  \
        OFF_FLAG("no-outside-hours", "route.outside_hours", "match within the hours"),             \
        CLEARABLE_FLAG("holiday", "route.holidays", LIST, "none",                                  \
                       "dates without these hours: 2027-03-26, or 12-25 every year (none)"),       \
        CLEARABLE_FLAG("team-holidays", "route.team_holidays", BOOL, "false",                      \
                       "also no hours on its team's holidays; --team-holidays=false undoes it"),   \
        FLAG("position", 0, "route.position", NUMBER,                                              \
             "routes with a lower number are tried first (0)"),                                    \
        OWNER_FLAGS("route"), FLAG("display", 'd', "route.display_name", STRING, "display name")

static const struct wf_cli_command commands[] = {
    {.noun = "route",
     LIST_VERB("routes", "name"),
     .summary = "List routes",
     ROUTE_CALL("ListRoutes"),
     .params = PARAMS(TEAM_FILTER_FLAGS, SEARCH_FLAGS)},
    {.noun = "route",
     SHOW_VERB("route", "name"),
     .summary = "Show a route",
     ROUTE_CALL("GetRoute"),
     .params = PARAMS(ARG("ROUTE", "name", STRING, "its name"), STALE_FLAG)},
    {.noun = "route",
     CREATE_VERB("route", "name"),
     .summary = "Create a route",
     ROUTE_CALL("CreateRoute"),
     .run = wf_cli_run_with_matchers,
     .params = PARAMS(ARG("ROUTE", "route.name", STRING, "permanent name: \"databases\""),
                      NEED_FLAG("service", 's', "route.service", STRING,
                                "the service that first receives the alerts"),
                      ROUTE_FLAGS),
     .done = "{route.name} routes new alerts of {route.service}",
     .next = "watchfire simulate --service {route.service} --label NAME=VALUE"},
    {.noun = "route",
     UPDATE_VERB("route", "name"),
     .summary = "Change a route",
     ROUTE_CALL("UpdateRoute"),
     .run = wf_cli_run_with_matchers,
     .params = PARAMS(KEY_ARG("ROUTE", "route.name", STRING, "its name"),
                      FLAG("service", 's', "route.service", STRING,
                           "the service that first receives the alerts"),
                      ROUTE_FLAGS)},
    {.noun = "route",
     DELETE_VERB("{ROUTE} will be deleted, and will no longer route new alerts"),
     .summary = "Delete a route",
     ROUTE_CALL("DeleteRoute"),
     .params = PARAMS(ARG("ROUTE", "name", STRING, "its name")),
     .done = "{ROUTE} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_route = {
    .nouns = NOUNS({"route", NULL, "Routes: send alerts to services by label"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__route__descriptor,
         COLUMNS(TEXT("NAME", "name"), TEXT("SERVICE", "service"), NUMBER("POSITION", "position"),
                 TEXT("TO", "to_service"), TEXT("TO LABEL", "to_label"), TEXT("POLICY", "policy"),
                 TEXT("HOURS", "hours"), TEXT("OUTSIDE", "outside_hours"),
                 TEXT("MATCHERS", "matchers"), TEXT("DETAILS", "detail_matchers"),
                 TEXT("OWNER", "manager"))})};
