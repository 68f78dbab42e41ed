// SPDX-License-Identifier: Apache-2.0
// Command table: drills.
#include "cli/core/commands/command_params.h"
#include "cli/incident/runs.h"
#include "watchfire/v1/drill.pb-c.h"

#define CALL(m) .service = &wf__drill_service__descriptor, .method = m

static const struct wf_cli_command commands[] = {
    {.noun = "drill",
     .verb = "start",
     .summary = "Run a scenario as a practice incident",
     CALL("StartDrill"),
     .params = PARAMS(ARG("SCENARIO", NULL, STRING, "outage-2012, or a file of your own"),
                      FLAG("with", 'w', "participants", LIST,
                           "participants, comma-separated; nobody else is paged (you)"),
                      FLAG("speed", 0, "speed", NUMBER, "playback speed factor (1)"),
                      FLAG("call", 0, "call_url", STRING, "call link to include in pages")),
     VIEW("drill", "incident_id"),
     .run = wf_cli_run_drill_start,
     .done = "[DRILL] {drill.incident_id} plays {drill.scenario}: {drill.cues} cues at speed "
             "{drill.speed}\n"
             "It pages only {drill.participants}",
     .next = "watchfire watch {drill.incident_id}\n"
             "others take command by: watchfire ic claim {drill.incident_id} 'I was paged'\n"
             "watchfire drill stop {drill.incident_id}"},
    {.noun = "drill",
     .verb = "stop",
     .alias = "end",
     .summary = "End a drill, and show its report",
     CALL("StopDrill"),
     .params = PARAMS(INCIDENT_ARG),
     VIEW("drill", "incident_id"),
     .show = wf_cli_show_drill_report},
    {.noun = "drill",
     .verb = "report",
     .alias = "show get",
     .summary = "Show a drill's progress or report",
     CALL("GetDrill"),
     .params = PARAMS(INCIDENT_ARG, STALE_FLAG),
     VIEW("drill", "incident_id"),
     .show = wf_cli_show_drill_report},
    {.noun = "drill",
     LIST_VERB("drills", "incident_id"),
     .summary = "List drills, newest first",
     CALL("ListDrills"),
     .params = PARAMS(PAGE_FLAGS)},
    {.noun = "drill",
     .verb = "scenario",
     .summary = "Print a built-in scenario to use as a template",
     .params = PARAMS(OPT_ARG("SCENARIO", NULL, STRING, "which (outage-2012)")),
     .run = wf_cli_run_drill_scenario},
    {0},
};

const struct wf_cli_part wf_cli_drill = {
    .nouns = NOUNS({"drill", NULL, "Practice incidents"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__drill__descriptor,
         COLUMNS(TEXT("DRILL", "incident_id"), AGO("STARTED", "started_at"),
                 {.header = "ENDED", .path = "ended_at", .time = WF_TIME_RELATIVE, .empty = "runs"},
                 TEXT("TO ACK", "to_acknowledge"), TEXT("TO IC", "to_commander"),
                 TEXT("TO POST", "to_status_post"), TEXT("SCENARIO", "scenario"))})};
