// SPDX-License-Identifier: Apache-2.0
// Shows the open incidents with their newest updates, and the open alerts.
#include "cli/core/cli.h"
#include "cli/incident/health.h"
#include "cli/incident/runs.h"
#include "cli/paging/alert_list.h"
#include "proto/time.h"
#include "watchfire/v1/alert.pb-c.h"
#include "watchfire/v1/incident.pb-c.h"

enum { ALERTS_SHOWN = 10 }; // a storm must not push the incidents off the screen

static void put_summary(struct wf_cli *cli, const Wf__IncidentSummary *s)
{
    const ProtobufCMessage *msg = &s->base;
    const Google__Protobuf__Timestamp *due = s->incident->next_sitrep_due_at;
    wf_cli_line(cli,
                s->incident->visibility
                    ? "{incident.id} {incident.state} {incident.severity} {incident.visibility}: "
                      "{incident.title}"
                    : "{incident.id} {incident.state} {incident.severity}: {incident.title}",
                msg);
    wf_cli_line(cli,
                s->incident->n_roles > 0 && s->incident->roles[0]->acting
                    ? "  Acting IC {incident.commander}, declared {incident.declared_at}"
                : s->incident->commander[0]
                    ? "  IC {incident.commander}, declared {incident.declared_at}"
                    : "  NO COMMANDER, declared {incident.declared_at}",
                msg);
    if (s->sitrep)
        wf_print_section(&cli->printer, "What is broken", s->sitrep->what_is_broken);
    if (s->sitrep)
        wf_print_section(&cli->printer, "Being done", s->sitrep->being_done);
    if (s->status)
        wf_print_section(&cli->printer, "Customers know", s->status->body);
    if (due && wf_timestamp_ms(due) < cli->printer.now)
        wf_cli_line(cli, "  The next sitrep was due {incident.next_sitrep_due_at}: it is OVERDUE",
                    msg);
    wf_unix_ms promised = s->status ? wf_timestamp_ms(s->status->next_update_at) : 0;
    if (promised > wf_timestamp_ms(s->incident->reopened_at))
        wf_cli_line(
            cli,
            promised < cli->printer.now
                ? "  The next status update was promised by {status.next_update_at}: it is OVERDUE"
                : "  The next status update is promised by {status.next_update_at}",
            msg);
    fputc('\n', cli->out);
}

// stale: the incidents were read so, and the alerts do not wait for a leader either.
static void put_alerts(struct wf_cli *cli, bool stale)
{
    Wf__ListAlertsRequest request = WF__LIST_ALERTS_REQUEST__INIT;
    Wf__ReadOptions read = WF__READ_OPTIONS__INIT;
    ProtobufCMessage *response = NULL;
    read.stale = stale;
    request.read = &read;
    request.page_size = ALERTS_SHOWN;
    int rc = wf_cli_look_folded(cli, &request, &response);
    const Wf__ListAlertsResponse *r = (const void *)response;
    if (rc != WF_CLIENT_OK) {
        fputs("The alerts could not be read: watchfire alert list --open\n\n", cli->out);
    } else if (r->n_alerts > 0) {
        struct wf_arena arena;
        wf_arena_init_sure(&arena);
        fputs("Open alerts\n", cli->out);
        wf_print_named_list(&cli->printer, &wf_cli_with_folded_notes(&arena, r)->base, "alerts", 2);
        wf_arena_free(&arena);
        fputs(*r->next_page_token ? "More are open: watchfire alert list --open --fold\n\n" : "\n",
              cli->out);
    }
    protobuf_c_message_free_unpacked(response, NULL);
}

int wf_cli_show_overview(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetOverviewResponse *r = (const void *)response;
    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    wf_cli_put_health(cli, r->health, r->n_health);
    if (r->n_open == 0)
        fputs("No incident is open.\n\n", cli->out);
    for (size_t i = 0; i < r->n_open; i++)
        if (r->open[i]->incident)
            put_summary(cli, r->open[i]);
    if (r->more_open)
        fputs("More are open: watchfire incident list --open\n\n", cli->out);
    for (size_t i = 0; i < r->n_still_public; i++) {
        wf_cli_line(cli, "{id} is resolved, and still open on the status page. Tell customers:",
                    &r->still_public[i]->base);
        wf_cli_line(cli, "  watchfire status post {id} resolved TEXT", &r->still_public[i]->base);
        fputc('\n', cli->out);
    }
    put_alerts(cli, r->read && r->read->stale);
    if (r->n_near_limits > 0)
        wf_cli_line(cli, "A limit is near: {near_limits}", response);
    if (r->postmortems_owed > 0)
        wf_cli_line(cli, "Post-mortems due: {postmortems_owed} (watchfire postmortem list --owed)",
                    response);
    if (r->actions_overdue > 0)
        wf_cli_line(cli, "Actions OVERDUE: {actions_overdue} (watchfire action list --overdue)",
                    response);
    if (r->postmortems_owed > 0 || r->actions_overdue > 0)
        fputc('\n', cli->out);
    if (r->n_resolved > 0) {
        fputs("Resolved lately\n", cli->out);
        wf_print_named_list(&cli->printer, response, "resolved", 2);
    }
    wf_print_staleness(&cli->printer, response);
    if (r->n_open > 0)
        wf_cli_hint(cli, "watchfire brief {open.incident.id}", response);
    return WF_CLI_EXIT_OK;
}
