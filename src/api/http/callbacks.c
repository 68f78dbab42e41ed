// SPDX-License-Identifier: Apache-2.0
#include "api/http/callbacks.h"

#include <openssl/crypto.h>
#include <stdlib.h>
#include <string.h>

#include "api/http/intake.h"
#include "api/http/link.h"
#include "base/text/markup.h"
#include "delivery/notify/phone.h"
#include "delivery/notify/telnyx.h"
#include "delivery/notify/twilio.h"
#include "cluster/port/settings.h"
#include "inbound/replies/callback.h"
#include "state/paging.h"
#include "domain/wording/describe.h"
#include "query/wording/delivery_wording.h"

static const char xml[] = "text/xml; charset=utf-8";

// --- the signature ---

static bool is_telnyx(const struct wf_visit *v)
{
    return wf_request_route(v->http)->with != NULL;
}

static struct wf_bytes body_of(const struct wf_visit *v)
{
    return (struct wf_bytes){v->http->body.data, v->http->body.len};
}

// True for Telnyx's messaging events. Their form is empty.
static bool is_json(const struct wf_visit *v)
{
    return is_telnyx(v) && v->http->body.len > 0 && v->http->body.data[0] == '{';
}

static int read_form(struct wf_visit *v, struct wf_callback *c, struct wf_err *err)
{
    if (!wf_settings_now()->public_url || !v->api->o.pager_key)
        return wf_fail(err, WF_UNAVAILABLE,
                       "this server lacks pager.public_url or the encryption key");
    c->arena = v->arena;
    c->n = 0;
    return is_json(v) ? WF_OK : wf_callback_read(c, v->arena, body_of(v), err);
}

// Returns the address as Twilio has it, whatever a proxy has made of the host.
static const char *address(struct wf_visit *v, const char *query)
{
    const char *public_url = wf_settings_now()->public_url; // may have been unset meanwhile
    return wf_arena_printf(v->arena, "%s%s%s%s", public_url ? public_url : "",
                           wf_exchange_path(v->http->ex), *query ? "?" : "", query);
}

const char *wf_callbacks_signature(struct wf_visit *v)
{
    return wf_request_header(v->http,
                             is_telnyx(v) ? "telnyx-signature-ed25519" : "x-twilio-signature");
}

static bool is_signed(struct wf_visit *v, const struct wf_callback *c, const char *key)
{
    const char *signature = wf_callbacks_signature(v);
    if (!is_telnyx(v))
        return signature &&
               wf_callback_signed(c, address(v, wf_exchange_query(v->http->ex)), key, signature);
    const char *stamp = wf_request_header(v->http, "telnyx-timestamp");
    wf_unix_ms now = wf_api_time(v->api), other = wf_api_other_time(v->api);
    return wf_telnyx_signed(v->arena, body_of(v), key, stamp, signature, now) ||
           (other != now && wf_telnyx_signed(v->arena, body_of(v), key, stamp, signature, other));
}

// Twilio signs the URL that it was given. Besides the public URL, an earlier public hostname is accepted.
static int check_signature(struct wf_visit *v, const struct wf_callback *c, const char *key,
                           struct wf_err *err)
{
    if (is_signed(v, c, key))
        return WF_OK;
    const char *signature = wf_callbacks_signature(v), *query = wf_exchange_query(v->http->ex);
    const char *requested =
        wf_arena_printf(v->arena, "https://%s%s%s%s", wf_exchange_authority(v->http->ex),
                        wf_exchange_path(v->http->ex), *query ? "?" : "", query);
    if (is_telnyx(v) || !signature || !wf_callback_signed(c, requested, key, signature))
        return wf_fail(err, WF_UNAUTHENTICATED, "Twilio has not signed this");
    if (wf_intake_old_hostname(v->api, v->http))
        return WF_OK;
    return wf_fail_reason(err, WF_UNAUTHENTICATED, WF_WHY_BAD_URL,
                          "the signature is not for the public URL");
}

// provider must not be in the reader's memory.
static int check(struct wf_visit *v, const struct wf_callback *c, const char *provider,
                 struct wf_err *err)
{
    char token[WF_SECRET_MAX + 1];
    const Wf__Provider *p;
    struct wf_bytes sealed;
    int rc = wf_state_provider(v->api->reader, provider, &p, &sealed, err);
    if (rc != WF_OK)
        return rc;
    // Telnyx's key is public, so it must never be accepted as a Twilio auth token.
    if (is_telnyx(v) != (p->vendor == WF__VENDOR__TELNYX) || p->disabled ||
        p->vendor == WF__VENDOR__GAMMU ||
        (p->channel != WF__CHANNEL__SMS && p->channel != WF__CHANNEL__VOICE))
        return wf_fail(err, WF_UNAUTHENTICATED, "Twilio has not signed this");
    if (wf_pager_key_unseal(v->api->o.pager_key, provider, sealed, token, err) != WF_OK)
        rc = WF_UNAVAILABLE;
    else if ((rc = check_signature(v, c, wf_twilio_auth_token(p, token), err)) == WF_OK)
        wf_visit_signed(v, provider, sealed);
    OPENSSL_cleanse(token, sizeof token);
    return rc;
}

// Checks that the provider of one of these attempts has signed, for the page that the path names.
static int check_page(struct wf_visit *v, struct wf_callback *c, size_t first, size_t last,
                      struct wf_err *err)
{
    const Wf__Delivery *d = NULL;
    size_t n = 0;
    int rc = read_form(v, c, err);
    if (rc == WF_OK)
        rc = wf_link_delivery(v, &d, err);
    if (rc != WF_OK)
        return rc;
    const char **providers = wf_arena_calloc(v->arena, d->page->n_attempts, sizeof *providers);
    for (size_t i = 1; i <= d->page->n_attempts; i++)
        if (i >= first && i <= last)
            providers[n++] = wf_arena_text(v->arena, d->page->attempts[i - 1]->provider);
    rc = wf_fail(err, WF_NOT_FOUND, "the page has no such attempt");
    while (n > 0 && rc != WF_OK)
        rc = check(v, c, providers[--n], err);
    return rc;
}

int wf_callbacks_verify(struct wf_visit *v, struct wf_callback *c, const char *provider,
                        struct wf_err *err)
{
    int rc = read_form(v, c, err);
    return rc == WF_OK ? check(v, c, provider, err) : rc;
}

void wf_callbacks_refuse(struct wf_visit *v, const struct wf_err *err)
{
    if (err->code == WF_NOT_FOUND || err->code == WF_UNAUTHENTICATED) {
        // One answer for both, so that nobody learns which providers there are.
        wf_metric_add(v->api->m.callbacks_refused, 1);
        wf_request_reply_text(
            v->http, 403,
            is_telnyx(v) ? "the URL or the signature is wrong: check that the provider is enabled, "
                           "and that its secret is the API key, a space and the public key\n"
                         : "the address or X-Twilio-Signature is wrong: check pager.public_url, "
                           "that the provider is enabled, and that its secret is the account's "
                           "auth token\n");
    } else {
        wf_request_reply_text(v->http, wf_http_status((int)err->code), err->msg);
    }
}

static void end(struct wf_visit *v, const struct wf_err *err)
{
    static const char nothing[] = "<Response/>\n";
    if (err)
        wf_callbacks_refuse(v, err);
    else
        wf_request_reply(v->http, 200, xml, nothing, sizeof nothing - 1);
}

// The callbacks of a provider's test change nothing, so they need no signature. True if r is one.
static bool answer_test(struct wf_request *r, const char *token, const char *twiml)
{
    bool test = strcmp(token, WF_TEST_TOKEN) == 0;
    if (test)
        wf_request_reply(r, 200, xml, twiml, strlen(twiml));
    return test;
}

// --- receipts and texts ---

static int begin_status(struct wf_visit *v, struct wf_err *err)
{
    Wf__OutcomeCommand outcome = WF__OUTCOME_COMMAND__INIT;
    size_t attempt = strtoul(v->parts[1], NULL, 10);
    struct wf_callback c;
    int rc = check_page(v, &c, attempt, attempt, err);
    if (rc != WF_OK || !(is_json(v) ? wf_telnyx_report(v->arena, body_of(v), &outcome)
                                    : wf_callback_outcome(&c, &outcome)))
        return rc;
    outcome.page = wf_page_token_number(v->parts[0]);
    outcome.attempt = (uint32_t)attempt;
    return wf_visit_add(v, WF__COMMAND__REQUEST_OUTCOME, &outcome, 1, err);
}

void wf_on_twilio_status(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {begin_status, end, .person = true};
    if (!answer_test(r, parts[0], "<Response/>\n"))
        wf_visit_run(api, r, parts, &kind);
}

static int begin_sms(struct wf_visit *v, struct wf_err *err)
{
    Wf__ReplyCommand reply = WF__REPLY_COMMAND__INIT;
    struct wf_callback c;
    int rc = wf_callbacks_verify(v, &c, v->parts[0], err);
    if (rc != WF_OK)
        return rc;
    v->sender = UINT64_MAX; // all texts share a lane
    reply.provider = v->parts[0];
    if (!is_telnyx(v)) {
        reply.from = wf_callback_field(&c, "From", WF_CONTACT_ADDRESS_MAX);
        reply.text = wf_callback_reply(&c);
        reply.id = wf_callback_field(&c, "MessageSid", WF_ACCOUNT_MAX);
    } else if (!wf_telnyx_reply(v->arena, body_of(v), &reply)) {
        return WF_OK; // a messaging profile sends all its events here
    }
    return wf_visit_add(v, WF__COMMAND__REQUEST_REPLY, &reply, 1, err);
}

void wf_on_twilio_sms(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {begin_sms, end, .person = true};
    wf_visit_run(api, r, parts, &kind);
}

// --- keys in a call ---

// What follows a key. The visit's note is one of these, once the signature is checked.
static const char done[] = "Goodbye.", again[] = "",
                  leaving[] = "<Say>To get no more calls at this number, press 3. "
                              "To go back, press any other key.</Say>";
static const char leave_menu[] = "menu=leave"; // the query of keys that answer that question

static int begin_key(struct wf_visit *v, struct wf_err *err)
{
    Wf__AnswerCommand answer = WF__ANSWER_COMMAND__INIT;
    struct wf_callback c;
    int rc = check_page(v, &c, 1, SIZE_MAX, err);
    if (rc != WF_OK)
        return rc;
    char key = *wf_callback_field(&c, "Digits", 1);
    v->note = again;
    if (strcmp(wf_exchange_query(v->http->ex), leave_menu) == 0)
        answer.stop = key == '3';
    else if (key == '1')
        v->note = leaving;
    else if (key == '4')
        answer.answer = WF__ANSWER__ACKNOWLEDGE;
    else if (key == '5')
        answer.answer = WF__ANSWER__ESCALATE;
    else if (key == '6')
        answer.answer = WF__ANSWER__RESOLVE;
    if (!answer.stop && !answer.answer)
        return WF_OK;
    v->note = done;
    answer.page = wf_page_token_number(v->parts[0]);
    answer.credential = WF__PAGE_CREDENTIAL__REPLY;
    return wf_visit_add(v, WF__COMMAND__REQUEST_ANSWER, &answer, 1, err);
}

static void say(struct wf_buf *out, const char *text)
{
    wf_buf_puts(out, "<Say>");
    wf_markup_text(out, text, WF_BODY_MAX);
    wf_buf_puts(out, "</Say>");
}

static void gather(struct wf_visit *v, const char *query, const char *twiml)
{
    struct wf_buf *out = &v->api->scratch;
    wf_buf_puts(out, "<Gather numDigits=\"1\" timeout=\"10\" action=\"");
    wf_markup_text(out, address(v, query), SIZE_MAX);
    wf_buf_puts(out, "\">");
    wf_buf_puts(out, twiml);
    wf_buf_puts(out, "</Gather>");
}

// An error is said, too: for any other status Twilio hangs up with words of its own.
static void end_key(struct wf_visit *v, const struct wf_err *err)
{
    struct wf_buf *out = &v->api->scratch;
    const Wf__Delivery *d = NULL;
    struct wf_err why;
    if (!v->note) {
        end(v, err);
        return;
    }
    wf_buf_puts(out, "<Response>");
    if (err && (err->code == WF_UNAVAILABLE || err->code == WF_RESOURCE_EXHAUSTED))
        gather(v, wf_exchange_query(v->http->ex),
               "<Say>Your answer is not confirmed. Press the key again.</Say>");
    else if (err)
        say(out,
            wf_arena_printf(v->arena, "Nothing was done: %s",
                            wf_describe_reply(&(struct wf_audience){.arena = v->arena}, err->msg)));
    else if (v->note == done)
        say(out, wf_visit_said(v));
    else if (v->note == leaving)
        gather(v, leave_menu, leaving);
    else if (wf_link_delivery(v, &d, &why) == WF_OK)
        gather(v, "",
               wf_twilio_say(v->arena,
                             wf_state_word_delivery(v->api->reader, d, (struct wf_time_zone){0},
                                                    wf_api_time(v->api)),
                             true));
    say(out, done);
    wf_buf_puts(out, "</Response>\n");
    wf_visit_reply(v->api, v->http, 200, xml);
}

void wf_on_twilio_key(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {begin_key, end_key, .person = true};
    if (!answer_test(r, parts[0],
                     "<Response><Say>Your key has reached Watchfire. Goodbye.</Say></Response>\n"))
        wf_visit_run(api, r, parts, &kind);
}
