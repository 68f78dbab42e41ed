// SPDX-License-Identifier: Apache-2.0
// Prints what `alert hold`, `alert release` and `alert symptoms` have done or found.
#include "cli/paging/outage.h"

#include <glib.h>

static void put_skipped(struct wf_cli *cli, const Wf__HoldAlertsResponse *r)
{
    for (size_t i = 0; i < r->n_skipped; i++)
        wf_cli_line(cli, "Skipped: {alert_id} ({service}) {reason}", &r->skipped[i]->base);
}

int wf_cli_show_hold(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__HoldAlertsResponse *r = (const void *)response;

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    wf_cli_line(cli,
                r->n_services == 0 ? "No alert was put behind {cause.id}"
                : r->unattended
                    ? "Nobody works on {cause.id} yet. The alerts of {services} keep "
                      "paging until somebody acknowledges it"
                    : "The alerts of {services} wait while somebody works on {cause.id}",
                response);
    put_skipped(cli, r);
    if (r->n_services > 0)
        wf_cli_hint(cli,
                    "when they would page: watchfire alert symptoms {cause.id}\n"
                    "to page them after all: watchfire alert release --behind {cause.id}",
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
                        s->resolved > 0 ? "{resolved} resolved" : "");

    wf_cli_line(cli, line, &s->base);
}

void wf_cli_put_outages(struct wf_cli *cli, Wf__Outage *const *outages, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const Wf__Outage *o = outages[i];
        wf_cli_line(cli,
                    *o->worked_on_by ? "Symptoms of {cause.id} ({cause.service}, {cause.state}, "
                                       "{worked_on_by}): {cause.signal.summary}"
                                     : "Symptoms of {cause.id} ({cause.service}, {cause.state}): "
                                       "{cause.signal.summary}",
                    &o->base);
        for (size_t k = 0; k < o->n_services; k++)
            put_service(cli, o->services[k]);
    }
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
        wf_cli_line(cli, "These services began alerting together:", NULL);
    for (size_t i = 0; i < r->n_alerting; i++)
        wf_cli_line(cli, "  {alert.id} ({alert.service}): {alert.signal.summary}",
                    &r->alerting[i]->base);
    wf_print_staleness(&cli->printer, response);
    if (r->n_alerting > 0)
        wf_cli_hint(cli, "to name the cause: watchfire alert hold --behind ALERT", NULL);
    return WF_CLI_EXIT_OK;
}
