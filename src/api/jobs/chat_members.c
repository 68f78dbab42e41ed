// SPDX-License-Identifier: Apache-2.0
// Keeps the matches between a chat service's members and users current (state/chat/messages/chat_matches.h), and a bot's
// teams and channels (chat_places.h). One node lists the members every few minutes, and soon after an email address has
// changed. Only a complete list changes any match, so an outage of the service ends none.
#include <openssl/crypto.h>
#include <stdint.h>
#include <string.h>

#include "api/core/fetches.h"
#include "api/jobs/jobs.h"
#include "base/telemetry/log.h"
#include "delivery/notify/courier.h"
#include "delivery/notify/roster.h"
#include "domain/pager/delivery/channel.h"
#include "proto/arena.h"
#include "query/notifications/provider_reads.h"
#include "state/chat/messages/chat_matches.h"
#include "state/chat/messages/chat_places.h"
#include "state/core/db/schema.h"
#include "state/paging.h"

enum {
    REQUEST_MS = 20000,
    LIMITED_MS = 3500, // after a rate limit, in addition to its Retry-After
    RETRY_MS = 60000,
    ROUND_MS = 300000,
    REQUESTS_MAX = 3000,
    PROPOSALS_MAX = 40, // the next round continues
};

struct job {
    struct wf_api *api;
    const struct wf_roster_service *service;
    bool in_round;
    bool busy;                         // with a request or a proposal
    uint64_t next_round, next_request; // the loop's time
    uint8_t inputs[WF_HASH_SIZE];      // of the last round
    bool failing;

    // Of the current round.
    struct wf_arena arena;
    struct wf_chat_roster roster;
    int64_t newest_match; // when it began
    size_t places_stored;
    unsigned requests, proposals;
};

// Sets the letter's provider, which lasts until the next read, and its secret. False if it cannot list members.
static bool open_provider(const struct job *job, const char *name, struct wf_letter *l,
                          char secret[WF_SECRET_MAX + 1])
{
    struct wf_bytes sealed;
    struct wf_err err;

    l->secret = secret;
    return wf_state_provider(job->api->reader, name, &l->provider, &sealed, &err) == WF_OK &&
           l->provider->channel == job->service->chat &&
           wf_pager_key_unseal(job->api->o.pager_key, name, sealed, secret, &err) == WF_OK &&
           job->service->can_list(l);
}

static void end_round(struct job *job, uint64_t pause_ms)
{
    wf_arena_free(&job->arena);
    job->in_round = false;
    job->next_round = uv_now(job->api->o.loop) + pause_ms;
}

static void fail(struct job *job, const char *why)
{
    if (!job->failing)
        wf_log(WF_LOG_INFO, "cannot match a chat service's members to users", "provider",
               job->roster.provider->name, "why", why, NULL);
    job->failing = true;
    end_round(job, RETRY_MS);
}

static void advance(struct job *job);

static void on_response(void *ctx, const struct wf_dispatch_end *end)
{
    struct job *job = ctx;
    uint64_t now = uv_now(job->api->o.loop);

    job->busy = false;
    if (!job->in_round) // the worker is stopping
        return;
    if (end->status == 429) {
        job->next_request = now + LIMITED_MS + (end->retry_after_seconds * UINT64_C(1000));
        return;
    }
    const char *failure =
        end->failure ? end->failure : job->service->read(&job->arena, &job->roster, end);
    job->next_request = now + job->roster.pause_ms;
    if (failure)
        fail(job, failure);
    else
        advance(job);
}

static void send_request(struct job *job)
{
    struct wf_courier *courier = wf_api_courier(job->api);
    char secret[WF_SECRET_MAX + 1];
    struct wf_arena arena;
    struct wf_letter l = {.arena = &arena};
    struct wf_dispatch e;

    wf_arena_init_sure(&arena);
    job->busy = courier && open_provider(job, job->roster.provider->name, &l, secret) &&
                job->service->request(&l, &job->roster, &e) &&
                wf_courier_send(courier, &e, REQUEST_MS, on_response, job);
    OPENSSL_cleanse(secret, sizeof secret);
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

static void propose(struct job *job, int command_case, void *request)
{
    struct wf_api *api = job->api;
    struct wf_command c;

    wf_command_by_node(&c, api->o.node, "", command_case, request);
    job->busy = wf_port_ask(api->o.port, wf_ask_command(&c, on_stored, job)) == WF_OK;
    api->jobs += job->busy;
}

// Proposes the next of the places found so far that change anything. False if none is left.
static bool store_places(struct job *job)
{
    while (job->places_stored < job->roster.n_places) {
        Wf__ChatPlacesCommand *c = job->roster.places[job->places_stored++];
        if (wf_state_chat_places_differ(job->api->reader, c)) {
            propose(job, WF__COMMAND__REQUEST_CHAT_PLACES, c);
            return true;
        }
    }
    return false;
}

// Proposes the next changes of matches, until none is left.
static void store_matches(struct job *job)
{
    Wf__ChatMembersCommand changes = WF__CHAT_MEMBERS_COMMAND__INIT;
    const struct wf_chat_roster *r = &job->roster;
    struct wf_arena arena;

    changes.provider = r->provider->name;
    changes.missing_scope = r->missing_scope;
    wf_arena_init_sure(&arena);
    if (wf_state_chat_match_changes(job->api->reader, &arena, r->members, r->n_members,
                                    job->newest_match, &changes)) {
        propose(job, WF__COMMAND__REQUEST_CHAT_MEMBERS, &changes);
    } else {
        job->failing = false;
        end_round(job, r->missing_scope ? RETRY_MS : ROUND_MS); // a reinstall keeps the token
    }
    wf_arena_free(&arena);
}

// Returns a copy of the provider if it can list members, and hashes the settings that a round depends on.
static const Wf__Provider *usable_provider(struct job *job, const char *name,
                                           uint8_t inputs[WF_HASH_SIZE])
{
    char secret[WF_SECRET_MAX + 1];
    struct wf_letter l = {.arena = &job->arena};
    const Wf__Provider *p = open_provider(job, name, &l, secret)
                                ? wf_arena_clone(&job->arena, &l.provider->base)
                                : NULL;

    if (p) {
        const char *text = wf_arena_printf(
            &job->arena, "%s %s %s %s %llu", name, p->url, p->tenant_id, p->client_id,
            (unsigned long long)wf_state_chat_match_inputs(job->api->reader));
        wf_hash_pair(text, strlen(text), secret, strlen(secret), inputs);
    }
    OPENSSL_cleanse(secret, sizeof secret);
    return p;
}

// Returns the first trusted provider that can list members, if this node is the one to ask it.
static const Wf__Provider *find_provider(struct job *job, const struct wf_view *view,
                                         uint8_t inputs[WF_HASH_SIZE])
{
    struct wf_api *api = job->api;
    struct wf_polled_provider polled;
    const char *name = "";

    while (wf_state_next_polled(api->reader, job->service->chat, name, view->leader, api->o.node,
                                &polled)) {
        bool ours = strcmp(polled.poller, api->o.node) == 0;
        name = wf_arena_text(&job->arena, polled.provider->name);
        const Wf__Provider *p = usable_provider(job, name, inputs);
        if (p && wf_state_may_match_through(api->reader, name))
            return ours ? p : NULL;
    }
    return NULL;
}

static void begin_round_if_due(struct job *job, const struct wf_view *view)
{
    struct wf_state_reader *reader = job->api->reader;
    struct wf_chat_roster *r = &job->roster;
    uint8_t inputs[WF_HASH_SIZE];

    wf_arena_init_sure(&job->arena);
    const Wf__Provider *p = find_provider(job, view, inputs);
    bool same = p && memcmp(inputs, job->inputs, sizeof inputs) == 0;
    if (!p || (same && uv_now(job->api->o.loop) < job->next_round)) {
        wf_arena_free(&job->arena);
        return;
    }
    memcpy(job->inputs, inputs, sizeof inputs);
    *r = (struct wf_chat_roster){.provider = p, .is_retry = job->failing && same};
    job->in_round = true;
    job->newest_match = wf_state_newest_chat_match(reader);
    job->places_stored = job->requests = job->proposals = 0;
    if (wf_channel_of(p->channel)->has_places) {
        r->n_teams = wf_state_chat_teams(reader, &job->arena, p->name, &r->teams);
        r->service_url = wf_state_chat_service_url(reader, &job->arena, p->name);
    }
}

static void advance(struct job *job)
{
    struct wf_api *api = job->api;
    struct wf_view view;

    if (!api->o.polls || !api->o.pager_key || api->draining || job->busy)
        return;
    wf_board_view(api->o.port->board, &view);
    if (!view.ready || view.fenced || api->o.port->board->schema < WF_SCHEMA_9) {
        if (job->in_round) // the list may be old when the quorum returns
            end_round(job, 0);
        return;
    }
    bool may_ask = uv_now(api->o.loop) >= job->next_request;
    if (!job->in_round && may_ask)
        begin_round_if_due(job, &view);
    if (!job->in_round || store_places(job))
        return;
    bool complete = job->service->is_complete(&job->roster);
    if (!complete && !may_ask)
        return;
    if (complete ? ++job->proposals > PROPOSALS_MAX : ++job->requests > REQUESTS_MAX)
        fail(job, "the round does not end");
    else if (complete)
        store_matches(job);
    else
        send_request(job);
}

static void tick(struct wf_api *api, struct job *job, const struct wf_roster_service *service)
{
    job->api = api;
    job->service = service;
    advance(job);
}

static void tick_slack(struct wf_api *api, void *state)
{
    tick(api, state, &wf_slack_roster);
}

static void tick_teams(struct wf_api *api, void *state)
{
    tick(api, state, &wf_teams_roster);
}

static void stop(struct wf_api *api, void *state)
{
    struct job *job = state;

    (void)api;
    if (job->in_round)
        end_round(job, 0);
}

const struct wf_api_job wf_slack_members_job = {
    .work = {.kind = WF_WORK_JOB, .name = "slack-members"},
    .size = sizeof(struct job),
    .tick = tick_slack,
    .stop = stop};

const struct wf_api_job wf_teams_members_job = {
    .work = {.kind = WF_WORK_JOB, .name = "teams-members"},
    .size = sizeof(struct job),
    .tick = tick_teams,
    .stop = stop};
