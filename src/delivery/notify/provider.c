// SPDX-License-Identifier: Apache-2.0
#include <stdarg.h>
#include <string.h>

#include "base/assert.h"
#include "base/text/utf8.h"
#include "delivery/notify/error_text.h"
#include "delivery/notify/provider_internal.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/mail_address.h"

static const char plain[] = WF_ID_CHARACTERS;

const struct wf_carrier *wf_carrier_of(Wf__Channel channel)
{
#define ROW(value, driver, ...) [WF__CHANNEL__##value] = &wf_carrier_##driver,
    static const struct wf_carrier *const all[] = {WF_CHANNELS(ROW)};
    return (size_t)channel < sizeof all / sizeof *all ? all[channel] : NULL;
}

const struct wf_carrier *wf_carrier_for(const Wf__Provider *p)
{
#define VENDOR(of, by, driver, ...)                                                                \
    if (p->channel == WF__CHANNEL__##of && p->vendor == WF__VENDOR__##by)                          \
        return &wf_carrier_##driver;
    WF_VENDORS(VENDOR)
    return wf_carrier_of(p->channel);
}

// Microsoft 365 allows three connections for a mailbox.
unsigned wf_provider_concurrency(const Wf__Provider *p)
{
    if (p && p->max_concurrency > 0)
        return p->max_concurrency;
    if (p && wf_channel_of(p->channel)->concurrency > 0)
        return wf_channel_of(p->channel)->concurrency;
    bool email = p && p->channel == WF__CHANNEL__EMAIL; // the subscribers' provider has no url
    return email && strcasestr(p->url, "://smtp.office365.com") ? 3 : WF_PROVIDER_FLIGHTS;
}

// --- what is sent --------------------------------------------------------------------------------

bool wf_provider_has(const char *value, const char *name, struct wf_fate *f)
{
    if (!*value)
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the provider has no %s: see docs/guides/providers.md",
                    name);
    return *value != 0;
}

const char *wf_letter_url(const struct wf_letter *l, const char *usual, const char *path)
{
    const char *base = *l->provider->url ? l->provider->url : usual;
    int n = (int)strlen(base);
    return wf_arena_printf(l->arena, "%.*s%s", n - (base[n - 1] == '/'), base, path);
}

struct wf_program_words wf_letter_for_program(const struct wf_letter *l)
{
    const Wf__Delivery *d = l->delivery;
    if (d->verification_code == 0)
        return (struct wf_program_words){l->words.title, wf_letter_text(l), "", ""};
    const char *code = wf_arena_printf(l->arena, "%u", d->verification_code);
    const char *text = wf_arena_printf(l->arena, "%sYour code is %s",
                                       l->words.repeat ? "(may be a repeat) " : "", code);
    return (struct wf_program_words){
        text, text, code,
        wf_arena_printf(l->arena, "con-%llu", (unsigned long long)d->page->contact)};
}

const char *wf_letter_text(const struct wf_letter *l)
{
    return wf_arena_printf(l->arena, "%s%s%s", l->words.title, *l->words.text ? "\n" : "",
                           l->words.text);
}

const char *wf_letter_title(const struct wf_letter *l, size_t max)
{
    struct wf_arena *a = l->arena;
    struct wf_push_title t = wf_message_push_title(a, l->delivery, &l->words.facts);

    if (!*l->words.text && l->words.facts.n == 0)
        return "Watchfire";
    const char *rest = *t.context ? wf_arena_printf(a, " (%s)%s", t.context, t.marks) : t.marks;
    rest = wf_arena_cut(a, rest, max * 3 / 4);
    return wf_arena_printf(a, "%s%s", wf_arena_cut(a, t.problem, max - strlen(rest)), rest);
}

const char *wf_letter_body(const struct wf_letter *l, unsigned buttons, size_t max)
{
    enum { TITLE_FITS = 200 }; // a provider's title has room for this much beside the marks
    struct wf_push_title t = wf_message_push_title(l->arena, l->delivery, &l->words.facts);
    bool is_cut = l->delivery->page->kind == WF__PAGE_KIND__CLUSTER && strlen(t.whole) > TITLE_FITS;
    const char *text =
        wf_wording_without(l->arena, &l->words, buttons | wf_wording_long_links(&l->words));

    if (!*text)
        text = wf_arena_printf(l->arena, "%s%s", t.whole, t.marks);
    else if (t.abridged || is_cut)
        text = wf_arena_printf(l->arena, "%s\n%s", t.whole, text);
    return wf_arena_cut(l->arena, text, max);
}

const char *wf_letter_body_without_links(const struct wf_letter *l)
{
    enum { TITLE_SHOWN = 40 };
    const struct wf_facts *facts = &l->words.facts;
    struct wf_push_title t = wf_message_push_title(l->arena, l->delivery, facts);
    const char *lines = wf_wording_without(l->arena, &l->words,
                                           WF_FACT_ANSWER | WF_FACTS_GUIDANCE | WF_FACT_CONSOLE);
    bool repeats_title = facts->asks || strlen(t.problem) > TITLE_SHOWN;

    return wf_arena_printf(l->arena, "%s%s%s", lines, *lines ? "\n" : "",
                           repeats_title ? t.whole : t.context);
}

const char *wf_letter_duty_url(const struct wf_letter *l)
{
    if (wf_alert_is_offer(l->delivery->alert) && *l->words.link)
        return l->words.link;
    return l->console_url ? wf_arena_printf(l->arena, "%s/i/%s", l->console_url,
                                            l->delivery->alert->incident_id)
                          : l->words.link;
}

const char *wf_letter_escape(const struct wf_letter *l, const char *s, const char *signs,
                             const char *const *by)
{
    size_t longest = 1;
    for (size_t i = 0; signs[i]; i++)
        longest = strlen(by[i]) > longest ? strlen(by[i]) : longest;
    char *out = wf_arena_alloc(l->arena, longest * strlen(s) + 1), *to = out;
    for (; *s; s++) {
        const char *sign = strchr(signs, *s);
        if (sign)
            to = stpcpy(to, by[sign - signs]);
        else
            *to++ = *s;
    }
    *to = 0;
    return out;
}

const char *wf_letter_percent(const struct wf_letter *l, const char *s)
{
    char *out = wf_arena_calloc(l->arena, strlen(s) + 1, 3), *to = out;
    for (; *s; s++)
        to += snprintf(to, 4, strchr(plain, *s) ? "%c" : "%%%02X", (unsigned char)*s);
    return out;
}

const char *wf_letter_xml(const struct wf_letter *l, const char *s)
{
    return wf_letter_escape(l, s, "&<>", (const char *const[]){"&amp;", "&lt;", "&gt;"});
}

const char *wf_letter_kind(const struct wf_letter *l)
{
    static const char *const names[] = {"", "alert", "update", "code", "test", "reply"};
    size_t kind = l->delivery->page->kind;
    if (kind == WF__PAGE_KIND__CLUSTER)
        return "cluster";
    if (kind == WF__PAGE_KIND__REMINDER)
        return "reminder";
    if (kind == WF__PAGE_KIND__ON_CALL || kind == WF__PAGE_KIND__SYNTHETIC)
        return kind == WF__PAGE_KIND__ON_CALL ? "on_call" : "synthetic";
    return names[kind < sizeof names / sizeof *names ? kind : 0];
}

static const char white_space[] = " \t\r\n";

const char *wf_secret_first(const struct wf_letter *l)
{
    return wf_arena_copy(l->arena, l->secret, strcspn(l->secret, white_space));
}

const char *wf_secret_second(const char *secret)
{
    secret += strcspn(secret, white_space);
    return secret + strspn(secret, white_space);
}

void wf_dispatch_header(const struct wf_letter *l, struct wf_dispatch *e, const char *start,
                        const char *value)
{
    size_t n = 0;
    while (e->headers[n])
        n++;
    WF_ASSERT(n + 1 < WF_DISPATCH_LIST);
    value = wf_letter_escape(l, value, "\r\n", (const char *const[]){"", ""});
    e->headers[n] = wf_arena_printf(l->arena, "%s %s", start, value);
}

void wf_dispatch_field(const struct wf_letter *l, struct wf_dispatch *e, const char *name,
                       const char *value)
{
    e->body = wf_arena_printf(l->arena, "%s%s%s=%s", e->body ? e->body : "", e->body ? "&" : "",
                              name, wf_letter_percent(l, value));
}

void wf_dispatch_json(const struct wf_letter *l, struct wf_dispatch *e, json_t *body,
                      struct wf_fate *f)
{
    size_t n = body ? json_dumpb(body, NULL, 0, JSON_COMPACT) : 0;
    char *text = wf_arena_calloc(l->arena, n + 1, 1);
    if (n == 0 || json_dumpb(body, text, n, JSON_COMPACT) != n)
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, "the node is out of memory");
    json_decref(body);
    e->body = text;
    wf_dispatch_header(l, e, "Content-Type:", "application/json; charset=utf-8");
}

// A webhook's receiver is no vendor, and its error may repeat the whole page.
void wf_dispatch_quote_errors(const struct wf_letter *l, const char *recipient,
                              struct wf_dispatch *e)
{
    const Wf__Provider *p = l->provider;
    if (p->channel == WF__CHANNEL__WEBHOOK)
        return;
    e->filter =
        (struct wf_quote_filter){.secret = l->secret,
                                 .recipient = recipient,
                                 .sender = p->channel == WF__CHANNEL__EMAIL
                                               ? wf_mail_address_parse(l->arena, p->sender).address
                                               : p->sender};
}

// --- what comes back -----------------------------------------------------------------------------

void wf_fate_set(struct wf_fate *f, Wf__Outcome outcome, const char *fmt, ...)
{
    va_list args;
    va_start(args, fmt);
    vsnprintf(f->detail, sizeof f->detail, fmt, args);
    va_end(args);
    wf_utf8_mend(f->detail);
    f->outcome = outcome;
}

void wf_fate_note(struct wf_fate *f, const char *fmt, ...)
{
    char detail[sizeof f->detail], note[sizeof f->detail];
    va_list args;
    va_start(args, fmt);
    vsnprintf(note, sizeof note, fmt, args);
    va_end(args);
    memcpy(detail, f->detail, sizeof detail);
    wf_fate_set(f, f->outcome, "%s (%s)", detail, note);
}

void wf_fate_no_capacity(struct wf_fate *f, const char *why)
{
    size_t n = strlen(f->detail);
    if (!why || (f->outcome != WF__OUTCOME__REFUSED && f->outcome != WF__OUTCOME__BUSY))
        return;
    f->node_specific &= f->outcome == WF__OUTCOME__BUSY; // a 403 was about the account after all
    f->outcome = WF__OUTCOME__BUSY;
    f->recipient_specific = false;
    snprintf(f->detail + n, sizeof f->detail - n, ": %s", why);
}

void wf_fate_no_quota(struct wf_fate *f, const char *why)
{
    enum { PAUSE_S = 30 }; // ntfy.sh tolerates one error in six seconds
    wf_fate_no_capacity(f, why);
    if (f->outcome == WF__OUTCOME__BUSY)
        f->quota_seconds = PAUSE_S;
}

// Appends the vendor's own message to the detail of a refusal, as far as there is room.
static void quote_error(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    enum { QUOTE_MIN = 24 };
    size_t n = strlen(f->detail), taken = n + sizeof ": \"\"";
    struct wf_arena a;

    if (!end->filter.secret || end->status < 400 || f->outcome <= WF__OUTCOME__DELIVERED ||
        f->explained || taken + QUOTE_MIN > sizeof f->detail)
        return;
    wf_arena_init_sure(&a);
    const char *quote =
        wf_provider_error_quote(&a, end->body, &end->filter, sizeof f->detail - taken);
    if (*quote && !strstr(f->detail, quote))
        snprintf(f->detail + n, sizeof f->detail - n, ": \"%s\"", quote);
    wf_arena_free(&a);
}

void wf_fate_retry_after(struct wf_fate *f, double seconds)
{
    if (f->outcome == WF__OUTCOME__BUSY && seconds > 0)
        f->retry_after_seconds =
            seconds < WF_RETRY_AFTER_MAX_S ? (unsigned)(seconds + 0.999) : WF_RETRY_AFTER_MAX_S;
}

void wf_carrier_judge(const struct wf_carrier *c, const struct wf_dispatch_end *end,
                      struct wf_fate *f)
{
    if (end->failure)
        wf_fate_set(f, end->left ? WF__OUTCOME__UNKNOWN : WF__OUTCOME__UNREACHABLE, "%s",
                    end->failure);
    else
        c->sent(end, f);
    quote_error(end, f);
    f->timed_out = end->timed_out;
    if ((f->outcome == WF__OUTCOME__BUSY || f->outcome == WF__OUTCOME__UNKNOWN) &&
        end->retry_after_seconds > f->retry_after_seconds)
        f->retry_after_seconds = end->retry_after_seconds;
}

json_t *wf_dispatch_end_json(const struct wf_dispatch_end *end)
{
    return end->body.len ? json_loadb((const char *)end->body.data, end->body.len, 0, NULL) : NULL;
}

const char *wf_provider_text(const json_t *j, const char *name)
{
    const char *s = json_string_value(json_object_get(j, name));
    return s ? s : "";
}

const char *wf_provider_word(const char *s, const char *const *list)
{
    while (s && *list && strcmp(*list, s) != 0)
        list++;
    return s ? *list : NULL;
}

// A server that breaks, or a gateway that gives up, may have passed the message on.
void wf_fate_by_status(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    int s = end->status;
    bool later = s == 408 || s == 429 || s == 503 || (s / 100 == 4 && end->retry_after_seconds > 0);
    Wf__Outcome outcome = s / 100 == 2 ? WF__OUTCOME__SENT
                          : later      ? WF__OUTCOME__BUSY
                          : s >= 500   ? WF__OUTCOME__UNKNOWN
                                       : WF__OUTCOME__REFUSED;
    f->node_specific =
        s == 403 || s == 429 || s == 451; // allowlists, rate limits, blocked countries
    wf_fate_set(f, outcome, "HTTP %d%s", s,
                s / 100 == 3 ? ": redirects are not followed; correct the provider's url"
                : s == 401   ? ": check the provider's secret"
                             : "");
}

void wf_fate_doubt(struct wf_fate *f)
{
    if (f->outcome == WF__OUTCOME__SENT)
        wf_fate_set(f, WF__OUTCOME__UNKNOWN,
                    "the answer is not in the provider's format: check its url");
}

void wf_fate_receipt(struct wf_fate *f, const json_t *id, unsigned seconds)
{
    size_t n = json_string_length(id);
    if (n == 0 || n >= sizeof f->receipt ||
        strspn(json_string_value(id), WF_ID_CHARACTERS ":") != n)
        wf_fate_doubt(f);
    if (f->outcome != WF__OUTCOME__SENT)
        return;
    memcpy(f->receipt, json_string_value(id), n + 1);
    f->receipt_seconds = seconds;
}

// --- health checks -------------------------------------------------------------------------------

// A hook may take any request for a message, so it gets only a connection.
void wf_provider_sound(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const struct wf_carrier *c = wf_carrier_for(l->provider);
    if (c->check)
        c->check(l, e, f);
    else if (wf_provider_has(l->provider->url, "url", f))
        *e = (struct wf_dispatch){.knock = true, .url = l->provider->url};
}

void wf_provider_sounded(const struct wf_carrier *c, bool knock, const struct wf_dispatch_end *end,
                         struct wf_fate *f)
{
    f->outcome = WF__OUTCOME__SENT;
    if (end->failure) {
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, "%s", end->failure);
    } else if (!knock) {
        json_t *j = wf_dispatch_end_json(end);
        wf_fate_by_status(end, f);
        if (!json_is_object(j))
            wf_fate_doubt(f);
        json_decref(j);
    }
    if (f->outcome == WF__OUTCOME__SENT && end->status != 0 && c->checked)
        c->checked(end, f);
    if (f->outcome == WF__OUTCOME__REFUSED && c->check_refused)
        c->check_refused(end, f);
    quote_error(end, f);
}
