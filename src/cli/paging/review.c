// SPDX-License-Identifier: Apache-2.0
#include "cli/paging/review.h"

#include <glib.h>

#include "base/text/name.h"
#include "base/text/span.h"
#include "cli/core/output/wrap.h"
#include "proto/time.h"
#include "watchfire/v1/report.pb-c.h"

// Returns the flags of `watchfire service update` that apply the proposal. Free the result with g_free().
static char *flags_of(const Wf__Proposal *x)
{
    static const char *const severities[] = {"none", "critical", "error", "warning"};
    const Wf__Service *s = x->service;

    if (s->wait_before_paging)
        return g_strconcat("--wait-before-paging ", WF_SPAN(wf_duration_ms(s->wait_before_paging)),
                           NULL);
    if (s->n_group_by > 0) {
        g_autofree char *label = g_shell_quote(s->group_by[0]);
        return g_strconcat("--group-by ", label, NULL);
    }
    if (s->n_support_hours == 0 || (size_t)s->always_urgent_from >= G_N_ELEMENTS(severities))
        return NULL; // a newer server's proposal
    return g_strdup_printf("--support-hours %s-%s --timezone %s --always-urgent %s",
                           s->support_hours[0]->starts, s->support_hours[0]->ends, s->time_zone,
                           severities[s->always_urgent_from]);
}

static void append_flag(GString *command, const char *flag, const char *value)
{
    g_autofree char *quoted = g_shell_quote(value);

    if (*value)
        g_string_append_printf(command, " --%s %s", flag, wf_name_ok(value) ? value : quoted);
}

static void print_command(struct wf_cli *cli, const Wf__ReviewedAlert *alert, const char *command)
{
    if (*alert->whom_to_ask)
        wf_cli_put_clean(cli->out, "  ", alert->whom_to_ask, cli->printer.width);
    else
        wf_cli_put_clean(cli->out, "  ", command, 0);
}

static void print_route(struct wf_cli *cli, const Wf__ReviewedAlert *alert)
{
    const Wf__RouteProposal *x = alert->route_proposal;
    const Wf__Route *r = x->route;
    g_autoptr(GString) command = g_string_new("watchfire route create ");

    g_string_append(command, r->name);
    append_flag(command, "service", r->service);
    for (size_t i = 0; i < r->n_matchers; i++)
        append_flag(command, "match", r->matchers[i]);
    for (size_t i = 0; i < r->n_detail_matchers; i++)
        append_flag(command, "match-detail", r->detail_matchers[i]);
    append_flag(command, "to", r->to_service);
    append_flag(command, "policy", r->policy);
    if (*r->owner_team)
        g_string_append_printf(command, " --owner team:%s", r->owner_team);
    g_string_append_printf(command, " --position %u --wait-before-paging %s --dry-run", r->position,
                           WF_SPAN(wf_duration_ms(r->wait_before_paging)));
    wf_cli_put_clean(cli->out, "  ", x->advice, cli->printer.width);
    wf_cli_put_clean(cli->out, "  ", x->scope, cli->printer.width);
    print_command(cli, alert, command->str);
}

static void print_service_change(struct wf_cli *cli, const Wf__ReviewedAlert *alert)
{
    g_autofree char *flags = alert->proposal ? flags_of(alert->proposal) : NULL;

    if (*alert->advice)
        wf_cli_put_clean(cli->out, "  ", alert->advice, cli->printer.width);
    if (alert->proposal && *alert->proposal->scope)
        wf_cli_put_clean(cli->out, "  ", alert->proposal->scope, cli->printer.width);
    if (!flags)
        return;
    g_autofree char *command =
        g_strdup_printf("watchfire service update %s %s --dry-run", alert->service, flags);
    print_command(cli, alert, command);
}

static void print_alert(struct wf_cli *cli, const Wf__ReviewedAlert *alert)
{
    const Wf__ReviewFigures *f = alert->figures;
    g_autofree char *what = g_strdup_printf("%s \"%s\" (%s) %s", alert->alert_id, alert->summary,
                                            alert->service, alert->description);

    fputc('\n', cli->out);
    wf_cli_put_clean(cli->out, "", what, cli->printer.width);
    fprintf(cli->out, "  Nights: %u (before: %u). Interruptions: %u (before: %u).\n",
            f->disturbed_nights, f->previous_disturbed_nights, f->interruptions,
            f->previous_interruptions);
    if (alert->route_proposal)
        print_route(cli, alert);
    else
        print_service_change(cli, alert);
}

int wf_cli_show_review(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetPagerReviewResponse *r = (const void *)response;

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    wf_cli_line(cli, "Review of {starts_at} to {ends_at}", response);
    wf_cli_put_clean(cli->out, "", r->description, cli->printer.width);
    if (r->n_alerts > 0)
        wf_print_heading(&cli->printer, "What to fix first");
    for (size_t i = 0; i < r->n_alerts; i++)
        print_alert(cli, r->alerts[i]);
    if (r->alerts_incomplete)
        fputs("\nThere were too many distinct alerts to rank all. Choose a shorter period.\n",
              cli->out);
    if (r->n_people > 0) {
        wf_print_heading(&cli->printer, "People");
        wf_print_named_list(&cli->printer, response, "people", 0);
    }
    if (r->n_teams > 0) {
        wf_print_heading(&cli->printer, "Teams");
        wf_print_named_list(&cli->printer, response, "teams", 0);
    }
    wf_print_staleness(&cli->printer, response);
    return WF_CLI_EXIT_OK;
}
