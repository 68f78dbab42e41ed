// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/optional_listener.h"

#include <glib.h>

#include "base/limits/api.h"
#include "base/telemetry/log.h"

enum { FAILURES_PER_LOG_LINE = 60 };

struct former {
    struct wf_optional_listener *owner;
    struct wf_listener *listener;
};

static void on_closed(void *ctx)
{
    struct wf_optional_listener *l = ((struct former *)ctx)->owner;
    g_free(ctx);
    l->draining--;
    l->closed(l->ctx);
}

static void on_drained(void *ctx)
{
    wf_listener_close(((struct former *)ctx)->listener, on_closed, ctx);
}

void wf_optional_listener_stop(struct wf_optional_listener *l)
{
    l->address = NULL;
    l->failures = 0;
    if (!l->listener)
        return;
    struct former *former = g_new(struct former, 1);
    *former = (struct former){l, g_steal_pointer(&l->listener)};
    l->draining++;
    wf_listener_drain(former->listener, WF_DRAIN_MS, on_drained, former);
}

int wf_optional_listener_open(struct wf_optional_listener *l, uv_loop_t *loop, struct wf_tls *tls,
                              const struct wf_listener_options *o, struct wf_err *err)
{
    if (g_strcmp0(l->address, o->address) != 0)
        wf_optional_listener_stop(l);
    l->address = o->address;
    if (l->listener)
        return WF_OK;
    int rc = wf_listener_open(&l->listener, loop, tls, o, err);
    if (l->logs && rc == WF_OK)
        wf_log(WF_LOG_INFO, "listener opened", "setting", l->setting, "at", l->address, NULL);
    else if (l->logs && l->failures++ % FAILURES_PER_LOG_LINE == 0)
        wf_log(WF_LOG_ERROR, "cannot open a listener", "setting", l->setting, "why", err->msg,
               NULL);
    return rc;
}
