// SPDX-License-Identifier: Apache-2.0
#include "delivery/degraded/copy.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "base/telemetry/log.h"
#include "base/work/set_aside.h"
#include "delivery/degraded/backlog.h"
#include "state/core/db/rows.h"
#include "state/degraded/spooled.h"

static struct wf_bytes apply(struct wf_copy *c, struct wf_bytes command)
{
    const struct wf_state_batch batch = {.index = wf_state_applied(c->state) + 1,
                                         .term = 1,
                                         .time = c->now,
                                         .commands = &command,
                                         .n = 1};
    struct wf_bytes result;
    struct wf_err err;
    if (c->o->applying)
        c->o->applying(c->o->ctx, true);
    int rc = wf_state_apply(c->state, &batch, &result, &err);
    wf_work_progress();
    if (c->o->applying)
        c->o->applying(c->o->ctx, false);
    if (rc == WF_OK)
        return result;
    wf_log(WF_LOG_ERROR, "the private copy of the state has failed", "why", err.msg, NULL);
    return (struct wf_bytes){NULL, 0};
}

struct wf_bytes wf_copy_apply(struct wf_copy *c, int request_case, const void *request)
{
    struct wf_command command;
    wf_command_by_node(&command, c->o->sender.node, "", request_case, request);
    wf_buf_reset(&c->command);
    if (wf_command_append(&command, &c->command) != WF_OK)
        return (struct wf_bytes){NULL, 0};
    return apply(c, (struct wf_bytes){c->command.data, c->command.len});
}

static Wf__Signal *signal_of(const Wf__Command *c)
{
    switch (c->request_case) {
    case WF__COMMAND__REQUEST_INTAKE:
        return c->intake->n_items > 0 ? c->intake->items[0]->signal : NULL;
    case WF__COMMAND__REQUEST_TRIGGER_ALERT:
        return c->trigger_alert->signal;
    case WF__COMMAND__REQUEST_SIGNAL:
        return c->signal->signal;
    case WF__COMMAND__REQUEST_MAILBOX:
        return c->mailbox->signal;
    default:
        return NULL;
    }
}

// Leaves nothing of what an alert's source has written but the severity.
static void take_words_out(struct wf_arena *a, Wf__SpoolItem *item)
{
    Wf__Command *c =
        wf_backlog_unpack(a, &wf__command__descriptor, item->command.data, item->command.len);
    Wf__Signal *s = c ? signal_of(c) : NULL, plain = WF__SIGNAL__INIT;
    uint8_t hash[WF_HASH_SIZE];
    char key[WF_HASH_HEX_SIZE];
    if (!s)
        return;
    wf_hash_pair(s->key, strlen(s->key), "", 0, hash);
    plain.key = *s->key ? wf_hex(hash, sizeof hash, key) : "";
    plain.severity = s->severity;
    plain.summary = "Look at your monitoring: the text is left out, since one crashes Watchfire";
    *s = plain;
    if (c->request_case == WF__COMMAND__REQUEST_MAILBOX && *c->mailbox->sender_key) {
        wf_hash_pair(c->mailbox->sender_key, strlen(c->mailbox->sender_key), "", 0, hash);
        c->mailbox->sender_key = wf_hex(hash, sizeof hash, wf_arena_alloc(a, sizeof key));
    }
    struct wf_bytes packed = wf_row_pack(a, &c->base);
    item->command = (ProtobufCBinaryData){packed.len, (uint8_t *)(uintptr_t)packed.data};
}

// Returns the item as the copy is to merge it, or NULL if the copy is spared it.
static Wf__SpoolItem *admit(struct wf_copy *c, struct wf_arena *a, const Wf__SpoolItem *item)
{
    if (c->o->caution == WF_CAUTION_NO_ALERTS && (!item->page || item->page->n_alerts > 0))
        return NULL;
    if (c->o->caution != WF_CAUTION_NONE && (item->post || item->n_sent > 0))
        return NULL;
    Wf__SpoolItem *own = memcpy(wf_arena_alloc(a, sizeof *own), item, sizeof *own);
    c->posts += item->post && !item->post->draft ? item->id : 0;
    c->has_hearsay |= !wf_spooled_is_own(item);
    if (c->o->caution == WF_CAUTION_NO_WORDS)
        take_words_out(a, own);
    return own;
}

void wf_copy_merge_alerts(struct wf_copy *c, struct wf_arena *a, const Wf__SpoolItem *items,
                          size_t n)
{
    Wf__SpoolCommand spool = WF__SPOOL_COMMAND__INIT;
    Wf__SpoolItem *list[WF_INTAKE_MAX];
    size_t bytes = 0;
    spool.items = list;
    for (size_t i = 0; i < n; i++) {
        Wf__SpoolItem *item = admit(c, a, &items[i]);
        if (!item)
            continue;
        size_t len = wf__spool_item__get_packed_size(item);
        if (spool.n_items == WF_INTAKE_MAX || (spool.n_items > 0 && bytes + len > WF_PART_BYTES)) {
            wf_copy_apply(c, WF__COMMAND__REQUEST_SPOOL, &spool);
            spool.n_items = bytes = 0;
        }
        list[spool.n_items++] = item;
        bytes += len;
    }
    if (spool.n_items > 0)
        wf_copy_apply(c, WF__COMMAND__REQUEST_SPOOL, &spool);
}

const Wf__Result *wf_copy_merge(struct wf_copy *c, struct wf_arena *a, const Wf__SpoolItem *item)
{
    Wf__SpoolCommand spool = WF__SPOOL_COMMAND__INIT;
    Wf__SpoolItem *own = admit(c, a, item);
    if (!own)
        return NULL;
    spool.items = &own;
    spool.n_items = 1;
    struct wf_bytes b = wf_copy_apply(c, WF__COMMAND__REQUEST_SPOOL, &spool);
    const Wf__Result *r =
        b.data ? wf_arena_unpack(a, &wf__result__descriptor, b.len, b.data) : NULL;
    if (!r || r->response.len == 0)
        return r;
    return wf_arena_unpack(a, &wf__result__descriptor, r->response.len, r->response.data);
}

static void take_ask(void *copy, struct wf_ask *ask)
{
    struct wf_copy *c = copy;
    if (ask->kind == WF_ASK_COMMAND) {
        apply(c, ask->command);
        c->outcomes++;
    }
    ask->index = wf_state_applied(c->state);
    wf_hub_answer(ask);
}

static void serve(struct wf_copy *c)
{
    wf_port_send(&c->port);
    wf_hub_receive(&c->hub);
    wf_hub_send(&c->hub);
    wf_port_receive(&c->port);
}

void wf_copy_turn(struct wf_copy *c)
{
    c->hub.board.time_base = c->now - (int64_t)(wf_clock_mono_ns() / 1000000);
    wf_hub_pages(&c->hub, wf_state_pages(c->state));
    wf_sender_turn(c->sender);
    serve(c);
}

// Both ends of the port are on one thread.
static void wake_nobody(void *ctx)
{
    (void)ctx;
}

static int add_sender(struct wf_copy *c, struct wf_err *err)
{
    struct wf_sender_options o = c->o->sender;
    o.port = &c->port;
    o.reader = c->reader;
    o.metrics = c->metrics = wf_metrics_new();
    if (!c->metrics || wf_port_open(&c->port, &c->hub, wake_nobody, NULL) != WF_OK ||
        !(c->sender = wf_sender_new(&o)))
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    c->hub.take = take_ask;
    c->hub.ctx = c;
    wf_sender_beat(c->sender); // it asks from which index on attempts are new
    serve(c);
    return WF_OK;
}

static int copy_state(struct wf_copy *c, struct wf_alone *alone, bool bare, struct wf_err *err)
{
    struct wf_work work = wf_work_of(WF_WORK_PRIVATE_COPY, "state", "usual", 0);
    bool whole = wf_is_set_aside(&work);
    if (whole)
        work = wf_work_of(WF_WORK_PRIVATE_COPY, "state", "fallback", 0);
    if (wf_is_set_aside(&work))
        return wf_fail_set_aside(err);
    WF_WORKING_WITHIN(&work, WF_HANG_THREAD);
    return (whole ? wf_state_copy_whole : wf_state_copy)(&c->state, c->o->sender.reader, alone,
                                                         bare, err);
}

struct wf_copy *wf_copy_new(const struct wf_gasp_options *o, struct wf_alone *alone, wf_unix_ms now,
                            bool bare, struct wf_err *err)
{
    struct wf_copy *c = calloc(1, sizeof *c);
    wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    if (!c)
        return NULL;
    c->o = o;
    c->now = now;
    alone->pages_only = bare || o->spool_only || o->caution != WF_CAUTION_NONE;
    wf_buf_init(&c->command, WF_COMMAND_MAX);
    if (wf_hub_init(&c->hub, 1, wake_nobody, NULL) == WF_OK &&
        copy_state(c, alone, bare || o->spool_only || o->caution == WF_CAUTION_NO_ALERTS, err) ==
            WF_OK &&
        wf_state_reader_open(&c->reader, c->state, err) == WF_OK && add_sender(c, err) == WF_OK) {
        c->hub.board.schema = wf_state_schema(c->state);
        return c;
    }
    wf_copy_free(c);
    return NULL;
}

void wf_copy_free(struct wf_copy *c)
{
    if (!c)
        return;
    if (c->sender) {
        serve(c);
        wf_sender_close(c->sender);
    }
    if (c->port.hub)
        wf_port_close(&c->port);
    wf_hub_destroy(&c->hub);
    if (c->metrics)
        wf_metrics_free(c->metrics);
    wf_state_reader_close(c->reader);
    wf_state_close(c->state);
    wf_buf_free(&c->command);
    free(c);
}
