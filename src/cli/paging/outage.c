// SPDX-License-Identifier: Apache-2.0
#include "cli/paging/outage.h"

#include "domain/pager/outage_text.h"

#include <glib.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "domain/pager/hold_text.h"

enum { SENTENCE_MAX = 8192 };

void wf_cli_put_sentence(struct wf_cli *cli, const char *text)
{
    WF_SCOPED_BUF(line, SENTENCE_MAX);

    wf_text_clean(&line, text, strlen(text), true);
    fprintf(cli->out, "%s\n", wf_buf_text(&line));
}

void wf_cli_put_skipped(struct wf_cli *cli, Wf__SkippedAlert *const *skipped, size_t n)
{
    for (size_t i = 0; i < n; i++)
        wf_cli_line(cli, "Skipped: {alert_id} ({service}) {reason}", &skipped[i]->base);
}

static void put_count(struct wf_cli *cli, const Wf__HoldAlertsResponse *r)
{
    struct wf_arena arena;

    wf_arena_init_sure(&arena);
    wf_cli_put_sentence(cli, wf_arena_printf(&arena, "That stops the pages of %s",
                                             wf_alerts_of_teams(&arena, r->alerts, r->teams)));
    wf_arena_free(&arena);
}

int wf_cli_show_hold(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__HoldAlertsResponse *r = (const void *)response;

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    if (r->waits_until) {
        wf_cli_line(cli, "{cause.id} has ended. Its symptoms keep waiting until {waits_until}",
                    response);
        wf_cli_hint(cli,
                    "what still waits: watchfire alert symptoms {cause.id}\n"
                    "to page them now: watchfire alert release --behind {cause.id}",
                    response);
        return WF_CLI_EXIT_OK;
    }
    wf_cli_line(cli,
                r->n_services == 0 ? "No alert was put behind {cause.id}"
                : r->unattended
                    ? "Nobody works on {cause.id} yet. The alerts of {services} keep "
                      "paging until somebody acknowledges it"
                    : "The alerts of {services} wait while somebody works on {cause.id}",
                response);
    if (r->alerts > 0 && !r->unattended)
        put_count(cli, r);
    wf_cli_put_skipped(cli, r->skipped, r->n_skipped);
    if (r->n_services > 0)
        wf_cli_hint(cli,
                    "when they would page: watchfire alert symptoms {cause.id}\n"
                    "to undo it: watchfire alert release --behind {cause.id} --undo",
                    response);
    return WF_CLI_EXIT_OK;
}

int wf_cli_show_release(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__ReleaseAlertsResponse *r = (const void *)response;

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    wf_cli_line(cli,
                r->released == 0   ? "Nothing was done: no such alert waits"
                : r->released == 1 ? "1 alert of {services} no longer waits"
                                   : "{released} alerts of {services} no longer wait",
                response);
    return WF_CLI_EXIT_OK;
}

static void put_service(struct wf_cli *cli, const Wf__ServiceSymptoms *s)
{
    g_autofree char *line =
        g_strdup_printf("  %s{service}: %s%s%s%s%s", *s->team ? "team {team}, " : "",
                        s->waiting > 0 ? "{waiting} waiting, would page {pages_at}" : "",
                        s->waiting > 0 && s->released > 0 ? "; " : "",
                        s->released > 0 ? "{released} no longer waiting" : "",
                        s->waiting + s->released > 0 && s->resolved > 0 ? "; " : "",
                        s->resolved == 0 ? ""
                        : s->unknown > 0 ? "{resolved} ended, {unknown} without a sign of recovery"
                                         : "{resolved} resolved");

    wf_cli_line(cli, line, &s->base);
}

// Returns the template of the line above the symptoms.
static const char *heading_of(const Wf__Outage *o)
{
    if (o->place_hold)
        return wf_place_hold_lasts(o->place_hold)
                   ? "Alerts from {place_hold.place}, which {place_hold.incident_id} holds "
                     "({place_hold.id}):"
                   : "Alerts from {place_hold.place}, which {place_hold.incident_id} has held "
                     "({place_hold.id}, {place_hold.state}):";
    if (o->cause && o->cause->expired)
        return "Symptoms of {cause.id} ({cause.service}, expired): {cause.signal.summary}";
    if (o->cause && wf_alert_end_is_in_doubt(o->cause))
        return "Symptoms of {cause.id} ({cause.service}, unknown): {cause.signal.summary}";
    if (*o->maintenance && o->cause && !o->cause->resolved_at)
        return *o->worked_on_by ? "Symptoms of {cause.id} ({cause.service}, maintenance "
                                  "{maintenance}, {worked_on_by}): {cause.signal.summary}"
                                : "Symptoms of {cause.id} ({cause.service}, maintenance "
                                  "{maintenance}): {cause.signal.summary}";
    return *o->worked_on_by
               ? "Symptoms of {cause.id} ({cause.service}, {cause.state}, {worked_on_by}): "
                 "{cause.signal.summary}"
               : "Symptoms of {cause.id} ({cause.service}, {cause.state}): {cause.signal.summary}";
}

void wf_cli_put_outages(struct wf_cli *cli, Wf__Outage *const *outages, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const Wf__Outage *o = outages[i];
        wf_cli_line(cli, heading_of(o), &o->base);
        for (size_t k = 0; k < o->n_services; k++)
            put_service(cli, o->services[k]);
        if (o->waits_until && o->cause && o->cause->resolved_at && *o->cause->incident_id)
            wf_cli_line(cli,
                        "  The commander can keep them waiting for 30 minutes: watchfire alert "
                        "hold --behind {cause.id}",
                        &o->base);
    }
}

void wf_cli_put_place_holds(struct wf_cli *cli, Wf__PlaceHold *const *holds, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const Wf__PlaceHold *h = holds[i];
        if (!wf_place_hold_lasts(h))
            continue;
        const char *state =
            !h->pages_at ? ", but its alerts page until the commander acts again"
            : !h->waiting || h->waiting->alerts == 0 ? ". No alert waits for it"
            : h->waiting->alerts == 1
                ? ". 1 alert waits, and pages at {pages_at} unless the commander acts"
                : ". {waiting.alerts} alerts wait, and page at {pages_at} unless the commander "
                  "acts";
        g_autofree char *line = g_strdup_printf(
            "{incident_id} holds {place} ({matchers})%s.%s", state,
            h->recovering ? " Most services have recovered, so new alerts page." : "");
        wf_cli_line(cli, line, &h->base);
    }
}

void wf_cli_offer_place(struct wf_cli *cli, const char *incident_id, const Wf__SharedPlace *place)
{
    if (!place)
        return;
    wf_cli_line(cli, "{alerts} alerts of {services} services come from {place}.", &place->base);
    g_autofree char *command = g_strdup_printf(
        "If %s is down, the commander can hold its alerts: watchfire incident hold %s --match %s",
        place->place, incident_id, place->matcher);
    wf_cli_put_sentence(cli, command);
}

static void put_alerting(struct wf_cli *cli, const Wf__GetOutageResponse *r)
{
    bool proposed = r->proposed_cause != nullptr;

    wf_cli_line(cli,
                proposed ? "These services began alerting together. Those with [x] would wait for "
                           "{proposed_cause.id}:"
                         : "These services began alerting together:",
                &r->base);
    for (size_t i = 0; i < r->n_alerting; i++) {
        const Wf__AlertingService *row = r->alerting[i];
        if (proposed && row->alert && strcmp(row->alert->id, r->proposed_cause->id) == 0)
            continue;
        g_autofree char *line = g_strdup_printf(
            "  %s{alert.id} ({alert.service}%s%s): {alert.signal.summary}%s",
            !proposed       ? ""
            : row->selected ? "[x] "
                            : "[ ] ",
            *row->place ? ", {place}" : "", row->alerts > 1 ? ", {alerts} alerts" : "",
            proposed && *row->reason ? " (it {reason})" : "");
        wf_cli_line(cli, line, &row->base);
    }
}

// Only the template's own words are in `line`, so that names cannot add fields to it.
static void put_summary_service(struct wf_cli *cli, struct wf_arena *a, const Wf__OutageService *s)
{
    wf_cli_line(cli,
                wf_arena_printf(a, "  %s{service}: %s%s%s", *s->team ? "team {team}, " : "",
                                wf_outage_service_text(a, s),
                                s->n_behind > 0 ? " for {behind}" : "",
                                s->pages_at ? ", would page {pages_at}" : ""),
                &s->base);
}

void wf_cli_put_outage_summary(struct wf_cli *cli, const Wf__OutageSummary *summary)
{
    struct wf_outage_line lines[WF_OUTAGE_GROUPS];
    size_t n = wf_outage_lines(summary, lines);
    struct wf_arena a;

    if (n == 0)
        return;
    fputs(summary->ended_at ? "\nWhen it was resolved:\n" : "\n", cli->out);
    wf_arena_init_sure(&a);
    for (size_t i = 0; i < n; i++) {
        wf_cli_line(cli, wf_arena_printf(&a, "%s: {description}.", lines[i].name),
                    &lines[i].group->base);
        for (size_t k = 0; k < lines[i].group->n_services; k++)
            put_summary_service(cli, &a, lines[i].group->services[k]);
    }
    wf_arena_free(&a);
    for (size_t i = 0; i < summary->n_sources; i++)
        if (summary->sources[i]->n_unrepeated_alert_ids > 0)
            wf_cli_line(cli,
                        "To close what {title} has not repeated: watchfire heartbeat close-stale "
                        "{heartbeat}",
                        &summary->sources[i]->base);
    if (summary->incomplete)
        wf_cli_line(cli, "There are more alerts than these numbers include.", NULL);
}

int wf_cli_show_outage(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetOutageResponse *r = (const void *)response;

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    wf_cli_put_outages(cli, r->outages, r->n_outages);
    if (r->n_outages == 0)
        wf_cli_line(cli, "This alert has no symptoms, and has waited for no cause", NULL);
    if (r->n_alerting > 0)
        put_alerting(cli, r);
    wf_cli_offer_place(cli, r->incident_id, r->shared_place);
    wf_print_staleness(&cli->printer, response);
    if (r->n_alerting > 0 && r->proposed_cause)
        wf_cli_hint(cli, "if it is the cause: watchfire alert hold --behind {proposed_cause.id}",
                    response);
    return WF_CLI_EXIT_OK;
}

// --- after another command ----------------------------------------------------------------------

Wf__GetOutageResponse *wf_cli_outage_of(struct wf_cli *cli, const char *incident_id)
{
    Wf__GetOutageRequest q = WF__GET_OUTAGE_REQUEST__INIT;
    ProtobufCMessage *response = nullptr;

    q.incident_id = incident_id;
    if (wf_cli_look(cli, "/watchfire.v1.AlertService/GetOutage", &q.base, &response, nullptr) ==
        WF_CLIENT_OK)
        return (Wf__GetOutageResponse *)response;
    protobuf_c_message_free_unpacked(response, nullptr);
    return nullptr;
}

// Prints the services whose alerts wait, below a heading unless that is printed already.
static void put_waiting(struct wf_cli *cli, const Wf__Outage *o, bool *has_heading)
{
    for (size_t i = 0; i < o->n_services; i++) {
        const Wf__ServiceSymptoms *s = o->services[i];
        if (s->waiting == 0)
            continue;
        if (!*has_heading)
            wf_cli_put_sentence(cli, "Still broken:");
        *has_heading = true;
        wf_cli_line(cli,
                    *s->team ? "  team {team}, {service}: {waiting} waiting, will page {pages_at}"
                             : "  {service}: {waiting} waiting, will page {pages_at}",
                    &s->base);
    }
}

static bool holds_a_place(const Wf__GetOutageResponse *r)
{
    for (size_t i = 0; i < r->n_place_holds; i++)
        if (wf_place_hold_lasts(r->place_holds[i]))
            return true;
    return false;
}

// The cluster ends an incident's holds a moment after its resolution, and only then knows when their alerts page.
static Wf__GetOutageResponse *outage_after_resolution(struct wf_cli *cli, const char *incident_id)
{
    enum { TRIES = 20, PAUSE_US = 100000 };
    Wf__GetOutageResponse *r = wf_cli_outage_of(cli, incident_id);

    for (int i = 1; r && holds_a_place(r) && i < TRIES; i++) {
        protobuf_c_message_free_unpacked(&r->base, nullptr);
        g_usleep(PAUSE_US);
        r = wf_cli_outage_of(cli, incident_id);
    }
    return r;
}

void wf_cli_put_still_broken(struct wf_cli *cli, const char *incident_id)
{
    Wf__GetOutageResponse *r = outage_after_resolution(cli, incident_id);

    if (!r)
        return;
    const Wf__OutageSummary *summary = r->summary;
    bool has_heading = summary && summary->broken && *summary->broken->description;
    if (has_heading)
        wf_cli_line(cli, "Still broken: {description}", &summary->broken->base);
    for (size_t i = 0; i < r->n_outages; i++)
        put_waiting(cli, r->outages[i], &has_heading);
    if (summary && summary->unknown && *summary->unknown->description)
        wf_cli_line(cli, "Unknown: {description}", &summary->unknown->base);
    protobuf_c_message_free_unpacked(&r->base, nullptr);
}
