// SPDX-License-Identifier: Apache-2.0
#include "notify/courier.h"

#include <pthread.h>
#include <stdlib.h>
#include <sys/queue.h>

#include "notify/flight.h"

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
    CURLM *multi;
    const char *ca;
    uv_timer_t timer;
    uv_async_t back;
    LIST_HEAD(, wf_trip) trips;
};

static void end_trip(struct wf_trip *t, bool tell)
{
    LIST_REMOVE(t, others);
    if (t->flight.kind == WF_DISPATCH_HTTP)
        curl_multi_remove_handle(t->courier->multi, t->flight.curl);
    else
        pthread_join(t->thread, NULL);
    if (tell)
        t->done(t->ctx, &t->flight.end);
    wf_flight_free(&t->flight);
    free(t);
}

// --- libcurl on the loop -------------------------------------------------------------------------

static void act(struct wf_courier *c, curl_socket_t fd, int events)
{
    int n;
    curl_multi_socket_action(c->multi, fd, events, &n);
    for (CURLMsg *m; (m = curl_multi_info_read(c->multi, &n));) {
        char *trip = NULL;
        curl_easy_getinfo(m->easy_handle, CURLINFO_PRIVATE, &trip);
        struct wf_trip *t = (void *)trip;
        wf_flight_land(&t->flight, m->data.result);
        end_trip(t, true);
    }
}

static void on_ready(uv_poll_t *p, int status, int events)
{
    int fd = -1;
    uv_fileno((uv_handle_t *)p, &fd);
    if (status < 0)
        events = UV_READABLE | UV_WRITABLE; // libcurl reads what has come, and meets the error
    act(p->data, fd,
        (events & UV_READABLE ? CURL_CSELECT_IN : 0) |
            (events & UV_WRITABLE ? CURL_CSELECT_OUT : 0));
}

static void free_handle(uv_handle_t *h)
{
    free(h);
}

// A socket that cannot be watched runs into its request's time-out. An error would end all requests.
static int watch_socket(CURL *curl, curl_socket_t fd, int what, void *courier, void *poll)
{
    struct wf_courier *c = courier;
    uv_poll_t *p = poll;
    (void)curl;
    if (what == CURL_POLL_REMOVE) {
        if (p)
            uv_close(poll, free_handle);
        return 0;
    }
    if (!p && (!(p = malloc(sizeof *p)) || uv_poll_init_socket(c->timer.loop, p, fd) != 0)) {
        free(p);
        return 0;
    }
    p->data = c;
    curl_multi_assign(c->multi, fd, p);
    uv_poll_start(
        p, (what & CURL_POLL_IN ? UV_READABLE : 0) | (what & CURL_POLL_OUT ? UV_WRITABLE : 0),
        on_ready);
    return 0;
}

static int set_timer(CURLM *multi, long ms, void *courier);

// The loop's clock is coarser than libcurl's, which does not ask again for a timer that came early.
static void on_timer(uv_timer_t *t)
{
    struct wf_courier *c = t->data;
    long ms = -1;
    act(c, CURL_SOCKET_TIMEOUT, 0);
    curl_multi_timeout(c->multi, &ms);
    if (!uv_is_active((uv_handle_t *)t))
        set_timer(c->multi, ms == 0 ? 1 : ms, c);
}

static int set_timer(CURLM *multi, long ms, void *courier)
{
    struct wf_courier *c = courier;
    (void)multi;
    if (ms < 0)
        uv_timer_stop(&c->timer);
    else
        uv_timer_start(&c->timer, on_timer, (uint64_t)ms, 0);
    return 0;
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
    curl_easy_setopt(t->flight.curl, CURLOPT_PRIVATE, t);
    return curl_multi_add_handle(t->courier->multi, t->flight.curl) == CURLM_OK;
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
    if (!c || curl_global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK ||
        !(c->multi = curl_multi_init())) {
        free(c);
        return NULL;
    }
    c->ca = ca;
    uv_timer_init(loop, &c->timer);
    uv_async_init(loop, &c->back, on_back);
    c->timer.data = c->back.data = c;
    curl_multi_setopt(c->multi, CURLMOPT_SOCKETFUNCTION, watch_socket);
    curl_multi_setopt(c->multi, CURLMOPT_SOCKETDATA, c);
    curl_multi_setopt(c->multi, CURLMOPT_TIMERFUNCTION, set_timer);
    curl_multi_setopt(c->multi, CURLMOPT_TIMERDATA, c);
    return c;
}

static void on_closed(uv_handle_t *h)
{
    struct wf_courier *c = h->data;
    if (h == (uv_handle_t *)&c->back)
        uv_close((uv_handle_t *)&c->timer, on_closed);
    else
        free(c);
}

void wf_courier_close(struct wf_courier *c)
{
    for (struct wf_trip *t = LIST_FIRST(&c->trips); t; t = LIST_NEXT(t, others))
        t->flight.aborted = true;
    for (struct wf_trip *t = LIST_FIRST(&c->trips), *next; t; t = next) {
        next = LIST_NEXT(t, others);
        end_trip(t, false);
    }
    curl_multi_cleanup(c->multi);
    curl_global_cleanup();
    uv_timer_stop(&c->timer);
    uv_close((uv_handle_t *)&c->back, on_closed);
}
