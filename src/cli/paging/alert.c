// SPDX-License-Identifier: Apache-2.0
// Shows an alert on one screen, and its ledger.
#include <string.h>

#include "base/limits.h"
#include "base/limits/delivery.h"
#include "base/text/words.h"
#include "cli/core/cli.h"
#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "cli/paging/alert.h"
#include "cli/paging/runbook.h"
#include "cli/paging/runs.h"
#include "cli/paging/triage.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/alert_status.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/suggested_severity.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "watchfire/v1/alert.pb-c.h"

// Append a cell with a text from a node, and with how long ago at (may be NULL) was.
static void put_cell(struct wf_table *t, const char *text, const Google__Protobuf__Timestamp *at,
                     wf_unix_ms now)
{
    struct wf_buf cell;
    wf_buf_init(&cell, WF_COMMAND_MAX);
    wf_text_clean(&cell, text, strlen(text), true);
    if (at) {
        wf_buf_puts(&cell, *text ? ", " : "");
        wf_text_relative(&cell, wf_timestamp_ms(at), now);
    }
    const char *s = wf_buf_cstr(&cell);
    wf_table_cell(t, s ? s : "");
    wf_buf_free(&cell);
}

// An indented table stands right below its heading.
static void put_table(struct wf_cli *cli, struct wf_table *t, unsigned indent)
{
    fputs(indent ? "" : "\n", cli->out);
    if (!wf_table_print(t, cli->out, indent, cli->printer.width, cli->printer.color))
        fputs("out of memory\n", cli->out);
    wf_table_free(t);
}

static void put_title(struct wf_cli *cli, const Wf__Alert *a)
{
    Wf__Alert shown = *a;
    Wf__Signal current;
    if (a->signal) {
        current = wf_signal_current(a);
        shown.signal = &current;
    }
    wf_cli_line(cli,
                a->shadow          ? "{id} {service} (SHADOW), {signal.severity}: {signal.summary}"
                : *a->service      ? "{id} {service}, {signal.severity}: {signal.summary}"
                : wf_alert_asks(a) ? "{kind_label}: {signal.summary}"
                                   : "{id}: {signal.summary}",
                &shown.base);
}

// --- one screen ----------------------------------------------------------------------------------

static const char *answer_of(const Wf__PagedPerson *p, bool call)
{
    switch (p->answer) {
    case WF__ANSWER__ACKNOWLEDGE:
        return call ? "coming" : "acknowledged";
    case WF__ANSWER__SNOOZE:
        return call ? "later" : "snoozed";
    case WF__ANSWER__ESCALATE:
        return call ? "declined" : "escalated";
    case WF__ANSWER__RESOLVE:
        return "resolved";
    default:
        if (call && p->relieved)
            return "stood down";
        return p->unreachable ? "CANNOT BE PAGED" : "no response";
    }
}

// Returns "not notified yet: SMS rate limit until ...", or NULL.
static const char *why_not_notified(const Wf__PagedPerson *p, char *text, size_t size)
{
    const Wf__NotNotified *n = p->not_notified;
    if (!n)
        return NULL;
    snprintf(text, size, "not notified%s: %s",
             n->notified_before                    ? " again yet"
             : p->rules_done_at && !p->unreachable ? " yet"
                                                   : "",
             n->description);
    return text;
}

static void put_people(struct wf_cli *cli, const Wf__Alert *a, unsigned indent)
{
    struct wf_table t;
    wf_table_begin(&t, WF_HEADERS("WHO", "RESPONSE", "ASSIGNED", "REASON"), WF_TABLE_ALL_LEFT);
    for (size_t i = 0; i < a->n_people; i++) {
        const Wf__PagedPerson *p = a->people[i];
        char text[200];
        bool stood_down = p->relieved && !*a->service;
        const char *unsent =
            p->unreachable || stood_down ? NULL : why_not_notified(p, text, sizeof text);
        wf_table_clean_cell(&t, p->user);
        put_cell(&t,
                 unsent                                       ? unsent
                 : a->shadow && !p->answer && !p->unreachable ? "would be paged"
                                                              : answer_of(p, !*a->service),
                 p->answer ? p->answered_at : NULL, cli->printer.now);
        put_cell(&t, "", p->paged_at, cli->printer.now);
        wf_table_clean_cell(&t, wf_text_or(p->why_description, p->why));
    }
    put_table(cli, &t, indent);
    if (a->n_people == 0)
        fputs("Nobody was paged.\n", cli->out);
}

void wf_cli_put_called(struct wf_cli *cli, Wf__PagedPerson **people, size_t n)
{
    Wf__Alert call = WF__ALERT__INIT;
    call.people = people;
    call.n_people = n;
    put_people(cli, &call, 2);
}

static bool waits_for_support_hours(const Wf__Alert *a)
{
    return a->ack_hold && a->ack_hold->kind == WF__HOLD_KIND__SUPPORT_HOURS;
}

static bool waits_for_cause(const Wf__Alert *a)
{
    return a->symptom && a->symptom->pages_at;
}

static const char *when_it_pages_again(const Wf__Alert *a)
{
    if (waits_for_support_hours(a))
        return "{ack_hold.ends_at}, when the support hours begin";
    if (waits_for_cause(a))
        return "{symptom.pages_at}, if nobody acts again";
    return a->ack_hold ? "after {ack_hold.cause}" : "{ack_ends_at}";
}

static void put_facts(struct wf_cli *cli, const Wf__Alert *a)
{
    bool over = a->state == WF__ALERT_STATE__RESOLVED;
    bool for_place = a->symptom && *a->symptom->place;
    bool stays_silent =
        a->silence && wf_timestamp_ms(a->silence->ends_at) > wf_timestamp_ms(a->ack_ends_at);
    const struct {
        bool shown; // unless it is empty
        const char *label, *text;
    } facts[] = {
        {*a->service && !over, "State",
         a->hold && a->hold->kind == WF__HOLD_KIND__DEPENDENCY ? "waiting"
         : wf_alert_status(a) == WF_ALERT_SNOOZED              ? "snoozed by {acknowledged_by}"
         : *a->acknowledged_by                                 ? "{state} by {acknowledged_by}"
                                                               : "{state}"},
        {!waits_for_cause(a), "Silenced by", a->hold ? "{hold.cause}" : ""},
        {!waits_for_cause(a), "Until", a->hold ? "{hold.ends_at}" : ""},
        {a->symptom, "Symptom", "{symptom.description}"},
        {a->symptom, for_place ? "Held place" : "Cause",
         for_place ? "{symptom.place} ({symptom.cause_id})"
                   : "{symptom.cause_id}: {symptom.cause_summary}"},
        {a->symptom, "Maintenance", "{symptom.maintenance}"},
        {a->symptoms, "Symptoms", "{symptoms.alerts} waiting: watchfire alert symptoms {id}"},
        {*a->no_quorum, "No quorum", "shown from the spool of region {no_quorum}"},
        {a->shadow, "Shadow mode", "it pages nobody"},
        {true, "Triggered", "{triggered_at}"},
        {over && !a->expired, *a->unknown_because ? "Closed" : "Resolved",
         "{resolved_at} by {resolved_by}"},
        {over && a->expired, "Expired",
         "{resolved_at}: nobody repeated it, so the problem may not be over"},
        {true, "Unknown", "{unknown_because}"},
        {a->no_action, "", "no action was needed"},
        {a->urgency == WF__URGENCY__LOW, "Urgency", "low: it does not escalate"},
        {a->count > 1, "Sent", "{count} times, last {repeated_at}"},
        {!over, "Escalates", "{escalates_at}"},
        {true, "Silenced by", a->silence ? "{silence.cause} until {silence.ends_at}" : ""},
        {!over && !stays_silent, a->hold ? "Pages" : "Pages again", when_it_pages_again(a)},
        {a->ack_ends_at || a->ack_hold, "Returns to", "{returns_to}"},
        {true, "Incident", "{incident_id}"},
        {true, "Merged into", "{merged_into}"},
        {true, "Merged", "{merged}"},
        {true, "IC paged in", "{commander_call_id}"},
        {true, "Commander", "{commander_status}"},
        {a->for_commander, "For", "{worded_from.id}"},
        {true, "Where", "{subject}"},
        {true, "Values", "{signal.values}"},
        {true, *a->service ? "Source" : "Requested by", "{signal.source}"},
        {true, "Runbook", "{signal.runbook_url}"},
        {true, "Runbook", "{signal.runbook_text}"},
        {true, "Link", "{signal.url}"},
        {true, "Labels", "{signal.labels}"},
        {true, "First sent as",
         a->latest && a->signal && strcmp(a->latest->summary, a->signal->summary) != 0
             ? "{signal.summary}"
             : ""},
        {true, "Details", a->latest ? "{latest.details}" : "{signal.details}"},
    };
    for (size_t i = 0; i < sizeof facts / sizeof facts[0]; i++) {
        struct wf_buf text;
        wf_buf_init(&text, WF_COMMAND_MAX);
        wf_text_fill(&text, facts[i].text, &a->base, &cli->args, cli->printer.now);
        const char *s = wf_buf_cstr(&text);
        if (facts[i].shown && s && *s)
            wf_print_section(&cli->printer, facts[i].label, s);
        wf_buf_free(&text);
    }
}

static void put_cuts(struct wf_cli *cli, const Wf__Signal *s, bool redacted)
{
    struct wf_arena arena;
    wf_arena_init_sure(&arena);
    const char *cuts = s ? wf_signal_cuts(&arena, s) : "";
    if (*cuts)
        wf_print_section(&cli->printer, redacted ? "Redacted or cut" : "Cut to fit", cuts);
    wf_arena_free(&arena);
}

static int show(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Alert *a = (const void *)wf_field_message(response, "alert");
    if (!wf_cli_for_people(cli) || !a)
        return wf_cli_show(cli, response);
    put_title(cli, a);
    put_facts(cli, a);
    put_cuts(cli, a->signal, a->redacted);
    put_people(cli, a, 0);
    for (size_t i = 0; i < a->n_team_pages && !a->resolved_at; i++) {
        fputs(i == 0 ? "\n" : "", cli->out);
        wf_cli_line(cli, "{description}", &a->team_pages[i]->base);
    }
    const Wf__Alert *commander = response->descriptor == &wf__call_people_response__descriptor
                                     ? ((const Wf__CallPeopleResponse *)response)->commander_request
                                     : NULL;
    if (commander) {
        fputs("\n", cli->out);
        put_title(cli, commander);
        put_people(cli, commander, 0);
    }
    if (response->descriptor == &wf__get_alert_response__descriptor)
        wf_cli_put_alert_notes(cli, a->id);
    if (response->descriptor == &wf__get_alert_response__descriptor && *a->service)
        wf_cli_put_alert_guidance(cli, a->id);
    wf_print_staleness(&cli->printer, response);
    if (cli->args.command->next)
        wf_cli_hint(cli, cli->args.command->next, response);
    else if (waits_for_cause(a) && response->descriptor == &wf__get_alert_response__descriptor)
        wf_cli_hint(cli,
                    "to page its team now: watchfire alert release --behind "
                    "{alert.symptom.cause_id} --service {alert.service}",
                    response);
    else if (*a->service && a->state == WF__ALERT_STATE__TRIGGERED &&
             response->descriptor == &wf__get_alert_response__descriptor)
        wf_cli_hint(cli, "watchfire alert ack {alert.id}", response);
    return WF_CLI_EXIT_OK;
}

int wf_cli_run_alert(struct wf_cli *cli)
{
    return wf_cli_selects_many(cli) ? wf_cli_run_bulk(cli) : wf_cli_run_shown(cli, show);
}

int wf_cli_run_call(struct wf_cli *cli)
{
    int code = wf_cli_run_shown(cli, show);
    if (code == WF_CLI_EXIT_UNREACHABLE)
        wf_cli_hint(
            cli,
            "phone them directly; any server lists their numbers: watchfire contact list --stale",
            NULL);
    return code;
}

// Without a severity, the command would declare SEV1 for a critical alert.
static const char *declaration_hint(struct wf_cli *cli, const Wf__Alert *request, char *text,
                                    size_t size)
{
    Wf__GetAlertRequest q = WF__GET_ALERT_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    Wf__Severity severity = WF__SEVERITY__SEV2;

    q.alert_id = request->worded_from ? request->worded_from->id : "";
    if (wf_cli_look(cli, "/watchfire.v1.AlertService/GetAlert", &q.base, &response, NULL) ==
        WF_CLIENT_OK) {
        severity = wf_suggested_severity(((Wf__GetAlertResponse *)response)->alert);
        protobuf_c_message_free_unpacked(response, NULL);
    }
    snprintf(text, size,
             "the alert and its runbook: watchfire alert show {worded_from.id}\nto take command: "
             "watchfire alert declare {worded_from.id} --severity sev%d",
             (int)severity);
    return text;
}

// A second acknowledgement changes nothing, so the line names who has the alert.
static int show_ack(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Alert *a = (const void *)wf_field_message(response, "alert");
    if (!wf_cli_for_people(cli) || !a)
        return wf_cli_show(cli, response);
    wf_cli_line(cli,
                wf_alert_is_request(a) ? "You accepted the request: {signal.summary}"
                : wf_alert_asks(a)     ? "The paging has stopped: {signal.summary}"
                : *a->acknowledged_by  ? "{acknowledged_by} acknowledged {id}: {signal.summary}"
                                       : "Acknowledged {id}: {signal.summary}",
                &a->base);
    if (waits_for_support_hours(a))
        wf_cli_line(cli,
                    "The acknowledgement holds until the support hours begin, {ack_hold.ends_at}",
                    &a->base);
    else if (a->ack_hold && a->ack_hold->kind == WF__HOLD_KIND__DEPENDENCY)
        wf_cli_line(cli,
                    "The acknowledgement holds while somebody works on {ack_hold.alert_id} "
                    "({ack_hold.name})",
                    &a->base);
    else if (a->ack_hold)
        wf_cli_line(cli, "The acknowledgement holds during {ack_hold.cause}", &a->base);
    else if (a->ack_ends_at)
        wf_cli_line(cli, "The acknowledgement expires {ack_ends_at}", &a->base);
    wf_cli_tell_no_quorum(cli, response);
    char hint[200];
    wf_cli_hint(cli,
                *a->service ? "when it is fixed: watchfire alert resolve {id}\n"
                              "if it takes more than five minutes: watchfire alert ic {id}"
                : a->for_commander && *a->incident_id
                    ? "watchfire brief {incident_id}\nif you are offered "
                      "command: watchfire ic accept {incident_id}"
                : a->for_commander ? declaration_hint(cli, a, hint, sizeof hint)
                : *a->incident_id  ? "watchfire brief {incident_id}"
                                   : "other responders: watchfire alert show {id}",
                &a->base);
    return WF_CLI_EXIT_OK;
}

int wf_cli_run_ack(struct wf_cli *cli)
{
    return wf_cli_selects_many(cli) ? wf_cli_run_bulk(cli) : wf_cli_run_shown(cli, show_ack);
}

int wf_cli_run_resolve(struct wf_cli *cli)
{
    ProtobufCMessage *request;
    if (wf_cli_selects_many(cli))
        return wf_cli_run_bulk(cli);
    int code = wf_cli_request(cli, &request);
    if (code != WF_CLI_EXIT_OK)
        return code;
    Wf__ResolveAlertRequest *r = (void *)request;
    if (!r->no_action && !cli->yes && wf_cli_for_people(cli) && cli->terminal_in &&
        cli->terminal_err)
        r->no_action = wf_cli_agree(cli, "Was it noise that needed no action? [y/N] ");
    return wf_cli_run_request(cli, request, wf_cli_show);
}

int wf_cli_show_simulate(struct wf_cli *cli, const ProtobufCMessage *response)
{
    if (wf_cli_for_people(cli) && wf_field_flag(response, "shadow"))
        wf_cli_line(cli, "SHADOW MODE: the service pages nobody. Once it is live:", NULL);
    const Wf__SimulateAlertResponse *r = (const void *)response;
    for (size_t i = 0; wf_cli_for_people(cli) && i < r->n_notes; i++)
        wf_print_section(&cli->printer, NULL, r->notes[i]);
    if (!wf_cli_for_people(cli) || r->n_people > 0)
        return wf_cli_show(cli, response);
    wf_cli_line(cli, "Nobody would be paged.", NULL);
    wf_print_staleness(&cli->printer, response);
    wf_cli_hint(
        cli, "its policy and maintenance: watchfire service list\nwho is on call: watchfire oncall",
        NULL);
    return WF_CLI_EXIT_OK;
}

// --- the ledger ----------------------------------------------------------------------------------

// Append a cell with the time of day in UTC, or an empty one.
static void put_clock(struct wf_table *t, const Google__Protobuf__Timestamp *at)
{
    char utc[WF_RFC3339_SIZE], cell[32];
    wf_unix_ms ms = wf_timestamp_ms(at);
    wf_rfc3339(ms, utc);
    snprintf(cell, sizeof cell, "%.8s.%03d", utc + 11, (int)(ms % 1000));
    wf_table_cell(t, at ? cell : "");
}

// A line has a day only if that is not the day of the line before.
static void put_ledger(struct wf_cli *cli, const Wf__ProveAlertResponse *r)
{
    char day[WF_RFC3339_SIZE], before[WF_RFC3339_SIZE];
    struct wf_table t;
    put_title(cli, r->alert);
    wf_cli_line(cli, "Triggered {alert.triggered_at}; times are UTC", &r->base);
    wf_rfc3339(wf_timestamp_ms(r->alert->triggered_at), before);
    wf_table_begin(&t, WF_HEADERS("DAY", "DUE", "ACTUAL", "", "EVENT"), WF_TABLE_ALL_LEFT);
    for (size_t i = 0; i < r->n_lines; i++) {
        const Wf__ProofLine *line = r->lines[i];
        wf_rfc3339(wf_timestamp_ms(line->at), day);
        day[10] = '\0';
        wf_table_cell(&t, strncmp(day, before, 10) == 0 ? "" : day + 5);
        strcpy(before, day);
        put_clock(&t, line->record ? line->record->meant_at : NULL);
        put_clock(&t, line->at);
        wf_table_cell(&t, line->fault ? "FAULT" : "");
        wf_table_clean_cell(&t, wf_text_or(line->description, line->text));
    }
    put_table(cli, &t, 0);
    for (size_t i = 0; i < r->alert->n_people; i++) {
        const Wf__PagedPerson *p = r->alert->people[i];
        char why[200], line[400];
        if (!why_not_notified(p, why, sizeof why))
            continue;
        snprintf(line, sizeof line, "%s is %s", p->user, why);
        wf_print_section(&cli->printer, NULL, line);
    }
    wf_print_staleness(&cli->printer, &r->base);
}

// Returns the person whose message is the overdue item, or NULL.
static const Wf__PagedPerson *overdue_person(const Wf__ProveAlertResponse *r)
{
    for (size_t i = 0; r->alert && i < r->alert->n_people; i++) {
        const Wf__NotNotified *n = r->alert->people[i]->not_notified;
        if (n && n->reason != WF__NOT_NOTIFIED_REASON__SENDING &&
            wf_timestamp_ms(n->due_at) == wf_timestamp_ms(r->overdue_at))
            return r->alert->people[i];
    }
    return NULL;
}

static int judge(struct wf_cli *cli, const Wf__ProveAlertResponse *r)
{
    char text[200], utc[WF_RFC3339_SIZE];
    size_t faults = 0;
    for (size_t i = 0; i < r->n_lines; i++)
        faults += r->lines[i]->fault != 0;
    if (faults > 0) {
        snprintf(
            text, sizeof text,
            "%zu of %zu entries have a fault: more than %d s late, or somebody could not be paged",
            faults, r->n_lines, WF_LATE_MS / 1000);
        wf_cli_say(cli, "watchfire: ", text);
    }
    if (r->overdue_at) {
        wf_rfc3339(wf_timestamp_ms(r->overdue_at), utc);
        const Wf__PagedPerson *p = overdue_person(r);
        if (p)
            snprintf(text, sizeof text, "the page to %s was due at %s and has not left", p->user,
                     utc);
        else
            snprintf(text, sizeof text,
                     "something was due at %s and has not happened: see watchfire cluster status",
                     utc);
        wf_cli_say(cli, "watchfire: ", text);
    }
    if (faults > 0 || r->overdue_at)
        return WF_CLI_EXIT_INVALID;
    if (wf_cli_for_people(cli))
        fprintf(cli->out, "\nNothing is missing, and nothing was more than %d s late.\n",
                WF_LATE_MS / 1000);
    return WF_CLI_EXIT_OK;
}

int wf_cli_send_prove(struct wf_cli *cli, ProtobufCMessage *request)
{
    ProtobufCMessage *response = NULL;
    int code = wf_cli_call_pages(cli, "/watchfire.v1.AlertService/ProveAlert", request, "lines",
                                 &response);
    if (code == WF_CLI_EXIT_OK) {
        Wf__ProveAlertResponse all = *(Wf__ProveAlertResponse *)response;
        all.next_page_token = "";
        if (wf_cli_for_people(cli) && all.alert)
            put_ledger(cli, &all);
        else
            code = wf_cli_show(cli, &all.base);
        if (code == WF_CLI_EXIT_OK)
            code = judge(cli, &all);
    }
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}
