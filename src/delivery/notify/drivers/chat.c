// SPDX-License-Identifier: Apache-2.0
// Slack and Mattermost. An alert's text must mention nobody, and hide no link behind other words.
#include <string.h>

#include "delivery/notify/chat_alert.h"
#include "delivery/notify/chat_buttons.h"
#include "delivery/notify/chat_card.h"
#include "delivery/notify/chat_message.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/match/signal.h"

static const char slack_url[] = "https://slack.com";

static bool is_slack(const struct wf_letter *l)
{
    return l->delivery->page->channel == WF__CHANNEL__SLACK;
}

enum {
    TEXT_MAX = 12000,      // Mattermost accepts 16,383 characters
    SLACK_EDIT_MAX = 4000, // chat.update refuses a longer text
};

// Slack's markup is off in a message's own text, unless that has a link or a mention.
static const char *escape(const struct wf_letter *l, const char *s)
{
    return is_slack(l) ? wf_slack_escape(l, s) : wf_card_escape(l, s);
}

static enum wf_link_syntax link_syntax(const struct wf_letter *l)
{
    return is_slack(l) ? WF_LINKS_SLACK : WF_LINKS_MARKDOWN;
}

static const char *action_text(const struct wf_letter *l)
{
    const char *text = escape(l, wf_chat_action_text(l)), *channel = l->delivery->incident_channel;

    if (wf_chat_action(l) == WF__CHAT_ACTION__LINK_CHANNEL)
        return wf_arena_printf(l->arena, "<#%s> %s", channel, text);
    return wf_chat_action(l) == WF__CHAT_ACTION__TEAM_POST && *channel
               ? wf_arena_printf(l->arena, "%s · <#%s>", text, channel)
               : text;
}

// A card has the rest in its attachment.
static const char *text_of(const struct wf_letter *l, bool has_buttons)
{
    const Wf__Delivery *d = l->delivery;
    if (wf_chat_action(l))
        return action_text(l);
    const char *all = !wf_chat_is_announcement(l) ? "" : is_slack(l) ? "<!channel>: " : "@all: ";
    const char *title = escape(l, wf_chat_title(l));
    bool without_answer = (has_buttons && !*l->words.link) || (d->edit && d->edit->answered);
    size_t taken = strlen(title) + 1;
    size_t room = !d->edit || !is_slack(l) ? TEXT_MAX
                  : taken < SLACK_EDIT_MAX ? SLACK_EDIT_MAX - taken
                                           : 0;
    const char *lines = d->page->post ? ""
                                      : wf_chat_lines(l, without_answer ? WF_FACT_ANSWER : 0,
                                                      escape, link_syntax(l), room);
    return wf_arena_printf(l->arena, "%s%s%s%s", all, title, *lines ? "\n" : "", lines);
}

static json_t *page_status(const struct wf_letter *l)
{
    const Wf__Delivery *d = l->delivery;
    const char *line = wf_page_status_line(l), *status = line ? wf_card_escape(l, line) : NULL;
    bool has_link = d->edit && d->edit->answered && *l->words.link; // it has left the text

    return status ? json_pack("{ss ss ss* ss*}", "fallback", status, "text", status, "title",
                              has_link ? "Open in Watchfire" : NULL, "title_link",
                              has_link ? l->words.link : NULL)
                  : NULL;
}

// Returns the coloured part of a message, or NULL.
static json_t *content_of(const struct wf_letter *l, bool heard)
{
    const Wf__Delivery *d = l->delivery;
    const Wf__Alert *a = d->alert;
    bool card = wf_page_is_card(d);
    if (wf_chat_shows_card(l))
        return wf_card_attachments(l, d->card, (struct wf_time_zone){0});
    if (!card && !l->words.button)
        return NULL;
    json_t *content =
        card ? json_pack("{ss ss}", "fallback", wf_alert_asks(a) ? a->kind_label : a->id, "text",
                         wf_chat_lines(l, 0, wf_card_escape, link_syntax(l), TEXT_MAX))
             : page_status(l);
    json_t *all = wf_chat_attachments(l, wf_alert_tone(d), content, wf_alert_buttons(l, heard));
    if (json_array_size(all) > 0)
        return all;
    json_decref(all);
    return NULL;
}

// Returns the message's attachments with the link to its alert or incident, or NULL.
static json_t *attachments(const struct wf_letter *l, bool heard)
{
    json_t *all = content_of(l, heard), *first = json_array_get(all, 0);
    struct wf_chat_link link = wf_message_chat_link(l->arena, l->delivery, l->console_url);
    if (!link.url)
        return all;
    json_t *title = json_pack("{ss ss ss}", "fallback", link.label, "title", link.label,
                              "title_link", link.url);
    if (!all)
        return json_pack("[o]", title);
    if (first && !json_object_get(first, "blocks")) // Slack allows no title beside blocks
        json_object_update_missing_new(first, title);
    else
        json_array_insert_new(all, 0, title);
    return all;
}

// False if nothing can be sent, which f then says.
static bool can_send(const struct wf_letter *l, const char *secret, struct wf_fate *f)
{
    if (!wf_chat_edit_is_lost(l, f) && l->delivery->edit && wf_is_web_url(secret))
        wf_fate_set(f, WF__OUTCOME__REFUSED, "editing a message needs a bot token");
    return !f->outcome;
}

// Returns the arguments of a call that posts no message, and sets its method. NULL for a message.
static json_t *slack_chore(const struct wf_letter *l, const char *channel, const char *ts,
                           const char **method)
{
    const Wf__Delivery *d = l->delivery;
    if (d->page->post && d->page->post->group) {
        *method = "/api/usergroups.users.update";
        return json_pack("{ss ss}", "usergroup", channel, "users", d->members);
    }
    switch (wf_chat_action(l)) {
    case WF__CHAT_ACTION__CREATE_CHANNEL:
        *method = "/api/conversations.create";
        return json_pack("{ss}", "name", d->incident_channel);
    case WF__CHAT_ACTION__INVITE:
        *method = "/api/conversations.invite";
        return json_pack("{ss ss sb}", "channel", channel, "users", d->members, "force", true);
    case WF__CHAT_ACTION__PIN:
        *method = "/api/pins.add";
        return json_pack("{ss ss*}", "channel", channel, "timestamp", ts);
    default:
        return NULL;
    }
}

// chat.update cannot turn markup off, and keeps the old attachments unless it gets a list.
static json_t *slack_message(const struct wf_letter *l, const char *channel, const char *ts,
                             bool edits)
{
    json_t *below = attachments(l, strchr(l->secret, ' ') != NULL);
    bool has_buttons =
        json_object_get(json_array_get(below, json_array_size(below) - 1), "blocks") != NULL;
    const char *text = text_of(l, has_buttons);
    bool markup = strchr(text, '<') != NULL;

    if (markup || edits)
        text = wf_slack_unformatted(l, text);
    if (edits)
        return json_pack("{ss ss ss ss so}", "channel", channel, "ts", ts, "text",
                         wf_arena_cut(l->arena, text, SLACK_EDIT_MAX), "parse", "none",
                         "attachments", below ? below : json_array());
    return json_pack("{ss ss ss sb sb sb ss* so*}", "channel", channel, "text", text, "parse",
                     "none", "mrkdwn", markup, "unfurl_links", false, "unfurl_media", false,
                     "thread_ts", ts, "attachments", below);
}

// A secret's further words make buttons work. A message's id is "CHANNEL TS".
static void slack_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const Wf__Delivery *d = l->delivery;
    const char *secret = wf_arena_copy(l->arena, l->secret, strcspn(l->secret, " "));
    bool hook = wf_is_web_url(secret), group = d->page->post && d->page->post->group;
    char *ts = hook || !wf_chat_earlier(l) ? NULL : wf_arena_text(l->arena, wf_chat_earlier(l));
    const char *channel = ts ? strsep(&ts, " ") : d->address, *method = NULL;
    bool edits = ts && wf_chat_is_edit(l);
    if (!wf_provider_has(secret, "secret", f) || !can_send(l, secret, f))
        return;
    json_t *arguments = slack_chore(l, channel, ts, &method);
    if ((method && hook) || (group && !*d->members)) {
        wf_fate_set(f, WF__OUTCOME__REFUSED, "%s",
                    !hook   ? "nobody on call has a contact in Slack"
                    : group ? "a group needs a bot token"
                            : "creating channels needs a bot token");
        json_decref(arguments);
        return;
    }
    if (!method) {
        method = edits ? "/api/chat.update" : "/api/chat.postMessage";
        arguments = slack_message(l, channel, ts, edits);
    }
    e->url = hook ? secret : wf_letter_url(l, slack_url, method);
    if (!hook)
        wf_dispatch_header(l, e, "Authorization: Bearer", secret);
    wf_dispatch_json(l, e, arguments, f);
}

// A secret's second word is the token of its slash command.
static void mattermost_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const char *id = wf_chat_earlier(l), *path = "/api/v4/posts", *to = l->delivery->address;
    const char *secret = wf_arena_copy(l->arena, l->secret, strcspn(l->secret, " "));
    bool hook = wf_is_web_url(secret), edits = wf_chat_is_edit(l);
    if (!wf_provider_has(secret, "secret", f) || !can_send(l, secret, f) ||
        (!hook && !wf_provider_has(l->provider->url, "url", f)))
        return;
    if (hook) {
        e->url = secret;
        wf_dispatch_json(l, e,
                         json_pack("{ss ss so*}", "channel", to, "text", text_of(l, false),
                                   "attachments", attachments(l, true)),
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
                               edits ? NULL : id, "message", text_of(l, false), "props",
                               "attachments", attachments(l, true)),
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

// Fills f and returns true if the error is about one channel. Slack's hooks send the code as plain text.
static bool is_channel_error(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    static const char *const codes[] = {
        "is_archived",
        "channel_is_archived",
        "channel_not_found",
        "not_in_channel",
        "restricted_action",
        "restricted_action_read_only_channel",
        "restricted_action_thread_only_channel",
        "restricted_action_non_threadable_channel",
        "restricted_action_thread_locked",
        "cannot_reply_to_message",
        "action_prohibited", // this and the next are from Slack's hooks
        "posting_to_general_channel_denied",
        "api.post.create_post.can_not_post_to_deleted.error", // Mattermost's
        "api.context.permissions.app_error",
        "web.incoming_webhook.channel.app_error",
        NULL};
    json_t *j = wf_dispatch_end_json(end);
    const char *code =
        wf_provider_word(wf_provider_text(j, end->status == 200 ? "error" : "id"), codes);
    json_decref(j);
    for (const char *const *c = codes; !code && *c; c++)
        if (end->body.len == strlen(*c) && memcmp(end->body.data, *c, end->body.len) == 0)
            code = *c;
    if (!code || end->status >= 500)
        return false;
    wf_fate_set(f, WF__OUTCOME__REFUSED, "the provider says %s", code);
    f->recipient_specific = true;
    return true;
}

// A hook says "ok". Slack's API says HTTP 200 to nearly everything, and the truth in JSON.
static void sent(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    // The next attempt to create a channel has another name.
    static const char *const limited[] = {"ratelimited", "rate_limited", "message_limit_exceeded",
                                          "name_taken", NULL};
    static const char *const needless[] = {"already_in_channel", "already_pinned", NULL};
    static const char *const personal[] = {"user_not_found",
                                           "cant_invite",
                                           "no_user",
                                           "user_is_restricted",
                                           "org_user_not_in_team",
                                           "invitee_cant_see_channel",
                                           "ura_max_channels",
                                           NULL};
    static const char *const passing[] = {"internal_error",      "fatal_error",
                                          "service_unavailable", "request_timeout",
                                          "team_added_to_org",   NULL};
    if (is_channel_error(end, f))
        return;
    wf_fate_by_status(end, f);
    if (f->outcome != WF__OUTCOME__SENT ||
        (end->body.len == 2 && memcmp(end->body.data, "ok", 2) == 0))
        return;
    json_t *j = wf_dispatch_end_json(end), *ok = json_object_get(j, "ok");
    const char *error = wf_provider_text(j, "error");
    const char *post = id_in(j, "id"), *channel = id_in(j, "channel"), *ts = id_in(j, "ts");
    f->node_specific = strcmp(error, "accesslimited") == 0; // the workspace has an IP allowlist
    f->recipient_specific = wf_provider_word(error, personal) != NULL;
    const char *created = id_in(json_object_get(j, "channel"), "id");
    if (wf_provider_word(error, needless))
        f->outcome = WF__OUTCOME__SENT;
    else if (wf_provider_word(error, limited))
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
    else if (created)
        snprintf(f->message, sizeof f->message, "%s", created);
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
