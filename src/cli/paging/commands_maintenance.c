// SPDX-License-Identifier: Apache-2.0
// The table: maintenance.
#include "cli/core/commands/command_params.h"
#include "cli/core/input/team_flags.h"
#include "cli/paging/maintenance.h"
#include "watchfire/v1/maintenance.pb-c.h"

#define MAINTENANCE_CALL(m) .service = &wf__maintenance_service__descriptor, .method = m
#define MAINTENANCE_FLAGS                                                                          \
    CLEARABLE_FLAG("service", "maintenance.services", LIST, "none", "a service to silence"),       \
        CLEARABLE_FLAG("include-open", "maintenance.include_open_alerts", BOOL, "false",           \
                       "also silence alerts that are already paging; =false undoes it"),           \
        CLEARABLE_FLAG("from", "maintenance.starts_at", WHEN, "none",                              \
                       "when it begins: 18:00, 2h, 2026-12-24T18:00 (now)"),                       \
        CLEARABLE_FLAG("until", "maintenance.ends_at", WHEN, "never",                              \
                       "when it ends; required unless it repeats"),                                \
        FLAG("title", 't', "maintenance.display_name", STRING, "its title"),                       \
        FLAG("text", 0, "maintenance.body", STRING,                                                \
             "announce it on the status page with this text, in Markdown"),                        \
        CLEARABLE_FLAG("group", "maintenance.groups", LIST, "none", "an affected component"),      \
        CLEARABLE_FLAG("monthly", "maintenance.monthly", STRING, "none",                           \
                       "repeat on this day of each month: \"second tuesday\", \"day 15\""),        \
        CLEARABLE_FLAG("hours", "maintenance.hours", FORM, "none",                                 \
                       "repeat weekly: \"sat 02:00-04:00\"; with --monthly: 22:00-02:00"),         \
        FLAG("timezone", 'z', "maintenance.time_zone", STRING,                                     \
             "time zone of its times and hours: \"Europe/Prague\""),                               \
        PERSON_OWNER_FLAGS("maintenance")
#define NAME_ARG ARG("NAME", "name", STRING, "its name")
#define WINDOW_FLAG                                                                                \
    FLAG("window", 0, "window", WHEN, "if it repeats: a time within the window (the nearest)")
#define ADJUST(action)                                                                             \
    MAINTENANCE_CALL("AdjustMaintenance"), .presets = PRESETS({"action", action}),                 \
                                           VIEW("maintenance", "name"),                            \
                                           .show = wf_cli_show_maintenance_change

static const struct wf_cli_command commands[] = {
    {.noun = "maintenance",
     LIST_VERB("maintenances", "name"),
     .summary = "List running and scheduled maintenance",
     MAINTENANCE_CALL("ListMaintenances"),
     .params = PARAMS(PAGE_FLAGS)},
    {.noun = "maintenance",
     SHOW_VERB("maintenance", "name"),
     .summary = "Show a maintenance",
     MAINTENANCE_CALL("GetMaintenance"),
     .params = PARAMS(NAME_ARG, STALE_FLAG)},
    {.noun = "maintenance",
     CREATE_VERB("maintenance", "name"),
     .summary = "Schedule maintenance: silence services, tell customers, or both",
     MAINTENANCE_CALL("CreateMaintenance"),
     .params = PARAMS(ARG("NAME", "maintenance.name", STRING, "permanent name: \"db-upgrade\""),
                      MAINTENANCE_FLAGS),
     .show = wf_cli_show_maintenance_change},
    {.noun = "maintenance",
     UPDATE_VERB("maintenance", "name"),
     .summary = "Change a maintenance, with all its windows",
     MAINTENANCE_CALL("UpdateMaintenance"),
     .params = PARAMS(KEY_ARG("NAME", "maintenance.name", STRING, "its name"), MAINTENANCE_FLAGS),
     .show = wf_cli_show_maintenance_change},
    {.noun = "maintenance",
     .verb = "extend",
     .summary = "Give a running or scheduled window a later end",
     ADJUST("extend"),
     .params = PARAMS(NAME_ARG, FLAG("by", 0, "extend_by", MINUTES, "add this time: 30m, 2h"),
                      FLAG("until", 0, "ends_at", WHEN, "its new end: 18:00"), WINDOW_FLAG)},
    {.noun = "maintenance",
     .verb = "end",
     .summary = "End the running window now; alerts that are still open page",
     ADJUST("end"),
     .params = PARAMS(NAME_ARG, FLAG("text", 0, "closing_text", STRING,
                                     "the closing message for customers, in Markdown"))},
    {.noun = "maintenance",
     .verb = "cancel",
     .summary = "Call off a maintenance, or one window if it repeats",
     ADJUST("cancel"),
     .params = PARAMS(NAME_ARG, FLAG("window", 0, "window", WHEN,
                                     "if it repeats: a time within the window (running or next)"))},
    {.noun = "maintenance",
     .verb = "correct",
     .summary = "Set the times at which a window really began or ended",
     ADJUST("correct"),
     .params = PARAMS(
         NAME_ARG, FLAG("from", 0, "starts_at", PAST, "its start: 02:45, 2026-12-24T02:45"),
         FLAG("until", 0, "ends_at", PAST, "its end: 03:45, 2026-12-24T03:45"), WINDOW_FLAG)},
    {.noun = "maintenance",
     DELETE_VERB("{NAME} will be deleted with all its windows. Its services page again, and if it "
                 "is announced, customers will read that it is cancelled, or over"),
     .summary = "Delete a maintenance, with all its windows",
     MAINTENANCE_CALL("DeleteMaintenance"),
     .params = PARAMS(NAME_ARG),
     .done = "{NAME} is deleted",
     .show = wf_cli_show_maintenance_change},
    {0},
};

const struct wf_cli_part wf_cli_maintenance = {
    .nouns = NOUNS({"maintenance", NULL, "Planned work: silences services and tells customers"}),
    .commands = commands,
    .tables = TABLES({&wf__maintenance__descriptor,
                      COLUMNS(TEXT("NAME", "name"), TEXT("STATE", "status.state"),
                              {.header = "FROM",
                               .path = "status.starts_at",
                               .otherwise = {"condition.starts_at", "starts_at"},
                               .time = WF_TIME_UTC},
                              {.header = "UNTIL",
                               .path = "status.ends_at",
                               .otherwise = {"condition.ends_at", "ends_at"},
                               .time = WF_TIME_UTC},
                              {.header = "REPEATS", .path = "monthly", .otherwise = {"hours"}},
                              TEXT("TITLE", "display_name"), TEXT("SILENCES", "services"))})};
