// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/courier.h"

#include <openssl/crypto.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "base/work/task.h"
#include "delivery/notify/access_tokens.h"
#include "delivery/notify/conversations.h"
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
    const char *conversation, *conversation_path; // as in the dispatch
    const char *conversations_url;
    char conversation_key[WF_HASH_HEX_SIZE];
    unsigned pace_ms;
    uint64_t place;   // in the queue of paced requests; 0: it does not wait there
    atomic_bool back; // the thread is done
    LIST_ENTRY(wf_trip) others;
};

struct wf_courier {
    struct wf_transfers *transfers;
    const char *ca;
    uv_async_t back;
    uv_timer_t tick; // runs while an ordered trip belongs to the loop's thread
    uv_timer_t pace; // runs while the next paced request must wait
    uint64_t places; // handed out in their queue
    struct wf_access_tokens tokens;
    struct wf_conversations conversations;
    LIST_HEAD(, wf_trip) trips;
};

static void report(struct wf_trip *t)
{
    struct wf_flight *f = &t->flight;
    WF_WORKING_ON(&t->work);
    if (f->oauth && f->login_refused)
        wf_access_tokens_drop(&t->courier->tokens, t->token_id);
    if (t->cached_token && f->login_refused) { // the next attempt gets a new one
        f->end.left = false;
        f->end.failure = f->kind == WF_DISPATCH_MAIL
                             ? "the mail server no longer accepts the OAuth2 access token"
                             : "the provider no longer accepts the OAuth2 access token";
    }
    if (t->conversation && (f->end.status == 403 || f->end.status == 404))
        wf_conversations_drop(&t->courier->conversations, t->conversation_key);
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

static unsigned ms_left(const struct wf_trip *t)
{
    int64_t ms = ((int64_t)t->flight.deadline - (int64_t)wf_clock_mono_ns()) / 1000000;
    return ms > 0 ? (unsigned)ms : 1;
}

static void on_pace(uv_timer_t *h);

static bool start_paced(struct wf_trip *t)
{
    uv_timer_start(&t->courier->pace, on_pace, t->pace_ms, 0);
    curl_easy_setopt(t->flight.curl, CURLOPT_TIMEOUT_MS, (long)ms_left(t));
    return wf_transfers_add(t->courier->transfers, t->flight.curl, t);
}

// Starts the request that has waited longest. One whose time is over takes no turn.
static void on_pace(uv_timer_t *h)
{
    struct wf_courier *c = h->data;
    struct wf_trip *first = NULL;
    for (struct wf_trip *t = LIST_FIRST(&c->trips); t; t = LIST_NEXT(t, others)) {
        if (t->place != 0 && wf_clock_mono_ns() > t->flight.deadline) {
            t->place = 0;
            fail_later(t, "too many requests wait for the provider");
        }
        if (t->place != 0 && (!first || t->place < first->place))
            first = t;
    }
    if (!first)
        return;
    first->place = 0;
    if (!start_paced(first))
        fail_later(first, "the node is out of memory");
}

static bool start(struct wf_trip *t)
{
    if (t->pace_ms != 0 && !uv_is_active((uv_handle_t *)&t->courier->pace))
        return start_paced(t);
    if (t->pace_ms != 0) {
        t->place = ++t->courier->places;
        return true;
    }
    if (t->flight.kind == WF_DISPATCH_HTTP)
        return wf_transfers_add(t->courier->transfers, t->flight.curl, t);
    return wf_task_start(&t->task, &t->work, WF_HANG_THREAD, run_aside, t) == 0;
}

static void on_resolved(void *trip, struct curl_slist *addresses)
{
    struct wf_trip *t = trip;
    curl_easy_setopt(t->flight.curl, CURLOPT_RESOLVE, addresses);
    curl_easy_setopt(t->flight.curl, CURLOPT_TIMEOUT_MS, (long)ms_left(t));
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

static bool start_in_conversation(struct wf_trip *t, const char *id)
{
    const char *url = wf_arena_printf(&t->flight.arena, "%s/%s%s", t->conversations_url, id,
                                      t->conversation_path);
    return url && wf_flight_set_url(&t->flight, url) && resolve_and_start(t, url);
}

// If the conversation is refused, that response is the message's too.
static void on_conversation(void *trip, const struct wf_dispatch_end *end)
{
    struct wf_trip *t = trip;
    const char *id = wf_conversations_put(&t->courier->conversations, t->conversation_key, end);
    if (!id) {
        wf_flight_end_with(&t->flight, end);
        fail_later(t, end->failure || end->status / 100 != 2
                          ? end->failure
                          : "the provider has opened no conversation: check its url");
    } else if (!start_in_conversation(t, id)) {
        fail_later(t, "the node is out of memory, or of threads");
    }
}

// Requires a cached access token. A trip of its own opens a conversation that is not cached.
static bool start_logged_in(struct wf_trip *t, const char *url)
{
    if (!wf_flight_set_token(&t->flight, token_of(t)))
        return false;
    if (!t->conversation)
        return resolve_and_start(t, url);
    const char *id = wf_conversations_get(&t->courier->conversations, t->conversation_key);
    if (id)
        return start_in_conversation(t, id);
    const struct wf_dispatch request = {
        .url = url,
        .body = t->conversation,
        .pace_ms = t->pace_ms,
        .headers = {wf_arena_printf(&t->flight.arena, "Authorization: Bearer %s", token_of(t)),
                    "Content-Type: application/json; charset=utf-8"}};
    return request.headers[0] &&
           wf_courier_send(t->courier, &request, ms_left(t), on_conversation, t);
}

static bool copy_conversation(struct wf_trip *t, const struct wf_dispatch *e)
{
    wf_conversation_key(e, t->conversation_key);
    t->conversation = wf_arena_text(&t->flight.arena, e->conversation);
    t->conversation_path = wf_arena_text(&t->flight.arena, e->conversation_path);
    t->conversations_url = wf_arena_text(&t->flight.arena, e->url);
    return t->conversation && t->conversation_path && t->conversations_url;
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
        else if (!start_logged_in(t, t->url))
            fail_later(t, "the node is out of memory, or of threads");
    }
}

// Unless the access token is cached, a trip of its own fetches it first. Messages share that trip, because
// a refresh token may work only once.
static bool start_with_token(struct wf_trip *t, const struct wf_dispatch *e)
{
    const struct wf_dispatch request = {.url = e->token_url, .body = e->token_form};
    if (e->conversation && !copy_conversation(t, e))
        return false;
    wf_access_token_id(e, t->token_id);
    t->cached_token = token_of(t) != NULL;
    if (t->cached_token)
        return start_logged_in(t, e->url);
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
    t->pace_ms = e->pace_ms;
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
    uv_timer_init(loop, &c->pace);
    c->back.data = c->tick.data = c->pace.data = c;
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

static void on_pace_closed(uv_handle_t *h)
{
    struct wf_courier *c = h->data;
    uv_close((uv_handle_t *)&c->tick, on_tick_closed);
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
    wf_conversations_drop(&c->conversations, NULL);
    wf_transfers_close(c->transfers);
    uv_close((uv_handle_t *)&c->pace, on_pace_closed);
}
