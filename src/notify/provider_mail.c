// SPDX-License-Identifier: Apache-2.0
// Mail (RFC 5322). What outsiders wrote is in base64 wherever it could be more than text.
#include <openssl/evp.h>
#include <string.h>
#include <time.h>

#include "notify/newsletter.h"
#include "notify/provider_internal.h"
#include "pager/bulletin.h"

// Bytes that fit a line of 76 as base64: in the body, and as a word of the subject (RFC 2047).
enum { LINE = 57, WORD = 39, SUBJECT_MAX = 200 };

static bool is_ascii(const char *s)
{
    while (*s >= ' ' && *s <= '~')
        s++;
    return !*s;
}

static bool is_address(const char *s)
{
    return is_ascii(s) && strchr(s, '@') && !strpbrk(s, " <>(),;:\"\\");
}

// Returns a text for a header. It is encoded if it has one of these signs.
static const char *header_text(const struct wf_letter *l, const char *text, const char *signs)
{
    const char *s = wf_arena_cut(l->arena, text, SUBJECT_MAX), *out = "";
    if (is_ascii(s) && !strstr(s, "=?") && !strpbrk(s, signs))
        return s;
    for (size_t n; (n = strlen(wf_arena_cut(l->arena, s, WORD))) > 0; s += n) {
        uint8_t word[WORD / 3 * 4 + 1];
        EVP_EncodeBlock(word, (const uint8_t *)s, (int)n);
        out = wf_arena_printf(l->arena, "%s%s=?UTF-8?B?%s?=", out, *out ? "\r\n " : "", word);
    }
    return out;
}

// The details are quoted, so that none of their lines passes for one of ours.
static const char *body(const struct wf_letter *l)
{
    const char *details = l->words.button ? l->delivery->alert->signal->details : "";
    details = wf_letter_escape(l, details, "\r\n", (const char *const[]){"", "\n> "});
    const char *s =
        wf_arena_printf(l->arena, "%s%s%s\n", wf_letter_text(l), *details ? "\n\n> " : "", details);
    s = wf_letter_escape(l, s, "\n", (const char *const[]){"\r\n"});
    char *out = wf_arena_calloc(l->arena, strlen(s) / LINE + 1, 80), *to = out;
    for (size_t n; (n = strnlen(s, LINE)) > 0; s += n) {
        to += EVP_EncodeBlock((uint8_t *)to, (const uint8_t *)s, (int)n);
        to = stpcpy(to, "\r\n");
    }
    return out;
}

// All mails of an alert answer the same mail, which was never sent. The time tells the alert from
// one with its number before a restore. An incident's alerts and calls have one above it in common.
static const char *thread(const struct wf_letter *l, const char *domain)
{
    const Wf__Alert *a = l->delivery->alert;
    if (!a || !a->triggered_at)
        return "";
    const char *id = wf_arena_printf(l->arena, "<%s.%lld%s>", a->id,
                                     (long long)a->triggered_at->seconds, domain);
    if (*a->incident_id)
        return wf_arena_printf(l->arena, "In-Reply-To: %s\r\nReferences: <%s%s> %s\r\n", id,
                               a->incident_id, domain, id);
    return wf_arena_printf(l->arena, "In-Reply-To: %s\r\nReferences: %s\r\n", id, id);
}

// One click ends a subscription (RFC 8058).
static const char *way_out(const struct wf_letter *l)
{
    const char *link = wf_newsletter_way_out(l);
    return *link ? wf_arena_printf(l->arena,
                                   "List-Unsubscribe: <%s>\r\n"
                                   "List-Unsubscribe-Post: List-Unsubscribe=One-Click\r\n",
                                   link)
                 : "";
}

static void mail_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const Wf__Provider *p = l->provider;
    const Wf__Newsletter *news = l->delivery->newsletter;
    const char *to = l->delivery->address, *domain = strrchr(p->sender, '@');
    char date[64];
    struct tm tm = {0};
    if (!wf_provider_has(p->url, "url", f))
        return;
    if (!is_address(p->sender) || !is_address(to)) {
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the %s is no plain mail address",
                    is_address(to) ? "provider's sender" : "contact's address");
        return;
    }
    gmtime_r(&(time_t){l->now / 1000}, &tm);
    strftime(date, sizeof date, "%a, %d %b %Y %H:%M:%S +0000", &tm);
    *e = (struct wf_dispatch){.kind = WF_DISPATCH_MAIL, .url = p->url, .from = p->sender, .to = to};
    if (*p->account) {
        e->user = p->account;
        e->password = l->secret;
    }
    e->body = wf_arena_printf(
        l->arena,
        "Date: %s\r\nFrom: %s <%s>\r\nTo: <%s>\r\nSubject: %s\r\nMessage-ID: <%s%s>\r\n%s"
        "Auto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\n"
        "Content-Type: text/plain; charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n\r\n%s",
        date,
        news ? header_text(l, wf_bulletin_plain(l->arena, news->site), "()<>[]:;@\\,.\"")
             : "Watchfire",
        p->sender, to, header_text(l, l->words.title, ""),
        wf_letter_percent(l, l->delivery->page->key), domain, news ? way_out(l) : thread(l, domain),
        body(l));
}

static void mail_sent(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    Wf__Outcome outcome = end->status < 400   ? WF__OUTCOME__SENT
                          : end->status < 500 ? WF__OUTCOME__BUSY
                                              : WF__OUTCOME__REFUSED;
    wf_fate_set(f, outcome, "SMTP %d%s", end->status,
                end->status == 535 ? ": check the provider's account and secret" : "");
}

const struct wf_carrier wf_carrier_mail = {.send = mail_send, .sent = mail_sent};
