// SPDX-License-Identifier: Apache-2.0
// TestProvider. The API worker sends the message itself, so a test causes no retry, no failover and no
// change in the provider's health.
#include <openssl/crypto.h>
#include <stdlib.h>
#include <sys/param.h>

#include "api/core/fetches.h"
#include "api/services/rules.h"
#include "base/telemetry/log.h"
#include "delivery/notify/courier.h"
#include "delivery/notify/error_text.h"
#include "delivery/notify/phone.h"
#include "delivery/notify/provider.h"
#include "delivery/notify/sip/outcome.h"
#include "domain/pager/delivery/phone_error.h"
#include "domain/pager/delivery/way.h"
#include "cluster/port/settings.h"
#include "query/notifications/provider_reads.h"

struct test {
    struct wf_api *api;
    struct wf_call *call;
    struct wf_arena arena;
    const struct wf_carrier *driver;
    const char *user, *address;
    const char *warning;
    bool callback_refused; // by the vendor, so the second request has no callback
    uint64_t began;
    uint64_t wait_ms; // for the end of a SIP call, counted from began
    uv_timer_t poll;
    struct wf_fate fate;
    Wf__TestProviderResponse response;
    char secret[WF_SECRET_MAX + 1];
};

static void free_test(struct test *t)
{
    t->api->jobs--;
    t->api->provider_tests--;
    wf_call_unref(t->call);
    wf_arena_free(&t->arena);
    OPENSSL_cleanse(t->secret, sizeof t->secret);
    free(t);
}

static void respond(struct test *t)
{
    if (!wf_call_over(t->call))
        wf_call_reply(t->call, &t->response.base);
    free_test(t);
}

static void on_poll_closed(uv_handle_t *poll)
{
    respond(poll->data);
}

static void poll_call(uv_timer_t *poll)
{
    struct test *t = poll->data;
    struct wf_sip_status status = wf_sip_call_status(t->fate.receipt);
    struct wf_fate f = {0};
    wf_sip_outcome(&status, &f);
    bool in_progress = f.outcome == WF__OUTCOME__SENT;
    if (in_progress && uv_now(poll->loop) - t->began < t->wait_ms && !t->api->draining &&
        !wf_call_over(t->call))
        return;
    t->response.call_result =
        in_progress ? "the call has not ended yet" : wf_arena_text(&t->arena, f.detail);
    t->response.call_failed = wf_sip_is_fault(&status);
    uv_close((uv_handle_t *)poll, on_poll_closed);
}

static void finish(struct test *t, const struct wf_fate *f, struct wf_bytes answer)
{
    enum { POLL_MS = 200 };
    Wf__TestProviderResponse *r = &t->response;
    t->fate = *f;
    wf__test_provider_response__init(r);
    r->accepted = f->outcome == WF__OUTCOME__SENT || f->outcome == WF__OUTCOME__DELIVERED;
    r->detail = t->fate.detail;
    r->provider_message = r->accepted ? "" : wf_provider_error_text(&t->arena, answer, t->secret);
    r->warning = r->accepted ? t->warning : "";
    r->address = t->address;
    r->node = t->api->o.node;
    r->milliseconds = (uint32_t)(uv_now(t->api->o.loop) - t->began);
    if (f->outcome != WF__OUTCOME__SENT || t->wait_ms == 0) {
        respond(t);
        return;
    }
    uv_timer_init(t->api->o.loop, &t->poll);
    t->poll.data = t;
    uv_timer_start(&t->poll, poll_call, POLL_MS, POLL_MS);
}

static void start(struct test *t);

static void on_answer(void *test, const struct wf_dispatch_end *end)
{
    struct test *t = test;
    struct wf_fate f = {0};
    wf_carrier_judge(t->driver, end, &f);
    // A page would go on without the callback too.
    if (f.callback_refused && !t->callback_refused && !wf_call_over(t->call)) {
        t->callback_refused = true;
        start(t);
    } else {
        finish(t, &f, end->body);
    }
}

static void add_warning(struct test *t, const char *text)
{
    t->warning = wf_arena_printf(&t->arena, "%s%s%s", t->warning, *t->warning ? " " : "", text);
}

static void warn_of_callbacks(struct test *t, const struct wf_letter *l)
{
    const char *cause = NULL;
    switch (wf_phone_callback_fault(l)) {
    case WF_CALLBACKS_WORK:
    case WF_CALLBACKS_UNUSED:
        return;
    case WF_CALLBACKS_UNREACHABLE:
        cause = "Watchfire has no public URL that the provider can reach";
        break;
    case WF_CALLBACKS_REFUSED:
        cause = "the provider refuses the public URL as a callback";
        break;
    case WF_CALLBACKS_UNVERIFIED:
        cause = "the secret lacks its second part, which verifies callbacks";
        break;
    }
    add_warning(
        t, wf_arena_printf(&t->arena, "Nobody can acknowledge a page %s, because %s.",
                           l->provider->channel == WF__CHANNEL__SMS ? "with a reply" : "with a key",
                           cause));
}

// Without a profile, a test to the admin's own verified number passes, and pages to colleagues fail.
static void warn_of_compliance(struct test *t, const char *provider)
{
    Wf__GetProviderRequest request = WF__GET_PROVIDER_REQUEST__INIT;
    ProtobufCMessage *response;
    struct wf_err err;
    request.name = provider;
    if (wf_state_query(t->api->reader, &request.base, &response, &err) == WF_OK &&
        ((Wf__GetProviderResponse *)response)->condition->no_compliance_profile)
        add_warning(t, "This " WF_TWILIO_NO_PROFILE_TEXT ".");
}

static void send_test(struct test *t, Wf__Delivery *d)
{
    struct wf_api *api = t->api;
    struct wf_courier *courier = wf_api_courier(api);
    struct wf_bytes sealed = {d->sealed_secret.data, d->sealed_secret.len};
    struct wf_dispatch e = {0};
    struct wf_fate f = {0};
    struct wf_err err;
    d->page->key =
        wf_arena_printf(&t->arena, "%s%llu", api->id_prefix, (unsigned long long)api->id_next++);
    d->page->attempts[0]->node = api->o.node;
    bool phone = d->page->channel == WF__CHANNEL__SMS || d->page->channel == WF__CHANNEL__VOICE;
    const struct wf_letter l = {.arena = &t->arena,
                                .provider = d->provider,
                                .secret = t->secret,
                                .receipt = "",
                                .delivery = d,
                                .words = wf_message_words(&t->arena, d, ""),
                                .token = phone ? WF_TEST_TOKEN : NULL,
                                .callback_refused = t->callback_refused,
                                .public_url = wf_settings_now()->public_url,
                                .console_url = wf_settings_now()->console_url,
                                .programs = api->o.programs,
                                .key = api->o.pager_key,
                                .now = wf_api_time(api)};
    t->driver = wf_carrier_for(d->provider);
    t->address = wf_arena_text(&t->arena, d->address);
    t->began = uv_now(api->o.loop);
    const Wf__TestProviderRequest *q = (const void *)wf_call_request(t->call);
    if (d->provider->vendor == WF__VENDOR__SIP)
        t->wait_ms = MIN(q->wait_seconds, WF_VOICE_RECEIPT_S) * UINT64_C(1000);
    wf_log(WF_LOG_INFO, "testing a provider", "provider", d->provider->name, "user", d->page->user,
           NULL);
    if (!t->driver)
        wf_fate_set(&f, WF__OUTCOME__UNREACHABLE,
                    "this server does not know the channel: upgrade it");
    else if (!wf_way_allows(d->provider, api->o.node))
        wf_fate_set(&f, WF__OUTCOME__UNREACHABLE,
                    "this server has no modem: connect to %s for this test, or test an SMS contact "
                    "method in your profile",
                    d->provider->nodes[0]);
    else if (wf_pager_key_unseal(l.key, d->provider->name, sealed, t->secret, &err) != WF_OK)
        wf_fate_set(&f, WF__OUTCOME__UNREACHABLE, "%s", err.msg);
    else
        t->driver->send(&l, &e, &f);
    warn_of_callbacks(t, &l);
    enum { MODEM_MS = 25000 }; // Gammu takes seconds to open a modem, and clients wait 30
    unsigned ms =
        d->provider->vendor == WF__VENDOR__GAMMU ? MODEM_MS : WF_ATTEMPT_MS - WF_OUTCOME_MS;
    if (!f.outcome && !(courier && wf_courier_send(courier, &e, ms, on_answer, t)))
        wf_fate_set(&f, WF__OUTCOME__UNREACHABLE, "the server is out of memory or threads");
    if (f.outcome)
        finish(t, &f, (struct wf_bytes){NULL, 0});
}

static void start(struct test *t)
{
    const Wf__TestProviderRequest *q = (const void *)wf_call_request(t->call);
    Wf__Delivery *d;
    struct wf_err err;
    t->warning = "";
    warn_of_compliance(t, q->name);
    if (wf_state_test_delivery(t->api->reader, q, t->user, &d, &err) == WF_OK) {
        send_test(t, d);
    } else {
        wf_api_fail(t->api, t->call, &err);
        free_test(t);
    }
}

// The node now has a secret that was set a moment ago through another node.
static void on_caught_up(struct wf_ask *ask)
{
    struct test *t = ask->user;
    const struct wf_principal *who;
    struct wf_err err;
    if (wf_call_over(t->call)) {
        free_test(t);
    } else if (ask->err || wf_api_judge_again(t->api, t->call, &who, &err) != WF_OK) {
        wf_api_fail(t->api, t->call, ask->err ? ask->err : &err);
        free_test(t);
    } else {
        t->user = wf_arena_text(&t->arena, who->name);
        start(t);
    }
    wf_ask_free(ask);
}

void wf_test_provider(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    struct test *t = api->provider_tests < WF_PROVIDER_TESTS_MAX ? calloc(1, sizeof *t) : NULL;
    (void)who;
    if (!t) {
        wf_call_refuse(
            call, WF_RESOURCE_EXHAUSTED, WF_WHY_QUEUE_FULL,
            "too many provider tests are running on this server: try again in a few seconds");
        return;
    }
    if (!wf_api_arena(call, &t->arena)) {
        free(t);
        return;
    }
    t->api = api;
    t->call = wf_call_ref(call);
    api->jobs++;
    api->provider_tests++;
    if (wf_api_ask(api, call, wf_ask_read(on_caught_up, t)) != WF_OK)
        free_test(t);
}
