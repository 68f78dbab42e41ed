// SPDX-License-Identifier: Apache-2.0
// ntfy, hosted or self-hosted.
#include <string.h>

#include "delivery/notify/provider_internal.h"

// The text leaves room for the title and the button in ntfy's 4096 bytes.
enum { TITLE_MAX = 250, NTFY_TEXT_MAX = 2048, BUTTON_URL_MAX = 300 };

static const char ntfy[] = "https://ntfy.sh";

static void log_in(const struct wf_letter *l, struct wf_dispatch *e)
{
    if (*l->provider->account) {
        e->user = l->provider->account;
        e->password = l->secret;
    } else if (*l->secret) {
        wf_dispatch_header(l, e, "Authorization: Bearer", l->secret);
    }
}

static void ntfy_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const struct wf_wording *w = &l->words;
    // Android's "Keep alerting" stops only on a swipe, or when the topic is opened. So no button removes
    // an urgent notification, and a tap opens the topic instead of the link.
    json_t *actions = *w->link && (w->button || w->urgent) ? json_array() : NULL;
    if (actions && w->duty)
        json_array_append_new(actions, json_pack("{ss ss ss}", "action", "view", "label", w->duty,
                                                 "url", wf_letter_duty_url(l)));
    if (actions && w->button)
        json_array_append_new(actions, json_pack("{ss ss ss+ ss sb}", "action", "http", "label",
                                                 w->button, "url", w->link, "/ack", "method",
                                                 "POST", "clear", !w->urgent));
    if (actions && w->urgent && !w->duty)
        json_array_append_new(
            actions, json_pack("{ss ss ss}", "action", "view", "label", "Open", "url", w->link));
    const struct wf_fact *runbook =
        actions && !w->duty ? wf_wording_link(w, WF_FACT_RUNBOOK) : NULL;
    unsigned buttons = runbook && strlen(runbook->url) <= BUTTON_URL_MAX ? WF_FACT_RUNBOOK : 0;
    if (buttons) // the third, which is ntfy's limit
        json_array_append_new(actions, json_pack("{ss ss ss}", "action", "view", "label",
                                                 runbook->name, "url", runbook->url));
    json_t *body = json_pack("{ss ss ss si ss* so*}", "topic", l->delivery->address, "title",
                             wf_letter_title(l, TITLE_MAX), "message",
                             wf_letter_body(l, buttons, NTFY_TEXT_MAX), "priority",
                             w->urgent   ? 5
                             : w->silent ? 2
                                         : 3,
                             "click", *w->link && !w->urgent ? w->link : NULL, "actions", actions);
    e->url = wf_letter_url(l, ntfy, "/");
    wf_dispatch_json(l, e, body, f);
    log_in(l, e);
}

// The codes are from ntfy's server/errors.go. ntfy.sh bans an address that keeps sending after errors.
static void explain_error(long long code, struct wf_fate *f)
{
    enum {
        INVALID_TOPIC = 40009,
        FORBIDDEN_TOPIC = 40010,
        REQUEST_LIMIT = 42901,
        DAILY_QUOTA = 42908
    };
    enum { REFILL_S = 5 }; // by default, the request limit then allows one more

    f->recipient_specific = code == INVALID_TOPIC || code == FORBIDDEN_TOPIC;
    if (code == REQUEST_LIMIT)
        f->quota_seconds = REFILL_S;
    if (code == DAILY_QUOTA)
        wf_fate_no_quota(f, "the daily message quota is used up until 00:00 UTC; add another "
                            "provider, or use a paid plan or your own ntfy server");
    f->explained = code == DAILY_QUOTA;
    wf_fate_note(f, "ntfy error %lld", code);
}

static void ntfy_sent(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    json_t *j = wf_dispatch_end_json(end);
    wf_fate_by_status(end, f);
    if (!json_object_get(j, "id"))
        wf_fate_doubt(f);
    long long code = json_integer_value(json_object_get(j, "code")); // tells its limits apart
    if (code / 100 == end->status)
        explain_error(code, f);
    json_decref(j);
}

static void check(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    (void)f;
    e->url = wf_letter_url(l, ntfy, "/v1/health");
}

static void checked(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    json_t *j = wf_dispatch_end_json(end);
    if (json_is_false(json_object_get(j, "healthy")))
        wf_fate_set(f, WF__OUTCOME__BUSY, "the provider says that it is not healthy");
    json_decref(j);
}

static bool check_login(const struct wf_letter *l, struct wf_dispatch *e)
{
    e->url = wf_letter_url(l, ntfy, "/v1/account");
    log_in(l, e);
    return *l->secret || *l->provider->account;
}

const struct wf_carrier wf_carrier_ntfy = {
    .send = ntfy_send,
    .sent = ntfy_sent,
    .check = check,
    .checked = checked,
    .check_login = check_login,
};
