// SPDX-License-Identifier: Apache-2.0
#include "cli/paging/dependencies.h"

#include <glib.h>

#include "cli/core/output/wrap.h"
#include "watchfire/v1/service.pb-c.h"

static void append_state(GString *line, const Wf__DependencyNode *node)
{
    static const Wf__AlertCounts none = WF__ALERT_COUNTS__INIT;
    const Wf__AlertCounts *c = node->counts ? node->counts : &none;
    const struct {
        uint32_t n;
        const char *word;
    } parts[] = {{c->triggered, "triggered"},
                 {c->acknowledged - c->waiting_acknowledged, "acknowledged"},
                 {c->waiting, "waiting"},
                 {c->silenced - (c->waiting - c->waiting_acknowledged), "silenced"}};
    size_t start = line->len;

    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++)
        if (parts[i].n > 0)
            g_string_append_printf(line, "%s%u %s", line->len > start ? ", " : "", parts[i].n,
                                   parts[i].word);
    if (line->len == start)
        g_string_append(line, "no open alerts");
}

static bool needs(const Wf__DependencyNode *node, const Wf__DependencyNode *other)
{
    for (size_t i = 0; i < node->n_depends_on; i++)
        if (g_str_equal(node->depends_on[i], other->service))
            return true;
    return false;
}

// Returns the service that links an indirect dependency or dependent to the requested service, or NULL.
static const char *link_of(const Wf__GetDependenciesResponse *r, const Wf__DependencyNode *node)
{
    int32_t nearer = node->distance > 0 ? node->distance - 1 : node->distance + 1;

    for (size_t i = 0; nearer != 0 && node->distance != 0 && i < r->n_services; i++) {
        const Wf__DependencyNode *other = r->services[i];
        if (other->distance == nearer && (nearer > 0 ? needs(other, node) : needs(node, other)))
            return other->service;
    }
    return NULL;
}

static void put_node(struct wf_cli *cli, const Wf__GetDependenciesResponse *r,
                     const Wf__DependencyNode *node)
{
    g_autoptr(GString) line = g_string_new(node->service);
    const char *link = link_of(r, node);

    if (link)
        g_string_append_printf(line, " (through %s)", link);
    g_string_append(line, ": ");
    append_state(line, node);
    wf_cli_put_clean(cli->out, node->distance == 0 ? "" : "  ", line->str, 0);
}

static void put_side(struct wf_cli *cli, const Wf__GetDependenciesResponse *r, const char *title,
                     int sign)
{
    size_t n = 0;

    wf_print_heading(&cli->printer, title);
    for (size_t i = 0; i < r->n_services; i++)
        if (r->services[i]->distance * (int64_t)sign > 0) {
            put_node(cli, r, r->services[i]);
            n++;
        }
    if (n == 0)
        fputs("  nothing\n", cli->out);
}

static void put_proposals(struct wf_cli *cli, const Wf__GetDependenciesResponse *r)
{
    if (r->n_proposals > 0)
        wf_print_heading(&cli->printer, "Proposed dependencies");
    for (size_t i = 0; i < r->n_proposals; i++) {
        const Wf__DependencyProposal *p = r->proposals[i];
        g_autoptr(GString) command = g_string_new(NULL);
        g_string_printf(command, "watchfire service update %s --depends-on", p->service);
        for (size_t k = 0; k < p->n_new_depends_on; k++)
            g_string_append_printf(command, "%c%s", k > 0 ? ',' : ' ', p->new_depends_on[k]);
        wf_print_section(&cli->printer, NULL, p->description);
        wf_cli_put_clean(cli->out, "    ", command->str, 0);
    }
}

int wf_cli_show_dependencies(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetDependenciesResponse *r = (const void *)response;

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    if (r->n_services > 0) {
        put_node(cli, r, r->services[0]);
        put_side(cli, r, "Depends on", 1);
        put_side(cli, r, "Needed by", -1);
    } else if (r->n_proposals == 0) {
        fputs("No dependency is proposed for this incident\n", cli->out);
    }
    if (r->incomplete)
        fputs("  and more\n", cli->out);
    put_proposals(cli, r);
    wf_print_staleness(&cli->printer, response);
    if (r->n_proposals > 0)
        wf_cli_hint(cli, "to see what a change would do, add --dry-run", NULL);
    return WF_CLI_EXIT_OK;
}

void wf_cli_put_incident_proposals(struct wf_cli *cli, const char *incident_id)
{
    Wf__GetDependenciesRequest q = WF__GET_DEPENDENCIES_REQUEST__INIT;
    ProtobufCMessage *found = NULL;

    q.incident_id = incident_id;
    (void)wf_cli_look(cli, "/watchfire.v1.ServiceService/GetDependencies", &q.base, &found, NULL);
    if (found)
        put_proposals(cli, (const Wf__GetDependenciesResponse *)found);
    protobuf_c_message_free_unpacked(found, NULL);
}
