// SPDX-License-Identifier: Apache-2.0
// Pushover. Urgent pages ring until they are acknowledged.
#include <string.h>

#include "delivery/notify/provider_internal.h"

enum { TITLE_MAX = 250, PUSHOVER_TEXT_MAX = 1024 };
enum { PUSHOVER_RETRY_S = 5 }; // the delay that its API asks for after a server error

static const char pushover[] = "https://api.pushover.net";

static void pushover_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    if (!wf_provider_has(l->secret, "secret", f))
        return;
    e->url = wf_letter_url(l, pushover, "/1/messages.json");
    wf_dispatch_field(l, e, "token", l->secret);
    wf_dispatch_field(l, e, "user", l->delivery->address);
    wf_dispatch_field(l, e, "title", wf_letter_title(l, TITLE_MAX));
    wf_dispatch_field(l, e, "message", wf_letter_body(l, 0, PUSHOVER_TEXT_MAX));
    if (*l->words.link)
        wf_dispatch_field(l, e, "url", l->words.link);
    if (*l->words.link && l->words.button)
        wf_dispatch_field(l, e, "url_title", l->words.duty ? l->words.duty : l->words.button);
    if (l->words.silent)
        wf_dispatch_field(l, e, "priority", "-1");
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
    if (end->status == 429)
        wf_fate_no_quota(f, "the month's messages are used up");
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

static void check(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    wf_provider_has(l->secret, "secret", f);
    e->url = wf_letter_url(
        l, pushover,
        wf_arena_printf(l->arena, "/1/apps/limits.json?token=%s", wf_letter_percent(l, l->secret)));
}

static void checked(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    json_t *j = wf_dispatch_end_json(end);
    const json_t *left = json_object_get(j, "remaining");
    if (json_is_integer(left) && json_integer_value(left) <= 0)
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the month's messages are used up");
    json_decref(j);
}

const struct wf_carrier wf_carrier_pushover = {
    .send = pushover_send,
    .sent = pushover_sent,
    .poll = pushover_poll,
    .polled = pushover_polled,
    .stop = pushover_stop,
    .check = check,
    .checked = checked,
};
