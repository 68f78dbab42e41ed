// SPDX-License-Identifier: Apache-2.0
// Stores the key presses and results of this node's SIP calls, in the log or else in the spool, as
// the callbacks of other voice providers do. API workers.
#include <string.h>

#include "api/jobs/commit.h"
#include "api/jobs/jobs.h"
#include "delivery/notify/sip/outcome.h"

// Without a text, the key should be pressed again. A call's result that could not be stored is not
// lost: the sender also polls for it.
static void on_stored(void *ctx, const Wf__Result *result, struct wf_arena *arena)
{
    const struct wf_sip_event *event = ctx;
    if (!*event->key)
        return;
    const char *text = result ? wf_answer_text(arena, result) : NULL;
    if (text && result->code != WF_OK)
        text = wf_arena_printf(arena, "Nothing was done: %s", text);
    else if (!text && result && result->code == WF_OK)
        text = "Saved";
    wf_sip_call_confirm(event->id, text);
}

static void store_key(struct wf_api *api, struct wf_sip_event *event)
{
    Wf__AnswerCommand answer = WF__ANSWER_COMMAND__INIT;
    Wf__Signer signer = WF__SIGNER__INIT;
    answer.page = event->page;
    answer.credential = WF__PAGE_CREDENTIAL__REPLY;
    answer.stop = strcmp(event->key, "stop") == 0;
    answer.answer = strcmp(event->key, "acknowledge") == 0 ? WF__ANSWER__ACKNOWLEDGE
                    : strcmp(event->key, "escalate") == 0  ? WF__ANSWER__ESCALATE
                    : strcmp(event->key, "resolve") == 0   ? WF__ANSWER__RESOLVE
                                                           : WF__ANSWER__UNSPECIFIED;
    signer.provider = event->provider; // the key does not count once that provider is disabled
    wf_commit_or_spool(api, &(struct wf_commit){WF__COMMAND__REQUEST_ANSWER, &answer, &signer,
                                                event->page, on_stored, event, sizeof *event});
}

static void store_result(struct wf_api *api, struct wf_sip_event *event)
{
    Wf__OutcomeCommand outcome = WF__OUTCOME_COMMAND__INIT;
    struct wf_fate f = {0};
    if (strcmp(event->status.word, "cancelled") == 0)
        return; // the notification log already says why
    wf_sip_outcome(&event->status, &f);
    outcome.page = event->page;
    outcome.attempt = event->attempt;
    outcome.outcome = f.outcome;
    outcome.detail = f.detail;
    outcome.node_specific = f.node_specific;
    outcome.recipient_specific = f.recipient_specific;
    outcome.retry_after_seconds = f.retry_after_seconds;
    outcome.key_expected = f.key_expected;
    wf_commit_or_spool(api, &(struct wf_commit){WF__COMMAND__REQUEST_OUTCOME, &outcome, NULL,
                                                event->page, on_stored, event, sizeof *event});
}

static void tick(struct wf_api *api, void *state)
{
    struct wf_sip_event event;
    (void)state;
    while (!api->draining && wf_sip_next_event(&event))
        (*event.key ? store_key : store_result)(api, &event);
}

const struct wf_api_job wf_sip_job = {.work = {.kind = WF_WORK_JOB, .name = "sip-replies"},
                                      .tick = tick};
