// SPDX-License-Identifier: Apache-2.0
#include "api/jobs/commit.h"

#include <stdlib.h>
#include <string.h>

#include "api/core/visit.h"
#include "domain/wording/describe.h"

struct pending {
    struct wf_api *api;
    struct wf_commit commit;
    max_align_t ctx[];
};

static void finish(const struct wf_commit *commit, const struct wf_ask *ask)
{
    struct wf_arena arena;
    const Wf__Result *result = NULL;
    wf_arena_init_sure(&arena);
    if (ask && !ask->err)
        result =
            wf_arena_unpack(&arena, &wf__result__descriptor, ask->result.len, ask->result.data);
    commit->done(commit->ctx, result, &arena);
    wf_arena_free(&arena);
}

static void on_stored(struct wf_ask *ask)
{
    struct pending *p = ask->user;
    struct wf_api *api = p->api;
    if (ask->err && ask->port != api->o.spool && wf_spools_after(api, ask->err)) {
        wf_ask_clear(ask);
        if (wf_port_ask(api->o.spool, ask) == WF_OK)
            return;
        ask = NULL;
    }
    finish(&p->commit, ask);
    wf_ask_free(ask);
    api->jobs--;
    free(p);
}

bool wf_spools_at_once(const struct wf_api *api, int command_case, const void *request)
{
    return api->o.spool && wf_gasp_diverts(api->o.gasp) &&
           !(wf_spool_jammed(api) && wf_spool_passed_by(command_case, request));
}

void wf_commit_or_spool(struct wf_api *api, const struct wf_commit *commit)
{
    struct wf_command c;
    wf_command_by_node(&c, api->o.node, "", commit->command_case, commit->request);
    c.m.signer = commit->signer;
    c.m.sender = api->o.node;
    struct pending *p = malloc(sizeof *p + commit->ctx_size);
    struct wf_ask *ask = p ? wf_ask_command(&c, on_stored, p) : NULL;
    if (ask)
        ask->own =
            wf_visits_reserve(api->visits, WF_RESERVE_ANSWERS, commit->sender, ask->command.len);
    bool spools = wf_spools_at_once(api, commit->command_case, commit->request);
    if (!ask || wf_port_ask(spools ? api->o.spool : api->o.port, ask) != WF_OK) {
        free(p);
        finish(commit, NULL);
        return;
    }
    p->api = api;
    p->commit = (struct wf_commit){.done = commit->done, .ctx = p->ctx};
    memcpy(p->ctx, commit->ctx, commit->ctx_size);
    api->jobs++;
}

const char *wf_answer_text(struct wf_arena *arena, const Wf__Result *result)
{
    struct wf_audience audience = {.arena = arena};
    if (result->code != WF_OK)
        return result->n_messages > 0 ? wf_describe_reply(&audience, result->messages[0]) : NULL;
    const Wf__AnswerResult *answer = wf_arena_unpack(arena, &wf__answer_result__descriptor,
                                                     result->response.len, result->response.data);
    return answer && *answer->text ? wf_describe_reply(&audience, answer->text) : NULL;
}
