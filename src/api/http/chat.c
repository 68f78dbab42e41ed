// SPDX-License-Identifier: Apache-2.0
#include "api/http/chat.h"

#include <openssl/crypto.h>
#include <string.h>
#include <strings.h>

#include "api/http/link.h"
#include "api/services/vitals.h"
#include "markdown/markdown.h"
#include "proto/names.h"
#include "replies/button.h"
#include "replies/slash.h"
#include "state/delivery_wording.h"
#include "state/paging.h"

// Checks that the provider's chat has sent the body. The proof is the second word of its secret.
static int check_sender(struct wf_visit *v, const Wf__Provider *p, struct wf_bytes sealed,
                        const char *body, struct wf_err *err)
{
    char secret[WF_SECRET_MAX + 1];
    if (wf_pager_key_unseal(v->api->o.pager_key, p->name, sealed, secret, err) != WF_OK)
        return WF_UNAVAILABLE;
    const char *space = strrchr(secret, ' '), *proof = space ? space + 1 : "";
    const char *stamp = wf_request_header(v->http, "x-slack-request-timestamp");
    const char *signature = wf_request_header(v->http, "x-slack-signature");
    bool good =
        p->channel == WF__CHANNEL__SLACK
            ? wf_button_signed(v->arena, body, proof, stamp, signature, wf_api_time(v->api)) ||
                  wf_button_signed(v->arena, body, proof, stamp, signature,
                                   wf_api_other_time(v->api))
            : wf_slash_has_token(v->arena, body, proof);
    OPENSSL_cleanse(secret, sizeof secret);
    if (!good)
        return wf_fail(err, WF_UNAUTHENTICATED, "the chat has not signed this");
    wf_visit_signed(v, p->name, sealed);
    return WF_OK;
}

// --- buttons ---

// Mattermost keeps a button's token from its users, so that is the proof. Slack shows it, and signs.
static int begin(struct wf_visit *v, struct wf_err *err)
{
    Wf__ButtonCommand c = WF__BUTTON_COMMAND__INIT;
    const char *body = wf_buf_cstr(&v->http->body);
    const Wf__Delivery *d = NULL;
    struct wf_button b;
    if (!body || !v->api->o.pager_key)
        return wf_fail(err, WF_UNAVAILABLE, "this node lacks memory, or the encryption key");
    int rc = wf_button_read(&b, v->arena, body, err);
    if (rc == WF_OK)
        rc = wf_state_delivery(v->api->reader, wf_page_token_number(b.token), &d, err);
    if (rc != WF_OK)
        return rc;
    if (!wf_page_token_ok(v->api->o.pager_key, b.token, d->page->key) || !d->page->post ||
        d->page->channel != b.channel || !d->provider || d->provider->disabled ||
        d->provider->one_way)
        return wf_fail(err, WF_NOT_FOUND, "no message has this button");
    struct wf_bytes sealed = {d->sealed_secret.data, d->sealed_secret.len};
    if (b.channel != WF__CHANNEL__SLACK)
        wf_visit_signed(v, d->provider->name, (struct wf_bytes){NULL, 0});
    else if ((rc = check_sender(v, d->provider, sealed, body, err)) != WF_OK)
        return rc;
    v->sender = UINT64_MAX - b.channel;
    if (!d->alert || d->alert->state == WF__ALERT_STATE__RESOLVED) {
        v->note = "This alert is already resolved";
        return WF_OK;
    }
    c.page = d->page->number;
    c.answer = b.answer;
    c.member = b.member;
    if (b.channel == WF__CHANNEL__SLACK)
        c.id = wf_request_header(v->http, "x-slack-signature");
    return wf_visit_add(v, WF__COMMAND__REQUEST_BUTTON, &c, 1, err);
}

static const char *refusal(struct wf_visit *v, const struct wf_err *err)
{
    return wf_describe_reply(&(struct wf_audience){.arena = v->arena}, err->msg);
}

static void end(struct wf_visit *v, const struct wf_err *err)
{
    bool forged = err && (err->code == WF_NOT_FOUND || err->code == WF_UNAUTHENTICATED);
    // A chat shows the text of a response only if its status is 200.
    bool restricted = err && wf_reason_is(err->reason, WF_WHY_TEAM_RESTRICTED);
    wf_button_answer(&v->api->scratch, forged    ? "the button is not known, or not signed"
                                       : err     ? refusal(v, err)
                                       : v->note ? v->note
                                                 : wf_link_said(v));
    wf_visit_reply(v->api, v->http,
                   forged               ? 403
                   : err && !restricted ? wf_http_status((int)err->code)
                                        : 200,
                   "application/json");
}

void wf_on_chat_button(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {begin, end, .person = true};
    wf_visit_run(api, r, parts, &kind);
}

// --- commands ---

#define STATUS "status" // as v->note: the answer begins with the product's health

// v->sender says which chat it is, once the request is known to come from there.
static int begin_command(struct wf_visit *v, struct wf_err *err)
{
    Wf__ChatCommand c = WF__CHAT_COMMAND__INIT;
    const char *body = wf_buf_cstr(&v->http->body);
    const Wf__Provider *p = NULL;
    struct wf_bytes sealed;
    if (!body || !v->api->o.pager_key)
        return wf_fail(err, WF_UNAVAILABLE, "this node lacks memory, or the encryption key");
    int rc = wf_state_provider(v->api->reader, v->parts[0], &p, &sealed, err);
    if (rc != WF_OK)
        return rc;
    if ((p->channel != WF__CHANNEL__SLACK && p->channel != WF__CHANNEL__MATTERMOST) ||
        p->disabled || p->one_way || sealed.len == 0)
        return wf_fail(err, WF_NOT_FOUND, "this provider takes no commands");
    if ((rc = check_sender(v, p, sealed, body, err)) != WF_OK)
        return rc;
    v->sender = UINT64_MAX - p->channel;
    c.provider = p->name;
    rc = wf_slash_read(&c, v->arena, p->channel, body, err);
    if (strncasecmp(c.text + strspn(c.text, " "), STATUS, strlen(STATUS)) == 0)
        v->note = STATUS;
    return rc == WF_OK ? wf_visit_add(v, WF__COMMAND__REQUEST_CHAT, &c,
                                      WF_VISITS_AT_WORK / WF_CHANGES_AT_WORK, err)
                       : rc;
}

// Below its first line, a sitrep is Markdown.
static const char *without_markdown(struct wf_visit *v, const char *text)
{
    const char *body = strncmp(text, "Sitrep ", strlen("Sitrep ")) == 0 ? strchr(text, '\n') : NULL;
    WF_SCOPED_BUF(plain, WF_MARKDOWN_OUTPUT_MAX(strlen(text)));
    if (!body)
        return text;
    wf_markdown_plain(&plain, body + 1);
    return plain.failed ? text
                        : wf_arena_printf(v->arena, "%.*s\n%s", (int)(body - text), text,
                                          wf_buf_text(&plain));
}

// The state does not know the product's health: that is worked out here, when somebody asks.
static const char *said(struct wf_visit *v)
{
    Wf__VitalReading *all[WF_VITALS_MAX];
    const char *text =
        without_markdown(v, wf_state_word_chat_reply(v->api->reader, v->arena, wf_link_said(v)));
    struct wf_err err;
    size_t n;
    if (!v->note || wf_vitals_read(v->api, v->arena, all, &n, &err) != WF_OK)
        return text;
    while (n-- > 0)
        text = wf_arena_printf(v->arena, "%s is %s: %s%s%s\n%s", all[n]->display_name,
                               wf_enum_name(&wf__vital_level__descriptor, (int)all[n]->level),
                               *all[n]->value ? all[n]->value : all[n]->why,
                               *all[n]->value && *all[n]->unit ? " " : "",
                               *all[n]->value ? all[n]->unit : "", text);
    return text;
}

// A chat shows nothing of an answer that is not 200.
static void end_command(struct wf_visit *v, const struct wf_err *err)
{
    if (v->sender == 0) {
        bool busy = err->code != WF_NOT_FOUND && err->code != WF_UNAUTHENTICATED;
        wf_request_reply_text(v->http, busy ? 503 : 403,
                              busy ? "the node cannot check this now: try again\n"
                                   : "the provider takes no commands, or this is not signed\n");
        return;
    }
    wf_slash_answer(&v->api->scratch, (Wf__Channel)(UINT64_MAX - v->sender),
                    !err ? said(v)
                    : err->code == WF_UNAVAILABLE
                        ? "The cluster does not answer, so this may or may not be done. An alert's "
                          "buttons, and the link in its page, work without a quorum."
                        : wf_arena_printf(v->arena, "Nothing was done: %s", refusal(v, err)));
    wf_visit_reply(v->api, v->http, 200, "application/json");
}

void wf_on_chat_command(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {.begin = begin_command, .end = end_command};
    wf_visit_run(api, r, parts, &kind);
}
