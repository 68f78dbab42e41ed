// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/courier.h"

#include <openssl/crypto.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "base/work/task.h"
#include "delivery/notify/access_tokens.h"
#include "delivery/notify/flight.h"
#include "delivery/notify/resolver.h"
#include "delivery/notify/transfers.h"

struct wf_trip {
    struct wf_flight flight;
    struct wf_courier *courier;
    wf_trip_fn *done;
    void *ctx;
    struct wf_work work;
    struct wf_lookup *lookup;
    const char *url;                // set only while the trip waits for an access token
    struct wf_oauth_secret *secret; // with which it has asked for that token, or NULL
    struct wf_task task;            // unless it is HTTP
    bool cached_token;              // it logs in with an earlier trip's access token
    uint8_t token_id[WF_HASH_SIZE];
    atomic_bool back; // the thread is done
    LIST_ENTRY(wf_trip) others;
};

struct wf_courier {
    struct wf_transfers *transfers;
    const char *ca;
    uv_async_t back;
    uv_timer_t tick; // runs while an ordered trip belongs to the loop's thread
    struct wf_access_tokens tokens;
    LIST_HEAD(, wf_trip) trips;
};

static void report(struct wf_trip *t)
{
    struct wf_flight *f = &t->flight;
    WF_WORKING_ON(&t->work);
    if (f->oauth && f->login_refused)
        wf_access_tokens_drop(&t->courier->tokens, t->token_id);
    if (t->cached_token && f->login_refused) // the next attempt gets a new one
        f->end.failure = "the mail server no longer accepts the OAuth2 access token";
    f->end.timed_out =
        f->end.failure && (wf_clock_mono_ns() - f->began) / 1000000 >= WF_PROVIDER_CONNECT_MS / 2;
    t->done(t->ctx, &f->end);
}

static void end_trip(struct wf_trip *t, bool tell)
{
    LIST_REMOVE(t, others);
    if (t->flight.kind == WF_DISPATCH_HTTP)
        wf_transfers_remove(t->courier->transfers, t->flight.curl);
    wf_task_join(&t->task);
    if (tell)
        report(t);
    wf_flight_free(&t->flight);
    wf_lookup_close(t->lookup);
    OPENSSL_clear_free(t->secret, sizeof *t->secret);
    free(t);
}

static void on_landed(void *trip, CURLcode code)
{
    struct wf_trip *t = trip;
    wf_flight_land(&t->flight, code);
    end_trip(t, true);
}

// --- what blocks ---------------------------------------------------------------------------------

static void run_aside(void *trip)
{
    struct wf_trip *t = trip;
    wf_flight_run(&t->flight);
    t->back = true;
    uv_async_send(&t->courier->back);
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

static void on_tick(uv_timer_t *h)
{
    struct wf_courier *c = h->data;
    bool needed = false;
    for (struct wf_trip *t = LIST_FIRST(&c->trips); t; t = LIST_NEXT(t, others))
        if (t->flight.ordered && !t->task.joinable) {
            wf_flight_tick(&t->flight);
            needed = true;
        }
    if (!needed)
        uv_timer_stop(h);
}

// Ends a trip that has not started, in a later turn of the loop.
static void fail_later(struct wf_trip *t, const char *failure)
{
    t->flight.end.failure = failure;
    t->back = true;
    uv_async_send(&t->courier->back);
}

static bool start(struct wf_trip *t)
{
    if (t->flight.kind == WF_DISPATCH_HTTP)
        return wf_transfers_add(t->courier->transfers, t->flight.curl, t);
    return wf_task_start(&t->task, &t->work, WF_HANG_THREAD, run_aside, t) == 0;
}

static void on_resolved(void *trip, struct curl_slist *addresses)
{
    struct wf_trip *t = trip;
    long left_ms = ((int64_t)t->flight.deadline - (int64_t)wf_clock_mono_ns()) / 1000000;
    curl_easy_setopt(t->flight.curl, CURLOPT_RESOLVE, addresses);
    curl_easy_setopt(t->flight.curl, CURLOPT_TIMEOUT_MS, left_ms > 0 ? left_ms : 1);
    if (!start(t))
        fail_later(t, "the node is out of memory, or of threads");
}

static bool resolve_and_start(struct wf_trip *t, const char *url)
{
    t->lookup = wf_lookup_start(t->courier->back.loop, url, on_resolved, t);
    return t->lookup || start(t);
}

static const char *token_of(const struct wf_trip *t)
{
    return wf_access_tokens_get(&t->courier->tokens, t->token_id, uv_now(t->courier->back.loop));
}

static struct wf_trip *waiting_for(struct wf_courier *c, const uint8_t token_id[WF_HASH_SIZE])
{
    struct wf_trip *t = LIST_FIRST(&c->trips);
    while (t && !(t->url && memcmp(t->token_id, token_id, WF_HASH_SIZE) == 0))
        t = LIST_NEXT(t, others);
    return t;
}

static void on_token(void *trip, const struct wf_dispatch_end *end)
{
    const struct wf_trip *asker = trip;
    struct wf_courier *c = asker->courier;
    const char *failure =
        wf_access_tokens_put(&c->tokens, asker->token_id, asker->secret, end, uv_now(c->back.loop));
    for (struct wf_trip *t; (t = waiting_for(c, asker->token_id)); t->url = NULL) {
        if (failure)
            fail_later(t, failure);
        else if (!wf_flight_set_token(&t->flight, token_of(t)) || !resolve_and_start(t, t->url))
            fail_later(t, "the node is out of memory, or of threads");
    }
}

// Unless the access token is cached, a trip of its own fetches it first. Mails share that trip, because
// a refresh token may work only once.
static bool start_with_token(struct wf_trip *t, const struct wf_dispatch *e)
{
    const struct wf_dispatch request = {.url = e->token_url, .body = e->token_form};
    wf_access_token_id(e, t->token_id);
    t->cached_token = token_of(t) != NULL;
    if (t->cached_token)
        return wf_flight_set_token(&t->flight, token_of(t)) && resolve_and_start(t, e->url);
    t->url = wf_arena_text(&t->flight.arena, e->url);
    if (!t->url || waiting_for(t->courier, t->token_id))
        return t->url != NULL;
    t->secret = OPENSSL_memdup(e->token_secret, sizeof *t->secret);
    return t->secret && wf_courier_send(t->courier, &request, WF_ATTEMPT_MS - WF_OUTCOME_MS,
                                        on_token, t) != NULL;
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
    t->work = wf_work_current();
    // The caller has decided to send in this turn of the loop, and may have been frozen since.
    t->flight.active_at = uv_now(c->back.loop) * 1000000;
    if (e->ordered && !uv_is_active((uv_handle_t *)&c->tick))
        uv_timer_start(&c->tick, on_tick, 1000, 1000);
    if (!wf_flight_init(&t->flight, e, ms, c->ca) ||
        !(e->token_url ? start_with_token(t, e) : resolve_and_start(t, e->url))) {
        wf_flight_free(&t->flight);
        OPENSSL_clear_free(t->secret, sizeof *t->secret);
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
    uv_timer_init(loop, &c->tick);
    c->back.data = c->tick.data = c;
    return c;
}

static void on_closed(uv_handle_t *h)
{
    free(h->data);
}

static void on_tick_closed(uv_handle_t *h)
{
    struct wf_courier *c = h->data;
    uv_close((uv_handle_t *)&c->back, on_closed);
}

void wf_courier_close(struct wf_courier *c)
{
    for (struct wf_trip *t = LIST_FIRST(&c->trips); t; t = LIST_NEXT(t, others))
        t->flight.aborted = true;
    for (struct wf_trip *t = LIST_FIRST(&c->trips), *next; t; t = next) {
        next = LIST_NEXT(t, others);
        end_trip(t, false);
    }
    wf_access_tokens_drop(&c->tokens, NULL);
    wf_transfers_close(c->transfers);
    uv_close((uv_handle_t *)&c->tick, on_tick_closed);
}
