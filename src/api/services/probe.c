// SPDX-License-Identifier: Apache-2.0
// GetProbe adds this node's statistics. SetProbeCredentials encrypts before anything is logged.
#include <openssl/crypto.h>
#include <string.h>

#include "api/core/context.h"
#include "api/core/read.h"
#include "api/services/rules.h"
#include "base/telemetry/log.h"
#include "domain/pager/secret_header.h"
#include "inbound/probe/glance.h"
#include "inbound/probe/history.h"
#include "inbound/probe/credentials.h"
#include "api/core/write.h"
#include "proto/arena.h"
#include "proto/wire.h"
#include "state/probes/probe.h"
#include "state/probes/secret_headers.h"

enum { DAYS = 7 };

// Figures that cannot be read must not hide the verdict.
static int append_days(struct wf_api *api, const Wf__GetProbeRequest *q, struct wf_err *err)
{
    Wf__GetProbeResponse more = WF__GET_PROBE_RESPONSE__INIT;
    uint32_t days = q->days == 0 ? DAYS : q->days < WF_PROBE_DAYS ? q->days : WF_PROBE_DAYS;
    struct wf_history_query query = {.dir = api->o.data_dir,
                                     .cache = api->o.glance ? &api->o.glance->tallies : NULL,
                                     .now = wf_api_time(api),
                                     .days = days,
                                     .hours = q->hours};
    struct wf_arena a;
    int rc = wf_state_probe_made(api->reader, q->name, &query.made, err);
    if (rc != WF_OK)
        return rc;
    if (!wf_arena_try_sure(&a))
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY, "out of memory");
    if (api->o.glance)
        more.pending_failure = wf_glance_pending_failure(api->o.glance, q->name, &a);
    if (wf_history_read(&query, &a, &more, err) != WF_OK)
        wf_log(WF_LOG_WARN, "probes.db cannot be read", "why", err->msg, NULL);
    else if ((more.n_days + more.n_hours > 0 || more.pending_failure) &&
             wf_wire_pack(&api->scratch, &more.base) != WF_OK)
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "the answer is too large: ask for fewer days");
    wf_arena_free(&a);
    return rc;
}

static const char *compare_header(struct wf_api *api, struct wf_arena *a,
                                  const Wf__GetProbeRequest *q, const char *stored)
{
    const char *plain = wf_probe_header_decrypt(api->o.pager_key, a, q->name, stored);
    const char *value = WF_HEADER_HIDDEN;
    for (size_t i = 0; i < q->n_known_headers; i++) {
        const char *known = q->known_headers[i];
        if (plain && strlen(known) == strlen(plain) &&
            CRYPTO_memcmp(known, plain, strlen(plain)) == 0)
            return known;
        if (wf_headers_have_same_name(known, stored))
            value = WF_HEADER_DIFFERENT;
    }
    return wf_header_with_value(a, stored, value);
}

// Rewrites the response in the scratch buffer. See GetProbeRequest.known_headers.
static int compare_headers(struct wf_api *api, const Wf__GetProbeRequest *q,
                           const struct wf_principal *who, struct wf_err *err)
{
    struct wf_arena a;
    int rc = WF_OK;
    if (q->n_known_headers > WF_PROBE_HEADERS_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "known_headers can have at most %d headers", WF_PROBE_HEADERS_MAX);
    if (!wf_arena_try_sure(&a))
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY, "out of memory");
    Wf__GetProbeResponse *r = wf_arena_unpack(&a, &wf__get_probe_response__descriptor,
                                              api->scratch.len, api->scratch.data);
    Wf__Probe stored = r && r->probe ? *r->probe : (Wf__Probe)WF__PROBE__INIT;
    if (stored.n_headers > 0 && wf_state_probe_headers(api->reader, &a, who, &stored)) {
        for (size_t i = 0; i < stored.n_headers; i++)
            if (wf_header_form(r->probe->headers[i]) == WF_HEADER_IS_HIDDEN)
                r->probe->headers[i] = compare_header(api, &a, q, stored.headers[i]);
        wf_buf_reset(&api->scratch);
        if (wf_wire_pack(&api->scratch, &r->base) != WF_OK)
            rc = wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY, "out of memory");
    }
    wf_arena_free(&a);
    return rc;
}

void wf_get_probe(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                  const Wf__ReadInfo *info)
{
    const Wf__GetProbeRequest *q = (const void *)wf_call_request(call);
    Wf__ReadInfo now = *info;
    struct wf_err err;
    int rc = wf_read_query(api, &q->base, &now, &err);
    if (rc == WF_OK && q->n_known_headers > 0)
        rc = compare_headers(api, q, who, &err);
    if (rc == WF_OK)
        rc = append_days(api, q, &err);
    wf_read_reply(api, call, rc, &now, &err);
}

void wf_set_probe_credentials(struct wf_api *api, struct wf_call *call,
                              const struct wf_principal *who)
{
    const Wf__SetProbeCredentialsRequest *request = (const void *)wf_call_request(call);
    Wf__SetProbeCredentialsCommand command;
    struct wf_arena arena;
    struct wf_err err;
    if (!wf_api_arena(call, &arena))
        return;
    if (wf_probe_credentials_encrypt(api->o.pager_key, request, &arena, &command, &err) == WF_OK)
        wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                      &(struct wf_write_extra){.body = &command.base, .secret = true});
    else
        wf_api_fail(api, call, &err);
    wf_arena_free(&arena);
}
