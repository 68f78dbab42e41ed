// SPDX-License-Identifier: Apache-2.0
#include "api/http/hotline.h"

#include <openssl/crypto.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "api/core/fetches.h"
#include "api/http/callbacks.h"
#include "api/http/intake.h"
#include "base/text/words.h"
#include "inbound/intake/intake.h"
#include "delivery/notify/telnyx.h"
#include "delivery/notify/twilio.h"
#include "domain/pager/match/signal.h"
#include "cluster/port/settings.h"
#include "inbound/replies/hotline.h"
#include "state/paging.h"
#include "state/hotlines/calls.h"
#include "state/hotlines/hotline.h"

static const char xml[] = "text/xml; charset=utf-8";

// All calls share a lane.
#define HOTLINE_SENDER (UINT64_MAX - 1760)

// Telnyx does not sign URLs, so the steps of a call have a token of their own.
static const char *call_subject(struct wf_visit *v, const Wf__HotlineReport *r)
{
    return wf_arena_printf(v->arena, "hotline %s %s %s", r->hotline, r->call, r->caller);
}

static const char *message_subject(struct wf_visit *v, const char *call)
{
    return wf_arena_printf(v->arena, "voicemail %s", call);
}

static const char *token_for(struct wf_visit *v, const char *subject)
{
    return wf_page_token(v->api->o.pager_key, 1, subject,
                         wf_arena_alloc(v->arena, WF_PAGE_TOKEN_SIZE));
}

// --- calls ---

static int authenticate(struct wf_visit *v, struct wf_callback *form, struct wf_hotline_request *r,
                        struct wf_err *err)
{
    const char *step = strstr(wf_request_route(v->http)->path, "*/*") ? v->parts[1] : "";
    struct wf_hotline_view view;
    int rc = wf_state_hotline(v->api->reader, v->parts[0], "", 0, &view, err);

    if (rc == WF_OK)
        rc = wf_callbacks_verify(v, form, wf_arena_text(v->arena, view.hotline->provider), err);
    if (rc == WF_OK)
        wf_intake_note_hostname(v->api, v->http);
    else if (rc == WF_UNAUTHENTICATED && v->current && wf_callbacks_signature(v))
        wf_intake_count_refusal(v->api,
                                wf_reason_is(err->reason, WF_WHY_BAD_URL) ? WF_STREAK_HOTLINE_URL
                                                                          : WF_STREAK_HOTLINE,
                                v->parts[0]);
    if (rc == WF_OK)
        rc = wf_hotline_read(r, form, v->parts[0], step, v->head.query, err);
    if (rc != WF_OK)
        return rc;
    if (r->step < WF_HOTLINE_SCREEN)
        r->token = token_for(v, call_subject(v, &r->report));
    else if (!wf_page_token_ok(v->api->o.pager_key, r->token, call_subject(v, &r->report)))
        return wf_fail(err, WF_UNAUTHENTICATED, "the URL belongs to no call");
    return WF_OK;
}

static int begin_call(struct wf_visit *v, struct wf_err *err)
{
    const char *public_url = wf_settings_now()->public_url;
    struct wf_hotline_request r = {0};
    struct wf_hotline_view view;
    struct wf_callback form;

    if (v->http->over || !public_url)
        return wf_fail(err, WF_UNAVAILABLE, "the provider has left, or there is no public URL");
    int rc = authenticate(v, &form, &r, err);
    if (rc == WF_OK)
        rc = wf_state_hotline(v->api->reader, v->parts[0], r.report.call, wf_api_time(v->api),
                              &view, err);
    if (rc != WF_OK)
        return rc;
    const struct wf_hotline_context context = {
        .hotline = view.hotline,
        .provider = view.provider,
        .url = wf_arena_printf(v->arena, "%s/%s/hotline/%s", public_url,
                               view.provider->vendor == WF__VENDOR__TELNYX ? "telnyx" : "twilio",
                               view.hotline->name),
        .recording_url = wf_arena_printf(v->arena, "%s/voicemail/%s/%s", public_url, r.report.call,
                                         token_for(v, message_subject(v, r.report.call))),
        .answered = view.answered,
        .n = view.n,
        .contacts = view.contacts,
        .phones = view.phones};
    wf_buf_reset(&v->output);
    wf_hotline_respond(&r, &context, &v->output);
    v->sender = HOTLINE_SENDER;
    // A caller must not wait for an election. Only the end of an unanswered call needs to be stored first.
    v->answer_early = r.report.state == WF__HOTLINE_CALL_STATE__WAITING ||
                      r.report.state == WF__HOTLINE_CALL_STATE__ANSWERED;
    if (r.step == WF_HOTLINE_RECORDED)
        v->note =
            "<Response><Say>Your call could not be reported. Please call again.</Say></Response>\n";
    if (r.report.state == WF__HOTLINE_CALL_STATE__UNSPECIFIED)
        return WF_OK;
    return wf_visit_add(v, WF__COMMAND__REQUEST_HOTLINE_REPORT, &r.report, 1, err);
}

static void end_call(struct wf_visit *v, const struct wf_err *err)
{
    if (v->http->over)
        return;
    if (!err)
        wf_visit_reply_output(v, xml);
    else if (v->note)
        wf_request_reply(v->http, 200, xml, v->note, strlen(v->note));
    else
        wf_callbacks_refuse(v, err);
}

void wf_on_hotline(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {begin_call, end_call, .person = true,
                                              .outlives_sender = true};
    wf_visit_run(api, r, parts, &kind);
}

// --- messages ---

// Twilio's links need the account's credentials, and Telnyx's expire after ten minutes.
static int fetch_message(struct wf_visit *v, const Wf__HotlineCall *call, struct wf_err *err)
{
    char secret[WF_SECRET_MAX + 1];
    const char *provider = wf_arena_text(v->arena, call->provider);
    struct wf_letter letter = {.arena = v->arena,
                               .secret = secret,
                               .receipt = wf_arena_text(v->arena, call->recording_id)};
    struct wf_dispatch request = {.kind = WF_DISPATCH_HTTP, .answer_max = WF_HOTLINE_AUDIO_MAX};
    struct wf_bytes sealed;
    int rc = wf_state_provider(v->api->reader, provider, &letter.provider, &sealed, err);

    if (rc != WF_OK ||
        (rc = wf_pager_key_unseal(v->api->o.pager_key, provider, sealed, secret, err)) != WF_OK)
        return rc;
    bool telnyx = letter.provider->vendor == WF__VENDOR__TELNYX;
    (telnyx ? wf_telnyx_recording : wf_twilio_recording)(&letter, &request);
    struct wf_fetched got = wf_fetch_once(v, &request);
    OPENSSL_cleanse(secret, sizeof secret);
    if (got.status == WF_FETCH_LATER)
        return wf_fail(err, WF_UNAVAILABLE, "the request waits for the provider");
    const char *link = telnyx ? wf_telnyx_recording_url(v->arena, got.body) : "";
    if (got.status != 200 || got.body.len == 0 || (telnyx && !wf_is_web_url(link)))
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "The provider did not return the message (%s). Try again, or look for "
                       "recording %s in its portal.",
                       got.status ? wf_arena_printf(v->arena, "HTTP %d", got.status)
                                  : "no response",
                       letter.receipt);
    if (telnyx)
        wf_request_set_header(v->http, "location", link);
    else if (wf_buf_append(&v->output, got.body.data, got.body.len) != WF_OK)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED,
                       "The server has no room for the message. Try again.");
    return WF_OK;
}

static int begin_message(struct wf_visit *v, struct wf_err *err)
{
    const Wf__HotlineCall *call;

    if (!v->api->o.pager_key ||
        !wf_lasting_token_ok(v->api->o.pager_key, v->parts[1], message_subject(v, v->parts[0])))
        return wf_fail(err, WF_NOT_FOUND, "the token is wrong");
    int rc = wf_state_hotline_call(v->api->reader, v->parts[0], &call, err);
    if (rc != WF_OK)
        return rc;
    if (!*call->recording_id || wf_hotline_call_is_redacted(call))
        return wf_fail(err, WF_NOT_FOUND, "the recording is not ready, or was redacted");
    v->sender = HOTLINE_SENDER - 1;
    return fetch_message(v, call, err);
}

// Safari plays audio only from servers that support ranges. Other forms of the header get the whole file.
static void reply_audio(struct wf_visit *v)
{
    const char *range = wf_request_header(v->http, "range");
    size_t size = v->output.len, first = size, last = size - 1;
    char *end = NULL;

    if (range && strncmp(range, "bytes=", 6) == 0 && range[6] != '-' && !strchr(range, ','))
        first = strtoul(range + 6, &end, 10);
    if (end && end[0] == '-' && end[1])
        last = MIN(last, strtoul(end + 1, NULL, 10));
    wf_request_set_header(v->http, "accept-ranges", "bytes");
    if (first > last || !wf_exchange_room(v->http->ex, last - first + 1)) {
        wf_visit_reply_output(v, "audio/mpeg");
        return;
    }
    wf_request_set_header(v->http, "cache-control", "no-store");
    wf_request_set_header(v->http, "content-range",
                          wf_arena_printf(v->arena, "bytes %zu-%zu/%zu", first, last, size));
    wf_request_reply(v->http, 206, "audio/mpeg", v->output.data + first, last - first + 1);
}

static void end_message(struct wf_visit *v, const struct wf_err *err)
{
    if (err && err->code == WF_NOT_FOUND)
        wf_request_reply_text(v->http, 404,
                              "There is no such message. A new message may take a moment. "
                              "Links expire after 30 days, or when the alert is redacted.\n");
    else if (err)
        wf_request_reply_text(v->http, 503, err->msg);
    else if (v->output.len > 0)
        reply_audio(v);
    else
        wf_visit_reply(v->api, v->http, 302, "text/plain");
}

void wf_on_voicemail(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {begin_message, end_message, .person = true};
    wf_visit_run(api, r, parts, &kind);
}
