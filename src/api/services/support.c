// SPDX-License-Identifier: Apache-2.0
// GetSupportReply: the latest status update as a reply to a customer's ticket.
#include <string.h>

#include "api/core/context.h"
#include "api/core/read.h"
#include "api/core/zones.h"
#include "api/services/rules.h"
#include "documents/markdown/markdown.h"
#include "documents/markdown/wait.h"
#include "proto/arena.h"
#include "proto/time.h"
#include "watchfire/v1/support.pb-c.h"
#include "domain/wording/times.h"

// Uses nothing but the post, because the incident's own title and sitreps are internal.
static void write_reply(struct wf_buf *out, struct wf_audience *to, const Wf__GetBriefResponse *b,
                        wf_unix_ms now)
{
    const Wf__StatusPost *post = b->status;
    bool over = post->kind == WF__STATUS_KIND__RESOLVED;
    wf_unix_ms next = wf_timestamp_ms(post->next_update_at);

    if (b->incident->drill)
        wf_buf_puts(out, "[DRILL] Do not send this to customers.\n\n");
    wf_buf_puts(out, over ? "Thank you for your patience, and we are sorry for the trouble.\n\n"
                          : "Thank you for telling us, and we are sorry for the trouble.\n\n");
    wf_markdown_plain(out, post->body);
    wf_buf_puts(out, "\n\n");
    if (over) {
        wf_buf_puts(out, "If you still see the problem, please reply to this message.");
    } else if (next > now) {
        wf_buf_printf(out, "We will post the next update by %s.",
                      wf_describe_time(to, next, WF_TIME_FULL));
    } else {
        wf_buf_puts(out, "We will write to you again when the problem is resolved.");
    }
    if (*post->url)
        wf_buf_printf(out, " %s %s", over ? "The details are at" : "You can follow our progress at",
                      post->url);
}

static bool is_outdated(const Wf__Incident *inc, const Wf__StatusPost *post)
{
    wf_unix_ms posted = wf_timestamp_ms(post->posted_at);

    return inc->resolved_at ? posted < wf_timestamp_ms(inc->resolved_at)
                            : posted <= wf_timestamp_ms(inc->reopened_at);
}

void wf_get_support_reply(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                          const Wf__ReadInfo *info)
{
    const Wf__GetSupportReplyRequest *q = (const void *)wf_call_request(call);
    Wf__GetSupportReplyResponse answer = WF__GET_SUPPORT_REPLY_RESPONSE__INIT;
    Wf__GetBriefRequest get = WF__GET_BRIEF_REQUEST__INIT;
    WF_SCOPED_BUF(reply, WF_MARKDOWN_OUTPUT_MAX(WF_BODY_MAX + WF_URL_MAX));
    Wf__ReadInfo now = *info;
    struct wf_arena arena;
    struct wf_err err;

    (void)who;
    get.incident_id = q->incident_id;
    if (wf_read_query(api, &get.base, &now, &err) != WF_OK) {
        wf_api_fail(api, call, &err);
        return;
    }
    if (!wf_api_arena(call, &arena))
        return;
    struct wf_audience to = {.arena = &arena,
                             .zone = wf_zone_named(q->read ? q->read->time_zone : "")};
    const Wf__GetBriefResponse *b = wf_arena_unpack(&arena, &wf__get_brief_response__descriptor,
                                                    api->scratch.len, api->scratch.data);
    if (b && b->status) {
        write_reply(&reply, &to, b, wf_api_time(api));
        answer.reply = wf_buf_text(&reply);
        answer.posted_at = b->status->posted_at;
        answer.outdated = is_outdated(b->incident, b->status);
    }
    answer.read = &now;
    if (!wf_markdown_postpone())
        wf_call_reply(call, &answer.base);
    wf_arena_free(&arena);
}
