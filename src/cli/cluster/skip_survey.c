// SPDX-License-Identifier: Apache-2.0
#include "cli/cluster/skip_survey.h"

#include <stdlib.h>
#include <string.h>

enum { ASK_MS = 5000 };

void *wf_survey_call(struct wf_skip_survey *s, const char *address, const char *method,
                     const ProtobufCMessage *request)
{
    const struct wf_client_call_options o = {
        .size = sizeof o, .timeout_ms = ASK_MS, .endpoint = address};
    const char *path = wf_arena_printf(&s->arena, "/watchfire.v1.ClusterService/%s", method);
    ProtobufCMessage *response = NULL;
    wf_client_error_clear(&s->error);
    if (wf_client_call(s->cli->client, path, request, &response, &o, &s->error) != WF_CLIENT_OK)
        return NULL;
    void *copy = wf_arena_clone(&s->arena, response);
    protobuf_c_message_free_unpacked(response, NULL);
    return copy;
}

static const Wf__GetSkipStatusResponse *ask(struct wf_skip_survey *s, const char *address)
{
    Wf__GetSkipStatusRequest request = WF__GET_SKIP_STATUS_REQUEST__INIT;
    return wf_survey_call(s, address, "GetSkipStatus", &request.base);
}

static struct wf_skip_surveyed *find_or_add(struct wf_skip_survey *s, const char *name,
                                            const char *address)
{
    for (size_t i = 0; i < s->n; i++)
        if (strcmp(s->nodes[i].name, name) == 0)
            return &s->nodes[i];
    if (s->n == WF_SURVEY_NODES_MAX)
        return NULL;
    s->nodes[s->n] = (struct wf_skip_surveyed){.name = name, .address = address};
    return &s->nodes[s->n++];
}

static void ask_member(struct wf_skip_survey *s, struct wf_skip_surveyed *node)
{
    const Wf__GetSkipStatusResponse *r = ask(s, node->address);
    if (r && strcmp(r->node, node->name) == 0)
        node->status = r;
    else if (r)
        node->problem = wf_arena_printf(&s->arena, "%s answers at its address", r->node);
    else
        node->problem = wf_arena_text(&s->arena, s->error.message);
}

static void add_members(struct wf_skip_survey *s, const Wf__GetSkipStatusResponse *r)
{
    for (size_t i = 0; r && i < r->n_members; i++)
        (void)find_or_add(s, r->members[i]->name, r->members[i]->address);
}

static bool is_listed(const struct wf_skip_survey *s, const char *name, uint64_t applied)
{
    for (size_t i = 0; i < s->n; i++) {
        const Wf__GetSkipStatusResponse *r = s->nodes[i].status;
        for (size_t k = 0; r && r->applied_index == applied && k < r->n_members; k++)
            if (strcmp(r->members[k]->name, name) == 0)
                return true;
    }
    return false;
}

static void drop_former_members(struct wf_skip_survey *s)
{
    bool keep[WF_SURVEY_NODES_MAX] = {false};
    uint64_t newest = 0;
    size_t n = 0;
    for (size_t i = 0; i < s->n; i++)
        if (s->nodes[i].status && s->nodes[i].status->applied_index > newest)
            newest = s->nodes[i].status->applied_index;
    for (size_t i = 0; i < s->n; i++)
        keep[i] = newest == 0 || is_listed(s, s->nodes[i].name, newest);
    for (size_t i = 0; i < s->n; i++)
        if (keep[i])
            s->nodes[n++] = s->nodes[i];
    s->n = n;
}

static int by_name(const void *a, const void *b)
{
    return strcmp(((const struct wf_skip_surveyed *)a)->name,
                  ((const struct wf_skip_surveyed *)b)->name);
}

// A configured endpoint may be a load balancer, so a member's own address is preferred. But a server
// behind NAT may reach itself only at the configured endpoint.
void wf_survey_run(struct wf_skip_survey *s)
{
    const struct wf_client_config *config = &s->cli->config;
    const Wf__GetSkipStatusResponse **at =
        wf_arena_calloc(&s->arena, config->n_endpoints, sizeof(void *));
    for (unsigned k = 0; k < config->n_endpoints; k++) {
        at[k] = ask(s, config->endpoints[k]);
        add_members(s, at[k]);
    }
    for (size_t i = 0; i < s->n; i++) {
        struct wf_skip_surveyed *node = &s->nodes[i];
        node->status = NULL;
        ask_member(s, node);
        for (unsigned k = 0; !node->status && k < config->n_endpoints; k++)
            if (at[k] && strcmp(at[k]->node, node->name) == 0)
                *node = (struct wf_skip_surveyed){node->name, config->endpoints[k], at[k], NULL};
        add_members(s, node->status);
    }
    drop_former_members(s);
    qsort(s->nodes, s->n, sizeof *s->nodes, by_name);
}
