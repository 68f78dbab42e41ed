// SPDX-License-Identifier: Apache-2.0
#include "notify/courier.h"

#include <pthread.h>
#include <stdlib.h>
#include <sys/queue.h>

#include "notify/flight.h"
#include "notify/transfers.h"

struct wf_trip {
    struct wf_flight flight;
    struct wf_courier *courier;
    wf_trip_fn *done;
    void *ctx;
    pthread_t thread; // unless it is HTTP
    atomic_bool back; // the thread is done
    LIST_ENTRY(wf_trip) others;
};

struct wf_courier {
    struct wf_transfers *transfers;
    const char *ca;
    uv_async_t back;
    LIST_HEAD(, wf_trip) trips;
};

static void end_trip(struct wf_trip *t, bool tell)
{
    LIST_REMOVE(t, others);
    if (t->flight.kind == WF_DISPATCH_HTTP)
        wf_transfers_remove(t->courier->transfers, t->flight.curl);
    else
        pthread_join(t->thread, NULL);
    if (tell)
        t->done(t->ctx, &t->flight.end);
    wf_flight_free(&t->flight);
    free(t);
}

static void on_landed(void *trip, CURLcode code)
{
    struct wf_trip *t = trip;
    wf_flight_land(&t->flight, code);
    end_trip(t, true);
}

// --- what blocks ---------------------------------------------------------------------------------

static void *run_aside(void *trip)
{
    struct wf_trip *t = trip;
    wf_flight_run(&t->flight);
    t->back = true;
    uv_async_send(&t->courier->back);
    return NULL;
}

static void on_back(uv_async_t *h)
{
    struct wf_courier *c = h->data;
    for (struct wf_trip *t = LIST_FIRST(&c->trips), *next; t; t = next) {
        next = LIST_NEXT(t, others);
        if (t->back)
            end_trip(t, true);
    }
}

// --- life ----------------------------------------------------------------------------------------

static bool start(struct wf_trip *t)
{
    if (t->flight.kind != WF_DISPATCH_HTTP)
        return pthread_create(&t->thread, NULL, run_aside, t) == 0;
    return wf_transfers_add(t->courier->transfers, t->flight.curl, t);
}

struct wf_trip *wf_courier_send(struct wf_courier *c, const struct wf_dispatch *e, unsigned ms,
                                wf_trip_fn *done, void *ctx)
{
    struct wf_trip *t = calloc(1, sizeof *t);
    if (!t)
        return NULL;
    t->courier = c;
    t->done = done;
    t->ctx = ctx;
    if (!wf_flight_init(&t->flight, e, ms, c->ca) || !start(t)) {
        wf_flight_free(&t->flight);
        free(t);
        return NULL;
    }
    LIST_INSERT_HEAD(&c->trips, t, others);
    return t;
}

void wf_trip_call_off(struct wf_trip *t)
{
    t->flight.called_off = true;
}

struct wf_courier *wf_courier_new(uv_loop_t *loop, const char *ca)
{
    struct wf_courier *c = calloc(1, sizeof *c);
    if (!c || !(c->transfers = wf_transfers_new(loop, on_landed))) {
        free(c);
        return NULL;
    }
    c->ca = ca;
    uv_async_init(loop, &c->back, on_back);
    c->back.data = c;
    return c;
}

static void on_closed(uv_handle_t *h)
{
    free(h->data);
}

void wf_courier_close(struct wf_courier *c)
{
    for (struct wf_trip *t = LIST_FIRST(&c->trips); t; t = LIST_NEXT(t, others))
        t->flight.aborted = true;
    for (struct wf_trip *t = LIST_FIRST(&c->trips), *next; t; t = next) {
        next = LIST_NEXT(t, others);
        end_trip(t, false);
    }
    wf_transfers_close(c->transfers);
    uv_close((uv_handle_t *)&c->back, on_closed);
}
