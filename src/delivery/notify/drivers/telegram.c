// SPDX-License-Identifier: Apache-2.0
// Telegram, through a bot. api/jobs/telegram_poller.c receives the button presses.
#include "delivery/notify/telegram.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "delivery/notify/chat_message.h"
#include "domain/pager/alert_kind.h"

enum { TEXT_MAX = 4096 };

// A button's data is its letter, a colon and the page's token.
static const char letters[] = {
    [WF__ANSWER__ACKNOWLEDGE] = 'a', [WF__ANSWER__RESOLVE] = 'r', [WF__ANSWER__ESCALATE] = 'e'};

void wf_telegram_call(const struct wf_letter *l, const char *method, json_t *parameters,
                      struct wf_dispatch *e, struct wf_fate *f)
{
    const char *token = wf_secret_first(l);
    if (!*token || token[strspn(token, WF_ID_CHARACTERS ":")])
        wf_fate_set(f, WF__OUTCOME__REFUSED,
                    "set the provider's secret to the bot token from BotFather");
    e->url = wf_letter_url(l, "https://api.telegram.org",
                           wf_arena_printf(l->arena, "/bot%s/%s", token, method));
    wf_dispatch_json(l, e, parameters, f);
}

// --- sending ---

static void add_button(const struct wf_letter *l, json_t *row, Wf__Answer answer, const char *label)
{
    char token[WF_PAGE_TOKEN_SIZE]; // the letter has none without a public URL
    wf_page_token(l->key, l->delivery->page->number, l->delivery->page->key, token);
    json_array_append_new(row,
                          json_pack("{ss ss}", "text", label, "callback_data",
                                    wf_arena_printf(l->arena, "%c:%s", letters[answer], token)));
}

// A person's page has buttons only in a private chat, whose ID identifies that person.
static json_t *keyboard(const struct wf_letter *l)
{
    const Wf__Delivery *d = l->delivery;
    bool card = wf_page_is_card(d), personal = !card && l->words.button && *d->address != '-';
    if (!l->key || l->provider->one_way || !(card || personal) || !d->alert ||
        d->alert->state == WF__ALERT_STATE__RESOLVED)
        return NULL;
    bool invitation = !*d->alert->service;
    const char *all = wf_facts_scope(l->arena, &l->words.facts);
    json_t *row = json_array();
    if (personal || invitation || d->alert->state != WF__ALERT_STATE__ACKNOWLEDGED)
        add_button(l, row, WF__ANSWER__ACKNOWLEDGE,
                   personal ? l->words.button : wf_arena_printf(l->arena, "Acknowledge%s", all));
    if (!invitation)
        add_button(l, row, WF__ANSWER__RESOLVE, wf_arena_printf(l->arena, "Resolve%s", all));
    const struct wf_alert_question *question =
        l->words.facts.asks ? wf_alert_question(d->alert) : NULL;
    if (personal && question && question->no)
        add_button(l, row, WF__ANSWER__ESCALATE, question->no);
    else if (personal && !question && !wf_alert_is_incident_duty(d->alert))
        add_button(l, row, WF__ANSWER__ESCALATE,
                   wf_arena_printf(l->arena, "%s%s",
                                   wf_alert_is_request(d->alert) ? "Decline" : "Escalate", all));
    return json_pack("{s[o]}", "inline_keyboard", row);
}

// Without parse_mode the text is not formatted.
static void telegram_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const char *edited = wf_chat_edited(l), *parent = wf_chat_replied_to(l);
    json_t *m = json_pack("{ss ss s{sb} so*}", "chat_id", l->delivery->address, "text",
                          wf_chat_text(l, "", wf_chat_plain, WF_LINKS_PLAIN, TEXT_MAX),
                          "link_preview_options", "is_disabled", true, "reply_markup", keyboard(l));
    if (l->words.silent)
        json_object_set_new(m, "disable_notification", json_true());
    if (edited)
        json_object_set_new(m, "message_id", json_integer(strtoll(edited, NULL, 10)));
    else if (parent)
        json_object_set_new(m, "reply_parameters",
                            json_pack("{sI sb}", "message_id", strtoll(parent, NULL, 10),
                                      "allow_sending_without_reply", true));
    wf_telegram_call(l, edited ? "editMessageText" : "sendMessage", m, e, f);
}

static long long number_in(const json_t *j, const char *object, const char *name)
{
    return json_integer_value(json_object_get(json_object_get(j, object), name));
}

static void read_error(const json_t *j, struct wf_fate *f)
{
    long long code = json_integer_value(json_object_get(j, "error_code"));
    const char *text = wf_provider_text(j, "description");
    const char *problem =
        code == 403 ? "the bot is blocked, removed or not started: send /start to it"
        : strstr(text, "chat not found")
            ? "the chat was not found: send /start to the bot, and check the chat ID"
        : number_in(j, "parameters", "migrate_to_chat_id")
            ? "the group has a new chat ID: send /id there to get it"
            : NULL;
    f->recipient_specific = problem != NULL;
    if (problem)
        wf_fate_set(f, WF__OUTCOME__REFUSED, "%s", problem);
    else if (strstr(text, "message is not modified"))
        wf_fate_set(f, WF__OUTCOME__SENT, "the message is up to date");
    else
        wf_fate_by_status(
            &(struct wf_dispatch_end){.status = code > 400 && code < 600 ? (int)code : 400}, f);
    wf_fate_retry_after(f, (double)number_in(j, "parameters", "retry_after"));
}

static void telegram_sent(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    json_t *j = wf_dispatch_end_json(end), *ok = json_object_get(j, "ok");
    long long id = number_in(j, "result", "message_id");
    if (json_is_false(ok))
        read_error(j, f);
    else
        wf_fate_by_status(end, f);
    if (!json_is_boolean(ok))
        wf_fate_doubt(f);
    else if (id > 0)
        snprintf(f->message, sizeof f->message, "%lld", id);
    json_decref(j);
}

static void check(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    wf_telegram_call(l, "getMe", json_object(), e, f);
}

const struct wf_carrier wf_carrier_telegram = {
    .send = telegram_send,
    .sent = telegram_sent,
    .check = check,
    .checked = telegram_sent,
};

// --- receiving ---

// An ID must leave room for the offset that confirms it.
static long long valid_id(long long id)
{
    return id > 0 && id < LLONG_MAX ? id : 0;
}

static bool is_command(const char *text, const char *command)
{
    return strcspn(text, " @") == strlen(command) && strncmp(text, command, strlen(command)) == 0;
}

static struct wf_telegram_update read_update(struct wf_arena *a, const json_t *j)
{
    struct wf_telegram_update u = {
        .id = valid_id(json_integer_value(json_object_get(j, "update_id"))), .token = ""};
    const json_t *press = json_object_get(j, "callback_query"),
                 *message = json_object_get(j, "message");
    message = message ? message : json_object_get(j, "channel_post");
    const char *text = wf_provider_text(message, "text"), *data = wf_provider_text(press, "data");
    if (is_command(text, "/start") || is_command(text, "/id"))
        u.asking_chat = number_in(message, "chat", "id");
    if (!*wf_provider_text(press, "id"))
        return u;
    u.query = wf_arena_cut(a, wf_provider_text(press, "id"), WF_ACCOUNT_MAX);
    u.user = wf_arena_printf(a, "%lld", number_in(press, "from", "id"));
    const char *letter = *data && data[1] == ':' ? memchr(letters, *data, sizeof letters) : NULL;
    if (letter) {
        u.answer = (Wf__Answer)(letter - letters);
        u.token = wf_arena_text(a, data + 2);
    }
    return u;
}

int wf_telegram_updates(struct wf_arena *a, struct wf_bytes body,
                        struct wf_telegram_update out[WF_TELEGRAM_BATCH])
{
    json_t *j = wf_dispatch_end_json(&(struct wf_dispatch_end){.body = body});
    const json_t *list = json_object_get(j, "result");
    int n = json_is_array(list) ? 0 : -1;
    for (size_t i = 0; i < json_array_size(list) && i < WF_TELEGRAM_BATCH; i++)
        out[n++] = read_update(a, json_array_get(list, i));
    json_decref(j);
    return n;
}

long long wf_telegram_first_id(struct wf_arena *a, struct wf_bytes body)
{
    static const char key[] = "\"update_id\":";
    const char *at = body.len ? strstr(wf_arena_copy(a, body.data, body.len), key) : NULL;
    return at ? valid_id(strtoll(at + strlen(key), NULL, 10)) : 0;
}
