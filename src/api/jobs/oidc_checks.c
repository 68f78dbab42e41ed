// SPDX-License-Identifier: Apache-2.0
// Asks the OpenID Connect provider whether it still accepts each user (state/auth/oidc_checks.h). The leader checks one
// user at a time. It claims the check, redeems the refresh token, and then proposes the result until it is stored, even
// if it is no longer the leader: the provider may have replaced the token.
#include "state/auth/oidc_checks.h"

#include <string.h>
#include <sys/param.h>

#include "api/core/fetches.h"
#include "api/jobs/jobs.h"
#include "api/services/oidc_client.h"
#include "base/telemetry/log.h"
#include "delivery/notify/courier.h"
#include "proto/arena.h"
#include "state/core/db/schema.h"
#include "state/login.h"

enum {
    REQUEST_MS = 10000,
    PAUSE_MAX_S = 64, // between checks, while they fail
};

enum stage { IDLE, CLAIMING, DISCOVERING, REFRESHING, STORING };

struct job {
    struct wf_api *api;
    enum stage stage;
    bool busy;        // with a request or a proposal; also counted in api->jobs
    unsigned pause_s; // 0: the latest check has got an answer
    uint64_t next;    // the loop's time

    // Of the current check.
    struct wf_arena arena;
    struct wf_oidc_client client;
    const Wf__OidcRefreshToken *token;
    Wf__OidcCheckCommand *command;
};

static void set_busy(struct job *job, bool busy)
{
    job->api->jobs += (unsigned)busy - (unsigned)job->busy;
    job->busy = busy;
}

static void end_check(struct job *job)
{
    wf_arena_free(&job->arena);
    job->stage = IDLE;
}

static void propose(struct job *job, void (*done)(struct wf_ask *))
{
    struct wf_api *api = job->api;
    struct wf_command c;

    wf_command_by_node(&c, api->o.node, "", WF__COMMAND__REQUEST_OIDC_CHECK, job->command);
    set_busy(job, wf_port_ask(api->o.port, wf_ask_command(&c, done, job)) == WF_OK);
}

static void on_stored(struct wf_ask *ask)
{
    struct job *job = ask->user;

    set_busy(job, false);
    if (!ask->err || job->api->draining)
        end_check(job);
    wf_ask_free(ask);
}

static void store(struct job *job, Wf__OidcCheckStep result)
{
    job->pause_s =
        result == WF__OIDC_CHECK_STEP__FAILED ? MIN(2 * job->pause_s + 1, PAUSE_MAX_S) : 0;
    job->next = uv_now(job->api->o.loop) + job->pause_s * UINT64_C(1000);
    job->stage = STORING;
    job->command->step = result;
    propose(job, on_stored);
    if (!job->busy && job->api->draining)
        end_check(job);
}

static void fail(struct job *job, const char *why)
{
    if (job->pause_s == 0)
        wf_log(WF_LOG_WARN, "cannot check that single sign-on still accepts a user", "user",
               job->command->user, "why", why, NULL);
    job->command->error = wf_arena_text(&job->arena, why);
    store(job, WF__OIDC_CHECK_STEP__FAILED);
}

static void on_response(void *ctx, const struct wf_dispatch_end *end);

static void ask_provider(struct job *job, enum stage stage, const struct wf_dispatch *request)
{
    struct wf_courier *courier = job->api->draining ? NULL : wf_api_courier(job->api);

    job->stage = stage;
    set_busy(job, courier && wf_courier_send(courier, request, REQUEST_MS, on_response, job));
    if (!job->busy)
        end_check(job); // it is due again when the claim ends
}

static void refresh(struct job *job, const struct wf_dispatch_end *discovery)
{
    struct wf_arena *a = &job->arena;
    const char *token = wf_oidc_unseal_refresh_token(job->api, a, job->token);
    struct wf_dispatch request;
    struct wf_err err;

    if (discovery->status != 200)
        fail(job, wf_arena_printf(
                      a, "the provider has answered %d when asked for its discovery document",
                      discovery->status));
    else if (!token)
        fail(job,
             "the leader cannot decrypt the refresh token; an admin must check pager.key_file");
    else if (wf_oidc_read_discovery(discovery->body, job->client.settings->issuer, a,
                                    &job->client.provider, &err) != WF_OK ||
             wf_oidc_token_request(job->api, a, &job->client,
                                   wf_arena_printf(a, "grant_type=refresh_token&refresh_token=%s",
                                                   wf_oidc_escape(a, token)),
                                   &request, &err) != WF_OK)
        fail(job, err.msg);
    else
        ask_provider(job, REFRESHING, &request);
}

static void read_result(struct job *job, const struct wf_dispatch_end *end)
{
    bool migrated = job->api->o.port->board->schema >= WF_SCHEMA_10;
    enum wf_oidc_refusal refusal;
    const char *token;
    struct wf_err err;
    int rc = wf_oidc_read_refresh(end->status, end->body, &job->arena, &token, &refusal, &err);

    if (rc == WF_OK && token)
        job->command->refresh_token = wf_oidc_seal_refresh_token(job->api, &job->arena, token);
    if (rc == WF_OK)
        store(job, WF__OIDC_CHECK_STEP__ACCEPTED);
    else if (refusal == WF_OIDC_NOT_REFUSED || (refusal == WF_OIDC_EXPIRED && !migrated))
        fail(job, err.msg);
    else if (refusal == WF_OIDC_REFUSED || !migrated)
        store(job, WF__OIDC_CHECK_STEP__REFUSED);
    else
        store(job, refusal == WF_OIDC_EXPIRED ? WF__OIDC_CHECK_STEP__EXPIRED
                                              : WF__OIDC_CHECK_STEP__DISABLED);
}

static void on_response(void *ctx, const struct wf_dispatch_end *end)
{
    struct job *job = ctx;

    set_busy(job, false);
    if (end->failure)
        fail(job, wf_arena_printf(&job->arena, "no answer from the provider: %s", end->failure));
    else if (job->stage == DISCOVERING)
        refresh(job, end);
    else
        read_result(job, end);
}

static void on_claimed(struct wf_ask *ask)
{
    struct job *job = ask->user;
    const Wf__Result *result = ask->err ? NULL
                                        : wf_arena_unpack(&job->arena, &wf__result__descriptor,
                                                          ask->result.len, ask->result.data);
    const struct wf_dispatch request = wf_oidc_discovery_request(&job->arena, job->client.settings);

    set_busy(job, false);
    if (result && result->code == WF_OK)
        ask_provider(job, DISCOVERING, &request);
    else
        end_check(job);
    wf_ask_free(ask);
}

// The settings are read after the token. If they are another provider's by then, the token is deleted, and the claim fails.
static void claim_next(struct job *job)
{
    struct wf_api *api = job->api;
    struct wf_err err;

    wf_arena_init_sure(&job->arena);
    job->command = wf_state_oidc_check_due(api->reader, &job->arena, wf_api_time(api));
    if (job->command &&
        wf_state_oidc(api->reader, &job->arena, &job->client.settings, &job->client.sealed, &err) ==
            WF_OK &&
        job->client.settings) {
        job->stage = CLAIMING;
        job->token = job->command->refresh_token;
        job->command->refresh_token = NULL;
        job->command->step = WF__OIDC_CHECK_STEP__BEGIN;
        propose(job, on_claimed);
    }
    if (!job->busy)
        end_check(job);
}

static void tick(struct wf_api *api, void *state)
{
    struct job *job = state;
    struct wf_view view;

    if (!api->o.polls || api->draining || job->busy)
        return;
    job->api = api;
    wf_board_view(api->o.port->board, &view);
    if (!view.ready || view.fenced || api->o.port->board->schema < WF_SCHEMA_9)
        return;
    if (job->stage == STORING)
        propose(job, on_stored);
    else if (strcmp(view.leader, api->o.node) == 0 && uv_now(api->o.loop) >= job->next)
        claim_next(job);
}

static void stop(struct wf_api *api, void *state)
{
    struct job *job = state;

    (void)api;
    if (job->stage == STORING && !job->busy)
        store(job, job->command->step);
}

const struct wf_api_job wf_oidc_checks_job = {.work = {.kind = WF_WORK_JOB, .name = "oidc-checks"},
                                              .size = sizeof(struct job),
                                              .tick = tick,
                                              .stop = stop};
