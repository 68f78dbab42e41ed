// SPDX-License-Identifier: Apache-2.0
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits/api.h"
#include "client/internal.h"

static struct wf_channel *channel_new(struct wf_client *client, const char *address)
{
    struct wf_channel *ch = calloc(1, sizeof *ch);
    if (!ch)
        return NULL;
    ch->client = client;
    WF_ASSERT(strlen(address) < sizeof ch->address);
    strcpy(ch->address, address);
    return ch;
}

static void timer_freed(uv_handle_t *h)
{
    free(h);
}

static void stop_timer(struct wf_channel *ch)
{
    if (ch->timer)
        uv_close((uv_handle_t *)ch->timer, timer_freed);
    ch->timer = NULL;
}

// Release the connection. The connection lives on until its calls end.
static void let_go(struct wf_channel *ch)
{
    stop_timer(ch);
    if (ch->link)
        ch->link->channel = NULL;
    ch->link = NULL;
    ch->open = ch->slow = false;
}

void wf_channel_free(struct wf_channel *ch)
{
    WF_ASSERT(SLIST_EMPTY(&ch->waiting));
    let_go(ch);
    free(ch);
}

// --- the connection ------------------------------------------------------------------------------

// Take back the calls that wait for other nodes because this node was slow to connect.
static void call_back(struct wf_channel *ch)
{
    struct wf_client *c = ch->client;
    uint64_t bit = UINT64_C(1) << wf_channel_index(c, ch->address);
    for (unsigned i = 0; i < c->n_channels; i++)
        for (struct wf_client_op **at = &SLIST_FIRST(&c->channels[i]->waiting), *op;
             ch != c->channels[i] && (op = *at);)
            if (op->dialled & bit) {
                *at = SLIST_NEXT(op, next_waiting);
                SLIST_INSERT_HEAD(&ch->waiting, op, next_waiting);
            } else {
                at = &SLIST_NEXT(op, next_waiting);
            }
}

// Tell the calls that wait now, but not calls that begin to wait during this function. A callback
// may cancel the other calls or free the client. Those calls are then over, but their memory stays
// valid until the next turn of the loop.
static void tell_all(struct wf_channel *ch, const struct wf_err *err)
{
    struct wf_client_op *op = SLIST_FIRST(&ch->waiting), *next;
    SLIST_INIT(&ch->waiting);
    for (; op; op = next) {
        next = SLIST_NEXT(op, next_waiting);
        SLIST_NEXT(op, next_waiting) = NULL;
        if (op->over)
            continue;
        if (err)
            wf_client_op_failed(op, err);
        else
            wf_client_op_connected(op, ch);
    }
}

static void on_open(void *ctx)
{
    struct wf_client_link *link = ctx;
    struct wf_channel *ch = link->channel;
    if (!ch)
        return;
    stop_timer(ch);
    ch->open = true;
    ch->slow = false;
    ch->heard = wf_clock_mono_ns();
    call_back(ch);
    tell_all(ch, NULL);
}

static void on_closed(void *ctx, const struct wf_err *err)
{
    struct wf_client_link *link = ctx;
    struct wf_channel *ch = link->channel;
    if (ch)
        let_go(ch);
    if (link->client)
        LIST_REMOVE(link, others);
    free(link);
    if (ch) {
        struct wf_err why = *err;
        if (!strstr(why.msg, ch->address))
            wf_wrap(&why, why.code, "%s", ch->address);
        tell_all(ch, &why);
    }
}

static void on_dial_timeout(uv_timer_t *timer);

static void arm(struct wf_channel *ch, unsigned ms)
{
    int rc = uv_timer_start(ch->timer, on_dial_timeout, ms, 0);
    WF_ASSERT(rc == 0);
}

// Let the calls that wait for this slow node try another node, too.
static void pass_on(struct wf_channel *ch)
{
    struct wf_client_op *op = SLIST_FIRST(&ch->waiting), *next;
    SLIST_INIT(&ch->waiting);
    ch->slow = true;
    for (; op; op = next) {
        next = SLIST_NEXT(op, next_waiting);
        SLIST_NEXT(op, next_waiting) = NULL;
        if (!op->over)
            wf_channel_want(ch, op);
    }
}

static void on_dial_timeout(uv_timer_t *timer)
{
    struct wf_channel *ch = timer->data;
    struct wf_client_link *link = ch->link;
    struct wf_err err;
    if (!ch->slow && ch->client->options.connect_timeout_ms > WF_DIAL_NODE_MS) {
        arm(ch, ch->client->options.connect_timeout_ms - WF_DIAL_NODE_MS);
        pass_on(ch);
        return;
    }
    wf_fail(&err, WF_UNAVAILABLE, "%s: no connection within %u ms", ch->address,
            ch->client->options.connect_timeout_ms);
    let_go(ch);
    wf_http_client_close(link->http);
    tell_all(ch, &err);
}

static bool start_timer(struct wf_channel *ch)
{
    ch->timer = calloc(1, sizeof *ch->timer);
    if (!ch->timer)
        return false;
    int rc = uv_timer_init(ch->client->loop, ch->timer);
    WF_ASSERT(rc == 0);
    ch->timer->data = ch;
    unsigned ms = ch->client->options.connect_timeout_ms;
    arm(ch, ms < WF_DIAL_NODE_MS ? ms : WF_DIAL_NODE_MS);
    return true;
}

static bool dial(struct wf_channel *ch)
{
    static const struct wf_http_client_events events = {on_open, on_closed};
    struct wf_client *c = ch->client;
    struct wf_client_link *link = calloc(1, sizeof *link);
    if (!link || !start_timer(ch)) {
        free(link);
        return false;
    }
    *link = (struct wf_client_link){.client = c, .channel = ch};
    link->http = wf_http_client_dial(c->loop, c->tls, ch->address, &events, link);
    if (!link->http) {
        stop_timer(ch);
        free(link);
        return false;
    }
    LIST_INSERT_HEAD(&c->links, link, others);
    ch->link = link;
    return true;
}

void wf_channel_break(struct wf_channel *ch)
{
    struct wf_client_link *link = ch->link;
    if (!link)
        return;
    let_go(ch);
    wf_http_client_close(link->http);
}

// --- callers -------------------------------------------------------------------------------------

void wf_channel_want(struct wf_channel *ch, struct wf_client_op *op)
{
    WF_ASSERT(!SLIST_NEXT(op, next_waiting));
    if (ch->open && wf_http_client_draining(ch->link->http))
        let_go(ch);
    if (ch->open) {
        wf_client_op_connected(op, ch);
        return;
    }
    if (ch->slow && wf_client_op_pass(op))
        return;
    SLIST_INSERT_HEAD(&ch->waiting, op, next_waiting);
    if (!ch->link && !dial(ch)) {
        struct wf_err err;
        wf_channel_unwant(ch, op);
        wf_fail(&err, WF_RESOURCE_EXHAUSTED, "out of memory");
        wf_client_op_failed(op, &err);
    }
}

void wf_channel_unwant(struct wf_channel *ch, struct wf_client_op *op)
{
    for (struct wf_client_op **at = &SLIST_FIRST(&ch->waiting); *at;
         at = &SLIST_NEXT(*at, next_waiting))
        if (*at == op) {
            *at = SLIST_NEXT(op, next_waiting);
            SLIST_NEXT(op, next_waiting) = NULL;
            return;
        }
}

int wf_channel_index(struct wf_client *client, const char *address)
{
    for (unsigned i = 0; i < client->n_channels; i++)
        if (strcmp(client->channels[i]->address, address) == 0)
            return (int)i;
    if (client->n_channels == WF_POLICY_NODES_MAX || strlen(address) == 0 ||
        strlen(address) >= sizeof client->channels[0]->address)
        return -1;
    struct wf_channel *ch = channel_new(client, address);
    if (!ch)
        return -1;
    client->channels[client->n_channels] = ch;
    return (int)client->n_channels++;
}
