// SPDX-License-Identifier: Apache-2.0
// The table: heartbeats.
#include "cli/core/commands/command_params.h"
#include "cli/core/cli.h"
#include "cli/core/input/team_flags.h"
#include "cli/paging/triage.h"
#include "watchfire/v1/heartbeat.pb-c.h"

static int create(struct wf_cli *cli)
{
    struct wf_err err;
    if (wf_cli_args_get(&cli->args, "every") || wf_cli_args_get(&cli->args, "cron"))
        return wf_cli_default_run(cli);
    wf_fail(&err, WF_INVALID_ARGUMENT, "the schedule is missing: pass --every or --cron");
    return wf_cli_report_local(cli, &err);
}

static int close_stale(struct wf_cli *cli)
{
    return wf_cli_run_shown(cli, wf_cli_close_stale);
}

#define HEARTBEAT_CALL(m) .service = &wf__heartbeat_service__descriptor, .method = m
#define HEARTBEAT_FLAGS                                                                            \
    CLEARABLE_FLAG("every", "heartbeat.every", MINUTES, "none",                                    \
                   "the interval between pings: 5m, 1d"),                                          \
        CLEARABLE_FLAG("cron", "heartbeat.cron", STRING, "none",                                   \
                       "a schedule instead of --every: '30 2 * * mon-fri'"),                       \
        FLAG("zone", 'z', "heartbeat.time_zone", STRING, "the time zone of --cron (UTC)"),         \
        CLEARABLE_FLAG("grace", "heartbeat.grace", MINUTES, "none",                                \
                       "grace period for a late ping (1m), or for a started job (its interval)"),  \
        OWNER_FLAGS("heartbeat"),                                                                  \
        CLEARABLE_FLAG("label", "heartbeat.labels", LIST, "none",                                  \
                       "labels of its alert: env=prod"),                                           \
        CLEARABLE_FLAG("tag", "heartbeat.tags", LIST, "none", "tags of its alert"),                \
        CLEARABLE_FLAG("summary", "heartbeat.summary", STRING, "none", "summary of its alert"),    \
        FLAG("severity", 0, "heartbeat.severity", ENUM, "severity of its alert (critical)"),       \
        CLEARABLE_FLAG("use-routes", "heartbeat.use_routes", BOOL, "false",                        \
                       "its alert takes the service's routes; =false undoes it"),                  \
        FLAG("display", 'd', "heartbeat.display_name", STRING, "display name")

static const struct wf_cli_command commands[] = {
    {.noun = "heartbeat",
     LIST_VERB("heartbeats", "name"),
     .summary = "List heartbeats",
     HEARTBEAT_CALL("ListHeartbeats"),
     .params = PARAMS(TEAM_FILTER_FLAGS, SEARCH_FLAGS)},
    {.noun = "heartbeat",
     SHOW_VERB("heartbeat", "name"),
     .summary = "Show a heartbeat",
     HEARTBEAT_CALL("GetHeartbeat"),
     .params = PARAMS(ARG("HEARTBEAT", "name", STRING, "its name"), STALE_FLAG)},
    {.noun = "heartbeat",
     CREATE_VERB("heartbeat", "name"),
     .summary = "Create a heartbeat",
     HEARTBEAT_CALL("CreateHeartbeat"),
     .params = PARAMS(
         ARG("HEARTBEAT", "heartbeat.name", STRING, "permanent name: \"backup\""),
         NEED_FLAG("service", 's', "heartbeat.service", STRING, "the service that gets the alert"),
         HEARTBEAT_FLAGS),
     .done = "{heartbeat.name} is created, and expects pings from now on",
     .run = create,
     .next =
         "end the job with this command, using an integration key of {heartbeat.service}:\n"
         "curl -fsS -m 10 --retry 5 --retry-connrefused https://HOST/ping/KEY/{heartbeat.name}"},
    {.noun = "heartbeat",
     UPDATE_VERB("heartbeat", "name"),
     .summary = "Change a heartbeat",
     HEARTBEAT_CALL("UpdateHeartbeat"),
     .params = PARAMS(
         KEY_ARG("HEARTBEAT", "heartbeat.name", STRING, "its name"),
         FLAG("service", 's', "heartbeat.service", STRING, "the service that gets the alert"),
         HEARTBEAT_FLAGS)},
    {.noun = "heartbeat",
     .verb = "pause",
     .summary = "Pause a heartbeat",
     HEARTBEAT_CALL("UpdateHeartbeat"),
     .params = PARAMS(KEY_ARG("HEARTBEAT", "heartbeat.name", STRING, "its name")),
     .presets = PRESETS({"heartbeat.paused", "true"}),
     VIEW("heartbeat", "name"),
     .done = "{heartbeat.name} is paused",
     .next = "watchfire heartbeat resume {heartbeat.name}"},
    {.noun = "heartbeat",
     .verb = "resume",
     .summary = "Resume a heartbeat",
     HEARTBEAT_CALL("UpdateHeartbeat"),
     .params = PARAMS(KEY_ARG("HEARTBEAT", "heartbeat.name", STRING, "its name")),
     .presets = PRESETS({"heartbeat.paused", "false"}),
     VIEW("heartbeat", "name"),
     .done = "{heartbeat.name} expects pings again"},
    {.noun = "heartbeat",
     .verb = "close-stale",
     .summary = "Resolve the alerts that a Prometheus has not repeated since it returned",
     HEARTBEAT_CALL("GetHeartbeat"),
     .params = PARAMS(ARG("HEARTBEAT", "name", STRING, "the heartbeat that it pings")),
     .run = close_stale},
    {.noun = "heartbeat",
     DELETE_VERB("{HEARTBEAT} will be deleted, and nobody is paged when its job stops"),
     .summary = "Delete a heartbeat",
     HEARTBEAT_CALL("DeleteHeartbeat"),
     .params = PARAMS(ARG("HEARTBEAT", "name", STRING, "its name")),
     .done = "{HEARTBEAT} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_heartbeat = {
    .nouns = NOUNS({"heartbeat", NULL, "Heartbeats: page when a job stops reporting"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__heartbeat__descriptor,
         COLUMNS(TEXT("NAME", "name"), TEXT("SERVICE", "service"), TEXT("EVERY", "every"),
                 TEXT("CRON", "cron"), TEXT("GRACE", "grace"), TEXT("STATE", "condition.state"),
                 {.header = "LAST PING",
                  .path = "condition.pinged_at",
                  .time = WF_TIME_RELATIVE,
                  .empty = "never"},
                 AGO("STARTED", "condition.started_at"), TEXT("OWNER", "manager"))})};
