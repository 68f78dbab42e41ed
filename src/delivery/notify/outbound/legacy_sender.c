// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/outbound/legacy_sender.h"

#include <glib.h>
#include <openssl/crypto.h>
#include <stdlib.h>
#include <string.h>

#include "base/work/set_aside.h"
#include "documents/markdown/wait.h"
#include "delivery/notify/courier.h"
#include "delivery/notify/outbound/exchange.h"
#include "domain/pager/delivery/channel.h"

enum { LANES_PER_BEAT = 32 };

enum phase { FREE, FORMATTING, SENDING, UNREPORTED, REPORTING, REPORTED };

// One delivery, from its request until its result is in the local state.
struct slot {
    struct wf_outbound_sender *sender;
    enum phase phase;
    char lane[WF_LANE_SIZE];
    int64_t id;
    uint32_t attempts;
    const struct wf_carrier *driver; // NULL for a webhook
    bool other_providers;
    int64_t kind; // of the subscription
    struct wf_fate fate;
    struct wf_markdown_wait markdown;
    uint64_t index;      // of the committed result
    uint64_t not_before; // the loop's time for the lane's next request
};

struct wf_outbound_sender {
    struct wf_sender_options o;
    struct wf_courier *courier;
    struct wf_arena arena;
    char cursor[WF_LANE_SIZE]; // lanes take turns
    bool draining;
    struct slot slots[WF_OUTBOUND_REQUESTS];
};

static void start_due(struct wf_outbound_sender *s);

static void on_reported(struct wf_ask *ask)
{
    struct slot *slot = ask->user;

    slot->phase = ask->err ? UNREPORTED : REPORTED;
    slot->index = ask->index;
    wf_ask_free(ask);
    start_due(slot->sender);
}

static void report(struct slot *slot)
{
    Wf__OutboundResultCommand result = WF__OUTBOUND_RESULT_COMMAND__INIT;
    const struct wf_sender_options *o = &slot->sender->o;
    const struct wf_fate *f = &slot->fate;
    struct wf_command c;

    result.id = slot->id;
    result.attempts = slot->attempts;
    result.ok = f->outcome == WF__OUTCOME__SENT || f->outcome == WF__OUTCOME__DELIVERED;
    result.permanent =
        f->outcome == WF__OUTCOME__REFUSED && (f->recipient_specific || !slot->other_providers);
    result.detail = f->detail;
    result.retry_after_seconds = f->retry_after_seconds;
    wf_command_by_node(&c, o->node, "", WF__COMMAND__REQUEST_OUTBOUND_RESULT, &result);
    slot->phase = wf_port_ask(o->port, wf_ask_command(&c, on_reported, slot)) == WF_OK ? REPORTING
                                                                                       : UNREPORTED;
}

static void on_response(void *ctx, const struct wf_dispatch_end *end)
{
    struct slot *slot = ctx;

    wf_outbound_response(slot->kind, slot->driver, end, &slot->fate);
    report(slot);
}

static void send_job(struct slot *slot, struct wf_outbound_job *job)
{
    struct wf_outbound_sender *s = slot->sender;
    char secret[WF_SECRET_MAX + 1];
    struct wf_fate *f = &slot->fate;
    struct wf_dispatch e = {0};

    wf_markdown_begin(&slot->markdown, g_str_hash(slot->lane));
    wf_outbound_request(&s->o, &s->arena, job, secret, &e, f);
    e.ordered = slot->kind != WF_PRIMARY_PAGER; // a late page is still useful
    unsigned ms = e.kind == WF_DISPATCH_MAIL ? WF_SMTP_TOTAL_MS : WF_WEBHOOK_TIMEOUT_MS;
    if (wf_markdown_postpone())
        slot->phase = FORMATTING;
    if (!wf_markdown_end() && !f->outcome &&
        !wf_courier_send(s->courier, &e, ms, on_response, slot))
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, "the leader is out of memory or threads");
    if (f->outcome)
        report(slot);
    OPENSSL_cleanse(secret, sizeof secret);
    wf_arena_reset(&s->arena);
}

// Pages to a chat share its rate limit.
static unsigned pause_ms(const Wf__Provider *p)
{
    if (!p || p->channel == WF__CHANNEL__EMAIL)
        return 0;
    int ms = wf_channel_of(p->channel)->chat_pause_ms;
    return ms > 0 ? (unsigned)ms : WF_CHAT_PAUSE_MS;
}

// Sends the next delivery of the slot's lane, or frees the slot.
static void start_job(struct wf_outbound_sender *s, struct slot *slot)
{
    const struct slot before = *slot;
    struct wf_outbound_job job;

    slot->phase = FREE;
    if (!wf_outbound_next_job(s->o.reader, before.lane, wf_board_time(s->o.port->board), &job))
        return;
    const struct wf_work work = wf_outbound_work(&job);
    // Waiting loses nothing. Stakeholders share a lane, so one that is set aside must make way.
    if (wf_is_set_aside(&work) && wf_outbound_is_deferred(&job))
        return;
    WF_WORKING_ON(&work);
    *slot = (struct slot){.sender = s,
                          .phase = SENDING,
                          .id = job.row.id,
                          .attempts = job.row.attempts,
                          .driver = job.provider ? wf_carrier_of(job.provider->channel) : NULL,
                          .other_providers = job.other_providers,
                          .kind = job.row.of.kind,
                          .not_before = uv_now(s->o.loop) + pause_ms(job.provider)};
    memcpy(slot->lane, before.lane, sizeof slot->lane);
    if (before.phase == FORMATTING && before.id == slot->id)
        slot->markdown = before.markdown;
    send_job(slot, &job);
}

static void start_lane(struct wf_outbound_sender *s, struct slot *slot)
{
    for (size_t i = 0; i < WF_OUTBOUND_REQUESTS; i++)
        if (s->slots[i].phase != FREE && strcmp(s->slots[i].lane, s->cursor) == 0)
            return;
    memcpy(slot->lane, s->cursor, sizeof slot->lane);
    start_job(s, slot);
}

// Frees the slots that are done, and returns a free one or NULL.
static struct slot *free_slot(struct wf_outbound_sender *s)
{
    struct slot *found = NULL;

    for (struct slot *slot = s->slots; slot < s->slots + WF_OUTBOUND_REQUESTS; slot++) {
        if (slot->phase == REPORTED && s->o.port->board->applied >= slot->index &&
            uv_now(s->o.loop) >= slot->not_before)
            slot->phase = FREE;
        if (slot->phase == FREE)
            found = slot;
    }
    return found;
}

static void start_due(struct wf_outbound_sender *s)
{
    struct wf_view view;

    wf_board_view(s->o.port->board, &view);
    bool sends = !s->draining && view.leading && view.ready &&
                 s->o.port->board->schema >= WF_SCHEMA_3 &&
                 s->o.port->board->schema < WF_SCHEMA_5 && !wf_is_set_aside(&wf_outbound_reading);
    WF_WORKING_ON(&wf_outbound_reading);
    for (struct slot *slot = s->slots; slot < s->slots + WF_OUTBOUND_REQUESTS; slot++) {
        if (slot->phase == FORMATTING && !sends)
            slot->phase = FREE;
        if (slot->phase == FORMATTING && wf_markdown_ready(&slot->markdown))
            start_job(s, slot);
    }
    for (int i = 0; sends && i < LANES_PER_BEAT; i++) {
        struct slot *slot = free_slot(s);
        if (!slot || !wf_outbound_next_lane(s->o.reader, s->cursor))
            return;
        start_lane(s, slot);
    }
}

void wf_outbound_sender_beat(struct wf_outbound_sender *s)
{
    for (size_t i = 0; i < WF_OUTBOUND_REQUESTS; i++)
        if (s->slots[i].phase == UNREPORTED)
            report(&s->slots[i]);
    start_due(s);
}

void wf_outbound_sender_drain(struct wf_outbound_sender *s)
{
    s->draining = true;
}

bool wf_outbound_sender_idle(const struct wf_outbound_sender *s)
{
    for (size_t i = 0; i < WF_OUTBOUND_REQUESTS; i++)
        if (s->slots[i].phase != FREE && s->slots[i].phase != REPORTED)
            return false;
    return true;
}

struct wf_outbound_sender *wf_outbound_sender_new(const struct wf_sender_options *o)
{
    struct wf_outbound_sender *s = calloc(1, sizeof *s);

    if (!s)
        return NULL;
    s->courier = wf_courier_new(o->loop, o->ca);
    if (!s->courier) {
        free(s);
        return NULL;
    }
    s->o = *o;
    wf_arena_init_sure(&s->arena);
    return s;
}

void wf_outbound_sender_close(struct wf_outbound_sender *s)
{
    wf_courier_close(s->courier);
    wf_arena_free(&s->arena);
    free(s);
}
