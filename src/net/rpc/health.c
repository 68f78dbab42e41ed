// SPDX-License-Identifier: Apache-2.0
#include "net/rpc/health.h"

#include <sys/queue.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits/api.h"
#include "grpc/health/v1/health.pb-c.h"

enum { NAME = 128 };
enum {
    SERVING = GRPC__HEALTH__V1__HEALTH_CHECK_RESPONSE__SERVING_STATUS__SERVING,
    NOT_SERVING = GRPC__HEALTH__V1__HEALTH_CHECK_RESPONSE__SERVING_STATUS__NOT_SERVING,
    UNKNOWN = GRPC__HEALTH__V1__HEALTH_CHECK_RESPONSE__SERVING_STATUS__SERVICE_UNKNOWN,
};

struct watcher {
    LIST_ENTRY(watcher) others;
    struct wf_holdings *holdings; // of the client's address
    struct wf_health_service *health;
    struct wf_call *call;
    int sent; // the last status sent; -1 at first
    char service[NAME];
};

struct service {
    char name[NAME];
    bool serving;
};

struct wf_health_service {
    struct service services[WF_HEALTH_SERVICES_MAX];
    size_t n;
    bool draining;
    LIST_HEAD(, watcher) watchers;
    struct wf_budget watches;
};

struct wf_health_service *wf_health_new(void)
{
    struct wf_health_service *h = calloc(1, sizeof *h);

    if (!h)
        return NULL;
    h->watches.max = WF_SUBSCRIBERS_MAX;
    wf_health_set(h, "", true);
    return h;
}

void wf_health_free(struct wf_health_service *h)
{
    if (!h)
        return;
    WF_ASSERT(LIST_EMPTY(&h->watchers) && h->watches.used == 0);
    free(h);
}

static struct service *find(struct wf_health_service *h, const char *name)
{
    for (size_t i = 0; i < h->n; i++)
        if (strcmp(h->services[i].name, name) == 0)
            return &h->services[i];
    return NULL;
}

static int status_of(struct wf_health_service *h, const char *name)
{
    const struct service *s = find(h, name);

    if (!s)
        return UNKNOWN;
    return s->serving && !h->draining ? SERVING : NOT_SERVING;
}

static void init_response(Grpc__Health__V1__HealthCheckResponse *r, int status)
{
    grpc__health__v1__health_check_response__init(r);
    r->status = (Grpc__Health__V1__HealthCheckResponse__ServingStatus)status;
}

// Sends the status if it has changed. A slow reader gets the newest one once there is room.
static void tell(struct watcher *w)
{
    Grpc__Health__V1__HealthCheckResponse r;
    int status = status_of(w->health, w->service);

    if (status == w->sent)
        return;
    init_response(&r, status);
    if (wf_call_send(w->call, &r.base))
        w->sent = status;
}

static void tell_all(struct wf_health_service *h)
{
    struct watcher *next;

    for (struct watcher *w = LIST_FIRST(&h->watchers); w; w = next) {
        next = LIST_NEXT(w, others);
        tell(w);
    }
}

void wf_health_set(struct wf_health_service *h, const char *service, bool serving)
{
    struct service *s = find(h, service);

    // Longer names in watches are cut to NAME - 1 bytes. Names here are shorter, so a cut name
    // matches none.
    if (!s && (h->n == WF_HEALTH_SERVICES_MAX || strlen(service) >= NAME - 1))
        return;
    if (!s) {
        s = &h->services[h->n++];
        snprintf(s->name, sizeof s->name, "%s", service);
    }
    s->serving = serving;
    tell_all(h);
}

void wf_health_drain(struct wf_health_service *h)
{
    h->draining = true;
    tell_all(h);
}

// --- calls --------------------------------------------------------------------------------------

static void on_writable(struct wf_call *call, void *user)
{
    (void)call;
    tell(user);
}

static void on_drain(struct wf_call *call, void *user)
{
    (void)user;
    wf_call_refuse(call, WF_UNAVAILABLE, WF_WHY_NONE, "this connection is closing: watch again");
}

static void on_over(struct wf_call *call, void *user)
{
    struct watcher *w = user;

    WF_ASSERT(w->call == call);
    LIST_REMOVE(w, others);
    wf_budget_move(&w->health->watches, &w->holdings->health_watches, 1, 0);
}

static void watch(struct wf_health_service *h, struct wf_call *call, const char *service)
{
    struct wf_holdings *holdings = wf_call_holdings(call);
    bool room = wf_budget_room_for_address(&h->watches, holdings->health_watches, 1);
    struct watcher *w = room ? calloc(1, sizeof *w) : NULL;

    if (!w) {
        wf_call_refuse(call, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY_WATCHES,
                       "your address has reached its share of watch streams: use Check instead");
        return;
    }
    w->health = h;
    w->holdings = holdings;
    w->call = call;
    w->sent = -1;
    snprintf(w->service, sizeof w->service, "%s", service);
    LIST_INSERT_HEAD(&h->watchers, w, others);
    wf_budget_move(&h->watches, &w->holdings->health_watches, 0, 1);
    wf_call_set_user(call, w, on_over, free);
    wf_call_on_writable(call, on_writable);
    tell(w);
    if (!wf_call_over(call))
        wf_call_on_drain(call, on_drain);
}

static void check(struct wf_health_service *h, struct wf_call *call, const char *service)
{
    Grpc__Health__V1__HealthCheckResponse r;
    int status = status_of(h, service);

    if (status == UNKNOWN) {
        wf_call_refuse(call, WF_NOT_FOUND, WF_WHY_NONE, "no service \"%.100s\" here", service);
        return;
    }
    init_response(&r, status);
    wf_call_reply(call, &r.base);
}

void wf_health_call(void *ctx, struct wf_call *call)
{
    const Grpc__Health__V1__HealthCheckRequest *request = (const void *)wf_call_request(call);

    if (wf_call_method(call)->server_streaming)
        watch(ctx, call, request->service);
    else
        check(ctx, call, request->service);
}
