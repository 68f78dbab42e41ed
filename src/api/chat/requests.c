// SPDX-License-Identifier: Apache-2.0
// A visit's sender says which chat the request came from, and its note through which provider. Both
// are set only once the request is known to come from there. Its `kept` is a relayed request's wf_chat_relay.
#include "api/chat/requests.h"

#include <openssl/crypto.h>
#include <string.h>

#include "api/chat/periods.h"
#include "api/chat/responses.h"
#include "api/chat/sender.h"
#include "api/chat/service.h"
#include "base/limits/intake.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/chat_command.h"
#include "html/site/draft.h"
#include "inbound/replies/chat_options.h"
#include "state/paging.h"
#include "state/chat/messages/chat.h"
#include "query/notifications/provider_reads.h"
#include "query/chat/chat_merge_effects.h"

// --- the sender ---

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
    const struct wf_chat_relay *relay = v->kept;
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
    const struct wf_chat_service *service = wf_chat_service_of(p->channel);
    bool good = relay ? p->channel == relay->chat && relay->sealed.len == sealed.len &&
                            memcmp(relay->sealed.data, sealed.data, sealed.len) == 0
                      : service->is_authentic && service->is_authentic(v, secret, body);
    OPENSSL_cleanse(secret, sizeof secret);
    return good ? admit(v, p, sealed, err)
                : wf_fail(err, WF_UNAUTHENTICATED, "the chat has not signed this");
}

// Tries each provider whose app sends all interactions to one URL, which names no provider.
static int find_signer(struct wf_visit *v, const char *body, struct wf_err *err)
{
    const char *node = v->api->o.node;
    int rc = wf_fail(err, WF_NOT_FOUND, "no provider takes commands");
    struct wf_polled_provider next;
    WF_EACH_CHAT (chat) {
        const char *name = "";
        while (rc != WF_OK && wf_chat_service_of(chat)->shared_urls &&
               wf_state_next_polled(v->api->reader, chat, name, node, node, &next)) {
            name = wf_arena_text(v->arena, next.provider->name);
            rc = check_sender(v, name, body, err);
        }
    }
    return rc;
}

static Wf__Channel chat_of(const struct wf_visit *v)
{
    return (Wf__Channel)(UINT64_MAX - v->sender);
}

// Returns the service that a press claims to come from. /chat/button serves one for each kind of body.
static Wf__Channel chat_of_button(const struct wf_chat_relay *relay, const char *body)
{
    enum wf_chat_body kind = body && *body == '{' ? WF_BODY_JSON : WF_BODY_FORM;
    Wf__Channel chat = wf_chat_after(WF__CHANNEL__UNSPECIFIED);
    if (relay)
        return relay->chat;
    while (wf_chat_service_of(chat)->button_body != kind)
        chat = wf_chat_after(chat);
    return chat;
}

static int wait_for_chat(struct wf_err *err)
{
    return wf_fail(err, WF_UNAVAILABLE, "the request waits for the chat service");
}

bool wf_chat_is_too_late(const struct wf_visit *v)
{
    const struct wf_chat_relay *relay = v->kept;
    return relay && relay->client && relay->client->over;
}

static void reply(struct wf_visit *v, int status)
{
    const struct wf_chat_relay *relay = v->kept;
    const struct wf_buf *b = &v->api->scratch;
    if (relay)
        relay->done(relay->ctx, (struct wf_bytes){b->data, b->failed ? 0 : b->len});
    else
        wf_visit_reply(v->api, v->http, status, "application/json");
}

// --- the buttons of alerts ---

static bool has_button(const struct wf_visit *v, const Wf__Delivery *d, Wf__Channel chat,
                       const char *token)
{
    bool personal = wf_channel_of(chat)->page_buttons && d->page->kind == WF__PAGE_KIND__ALERT;
    return wf_page_token_ok(v->api->o.pager_key, token, d->page->key) &&
           (d->page->post || personal) && d->page->channel == chat && d->provider &&
           !d->provider->disabled && !d->provider->one_way;
}

static const char *id_of_press(const struct wf_visit *v, const struct wf_chat_input *in)
{
    const char *header = wf_chat_service_of(chat_of(v))->signature_header;
    const char *signature = header ? wf_request_header(v->http, header) : NULL;
    return *in->command.id || !signature ? in->command.id : signature;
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
    if (!wf_chat_identify(v, chat_of(v), v->note, in, &button.sender))
        return wait_for_chat(err);
    if (wf_channel_of(chat_of(v))->signs_requests)
        button.id = id_of_press(v, in);
    return wf_visit_add(v, WF__COMMAND__REQUEST_BUTTON, &button, 1, err);
}

// A service that does not sign its requests keeps a button's token from its users, so that is the proof.
static int begin_button(struct wf_visit *v, struct wf_err *err)
{
    const struct wf_chat_relay *relay = v->kept;
    const char *body = wf_buf_cstr(&v->http->body);
    const Wf__Delivery *d = NULL;
    struct wf_chat_input in;
    if (!body || !v->api->o.pager_key)
        return wf_fail(err, WF_UNAVAILABLE, "this server lacks memory, or the encryption key");
    Wf__Channel chat = chat_of_button(relay, body);
    int rc = wf_chat_input_read(&in, v->arena, chat, body, err);
    if (rc == WF_OK && in.source != WF_CHAT_ALERT_BUTTON)
        rc = wf_fail(err, WF_INVALID_ARGUMENT, "this is no button of an alert");
    if (rc == WF_OK && relay)
        rc = check_sender(v, relay->provider, body, err);
    if (rc == WF_OK)
        rc = wf_state_delivery(v->api->reader, wf_page_token_number(in.token), &d, err);
    if (rc != WF_OK)
        return rc;
    if (!has_button(v, d, chat, in.token))
        return wf_fail(err, WF_NOT_FOUND, "no message has this button");
    d = wf_arena_clone(v->arena, &d->base); // the next read frees the original
    if (!wf_channel_of(chat)->signs_requests)
        rc = admit(v, d->provider, (struct wf_bytes){NULL, 0}, err);
    else if (!relay)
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
    shown |= wf_chat_respond_to_press(v, v->note,
                                      chat_of_button(v->kept, wf_buf_cstr(&v->http->body)), text);
    reply(v, shown ? 200 : forged ? 403 : wf_http_status((int)err->code));
}

// --- commands ---

static int begin_command(struct wf_visit *v, struct wf_err *err)
{
    const struct wf_chat_relay *relay = v->kept;
    const char *body = wf_buf_cstr(&v->http->body);
    const char *provider = relay ? relay->provider : v->parts ? v->parts[0] : NULL;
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
    if ((rc = wf_chat_check_options(&in, v->arena, err)) != WF_OK ||
        (rc = wf_chat_convert_times(&in, v->arena, err)) != WF_OK)
        return rc;
    c->provider = v->note;
    wf_state_add_merge_effects(v->api->reader, v->arena, c);
    wf_chat_add_periods(v, chat_of(v), &in);
    const struct wf_chat_service *service = wf_chat_service_of(chat_of(v));
    if (service->complete_command)
        service->complete_command(v, c);
    if (v->waits || !wf_chat_identify(v, chat_of(v), c->provider, &in, &c->sender))
        return wait_for_chat(err);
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
static bool is_command(Wf__Channel chat, const char *body)
{
    struct wf_chat_input in;
    struct wf_arena arena;
    if (!body || !wf_arena_try_sure(&arena))
        return false;
    bool command = wf_chat_input_read(&in, &arena, chat, body, NULL) == WF_OK &&
                   in.source != WF_CHAT_ALERT_BUTTON;
    wf_arena_free(&arena);
    return command;
}

static const struct wf_visit_kind http_command = {
    .begin = begin_command, .end = end_command, .chat = true, .shows = true};

void wf_on_chat_button(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind button = {begin_button, end_button, .person = true};
    const char *body = wf_buf_cstr(&r->body);
    Wf__Channel chat = chat_of_button(NULL, body);
    if (wf_chat_service_of(chat)->shared_urls && is_command(chat, body))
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

void wf_chat_relay(struct wf_api *api, const struct wf_chat_relay *from, struct wf_bytes payload)
{
    static const struct wf_visit_kind button = {begin_button, end_button, .person = true,
                                                .outlives_sender = true};
    static const struct wf_visit_kind command = {begin_command, end_command, .chat = true,
                                                 .shows = true, .outlives_sender = true};
    struct wf_request *r = from->sealed.len > 0 ? wf_request_detached(payload) : NULL;
    struct wf_chat_relay *relay = r ? wf_arena_alloc(&r->arena, sizeof *relay) : NULL;
    if (relay) {
        *relay = *from;
        relay->provider = wf_arena_text(&r->arena, from->provider);
        relay->sealed.data = wf_arena_copy(&r->arena, from->sealed.data, from->sealed.len);
    }
    if (!relay || !relay->provider || !relay->sealed.data ||
        !wf_visit_run_detached(api, r, relay,
                               is_command(from->chat, wf_buf_cstr(&r->body)) ? &command : &button))
        from->done(from->ctx, (struct wf_bytes){NULL, 0});
    if (r)
        wf_request_unref(r);
}
