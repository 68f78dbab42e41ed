// SPDX-License-Identifier: Apache-2.0
// Slack and Mattermost. An alert's text must mention nobody, and hide no link behind other words.
#include <string.h>

#include "notify/provider_internal.h"
#include "pager/signal.h"

#define GAP "\u200b" // a space without width

static void slack_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    if (!wf_provider_has(l->secret, "secret", f))
        return;
    e->url = l->secret;
    if (!wf_is_web_url(l->secret)) {
        e->url = wf_letter_url(l, "https://slack.com", "/api/chat.postMessage");
        wf_dispatch_header(l, e, "Authorization: Bearer", l->secret);
    }
    json_t *body = json_pack("{ss ss sb sb sb}", "channel", l->delivery->address, "text",
                             wf_letter_xml(l, wf_letter_text(l)), "mrkdwn", false, "unfurl_links",
                             false, "unfurl_media", false);
    wf_dispatch_json(l, e, body, f);
}

static void mattermost_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    static const char *const by[] = {"\\\\", "\\`", "\\*", "\\[", "\\]", "\\|", ("@" GAP), "‹"};
    if (!wf_provider_has(l->secret, "secret", f))
        return;
    const char *text = wf_letter_escape(l, wf_letter_text(l), "\\`*[]|@<", by);
    e->url = l->secret;
    wf_dispatch_json(l, e, json_pack("{ss ss}", "channel", l->delivery->address, "text", text), f);
}

// A hook says "ok". Slack's API says HTTP 200 to nearly everything, and the truth in JSON.
static void sent(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    static const char *const known[] = {
        "channel_not_found", "not_in_channel",   "is_archived",   "invalid_auth",
        "token_revoked",     "account_inactive", "missing_scope", NULL};
    static const char *const passing[] = {"ratelimited", "internal_error", "fatal_error",
                                          "service_unavailable", NULL};
    wf_fate_by_status(end, f);
    if (f->outcome != WF__OUTCOME__SENT ||
        (end->body.len == 2 && memcmp(end->body.data, "ok", 2) == 0))
        return;
    json_t *j = wf_dispatch_end_json(end), *ok = json_object_get(j, "ok");
    const char *error = json_string_value(json_object_get(j, "error"));
    if (wf_provider_word(error, passing))
        wf_fate_set(f, WF__OUTCOME__UNKNOWN, "the provider says %s", error);
    else if (json_is_false(ok))
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the provider says %s",
                    wf_provider_word(error, known) ? error : "no");
    else if (!json_is_true(ok))
        wf_fate_doubt(f);
    json_decref(j);
}

const struct wf_carrier wf_carrier_slack = {.send = slack_send, .sent = sent};
const struct wf_carrier wf_carrier_mattermost = {.send = mattermost_send, .sent = sent};
