// SPDX-License-Identifier: Apache-2.0
// The table: services and their routing keys.
#include "cli/core/command_params.h"
#include "cli/paging/runs.h"
#include "watchfire/v1/service.pb-c.h"

#define SERVICE_CALL(m) .service = &wf__service_service__descriptor, .method = m
#define SERVICE_FLAGS                                                                              \
    FLAG("policy", 'p', "service.policy", STRING,                                                  \
         "its escalation policy; without one nobody is paged"),                                    \
        FLAG("runbook", 'r', "service.runbook_url", STRING, "a link to what to do"),               \
        FLAG("team", 't', "service.team", STRING, "the team that owns it"),                        \
        FLAG("urgent-from", 0, "service.urgent_from", ENUM,                                        \
             "less severe alerts have low urgency"),                                               \
        CLEARABLE_FLAG("support-hours", "service.support_hours", FORM, "always",                   \
                       "urgent only then: \"mon-fri 09:00-17:00\" (always)"),                      \
        FLAG("zone", 'z', "service.time_zone", STRING, "where these are: \"Europe/Prague\""),      \
        CLEARABLE_FLAG("always-urgent", "service.always_urgent_from", ENUM, "none",                \
                       "from this severity on, also outside them (none)"),                         \
        CLEARABLE_FLAG("depends-on", "service.depends_on", LIST, "none",                           \
                       "new alerts wait while these services page (none)"),                        \
        FLAG("inhibit-for", 0, "service.inhibit_for", MINUTES, "at most so long (30m)"),           \
        CLEARABLE_FLAG("group-by", "service.group_by", LIST, "none",                               \
                       "one of the alerts with these labels alike pages (none)"),                  \
        FLAG("group-window", 0, "service.group_window", MINUTES,                                   \
             "a group takes alerts for so long (10m)"),                                            \
        FLAG("ack-timeout", 0, "service.ack_timeout", MINUTES,                                     \
             "an acknowledged alert pages again after this (30m)"),                                \
        CLEARABLE_FLAG("idle-timeout", "service.idle_timeout", MINUTES, "never",                   \
                       "resolve an alert that is not repeated for so long (never)"),               \
        FLAG("board-group", 0, "service.board_group", STRING,                                      \
             "its group on the board: \"kernel\""),                                                \
        FLAG("manager", 'm', "service.manager", STRING, "who answers for it (who makes it)"),      \
        FLAG("display", 'd', "service.display_name", STRING, "its name for people")

static const struct wf_cli_command commands[] = {
    {.noun = "service",
     .verb = "list",
     .alias = "ls",
     .summary = "Services by name",
     SERVICE_CALL("ListServices"),
     .params = PARAMS(PAGE_FLAGS),
     .view = "services",
     .id = "services.name"},
    {.noun = "service",
     .verb = "show",
     .alias = "get",
     .summary = "One service",
     SERVICE_CALL("GetService"),
     .params = PARAMS(ARG("SERVICE", "name", STRING, "its name"), STALE_FLAG),
     .view = "service",
     .id = "service.name"},
    {.noun = "service",
     .verb = "create",
     .alias = "new add",
     .summary = "Make a service",
     SERVICE_CALL("CreateService"),
     .params = PARAMS(ARG("SERVICE", "service.name", STRING, "its name, which stays: \"router\""),
                      SERVICE_FLAGS,
                      FLAG("stage", 0, "service.stage", ENUM, "where it stands on the board"),
                      FLAG("shadow", 0, "service.shadow", BOOL, "page nobody until it goes live")),
     .view = "service",
     .id = "service.name",
     .done = "{service.name} is there; {service.manager} manages it",
     .next = "watchfire key create {service.name}\nwatchfire simulate --service {service.name}",
     .run = wf_cli_run_service},
    {.noun = "service",
     .verb = "update",
     .alias = "set edit",
     .summary = "Change a service",
     SERVICE_CALL("UpdateService"),
     .params = PARAMS(KEY_ARG("SERVICE", "service.name", STRING, "its name"), SERVICE_FLAGS),
     .view = "service",
     .id = "service.name"},
    {.noun = "service",
     .verb = "maintenance",
     .alias = "silence",
     .summary = "New alerts of a service page nobody for a while",
     SERVICE_CALL("UpdateService"),
     .params = PARAMS(KEY_ARG("SERVICE", "service.name", STRING, "its name"),
                      NEED_FLAG("until", 0, "service.maintenance_ends_at", WHEN,
                                "until then: 18:00, 2h, 2026-12-24T18:00"),
                      FLAG("from", 0, "service.maintenance_starts_at", WHEN, "from then on (now)")),
     .presets = PRESETS({"update_mask.paths", "maintenance_starts_at"}),
     .view = "service",
     .id = "service.name",
     .done = "The maintenance of {service.name} ends {service.maintenance_ends_at}",
     .next = "to end it early: watchfire service resume {service.name}"},
    {.noun = "service",
     .verb = "resume",
     .summary = "End the maintenance; alerts that are still open page now",
     SERVICE_CALL("UpdateService"),
     .params = PARAMS(KEY_ARG("SERVICE", "service.name", STRING, "its name")),
     .presets = PRESETS({"update_mask.paths", "maintenance_starts_at,maintenance_ends_at"}),
     .view = "service",
     .id = "service.name",
     .done = "{service.name} pages again"},
    {.noun = "service",
     .verb = "shadow",
     .summary = "New alerts take their steps and page nobody",
     SERVICE_CALL("UpdateService"),
     .params = PARAMS(KEY_ARG("SERVICE", "service.name", STRING, "its name")),
     .presets = PRESETS({"service.shadow", "true"}),
     .traits = WF_CLI_CONFIRM,
     .warning = "New alerts of {SERVICE} will page nobody until it goes live",
     .view = "service",
     .id = "service.name",
     .done = "{service.name} is in shadow mode",
     .next = "watchfire report shadow\nwatchfire service live {service.name}"},
    {.noun = "service",
     .verb = "live",
     .summary = "End shadow mode; alerts that are still open page now",
     SERVICE_CALL("UpdateService"),
     .params = PARAMS(KEY_ARG("SERVICE", "service.name", STRING, "its name")),
     .presets = PRESETS({"service.shadow", "false"}),
     .view = "service",
     .id = "service.name",
     .done = "{service.name} is live: its alerts page, also those that are open"},
    {.noun = "service",
     .verb = "board",
     .summary = "What runs, in which stage of its life, and who owns it",
     SERVICE_CALL("GetBoard"),
     .params = PARAMS(STALE_FLAG),
     .view = "entries",
     .id = "entries.service",
     .run = wf_cli_run_board},
    {.noun = "service",
     .verb = "checklist",
     .summary = "What a service has done for a stage, and what is missing",
     SERVICE_CALL("GetReadiness"),
     .params =
         PARAMS(ARG("SERVICE", "name", STRING, "its name"),
                OPT_ARG("STAGE", "stage", ENUM, "which (the next with a checklist)"), STALE_FLAG),
     .view = "points",
     .id = "points.point",
     .run = wf_cli_run_checklist},
    {.noun = "service",
     .verb = "check",
     .summary = "Give a point of a checklist its evidence or its owner",
     SERVICE_CALL("SetCheck"),
     .params = PARAMS(ARG("SERVICE", "name", STRING, "its name"),
                      ARG("POINT", "point", STRING, "\"tls\""),
                      FLAG("evidence", 0, "evidence", STRING, "a link or a sentence: it is done"),
                      FLAG("owner", 0, "owner", STRING, "who answers for it (you)"),
                      FLAG("reopen", 0, "reopen", BOOL, "take the evidence back")),
     .view = "check",
     .id = "check.point",
     .done = "The point {check.point} of {SERVICE} is noted; {check.owner} owns it",
     .next = "watchfire service checklist {SERVICE}"},
    {.noun = "service",
     .verb = "advance",
     .alias = "move",
     .summary = "Move a service to the next stage of its life, or to another",
     SERVICE_CALL("AdvanceService"),
     .params = PARAMS(ARG("SERVICE", "name", STRING, "its name"),
                      OPT_ARG("STAGE", "stage", ENUM, "where to (the next one)")),
     .view = "service",
     .id = "service.stage",
     .done = "{service.name} is in the stage {service.stage}"},
    {.noun = "service",
     .verb = "delete",
     .alias = "rm remove",
     .summary = "Delete a service",
     SERVICE_CALL("DeleteService"),
     .params = PARAMS(ARG("SERVICE", "name", STRING, "its name")),
     .traits = WF_CLI_CONFIRM,
     .warning = "{SERVICE} will be gone, and its routing keys stop working",
     .done = "{SERVICE} is deleted"},
    {.noun = "key",
     .verb = "create",
     .alias = "new add",
     .summary = "Make a routing key; its secret is shown once",
     SERVICE_CALL("CreateRoutingKey"),
     .params = PARAMS(ARG("SERVICE", "service", STRING, "whose alerts it sends"),
                      OPT_ARG("NAME", "name", STRING, "who uses it: \"prometheus-fra\""),
                      FLAG("import", 0, NULL, BOOL,
                           "keep the key of another pager: asks for it, or reads standard input")),
     .view = "key",
     .id = "secret",
     .done = "{key.id} for {key.service}:\n{secret}",
     .run = wf_cli_run_key},
    {.noun = "key",
     .verb = "list",
     .alias = "ls",
     .summary = "Routing keys, without their secrets",
     SERVICE_CALL("ListRoutingKeys"),
     .params = PARAMS(OPT_ARG("SERVICE", "service", STRING, "only its keys"), PAGE_FLAGS),
     .view = "keys",
     .id = "keys.id"},
    {.noun = "key",
     .verb = "delete",
     .alias = "rm remove revoke",
     .summary = "Delete a routing key",
     SERVICE_CALL("DeleteRoutingKey"),
     .params = PARAMS(ARG("KEY", "id", STRING, "\"key-3\"")),
     .traits = WF_CLI_CONFIRM,
     .warning = "{KEY} will stop working at once: alerts that come with it page nobody. "
                "The open ones that it has sent page at their next firing, even if acknowledged",
     .done = "{KEY} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_service = {
    .nouns = NOUNS({"service", "svc", "Services: what alerts are about; their life; maintenance"},
                   {"key", NULL, "Routing keys, with which monitoring sends alerts"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__service__descriptor,
         COLUMNS(TEXT("NAME", "name"), TEXT("SHADOW", "shadow"),
                 {.header = "POLICY", .path = "policy", .empty = "(none)"}, TEXT("TEAM", "team"),
                 TEXT("MANAGER", "manager"), AGO("MAINTENANCE ENDS", "maintenance_ends_at"))},
        {&wf__check__descriptor,
         COLUMNS(TEXT("POINT", "point"), TEXT("OWNER", "owner"), TEXT("EVIDENCE", "evidence"))},
        {&wf__readiness_point__descriptor,
         COLUMNS(TEXT("POINT", "point"), TEXT("OWNER", "owner"), TEXT("EVIDENCE", "evidence"))},
        {&wf__board_entry__descriptor,
         COLUMNS(TEXT("STAGE", "stage"), TEXT("SERVICE", "service"), TEXT("MANAGER", "manager"))},
        {&wf__routing_key__descriptor,
         COLUMNS(
             TEXT("ID", "id"), TEXT("SERVICE", "service"), TEXT("BY", "created_by"),
             AGO("MADE", "created_at"),
             {.header = "USED", .path = "last_used_at", .time = WF_TIME_RELATIVE, .empty = "never"},
             TEXT("NAME", "name"))})};
