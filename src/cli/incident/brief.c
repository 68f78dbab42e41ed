// SPDX-License-Identifier: Apache-2.0
// Shows one incident on one screen, for a person who joins it.
#include <string.h>

#include "base/assert.h"
#include "cli/core/cli.h"
#include "cli/core/output/text.h"
#include "cli/incident/health.h"
#include "cli/incident/runs.h"
#include "cli/paging/alert.h"
#include "cli/paging/outage.h"
#include "domain/pager/unreached_text.h"
#include "proto/time.h"
#include "watchfire/v1/incident.pb-c.h"

enum { TEXT_MAX = 256 * 1024, TIMELINE_LINES = 40 };

static void put_filled(const struct wf_cli *cli, const char *text, const ProtobufCMessage *msg)
{
    WF_SCOPED_BUF(line, TEXT_MAX);
    wf_text_fill(&line, text, msg, &cli->args, cli->printer.now);
    fputs(wf_buf_text(&line), cli->out);
}

static void put_list(const struct wf_cli *cli, const char *title, const ProtobufCMessage *msg,
                     const char *field)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(msg->descriptor, field);
    WF_ASSERT(f);
    if (wf_text_is_default(msg, f))
        return;
    wf_print_heading(&cli->printer, title);
    wf_print_list(&cli->printer, msg, f, 2);
}

static void put_incident(const struct wf_cli *cli, const Wf__Incident *i)
{
    const ProtobufCMessage *msg = &i->base;
    bool color = cli->printer.color;
    fputs(color ? "\033[1m" : "", cli->out);
    put_filled(cli, "{id} {state} {severity}: {title}", msg);
    fputs(color ? "\033[0m\n" : "\n", cli->out);
    put_filled(cli, "Declared {declared_at} by {declared_by}\n", msg);
    if (i->resolved_at)
        put_filled(cli,
                   *i->duplicate_of ? "Merged into {duplicate_of} {resolved_at}\n"
                                    : "Resolved {resolved_at}\n",
                   msg);
    if (i->started_at)
        put_filled(cli, "Began {started_at}\n", msg);
    if (i->ended_at)
        put_filled(cli, "Ended {ended_at}\n", msg);
    if (*i->call_url)
        put_filled(cli, "Call: {call_url}\n", msg);
    if (i->rotation)
        put_filled(cli,
                   "Commander rotation: {rotation.users}\n"
                   "Next handoff: {rotation.next_at}\n",
                   msg);
    if (i->n_services > 0)
        put_filled(cli, "Services: {services}\n", msg);
    if (i->n_symptom_services > 0)
        put_filled(cli, "Also affected: {symptom_services}\n", msg);
    if (i->n_component_groups > 0)
        put_filled(cli, "Components: {component_groups}\n", msg);
    if (i->impact)
        put_filled(
            cli,
            "Impact: {impact.customers_affected} customers, {impact.support_tickets} tickets\n",
            msg);
}

static void put_sitrep(const struct wf_cli *cli, const Wf__GetBriefResponse *b)
{
    const Wf__Sitrep *s = b->sitrep;
    wf_print_heading(&cli->printer, "Sitrep");
    if (s) {
        put_filled(cli,
                   s->number == 0
                       ? "  {sitrep.posted_at} by {sitrep.posted_by}, without a quorum\n"
                       : "  {sitrep.number} of {sitrep.posted_at} by {sitrep.posted_by}\n",
                   &b->base);
        wf_print_section(&cli->printer, "What is broken", s->what_is_broken);
        wf_print_section(&cli->printer, "Impact", s->impact);
        wf_print_section(&cli->printer, "Being done", s->being_done);
        wf_print_section(&cli->printer, "Who", s->who);
        if (*s->support_tickets)
            wf_print_section(&cli->printer, "Support tickets", s->support_tickets);
    } else {
        fputs("  none yet\n", cli->out);
    }
    if (!b->incident || !b->incident->next_sitrep_due_at)
        return;
    bool late = wf_timestamp_ms(b->incident->next_sitrep_due_at) < cli->printer.now;
    put_filled(cli,
               late ? "  The next was due {incident.next_sitrep_due_at}: it is OVERDUE\n"
                    : "  The next is due {incident.next_sitrep_due_at}\n",
               &b->base);
}

static void put_status(const struct wf_cli *cli, const Wf__GetBriefResponse *b)
{
    wf_print_heading(&cli->printer, "What customers were told");
    if (!b->status && b->status_entry) {
        put_filled(cli,
                   "  The status page shows \"{status_entry.title}\", from an incident that was "
                   "merged into this one.\n",
                   &b->base);
        return;
    }
    if (!b->status) {
        fputs("  nothing yet\n", cli->out);
        return;
    }
    put_filled(cli, "  {status.kind}, {status.posted_at} by {status.posted_by}\n", &b->base);
    wf_print_section(&cli->printer, NULL, b->status->body);
    const Wf__Incident *i = b->incident;
    if (i && !i->resolved_at && i->reopened_at && b->status->posted_at &&
        wf_timestamp_ms(b->status->posted_at) <= wf_timestamp_ms(i->reopened_at))
        put_filled(cli,
                   "  They have NOT been told that it was reopened, {incident.reopened_at}:\n"
                   "  watchfire status post {incident.id} issue TEXT\n",
                   &b->base);
}

static void put_customers(const struct wf_cli *cli, const Wf__GetBriefResponse *b)
{
    const Wf__CustomerSummary *c = b->customers;
    if (!c)
        return;
    if (c->update_due_at) {
        put_filled(cli,
                   wf_timestamp_ms(c->update_due_at) < cli->printer.now
                       ? "  The next was promised by {update_due_at}: it is OVERDUE\n"
                       : "  The next is promised by {update_due_at}\n",
                   &c->base);
        put_filled(cli,
                   c->update_owner_paged ? "  {update_owner} was paged for it\n"
                                         : "  {update_owner} is to post it\n",
                   &c->base);
    }
    if (c->key_customers > 0) {
        wf_print_heading(&cli->printer, "Key customers");
        fprintf(cli->out, "  %u of %u contacted\n", c->key_customers - c->waiting,
                c->key_customers);
    }
    if (c->waiting > 0)
        put_filled(cli, "  Still waiting: {waiting_names}\n", &c->base);
    if (c->tickets > 0) {
        wf_print_heading(&cli->printer, "Support tickets");
        put_filled(cli,
                   *c->ticket_trend ? "  {tickets} ({ticket_trend})\n"
                   : c->unanswered_tickets > 0
                       ? "  {tickets}, of which {unanswered_tickets} unanswered\n"
                       : "  {tickets}\n",
                   &c->base);
    }
}

static void put_unreached(const struct wf_cli *cli, const Wf__GetBriefResponse *b)
{
    enum { SHOWN = 12 };

    if (b->n_unreached > 0)
        wf_print_heading(&cli->printer, "Not reached");
    for (size_t i = 0; i < b->n_unreached && i < SHOWN; i++) {
        const Wf__UnreachedRecipient *r = b->unreached[i];
        put_filled(cli, "  {description}: ", &r->base);
        fputs(wf_unreached_word(r->state), cli->out);
        put_filled(cli, *r->failure ? " ({failure})\n" : "\n", &r->base);
    }
    if (b->n_unreached > SHOWN)
        fprintf(cli->out, "  and %s%zu more: add --json to list them\n",
                b->unreached_cut ? "over " : "", b->n_unreached - SHOWN);
}

static bool is_later(const Wf__TimelineLine *x, const Wf__TimelineLine *y)
{
    int64_t gap = wf_timestamp_ms(x->at) - wf_timestamp_ms(y->at);
    return gap != 0 ? gap > 0 : x->seq > y->seq;
}

// Merges in the lines about alerts and responder requests, as far back as the incident's own lines go.
static void put_timeline(const struct wf_cli *cli, const Wf__GetBriefResponse *b)
{
    Wf__TimelineLine *lines[TIMELINE_LINES];
    Wf__GetBriefResponse merged = *b;
    size_t own = b->n_timeline, others = b->n_alert_timeline, first = TIMELINE_LINES;
    while (first > 0 && (own > 0 || (others > 0 && !b->timeline_cut))) {
        bool other = others > 0 &&
                     (own == 0 || is_later(b->alert_timeline[others - 1], b->timeline[own - 1]));
        lines[--first] = other ? b->alert_timeline[--others] : b->timeline[--own];
    }
    merged.timeline = lines + first;
    merged.n_timeline = TIMELINE_LINES - first;
    put_list(cli, "Timeline", &merged.base, "timeline");
    if (b->timeline_cut || own + others > 0)
        put_filled(cli, "  Earlier events: watchfire log show {incident.id} --all\n", &b->base);
}

static void put_brief(struct wf_cli *cli, const Wf__GetBriefResponse *b)
{
    wf_cli_put_health(cli, b->health, b->n_health);
    if (b->incident) {
        put_incident(cli, b->incident);
        if (b->incident->visibility == WF__INCIDENT_VISIBILITY__PRIVATE)
            put_filled(cli, "PRIVATE: only its members can read it: {members}\n", &b->base);
        else if (b->incident->visibility)
            fputs("QUIET: stakeholders, chat and webhooks are not notified\n", cli->out);
        put_list(cli, "Roles", &b->incident->base, "roles");
    }
    if (b->n_called > 0) {
        wf_print_heading(&cli->printer, "Called");
        wf_cli_put_called(cli, b->called, b->n_called);
    }
    put_list(cli, "Alerts", &b->base, "alerts");
    wf_cli_put_outage_summary(cli, b->outage_summary);
    for (size_t i = 0; i < b->n_outages; i++)
        if (b->outages[i]->waits_until) // the commander has to decide about these
            wf_cli_put_outages(cli, &b->outages[i], 1);
    wf_cli_put_place_holds(cli, b->place_holds, b->n_place_holds);
    if (b->incident)
        wf_cli_offer_place(cli, b->incident->id, b->shared_place);
    put_list(cli, "Recent deploys", &b->base, "changes");
    put_sitrep(cli, b);
    put_status(cli, b);
    put_customers(cli, b);
    put_unreached(cli, b);
    put_list(cli, "Open tasks", &b->base, "tasks");
    put_list(cli, "Vendor tickets", &b->base, "vendor_tickets");
    put_list(cli, "Links", &b->base, "links");
    put_timeline(cli, b);
    if (b->read && b->read->stale)
        fputc('\n', cli->out);
    wf_print_staleness(&cli->printer, &b->base);
}

static int show_brief(struct wf_cli *cli, const ProtobufCMessage *response)
{
    put_brief(cli, (const Wf__GetBriefResponse *)response);
    return WF_CLI_EXIT_OK;
}

int wf_cli_run_brief(struct wf_cli *cli)
{
    if (!wf_cli_for_people(cli))
        return wf_cli_default_run(cli);
    return wf_cli_run_shown(cli, show_brief);
}
