// SPDX-License-Identifier: Apache-2.0
// Fetches button presses and /start commands from Telegram, so a bot needs no public hostname. It runs
// on an API worker, which can reach both the cluster and the spool.
//
// Telegram allows one poller per bot, normally the leader. Nodes without a quorum poll briefly, too.
// They leave a press unconfirmed for some seconds, so that each side of a partition sees it; the state
// machine counts it once. While polls keep failing, the node's health check of the provider says why.
#include <openssl/crypto.h>
#include <string.h>

#include "api/core/fetches.h"
#include "api/jobs/button_health.h"
#include "api/jobs/commit.h"
#include "api/jobs/jobs.h"
#include "base/telemetry/log.h"
#include "base/text/words.h"
#include "delivery/notify/courier.h"
#include "delivery/notify/telegram.h"
#include "state/paging.h"
#include "query/notifications/provider_reads.h"
#include "state/degraded/spooled.h"

enum {
    LONG_POLL_S = 20,
    REQUEST_MS = 8000,
    SHARE_MS = 10000,   // a press stays unconfirmed for other nodes; Telegram keeps it for 150 s
    PAUSE_MS = 1500,    // between short polls, and after a failure
    REFUSED_MS = 30000, // after a rejected token
    FAILURES_SHOWN = 5, // in a row; a change of leader causes one or two
    ID_REPLIES_MAX = 5, // per poll: anybody can write to a bot, and pages share its rate limit
    TOAST_MAX = 200,
};

struct wf_telegram_bot {
    struct wf_api *api;
    char provider[WF_NAME_MAX + 1];
    uint8_t secret_hash[WF_HASH_SIZE]; // update IDs belong to one token
    unsigned busy;                     // a poll, or presses that are not stored yet
    unsigned failures;
    long long handled; // the newest update that is not confirmed, or 0
    bool confirming;   // the current poll confirms it
    bool singly;       // the last batch was too large to read
    struct wf_button_health health;
    uint64_t next_poll, shared_until, wanted_at; // the loop's time
};

struct press {
    struct wf_telegram_bot *bot;
    char query[WF_ACCOUNT_MAX + 1];
};

static const char try_again[] = "Watchfire could not save this. Press the button again.";

// Frees the parameters. False if no request was started.
static bool call(struct wf_telegram_bot *bot, const char *method, json_t *parameters,
                 wf_trip_fn *done)
{
    struct wf_api *api = bot->api;
    struct wf_courier *courier = wf_api_courier(api);
    unsigned ms =
        REQUEST_MS + 1000 * (unsigned)json_integer_value(json_object_get(parameters, "timeout"));
    char secret[WF_SECRET_MAX + 1];
    struct wf_arena arena;
    struct wf_letter l = {.arena = &arena, .secret = secret};
    struct wf_dispatch e = {0};
    struct wf_fate f = {0};
    struct wf_bytes sealed;
    struct wf_err err;
    if (!courier ||
        wf_state_provider(api->reader, bot->provider, &l.provider, &sealed, &err) != WF_OK ||
        l.provider->channel != WF__CHANNEL__TELEGRAM ||
        wf_pager_key_unseal(api->o.pager_key, bot->provider, sealed, secret, &err) != WF_OK) {
        json_decref(parameters);
        return false;
    }
    wf_arena_init_sure(&arena);
    wf_telegram_call(&l, method, parameters, &e, &f);
    bool started = !f.outcome && wf_courier_send(courier, &e, ms, done, bot);
    OPENSSL_cleanse(secret, sizeof secret);
    wf_arena_free(&arena);
    return started;
}

// A reply that is lost is not repeated: the person can ask again.
static void on_replied(void *bot, const struct wf_dispatch_end *end)
{
    (void)bot, (void)end;
}

// --- button presses ---

static void toast(struct wf_telegram_bot *bot, struct wf_arena *a, const char *query,
                  const char *text)
{
    call(bot, "answerCallbackQuery",
         json_pack("{ss ss sb}", "callback_query_id", query, "text",
                   wf_arena_cut(a, text, TOAST_MAX), "show_alert", true),
         on_replied);
}

static void on_stored(void *ctx, const Wf__Result *result, struct wf_arena *arena)
{
    struct press *p = ctx;
    const char *text = result ? wf_answer_text(arena, result) : NULL;
    if (!text)
        text = result && result->code == WF_OK ? "Saved." : try_again;
    toast(p->bot, arena, p->query, text);
    p->bot->busy--;
}

// A card's button acts for whoever pressed it, and a page's button for the page's recipient.
static void propose(struct wf_telegram_bot *bot, const struct wf_telegram_update *u, bool card)
{
    Wf__AnswerCommand answer = WF__ANSWER_COMMAND__INIT;
    Wf__ButtonCommand button = WF__BUTTON_COMMAND__INIT;
    Wf__Signer signer = WF__SIGNER__INIT;
    struct press p = {.bot = bot};
    answer.page = button.page = wf_page_token_number(u->token);
    answer.answer = button.answer = u->answer;
    answer.credential = WF__PAGE_CREDENTIAL__REPLY;
    button.member = u->user;
    button.id = u->query;
    signer.provider = bot->provider;
    signer.secret_hash = (ProtobufCBinaryData){sizeof bot->secret_hash, bot->secret_hash};
    snprintf(p.query, sizeof p.query, "%s", u->query);
    bot->busy++;
    struct wf_commit commit = {card ? WF__COMMAND__REQUEST_BUTTON : WF__COMMAND__REQUEST_ANSWER,
                               card ? &button.base : &answer.base,
                               &signer,
                               answer.page,
                               on_stored,
                               &p,
                               sizeof p};
    wf_commit_or_spool(bot->api, &commit);
}

// Returns why the press does not count, or NULL. d may be NULL.
static const char *refusal(const struct wf_telegram_bot *bot, const struct wf_telegram_update *u,
                           const Wf__Delivery *d)
{
    bool sent_by_bot = false;
    for (size_t i = 0; d && i < d->page->n_attempts; i++)
        sent_by_bot |= strcmp(d->page->attempts[i]->provider, bot->provider) == 0;
    if (!sent_by_bot || !wf_page_token_ok(bot->api->o.pager_key, u->token, d->page->key))
        return "This button no longer works. Open the alert in Watchfire.";
    if (!d->page->post && strcmp(d->address, u->user) != 0)
        return "Only the person who was paged can use this button.";
    return NULL;
}

static void handle_press(struct wf_telegram_bot *bot, struct wf_arena *a,
                         const struct wf_telegram_update *u)
{
    struct wf_api *api = bot->api;
    uint64_t page = wf_page_token_number(u->token);
    bool provisional = page >= WF_PROVISIONAL;
    bool spools =
        wf_spools_at_once(api, WF__COMMAND__REQUEST_ANSWER, &(Wf__AnswerCommand){.page = page});
    struct wf_state_reader *real = wf_spool_view(api, spools);
    const Wf__Delivery *d = NULL;
    struct wf_err err;
    bool known = wf_state_delivery(api->reader, page, &d, &err) == WF_OK;
    const char *problem = refusal(bot, u, known ? d : NULL);
    bool card = known && d->page->post;
    wf_spool_unview(api, real);
    if (spools || provisional) {
        bot->shared_until = uv_now(api->o.loop) + SHARE_MS;
        if (!known)
            return; // another node may have sent the page
    }
    if (problem)
        toast(bot, a, u->query, problem);
    else
        propose(bot, u, card);
}

// --- polling ---

static void tell_chat_id(struct wf_telegram_bot *bot, struct wf_arena *a, long long chat)
{
    const char *text = chat > 0 ? wf_arena_printf(a,
                                                  "Your chat ID is %lld\nAdd it as a Telegram "
                                                  "contact method in your Watchfire profile.",
                                                  chat)
                                : wf_arena_printf(a,
                                                  "This chat's ID is %lld\nFor a team's chat "
                                                  "channel in Watchfire, enter telegram:%lld",
                                                  chat, chat);
    call(bot, "sendMessage", json_pack("{sI ss}", "chat_id", chat, "text", text), on_replied);
}

// False if the body is no list of updates. A single update that is too large is skipped, because it
// would block all others.
static bool handle_updates(struct wf_telegram_bot *bot, struct wf_arena *a, struct wf_bytes body)
{
    struct wf_telegram_update updates[WF_TELEGRAM_BATCH];
    int n = wf_telegram_updates(a, body, updates), replies = 0;
    long long unread = n < 0 ? wf_telegram_first_id(a, body) : 0;
    if (n < 0 && !unread)
        return false;
    if (bot->confirming)
        bot->handled = 0; // after an idle week, IDs restart at random
    if (bot->singly && unread > bot->handled)
        bot->handled = unread;
    bot->singly = n < 0;
    for (int i = 0; i < n; i++) {
        if (updates[i].id <= bot->handled)
            continue;
        bot->handled = updates[i].id;
        if (updates[i].query)
            handle_press(bot, a, &updates[i]);
        else if (updates[i].asking_chat && replies++ < ID_REPLIES_MAX)
            tell_chat_id(bot, a, updates[i].asking_chat);
    }
    return true;
}

static void back_off(struct wf_telegram_bot *bot, const struct wf_dispatch_end *end)
{
    struct wf_fate f = {0};
    bool rejected = end->status == 401 || end->status == 404;
    wf_carrier_judge(wf_carrier_of(WF__CHANNEL__TELEGRAM), end, &f);
    bot->next_poll = uv_now(bot->api->o.loop) + (rejected ? REFUSED_MS : PAUSE_MS) +
                     f.retry_after_seconds * UINT64_C(1000);
    if (++bot->failures != FAILURES_SHOWN)
        return;
    const char *why = end->status == 409
                          ? "the bot has a webhook, or another program or server polls it"
                          : wf_text_or(f.detail, "Telegram's response is invalid");
    wf_log(WF_LOG_WARN, "cannot fetch button presses from Telegram", "provider", bot->provider,
           "why", why, NULL);
    snprintf(bot->health.problem, sizeof bot->health.problem, "buttons do not work: %.160s", why);
}

static void forget_failures(struct wf_telegram_bot *bot)
{
    bot->failures = 0;
    *bot->health.problem = '\0';
}

static void on_updates(void *ctx, const struct wf_dispatch_end *end)
{
    struct wf_telegram_bot *bot = ctx;
    struct wf_arena arena;
    bot->busy--;
    if (bot->api->draining || wf_api_fenced(bot->api, NULL))
        return; // the next poller gets the same updates
    wf_arena_init_sure(&arena);
    if (end->status == 200 && handle_updates(bot, &arena, end->body))
        forget_failures(bot);
    else
        back_off(bot, end);
    wf_arena_free(&arena);
}

static void poll_bot(struct wf_telegram_bot *bot)
{
    uint64_t now = bot->wanted_at = uv_now(bot->api->o.loop);
    bool brief = wf_spool_stranded(bot->api);
    if (bot->busy || now < bot->next_poll)
        return;
    bot->confirming = bot->handled && now >= bot->shared_until;
    bot->next_poll = brief ? now + PAUSE_MS : 0;
    bot->busy += call(
        bot, "getUpdates",
        json_pack("{sI si si s[sss]}", "offset", bot->confirming ? bot->handled + 1 : 0LL, "limit",
                  bot->singly ? 1 : WF_TELEGRAM_BATCH, "timeout", brief ? 0 : LONG_POLL_S,
                  "allowed_updates", "callback_query", "message", "channel_post"),
        on_updates);
}

// Returns the slot of the provider and its current token, or takes over the least recently used one.
// NULL: none is free.
static struct wf_telegram_bot *find_bot(struct wf_api *api, struct wf_telegram_bot *all,
                                        const char *name)
{
    struct wf_telegram_bot wanted = {.api = api}, *oldest = NULL;
    const Wf__Provider *p;
    struct wf_bytes sealed;
    struct wf_err err;
    if (wf_state_provider(api->reader, name, &p, &sealed, &err) != WF_OK || sealed.len == 0)
        return NULL;
    snprintf(wanted.provider, sizeof wanted.provider, "%s", name);
    wf_hash_pair(sealed.data, sealed.len, "", 0, wanted.secret_hash); // differs between providers
    for (struct wf_telegram_bot *b = all; b < all + WF_PROVIDERS_MAX; b++) {
        if (memcmp(b->secret_hash, wanted.secret_hash, WF_HASH_SIZE) == 0)
            return b;
        if (!b->busy && (!oldest || b->wanted_at < oldest->wanted_at))
            oldest = b;
    }
    if (oldest)
        *oldest = wanted;
    return oldest;
}

static void tick(struct wf_api *api, void *state)
{
    char name[WF_NAME_MAX + 1] = "";
    struct wf_polled_provider p;
    struct wf_view view;
    if (!api->o.polls || api->draining)
        return;
    wf_board_view(api->o.port->board, &view);
    if (view.fenced || !(view.ready || wf_spool_stranded(api)))
        return;
    while (wf_state_next_polled(api->reader, WF__CHANNEL__TELEGRAM, name, view.leader, api->o.node,
                                &p)) {
        bool ours =
            !p.provider->one_way && (wf_spool_stranded(api) || strcmp(p.poller, api->o.node) == 0);
        // The next read frees p's contents.
        bool checked = p.check && !wf_spool_stranded(api), shown = checked && *p.check->failure;
        uint32_t milliseconds = checked ? p.check->milliseconds : 0;
        snprintf(name, sizeof name, "%s", p.provider->name);
        struct wf_telegram_bot *bot = ours || shown ? find_bot(api, state, name) : NULL;
        if (!bot)
            continue;
        if (ours)
            poll_bot(bot);
        else
            forget_failures(bot);
        if (checked && shown != (*bot->health.problem != '\0'))
            wf_button_health_report(api, &bot->health, name, milliseconds);
    }
}

const struct wf_api_job wf_telegram_job = {
    .work = {.kind = WF_WORK_JOB, .name = "telegram-replies"},
    .size = WF_PROVIDERS_MAX * sizeof(struct wf_telegram_bot),
    .tick = tick};
