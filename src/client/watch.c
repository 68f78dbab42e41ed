// SPDX-License-Identifier: Apache-2.0
// Watches of events: calls LogService/WatchEvents, and calls it again after a broken connection.
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/limits/api.h"
#include "client/internal.h"
#include "client/program.h"

// The limit allows for two late signs of life.
enum { SILENCE_MS = 3 * WF_WATCH_ALIVE_MS, OPEN_MS = 30000 };

struct wf_client_watch {
    struct wf_client *client;
    struct wf_client_op *op;
    char *incident_id;
    uint64_t seq;               // the last known event
    bool from_now;              // and seq is not known yet
    uint8_t hash[WF_HASH_SIZE]; // of event seq
    bool hashed;                // hash is set
    bool begun;                 // a node has answered once
    bool connected;             // and the owner was told about this connection
    bool talking;
    bool over; // cancelled or closed; the function that called the owner frees the watch
    struct wf_client_watch_events events;
    void *ctx;
};

static bool start(struct wf_client_watch *w);

static void release(struct wf_client_watch *w)
{
    free(w->incident_id);
    free(w);
}

// End a call to the owner. The owner may have cancelled the watch or freed the client, which ends
// the watch.
static void talked(struct wf_client_watch *w)
{
    w->talking = false;
    if (w->over)
        release(w);
}

static void keep_hash(struct wf_client_watch *w, const ProtobufCBinaryData *hash)
{
    w->hashed = hash->len == sizeof w->hash;
    if (w->hashed)
        memcpy(w->hash, hash->data, sizeof w->hash);
}

// Deliver the event, unless it was delivered already.
static void give_out(struct wf_client_watch *w, Wf__Event *e)
{
    uint64_t seq = e->seq;
    if (seq <= w->seq || w->over) {
        wf__event__free_unpacked(e, NULL);
        return;
    }
    keep_hash(w, &e->hash);
    ProtobufCMessage *theirs = wf_program_message(w->client->messages, &e->base);
    if (!theirs) {
        wf_client_op_abort(w->op, WF_RESOURCE_EXHAUSTED, "out of memory");
        return;
    }
    w->seq = seq;
    if (w->events.event)
        w->events.event(w->ctx, (const Wf__Event *)theirs);
    protobuf_c_message_free_unpacked(theirs, NULL);
}

static void on_message(void *ctx, ProtobufCMessage *message)
{
    struct wf_client_watch *w = ctx;
    Wf__WatchEventsResponse *m = (Wf__WatchEventsResponse *)message;
    Wf__Event *e = m->event;
    m->event = NULL;
    w->talking = true;
    if (w->from_now) {
        w->seq = e ? e->seq - 1 : m->last_seq;
        w->from_now = false;
        if (!e)
            keep_hash(w, &m->last_hash);
    }
    if (!w->connected && w->events.connected)
        w->events.connected(w->ctx, m->node);
    w->connected = true;
    if (e)
        give_out(w, e);
    talked(w);
    protobuf_c_message_free_unpacked(message, NULL);
}

// Returns true if a new connection may help. A watch that has begun also continues when no node can
// be reached: each try waits for a node until its deadline.
static bool may_go_on(const struct wf_client_watch *w, bool answered, int code)
{
    bool nobody = code == WF_UNAVAILABLE || code == WF_DEADLINE_EXCEEDED;
    return answered ? nobody || code == WF_OK || code == WF_ABORTED : nobody && w->begun;
}

static void on_done(void *ctx, const struct wf_client_error *err)
{
    struct wf_client_watch *w = ctx;
    bool answered = w->op->answered;
    bool has_new_token =
        err->code == WF_UNAUTHENTICATED && w->op->token_version != w->client->token_version;
    w->begun = w->begun || answered;
    w->connected = false;
    w->op = NULL;
    if ((has_new_token || may_go_on(w, answered, err->code)) && start(w)) {
        w->talking = true;
        if (w->events.interrupted)
            w->events.interrupted(w->ctx, err);
        talked(w);
        return;
    }
    w->over = true;
    if (w->events.closed)
        w->events.closed(w->ctx, err);
    if (!w->talking)
        release(w);
}

static bool start(struct wf_client_watch *w)
{
    static const struct wf_client_op_events events = {on_message, on_done};
    Wf__WatchEventsRequest request = WF__WATCH_EVENTS_REQUEST__INIT;
    request.incident_id = w->incident_id;
    request.after_seq = w->seq;
    request.from_now = w->from_now;
    if (w->hashed)
        request.after_hash = (ProtobufCBinaryData){sizeof w->hash, w->hash};
    unsigned usual = w->client->options.timeout_ms;
    struct wf_client_call_options o = {.size = sizeof o,
                                       .timeout_ms = usual > OPEN_MS ? usual : OPEN_MS};
    w->op = wf_client_op_start(w->client, "/watchfire.v1.LogService/WatchEvents", &request.base, &o,
                               true, &events, w);
    if (!w->op)
        return false;
    w->op->idle_ms = SILENCE_MS;
    w->op->response = &wf__watch_events_response__descriptor; // the library reads it
    return true;
}

// Copy the program's options and events. If they are not valid, *err is filled.
static int read_wishes(struct wf_client_watch *w, const struct wf_client_watch_options *options,
                       const struct wf_client_watch_events *events, struct wf_err *err)
{
    struct wf_client_watch_options o = {0};
    int rc = events ? wf_program_struct(&w->events, sizeof w->events, events, err) : WF_OK;
    if (rc == WF_OK && options)
        rc = wf_program_struct(&o, sizeof o, options, err);
    w->events.closed = events ? events->closed : NULL; // to report the refusal
    w->incident_id = strdup(o.incident_id ? o.incident_id : "");
    w->from_now = o.from_now;
    w->seq = o.from_now ? 0 : o.after_seq;
    w->hashed = o.after_hash && !o.from_now;
    if (w->hashed)
        memcpy(w->hash, o.after_hash, sizeof w->hash);
    return rc;
}

struct wf_client_watch *wf_client_watch_open(struct wf_client *client,
                                             const struct wf_client_watch_options *options,
                                             const struct wf_client_watch_events *events, void *ctx)
{
    struct wf_client_watch *w = client ? calloc(1, sizeof *w) : NULL;
    struct wf_err refusal;
    if (!w)
        return NULL;
    w->client = client;
    w->ctx = ctx;
    int rc = read_wishes(w, options, events, &refusal);
    if (!w->incident_id || !start(w)) {
        release(w);
        return NULL;
    }
    if (rc != WF_OK)
        wf_client_op_refuse(w->op, &refusal);
    return w;
}

uint64_t wf_client_watch_seq(const struct wf_client_watch *w)
{
    return w ? w->seq : 0;
}

void wf_client_watch_cancel(struct wf_client_watch *w)
{
    if (!w || w->over)
        return;
    if (w->op)
        wf_client_op_cancel(w->op);
    w->op = NULL;
    w->over = true;
    if (!w->talking)
        release(w);
}
