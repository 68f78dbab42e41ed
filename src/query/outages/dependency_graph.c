// SPDX-License-Identifier: Apache-2.0
#include "query/outages/dependency_graph.h"

#include <string.h>

#include "domain/pager/waiting.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/outages/cause_tables.h"
#include "state/outages/dependencies.h"
#include "state/alerts/alert_scan.h"
#include "query/outages/dependency_proposals.h"

enum { NODES_MAX = 200 };
_Static_assert(NODES_MAX > 1 + WF_DEPENDS_ALL_MAX, "all dependencies fit");

static bool has_node(const Wf__GetDependenciesResponse *graph, const char *service)
{
    for (size_t i = 0; i < graph->n_services; i++)
        if (strcmp(graph->services[i]->service, service) == 0)
            return true;
    return false;
}

static void add_node(struct wf_state_reader *r, Wf__GetDependenciesResponse *graph,
                     const Wf__Service *service, int32_t distance)
{
    Wf__DependencyNode *node = wf_arena_message(&r->arena, &wf__dependency_node__descriptor);

    node->service = service->name;
    node->display_name = service->display_name;
    node->depends_on = service->depends_on;
    node->n_depends_on = service->n_depends_on;
    node->distance = distance;
    graph->services[graph->n_services++] = node;
}

// Adds the service itself, and then what it depends on.
static void add_dependencies(struct wf_state_reader *r, Wf__GetDependenciesResponse *graph,
                             const Wf__Service *service)
{
    int32_t distance[1 + WF_DEPENDS_ALL_MAX] = {0};
    struct wf_dependencies d;

    wf_dependencies_of(r->db, &r->arena, service, &d);
    for (size_t i = 0; i < d.n; i++) {
        distance[i] = i == 0 ? 0 : distance[d.by[i]] + 1;
        if (d.service[i])
            add_node(r, graph, d.service[i], distance[i]);
    }
}

static void add_direct_dependents(struct wf_state_reader *r, Wf__GetDependenciesResponse *graph,
                                  const Wf__DependencyNode *of)
{
    sqlite3_stmt *q = wf_db_query(
        r->db, "SELECT thing FROM named WHERE user = 'service/' || ? AND kind = ? ORDER BY thing",
        "si", of->service, (int64_t)WF__CONFIG_CHANGED__THING_SERVICE);

    while (!graph->incomplete && wf_db_next(r->db, q)) {
        const char *name = wf_db_text(q, 0);
        const Wf__Service *service =
            has_node(graph, name) ? NULL
                                  : (void *)wf_thing_find(r->db, &r->arena, &wf_kind_service, name);
        graph->incomplete = service && graph->n_services == NODES_MAX;
        if (service && !graph->incomplete)
            add_node(r, graph, service, of->distance - 1);
    }
    wf_db_done(q);
}

// A dependent may also depend on services that are not in the graph.
static void drop_outer_edges(const Wf__GetDependenciesResponse *graph, Wf__DependencyNode *node)
{
    size_t kept = 0;

    for (size_t i = 0; i < node->n_depends_on; i++)
        if (has_node(graph, node->depends_on[i]))
            node->depends_on[kept++] = node->depends_on[i];
    node->n_depends_on = kept;
}

// Reads a few fields of each open alert without unpacking it. Tests and merged alerts do not count.
static void count_alerts(struct wf_state_reader *r, Wf__DependencyNode *node)
{
    enum { ALERT_STATE = 4, ALERT_MERGED_INTO = 30 };
    struct wf_alert_scan scan = wf_alert_scan_begin(r->db, node->service, true, INT64_MAX);
    bool has_symptoms = wf_schema_version(r->db) >= WF_SCHEMA_9;

    node->counts = wf_arena_message(&r->arena, &wf__alert_counts__descriptor);
    while (wf_alert_scan_next(r->db, &scan)) {
        if (wf_packed_alert_is_test(scan.doc) ||
            wf_packed_field(scan.doc.data, scan.doc.len, ALERT_MERGED_INTO).len > 0)
            continue;
        Wf__AlertState state =
            (Wf__AlertState)wf_packed_field(scan.doc.data, scan.doc.len, ALERT_STATE).value;
        wf_alert_counts_add(node->counts, state, wf_packed_alert_is_waiting(scan.doc, state));
        node->counts->unfiltered++;
        node->waiting += has_symptoms && wf_symptom_cause(r->db, scan.number) != 0;
    }
}

static void fill_graph(struct wf_state_reader *r, Wf__GetDependenciesResponse *graph,
                       const Wf__Service *service)
{
    graph->services = wf_reader_rows(r, NODES_MAX);
    add_dependencies(r, graph, service);
    for (size_t i = 0; i < graph->n_services && !graph->incomplete; i++)
        if (graph->services[i]->distance <= 0)
            add_direct_dependents(r, graph, graph->services[i]);
    for (size_t i = 0; i < graph->n_services; i++) {
        drop_outer_edges(graph, graph->services[i]);
        count_alerts(r, graph->services[i]);
    }
}

int wf_query_dependencies(struct wf_state_reader *r, const Wf__GetDependenciesRequest *q,
                          ProtobufCMessage **out, struct wf_err *err)
{
    Wf__GetDependenciesResponse *answer =
        wf_arena_message(&r->arena, &wf__get_dependencies_response__descriptor);
    ProtobufCMessage *service = NULL;
    uint64_t incident = 0;

    if (!*q->service == !*q->incident_id)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                              "give either a service or an incident");
    int rc = *q->service ? wf_thing_get(r, &wf_kind_service, q->service, &service, err)
                         : wf_reader_need_incident(r, q->incident_id, &incident, err);
    if (rc != WF_OK)
        return rc;
    if (service) {
        answer->n_proposals =
            wf_proposals_of_service(r->db, &r->arena, (Wf__Service *)service, &answer->proposals);
        fill_graph(r, answer, (Wf__Service *)service);
    } else {
        answer->n_proposals =
            wf_proposals_of_incident(r->db, &r->arena, incident, &answer->proposals);
    }
    *out = &answer->base;
    return WF_OK;
}
