// SPDX-License-Identifier: Apache-2.0
#include "api/services/watch.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "api/core/context.h"
#include "api/core/private_replies.h"
#include "api/core/zones.h"
#include "api/services/rules.h"
#include "base/assert.h"
#include "base/text/line.h"
#include "proto/arena.h"
#include "proto/placeholder.h"
#include "proto/wire.h"
#include "query/wording/descriptions.h"
#include "watchfire/v1/log.pb-c.h"

enum {
    CHUNK_EVENTS = 256, // read from the table at a time
    CHUNK_BYTES = 256 * 1024,
    TURN_BYTES = 64 * 1024, // that all watches together catch up on in one turn of the loop
    // The same for new events: a usual one for each of WF_SUBSCRIBERS_MAX watches.
    NEWS_BYTES = 2 * 1024 * 1024,
    TIME_ZONE_MAX = 64,
    INCIDENT_ID_MAX = 32,
};
static const wf_mono_ns ALIVE_NS = (wf_mono_ns)WF_WATCH_ALIVE_MS * 1000000;
static const wf_mono_ns STALL_NS = 20000000000;

struct subscriber {
    struct wf_line_place place; // must be first
    LIST_ENTRY(subscriber) others;
    struct wf_api *api;
    struct wf_call *call;
    char incident_id[INCIDENT_ID_MAX];
    char time_zone[TIME_ZONE_MAX];
    struct wf_streamer *by;
    uint64_t seen; // the last seq sent or skipped
    bool blocked;  // the client's window is full
    wf_mono_ns blocked_at;
    wf_mono_ns sent_at;
};

// One packed event in the chunk's bytes.
struct item {
    uint64_t seq;
    size_t at, len;
    char incident_id[INCIDENT_ID_MAX];
    bool has_time;   // its description has a time, in UTC
    bool is_private; // it has placeholders
};

struct wf_watches {
    struct wf_subscriber moved; // on the port while there are watches
    LIST_HEAD(, subscriber) all;
    unsigned n;
    struct wf_line behind; // subscribers that wait for their turn to catch up
    struct wf_streams callers;
    size_t spent;      // of TURN_BYTES
    uint64_t last_seq; // newest known seq
    uint8_t last_hash[WF_HASH_SIZE];
    // The chunk: the newest events, from base (exclusive) to the last item. For subscribers that
    // have seen everything up to base.
    uint64_t base;
    unsigned n_items;
    struct item items[CHUNK_EVENTS];
    struct wf_buf bytes;
    struct wf_arena arena; // of the event that is being described
};

struct wf_watches *wf_watches_new(void)
{
    struct wf_watches *w = calloc(1, sizeof *w);
    if (!w || !wf_arena_try_sure(&w->arena)) {
        free(w);
        return NULL;
    }
    wf_buf_init(&w->bytes, CHUNK_BYTES + WF_EVENT_MAX + WF_COMMAND_MAX);
    wf_line_init(&w->behind);
    return w;
}

void wf_watches_free(struct wf_watches *w)
{
    if (!w)
        return;
    WF_ASSERT(LIST_EMPTY(&w->all));
    wf_buf_free(&w->bytes);
    wf_arena_free(&w->arena);
    free(w);
}

// --- messages ------------------------------------------------------------------------------------

// Returns the event in the watches' arena, or NULL if the bytes are damaged.
static Wf__Event *unpack(struct wf_watches *w, const uint8_t *canonical, size_t len,
                         const uint8_t hash[WF_HASH_SIZE])
{
    wf_arena_reset(&w->arena);
    Wf__Event *e = wf_arena_unpack(&w->arena, &wf__event__descriptor, len, canonical);
    if (e)
        e->hash = (ProtobufCBinaryData){WF_HASH_SIZE, wf_arena_copy(&w->arena, hash, WF_HASH_SIZE)};
    return e;
}

// Describes the event, and appends it as a packed WatchEventsResponse. *has_time may be NULL.
static int append_response(struct wf_api *api, struct wf_buf *b, Wf__Event *e, uint64_t last_seq,
                           const char *time_zone, bool *has_time)
{
    Wf__WatchEventsResponse r = WF__WATCH_EVENTS_RESPONSE__INIT;
    if (!e)
        return WF_DATA_LOSS;
    r.event = e;
    r.last_seq = last_seq;
    bool timed =
        wf_state_describe(api->reader, &api->watches->arena, &e->base, wf_zone_named(time_zone));
    if (has_time)
        *has_time = timed;
    return wf_wire_pack(b, &r.base);
}

// --- reading -------------------------------------------------------------------------------------

static bool keep(void *ctx, uint64_t seq, const uint8_t *canonical, size_t len,
                 const uint8_t hash[WF_HASH_SIZE])
{
    struct wf_api *api = ctx;
    struct wf_watches *w = api->watches;
    struct item *item = &w->items[w->n_items];
    *item = (struct item){.seq = seq, .at = w->bytes.len};
    Wf__Event *e = unpack(w, canonical, len, hash);
    if (append_response(api, &w->bytes, e, seq, "", &item->has_time) != WF_OK)
        return false;
    snprintf(item->incident_id, sizeof item->incident_id, "%s", e->incident_id);
    item->len = w->bytes.len - item->at;
    item->is_private = wf_may_have_placeholder(canonical, len);
    w->n_items++;
    w->last_seq = seq;
    memcpy(w->last_hash, hash, WF_HASH_SIZE);
    return w->bytes.len < CHUNK_BYTES;
}

// Reads the events after last_seq into the chunk. True if there are any.
static bool read_new(struct wf_api *api)
{
    struct wf_watches *w = api->watches;
    struct wf_err err;
    w->base = w->last_seq;
    w->n_items = 0;
    wf_buf_reset(&w->bytes);
    // Ignore the error: a read with a waiting caller will report it, and the watches are woken
    // again.
    if (wf_state_events(api->reader, "", w->base, CHUNK_EVENTS, keep, api, &err) != WF_OK)
        w->n_items = 0;
    return w->n_items > 0;
}

// --- subscribers ---------------------------------------------------------------------------------

static void sent(struct subscriber *s, uint64_t seq)
{
    s->seen = seq;
    s->sent_at = wf_api_now(s->api);
}

static void block(struct subscriber *s)
{
    if (!s->blocked)
        s->blocked_at = wf_api_now(s->api);
    s->blocked = true;
}

// Sends an event. A subscriber whose call has ended is also marked as blocked, so that nothing more
// is read for it.
static void send_event(struct subscriber *s, const uint8_t *data, size_t len, uint64_t seq)
{
    s->api->watches->spent += len;
    if (wf_call_send_packed(s->call, data, len))
        sent(s, seq);
    else
        block(s);
}

// Sends the event in the scratch buffer, with its private texts if the subscriber is a member now.
static void send_scratch(struct subscriber *s, uint64_t seq)
{
    struct wf_buf *b = &s->api->scratch;
    struct wf_err err;
    if (wf_reveal_scratch(s->api, s->call, &err) == WF_OK)
        send_event(s, b->data, b->len, seq);
    else
        block(s); // the watch ends as a slow one, and its client resumes
}

static void sign_of_life(struct subscriber *s)
{
    Wf__WatchEventsResponse r = WF__WATCH_EVENTS_RESPONSE__INIT;
    struct wf_watches *w = s->api->watches;
    r.last_seq = w->last_seq;
    r.last_hash = (ProtobufCBinaryData){sizeof w->last_hash, w->last_hash};
    r.node = s->api->o.node;
    if (wf_call_send(s->call, &r.base))
        s->sent_at = wf_api_now(s->api);
    else
        block(s);
}

// All subscribers share the chunk's bytes, except for the few events that mention a time or are private.
static void send_item(struct subscriber *s, const struct item *item)
{
    struct wf_watches *w = s->api->watches;
    struct wf_bytes packed = {w->bytes.data + item->at, item->len};
    struct wf_buf *b = &s->api->scratch;
    if (item->is_private || (item->has_time && *s->time_zone)) {
        wf_arena_reset(&w->arena);
        wf_buf_reset(b);
        Wf__WatchEventsResponse *r = wf_arena_unpack(
            &w->arena, &wf__watch_events_response__descriptor, packed.len, packed.data);
        if (r && append_response(s->api, b, r->event, item->seq, s->time_zone, NULL) == WF_OK) {
            send_scratch(s, item->seq);
            return;
        }
    }
    send_event(s, packed.data, packed.len, item->seq);
}

// Sends a subscriber the events of the chunk that it needs.
static void deliver_chunk(struct wf_watches *w, struct subscriber *s)
{
    for (unsigned i = 0; i < w->n_items && !s->blocked; i++) {
        const struct item *item = &w->items[i];
        if (item->seq <= s->seen)
            continue;
        if (*s->incident_id && strcmp(s->incident_id, item->incident_id) != 0)
            s->seen = item->seq;
        else
            send_item(s, item);
    }
}

static bool send_from_table(void *ctx, uint64_t seq, const uint8_t *canonical, size_t len,
                            const uint8_t hash[WF_HASH_SIZE])
{
    struct subscriber *s = ctx;
    struct wf_buf *b = &s->api->scratch;
    uint64_t last = s->api->watches->last_seq;
    wf_buf_reset(b);
    Wf__Event *e = unpack(s->api->watches, canonical, len, hash);
    if (append_response(s->api, b, e, seq > last ? seq : last, s->time_zone, NULL) != WF_OK)
        return false;
    send_scratch(s, seq);
    return !s->blocked && s->api->watches->spent < TURN_BYTES;
}

// Sends a subscriber older events from the table, one chunk per turn, so that others are served in
// between. True if more events remain.
static bool catch_up(struct subscriber *s)
{
    struct wf_watches *w = s->api->watches;
    struct wf_err err;
    if (s->blocked || s->seen >= w->base)
        return false;
    uint64_t before = s->seen;
    int rc = wf_state_events(s->api->reader, s->incident_id, s->seen, CHUNK_EVENTS, send_from_table,
                             s, &err);
    if (rc != WF_OK)
        wf_api_fail(s->api, s->call, &err);
    if (wf_call_over(s->call))
        return false;
    // No event of its incident is left before the chunk.
    if (!s->blocked && s->seen == before)
        s->seen = w->base;
    return !s->blocked && s->seen < w->base;
}

// Sends a subscriber what it lacks, or lets it wait if this turn has sent enough.
static void pump(struct subscriber *s)
{
    struct wf_watches *w = s->api->watches;
    WF_WORKING_ON(&wf_call_http(s->call)->work);
    if (s->place.lane)
        return;
    while (w->spent < TURN_BYTES && catch_up(s))
        ;
    if (wf_call_over(s->call) || s->blocked || s->seen >= w->last_seq)
        return;
    if (w->spent < TURN_BYTES)
        deliver_chunk(w, s);
    else
        wf_line_enter(&w->behind, &s->by->lane, &s->place);
}

bool wf_watches_go_on(struct wf_api *api)
{
    struct wf_watches *w = api->watches;
    w->spent = 0;
    while (w->spent < TURN_BYTES && w->behind.n > 0) {
        struct subscriber *s = (struct subscriber *)wf_line_next(&w->behind);
        struct wf_call *call = wf_call_ref(s->call);
        pump(s);
        wf_call_unref(call);
    }
    return w->behind.n == 0;
}

static void on_over(struct wf_call *call, void *user)
{
    struct subscriber *s = user;
    struct wf_watches *w = s->api->watches;
    (void)call;
    LIST_REMOVE(s, others);
    wf_line_leave(&w->behind, &s->place);
    wf_streams_leave(s->by);
    if (--w->n == 0)
        wf_port_unsubscribe(s->api->o.port, &w->moved);
    wf_metric_set(s->api->m.subscribers, w->n);
}

static void on_writable(struct wf_call *call, void *user)
{
    struct subscriber *s = user;
    (void)call;
    s->blocked = false;
    pump(s);
}

// Sends new events. Called when entries were applied.
static void wake(void *ctx)
{
    struct wf_api *api = ctx;
    struct wf_watches *w = api->watches;
    while (w->n > 0 && read_new(api))
        for (struct subscriber *s = LIST_FIRST(&w->all), *next; s; s = next) {
            next = LIST_NEXT(s, others);
            // A watch that is up to date does not wait for those that catch up.
            if (s->seen >= w->base && w->spent < NEWS_BYTES)
                deliver_chunk(w, s);
            else
                pump(s);
        }
}

// For the first subscriber after a pause: start at the end of the log, not where the last
// subscriber stopped.
static int look_up_end(struct wf_api *api, struct wf_err *err)
{
    struct wf_watches *w = api->watches;
    struct wf_state_view end;
    int rc = wf_state_reader_view(api->reader, &end, err);
    memcpy(w->last_hash, end.head, WF_HASH_SIZE);
    w->base = w->last_seq = end.seq;
    w->n_items = 0;
    return rc;
}

static void subscribe(struct wf_api *api, struct wf_call *call, struct subscriber *s,
                      uint64_t incident)
{
    struct wf_watches *w = api->watches;
    const Wf__WatchEventsRequest *q = (const void *)wf_call_request(call);
    s->api = api;
    s->call = call;
    if (incident)
        snprintf(s->incident_id, sizeof s->incident_id, "INC-%llu", (unsigned long long)incident);
    strncpy(s->time_zone, q->time_zone, sizeof s->time_zone - 1);
    s->seen = q->from_now ? w->last_seq : q->after_seq;
    s->sent_at = wf_api_now(api);
    LIST_INSERT_HEAD(&w->all, s, others);
    wf_metric_set(api->m.subscribers, ++w->n);
    if (w->n == 1) {
        w->moved = (struct wf_subscriber){.moved = wake, .ctx = api};
        wf_port_subscribe(api->o.port, &w->moved);
    }
    wf_call_set_user(call, s, on_over, free);
    wf_call_on_writable(call, on_writable);
}

// Ends the watch. The client connects again, here or at another node, and resumes.
static void on_drain(struct wf_call *call, void *user)
{
    struct subscriber *s = user;
    wf_call_refuse(call, WF_UNAVAILABLE, WF_WHY_DRAINING,
                   "this connection is closing: watch again after seq %llu",
                   (unsigned long long)s->seen);
}

static int admit(struct wf_api *api, const Wf__WatchEventsRequest *q, uint64_t *incident,
                 struct wf_err *err)
{
    if (api->draining)
        return wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_DRAINING,
                              "the server is stopping: watch another");
    if (q->after_hash.len != 0 && q->after_hash.len != WF_HASH_SIZE)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "after_hash has %zu bytes, must have none or %d", q->after_hash.len,
                              WF_HASH_SIZE);
    if (*q->incident_id &&
        wf_state_check_incident(api->reader, q->incident_id, incident, err) != WF_OK)
        return err->code;
    return q->from_now ? WF_OK
                       : wf_state_check_place(api->reader, q->after_seq,
                                              q->after_hash.len ? q->after_hash.data : NULL, err);
}

void wf_watch_events(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                     const Wf__ReadInfo *info)
{
    const Wf__WatchEventsRequest *q = (const void *)wf_call_request(call);
    struct wf_err err;
    struct subscriber *s = NULL;
    (void)info; // the stream has newer information
    uint64_t incident = 0;
    int rc = admit(api, q, &incident, &err);
    if (rc == WF_OK && !(s = calloc(1, sizeof *s)))
        rc = wf_fail(&err, WF_RESOURCE_EXHAUSTED, "out of memory");
    if (rc == WF_OK && api->watches->n == 0)
        rc = look_up_end(api, &err);
    if (rc == WF_OK && !(s->by = wf_streams_enter(&api->watches->callers, who->share)))
        rc = wf_fail_reason(&err, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY_WATCHES,
                            "%s has reached its share of watch streams on this server: close some, "
                            "or watch another server",
                            who->name);
    if (rc != WF_OK) {
        wf_api_fail(api, call, &err);
        free(s);
        return;
    }
    wake(api); // read the newest events before "from now" is decided
    subscribe(api, call, s, incident);
    sign_of_life(s); // tells the client where its watch begins, before the connection can break
    if (!s->blocked)
        pump(s);
    if (!wf_call_over(call))
        wf_call_on_drain(call, on_drain);
    if (api->watches->n == 1)
        wake(api); // for what was applied before the port had a subscriber
}

// --- ending --------------------------------------------------------------------------------------

static void end_slow(struct subscriber *s)
{
    wf_metric_add(s->api->m.slow, 1);
    wf_call_refuse(s->call, WF_ABORTED, WF_WHY_SLOW_SUBSCRIBER,
                   "nothing was read for 20 seconds while events waited: resume after seq %llu",
                   (unsigned long long)s->seen);
}

static void end_all(struct wf_api *api, const struct wf_err *err)
{
    for (struct subscriber *s = LIST_FIRST(&api->watches->all), *next; s; s = next) {
        next = LIST_NEXT(s, others);
        wf_api_fail(api, s->call, err);
    }
}

// True if this node cannot know what happens in the cluster; err has the reason.
static bool out_of_touch(struct wf_api *api, struct wf_err *err)
{
    int64_t age = wf_board_age_ms(api->o.port->board);
    if (age < WF_WATCH_AGE_MS)
        return wf_api_fenced(api, err);
    wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_BEHIND,
                   "%s has heard nothing new from the others for %lld s", api->o.node,
                   (long long)age / 1000);
    return true;
}

void wf_watches_tick(struct wf_api *api)
{
    wf_mono_ns now = wf_api_now(api);
    struct wf_err err;
    if (api->watches->n > 0 && out_of_touch(api, &err)) {
        end_all(api, &err);
        return;
    }
    for (struct subscriber *s = LIST_FIRST(&api->watches->all), *next; s; s = next) {
        next = LIST_NEXT(s, others);
        if (s->blocked && now - s->blocked_at > STALL_NS)
            end_slow(s);
        else if (!s->blocked && !s->place.lane && now - s->sent_at >= ALIVE_NS)
            sign_of_life(s);
    }
}

void wf_watches_end(struct wf_api *api)
{
    struct wf_err err;
    wf_fail_reason(&err, WF_UNAVAILABLE, WF_WHY_DRAINING,
                   "the server is stopping: resume at another after the last seq seen");
    end_all(api, &err);
}
