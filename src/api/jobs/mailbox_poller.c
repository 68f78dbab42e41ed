// SPDX-License-Identifier: Apache-2.0
// Polls IMAP mailboxes, each on a temporary thread, and proposes their emails. It runs on an API worker,
// which can reach both the cluster and the spool.
//
// The leader polls. While a mailbox fails, all nodes try, and the node that succeeds continues until the
// leader succeeds too. Nodes without a quorum poll into their spools. The state machine counts each email
// once (state/integrations/mailbox.h), so none of this needs a lease.
#include <openssl/crypto.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "api/core/fetches.h"
#include "api/core/spooling.h"
#include "api/jobs/jobs.h"
#include "base/telemetry/log.h"
#include "base/work/set_aside.h"
#include "base/work/task.h"
#include "inbound/imap/poll.h"
#include "delivery/notify/access_tokens.h"
#include "delivery/notify/courier.h"
#include "delivery/notify/resolver.h"
#include "proto/time.h"
#include "state/integrations/mailbox.h"

enum {
    STARTS_MAX = 8,  // per second: mail servers limit an account's connections
    TOKEN_MS = 8000, // for the OAuth2 token endpoint
    BACKOFF_MS = WF_MAILBOX_REPORT_S * 1000, // the longest pause of the leader
    FOLLOWER_FACTOR = 4, // how much longer the other nodes pause after a refused login
    MERGE_MS =
        5000, // after a quorum forms, so that spooled emails arrive with their acknowledgements
};

struct running_poll {
    struct wf_imap_poll imap;
    struct wf_work work;
    const Wf__MailboxCondition *condition; // as these three were when the poll began
    bool has_poller, alerting, degraded;
    bool leading;
    char secret[WF_SECRET_MAX + 1];
    struct wf_oauth_secret oauth;
    struct wf_lookup *lookup;
    struct wf_task task;
    bool reading; // the task has started, and its result is not collected yet
    size_t proposed;
};

struct poller {
    struct wf_api *api;
    char name[WF_USER_NAME_MAX + 1];
    int64_t generation;
    uint64_t revision;
    uint32_t withheld;                 // see struct wf_imap_poll
    uint64_t next_poll, failing_since; // the loop's time
    uint64_t login_pause;              // after the last poll, if its login was refused; otherwise 0
    bool seen;                         // in this round
    bool waiting;                      // for a token or a proposal; counted in api->jobs
    struct running_poll *poll;         // or NULL
    struct wf_access_tokens tokens;
    LIST_ENTRY(poller) others;
};

struct pollers {
    LIST_HEAD(, poller) all;
    char after[WF_USER_NAME_MAX + 1]; // where this round continues
    uint64_t ready_since;
};

static const uint8_t token_id[WF_HASH_SIZE] = {1}; // a poller has one token
static const char no_memory[] = "the server is out of memory or threads";

static void free_poll(struct poller *p)
{
    struct running_poll *r = p->poll;

    if (!r)
        return;
    wf_task_join(&r->task);
    wf_lookup_close(r->lookup);
    OPENSSL_cleanse(r->secret, sizeof r->secret);
    OPENSSL_cleanse(&r->oauth, sizeof r->oauth);
    wf_arena_free(&r->imap.arena);
    free(r);
    p->poll = NULL;
}

static void free_poller(struct poller *p)
{
    free_poll(p);
    wf_access_tokens_drop(&p->tokens, NULL);
    free(p);
}

static void begin_wait(struct poller *p)
{
    p->waiting = true;
    p->api->jobs++;
}

// False if the node is shutting down. The poller is freed then.
static bool end_wait(struct poller *p)
{
    p->waiting = false;
    p->api->jobs--;
    if (!p->api->draining)
        return true;
    free_poller(p);
    return false;
}

// --- proposing ---

// If a command is lost, the next poll begins at the stored cursor and makes it again.
static void propose(struct poller *p, int request_case, const void *request,
                    void (*done)(struct wf_ask *))
{
    struct wf_api *api = p->api;
    struct wf_command c;

    wf_command_by_node(&c, api->o.node, "", request_case, request);
    c.m.sender = api->o.node;
    if (wf_port_ask(p->poll->degraded ? api->o.spool : api->o.port, wf_ask_command(&c, done, p)) ==
        WF_OK)
        begin_wait(p);
    else
        free_poll(p);
}

static void on_reported(struct wf_ask *ask)
{
    struct poller *p = ask->user;

    wf_ask_free(ask);
    if (end_wait(p))
        free_poll(p);
}

// Without a quorum, the fault may be this node's network. A signal reaches the cluster only if it has
// paged somebody.
static void report_degraded(struct poller *p, const char *failure)
{
    struct running_poll *r = p->poll;
    const Wf__Mailbox *m = r->imap.mailbox;
    Wf__Signal s = wf_mailbox_unreadable_signal(&r->imap.arena, m, failure);
    Wf__SignalCommand c = WF__SIGNAL_COMMAND__INIT;
    bool overdue = uv_now(p->api->o.loop) - p->failing_since >= (uint64_t)wf_mailbox_grace_ms(m);

    c.service = m->service;
    c.signal = &s;
    c.resolve = !*failure;
    if (c.resolve ? r->alerting : overdue && !r->alerting) {
        p->failing_since = 0;
        propose(p, WF__COMMAND__REQUEST_SIGNAL, &c, on_reported);
    } else {
        free_poll(p);
    }
}

static bool is_news(const struct poller *p, const char *failure)
{
    const struct running_poll *r = p->poll;
    bool ours = strcmp(r->condition->node, p->api->o.node) == 0;

    if (*failure)
        return (ours || !r->has_poller) && strcmp(r->condition->failure, failure) != 0;
    return !ours || !r->has_poller || r->alerting ||
           llabs(r->imap.now - wf_timestamp_ms(r->condition->polled_at) / 1000) >=
               WF_MAILBOX_REPORT_S;
}

// Mail servers lock an account after too many refused logins, so each refusal doubles the pause.
static uint64_t next_pause(struct poller *p)
{
    const struct running_poll *r = p->poll;
    const Wf__Mailbox *m = r->imap.mailbox;
    uint64_t every =
        (uint64_t)(m->every ? wf_duration_ms(m->every) : WF_MAILBOX_EVERY_S * INT64_C(1000));

    p->login_pause = r->imap.rejected ? MIN(MAX(2 * p->login_pause, every), BACKOFF_MS) : 0;
    uint64_t pause = MAX(p->login_pause * (r->leading || r->degraded ? 1 : FOLLOWER_FACTOR),
                         MIN(r->imap.backoff_ms, BACKOFF_MS));
    if (r->degraded && !r->alerting) { // only a poll can then raise the alert
        uint64_t now = uv_now(p->api->o.loop);
        uint64_t overdue =
            (p->failing_since ? p->failing_since : now) + (uint64_t)wf_mailbox_grace_ms(m);
        pause = MIN(pause, overdue > now ? overdue - now : 0);
    }
    return MAX(pause, every);
}

// Ends the poll. failure is "" after a success.
static void report(struct poller *p, const char *failure)
{
    struct running_poll *r = p->poll;
    Wf__MailboxCommand c = WF__MAILBOX_COMMAND__INIT;
    uint64_t now = uv_now(p->api->o.loop);

    if (*failure || !r->imap.more)
        p->next_poll = now + next_pause(p);
    if (!*failure) {
        p->failing_since = 0;
    } else if (!p->failing_since) {
        p->failing_since = now;
        wf_log(WF_LOG_WARN, "cannot read a mailbox", "mailbox", p->name, "why", failure, NULL);
    }
    c.name = p->name;
    c.generation = p->generation;
    c.failure = failure;
    c.more = r->imap.more && !*failure;
    if (r->degraded)
        report_degraded(p, failure);
    else if (is_news(p, failure))
        propose(p, WF__COMMAND__REQUEST_MAILBOX, &c, on_reported);
    else
        free_poll(p);
}

static void on_step(struct wf_ask *ask);

static void propose_next(struct poller *p)
{
    struct running_poll *r = p->poll;

    if (r->proposed < r->imap.n_steps)
        propose(p, WF__COMMAND__REQUEST_MAILBOX, &r->imap.steps[r->proposed++], on_step);
    else
        report(p, r->imap.failure ? r->imap.failure : "");
}

// Returns why the command was not applied, or NULL.
static const char *refusal_of(struct wf_arena *a, const struct wf_ask *ask)
{
    if (ask->err)
        return ask->err->msg;
    const Wf__Result *r =
        wf_arena_unpack(a, &wf__result__descriptor, ask->result.len, ask->result.data);
    if (r && r->code == WF_OK)
        return NULL;
    return r && r->n_messages > 0 ? r->messages[0] : "it was refused";
}

static bool is_skipped(struct wf_arena *a, const struct wf_ask *ask)
{
    if (ask->err)
        return false;
    const Wf__Result *r =
        wf_arena_unpack(a, &wf__result__descriptor, ask->result.len, ask->result.data);
    return r && r->detail && wf_reason_is(r->detail->reason, WF_WHY_SKIPPED);
}

static void on_step(struct wf_ask *ask)
{
    struct poller *p = ask->user;

    if (end_wait(p)) {
        struct wf_arena *a = &p->poll->imap.arena;
        const char *refusal = refusal_of(a, ask);
        if (!refusal) {
            propose_next(p);
        } else if (is_skipped(a, ask) && p->poll->imap.steps[p->poll->proposed - 1].signal) {
            p->poll->imap.steps[--p->poll->proposed].signal = NULL; // only move past the email
            propose_next(p);
        } else if (ask->err && !p->poll->degraded && wf_spools_after(p->api, ask->err)) {
            p->poll->degraded = true;
            p->poll->proposed--;
            propose_next(p);
        } else {
            report(p, wf_arena_printf(a, "the next email cannot be stored: %s", refusal));
        }
    }
    wf_ask_free(ask);
}

// --- polling ---

static void run_poll(void *imap)
{
    wf_imap_poll_run(imap);
}

static void on_addresses(void *poller, struct curl_slist *addresses)
{
    struct running_poll *r = ((struct poller *)poller)->poll;

    r->imap.login.addresses = addresses;
    r->reading = wf_task_start(&r->task, &r->work, WF_HANG_THREAD, run_poll, &r->imap) == 0;
    if (!r->reading)
        report(poller, no_memory);
}

static void connect_to_server(struct poller *p)
{
    p->poll->lookup = wf_lookup_start(p->api->o.loop, p->poll->imap.login.url, on_addresses, p);
    if (!p->poll->lookup)
        on_addresses(p, NULL);
}

static void on_token(void *poller, const struct wf_dispatch_end *end)
{
    struct poller *p = poller;

    if (!end_wait(p))
        return;
    uint64_t now = uv_now(p->api->o.loop);
    const char *failure = wf_access_tokens_put(&p->tokens, token_id, &p->poll->oauth, end, now);
    p->poll->imap.rejected = end->status >= 400 && end->status < 500;
    p->poll->imap.backoff_ms = end->retry_after_seconds * 1000;
    p->poll->imap.login.token = wf_access_tokens_get(&p->tokens, token_id, now);
    if (failure)
        report(p, failure);
    else
        connect_to_server(p);
}

static void log_in(struct poller *p, struct wf_courier *courier)
{
    struct running_poll *r = p->poll;
    const Wf__Mailbox *m = r->imap.mailbox;
    struct wf_imap_login *login = &r->imap.login;

    login->url = m->url;
    login->account = m->account;
    login->ca = p->api->o.provider_ca;
    login->password = *m->oauth_token_url ? NULL : r->secret;
    login->token = wf_access_tokens_get(&p->tokens, token_id, uv_now(p->api->o.loop));
    if (login->password || login->token) {
        connect_to_server(p);
        return;
    }
    wf_oauth_secret_parse(true, p->name, r->secret, &r->oauth);
    const struct wf_dispatch request = {
        .url = m->oauth_token_url,
        .body =
            wf_access_token_form(&r->imap.arena, m->oauth_client_id, m->oauth_scope, &r->oauth)};
    if (wf_courier_send(courier, &request, TOKEN_MS, on_token, p))
        begin_wait(p);
    else
        report(p, no_memory);
}

static void start(struct poller *p, const struct wf_polled_mailbox *m, bool leading, bool degraded)
{
    struct wf_courier *courier = wf_api_courier(p->api); // also initialises libcurl
    struct running_poll *r = courier ? calloc(1, sizeof *r) : NULL;
    struct wf_err err;

    if (!r)
        return;
    struct wf_arena *a = &r->imap.arena;
    wf_arena_init_sure(a);
    p->poll = r;
    r->work = wf_work_of(WF_WORK_MAILBOX, "", p->name, p->revision + (uint64_t)p->generation);
    WF_WORKING_ON(&r->work);
    r->imap.mailbox = wf_arena_clone(a, &m->row.mailbox->base);
    Wf__MailboxCursor cursor = *m->row.cursor;
    cursor.memory = NULL;
    r->imap.cursor = wf_arena_clone(a, &cursor.base);
    r->imap.generation = p->generation;
    r->imap.withheld = p->withheld;
    r->imap.now = wf_api_time(p->api) / 1000;
    r->condition = wf_arena_clone(a, &m->row.condition->base);
    r->has_poller = m->has_poller;
    r->alerting = m->alerting;
    r->degraded = degraded;
    r->leading = leading;
    if (wf_is_set_aside(&r->work)) // the failure makes the other nodes take over
        report(p, WF_SET_ASIDE_TEXT);
    else if (wf_pager_key_unseal(p->api->o.pager_key, wf_arena_printf(a, WF_MAILBOX_SEAL, p->name),
                                 m->row.sealed, r->secret, &err) == WF_OK)
        log_in(p, courier);
    else
        report(
            p,
            "the secret cannot be decrypted: check the servers' encryption key, or set it again");
}

static void collect(struct poller *p)
{
    struct running_poll *r = p->poll;

    if (!r || !r->reading || !wf_task_ended(&r->task))
        return;
    WF_WORKING_ON(&r->work);
    r->reading = false;
    p->withheld = r->imap.withheld;
    if (r->imap.rejected)
        wf_access_tokens_drop(&p->tokens, NULL);
    propose_next(p);
}

// --- scheduling ---

// Returns NULL if out of memory.
static struct poller *poller_of(struct wf_api *api, struct pollers *pollers, const char *name)
{
    struct poller *p = LIST_FIRST(&pollers->all);

    while (p && strcmp(p->name, name) != 0)
        p = LIST_NEXT(p, others);
    if (p)
        return p;
    p = calloc(1, sizeof *p);
    if (p) {
        p->api = api;
        snprintf(p->name, sizeof p->name, "%s", name);
        LIST_INSERT_HEAD(&pollers->all, p, others);
    }
    return p;
}

// True if a poll was started.
static bool poll_if_due(struct wf_api *api, struct pollers *pollers,
                        const struct wf_polled_mailbox *m, bool leading, bool degraded)
{
    const Wf__MailboxCondition *c = m->row.condition;
    bool ours = leading || degraded || c->state == WF__MAILBOX_STATE__FAILING ||
                strcmp(c->node, api->o.node) == 0;
    struct poller *p = ours && c->has_secret && !m->row.mailbox->disabled
                           ? poller_of(api, pollers, m->row.mailbox->name)
                           : NULL;

    if (p)
        p->seen = true;
    if (!p || p->poll)
        return false;
    if (p->generation != m->row.generation || p->revision != m->row.mailbox->revision) {
        p->generation = m->row.generation;
        p->revision = m->row.mailbox->revision;
        p->next_poll = p->login_pause = 0;
        wf_access_tokens_drop(&p->tokens, NULL);
    }
    if (uv_now(api->o.loop) < p->next_poll)
        return false;
    start(p, m, leading, degraded);
    return true;
}

static void end_round(struct pollers *pollers)
{
    *pollers->after = '\0';
    for (struct poller *p = LIST_FIRST(&pollers->all), *next; p; p = next) {
        next = LIST_NEXT(p, others);
        if (p->seen || p->poll) {
            p->seen = false;
        } else {
            LIST_REMOVE(p, others);
            free_poller(p);
        }
    }
}

static void continue_round(struct wf_api *api, struct pollers *pollers, bool leading, bool degraded)
{
    struct wf_state_reader *real = wf_spool_view(api, degraded);
    struct wf_polled_mailbox m;
    unsigned starts = 0;

    while (starts < STARTS_MAX &&
           wf_state_next_mailbox(api->reader, pollers->after, wf_api_time(api), &m)) {
        snprintf(pollers->after, sizeof pollers->after, "%s", m.row.mailbox->name);
        starts += poll_if_due(api, pollers, &m, leading, degraded);
    }
    wf_spool_unview(api, real);
    if (starts < STARTS_MAX)
        end_round(pollers);
}

static void tick(struct wf_api *api, void *state)
{
    struct pollers *pollers = state;
    uint64_t now = uv_now(api->o.loop);
    struct wf_view view;

    if (!api->o.polls || api->draining)
        return;
    for (struct poller *p = LIST_FIRST(&pollers->all); p; p = LIST_NEXT(p, others))
        collect(p);
    wf_board_view(api->o.port->board, &view);
    bool degraded = wf_spools_call(api, WF__COMMAND__REQUEST_MAILBOX, NULL);
    if (pollers->ready_since == 0 || !view.ready)
        pollers->ready_since = now;
    if (degraded || now - pollers->ready_since >= MERGE_MS)
        continue_round(api, pollers, view.leading, degraded);
}

static void stop(struct wf_api *api, void *state)
{
    struct pollers *pollers = state;
    (void)api;
    for (struct poller *p = LIST_FIRST(&pollers->all); p; p = LIST_NEXT(p, others))
        if (p->poll)
            p->poll->imap.login.aborted = true;
    for (struct poller *p = LIST_FIRST(&pollers->all), *next; p; p = next) {
        next = LIST_NEXT(p, others);
        if (!p->waiting)
            free_poller(p);
    }
    LIST_INIT(&pollers->all);
}

const struct wf_api_job wf_mailbox_job = {
    .work = {.kind = WF_WORK_JOB, .name = "mailbox-scheduler"},
    .size = sizeof(struct pollers),
    .tick = tick,
    .stop = stop};
