// SPDX-License-Identifier: Apache-2.0
// The commands that read an incident's notes, links, vendor tickets, impact and roles.
#include <glib.h>
#include <stdlib.h>

#include "cli/core/cli.h"
#include "cli/core/commands/command_params.h"
#include "cli/incident/details.h"
#include "domain/pager/normalize.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "watchfire/v1/incident.pb-c.h"
#include "watchfire/v1/log.pb-c.h"

typedef bool (*filter_fn)(const void *item, unsigned states);

// Frees the items of the response's list that do not match, or exceed a limit other than 0.
static void filter(ProtobufCMessage *response, const char *list, filter_fn matches, unsigned states,
                   size_t limit)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(response->descriptor, list);
    ProtobufCMessage **items = G_STRUCT_MEMBER(ProtobufCMessage **, response, f->offset);
    size_t *n = G_STRUCT_MEMBER_P(response, f->quantifier_offset), kept = 0;
    char *token = *(char **)wf_field_at(response, "next_page_token");
    for (size_t i = 0; i < *n; i++)
        if ((limit == 0 || kept < limit) && matches(items[i], states))
            items[kept++] = items[i];
        else
            protobuf_c_message_free_unpacked(items[i], NULL);
    *n = kept;
    if (*token) // of the first page
        *token = '\0';
}

static int by_time(const void *a, const void *b)
{
    const Wf__Event *x = *(Wf__Event *const *)a, *y = *(Wf__Event *const *)b;
    int64_t gap = wf_timestamp_ms(x->at) - wf_timestamp_ms(y->at);
    return gap != 0 ? (gap > 0) - (gap < 0) : (x->seq > y->seq) - (x->seq < y->seq);
}

static int by_seq(const void *seq, const void *event)
{
    uint64_t a = *(const uint64_t *)seq, b = (*(Wf__Event *const *)event)->seq;
    return (a > b) - (a < b);
}

// Swaps each note's text with that of its newest correction. The events are in order.
static void correct_notes(Wf__ListEventsResponse *all)
{
    for (size_t i = 0; i < all->n_events; i++) {
        Wf__Event *e = all->events[i], *fix = e, **next;
        while (e->what_case == WF__EVENT__WHAT_NOTE && fix->corrected_by > fix->seq &&
               (next = bsearch(&fix->corrected_by, (void *)all->events, all->n_events,
                               sizeof(void *), by_seq)))
            fix = *next;
        if (fix == e || fix->what_case != WF__EVENT__WHAT_CORRECTION)
            continue;
        const char *wrong = e->note->text;
        e->note->text = fix->correction->text;
        fix->correction->text = wrong;
    }
}

// People see a note at the time that its author gave, and a queued note at the time when it was written.
static void date_notes(Wf__ListEventsResponse *notes)
{
    for (size_t i = 0; i < notes->n_events; i++) {
        Wf__Event *e = notes->events[i];
        const Google__Protobuf__Timestamp *at =
            e->note->happened_at ? e->note->happened_at : e->note->written_at;
        if (at && e->at)
            wf_timestamp_init(e->at, wf_timestamp_ms(at));
    }
    if (notes->n_events > 1)
        qsort((void *)notes->events, notes->n_events, sizeof(void *), by_time);
}

// Reads all pages of the command's list, and shows the items that match.
static int run_filtered(struct wf_cli *cli, filter_fn matches, unsigned states)
{
    const struct wf_cli_command *c = cli->args.command;
    g_autofree char *path = g_strdup_printf("/%s/%s", c->service->name, c->method);
    ProtobufCMessage *request, *response = NULL;
    int code = wf_cli_request(cli, &request);
    if (code != WF_CLI_EXIT_OK)
        return code;
    uint32_t *page_size = wf_field_at(request, "page_size"), limit = *page_size;
    *page_size = 0;
    if (states && !(states & 1u << WF__INCIDENT_STATE__RESOLVED))
        ((Wf__ListIncidentsRequest *)request)->open = true;
    code = wf_cli_call_pages(cli, path, request, c->view, &response);
    if (code == WF_CLI_EXIT_OK) {
        bool shows_notes =
            response->descriptor == &wf__list_events_response__descriptor && wf_cli_for_people(cli);
        if (shows_notes)
            correct_notes((Wf__ListEventsResponse *)response);
        filter(response, c->view, matches, states, limit);
        if (shows_notes)
            date_notes((Wf__ListEventsResponse *)response);
        code = wf_cli_show(cli, response);
    }
    protobuf_c_message_free_unpacked(request, NULL);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

static bool has_state(const void *incident, unsigned states)
{
    unsigned state = ((const Wf__Incident *)incident)->state;
    return state < 32 && (states & 1u << state);
}

// Returns the set of states that a word of --state means, or 0.
static unsigned states_named(const char *word)
{
    int state = wf_parse_enum(&wf__incident_state__descriptor, word);
    if (g_str_equal(word, "open"))
        return ~(1u << WF__INCIDENT_STATE__RESOLVED);
    return g_str_equal(word, "all") ? ~0u : state > 0 ? 1u << state : 0;
}

int wf_cli_run_incident_list(struct wf_cli *cli)
{
    unsigned states = 0;
    const char *text;
    struct wf_err err;
    for (size_t i = 0; (text = wf_cli_args_at(&cli->args, "state", i)); i++) {
        g_auto(GStrv) words = g_strsplit(text, ",", -1);
        for (char **word = words; *word; word++) {
            unsigned named = states_named(g_strstrip(*word));
            if (!named) {
                wf_fail(&err, WF_INVALID_ARGUMENT,
                        "--state: \"%.60s\" is not one of: " WF_INCIDENT_STATES, *word);
                return wf_cli_report_local(cli, &err);
            }
            states |= named;
        }
    }
    return states ? run_filtered(cli, has_state, states) : wf_cli_default_run(cli);
}

static bool is_note(const void *event, unsigned states)
{
    (void)states;
    return ((const Wf__Event *)event)->what_case == WF__EVENT__WHAT_NOTE;
}

static int run_notes(struct wf_cli *cli)
{
    return run_filtered(cli, is_note, 0);
}

static int show_impact(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Incident *incident = ((const Wf__GetIncidentResponse *)response)->incident;
    if (incident && !incident->impact && wf_cli_for_people(cli))
        fputs("No impact is recorded.\n", cli->out);
    return wf_cli_show(cli, response);
}

#define OF_INCIDENT .params = PARAMS(OPEN_INCIDENT_ARG, STALE_FLAG), .traits = WF_CLI_OPEN_INCIDENT

static const struct wf_cli_command commands[] = {
    {.noun = "note",
     .verb = "list",
     .alias = "show",
     .summary = "List an incident's notes, oldest first",
     LOG_CALL("ListEvents"),
     OF_INCIDENT,
     VIEW("events", "seq"),
     .run = run_notes},
    {.noun = "link",
     .verb = "list",
     .alias = "show",
     .summary = "List an incident's links",
     INCIDENT_CALL("GetBrief"),
     OF_INCIDENT,
     VIEW("links", "url")},
    {.noun = "vendor",
     .verb = "list",
     .alias = "show",
     .summary = "List an incident's vendor tickets",
     INCIDENT_CALL("GetBrief"),
     OF_INCIDENT,
     VIEW("vendor_tickets", "ticket")},
    {.noun = "impact",
     .verb = "show",
     .alias = "list",
     .summary = "Show an incident's impact on customers",
     INCIDENT_CALL("GetIncident"),
     OF_INCIDENT,
     .view = "incident.impact",
     .id = "incident.id",
     .show = show_impact},
    {.noun = "role",
     .verb = "list",
     .alias = "show",
     .summary = "List an incident's roles and who holds them",
     INCIDENT_CALL("GetIncident"),
     OF_INCIDENT,
     VIEW("incident.roles", "holder")},
    {0},
};

const struct wf_cli_part wf_cli_details = {.nouns = (const struct wf_cli_noun[]){{0}},
                                           .commands = commands,
                                           .tables = (const struct wf_cli_table[]){{0}}};
