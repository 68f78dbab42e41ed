// SPDX-License-Identifier: Apache-2.0
// Apps on a phone: ntfy and Pushover.
#include <string.h>

#include "notify/provider_internal.h"

// Their limits. ntfy's leaves room for the title and the button in its 4096 bytes.
enum { TITLE_MAX = 250, NTFY_TEXT_MAX = 2048, PUSHOVER_TEXT_MAX = 1024 };
enum { PUSHOVER_RETRY_S = 5 }; // the delay that its API asks for after a server error

static const char *title(const struct wf_letter *l)
{
    return *l->words.text ? wf_arena_cut(l->arena, l->words.title, TITLE_MAX) : "Watchfire";
}

static const char *text(const struct wf_letter *l, size_t max)
{
    return wf_arena_cut(l->arena, *l->words.text ? l->words.text : l->words.title, max);
}

static void ntfy_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const struct wf_wording *w = &l->words;
    json_t *actions = NULL;
    if (*w->link && w->button)
        actions = json_pack("[{ss ss ss+ ss sb}]", "action", "http", "label", w->button, "url",
                            w->link, "/ack", "method", "POST", "clear", true);
    json_t *body =
        json_pack("{ss ss ss si ss* so*}", "topic", l->delivery->address, "title", title(l),
                  "message", text(l, NTFY_TEXT_MAX), "priority", w->urgent ? 5 : 3, "click",
                  *w->link ? w->link : NULL, "actions", actions);
    e->url = wf_letter_url(l, WF_NTFY_URL, "/");
    wf_dispatch_json(l, e, body, f);
    wf_ntfy_login(l, e);
}

void wf_ntfy_login(const struct wf_letter *l, struct wf_dispatch *e)
{
    if (*l->provider->account) {
        e->user = l->provider->account;
        e->password = l->secret;
    } else if (*l->secret) {
        wf_dispatch_header(l, e, "Authorization: Bearer", l->secret);
    }
}

static void ntfy_sent(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    json_t *j = wf_dispatch_end_json(end);
    wf_fate_by_status(end, f);
    if (!json_object_get(j, "id"))
        wf_fate_doubt(f);
    json_decref(j);
}

const struct wf_carrier wf_carrier_ntfy = {.send = ntfy_send, .sent = ntfy_sent};

static const char pushover[] = WF_PUSHOVER_URL;

static void pushover_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    if (!wf_provider_has(l->secret, "secret", f))
        return;
    e->url = wf_letter_url(l, pushover, "/1/messages.json");
    wf_dispatch_field(l, e, "token", l->secret);
    wf_dispatch_field(l, e, "user", l->delivery->address);
    wf_dispatch_field(l, e, "title", title(l));
    wf_dispatch_field(l, e, "message", text(l, PUSHOVER_TEXT_MAX));
    if (*l->words.link)
        wf_dispatch_field(l, e, "url", l->words.link);
    if (!l->words.urgent)
        return;
    wf_dispatch_field(l, e, "priority", "2");
    wf_dispatch_field(l, e, "retry", "60");
    wf_dispatch_field(l, e, "expire", wf_arena_printf(l->arena, "%d", WF_PUSHOVER_RECEIPT_S));
}

static bool is_one(const json_t *j, const char *name)
{
    return json_integer_value(json_object_get(j, name)) == 1;
}

static void pushover_sent(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    json_t *j = wf_dispatch_end_json(end), *receipt = json_object_get(j, "receipt");
    wf_fate_by_status(end, f);
    if (!is_one(j, "status"))
        wf_fate_doubt(f);
    bool no_devices = strstr(wf_provider_text(j, "info"), "no active devices") != NULL;
    if (no_devices)
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the user has no active devices");
    f->recipient_specific = no_devices || strcmp(wf_provider_text(j, "user"), "invalid") == 0;
    f->retry_after_seconds = end->status >= 500 ? PUSHOVER_RETRY_S : 0;
    if (receipt)
        wf_fate_receipt(f, receipt, WF_PUSHOVER_RECEIPT_S);
    json_decref(j);
}

static void pushover_poll(const struct wf_letter *l, struct wf_dispatch *e)
{
    const char *path =
        wf_arena_printf(l->arena, "/1/receipts/%s.json?token=%s", wf_letter_percent(l, l->receipt),
                        wf_letter_percent(l, l->secret));
    e->url = wf_letter_url(l, pushover, path);
}

// Only the person's tap counts as delivery: until then the attempt must stay in a node's hands, which
// hears of the tap, or stops the ringing. The state takes that delivery as an acknowledgement.
static void pushover_polled(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    json_t *j = end->status == 200 ? wf_dispatch_end_json(end) : NULL;
    if (is_one(j, "acknowledged"))
        wf_fate_set(f, WF__OUTCOME__DELIVERED, "acknowledged in the app");
    else if (is_one(j, "expired"))
        wf_fate_set(f, WF__OUTCOME__REFUSED, "it rang, and was not acknowledged");
    f->rang = f->recipient_specific = f->outcome == WF__OUTCOME__REFUSED;
    json_decref(j);
}

static void pushover_stop(const struct wf_letter *l, struct wf_dispatch *e)
{
    const char *path =
        wf_arena_printf(l->arena, "/1/receipts/%s/cancel.json", wf_letter_percent(l, l->receipt));
    e->url = wf_letter_url(l, pushover, path);
    wf_dispatch_field(l, e, "token", l->secret);
}

const struct wf_carrier wf_carrier_pushover = {pushover_send, pushover_sent, pushover_poll,
                                               pushover_polled, pushover_stop};
