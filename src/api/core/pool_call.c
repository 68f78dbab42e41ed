// SPDX-License-Identifier: Apache-2.0
#include "api/core/pool_call.h"

#include <glib.h>
#include <stdlib.h>

#include "api/core/context.h"
#include "net/rpc/frame.h"

static void on_over(struct wf_call *call, void *user)
{
    struct wf_pool_call *c = user;
    if (wf_pool_cancel(&c->job))
        wf_call_unref(call);
}

bool wf_pool_call_submit(struct wf_api *api, enum wf_pool_kind kind, struct wf_pool_call *c,
                         struct wf_call *call, const struct wf_principal *who,
                         const Wf__ReadInfo *info)
{
    bool few = wf_pool_is_slow(kind);
    // The request stays in memory while it waits.
    size_t places = 1 + wf_call_memory(call) / (few ? 2 * WF_MESSAGE_MAX : WF_CALL_COST);
    if (c) {
        c->api = api;
        c->call = call;
        c->access = api->judged;
        wf_read_info_keep(&c->info, info);
        wf_buf_init(&c->response, WF_RESPONSE_MAX + WF_FRAME_HEAD);
    }
    if (c && wf_pool_submit(api->pools[kind], &c->job, g_str_hash(who->share), places)) {
        wf_call_set_user(wf_call_ref(call), c, on_over, free);
        return true;
    }
    free(c);
    wf_metric_add(api->m.queue_full, 1);
    wf_call_refuse(
        call, WF_RESOURCE_EXHAUSTED, WF_WHY_QUEUE_FULL,
        "%s has reached its share of waiting %s on this server: try again when they finish",
        who->name,
        kind == WF_POOL_REPORTS    ? "reports"
        : kind == WF_POOL_FILES    ? "files"
        : kind == WF_POOL_PREVIEWS ? "dry runs"
        : kind == WF_POOL_LISTS    ? "reads"
                                   : "searches");
    return false;
}

bool wf_pool_call_check(struct wf_pool_call *c)
{
    struct wf_api *api = c->api;
    struct wf_err err;
    if (wf_call_over(c->call))
        return false;
    if (wf_api_fenced(api, &err) ||
        (c->access != api->o.port->board->access && !wf_api_may_still(api, c->call, &err)))
        wf_api_fail(api, c->call, &err);
    else if (c->job.rc != WF_OK)
        wf_api_fail(api, c->call, &c->job.err);
    return !wf_call_over(c->call);
}

void wf_pool_call_done(struct wf_pool_job *job)
{
    struct wf_pool_call *c = (struct wf_pool_call *)job;
    if (wf_pool_call_check(c))
        wf_call_reply_encoded(c->call, &c->response);
    wf_buf_free(&c->response);
    wf_call_unref(c->call);
}
