// SPDX-License-Identifier: Apache-2.0
// The table: services.
#include <glib.h>

#include "cli/core/commands/command_params.h"
#include "cli/core/input/team_flags.h"
#include "cli/core/output/wrap.h"
#include "cli/paging/dependencies.h"
#include "cli/paging/maintenance.h"
#include "cli/paging/runs.h"
#include "watchfire/v1/migration.pb-c.h"
#include "watchfire/v1/service.pb-c.h"

// The service is live already, so a failure of this read is not reported.
static int show_live(struct wf_cli *cli, const ProtobufCMessage *response)
{
    Wf__ListGoLiveChecksRequest q = WF__LIST_GO_LIVE_CHECKS_REQUEST__INIT;
    ProtobufCMessage *found = NULL;
    int code = wf_cli_show(cli, response);
    q.service = wf_cli_args_get(&cli->args, "SERVICE");
    (void)wf_cli_look(cli, "/watchfire.v1.MigrationService/ListGoLiveChecks", &q.base, &found,
                      NULL);
    const Wf__ListGoLiveChecksResponse *r = (void *)found;
    for (size_t i = 0; r && r->n_services > 0 && i < r->services[0]->n_shadow_targets; i++) {
        const char *to = r->services[0]->shadow_targets[i];
        g_autofree char *text =
            g_strdup_printf("%s routes alerts to %s, which is in shadow mode, so they page "
                            "nobody. Run `watchfire service live %s`.",
                            q.service, to, to);
        wf_cli_put_clean(cli->err, "Warning: ", text, cli->width_err);
    }
    protobuf_c_message_free_unpacked(found, NULL);
    return code;
}

#define SERVICE_CALL(m) .service = &wf__service_service__descriptor, .method = m
#define SERVICE_FLAGS                                                                              \
    FLAG("policy", 'p', "service.policy", STRING,                                                  \
         "its escalation policy; without one nobody is paged"),                                    \
        FLAG("runbook", 'r', "service.runbook_url", STRING, "runbook URL"),                        \
        FLAG("runbooks-need-login", 0, "service.runbooks_need_login", BOOL,                        \
             "the link in a page does not show its runbooks"),                                     \
        OFF_FLAG("no-runbooks-need-login", "service.runbooks_need_login",                          \
                 "the link in a page shows its runbooks"),                                         \
        FLAG("team", 't', "service.team", STRING,                                                  \
             "its team in reports and filters (the team that owns it)"),                           \
        FLAG("urgent-from", 0, "service.urgent_from", ENUM,                                        \
             "less severe alerts have low urgency"),                                               \
        CLEARABLE_FLAG("support-hours", "service.support_hours", FORM, "always",                   \
                       "support hours; alerts outside them have low urgency: \"mon-fri "           \
                       "09:00-17:00\" (always)"),                                                  \
        FLAG("zone", 'z', "service.time_zone", STRING,                                             \
             "time zone of the support hours: \"Europe/Prague\""),                                 \
        CLEARABLE_FLAG("always-urgent", "service.always_urgent_from", ENUM, "none",                \
                       "this severity and above is urgent at all hours (none)"),                   \
        CLEARABLE_FLAG("holiday", "service.holidays", LIST, "none",                                \
                       "dates without support hours: 2027-03-26, or 12-25 every year (none)"),     \
        CLEARABLE_FLAG(                                                                            \
            "team-holidays", "service.team_holidays", BOOL, "false",                               \
            "no support hours on its team's holidays; --team-holidays=false undoes it"),           \
        CLEARABLE_FLAG("never-urgent", "service.never_urgent", BOOL, "false",                      \
                       "all alerts have low urgency; =false undoes it"),                           \
        CLEARABLE_FLAG("wait-before-paging", "service.wait_before_paging", MINUTES, "none",        \
                       "page only if the alert is still open after this time (none)"),             \
        CLEARABLE_FLAG("depends-on", "service.depends_on", LIST, "none",                           \
                       "its alerts wait while somebody works on an alert of these (none)"),        \
        FLAG("inhibit-for", 0, "service.inhibit_for", MINUTES,                                     \
             "the longest wait for a cause (30m, or 1d in a wide outage)"),                        \
        CLEARABLE_FLAG("inhibit-equal", "service.inhibit_equal", LIST, "none",                     \
                       "its alerts hold only alerts with the same values of these labels (none)"), \
        CLEARABLE_FLAG("group-by", "service.group_by", LIST, "none",                               \
                       "group alerts with equal values of these labels, and page once (none)"),    \
        CLEARABLE_FLAG("fixed-responder", "service.fixed_responders", LIST, "none",                \
                       "add these responders to each alert, before routing (none)"),               \
        FLAG("group-window", 0, "service.group_window", MINUTES,                                   \
             "how long a group accepts new alerts (10m)"),                                         \
        FLAG("ack-timeout", 0, "service.ack_timeout", MINUTES,                                     \
             "an acknowledged alert pages again after this time (30m)"),                           \
        CLEARABLE_FLAG("idle-timeout", "service.idle_timeout", MINUTES, "never",                   \
                       "resolve an alert that is not repeated for this long (never)"),             \
        FLAG("board-group", 0, "service.board_group", STRING,                                      \
             "its group on the board: \"kernel\""),                                                \
        OWNER_FLAGS("service"),                                                                    \
        FLAG("display", 'd', "service.display_name", STRING, "display name")

static const struct wf_cli_command commands[] = {
    {.noun = "service",
     LIST_VERB("services", "name"),
     .summary = "List services",
     SERVICE_CALL("ListServices"),
     .params = PARAMS(TEAM_FILTER_FLAGS, SEARCH_FLAGS),
     .show = wf_cli_show_service_list},
    {.noun = "service",
     SHOW_VERB("service", "name"),
     .summary = "Show a service",
     SERVICE_CALL("GetService"),
     .params = PARAMS(ARG("SERVICE", "name", STRING, "its name"), STALE_FLAG),
     .show = wf_cli_show_service_card},
    {.noun = "service",
     CREATE_VERB("service", "name"),
     .summary = "Create a service",
     SERVICE_CALL("CreateService"),
     .params = PARAMS(ARG("SERVICE", "service.name", STRING, "its name: \"router\""), SERVICE_FLAGS,
                      FLAG("stage", 0, "service.stage", ENUM, "lifecycle stage"),
                      FLAG("shadow", 0, "service.shadow", BOOL, "page nobody until it goes live")),
     .done = "{service.name} is created",
     .next = "watchfire key create {service.name}\nwatchfire simulate --service {service.name}",
     .show = wf_cli_show_service},
    {.noun = "service",
     UPDATE_VERB("service", "name"),
     .summary = "Change a service",
     SERVICE_CALL("UpdateService"),
     .params = PARAMS(KEY_ARG("SERVICE", "service.name", STRING, "its name"), SERVICE_FLAGS,
                      CLEARABLE_FLAG("former-name", "service.former_names", LIST, "none",
                                     "the earlier names that still refer to it"))},
    {.noun = "service",
     .verb = "dependencies",
     .summary = "Show a service's dependencies, dependents and proposals",
     SERVICE_CALL("GetDependencies"),
     .params = PARAMS(OPT_ARG("SERVICE", "service", STRING, "its name"),
                      FLAG("incident", 'i', "incident_id", INCIDENT,
                           "instead, only the proposals that follow from this incident"),
                      STALE_FLAG),
     VIEW("services", "service"),
     .show = wf_cli_show_dependencies},
    {.noun = "service",
     .verb = "rename",
     .summary = "Rename a service; it keeps its keys, alerts and history",
     SERVICE_CALL("RenameService"),
     .params = PARAMS(ARG("SERVICE", "name", STRING, "its current name"),
                      ARG("NAME", "new_name", STRING, "its new name")),
     VIEW("service", "name"),
     .done = "{SERVICE} is now {service.name}, and its integration keys keep working"},
    {.noun = "service",
     .verb = "maintenance",
     .alias = "silence",
     .summary = "Start or book a maintenance window, which silences new alerts",
     SERVICE_CALL("UpdateService"),
     .params = PARAMS(KEY_ARG("SERVICE", "service.name", STRING, "its name"),
                      NEED_FLAG("until", 0, "service.maintenance_ends_at", WHEN,
                                "until then: 18:00, 2h, 2026-12-24T18:00"),
                      FLAG("from", 0, "service.maintenance_starts_at", WHEN, "from then on (now)")),
     .presets = PRESETS({"update_mask.paths", "maintenance_starts_at"},
                        {"keep_booked_maintenance", "true"}),
     VIEW("service", "name"),
     .send = wf_cli_send_service_maintenance},
    {.noun = "service",
     .verb = "resume",
     .summary = "End its running maintenance; alerts that are still open page now",
     SERVICE_CALL("UpdateService"),
     .params = PARAMS(KEY_ARG("SERVICE", "service.name", STRING, "its name")),
     .presets = PRESETS({"update_mask.paths", "maintenance_starts_at,maintenance_ends_at"},
                        {"keep_booked_maintenance", "true"}),
     VIEW("service", "name"),
     .send = wf_cli_send_service_maintenance},
    {.noun = "service",
     .verb = "shadow",
     .summary = "Start shadow mode: alerts escalate but page nobody",
     SERVICE_CALL("UpdateService"),
     .params = PARAMS(KEY_ARG("SERVICE", "service.name", STRING, "its name")),
     .presets = PRESETS({"service.shadow", "true"}),
     CONFIRM("New alerts of {SERVICE} will page nobody until it goes live"),
     VIEW("service", "name"),
     .done = "{service.name} is in shadow mode",
     .next = "watchfire report shadow\nwatchfire service live {service.name}"},
    {.noun = "service",
     .verb = "live",
     .summary = "End shadow mode; alerts that are still open page now",
     SERVICE_CALL("UpdateService"),
     .params = PARAMS(KEY_ARG("SERVICE", "service.name", STRING, "its name")),
     .presets = PRESETS({"service.shadow", "false"}),
     .show = show_live,
     VIEW("service", "name"),
     .done = "{service.name} is live: its alerts page, also those that are open"},
    {.noun = "service",
     .verb = "board",
     .summary = "Show services by lifecycle stage, with their owners",
     SERVICE_CALL("GetBoard"),
     .params = PARAMS(STALE_FLAG),
     VIEW("entries", "service"),
     .send = wf_cli_send_board},
    {.noun = "service",
     .verb = "checklist",
     .summary = "Show a service's checklist progress for a stage",
     SERVICE_CALL("GetReadiness"),
     .params = PARAMS(ARG("SERVICE", "name", STRING, "its name"),
                      OPT_ARG("STAGE", "stage", ENUM, "the stage (the next one with a checklist)"),
                      STALE_FLAG),
     VIEW("points", "point"),
     .show = wf_cli_show_checklist},
    {.noun = "service",
     .verb = "check",
     .summary = "Set the evidence or owner of a checklist item",
     SERVICE_CALL("SetCheck"),
     .params = PARAMS(
         ARG("SERVICE", "name", STRING, "its name"), ARG("POINT", "point", STRING, "\"tls\""),
         FLAG("evidence", 0, "evidence", STRING, "a link or sentence that shows the item is done"),
         FLAG("owner", 0, "owner", STRING, "the owner of the item (you)"),
         FLAG("reopen", 0, "reopen", BOOL, "remove the evidence")),
     VIEW("check", "point"),
     .done = "The item {check.point} of {SERVICE} is updated; {check.owner} owns it",
     .next = "watchfire service checklist {SERVICE}",
     .show = wf_cli_show_set_check},
    {.noun = "service",
     .verb = "advance",
     .alias = "move",
     .summary = "Move a service to its next lifecycle stage, or another",
     SERVICE_CALL("AdvanceService"),
     .params = PARAMS(ARG("SERVICE", "name", STRING, "its name"),
                      OPT_ARG("STAGE", "stage", ENUM, "the target stage (the next one)")),
     VIEW("service", "stage"),
     .done = "{service.name} is in the stage {service.stage}",
     .show = wf_cli_show_advance},
    {.noun = "service",
     DELETE_VERB("{SERVICE} will be deleted, and its integration keys stop working.\n"
                 "To keep them under a new name, use watchfire service rename instead."),
     .summary = "Delete a service",
     SERVICE_CALL("DeleteService"),
     .params = PARAMS(ARG("SERVICE", "name", STRING, "its name")),
     .done = "{SERVICE} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_service = {
    .nouns = NOUNS({"service", "svc", "Services: alert settings, lifecycle and maintenance"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__service__descriptor,
         COLUMNS(TEXT("NAME", "name"), TEXT("SHADOW", "shadow"),
                 {.header = "POLICY", .path = "policy", .empty = "(none)"}, TEXT("TEAM", "team"),
                 TEXT("OWNER", "manager"), AGO("MAINTENANCE ENDS", "maintenance_ends_at"))},
        {&wf__dependency_node__descriptor,
         COLUMNS(TEXT("SERVICE", "service"), TEXT("DEPENDS ON", "depends_on"))},
        {&wf__check__descriptor,
         COLUMNS(TEXT("POINT", "point"), TEXT("OWNER", "owner"), TEXT("EVIDENCE", "evidence"))},
        {&wf__readiness_point__descriptor,
         COLUMNS(TEXT("POINT", "point"), TEXT("OWNER", "owner"), TEXT("EVIDENCE", "evidence"))},
        {&wf__board_entry__descriptor,
         COLUMNS(TEXT("STAGE", "stage"), TEXT("SERVICE", "service"), TEXT("OWNER", "manager"))})};
