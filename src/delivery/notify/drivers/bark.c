// SPDX-License-Identifier: Apache-2.0
// Bark, for iPhones. Urgent pages are critical alerts, which ignore the mute switch and Focus.
#include <string.h>

#include "base/text/words.h"
#include "delivery/notify/provider_internal.h"

// Apple accepts 4096 bytes of JSON. The rest is for the fields that Bark's server adds.
enum { TITLE_MAX = 250, PAYLOAD_MAX = 3500 };
enum { WRONG_LOGIN = 418 }; // Bark's server uses it in place of 401

static void address(const struct wf_letter *l, struct wf_dispatch *e, const char *path)
{
    e->url = wf_letter_url(l, "https://api.day.app", path);
    if (*l->provider->account) {
        e->user = l->provider->account;
        e->password = l->secret;
    }
}

// Returns at least the size of the byte in Go's JSON, which also escapes markup, U+2028 and U+2029.
static size_t json_size(unsigned char c)
{
    return strchr("\"\\\n", c) ? 2 : c < ' ' || strchr("<>&", c) ? 6 : c == 0xe2 ? 4 : 1;
}

static const char *fitting_body(const struct wf_letter *l, const char *title, const char *url)
{
    const char *body = wf_letter_body(l, 0, PAYLOAD_MAX);
    size_t used = strlen(url), n = 0;
    for (; *title; title++)
        used += json_size((unsigned char)*title);
    while (body[n] && (used += json_size((unsigned char)body[n])) <= PAYLOAD_MAX)
        n++;
    return wf_arena_cut(l->arena, body, n);
}

static void bark_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const char *title = wf_letter_title(l, TITLE_MAX);
    const char *url = wf_text_or(l->words.link, l->console_url ? l->console_url : "");
    bool urgent = l->words.urgent;
    const char *level = urgent ? "critical" : l->words.silent ? "passive" : "active";
    // The app reads volume and call only as strings. call repeats the sound for 30 seconds.
    json_t *body = json_pack("{ss ss ss ss ss ss* ss* ss*}", "device_key", l->delivery->address,
                             "title", title, "body", fitting_body(l, title, url), "group",
                             "Watchfire", "level", level, "volume", urgent ? "10" : NULL, "call",
                             urgent ? "1" : NULL, "url", *url ? url : NULL);
    address(l, e, "/push");
    wf_dispatch_json(l, e, body, f);
}

static bool is_unknown_device(const char *message)
{
    return strstr(message, "failed to get device token") || strstr(message, "BadDeviceToken") ||
           strstr(message, "Unregistered");
}

static void bark_sent(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    json_t *j = wf_dispatch_end_json(end);
    wf_fate_by_status(end, f);
    if (json_integer_value(json_object_get(j, "code")) != 200)
        wf_fate_doubt(f);
    if (end->status == WRONG_LOGIN)
        wf_fate_note(f, "check the provider's username and password");
    f->recipient_specific = is_unknown_device(wf_provider_text(j, "message"));
    if (f->recipient_specific)
        wf_fate_set(f, WF__OUTCOME__REFUSED,
                    "the device key is not registered at this server: copy it from the app again");
    json_decref(j);
}

// A server may require a login for /info, but never does for /ping.
static void check(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    (void)f;
    address(l, e, *l->provider->url ? "/info" : "/ping");
}

const struct wf_carrier wf_carrier_bark = {.send = bark_send, .sent = bark_sent, .check = check};
