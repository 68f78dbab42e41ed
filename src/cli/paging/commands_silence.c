// SPDX-License-Identifier: Apache-2.0
// The table: silences.
#include "cli/core/commands/command_params.h"
#include "cli/core/input/team_flags.h"
#include "cli/paging/matchers.h"
#include "watchfire/v1/silence.pb-c.h"

#define SILENCE_CALL(m) .service = &wf__silence_service__descriptor, .method = m
#define SILENCE_FLAGS                                                                              \
    CLEARABLE_FLAG("match", "silence.matchers", FORM, "none",                                      \
                   "env=prod, env!=prod, host=~'db.*' or host!~'db.*'; may be repeated"),          \
        FLAG("service", 's', "silence.service", STRING,                                            \
             "only this service's alerts (all services)"),                                         \
        CLEARABLE_FLAG("until", "silence.ends_at", WHEN, "never",                                  \
                       "until then: 18:00, 2h, 2026-12-24T18:00"),                                 \
        FLAG("from", 0, "silence.starts_at", WHEN, "from then on (now)"),                          \
        CLEARABLE_FLAG("hours", "silence.hours", FORM, "always",                                   \
                       "each week: \"sat,sun 02:00-04:00\"; may be repeated"),                     \
        CLEARABLE_FLAG("monthly", "silence.monthly", STRING, "none",                               \
                       "only on this day of each month: \"second tuesday\", \"day 15\""),          \
        FLAG("zone", 'z', "silence.time_zone", STRING,                                             \
             "time zone of its times and hours: \"Europe/Prague\""),                               \
        FLAG("comment", 0, "silence.comment", STRING, "why"), PERSON_OWNER_FLAGS("silence"),       \
        FLAG("dry-run", 0, "dry_run", BOOL, "only show what it would silence"),                    \
        FLAG("display", 'd', "silence.display_name", STRING, "display name")

static const struct wf_cli_command commands[] = {
    {.noun = "silence",
     LIST_VERB("silences", "name"),
     .summary = "List silences",
     SILENCE_CALL("ListSilences"),
     .params = PARAMS(PAGE_FLAGS)},
    {.noun = "silence",
     SHOW_VERB("silence", "name"),
     .summary = "Show a silence",
     SILENCE_CALL("GetSilence"),
     .params = PARAMS(ARG("SILENCE", "name", STRING, "its name"), STALE_FLAG)},
    {.noun = "silence",
     CREATE_VERB("silence", "name"),
     .summary = "Create a silence",
     SILENCE_CALL("CreateSilence"),
     .run = wf_cli_run_with_matchers,
     .params = PARAMS(ARG("SILENCE", "silence.name", STRING, "permanent name: \"db-upgrade\""),
                      SILENCE_FLAGS),
     .done = "{silence.name} is created: while it is active, matching alerts page nobody",
     .next = "to end it: watchfire silence delete {silence.name}"},
    {.noun = "silence",
     UPDATE_VERB("silence", "name"),
     .summary = "Change a silence",
     SILENCE_CALL("UpdateSilence"),
     .run = wf_cli_run_with_matchers,
     .params = PARAMS(KEY_ARG("SILENCE", "silence.name", STRING, "its name"), SILENCE_FLAGS)},
    {.noun = "silence",
     .verb = "delete",
     .alias = "rm remove expire",
     .summary = "Delete a silence",
     SILENCE_CALL("DeleteSilence"),
     .params = PARAMS(ARG("SILENCE", "name", STRING, "its name")),
     CONFIRM("{SILENCE} will be deleted, and the alerts that it covers will page"),
     .done = "{SILENCE} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_silence = {
    .nouns = NOUNS({"silence", NULL, "Silences: keep matching alerts from paging for a time"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__silence__descriptor,
         COLUMNS(TEXT("NAME", "name"), {.header = "SERVICE", .path = "service", .empty = "(all)"},
                 {.header = "WHEN",
                  .path = "hours",
                  .otherwise = {"starts_at"},
                  .time = WF_TIME_RELATIVE},
                 TEXT("MONTHLY", "monthly"), AGO("ENDS", "ends_at"),
                 TEXT("SKIPS", "condition.skipped.services"), TEXT("MATCHERS", "matchers"))})};
