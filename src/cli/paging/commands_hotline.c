// SPDX-License-Identifier: Apache-2.0
// The commands of `watchfire hotline`.
#include "cli/core/commands/command_params.h"
#include "cli/core/output/print.h"
#include "cli/core/input/team_flags.h"
#include "watchfire/v1/hotline.pb-c.h"

#define CALL(m)  .service = &wf__hotline_service__descriptor, .method = m
#define NAME_ARG ARG("HOTLINE", "name", STRING, "the hotline's name")
#define SETTINGS(REQUIRED_FLAG)                                                                    \
    REQUIRED_FLAG("service", 's', "hotline.service", STRING, "the service whose people are rung"), \
        REQUIRED_FLAG("provider", 0, "hotline.provider", STRING,                                   \
                      "a Twilio or Telnyx voice provider"),                                        \
        CLEARABLE_FLAG("phone-number", "hotline.phone_number", STRING, "none",                     \
                       "the number that people dial"),                                             \
        CLEARABLE_FLAG("greeting", "hotline.greeting", STRING, "none", "what callers hear first"), \
        CLEARABLE_FLAG("voicemail-greeting", "hotline.voicemail_greeting", STRING, "none",         \
                       "what they hear before the tone"),                                          \
        FLAG("ring-time", 0, "hotline.ring_time", SECONDS, "how long each phone rings (20s)"),     \
        FLAG("transcribe", 0, "hotline.transcribe", BOOL,                                          \
             "have the provider transcribe messages"),                                             \
        OFF_FLAG("no-transcribe", "hotline.transcribe", "do not transcribe messages"),             \
        CLEARABLE_FLAG("label", "hotline.labels", LIST, "none", "labels of its alerts: env=prod"), \
        OWNER_FLAGS("hotline"),                                                                    \
        FLAG("display", 'd', "hotline.display_name", STRING, "the name that responders hear")

static const struct wf_cli_command commands[] = {
    {.noun = "hotline",
     LIST_VERB("hotlines", "name"),
     .summary = "List hotlines",
     CALL("ListHotlines"),
     .params = PARAMS(TEAM_FILTER_FLAGS, SEARCH_FLAGS)},
    {.noun = "hotline",
     SHOW_VERB("hotline", "name"),
     .summary = "Show a hotline, its webhook path, and whom it rings now",
     CALL("GetHotline"),
     .params = PARAMS(NAME_ARG, STALE_FLAG)},
    {.noun = "hotline",
     CREATE_VERB("hotline", "name"),
     .summary = "Create a hotline",
     CALL("CreateHotline"),
     .params =
         PARAMS(ARG("HOTLINE", "hotline.name", STRING, "a permanent name"), SETTINGS(NEED_FLAG)),
     .done = "Created hotline {hotline.name}",
     .next = "set the number's voice webhook to your public URL and the path that this shows:\n"
             "watchfire hotline show {hotline.name}"},
    {.noun = "hotline",
     UPDATE_VERB("hotline", "name"),
     .summary = "Change a hotline",
     CALL("UpdateHotline"),
     .params =
         PARAMS(KEY_ARG("HOTLINE", "hotline.name", STRING, "the hotline's name"), SETTINGS(FLAG))},
    {.noun = "hotline",
     DELETE_VERB("Calls to {HOTLINE} will no longer reach anybody"),
     .summary = "Delete a hotline",
     CALL("DeleteHotline"),
     .params = PARAMS(NAME_ARG),
     .done = "Deleted hotline {HOTLINE}"},
    {.noun = "hotline",
     .verb = "calls",
     .summary = "List the calls of the last 30 days",
     CALL("ListHotlineCalls"),
     .params = PARAMS(NAME_ARG, PAGE_FLAGS),
     VIEW("calls", "id")},
    {0},
};

const struct wf_cli_part wf_cli_hotline = {
    .nouns = NOUNS({"hotline", NULL, "Phone numbers that reach whoever is on call"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__hotline__descriptor,
         COLUMNS(TEXT("NAME", "name"), TEXT("NUMBER", "phone_number"), TEXT("SERVICE", "service"),
                 {.header = "RINGS", .path = "condition.rings", .empty = "nobody"},
                 AGO("LAST CALL", "condition.last_call_at"), TEXT("PROBLEM", "condition.problem"))},
        {&wf__hotline_call__descriptor,
         COLUMNS(AGO("CALLED", "called_at"),
                 {.header = "CALLER", .path = "caller", .empty = "withheld"},
                 TEXT("STATE", "state"), TEXT("RUNG", "rung"), TEXT("ANSWERED BY", "answered_by"),
                 TEXT("ALERT", "alert_id"))})};
