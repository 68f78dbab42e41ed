// SPDX-License-Identifier: Apache-2.0
// `incident resolve`, and what the commands that set an incident's times show.
#include <glib.h>
#include <stdio.h>

#include "cli/incident/runs.h"
#include "base/text/span.h"
#include "cli/paging/outage.h"
#include "cli/paging/triage.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "watchfire/v1/incident.pb-c.h"

#define METHOD(name) "/watchfire.v1.IncidentService/" name

enum { IDS_MAX = 1000 }; // of ResolveIncidentRequest

// Shows how the times were understood.
static void put_times(struct wf_cli *cli, const Wf__Incident *inc)
{
    if (wf_cli_args_get(&cli->args, "start"))
        wf_cli_line(cli, inc->started_at ? "It began at {started_at}" : "It began at {declared_at}",
                    &inc->base);
    if (wf_cli_args_get(&cli->args, "end") && inc->resolved_at)
        wf_cli_line(cli, inc->ended_at ? "It ended at {ended_at}" : "It ended at {resolved_at}",
                    &inc->base);
    if (inc->resolved_at && (inc->started_at || inc->ended_at))
        fprintf(
            cli->out, "It lasted %s\n",
            WF_SPAN_AS(wf_timestamp_ms(inc->ended_at ? inc->ended_at : inc->resolved_at) -
                           wf_timestamp_ms(inc->started_at ? inc->started_at : inc->declared_at),
                       WF_SPAN_MINUTES));
}

int wf_cli_show_incident_times(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Incident *inc = (const void *)wf_field_message(response, "incident");

    if (!inc || !wf_cli_for_people(cli) ||
        (!wf_cli_args_get(&cli->args, "start") && !wf_cli_args_get(&cli->args, "end")))
        return wf_cli_show(cli, response);
    wf_cli_line(cli, cli->args.command->done, response);
    put_times(cli, inc);
    wf_cli_hint(cli, cli->args.command->next, response);
    return WF_CLI_EXIT_OK;
}

static bool is_open_on_status_page(struct wf_cli *cli, const char *incident_id)
{
    Wf__GetBriefRequest request = WF__GET_BRIEF_REQUEST__INIT;
    ProtobufCMessage *response = NULL;

    request.incident_id = incident_id;
    bool open =
        wf_cli_look(cli, METHOD("GetBrief"), &request.base, &response, NULL) == WF_CLIENT_OK &&
        ((const Wf__GetBriefResponse *)response)->status_entry;
    protobuf_c_message_free_unpacked(response, NULL);
    return open;
}

static void put_tasks(struct wf_cli *cli, const Wf__ResolveIncidentResponse *r)
{
    uint32_t open = r->incident->open_tasks;

    if (open > 0)
        fprintf(cli->out,
                open == 1 ? "%u task stays open as a follow-up\n"
                          : "%u tasks stay open as follow-ups\n",
                open);
    for (size_t i = 0; i < r->n_tasks; i++)
        wf_cli_line(cli,
                    *r->tasks[i]->due_date ? "  Task {number}, due {due_date}: {title}"
                                           : "  Task {number}: {title}",
                    &r->tasks[i]->base);
}

static void put_resolution(struct wf_cli *cli, const Wf__ResolveIncidentRequest *asked,
                           const Wf__ResolveIncidentResponse *r)
{
    const Wf__Incident *inc = r->incident;

    wf_cli_line(cli, cli->args.command->done, &r->base);
    put_times(cli, inc);
    if (asked->resolve_alerts)
        fprintf(cli->out, "Resolved %u alert%s\n", r->alerts_resolved,
                r->alerts_resolved == 1 ? "" : "s");
    if (r->alerts_waiting > 0)
        fprintf(cli->out, "Alerts that only wait, and stay open: %u\n", r->alerts_waiting);
    if (r->post)
        wf_cli_line(cli,
                    *r->post->url ? "Customers read it at {url}" : "Status post {number} is saved",
                    &r->post->base);
    put_tasks(cli, r);
    wf_cli_put_still_broken(cli, inc->id);
    if (!r->post && is_open_on_status_page(cli, inc->id)) {
        wf_cli_say(cli, "Warning: ",
                   "the status page still shows this incident as ongoing. It stays open until you "
                   "post that it is resolved.");
        wf_cli_hint(cli, "watchfire status post {incident.id} resolved TEXT", &r->base);
    }
    if (inc->open_tasks > 0 && !asked->set_due_dates &&
        inc->visibility != WF__INCIDENT_VISIBILITY__PRIVATE)
        wf_cli_hint(cli, "watchfire action from-tasks {incident.id} --by DATE", &r->base);
    wf_cli_hint(cli, cli->args.command->next, &r->base);
}

// A plain resolution also works while the cluster is being upgraded.
static int call(struct wf_cli *cli, const Wf__ResolveIncidentRequest *r,
                ProtobufCMessage **response)
{
    Wf__ChangeIncidentStateRequest plain = WF__CHANGE_INCIDENT_STATE_REQUEST__INIT;

    if (r->resolve_alerts || r->set_due_dates || *r->status_body || r->ended_at)
        return wf_cli_call(cli, &r->base, response);
    plain.request_id = r->request_id;
    plain.incident_id = r->incident_id;
    plain.command_epoch = r->command_epoch;
    plain.reason = r->reason;
    plain.to = WF__INCIDENT_STATE__RESOLVED;
    return wf_cli_call_unless(cli, METHOD("ChangeIncidentState"), &plain.base, response,
                              WF_WHY_NONE);
}

int wf_cli_send_resolution(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__ResolveIncidentRequest r = *(Wf__ResolveIncidentRequest *)request;
    Wf__ResolveIncidentResponse shown = WF__RESOLVE_INCIDENT_RESPONSE__INIT;
    bool offers = !r.resolve_alerts && wf_cli_for_people(cli) && cli->terminal_err;
    ProtobufCMessage *response = NULL;
    size_t open_alerts = 0;
    g_auto(GStrv) agreed = offers ? wf_cli_offer_alerts_of(cli, r.incident_id, &open_alerts) : NULL;

    r.resolve_alerts |= agreed != NULL;
    if (agreed && open_alerts <= IDS_MAX) {
        r.alert_ids = (const char **)agreed;
        r.n_alert_ids = open_alerts;
    }
    int code = call(cli, &r, &response);
    if (code != WF_CLI_EXIT_OK)
        return code;
    if (response->descriptor == shown.base.descriptor)
        shown = *(Wf__ResolveIncidentResponse *)response;
    else
        shown.incident = ((Wf__ChangeIncidentStateResponse *)response)->incident;
    if (wf_cli_for_people(cli) && shown.incident)
        put_resolution(cli, &r, &shown);
    else
        code = wf_cli_show(cli, response);
    if (open_alerts > 0 && !agreed)
        wf_cli_hint(cli, "watchfire alert resolve --incident {INCIDENT}", NULL);
    for (size_t i = 0; i < shown.n_alert_failures; i++) {
        wf_cli_say(cli, "watchfire: ", shown.alert_failures[i]->message);
        code = WF_CLI_EXIT_REFUSED;
    }
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}
