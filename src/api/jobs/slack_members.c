// SPDX-License-Identifier: Apache-2.0
// Keeps the matches between Slack's members and users current (state/chat/messages/chat_matches.h). One node lists the
// workspace's members every few minutes, and soon after an email address has changed. Only a complete list changes
// anything, so an outage of Slack ends no match.
#include <openssl/crypto.h>
#include <stdio.h>
#include <string.h>

#include "api/core/fetches.h"
#include "api/jobs/jobs.h"
#include "base/telemetry/log.h"
#include "delivery/notify/courier.h"
#include "delivery/notify/slack_members.h"
#include "state/core/db/schema.h"
#include "state/paging.h"
#include "state/chat/messages/chat_matches.h"
#include "query/notifications/provider_reads.h"

enum {
    REQUEST_MS = 20000,
    PAGE_PAUSE_MS = 3500, // Slack allows 20 pages a minute
    RETRY_MS = 60000,
    ROUND_MS = 300000,
    PAGES_MAX = 1000,
    PROPOSALS_MAX = 40, // the next round continues
};

enum stage { IDLE, WORKSPACE, MEMBERS, STORING };

struct job {
    struct wf_api *api;
    enum stage stage;
    bool busy;                         // with a request or a proposal
    uint64_t next_round, next_request; // the loop's time
    uint8_t inputs[WF_HASH_SIZE];      // of the last round
    bool failing;

    // Of the current round.
    struct wf_arena arena;
    const char *provider, *workspace;
    struct wf_slack_members list;
    int64_t newest_match; // when it began
    unsigned pages, proposals;
    bool missing_scope;
};

// Describes the stage's request. The letter's secret is not kept.
static bool describe(struct job *job, struct wf_arena *a, const char *provider,
                     struct wf_dispatch *e)
{
    struct wf_api *api = job->api;
    char secret[WF_SECRET_MAX + 1];
    struct wf_letter l = {.arena = a, .secret = secret};
    struct wf_bytes sealed;
    struct wf_err err;
    bool described =
        wf_state_provider(api->reader, provider, &l.provider, &sealed, &err) == WF_OK &&
        l.provider->channel == WF__CHANNEL__SLACK &&
        wf_pager_key_unseal(api->o.pager_key, provider, sealed, secret, &err) == WF_OK &&
        (job->stage == MEMBERS ? wf_slack_members_request(&l, job->list.cursor, e)
                               : wf_slack_workspace_request(&l, e));

    OPENSSL_cleanse(secret, sizeof secret);
    return described;
}

static void end_round(struct job *job, uint64_t pause_ms)
{
    wf_arena_free(&job->arena);
    job->stage = IDLE;
    job->next_round = uv_now(job->api->o.loop) + pause_ms;
}

static void fail(struct job *job, const char *why)
{
    if (!job->failing)
        wf_log(WF_LOG_INFO, "cannot match Slack's members to users", "provider", job->provider,
               "why", why, NULL);
    job->failing = true;
    end_round(job, RETRY_MS);
}

static void read_members(struct job *job, struct wf_bytes body)
{
    if (wf_slack_members_read(&job->arena, body, job->workspace, &job->list)) {
        job->stage = *job->list.cursor ? MEMBERS : STORING;
    } else if (strcmp(job->list.error, "missing_scope") == 0) {
        job->missing_scope = true;
        job->list.n = 0;
        job->stage = STORING;
    } else {
        fail(job, job->list.error);
    }
}

static void on_response(void *ctx, const struct wf_dispatch_end *end)
{
    struct job *job = ctx;
    uint64_t now = uv_now(job->api->o.loop);

    job->busy = false;
    if (job->stage == IDLE) // the worker is stopping
        return;
    if (job->stage == MEMBERS)
        job->next_request = now + PAGE_PAUSE_MS;
    if (end->status == 429)
        job->next_request = now + PAGE_PAUSE_MS + end->retry_after_seconds * UINT64_C(1000);
    else if (end->failure || end->status != 200)
        fail(job, end->failure ? end->failure : "Slack has answered with an HTTP error");
    else if (job->stage == MEMBERS)
        read_members(job, end->body);
    else if ((job->workspace = wf_slack_workspace_read(&job->arena, end->body)))
        job->stage = MEMBERS;
    else
        fail(job, "Slack has not accepted the bot token");
}

static void ask_slack(struct job *job)
{
    struct wf_courier *courier = wf_api_courier(job->api);
    struct wf_dispatch e;
    struct wf_arena arena;

    wf_arena_init_sure(&arena);
    job->busy = courier && describe(job, &arena, job->provider, &e) &&
                wf_courier_send(courier, &e, REQUEST_MS, on_response, job);
    wf_arena_free(&arena);
    if (!job->busy)
        fail(job, "the request could not be sent");
}

static void on_stored(struct wf_ask *ask)
{
    struct job *job = ask->user;

    job->busy = false;
    job->api->jobs--;
    wf_ask_free(ask);
}

// Proposes the next changes, until none is left.
static void store_changes(struct job *job)
{
    Wf__ChatMembersCommand changes = WF__CHAT_MEMBERS_COMMAND__INIT;
    struct wf_api *api = job->api;
    struct wf_command c;
    struct wf_arena arena;

    changes.provider = job->provider;
    changes.missing_scope = job->missing_scope;
    wf_arena_init_sure(&arena);
    if (wf_state_chat_match_changes(api->reader, &arena, job->list.full, job->list.n,
                                    job->newest_match, &changes)) {
        wf_command_by_node(&c, api->o.node, "", WF__COMMAND__REQUEST_CHAT_MEMBERS, &changes);
        job->busy = wf_port_ask(api->o.port, wf_ask_command(&c, on_stored, job)) == WF_OK;
        api->jobs += job->busy;
    } else {
        job->failing = false;
        end_round(job, job->missing_scope ? RETRY_MS : ROUND_MS); // a reinstall keeps the token
    }
    wf_arena_free(&arena);
}

// Returns the first trusted provider with a bot token, if this node is the one to ask it. Hashes what a round depends on.
static const char *find_provider(struct job *job, struct wf_arena *a, const struct wf_view *view,
                                 uint8_t inputs[WF_HASH_SIZE])
{
    struct wf_api *api = job->api;
    struct wf_polled_provider p;
    struct wf_dispatch e;
    const char *name = "";

    while (wf_state_next_polled(api->reader, WF__CHANNEL__SLACK, name, view->leader, api->o.node,
                                &p)) {
        bool ours = strcmp(p.poller, api->o.node) == 0;
        name = wf_arena_text(a, p.provider->name);
        if (!describe(job, a, name, &e) || !wf_state_may_match_through(api->reader, name))
            continue;
        if (!ours)
            return NULL;
        const char *text =
            wf_arena_printf(a, "%s %s %llu", name, e.url,
                            (unsigned long long)wf_state_chat_match_inputs(api->reader));
        wf_hash_pair(text, strlen(text), e.headers[0], strlen(e.headers[0]), inputs);
        return name;
    }
    return NULL;
}

static void begin_round_if_due(struct job *job, const struct wf_view *view)
{
    uint8_t inputs[WF_HASH_SIZE];

    wf_arena_init_sure(&job->arena);
    job->provider = find_provider(job, &job->arena, view, inputs);
    if (!job->provider || (memcmp(inputs, job->inputs, sizeof inputs) == 0 &&
                           uv_now(job->api->o.loop) < job->next_round)) {
        wf_arena_free(&job->arena);
        return;
    }
    memcpy(job->inputs, inputs, sizeof inputs);
    job->stage = WORKSPACE;
    job->list = (struct wf_slack_members){.cursor = ""};
    job->newest_match = wf_state_newest_chat_match(job->api->reader);
    job->pages = job->proposals = 0;
    job->missing_scope = false;
}

static void tick(struct wf_api *api, void *state)
{
    struct job *job = state;
    struct wf_view view;

    if (!api->o.polls || !api->o.pager_key || api->draining || job->busy)
        return;
    job->api = api;
    wf_board_view(api->o.port->board, &view);
    if (!view.ready || view.fenced || api->o.port->board->schema < WF_SCHEMA_9) {
        if (job->stage != IDLE) // the list may be old when the quorum returns
            end_round(job, 0);
        return;
    }
    if (job->stage != STORING && uv_now(api->o.loop) < job->next_request)
        return;
    if (job->stage == IDLE)
        begin_round_if_due(job, &view);
    if (job->stage == IDLE)
        return;
    if (job->stage == STORING ? ++job->proposals > PROPOSALS_MAX : ++job->pages > PAGES_MAX)
        fail(job, "the round does not end");
    else if (job->stage == STORING)
        store_changes(job);
    else
        ask_slack(job);
}

static void stop(struct wf_api *api, void *state)
{
    struct job *job = state;

    (void)api;
    if (job->stage != IDLE)
        end_round(job, 0);
}

const struct wf_api_job wf_slack_members_job = {
    .work = {.kind = WF_WORK_JOB, .name = "slack-members"},
    .size = sizeof(struct job),
    .tick = tick,
    .stop = stop};
