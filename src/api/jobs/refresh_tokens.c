// SPDX-License-Identifier: Apache-2.0
// Stores this node's rotated OAuth2 refresh tokens in the cluster. Each is proposed until the state has
// it, a later token or another secret, so it outlasts a lost quorum, an upgrade and a key rotation.
#include "delivery/notify/refresh_tokens.h"

#include <openssl/crypto.h>
#include <stdio.h>

#include "api/jobs/jobs.h"
#include "base/work/set_aside.h"
#include "delivery/notify/key.h"
#include "state/members/sealed_values.h"
#include "state/integrations/mailbox.h"

struct job {
    struct wf_api *api;
    unsigned proposals; // under way; also counted in api->jobs
};

static void on_proposed(struct wf_ask *ask)
{
    struct job *job = ask->user;

    job->proposals--;
    job->api->jobs--;
    wf_ask_free(ask);
}

static void propose(struct job *job, const Wf__RefreshTokenCommand *request)
{
    struct wf_api *api = job->api;
    struct wf_command c;

    wf_command_by_node(&c, api->o.node, "", WF__COMMAND__REQUEST_REFRESH_TOKEN, request);
    if (wf_port_ask(api->o.port, wf_ask_command(&c, on_proposed, job)) == WF_OK) {
        job->proposals++;
        api->jobs++;
    }
}

// True if the secret no longer needs to be stored.
static bool store(struct job *job, const struct wf_oauth_secret *s)
{
    const struct wf_pager_key *key = job->api->o.pager_key;
    char label[sizeof WF_MAILBOX_SEAL + sizeof s->name], text[WF_SECRET_MAX + 1];
    uint8_t after[WF_SEALED_SECRET_MAX];
    struct wf_oauth_secret stored;
    struct wf_bytes before;
    struct wf_err err;

    snprintf(label, sizeof label, s->of_mailbox ? WF_MAILBOX_SEAL : "%s", s->name);
    if (!wf_state_oauth_secret(job->api->reader, s->of_mailbox, s->name, &before) ||
        wf_pager_key_unseal(key, label, before, text, &err) != WF_OK)
        return false;
    wf_oauth_secret_parse(s->of_mailbox, s->name, text, &stored);
    bool done = stored.origin != s->origin || stored.rotations >= s->rotations;
    if (!done && wf_oauth_secret_format(s, text)) {
        Wf__RefreshTokenCommand c = WF__REFRESH_TOKEN_COMMAND__INIT;
        c.of_mailbox = s->of_mailbox;
        c.name = s->name;
        c.before = (ProtobufCBinaryData){before.len, (uint8_t *)before.data};
        c.after = (ProtobufCBinaryData){wf_pager_key_seal(key, label, text, after), after};
        propose(job, &c);
    }
    OPENSSL_cleanse(text, sizeof text);
    OPENSSL_cleanse(&stored, sizeof stored);
    return done;
}

static void store_all(struct wf_api *api, void *state)
{
    struct job *job = state;
    struct wf_oauth_secret s;
    struct wf_view view;

    if (!api->o.polls)
        return;
    job->api = api;
    wf_board_view(api->o.port->board, &view);
    for (size_t i = 0; view.ready && wf_refresh_tokens_get(i, &s);) {
        if (store(job, &s))
            wf_refresh_tokens_remove(&s);
        else
            i++;
    }
    OPENSSL_cleanse(&s, sizeof s);
}

static void tick(struct wf_api *api, void *state)
{
    const struct job *job = state;

    if (job->proposals == 0 && !api->draining)
        store_all(api, state);
}

static void stop(struct wf_api *api, void *state)
{
    if (!wf_is_set_aside(&wf_refresh_tokens_job.work))
        store_all(api, state);
}

const struct wf_api_job wf_refresh_tokens_job = {
    .work = {.kind = WF_WORK_JOB, .name = "refresh-tokens"},
    .size = sizeof(struct job),
    .tick = tick,
    .stop = stop};
