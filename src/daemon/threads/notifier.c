// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/notifier.h"

#include <errno.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "cluster/port/time_zones.h"

static void turn(void *ctx)
{
    struct wf_notifier *n = ctx;
    // Reading a zone takes milliseconds, and a message about shifts has many times.
    wf_zones_keep();
    if (!n->drained)
        wf_sender_turn(n->sender);
    wf_zones_release();
    if (n->drain_until && !n->drained &&
        (wf_sender_idle(n->sender) || uv_now(&n->thread.loop) > n->drain_until)) {
        n->drained = true;
        wf_thread_done(&n->thread);
    }
}

static bool close_sender(void *ctx)
{
    struct wf_notifier *n = ctx;
    wf_sender_close(n->sender);
    n->sender = NULL;
    return true;
}

static void beat(void *ctx)
{
    struct wf_notifier *n = ctx;
    if (!n->drained)
        wf_sender_beat(n->sender);
    if (n->sounder)
        wf_sounder_beat(n->sounder);
    wf_beacon_beat(n->beacon);
}

static void step(void *ctx, enum wf_ending step)
{
    struct wf_notifier *n = ctx;
    if (n->sounder) {
        wf_sounder_close(n->sounder);
        wf_beacon_close(n->beacon);
        n->sounder = NULL;
        n->beacon = NULL;
    }
    if (step == WF_STEP_YIELD) {
        wf_thread_done(&n->thread);
    } else if (step == WF_STEP_DRAIN) {
        n->drain_until = uv_now(&n->thread.loop) + WF_DRAIN_MS;
        wf_sender_drain(n->sender);
    } else {
        n->drained = true;
    }
}

static uint64_t idle_until(void *ctx)
{
    struct wf_notifier *n = ctx;
    if (wf_sender_needs_beats(n->sender))
        return 0;
    return MIN(wf_sounder_due(n->sounder), wf_beacon_due(n->beacon));
}

static const struct wf_thread_work work = {.name = "notify",
                                           .dispensable = true,
                                           .turn = turn,
                                           .beat = beat,
                                           .idle_until = idle_until,
                                           .step = step,
                                           .close = close_sender};

// A file that cannot be read would fail every provider, also those that do not need it.
static const char *readable_ca(const char *path)
{
    if (!path || access(path, R_OK) == 0)
        return path;
    wf_log(WF_LOG_ERROR, "pager.provider_ca cannot be read, and is left out", "path", path, "why",
           strerror(errno), NULL);
    return NULL;
}

int wf_notifier_open(struct wf_notifier *n, const struct wf_config *config, struct wf_hub *hub,
                     const struct wf_state *state, const struct wf_pager_key *key,
                     struct wf_metrics *metrics, struct wf_err *err)
{
    int rc = wf_thread_open_port(&n->thread, &work, n, hub, state, err);
    if (rc != WF_OK)
        return rc;
    struct wf_sender_options o = {.loop = &n->thread.loop,
                                  .port = &n->thread.port,
                                  .reader = n->thread.reader,
                                  .metrics = metrics,
                                  .node = config->node.name,
                                  .key = key,
                                  .programs = config->pager.programs,
                                  .ca = readable_ca(config->pager.provider_ca)};
    if (!(n->sender = wf_sender_new(&o)) ||
        !(n->sounder = wf_sounder_new(&o, config->pager.provider_probe_seconds)) ||
        !(n->beacon = wf_beacon_new(&o, config->node.region, config->pager.heartbeat_seconds)))
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    n->thread.port.sends_pages = true;
    return WF_OK;
}
