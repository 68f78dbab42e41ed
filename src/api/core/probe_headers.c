// SPDX-License-Identifier: Apache-2.0
#include "api/core/probe_headers.h"

#include "api/core/context.h"
#include "base/version.h"
#include "domain/pager/secret_header.h"
#include "inbound/probe/credentials.h"
#include "proto/arena.h"
#include "watchfire/v1/config.pb-c.h"

// Without memory, a header stays plain until the leader encrypts it.
static void encrypt_headers(struct wf_api *api, struct wf_arena *out, Wf__Probe *p)
{
    struct wf_arena a;
    if (!p || p->n_headers > WF_PROBE_HEADERS_MAX || !wf_probe_has_header(p, WF_HEADER_IS_PLAIN) ||
        !wf_arena_try_sure(&a))
        return;
    for (size_t i = 0; i < p->n_headers; i++) {
        const char *line = wf_probe_header_encrypt(api->o.pager_key, &a, p->name, p->headers[i]);
        if (line != p->headers[i] && (line = wf_arena_text(out, line)))
            p->headers[i] = line;
    }
    wf_arena_free(&a);
}

void wf_encrypt_probe_headers(struct wf_api *api, ProtobufCMessage *request, struct wf_arena *arena)
{
    if (api->o.port->board->schema < WF_SCHEMA_10)
        return;
    if (request->descriptor == &wf__create_probe_request__descriptor)
        encrypt_headers(api, arena, ((Wf__CreateProbeRequest *)request)->probe);
    if (request->descriptor == &wf__update_probe_request__descriptor)
        encrypt_headers(api, arena, ((Wf__UpdateProbeRequest *)request)->probe);
    if (request->descriptor != &wf__stage_changes_request__descriptor)
        return;
    const Wf__StageChangesRequest *r = (const void *)request;
    for (size_t i = 0; i < r->n_changes; i++) {
        const Wf__ConfigChanged *c = r->changes[i]->config;
        if (c && c->thing_case == WF__CONFIG_CHANGED__THING_PROBE)
            encrypt_headers(api, arena, c->probe);
    }
}
