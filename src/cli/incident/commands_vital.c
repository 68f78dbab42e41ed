// SPDX-License-Identifier: Apache-2.0
// The table: vitals.
#include "cli/core/commands/command_params.h"
#include "cli/core/input/team_flags.h"
#include "cli/incident/health.h"

#define VITAL_CALL(m)                .service = &wf__vital_service__descriptor, .method = m
#define THRESHOLD(name, field, help) CLEARABLE_FLAG(name, "vital." field, STRING, "none", help)
#define VITAL_FLAGS                                                                                \
    CLEARABLE_FLAG("probe", "vital.probes", LIST, "none", "the probes that it comes from"),        \
        THRESHOLD("warn-below", "warn_below", "a warning below this number, or none"),             \
        THRESHOLD("bad-below", "bad_below", "bad below this number, or none"),                     \
        THRESHOLD("warn-above", "warn_above", "a warning above this number, or none"),             \
        THRESHOLD("bad-above", "bad_above", "bad above this number, or none"),                     \
        CLEARABLE_FLAG("service", "vital.service", STRING, "none",                                 \
                       "alert this service when a threshold is crossed, or none"),                 \
        FLAG("on-bad", 0, "vital.on_bad", ENUM, "the action beyond a bad threshold (page)"),       \
        FLAG("on-warning", 0, "vital.on_warning", ENUM,                                            \
             "the action beyond a warning threshold (ticket)"),                                    \
        FLAG("alert-after", 0, "vital.alert_after", SECONDS,                                       \
             "how long a value from probes must stay across it (30s)"),                            \
        FLAG("unit", 0, "vital.unit", STRING, "unit of a pushed value: \"apps\""),                 \
        FLAG("fresh-for", 0, "vital.fresh_for", MINUTES,                                           \
             "a pushed value is stale after this time (5m)"),                                      \
        CLEARABLE_FLAG("pusher", "vital.pushers", LIST, "none",                                    \
                       "who may push values, besides the owner"),                                  \
        PERSON_OWNER_FLAGS("vital"),                                                               \
        CLEARABLE_FLAG("label", "vital.labels", LIST, "none", "labels of its alert: env=prod"),    \
        FLAG("display", 'd', "vital.display_name", STRING, "display name")

static const struct wf_cli_command commands[] = {
    {.noun = "vital",
     LIST_VERB("vitals", "name"),
     .summary = "List health metrics with their thresholds",
     VITAL_CALL("ListVitals"),
     .params = PARAMS(STALE_FLAG),
     .traits = WF_CLI_ALONE,
     .show = wf_cli_show_health},
    {.noun = "vital",
     SHOW_VERB("vital", "name"),
     .summary = "Show a health metric",
     VITAL_CALL("GetVital"),
     .params = PARAMS(ARG("VITAL", "name", STRING, "its name"), STALE_FLAG)},
    {.noun = "vital",
     CREATE_VERB("vital", "name"),
     .summary = "Create a health metric",
     VITAL_CALL("CreateVital"),
     .params = PARAMS(ARG("VITAL", "vital.name", STRING, "permanent name: \"http\""),
                      ARG("SOURCE", "vital.source", ENUM, "the source of the value"), VITAL_FLAGS),
     .done = "{vital.name} is created",
     .next = "watchfire status"},
    {.noun = "vital",
     .verb = "update",
     .alias = "edit",
     .summary = "Change a health metric",
     VITAL_CALL("UpdateVital"),
     .params = PARAMS(KEY_ARG("VITAL", "vital.name", STRING, "its name"), VITAL_FLAGS),
     VIEW("vital", "name")},
    {.noun = "vital",
     .verb = "push",
     .summary = "Push the current value",
     VITAL_CALL("PushVital"),
     .params = PARAMS(ARG("VITAL", "name", STRING, "its name"),
                      ARG("NUMBER", "value", STRING, "such as 99.95, or -- -5")),
     VIEW("reading", "level"),
     .done = "{reading.name} is {reading.value}: {reading.level}"},
    {.noun = "vital",
     DELETE_VERB("{VITAL} will be deleted"),
     .summary = "Delete a health metric",
     VITAL_CALL("DeleteVital"),
     .params = PARAMS(ARG("VITAL", "name", STRING, "its name")),
     .done = "{VITAL} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_vital = {
    .nouns = NOUNS({"vital", "health", "Product health metrics with thresholds"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__vital__descriptor, COLUMNS(TEXT("NAME", "name"), TEXT("SOURCE", "source"),
                                         TEXT("BAD <", "bad_below"), TEXT("WARN <", "warn_below"),
                                         TEXT("WARN >", "warn_above"), TEXT("BAD >", "bad_above"),
                                         TEXT("SERVICE", "service"), TEXT("PROBES", "probes"))})};
