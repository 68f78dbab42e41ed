// SPDX-License-Identifier: Apache-2.0
// GetProbe adds this node's statistics. SetProbeCredentials encrypts before anything is logged.
#include "state/probes/probe.h"

#include "api/core/context.h"
#include "api/core/read.h"
#include "api/services/rules.h"
#include "base/telemetry/log.h"
#include "inbound/probe/glance.h"
#include "inbound/probe/history.h"
#include "inbound/probe/credentials.h"
#include "api/core/write.h"
#include "proto/wire.h"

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

void wf_get_probe(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                  const Wf__ReadInfo *info)
{
    const Wf__GetProbeRequest *q = (const void *)wf_call_request(call);
    Wf__ReadInfo now = *info;
    struct wf_err err;
    (void)who;
    int rc = wf_read_query(api, &q->base, &now, &err);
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
