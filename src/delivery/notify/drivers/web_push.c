// SPDX-License-Identifier: Apache-2.0
// Web push (RFC 8030). src/web/worker.js reads what this file writes.
#include <openssl/crypto.h>
#include <openssl/rand.h>
#include <string.h>

#include "delivery/notify/provider_internal.h"
#include "delivery/notify/web_push.h"

// JSON makes a text at most twice as long, so all of these fit into one message.
enum { TITLE_MAX = 120, TEXT_MAX = 1100, LINK_MAX = 500, REST_MAX = 400 };
_Static_assert(2 * (TITLE_MAX + TEXT_MAX + LINK_MAX) + REST_MAX <= WF_PUSH_TEXT_MAX, "fits");

// How long a push service keeps a message for a device that is off. After an hour an urgent page has
// long gone to others, and would only wake somebody for nothing.
enum { URGENT_S = 3600, OTHER_S = WF_ANSWER_MS / 1000 };

// A notification with the tag of an older one takes its place. One about several alerts keeps its own.
static const char *tag_of(const Wf__Delivery *d)
{
    const Wf__Page *p = d->page;
    bool one = p->kind == WF__PAGE_KIND__ALERT ? p->alerts == 1
                                               : p->kind == WF__PAGE_KIND__UPDATE && !p->reminder;
    return one && d->alert ? d->alert->id : p->key;
}

static json_t *notification(const struct wf_letter *l)
{
    const struct wf_wording *w = &l->words;
    const Wf__Page *p = l->delivery->page;
    struct wf_arena *a = l->arena;
    struct wf_push_title t = wf_message_push_title(a, l->delivery, &w->facts);
    bool problem = w->button || t.abridged || p->kind == WF__PAGE_KIND__CLUSTER;
    const char *marks = wf_arena_cut(a, t.marks, TITLE_MAX / 2);
    const char *title = wf_arena_printf(
        a, "%s%s", problem ? wf_arena_cut(a, t.problem, TITLE_MAX - strlen(marks)) : "Watchfire",
        marks);
    const char *text = w->button ? wf_letter_body_without_links(l) : t.whole;
    char token[WF_PAGE_TOKEN_SIZE];

    return json_pack(
        "{ss ss ss ss so sb so* ss* ss* ss* ss* ss*}", "kind", wf_letter_kind(l), "title", title,
        "text", wf_arena_cut(a, text, TEXT_MAX), "tag", tag_of(l->delivery), "contact",
        json_sprintf("con-%llu", (unsigned long long)p->contact), "urgent", w->urgent, "silent",
        w->silent ? json_true() : NULL, "button", w->button, "duty", w->duty, "incident",
        w->duty ? l->delivery->alert->incident_id : NULL, "link",
        *w->link && strlen(w->link) <= LINK_MAX ? w->link : NULL, "token",
        w->button || p->reminder ? wf_page_token(l->key, p->number, p->key, token) : NULL);
}

static void put_body(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    uint8_t *body = wf_arena_alloc(l->arena, WF_PUSH_BODY_MAX);
    char text[WF_PUSH_TEXT_MAX + 1] = "";
    struct wf_push_draw draw;
    json_t *j = notification(l);
    size_t n = j ? json_dumpb(j, text, WF_PUSH_TEXT_MAX, JSON_COMPACT) : 0;

    json_decref(j);
    e->body = (const char *)body;
    if (n == 0 || n > WF_PUSH_TEXT_MAX || RAND_priv_bytes((uint8_t *)&draw, sizeof draw) != 1)
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, "the node is out of memory");
    else if (!(e->body_len = wf_push_encrypt(l->delivery->subscription, &draw, text, body)))
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the device's key is damaged: add the device again");
    OPENSSL_cleanse(&draw, sizeof draw);
}

// True if the admin has named this push service.
static bool is_named(const Wf__Provider *p, const char *origin)
{
    size_t n = strlen(origin);
    return strncmp(p->url, origin, n) == 0 && (p->url[n] == '\0' || p->url[n] == '/');
}

static void web_push_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const Wf__PushSubscription *to = l->delivery->subscription;
    size_t n = to ? wf_push_origin(to->endpoint) : 0;
    bool urgent = l->words.urgent || l->delivery->page->kind == WF__PAGE_KIND__CODE;

    if (n == 0) {
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the contact has no subscription");
        return;
    }
    if (!l->key) {
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, "the node does not have the pager's key");
        return;
    }
    const char *origin = wf_arena_copy(l->arena, to->endpoint, n);
    uint8_t private_key[WF_PUSH_PRIVATE_SIZE];
    wf_pager_key_push(l->key, private_key);
    const char *signature = wf_push_cached_authorization(l->push_tokens, l->arena, private_key,
                                                         origin, l->provider->sender, l->now);
    OPENSSL_cleanse(private_key, sizeof private_key);
    if (!signature) {
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, "the node is out of memory");
        return;
    }
    e->url = to->endpoint;
    e->outside_only = !is_named(l->provider, origin);
    wf_dispatch_header(l, e, "Authorization:", signature);
    wf_dispatch_header(l, e, "Content-Type:", "application/octet-stream");
    wf_dispatch_header(l, e, "Content-Encoding:", "aes128gcm");
    wf_dispatch_header(l, e, "Urgency:", urgent ? "high" : "normal");
    wf_dispatch_header(l, e, "TTL:", wf_arena_printf(l->arena, "%d", urgent ? URGENT_S : OTHER_S));
    put_body(l, e, f);
}

static void web_push_sent(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    int s = end->status;

    wf_fate_by_status(end, f);
    if (s == 406) // Microsoft's push service, which Edge uses, says this in place of 429
        wf_fate_no_capacity(f, "rate limit exceeded");
    f->node_specific &= s != 403; // here it is about the signature
    // Each device has its own endpoint, with its own rate limit.
    f->recipient_specific = f->outcome == WF__OUTCOME__REFUSED || s == 429 || s == 406;
    f->gone = s == 404 || s == 410;
    if (f->outcome == WF__OUTCOME__REFUSED)
        wf_fate_set(f, WF__OUTCOME__REFUSED, "HTTP %d%s", s,
                    f->gone                ? ": the subscription has ended; add the device again"
                    : s == 401 || s == 403 ? ": if the pager's key is new, add the device again"
                    : s == 413             ? ": the message is too large for the push service"
                    : s / 100 == 3         ? ": redirects are not followed"
                                           : "");
}

const struct wf_carrier wf_carrier_web_push = {.send = web_push_send, .sent = web_push_sent};
