// SPDX-License-Identifier: Apache-2.0
// The table: vitals.
#include "cli/core/command_params.h"
#include "cli/incident/health.h"

#define VITAL_CALL(m)                .service = &wf__vital_service__descriptor, .method = m
#define THRESHOLD(name, field, help) CLEARABLE_FLAG(name, "vital." field, STRING, "none", help)
#define VITAL_FLAGS                                                                                \
    CLEARABLE_FLAG("probe", "vital.probes", LIST, "none", "the probes that it comes from"),        \
        THRESHOLD("warn-below", "warn_below", "a warning below this number, or none"),             \
        THRESHOLD("bad-below", "bad_below", "bad below this number, or none"),                     \
        THRESHOLD("warn-above", "warn_above", "a warning above this number, or none"),             \
        THRESHOLD("bad-above", "bad_above", "bad above this number, or none"),                     \
        FLAG("unit", 0, "vital.unit", STRING, "of a pushed number: \"apps\""),                     \
        FLAG("fresh-for", 0, "vital.fresh_for", MINUTES, "a pushed number is stale then (5m)"),    \
        CLEARABLE_FLAG("pusher", "vital.pushers", LIST, "none",                                    \
                       "who may push beside its manager"),                                         \
        FLAG("manager", 'm', "vital.manager", STRING, "who answers for it (who makes it)"),        \
        FLAG("display", 'd', "vital.display_name", STRING, "its name for people")

static const struct wf_cli_command commands[] = {
    {.noun = "vital",
     .verb = "list",
     .alias = "ls",
     .summary = "How the product does, and the thresholds",
     VITAL_CALL("ListVitals"),
     .params = PARAMS(STALE_FLAG),
     .traits = WF_CLI_ALONE,
     .view = "vitals",
     .id = "vitals.name",
     .run = wf_cli_run_health},
    {.noun = "vital",
     .verb = "show",
     .alias = "get",
     .summary = "One vital",
     VITAL_CALL("GetVital"),
     .params = PARAMS(ARG("VITAL", "name", STRING, "its name"), STALE_FLAG),
     .view = "vital",
     .id = "vital.name"},
    {.noun = "vital",
     .verb = "create",
     .alias = "new add",
     .summary = "Make a vital",
     VITAL_CALL("CreateVital"),
     .params =
         PARAMS(ARG("VITAL", "vital.name", STRING, "its name, which stays: \"http\""),
                ARG("SOURCE", "vital.source", ENUM, "where its number comes from"), VITAL_FLAGS),
     .view = "vital",
     .id = "vital.name",
     .done = "{vital.name} is there",
     .next = "watchfire status"},
    {.noun = "vital",
     .verb = "update",
     .alias = "edit",
     .summary = "Change a vital",
     VITAL_CALL("UpdateVital"),
     .params = PARAMS(KEY_ARG("VITAL", "vital.name", STRING, "its name"), VITAL_FLAGS),
     .view = "vital",
     .id = "vital.name"},
    {.noun = "vital",
     .verb = "push",
     .summary = "Say what its number is now",
     VITAL_CALL("PushVital"),
     .params = PARAMS(ARG("VITAL", "name", STRING, "its name"),
                      ARG("NUMBER", "value", STRING, "such as 99.95, or -- -5")),
     .view = "reading",
     .id = "reading.level",
     .done = "{reading.name} is {reading.value}: {reading.level}"},
    {.noun = "vital",
     .verb = "delete",
     .alias = "rm remove",
     .summary = "Delete a vital",
     VITAL_CALL("DeleteVital"),
     .params = PARAMS(ARG("VITAL", "name", STRING, "its name")),
     .traits = WF_CLI_CONFIRM,
     .warning = "{VITAL} will be gone",
     .done = "{VITAL} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_vital = {
    .nouns = NOUNS({"vital", "health", "Product health: up to three numbers with thresholds"}),
    .commands = commands,
    .tables =
        TABLES({&wf__vital__descriptor,
                COLUMNS(TEXT("NAME", "name"), TEXT("SOURCE", "source"), TEXT("BAD <", "bad_below"),
                        TEXT("WARN <", "warn_below"), TEXT("WARN >", "warn_above"),
                        TEXT("BAD >", "bad_above"), TEXT("PROBES", "probes"))})};
