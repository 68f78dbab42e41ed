// SPDX-License-Identifier: Apache-2.0
// The table: alerts, and pages by hand.
#include "cli/core/commands/command_params.h"
#include "cli/core/input/team_flags.h"
#include "cli/event/runs.h"
#include "cli/paging/alert_list.h"
#include "cli/paging/declare.h"
#include "cli/paging/outage.h"
#include "cli/paging/runs.h"
#include "cli/paging/triage.h"
#include "domain/pager/alert_status.h"
#include "domain/pager/waiting.h"
#include "watchfire/v1/alert.pb-c.h"
#include "watchfire/v1/incident.pb-c.h"

#define ALERT_CALL(m) .service = &wf__alert_service__descriptor, .method = m
#define ALERT_ARG     ARG("ALERT", "alert_id", ALERT, "the alert, \"ALT-42\" or 42")
// clang-format off
#define ALERTS_ARG \
    {.name = "ALERT", .field = "alert_id", .kind = WF_PARAM_ALERT, .required = true, .many = true, \
     .help = "one or more alerts, \"ALT-42\" or 42; or use a filter such as --service"}
#define FILTERS(F) \
    F("service", "service", STRING, "only alerts of this service"), \
    F("search", "query", STRING, "only alerts that contain all of these words; -WORD excludes a word"), \
    F("state", "state", ENUM, "only alerts in this state"), \
    F("severity", "severity", ENUM, "only alerts with this severity"), \
    F("team", "team", LIST, "only alerts of this team's services"), \
    F("assignee", "assignee", STRING, "only alerts assigned to this user"), \
    F("incident", "incident_id", INCIDENT, "only alerts attached to this incident"), \
    F("behind", "behind", ALERT, "only the alerts that wait for this cause, or place hold (HOLD-3)"), \
    F("waiting", "waiting", BOOL, "only alerts that wait for a cause, a place or a maintenance"), \
    F("same-as", "same_as", ALERT, "only this alert and those that are similar to it"), \
    F("match", "matchers", FORM, "only alerts with this label, as in env=prod; may be repeated")
#define LIST_FILTER(n, f, k, h) FLAG(n, 0, f, k, h)
// triage.c reads these itself. An enum parameter would need a field of the request. --team takes one team.
#define BULK_FILTER(n, f, k, h) \
    {.name = (n), .kind = WF_PARAM_##k == WF_PARAM_ENUM || WF_PARAM_##k == WF_PARAM_LIST \
                              ? WF_PARAM_STRING : WF_PARAM_##k, \
     .help = (h), .flag = true, .filter = true}
#define BULK_FLAGS FILTERS(BULK_FILTER), BULK_FILTER("all", NULL, BOOL, "all open alerts")
// clang-format on
#define ACKNOWLEDGE                                                                                \
    ALERT_CALL("AcknowledgeAlert"), .params = PARAMS(ALERTS_ARG, BULK_FLAGS), .view = "alert",     \
                                    .id = "alert.id", .run = wf_cli_run_ack

static const char *state_word(const ProtobufCMessage *alert)
{
    const Wf__Alert *m = (const Wf__Alert *)alert;

    if (wf_alert_is_waiting(m))
        return *m->unknown_because ? "waiting, stale" : "waiting";
    if (wf_alert_status(m) == WF_ALERT_SNOOZED)
        return *m->unknown_because ? "snoozed, stale" : "snoozed";
    if (m->expired || !*m->unknown_because)
        return m->expired ? "expired" : NULL;
    return m->state == WF__ALERT_STATE__RESOLVED       ? "unknown"
           : m->state == WF__ALERT_STATE__TRIGGERED    ? "triggered, stale"
           : m->state == WF__ALERT_STATE__ACKNOWLEDGED ? "acknowledged, stale"
                                                       : "silenced, stale";
}

static const struct wf_cli_command commands[] = {
    {.noun = "alert",
     LIST_VERB("alerts", "id"),
     .summary = "List or search alerts, newest first (also: watchfire alert)",
     ALERT_CALL("ListAlerts"),
     .params =
         PARAMS(FLAG("open", 'o', "open", BOOL, "only unresolved alerts"),
                FLAG("fold", 0, "fold_merged", BOOL,
                     "with --open: omit merged alerts, and show one table row for each problem"),
                FLAG("merged-into", 0, "merged_into", STRING,
                     "only alerts merged into this one, such as ALT-41"),
                FILTERS(LIST_FILTER), MY_TEAMS_FLAG, PAGE_FLAGS),
     .traits = WF_CLI_ALONE,
     .send = wf_cli_send_alert_list},
    {.noun = "alert",
     SHOW_VERB("alert", "id"),
     .summary = "Show an alert with its responders and notes",
     ALERT_CALL("GetAlert"),
     .params = PARAMS(ALERT_ARG, STALE_FLAG),
     .run = wf_cli_run_alert},
    {.noun = "alert",
     .verb = "trigger",
     .alias = "fire",
     .summary = "Trigger an alert and page the service's escalation policy",
     ALERT_CALL("TriggerAlert"),
     .params = PARAMS(
         ARG("SERVICE", "service", STRING, "the affected service"),
         ARG("SUMMARY", "signal.summary", TEXT, "what is wrong, in one line"),
         FLAG("severity", 's', "signal.severity", ENUM, "the severity (error)"),
         FLAG("dedup", 0, "signal.key", STRING,
              "the deduplication key: repeats update the open alert"),
         FLAG("source", 0, "signal.source", STRING, "the machine or system at fault"),
         FLAG("details", 0, "signal.details", STRING, "a longer description"),
         FLAG("url", 0, "signal.url", STRING, "a link to a graph or dashboard"),
         FLAG("runbook", 'r', "signal.runbook_url", STRING, "the runbook's URL (the service's)"),
         FLAG("test", 0, "signal.test", BOOL,
              "do not escalate; resolve once acknowledged, or after 15 minutes"),
         FLAG("label", 'l', "signal.labels", FORM, "NAME=VALUE; may be repeated"), FILE_FLAG),
     VIEW("alert", "id"),
     .done = "{alert.id} is {alert.state}: {alert.signal.summary}",
     .next = "watchfire alert show {alert.id}"},
    {.noun = "alert",
     .verb = "ack",
     .alias = "acknowledge coming",
     .summary = "Acknowledge alerts, or accept a responder request",
     ACKNOWLEDGE},
    {.noun = "alert",
     .verb = "snooze",
     .alias = "later",
     .summary = "Snooze alerts, or postpone a responder request",
     ALERT_CALL("SnoozeAlert"),
     .params = PARAMS(ALERTS_ARG,
                      OPT_ARG("TIME", "duration", UNTIL,
                              "for how long, or until when: 20m, 8h, 'tomorrow 9am', 'mon 9am' "
                              "(1h); a last bare number means minutes"),
                      BULK_FLAGS),
     VIEW("alert", "id"),
     .run = wf_cli_run_alert},
    {.noun = "alert",
     .verb = "escalate",
     .summary = "Escalate alerts now, or decline a responder request",
     ALERT_CALL("EscalateAlert"),
     .params = PARAMS(ALERTS_ARG, BULK_FLAGS),
     VIEW("alert", "id"),
     .run = wf_cli_run_alert},
    {.noun = "alert",
     .verb = "reassign",
     .summary = "Reassign alerts to other people",
     ALERT_CALL("ReassignAlert"),
     .params =
         PARAMS(ALERTS_ARG,
                ARG("WHO", "targets", LIST,
                    "people, teams, schedules or services, with commas; a team means whoever is "
                    "on call for it, and \"all:runtime\" every member"),
                BULK_FLAGS),
     VIEW("alert", "id"),
     .run = wf_cli_run_alert},
    {.noun = "alert",
     .verb = "move",
     .summary = "Move alerts to another service, whose escalation policy takes over",
     ALERT_CALL("MoveAlert"),
     .params = PARAMS(ALERTS_ARG, ARG("SERVICE", "service", STRING, "the service that gets them"),
                      BULK_FLAGS),
     VIEW("alert", "id"),
     .run = wf_cli_run_alert},
    {.noun = "alert",
     .verb = "merge",
     .summary = "Merge alerts into another alert, which pages for all",
     ALERT_CALL("MergeAlert"),
     .params =
         PARAMS(ALERTS_ARG, ARG("INTO", "into", ALERT, "the alert that keeps paging"), BULK_FLAGS),
     VIEW("alert", "id"),
     .done = "{alert.id} is merged into {alert.merged_into}",
     .next = "watchfire alert show {alert.merged_into}",
     .run = wf_cli_run_merge},
    {.noun = "alert",
     .verb = "hold",
     .summary = "Name the cause of an outage, so that other services' alerts wait for it",
     ALERT_CALL("HoldAlerts"),
     .params = PARAMS(
         {.name = "ALERT",
          .field = "alert_ids",
          .kind = WF_PARAM_ALERT,
          .many = true,
          .help = "the symptoms (those that `alert symptoms` marks with [x])"},
         NEED_FLAG(
             "behind", 0,
             "behind",
             ALERT,
             "the cause, which keeps paging; if it has ended, its symptoms wait 30 more minutes")),
     .id = "cause.id",
     .show = wf_cli_show_hold},
    {.noun = "alert",
     .verb = "release",
     .summary = "Page for alerts that wait for a cause",
     ALERT_CALL("ReleaseAlerts"),
     .params = PARAMS(
         NEED_FLAG("behind", 0, "behind", ALERT, "the cause, or a place hold such as HOLD-3"),
         FLAG("team", 0, "team", STRING, "only the alerts of this team's services"),
         FLAG("service", 0, "services", LIST, "only the alerts of these services"),
         FLAG("undo", 0, "undo", BOOL,
              "take back `alert hold`, so that later alerts do not wait either")),
     .id = "released",
     .show = wf_cli_show_release},
    {.noun = "alert",
     .verb = "symptoms",
     .summary = "Show an alert's cause and symptoms by team, and when each would page",
     ALERT_CALL("GetOutage"),
     .params = PARAMS(ALERT_ARG, STALE_FLAG),
     .show = wf_cli_show_outage},
    {.noun = "alert",
     .verb = "unack",
     .alias = "unacknowledge",
     .summary = "Withdraw an acknowledgement, so that the alert pages again",
     ALERT_CALL("UnacknowledgeAlert"),
     .params = PARAMS(ALERT_ARG),
     VIEW("alert", "id"),
     .run = wf_cli_run_alert},
    {.noun = "alert",
     .verb = "note",
     .summary = "Add a note to an alert",
     ALERT_CALL("AddAlertNote"),
     .params = PARAMS(ALERT_ARG, ARG("TEXT", "text", TEXT, "the note"), FILE_FLAG),
     VIEW("note", "seq"),
     .done = "Added a note to {ALERT}"},
    {.noun = "alert",
     .verb = "notes",
     .summary = "List an alert's notes, newest first",
     ALERT_CALL("ListAlertNotes"),
     .params = PARAMS(ALERT_ARG, PAGE_FLAGS),
     VIEW("notes", "seq")},
    {.noun = "alert",
     .verb = "history",
     .summary = "List earlier occurrences of an alert, with their notes",
     ALERT_CALL("ListAlertOccurrences"),
     .params = PARAMS(ALERT_ARG, PAGE_FLAGS),
     VIEW("occurrences", "alert.id"),
     .show = wf_cli_show_history},
    {.noun = "alert",
     .verb = "silence",
     .summary = "Silence alerts like this: same service, and same alertname or summary",
     ALERT_CALL("GetAlert"),
     .params = PARAMS(ALERT_ARG, OPT_ARG("TIME", NULL, STRING, "for how long: 20m, 8h (1h)")),
     .run = wf_cli_run_silence_like},
    {.noun = "alert",
     .verb = "ic",
     .summary = "Page the incident commander for an alert",
     ALERT_CALL("CallCommander"),
     .params = PARAMS(ALERT_ARG),
     VIEW("alert", "id"),
     .next = "see the responses: watchfire alert show {alert.id}",
     .run = wf_cli_run_call},
    {.noun = "alert",
     .verb = "declare",
     .summary = "Declare an incident from an alert and become its commander",
     INCIDENT_CALL("DeclareIncident"),
     .params = PARAMS(
         ALERT_ARG, OPT_ARG("TITLE", "title", TEXT, "one line (the alert's summary)"),
         FLAG("severity", 's', "severity", ENUM, "how bad for customers (by the alert's severity)"),
         FLAG("call", 0, "call_url", STRING, "where people talk; pages carry this link"), FILE_FLAG,
         VISIBILITY_FLAGS, WITHOUT_QUORUM_FLAG),
     .send = wf_cli_send_declaration,
     VIEW("incident", "id"),
     .done = "Declared {incident.id} ({incident.severity}): {incident.title}\n"
             "IC is {incident.commander}",
     .next = "watchfire page WHO WHY --incident {incident.id}"},
    {.noun = "alert",
     .verb = "attach",
     .summary = "Attach an alert to an open incident",
     ALERT_CALL("AttachAlert"),
     .params = PARAMS(ALERT_ARG, INCIDENT_ARG),
     VIEW("alert", "id"),
     .done = "{alert.id} belongs to {alert.incident_id}",
     .next = "watchfire brief {alert.incident_id}"},
    {.noun = "alert",
     .verb = "resolve",
     .alias = "close",
     .summary = "Resolve alerts",
     ALERT_CALL("ResolveAlert"),
     .params = PARAMS(
         ALERTS_ARG, FLAG("no-action", 0, "no_action", BOOL, "mark as noise: no action was needed"),
         BULK_FLAGS),
     VIEW("alert", "id"),
     .done = "{alert.id} is resolved",
     .run = wf_cli_run_resolve},
    {.noun = "ack", .summary = "Short for: alert ack", ACKNOWLEDGE},
    {.noun = "page",
     .verb = "call",
     .summary = "Add responders by paging them (also: watchfire page WHO WHY)",
     ALERT_CALL("CallPeople"),
     .params = PARAMS(
         ARG("WHO", "targets", LIST,
             "people, teams, schedules or services, with commas; a team means whoever is "
             "on call for it, and \"all:runtime\" every member; \"team:runtime\" "
             "where names are alike; \"oncall:ic\" is the commander on call"),
         ARG("WHY", "why", TEXT, "what you need them for, in one line"),
         FLAG("incident", 'i', "incident_id", INCIDENT, "the incident to join"),
         FLAG("url", 0, "url", STRING, "where to join (the incident's call link)"), FILE_FLAG),
     .traits = WF_CLI_IMPLIED,
     VIEW("alert", "id"),
     .next = "see the responses: watchfire alert show {alert.id}",
     .run = wf_cli_run_call},
    {.noun = "page",
     .verb = "prove",
     .summary = "Show an alert's notification log and check it for delays",
     ALERT_CALL("ProveAlert"),
     .params = PARAMS(ALERT_ARG, STALE_FLAG),
     .view = "lines",
     .id = "alert.id",
     .send = wf_cli_send_prove},
    {.noun = "simulate",
     .summary = "Show who would be paged, when and why",
     ALERT_CALL("SimulateAlert"),
     .params =
         PARAMS(NEED_FLAG("service", 's', "service", STRING, "the service that receives the alert"),
                FLAG("severity", 0, "signal.severity", ENUM, "the severity (critical)"),
                FLAG("label", 'l', "signal.labels", FORM, "NAME=VALUE; may be repeated"),
                FLAG("at", 0, "at", WHEN, "when it triggers: 03:00, 8h, 2026-12-24T18:00 (now)"),
                STALE_FLAG),
     VIEW("people", "user"),
     .show = wf_cli_show_simulate},
    {.noun = "event",
     .summary = "Send an event from Nagios, Icinga or cron, through a spool",
     .params = PARAMS(
         FLAG("routing-key", 'k', NULL, STRING,
              "the integration key; @FILE reads it from a file (WATCHFIRE_ROUTING_KEY)"),
         FLAG("action", 'a', NULL, STRING,
              "trigger, acknowledge, resolve, or Nagios' notification type (trigger)"),
         FLAG("dedup", 0, NULL, STRING, "events with the same text are one alert: \"db1/disk\""),
         FLAG("summary", 0, NULL, STRING, "what is wrong, in one line"),
         FLAG("severity", 's', NULL, STRING,
              "critical, error, warning, info, or Nagios' state (error)"),
         FLAG("source", 0, NULL, STRING, "the machine at fault (this one)"),
         FLAG("details", 0, NULL, STRING, "a longer description"),
         FLAG("url", 0, NULL, STRING, "a link to a graph or dashboard"),
         FLAG("mail", 0, NULL, BOOL, "read the event from an email on standard input"),
         FLAG("dedup-from", 0, NULL, STRING,
              "a regular expression: its group in the email's subject is the key (the subject)"),
         FLAG("resolve-if", 0, NULL, STRING,
              "a regular expression: an email with such a subject resolves"),
         FLAG("spool", 0, NULL, STRING,
              "where events wait (WATCHFIRE_SPOOL, ~/.local/state/watchfire/spool)"),
         FLAG("flush", 0, NULL, BOOL, "only send the events that wait")),
     .traits = WF_CLI_TAKES_EMPTY, // a monitor's empty macro must not cost the page
     .run = wf_cli_run_event},
    {0},
};

const struct wf_cli_part wf_cli_alert = {
    .nouns = NOUNS({"alert", NULL, "Search, acknowledge, escalate and resolve alerts"},
                   {"page", NULL, "Add responders; show the notification log"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__alert__descriptor,
         COLUMNS(TEXT("ID", "id"), {.header = "SERVICE", .path = "service", .empty = "(call)"},
                 TEXT("SHADOW", "shadow"),
                 {.header = "STATE", .path = "state", .instead = state_word},
                 TEXT("SEVERITY", "signal.severity"), AGO("OPENED", "triggered_at"),
                 TEXT("WHERE", "subject"),
                 {.header = "SUMMARY", .path = "latest.summary", .otherwise = {"signal.summary"}})},
        {&wf__paged_person__descriptor,
         COLUMNS({.header = "WHEN",
                  .path = "expected.sent_at",
                  .otherwise = {"paged_at"},
                  .time = WF_TIME_UTC},
                 TEXT("WHO", "user"), TEXT("UNREACHABLE", "unreachable"),
                 DESCRIBED("WHY", "why_description", "why"), TEXT("HOW", "expected.description"))},
        {&wf__alert_note__descriptor, COLUMNS(AGO("ADDED", "created_at"), TEXT("BY", "author"),
                                              TEXT("FOR", "on_behalf_of"), TEXT("NOTE", "text"))},
        {&wf__alert_occurrence__descriptor,
         COLUMNS(TEXT("ID", "alert.id"), TEXT("SUMMARY", "alert.signal.summary"))},
        {&wf__label__descriptor, COLUMNS(TEXT("NAME", "name"), TEXT("VALUE", "value"))},
        {&wf__proof_line__descriptor, COLUMNS(UTC("TIME", "at"), TEXT("FAULT", "fault"),
                                              DESCRIBED("WHAT", "description", "text"))})};
