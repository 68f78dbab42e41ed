// SPDX-License-Identifier: Apache-2.0
#include "notify/outbound/sender.h"

#include <glib.h>
#include <openssl/crypto.h>
#include <stdlib.h>
#include <string.h>

#include "base/work/set_aside.h"
#include "markdown/wait.h"
#include "notify/courier.h"
#include "notify/outbound/primary.h"
#include "notify/outbound/request.h"
#include "notify/outbound/update_token.h"
#include "pager/delivery/channel.h"
#include "port/settings.h"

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
    bool to_primary; // a request to a primary pager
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

    if (slot->driver)
        wf_carrier_judge(slot->driver, end, &slot->fate);
    else if (slot->to_primary)
        wf_primary_response(end, &slot->fate);
    else
        wf_webhook_response(end, &slot->fate);
    report(slot);
}

static const char *console_link(struct wf_outbound_sender *s, const struct wf_outbound_job *job)
{
    const char *console_url = wf_settings_now()->console_url;
    if (!console_url)
        return "";
    if (job->row.seq != 0 && job->about.incident)
        return wf_arena_printf(&s->arena, "%s/i/%s/brief", console_url, job->about.incident->id);
    if (job->row.seq != 0 && job->about.alert)
        return wf_arena_printf(&s->arena, "%s/alerts/%s", console_url, job->about.alert->id);
    return console_url;
}

// Returns a stakeholder's link that needs no login. If there can be none, it clears job->link_holder and
// returns the link to the console.
static const char *update_link(struct wf_outbound_sender *s, struct wf_outbound_job *job)
{
    const struct wf_settings *settings = wf_settings_now();
    const char *base = settings->public_url ? settings->public_url : settings->console_url;

    // Until the migration, the link could reach a node that does not serve it.
    if (!base || !s->o.key || s->o.port->board->schema < WF_SCHEMA_4)
        job->link_holder = 0;
    if (job->link_holder == 0)
        return console_link(s, job);
    return wf_arena_printf(&s->arena, "%s/u/%s", base,
                           wf_update_token(&s->arena, s->o.key, job->link_holder, job->stakeholder,
                                           job->row.address, job->about.event));
}

static void send_job(struct slot *slot, struct wf_outbound_job *job)
{
    struct wf_outbound_sender *s = slot->sender;
    char secret[WF_SECRET_MAX + 1] = "";
    struct wf_letter l = {.arena = &s->arena,
                          .provider = job->provider,
                          .secret = secret,
                          .receipt = "",
                          .console_url = wf_settings_now()->console_url,
                          .key = s->o.key,
                          .now = wf_board_time(s->o.port->board)};
    struct wf_fate *f = &slot->fate;
    struct wf_dispatch e = {0};
    struct wf_err err;

    job->about.url = update_link(s, job);
    wf_markdown_begin(&slot->markdown, g_str_hash(slot->lane));
    if (job->suspended)
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the credential that configured it was revoked");
    else if (slot->to_primary)
        wf_primary_request(l, wf_primary_read_job(s->o.reader, job), &e, f);
    else if (job->webhook)
        wf_webhook_request(l, job, &e, f);
    else if (!job->provider)
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, "%s",
                    strcmp(slot->lane, WF_LANE_EMAIL) == 0 ? "there is no email provider"
                                                           : "the chat provider is disabled");
    else if (wf_pager_key_unseal(l.key, job->provider->name, job->secrets[0].sealed, secret,
                                 &err) != WF_OK)
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, "%s", err.msg);
    else
        wf_stakeholder_request(l, job, &e, f);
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

static struct wf_work work_of(const struct wf_outbound_job *job)
{
    const char *name = job->row.of.name;

    if (job->row.of.kind == WF_PRIMARY_PAGER)
        return wf_work_of(WF_WORK_PRIMARY_PAGER, name, "", 0);
    return job->webhook ? wf_work_of(WF_WORK_WEBHOOK, "", name, job->webhook->revision)
                        : wf_work_of(WF_WORK_STAKEHOLDER, "", name,
                                     job->stakeholder ? job->stakeholder->revision : 0);
}

// Sends the next delivery of the slot's lane, or frees the slot.
static void start_job(struct wf_outbound_sender *s, struct slot *slot)
{
    const struct slot before = *slot;
    struct wf_outbound_job job;

    slot->phase = FREE;
    if (!wf_outbound_next_job(s->o.reader, before.lane, wf_board_time(s->o.port->board), &job))
        return;
    const struct wf_work work = work_of(&job);
    bool set_aside = wf_is_set_aside(&work);
    // Waiting loses nothing. Stakeholders share a lane, so one that is set aside must make way.
    if (set_aside && (job.webhook || (work.kind == WF_WORK_STAKEHOLDER && wf_is_safe_mode())))
        return;
    WF_WORKING_ON(&work);
    *slot = (struct slot){.sender = s,
                          .phase = SENDING,
                          .id = job.row.id,
                          .attempts = job.row.attempts,
                          .driver = job.provider ? wf_carrier_of(job.provider->channel) : NULL,
                          .other_providers = job.other_providers,
                          .to_primary = job.row.of.kind == WF_PRIMARY_PAGER,
                          .not_before = uv_now(s->o.loop) + pause_ms(job.provider)};
    memcpy(slot->lane, before.lane, sizeof slot->lane);
    if (before.phase == FORMATTING && before.id == slot->id)
        slot->markdown = before.markdown;
    if (set_aside) {
        wf_fate_set(&slot->fate, WF__OUTCOME__UNREACHABLE, WF_SET_ASIDE_TEXT);
        report(slot);
    } else {
        send_job(slot, &job);
    }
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
    static const struct wf_work job = {.kind = WF_WORK_PAGING_JOB, .name = "update-queue"};
    struct wf_view view;

    wf_board_view(s->o.port->board, &view);
    bool sends = !s->draining && view.leading && view.ready &&
                 s->o.port->board->schema >= WF_SCHEMA_3 && !wf_is_set_aside(&job);
    WF_WORKING_ON(&job);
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
