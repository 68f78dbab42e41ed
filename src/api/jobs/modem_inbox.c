// SPDX-License-Identifier: Apache-2.0
// Fetches SMS replies from this node's modems. It runs on an API worker, which can reach both the
// cluster and the spool. A message stays in the modem until it is stored, and its ID makes it count once.
#include <string.h>

#include "api/core/fetches.h"
#include "api/jobs/button_health.h"
#include "api/jobs/commit.h"
#include "api/jobs/jobs.h"
#include "base/telemetry/log.h"
#include "delivery/notify/courier.h"
#include "delivery/notify/drivers/gammu.h"
#include "domain/pager/delivery/way.h"
#include "query/notifications/provider_reads.h"

enum {
    PAUSE_MS = 3000,    // between polls
    WATCH_SECONDS = 30, // how long one poll may watch an empty inbox
    POLL_MS = 85000,    // above that time and the script's own timeouts
    DELAYED_MS = 60000, // after such a gap, a reply may be older than the newest page
    FAILURES_SHOWN = 3, // in a row
};

struct wf_modem_inbox {
    struct wf_api *api;
    char provider[WF_NAME_MAX + 1];
    unsigned busy; // a poll, or replies that are not stored yet
    unsigned failures;
    bool incomplete; // the modem has messages that this round did not store
    char stored[WF_MODEM_BATCH * (WF_MODEM_ID_LEN + 1) + 1]; // IDs for the next poll to delete
    struct wf_button_health health;
    uint64_t next_poll, wanted_at, listed_at, prompt_until; // the loop's time
};

struct pending_reply {
    struct wf_modem_inbox *inbox;
    char id[WF_MODEM_ID_LEN + 1];
};

static void mark_stored(struct wf_modem_inbox *inbox, const char *id)
{
    size_t n = strlen(inbox->stored);
    snprintf(inbox->stored + n, sizeof inbox->stored - n, "%s ", id);
}

static void finish_step(struct wf_modem_inbox *inbox)
{
    inbox->next_poll = uv_now(inbox->api->o.loop) + PAUSE_MS;
    if (--inbox->busy == 0 && !inbox->incomplete)
        inbox->prompt_until = inbox->listed_at + DELAYED_MS;
}

static void on_stored(void *ctx, const Wf__Result *result, struct wf_arena *arena)
{
    struct pending_reply *p = ctx;
    (void)arena;
    if (result)
        mark_stored(p->inbox, p->id);
    else
        p->inbox->incomplete = true;
    finish_step(p->inbox);
}

static void propose(struct wf_modem_inbox *inbox, const struct wf_modem_sms *sms)
{
    Wf__ReplyCommand reply = WF__REPLY_COMMAND__INIT;
    Wf__Signer signer = WF__SIGNER__INIT;
    struct pending_reply p = {.inbox = inbox};
    reply.provider = signer.provider = inbox->provider;
    reply.from = sms->from;
    reply.text = sms->text;
    reply.id = sms->id;
    reply.delayed = inbox->listed_at >= inbox->prompt_until;
    snprintf(p.id, sizeof p.id, "%s", sms->id);
    inbox->busy++;
    // All SMS replies share one reserve.
    wf_commit_or_spool(inbox->api, &(struct wf_commit){WF__COMMAND__REQUEST_REPLY, &reply, &signer,
                                                       UINT64_MAX, on_stored, &p, sizeof p});
}

static void count_failure(struct wf_modem_inbox *inbox, const struct wf_dispatch_end *end)
{
    const Wf__Provider modem = {.channel = WF__CHANNEL__SMS, .vendor = WF__VENDOR__GAMMU};
    struct wf_fate f = {0};
    if (++inbox->failures != FAILURES_SHOWN)
        return;
    wf_carrier_judge(wf_carrier_for(&modem), end, &f);
    const char *why = f.outcome == WF__OUTCOME__SENT ? "gammu-modem's output is invalid" : f.detail;
    wf_log(WF_LOG_WARN, "cannot fetch replies from the modem", "provider", inbox->provider, "why",
           why, NULL);
    snprintf(inbox->health.problem, sizeof inbox->health.problem, "replies do not work: %.160s",
             why);
}

static void on_listed(void *ctx, const struct wf_dispatch_end *end)
{
    struct wf_modem_inbox *inbox = ctx;
    struct wf_api *api = inbox->api;
    struct wf_modem_sms messages[WF_MODEM_BATCH];
    struct wf_arena arena;
    wf_arena_init_sure(&arena);
    int n = end->failure || end->status ? -1 : wf_gammu_inbox(&arena, end->body, messages);
    inbox->listed_at = uv_now(api->o.loop);
    inbox->incomplete = n < 0 || n == WF_MODEM_BATCH;
    if (n < 0) {
        count_failure(inbox, end);
    } else {
        inbox->failures = 0;
        *inbox->stored = *inbox->health.problem = '\0';
    }
    for (int i = 0; i < n; i++) {
        if (!*messages[i].from)
            mark_stored(inbox, messages[i].id);
        else if (api->draining || wf_api_fenced(api, NULL))
            inbox->incomplete = true;
        else
            propose(inbox, &messages[i]);
    }
    finish_step(inbox);
    wf_arena_free(&arena);
}

static void poll_inbox(struct wf_modem_inbox *inbox, const Wf__Provider *provider)
{
    struct wf_api *api = inbox->api;
    struct wf_courier *courier = wf_api_courier(api);
    struct wf_arena arena;
    struct wf_letter l = {.arena = &arena, .provider = provider, .programs = api->o.programs};
    struct wf_dispatch e = {0};
    struct wf_fate f = {0};
    inbox->wanted_at = uv_now(api->o.loop);
    if (!courier || inbox->busy || inbox->wanted_at < inbox->next_poll)
        return;
    wf_arena_init_sure(&arena);
    // A reply counts as delayed until a poll has emptied the inbox, so that poll must end at once.
    bool idle = !inbox->incomplete && !*inbox->stored &&
                inbox->wanted_at + 1000 * WATCH_SECONDS + 5 * PAUSE_MS < inbox->prompt_until;
    wf_gammu_receive(&l, inbox->stored, idle ? WATCH_SECONDS : 0, &e, &f);
    // The health check reports a failure to start.
    inbox->busy += !f.outcome && wf_courier_send(courier, &e, POLL_MS, on_listed, inbox);
    wf_arena_free(&arena);
}

// Returns the provider's slot, or takes over the least recently used slot. NULL: none is free.
static struct wf_modem_inbox *find_inbox(struct wf_api *api, struct wf_modem_inbox *all,
                                         const char *provider)
{
    struct wf_modem_inbox *oldest = NULL;
    for (size_t i = 0; i < WF_PROVIDERS_MAX; i++) {
        struct wf_modem_inbox *inbox = &all[i];
        if (inbox->api && strcmp(inbox->provider, provider) == 0)
            return inbox;
        if (!inbox->busy && (!oldest || inbox->wanted_at < oldest->wanted_at))
            oldest = inbox;
    }
    if (oldest) {
        *oldest = (struct wf_modem_inbox){.api = api};
        snprintf(oldest->provider, sizeof oldest->provider, "%s", provider);
    }
    return oldest;
}

static void tick(struct wf_api *api, void *state)
{
    char name[WF_NAME_MAX + 1] = "";
    struct wf_polled_provider p;
    struct wf_view view;
    if (!api->o.polls || !api->o.programs || api->draining)
        return;
    bool degraded = wf_spool_stranded(api);
    wf_board_view(api->o.port->board, &view);
    if (view.fenced || !(view.ready || degraded))
        return;
    while (
        wf_state_next_polled(api->reader, WF__CHANNEL__SMS, name, view.leader, api->o.node, &p)) {
        bool ours = p.provider->vendor == WF__VENDOR__GAMMU && !p.provider->one_way &&
                    wf_way_allows(p.provider, api->o.node);
        snprintf(name, sizeof name, "%s", p.provider->name);
        struct wf_modem_inbox *inbox = ours ? find_inbox(api, state, name) : NULL;
        if (!inbox)
            continue;
        poll_inbox(inbox, p.provider);
        if (p.check && !degraded && !*p.check->failure != !*inbox->health.problem)
            wf_button_health_report(api, &inbox->health, name, p.check->milliseconds);
    }
}

const struct wf_api_job wf_modem_job = {.work = {.kind = WF_WORK_JOB, .name = "modem-replies"},
                                        .size = WF_PROVIDERS_MAX * sizeof(struct wf_modem_inbox),
                                        .tick = tick};
