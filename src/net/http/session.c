// SPDX-License-Identifier: Apache-2.0
#include "net/http/session.h"

#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits/api.h"
#include "net/http/h2_internal.h"

void wf_http_shared_init(struct wf_http_shared *shared, const struct wf_http_handler *handler,
                         struct wf_metrics *m)
{
    static const char *const versions[] = {"1.0", "1.1", "2"};
    *shared =
        (struct wf_http_shared){.handler = handler, .responses = {.max = WF_RESPONSE_BYTES_MAX}};
    shared->times = (struct wf_http_times){.request_head = WF_REQUEST_HEAD_MS,
                                           .request_body = WF_REQUEST_BODY_MS,
                                           .h1_idle = WF_H1_IDLE_MS,
                                           .h2_idle = WF_IDLE_MS,
                                           .keepalive = WF_KEEPALIVE_MS,
                                           .keepalive_wait = WF_KEEPALIVE_WAIT_MS,
                                           .max_age = WF_CONNECTION_AGE_MS,
                                           .grace = WF_CONNECTION_GRACE_MS};
    for (int i = 0; i < 3; i++)
        wf_http_version_metrics_init(&shared->version[i], m, versions[i]);
    wf_http_metrics_init(&shared->metric, m, NULL);
}

void wf_http_shared_free(struct wf_http_shared *shared)
{
    WF_ASSERT(shared->responses.used == 0);
    wf_h2_free_spares(shared);
}

void wf_http_session_init(struct wf_http_session *s, const struct wf_http_session_ops *ops,
                          struct wf_http_shared *shared, const struct wf_transport *t)
{
    s->ops = ops;
    s->shared = shared;
    s->transport = *t;
    if (!s->transport.holdings)
        s->transport.holdings = &s->own;
    s->born = s->last_read = s->drained_at = s->stuck_at = wf_http_now(s);
    s->max_age = shared->times.max_age;
}

uint64_t wf_http_now(const struct wf_http_session *s)
{
    return s->transport.ops->now_ms(s->transport.ctx);
}

bool wf_http_session_old(struct wf_http_session *s, uint64_t now)
{
    unsigned grace = s->shared->times.grace;
    if (!s->draining) {
        s->drained_at = now;
        const struct wf_identity *peer = s->transport.peer;
        return (s->max_age > 0 && now - s->born >= s->max_age) ||
               (peer && peer->kind == WF_ID_REVOKED);
    }
    if (grace > 0 && now - s->drained_at >= grace)
        wf_http_session_close(s, false);
    return false;
}

void wf_http_session_close(struct wf_http_session *s, bool graceful)
{
    if (s->closing)
        return;
    s->closing = true;
    s->transport.ops->close(s->transport.ctx, graceful);
}

static void set_unread(struct wf_http_session *s, size_t bytes)
{
    struct wf_holdings *h = s->transport.holdings;
    h->response_bytes = h->response_bytes - s->unread + bytes;
    wf_budget_count(&s->shared->responses, &h->response_counted, h->response_bytes);
    s->unread = bytes;
}

void wf_http_count_unread(struct wf_http_session *s, size_t bytes)
{
    if (!s->closing)
        set_unread(s, bytes + s->transport.ops->held(s->transport.ctx));
}

bool wf_http_has_room(const struct wf_http_session *s)
{
    return s->unread <= WF_RESPONSE_QUEUE_LOW ||
           wf_budget_room_for_address(&s->shared->responses, s->transport.holdings->response_bytes,
                                      0);
}

bool wf_http_may_ask(struct wf_http_session *s)
{
    if (wf_http_has_room(s))
        return true;
    wf_metric_add(s->shared->metric.abusive, 1);
    wf_http_session_close(s, false);
    return false;
}

void wf_http_forget_unread(struct wf_http_session *s)
{
    set_unread(s, 0);
    if (s->secondary)
        wf_budget_move(s->secondary, &s->transport.holdings->secondary_connections, 1, 0);
    s->secondary = NULL;
}

bool wf_http_is_stuck(struct wf_http_session *s, uint64_t now)
{
    const struct wf_http_times *times = &s->shared->times;
    size_t queued = s->transport.ops->queued(s->transport.ctx);
    if (queued == 0 || queued != s->stuck_queue) {
        s->stuck_queue = queued;
        s->stuck_at = now;
    }
    return now - s->stuck_at >= (uint64_t)times->keepalive + times->keepalive_wait;
}
