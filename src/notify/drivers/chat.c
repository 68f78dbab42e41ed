// SPDX-License-Identifier: Apache-2.0
// Slack and Mattermost. An alert's text must mention nobody, and hide no link behind other words.
#include <string.h>

#include "notify/chat_message.h"
#include "pager/alert_kind.h"
#include "pager/match/signal.h"

static const char slack_url[] = "https://slack.com";

static bool is_slack(const struct wf_letter *l)
{
    return l->delivery->page->channel == WF__CHANNEL__SLACK;
}

static const char *escape(const struct wf_letter *l, const char *s)
{
    return is_slack(l) ? wf_letter_xml(l, s) : wf_chat_markdown(l, s, "‹");
}

// A card has the rest in its attachment.
static const char *text_of(const struct wf_letter *l)
{
    const char *all = !wf_chat_is_announcement(l) ? "" : is_slack(l) ? "<!channel>: " : "@all: ";
    const char *s = l->delivery->page->post ? wf_chat_title(l) : wf_letter_text(l);
    return wf_arena_printf(l->arena, "%s%s", all, escape(l, s));
}

// replies/button.h reads what comes back.
static json_t *button(const struct wf_letter *l, const char *word, const char *label)
{
    if (is_slack(l))
        return json_pack("{ss ss ss ss}", "type", "button", "name", word, "text", label, "value",
                         l->token);
    return json_pack("{ss ss ss s{ss+ s{ss ss}}}", "type", "button", "id", word, "name", label,
                     "integration", "url", l->public_url, "/chat/button", "context", "name", word,
                     "value", l->token);
}

// Returns the coloured part of a card, or NULL. heard: we could believe its buttons.
static json_t *attachments(const struct wf_letter *l, bool heard)
{
    if (!wf_message_is_card(l->delivery))
        return NULL;
    const Wf__Alert *a = l->delivery->alert;
    bool over = a->state == WF__ALERT_STATE__RESOLVED, call = !*a->service;
    bool taken = a->state == WF__ALERT_STATE__ACKNOWLEDGED;
    json_t *actions = json_array();
    heard = heard && l->token && !l->provider->one_way && !over;
    if (heard && (call || !taken))
        json_array_append_new(actions,
                              button(l, "ack", wf_alert_is_request(a) ? "Accept" : "Acknowledge"));
    if (heard && !call)
        json_array_append_new(actions, button(l, "resolve", "Resolve"));
    return json_pack("[{ss ss ss ss so}]", "color",
                     over                                     ? "#2e8540"
                     : a->state != WF__ALERT_STATE__TRIGGERED ? "#e6a100"
                                                              : "#d0312d",
                     "fallback", a->id, "callback_id", "alert", "text", escape(l, l->words.text),
                     "actions", actions);
}

// Returns the id of the message that the page edits or answers, or NULL.
static char *earlier(const struct wf_letter *l)
{
    const Wf__ChatPost *post = l->delivery->page->post;
    return post && *post->message ? wf_arena_text(l->arena, post->message) : NULL;
}

// A secret's second word is the signing secret. A message's id is "CHANNEL TS".
static void slack_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const Wf__Delivery *d = l->delivery;
    const char *secret = wf_arena_copy(l->arena, l->secret, strcspn(l->secret, " "));
    bool hook = wf_is_web_url(secret), group = d->page->post && d->page->post->group;
    char *ts = hook ? NULL : earlier(l);
    const char *channel = ts ? strsep(&ts, " ") : d->address;
    bool edits = ts && d->page->post->card;
    if (!wf_provider_has(secret, "secret", f))
        return;
    e->url = secret;
    if (!hook) {
        e->url = wf_letter_url(l, slack_url,
                               group   ? "/api/usergroups.users.update"
                               : edits ? "/api/chat.update"
                                       : "/api/chat.postMessage");
        wf_dispatch_header(l, e, "Authorization: Bearer", secret);
    }
    if (group && (hook || !*d->members))
        wf_fate_set(f, WF__OUTCOME__REFUSED, "%s",
                    hook ? "a group needs a bot token" : "nobody on call has a contact in Slack");
    else if (group)
        wf_dispatch_json(l, e, json_pack("{ss ss}", "usergroup", channel, "users", d->members), f);
    else
        wf_dispatch_json(l, e,
                         json_pack("{ss ss ss sb sb sb ss* so*}", "channel", channel, "text",
                                   text_of(l), "parse", "none", "mrkdwn", *text_of(l) == '<',
                                   "unfurl_links", false, "unfurl_media", false,
                                   edits ? "ts" : "thread_ts", ts, "attachments",
                                   attachments(l, strchr(l->secret, ' ') != NULL)),
                         f);
}

// A secret's second word is the token of its slash command.
static void mattermost_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const char *id = earlier(l), *path = "/api/v4/posts", *to = l->delivery->address;
    const char *secret = wf_arena_copy(l->arena, l->secret, strcspn(l->secret, " "));
    bool hook = wf_is_web_url(secret), edits = id && l->delivery->page->post->card;
    if (!wf_provider_has(secret, "secret", f) ||
        (!hook && !wf_provider_has(l->provider->url, "url", f)))
        return;
    if (hook) {
        e->url = secret;
        wf_dispatch_json(l, e,
                         json_pack("{ss ss so*}", "channel", to, "text", text_of(l), "attachments",
                                   attachments(l, true)),
                         f);
        return;
    }
    if (edits) {
        e->method = "PUT";
        path = wf_arena_printf(l->arena, "%s/%s/patch", path, wf_letter_percent(l, id));
    }
    e->url = wf_letter_url(l, "", path);
    wf_dispatch_header(l, e, "Authorization: Bearer", secret);
    wf_dispatch_json(l, e,
                     json_pack("{ss* ss* ss s{so*}}", "channel_id", edits ? NULL : to, "root_id",
                               edits ? NULL : id, "message", text_of(l), "props", "attachments",
                               attachments(l, true)),
                     f);
}

// Returns a member of the answer if it looks like an id, or NULL.
static const char *id_in(const json_t *j, const char *name)
{
    const char *s = json_string_value(json_object_get(j, name));
    size_t n = s ? strspn(s, "0123456789.ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz") : 0;
    return n > 0 && n < WF_ACCOUNT_MAX / 2 && !s[n] ? s : NULL;
}

// True for a code such as "token_expired". Other text may quote an address or a secret.
static bool is_error_code(const char *s)
{
    enum { CODE_MAX = 60 };
    size_t n = strspn(s, "abcdefghijklmnopqrstuvwxyz_");
    return n <= CODE_MAX && !s[n] && strchr(s, '_');
}

// A hook says "ok". Slack's API says HTTP 200 to nearly everything, and the truth in JSON.
static void sent(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    static const char *const limited[] = {"ratelimited", "rate_limited", NULL};
    static const char *const passing[] = {"internal_error",      "fatal_error",
                                          "service_unavailable", "request_timeout",
                                          "team_added_to_org",   NULL};
    wf_fate_by_status(end, f);
    if (f->outcome != WF__OUTCOME__SENT ||
        (end->body.len == 2 && memcmp(end->body.data, "ok", 2) == 0))
        return;
    json_t *j = wf_dispatch_end_json(end), *ok = json_object_get(j, "ok");
    const char *error = wf_provider_text(j, "error");
    const char *post = id_in(j, "id"), *channel = id_in(j, "channel"), *ts = id_in(j, "ts");
    f->node_specific = strcmp(error, "accesslimited") == 0; // the workspace has an IP allowlist
    if (wf_provider_word(error, limited))
        wf_fate_set(f, WF__OUTCOME__BUSY, "the provider says %s", error);
    else if (wf_provider_word(error, passing))
        wf_fate_set(f, WF__OUTCOME__UNKNOWN, "the provider says %s", error);
    else if (json_is_false(ok))
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the provider says %s",
                    is_error_code(error) || f->node_specific ? error : "no");
    else if (post && id_in(j, "channel_id")) // Mattermost's API
        snprintf(f->message, sizeof f->message, "%s", post);
    else if (!json_is_true(ok))
        wf_fate_doubt(f);
    else if (channel && ts)
        snprintf(f->message, sizeof f->message, "%s %s", channel, ts);
    json_decref(j);
}

static void check(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const char *secret = wf_arena_copy(l->arena, l->secret, strcspn(l->secret, " "));
    bool slack = l->provider->channel == WF__CHANNEL__SLACK;
    if (wf_is_web_url(secret)) {
        *e = (struct wf_dispatch){.knock = true, .url = secret};
    } else if (wf_provider_has(secret, "secret", f) &&
               (slack || wf_provider_has(l->provider->url, "url", f))) {
        e->url = wf_letter_url(l, slack_url, slack ? "/api/auth.test" : "/api/v4/users/me");
        e->body = slack ? "" : NULL;
        wf_dispatch_header(l, e, "Authorization: Bearer", secret);
    }
}

static void checked(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    json_t *j = wf_dispatch_end_json(end);
    if (json_object_get(j, "ok"))
        sent(end, f);
    json_decref(j);
}

const struct wf_carrier wf_carrier_slack = {
    .send = slack_send,
    .sent = sent,
    .check = check,
    .checked = checked,
};

const struct wf_carrier wf_carrier_mattermost = {
    .send = mattermost_send,
    .sent = sent,
    .check = check,
};
