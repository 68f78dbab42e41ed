// SPDX-License-Identifier: Apache-2.0
// SMS and calls through Twilio's API, on any host.
#include <string.h>

#include "notify/provider_internal.h"

// Addresses "Messages" or "Calls", or the one of them that has the letter's receipt.
static void address(const struct wf_letter *l, struct wf_dispatch *e, const char *what)
{
    const char *path = wf_arena_printf(l->arena, "/2010-04-01/Accounts/%s/%s%s%s.json",
                                       wf_letter_percent(l, l->provider->account), what,
                                       *l->receipt ? "/" : "", wf_letter_percent(l, l->receipt));
    e->url = wf_letter_url(l, WF_TWILIO_URL, path);
    e->user = l->provider->account;
    e->password = l->secret;
}

static bool hears_back(const struct wf_letter *l)
{
    return l->token && !l->provider->one_way;
}

static bool begin(const struct wf_letter *l, struct wf_dispatch *e, const char *what,
                  struct wf_fate *f)
{
    const char *from = l->provider->sender;
    if (!wf_provider_has(l->provider->account, "account", f) ||
        !wf_provider_has(from, "sender", f) || !wf_provider_has(l->secret, "secret", f))
        return false;
    bool service = strncmp(from, "MG", 2) == 0 && strlen(from) == 34;
    address(l, e, what);
    wf_dispatch_field(l, e, "To", l->delivery->address);
    wf_dispatch_field(l, e, service ? "MessagingServiceSid" : "From", from);
    if (hears_back(l))
        wf_dispatch_field(l, e, "StatusCallback",
                          wf_arena_printf(l->arena, "%s/twilio/status/%s/%zu", l->public_url,
                                          l->token, l->delivery->page->n_attempts));
    return true;
}

// Adds the number of Twilio's error. Its words would name the phone.
static void add_code(struct wf_fate *f, const json_t *number)
{
    size_t n = strlen(f->detail);
    long long code = json_integer_value(number);
    if (code > 0 && code <= 99999)
        snprintf(f->detail + n, sizeof f->detail - n, " (Twilio's error %lld)", code);
}

static void sent(const struct wf_dispatch_end *end, struct wf_fate *f, unsigned seconds)
{
    json_t *j = wf_dispatch_end_json(end);
    wf_fate_by_status(end, f);
    wf_fate_receipt(f, json_object_get(j, "sid"), seconds);
    add_code(f, json_object_get(j, "code"));
    json_decref(j);
}

static void polled(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    static const char *const good[] = {"delivered", "read", "in-progress", "completed", NULL};
    static const char *const bad[] = {"undelivered", "failed",    "canceled",
                                      "busy",        "no-answer", NULL};
    json_t *j = end->status == 200 ? wf_dispatch_end_json(end) : NULL;
    const char *status = json_string_value(json_object_get(j, "status"));
    if (wf_provider_word(status, good))
        wf_fate_set(f, WF__OUTCOME__DELIVERED, "the provider says %s", status);
    else if (wf_provider_word(status, bad))
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the provider says %s", status);
    add_code(f, json_object_get(j, "error_code"));
    json_decref(j);
}

static void sms_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    if (begin(l, e, "Messages", f))
        wf_dispatch_field(l, e, "Body", wf_message_sms(l->arena, l->delivery, l->words.link));
}

static void sms_sent(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    sent(end, f, WF_SMS_RECEIPT_S);
}

static void sms_poll(const struct wf_letter *l, struct wf_dispatch *e)
{
    address(l, e, "Messages");
}

const struct wf_carrier wf_carrier_sms = {sms_send, sms_sent, sms_poll, polled, NULL};

// The words go with the request, so the phone rings also while Twilio cannot reach us.
static void voice_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    if (!begin(l, e, "Calls", f))
        return;
    const char *speech = wf_message_speech(l->arena, l->delivery, hears_back(l));
    const char *xml =
        wf_arena_printf(l->arena, "<Say loop=\"3\">%s</Say>", wf_letter_xml(l, speech));
    if (hears_back(l))
        xml = wf_arena_printf(l->arena,
                              "<Gather numDigits=\"1\" action=\"%s/twilio/key/%s\">%s</Gather>",
                              wf_letter_xml(l, l->public_url), l->token, xml);
    wf_dispatch_field(l, e, "Twiml", wf_arena_printf(l->arena, "<Response>%s</Response>", xml));
}

static void voice_sent(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    sent(end, f, WF_VOICE_RECEIPT_S);
}

static void voice_poll(const struct wf_letter *l, struct wf_dispatch *e)
{
    address(l, e, "Calls");
}

// "canceled" ends a call that rings, and leaves one alone that was picked up.
static void voice_stop(const struct wf_letter *l, struct wf_dispatch *e)
{
    address(l, e, "Calls");
    wf_dispatch_field(l, e, "Status", "canceled");
}

const struct wf_carrier wf_carrier_voice = {voice_send, voice_sent, voice_poll, polled, voice_stop};
