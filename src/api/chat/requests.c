// SPDX-License-Identifier: Apache-2.0
// A visit's sender says which chat the request came from, and its note through which provider. Both
// are set only once the request is known to come from there.
#include "api/chat/requests.h"

#include <openssl/crypto.h>
#include <string.h>

#include "api/chat/responses.h"
#include "api/chat/sender.h"
#include "api/core/fetches.h"
#include "base/limits/intake.h"
#include "delivery/notify/chat_card.h"
#include "delivery/notify/chat_message.h"
#include "domain/pager/delivery/chat_command.h"
#include "domain/pager/match/signal.h"
#include "inbound/replies/button.h"
#include "inbound/replies/slash.h"
#include "html/site/draft.h"
#include "inbound/replies/chat_options.h"
#include "state/paging.h"
#include "state/chat/messages/chat.h"
#include "query/notifications/provider_reads.h"
#include "query/chat/chat_merge_effects.h"

// The origin of a payload that came over Socket Mode. It is the visit's `kept`.
struct socket {
    const char *provider;
    struct wf_bytes sealed;
    wf_slack_done *done;
    void *ctx;
};

// --- the sender ---

static bool is_proof(const char *shown, const char *right)
{
    return *right && strlen(shown) == strlen(right) &&
           CRYPTO_memcmp(shown, right, strlen(right)) == 0;
}

static bool is_signed(struct wf_visit *v, const Wf__Provider *p, const char *secret,
                      const char *body)
{
    const char *proof = wf_chat_signing_secret(secret);
    const char *stamp = wf_request_header(v->http, "x-slack-request-timestamp");
    const char *signature = wf_request_header(v->http, "x-slack-signature");
    struct wf_chat_input in;
    if (p->channel == WF__CHANNEL__SLACK)
        return wf_button_signed(v->arena, body, proof, stamp, signature, wf_api_time(v->api)) ||
               wf_button_signed(v->arena, body, proof, stamp, signature, wf_api_other_time(v->api));
    if (*body != '{')
        return wf_slash_has_token(v->arena, body, proof);
    return wf_chat_input_read(&in, v->arena, p->channel, body, NULL) == WF_OK &&
           in.source == WF_CHAT_BUTTON &&
           is_proof(in.token, wf_card_proof(v->arena, proof, in.command_in_proof));
}

// sealed is empty if the proof was no secret of the provider.
static int admit(struct wf_visit *v, const Wf__Provider *p, struct wf_bytes sealed,
                 struct wf_err *err)
{
    if (!(v->note = wf_arena_text(&v->http->arena, p->name)))
        return wf_fail(err, WF_UNAVAILABLE, "this server lacks memory");
    v->sender = UINT64_MAX - p->channel;
    wf_visit_signed(v, p->name, sealed);
    return WF_OK;
}

// Checks that the provider's chat has sent the body.
static int check_sender(struct wf_visit *v, const char *provider, const char *body,
                        struct wf_err *err)
{
    const struct socket *socket = v->kept;
    char secret[WF_SECRET_MAX + 1];
    const Wf__Provider *p = NULL;
    struct wf_bytes sealed;
    int rc = wf_state_provider(v->api->reader, provider, &p, &sealed, err);
    if (rc != WF_OK)
        return rc;
    if (!wf_is_chat(p->channel) || p->disabled || p->one_way || sealed.len == 0)
        return wf_fail(err, WF_NOT_FOUND, "this provider takes no commands");
    if (wf_pager_key_unseal(v->api->o.pager_key, p->name, sealed, secret, err) != WF_OK)
        return WF_UNAVAILABLE;
    bool good = socket ? p->channel == WF__CHANNEL__SLACK && socket->sealed.len == sealed.len &&
                             memcmp(socket->sealed.data, sealed.data, sealed.len) == 0
                       : is_signed(v, p, secret, body);
    OPENSSL_cleanse(secret, sizeof secret);
    return good ? admit(v, p, sealed, err)
                : wf_fail(err, WF_UNAUTHENTICATED, "the chat has not signed this");
}

// A Slack app has one URL for all interactions, and it names no provider.
static int find_signer(struct wf_visit *v, const char *body, struct wf_err *err)
{
    const char *name = "", *node = v->api->o.node;
    int rc = wf_fail(err, WF_NOT_FOUND, "no provider takes commands");
    struct wf_polled_provider next;
    while (rc != WF_OK &&
           wf_state_next_polled(v->api->reader, WF__CHANNEL__SLACK, name, node, node, &next)) {
        name = wf_arena_text(v->arena, next.provider->name);
        rc = check_sender(v, name, body, err);
    }
    return rc;
}

static Wf__Channel chat_of(const struct wf_visit *v)
{
    return (Wf__Channel)(UINT64_MAX - v->sender);
}

// At /chat/button, Mattermost posts JSON and Slack a form.
static Wf__Channel chat_of_button(const char *body, bool socket)
{
    return socket || *body != '{' ? WF__CHANNEL__SLACK : WF__CHANNEL__MATTERMOST;
}

static void reply(struct wf_visit *v, int status)
{
    const struct socket *socket = v->kept;
    const struct wf_buf *b = &v->api->scratch;
    if (socket)
        socket->done(socket->ctx, (struct wf_bytes){b->data, b->failed ? 0 : b->len});
    else
        wf_visit_reply(v->api, v->http, status, "application/json");
}

// --- the buttons of alerts ---

static bool has_button(const struct wf_visit *v, const Wf__Delivery *d, Wf__Channel chat,
                       const char *token)
{
    bool personal = chat == WF__CHANNEL__SLACK && d->page->kind == WF__PAGE_KIND__ALERT;
    return wf_page_token_ok(v->api->o.pager_key, token, d->page->key) &&
           (d->page->post || personal) && d->page->channel == chat && d->provider &&
           !d->provider->disabled && !d->provider->one_way;
}

// A card's button acts for whoever pressed it, and a page's button for the page's recipient.
static int add_answer(struct wf_visit *v, const struct wf_chat_input *in, const Wf__Delivery *d,
                      struct wf_err *err)
{
    Wf__AnswerCommand answer = WF__ANSWER_COMMAND__INIT;
    Wf__ButtonCommand button = WF__BUTTON_COMMAND__INIT;
    answer.page = button.page = d->page->number;
    answer.answer = button.answer = in->answer;
    answer.credential = WF__PAGE_CREDENTIAL__REPLY;
    if (!d->page->post)
        return strcmp(d->address, in->command.member) == 0
                   ? wf_visit_add(v, WF__COMMAND__REQUEST_ANSWER, &answer, 1, err)
                   : wf_fail(err, WF_PERMISSION_DENIED,
                             "Only the person who was paged can use this button");
    if (!d->alert || d->alert->state == WF__ALERT_STATE__RESOLVED)
        return WF_OK;
    button.member = in->command.member;
    if (d->page->channel == WF__CHANNEL__SLACK &&
        !wf_slack_identify(v, d->provider->name, button.member, &button.sender))
        return wf_fail(err, WF_UNAVAILABLE, "the request waits for Slack");
    if (d->page->channel == WF__CHANNEL__SLACK)
        button.id = v->kept || *in->command.id ? in->command.id
                                               : wf_request_header(v->http, "x-slack-signature");
    return wf_visit_add(v, WF__COMMAND__REQUEST_BUTTON, &button, 1, err);
}

// Mattermost keeps a button's token from its users, so that is the proof. Slack shows it, and signs.
static int begin_button(struct wf_visit *v, struct wf_err *err)
{
    const struct socket *socket = v->kept;
    const char *body = wf_buf_cstr(&v->http->body);
    const Wf__Delivery *d = NULL;
    struct wf_chat_input in;
    if (!body || !v->api->o.pager_key)
        return wf_fail(err, WF_UNAVAILABLE, "this server lacks memory, or the encryption key");
    Wf__Channel chat = chat_of_button(body, socket != NULL);
    int rc = wf_chat_input_read(&in, v->arena, chat, body, err);
    if (rc == WF_OK && in.source != WF_CHAT_ALERT_BUTTON)
        rc = wf_fail(err, WF_INVALID_ARGUMENT, "this is no button of an alert");
    if (rc == WF_OK && socket)
        rc = check_sender(v, socket->provider, body, err);
    if (rc == WF_OK)
        rc = wf_state_delivery(v->api->reader, wf_page_token_number(in.token), &d, err);
    if (rc != WF_OK)
        return rc;
    if (!has_button(v, d, chat, in.token))
        return wf_fail(err, WF_NOT_FOUND, "no message has this button");
    d = wf_arena_clone(v->arena, &d->base); // the next read frees the original
    if (chat != WF__CHANNEL__SLACK)
        rc = admit(v, d->provider, (struct wf_bytes){NULL, 0}, err);
    else if (!socket)
        rc = check_sender(v, d->provider->name, body, err);
    return rc == WF_OK ? add_answer(v, &in, d, err) : rc;
}

static void end_button(struct wf_visit *v, const struct wf_err *err)
{
    bool forged = err && (err->code == WF_NOT_FOUND || err->code == WF_UNAUTHENTICATED);
    // A chat shows the text of a response only if its status is 200.
    bool shown = !err || wf_reason_is(err->reason, WF_WHY_TEAM_RESTRICTED);
    const char *text = forged ? "the button is not known, or not signed"
                       : err ? wf_describe_reply(&(struct wf_audience){.arena = v->arena}, err->msg)
                       : v->response.len == 0 ? "This alert is already resolved"
                                              : wf_visit_said(v);
    wf_button_answer(&v->api->scratch, text);
    if (v->note && chat_of(v) == WF__CHANNEL__SLACK)
        shown |= wf_chat_respond_to_press(v, v->note);
    reply(v, shown ? 200 : forged ? 403 : wf_http_status((int)err->code));
}

// --- commands ---

static struct wf_fetched get_from_mattermost(struct wf_visit *v, const struct wf_letter *l,
                                             const char *collection, const char *id)
{
    struct wf_dispatch get = {
        .url = wf_letter_url(l, "", wf_arena_printf(l->arena, "/api/v4/%s/%s", collection, id))};
    wf_dispatch_header(l, &get, "Authorization: Bearer", wf_secret_first(l));
    struct wf_fetched got = wf_fetch_for_chat(v, &get);
    got.body.len = got.status == 200 ? got.body.len : 0;
    got.body.data =
        wf_arena_copy(l->arena, got.body.len ? got.body.data : (const uint8_t *)"", got.body.len);
    return got;
}

// Mattermost has no message shortcuts, so a note that is only a link to a post quotes the post. If the
// bot cannot read it, the note is the link. False while the visit waits for Mattermost.
static bool quote_linked_post(struct wf_visit *v, Wf__ChatCommand *c)
{
    const char *link, *id = wf_linked_post(v->arena, c, &link);
    struct wf_letter l;
    if (!id || !wf_chat_letter(v, c->provider, &l))
        return true;
    if (*l.provider->url && !wf_is_web_url(wf_secret_first(&l))) {
        struct wf_fetched post = get_from_mattermost(v, &l, "posts", id);
        const char *author = wf_post_author(v->arena, c, post.body);
        if (author)
            wf_quote_post(v->arena, c, link, post.body,
                          get_from_mattermost(v, &l, "users", author).body);
    }
    wf_chat_letter_wipe(&l);
    return !v->waits;
}

static int begin_command(struct wf_visit *v, struct wf_err *err)
{
    const struct socket *socket = v->kept;
    const char *body = wf_buf_cstr(&v->http->body);
    const char *provider = socket ? socket->provider : v->parts ? v->parts[0] : NULL;
    struct wf_chat_input in;
    Wf__ChatCommand *c = &in.command;
    if (!body || !v->api->o.pager_key)
        return wf_fail(err, WF_UNAVAILABLE, "this server lacks memory, or the encryption key");
    int rc = provider ? check_sender(v, provider, body, err) : find_signer(v, body, err);
    if (rc == WF_OK)
        rc = wf_chat_input_read(&in, v->arena, chat_of(v), body, err);
    if (rc != WF_OK)
        return rc;
    if (in.source == WF_CHAT_EVENT)
        return WF_OK;
    if (in.source == WF_CHAT_ALERT_BUTTON)
        return wf_fail(err, WF_INVALID_ARGUMENT, "the buttons of alerts belong to /chat/button");
    // Otherwise the command may not fit into the log, and the response would blame the cluster.
    if (strlen(c->text) > WF_BODY_MAX)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "the command has %zu bytes, and the limit is %d: shorten it",
                       strlen(c->text), WF_BODY_MAX);
    if ((rc = wf_chat_check_options(&in, v->arena, err)) != WF_OK)
        return rc;
    c->provider = v->note;
    wf_state_add_merge_effects(v->api->reader, v->arena, c);
    if (chat_of(v) == WF__CHANNEL__MATTERMOST && !quote_linked_post(v, c))
        return wf_fail(err, WF_UNAVAILABLE, "the request waits for Mattermost");
    if (chat_of(v) == WF__CHANNEL__SLACK &&
        !wf_slack_identify(v, c->provider, c->member, &c->sender))
        return wf_fail(err, WF_UNAVAILABLE, "the request waits for Slack");
    struct wf_draft_findings *found = wf_arena_alloc(v->arena, sizeof *found);
    wf_draft_findings(found, wf_chat_value(c->values, c->n_values, "body"));
    c->findings = found->list;
    c->n_findings = found->n;
    return wf_visit_add(v, WF__COMMAND__REQUEST_CHAT, c, WF_VISITS_AT_WORK / WF_CHANGES_AT_WORK,
                        err);
}

// A chat shows nothing of an answer that is not 200.
static void end_command(struct wf_visit *v, const struct wf_err *err)
{
    if (v->note && !wf_chat_respond(v, v->note, chat_of(v), err))
        return;
    if (v->note || v->kept) {
        reply(v, 200);
        return;
    }
    bool busy = err->code != WF_NOT_FOUND && err->code != WF_UNAUTHENTICATED;
    wf_request_reply_text(v->http, busy ? 503 : 403,
                          busy ? "the server cannot check this now: try again\n"
                               : "the provider takes no commands, or this is not signed\n");
}

// --- the ways in ---

// The buttons of alerts are spooled by other rules than commands, so they are another kind of visit.
static bool is_slack_command(const char *body, bool socket)
{
    struct wf_chat_input in;
    struct wf_arena arena;
    if (!body || chat_of_button(body, socket) != WF__CHANNEL__SLACK || !wf_arena_try_sure(&arena))
        return false;
    bool command = wf_chat_input_read(&in, &arena, WF__CHANNEL__SLACK, body, NULL) == WF_OK &&
                   in.source != WF_CHAT_ALERT_BUTTON;
    wf_arena_free(&arena);
    return command;
}

static const struct wf_visit_kind http_command = {
    .begin = begin_command, .end = end_command, .chat = true, .shows = true};

void wf_on_chat_button(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind button = {begin_button, end_button, .person = true};
    if (is_slack_command(wf_buf_cstr(&r->body), false))
        wf_visit_run(api, r, NULL, &http_command);
    else
        wf_visit_run(api, r, parts, &button);
}

void wf_on_chat_command(void *api, struct wf_request *r, const char *const *parts)
{
    wf_visit_run(api, r, parts, &http_command);
}

void wf_on_chat_event(void *api, struct wf_request *r, const char *const *parts)
{
    (void)parts;
    wf_visit_run(api, r, NULL, &http_command);
}

void wf_slack_payload(struct wf_api *api, const char *provider, struct wf_bytes sealed,
                      struct wf_bytes payload, wf_slack_done *done, void *ctx)
{
    static const struct wf_visit_kind button = {begin_button, end_button, .person = true,
                                                .outlives_sender = true};
    static const struct wf_visit_kind command = {begin_command, end_command, .chat = true,
                                                 .shows = true, .outlives_sender = true};
    struct wf_request *r = sealed.len > 0 ? wf_request_detached(payload) : NULL;
    struct socket *socket = r ? wf_arena_alloc(&r->arena, sizeof *socket) : NULL;
    if (socket)
        *socket = (struct socket){wf_arena_text(&r->arena, provider),
                                  {wf_arena_copy(&r->arena, sealed.data, sealed.len), sealed.len},
                                  done,
                                  ctx};
    if (!socket || !socket->provider || !socket->sealed.data ||
        !wf_visit_run_detached(api, r, socket,
                               is_slack_command(wf_buf_cstr(&r->body), true) ? &command : &button))
        done(ctx, (struct wf_bytes){NULL, 0});
    if (r)
        wf_request_unref(r);
}
