// SPDX-License-Identifier: Apache-2.0
// The problem, its subject, the link and one reply code come first. What room is left goes to the rest.
#include "delivery/notify/sms_text.h"

#include <glib.h>
#include <string.h>

#include "base/limits/delivery.h"
#include "base/text/utf8.h"
#include "delivery/notify/gsm.h"
#include "delivery/notify/message.h"
#include "delivery/notify/twilio.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/delivery/outage_notice.h"

// Carriers get no details, where a redaction could not follow them.
static const struct wf_page_medium medium = {
    WF_FACTS_HEADING | WF_FACT_RUNBOOK | WF_FACT_LINK | WF_FACT_REASON, .problems = 2};

enum { HEADING_MIN = WF_PROBLEM_MIN + 12 }; // a link that leaves less room is dropped

enum line { HEADING, CONTEXT, OUTAGE, LINK, REPLY, JOIN, REASON, RUNBOOK, INTRODUCTION, LINES };

struct sms {
    struct wf_arena *a;
    const Wf__Delivery *d;
    struct wf_facts facts;
    char *(*encode)(struct wf_arena *a, const char *s, size_t units);
    size_t capacity; // in the encoding's units
    const char *lines[LINES];
};

static size_t characters(const char *s)
{
    return wf_utf8_length(s, strlen(s));
}

static const char *whole_text(const struct sms *m)
{
    const char *text = "";

    for (size_t i = 0; i < LINES; i++)
        if (m->lines[i])
            text = wf_arena_printf(m->a, "%s%s%s", text, *text ? "\n" : "", m->lines[i]);
    return text;
}

// Sets a line if the text is still one SMS then. An address that the alphabet changes does not fit.
static bool fit(struct sms *m, enum line line, const char *text)
{
    const char *before = m->lines[line];

    m->lines[line] = text;
    const char *whole = whole_text(m);
    bool fits = strcmp(m->encode(m->a, whole, m->capacity), whole) == 0;
    if (!fits)
        m->lines[line] = before;
    return fits;
}

// For words, in which a character may be replaced with a similar one.
static bool fit_words(struct sms *m, enum line line, const char *text)
{
    return *text && characters(text) <= m->capacity &&
           fit(m, line, m->encode(m->a, text, 4 * m->capacity));
}

// --- the heading --------------------------------------------------------------------------------

// Names two problems if each keeps enough of its words, and else one.
static const char *problem_list(const struct sms *m, size_t room)
{
    enum { GAP = sizeof "; " - 1, PROBLEM_ROOM_MIN = 28 };
    const struct wf_fact *first = wf_fact_find(&m->facts, WF_FACT_LISTED), *second = first + 1;
    unsigned count = m->d->extent->problem_count;
    const char *rest = wf_fact_text(&m->facts, WF_FACT_UNLISTED);
    size_t taken = GAP + (*rest ? GAP + strlen(rest) : 0), both = room > taken ? room - taken : 0;

    if (second->kind == WF_FACT_LISTED && both >= 2 * (size_t)PROBLEM_ROOM_MIN) {
        size_t needed = characters(wf_fact_headline(m->a, second, both / 2));
        const char *one = wf_fact_headline(m->a, first, both - needed);
        return wf_arena_printf(m->a, "%s; %s%s%s", one,
                               wf_fact_headline(m->a, second, both - characters(one)),
                               *rest ? "; " : "", rest);
    }
    rest = wf_arena_printf(m->a, "; +%u other problem%s", count - 1, count > 2 ? "s" : "");
    return wf_arena_printf(
        m->a, "%s%s", wf_fact_headline(m->a, first, room > strlen(rest) ? room - strlen(rest) : 0),
        rest);
}

// Returns the first line without its marks, in about so many characters.
static const char *heading(const struct sms *m, size_t room)
{
    const struct wf_facts *facts = &m->facts;
    const struct wf_fact *problem = wf_fact_find(facts, WF_FACT_PROBLEM);

    if (wf_fact_find(facts, WF_FACT_LISTED))
        return problem_list(m, room);
    if (!problem)
        return wf_shorten(m->a, wf_one_line(m->a, m->d->page->text), room);
    if (wf_fact_find(facts, WF_FACT_NEWS)) {
        size_t own = characters(wf_message_notice(m->a, facts, 0));
        return wf_shorten(m->a, wf_message_notice(m->a, facts, room > own ? room - own : 0), room);
    }
    if (!facts->asks)
        return wf_fact_headline(m->a, problem, room);
    const char *context = wf_arena_printf(m->a, "%s: ", wf_fact_text(facts, WF_FACT_CONTEXT));
    size_t own = characters(context);
    return wf_arena_printf(m->a, "%s%s", context,
                           wf_fact_headline(m->a, problem, room > own ? room - own : 0));
}

static size_t room_for_heading(struct sms *m)
{
    m->lines[HEADING] = wf_message_marked(m->a, m->d->page, "x");
    size_t taken = characters(whole_text(m)) - 1;
    m->lines[HEADING] = NULL;
    return m->capacity > taken ? m->capacity - taken : 0;
}

// Some characters take two units, so the heading may need less than its room.
static void fit_heading(struct sms *m)
{
    for (size_t room = room_for_heading(m); room > 0; room -= room > 8 ? 2 : 1)
        if (fit_words(m, HEADING, wf_message_marked(m->a, m->d->page, heading(m, room))))
            return;
}

// Sets a line that the heading must make room for, as long as that still says what is wrong.
static bool reserve(struct sms *m, enum line line, const char *text, size_t heading_min)
{
    if (!fit(m, line, text))
        return false;
    if (room_for_heading(m) < heading_min)
        m->lines[line] = NULL;
    return m->lines[line] != NULL;
}

// --- the other lines ----------------------------------------------------------------------------

// "ack 198" answers an alert by its number, so this has that of the first problem.
static const char *context_line(const struct sms *m, bool with_service)
{
    const struct wf_fact *listed = wf_fact_find(&m->facts, WF_FACT_LISTED);
    const Wf__Alert *first = listed ? listed->alerts->examples[0] : m->d->alert;
    const char *id = first->id;
    const char *severity = wf_fact_find(&m->facts, WF_FACT_CONTEXT)->name;
    unsigned services = m->d->page->services;

    if (wf_alert_asks(first))
        return wf_fact_text(&m->facts, WF_FACT_EXTENT);
    if (!with_service)
        return wf_arena_printf(m->a, "%s %s", id, severity);
    const char *count =
        m->facts.alerts > 1 ? wf_arena_printf(m->a, "%u alerts, ", m->facts.alerts) : "";
    const char *service =
        services > 1 ? wf_arena_printf(m->a, "%u services", services) : wf_page_service(m->a, m->d);
    return wf_arena_printf(m->a, "%s%s%s%s, %s", count, id, services > 1 ? ", " : " ", service,
                           severity);
}

static const char *reply_line(const struct sms *m, bool all_codes)
{
    const Wf__Alert *alert = m->d->alert;
    const char *scope = wf_facts_scope(m->a, &m->facts);
    unsigned n = m->d->page->reply_code;

    if (n == 0) // a page without a quorum has no code
        return wf_arena_printf(m->a, "Reply ack%s%s", *scope ? " for" : "", scope);
    const struct wf_alert_question *q = m->facts.asks ? wf_alert_question(alert) : NULL;
    if (q)
        return q->no
                   ? wf_arena_printf(m->a, "Reply %ua %s, %ue %s", n, q->yes_reply, n, q->no_reply)
                   : wf_arena_printf(m->a, "Reply %ua to %s", n, q->yes_reply);
    if (m->facts.asks && wf_alert_is_offer(alert)) // only its link accepts the role
        return wf_arena_printf(m->a, "Reply %ua to stop paging", n);
    if (!all_codes || wf_alert_is_incident_duty(alert))
        return wf_arena_printf(m->a, "Reply %ua to %s%s", n,
                               wf_alert_is_request(alert) ? "accept" : "ack", scope);
    const char *reply = *scope ? wf_arena_printf(m->a, "Reply for%s:", scope) : "Reply";
    return wf_alert_is_request(alert)
               ? wf_arena_printf(m->a, "%s %ua accept, %ue decline", reply, n, n)
               : wf_arena_printf(m->a, "%s %ua ack, %uc close, %ue escalate", reply, n, n, n);
}

static void fit_fact(struct sms *m, enum line line, enum wf_fact_kind kind)
{
    const struct wf_fact *f = wf_fact_find(&m->facts, kind);

    if (f)
        fit(m, line, wf_arena_printf(m->a, "%s: %s", f->name, f->text));
}

// Of the lines about an outage, only a number fits.
static const char *outage_line(const struct sms *m)
{
    const Wf__Delivery *d = m->d;

    if (*d->waiting)
        return wf_arena_printf(m->a, "%.*s waiting for you", (int)strcspn(d->waiting, " "),
                               d->waiting);
    if (*d->situation_id)
        return wf_arena_printf(m->a, "%s %s",
                               g_str_has_prefix(d->situation_id, "INC-") ? "See" : "Was held by",
                               d->situation_id);
    return *d->situation ? wf_arena_printf(m->a, "%.*s other services alert",
                                           (int)strcspn(d->situation, " "), d->situation)
                         : "";
}

static void compose_page(struct sms *m, const char *link, bool links, bool replies)
{
    const char *reason = wf_fact_text(&m->facts, WF_FACT_REASON);

    replies = replies && (m->d->page->reply_code || m->d->page->alias);
    if (replies)
        fit(m, REPLY, reply_line(m, false));
    if (!m->facts.asks) // without a reply line, only this one has the number of alerts
        fit_words(m, CONTEXT, context_line(m, !replies && m->facts.alerts > 1));
    if (links && *link && !reserve(m, LINK, link, HEADING_MIN)) {
        const char *context = m->lines[CONTEXT];
        m->lines[CONTEXT] = NULL;
        if (!reserve(m, LINK, link, WF_PROBLEM_MIN))
            m->lines[CONTEXT] = context;
    }
    fit_heading(m);
    if (m->lines[CONTEXT])
        fit_words(m, CONTEXT, context_line(m, true));
    if (*m->d->waiting || *m->d->situation_id) // a mere count comes after the other codes
        fit_words(m, OUTAGE, outage_line(m));
    if (replies)
        fit(m, REPLY, reply_line(m, true));
    fit_words(m, OUTAGE, outage_line(m));
    if (links && wf_alert_is_request(m->d->alert))
        fit_fact(m, JOIN, WF_FACT_LINK);
    if (m->facts.news_reason)
        fit_words(m, REASON, reason);
    if (links)
        fit_fact(m, RUNBOOK, WF_FACT_RUNBOOK);
    fit_words(m, REASON, reason);
}

static void compose_notice(struct sms *m, const char *link, bool links)
{
    const Wf__Page *page = m->d->page;

    if (page->reminder && !(links && *link && reserve(m, LINK, link, HEADING_MIN)))
        fit(m, LINK, "Use the Watchfire console.");
    if (links && *link && wf_notice_has_outage_link(page))
        reserve(m, LINK, link, HEADING_MIN);
    fit_heading(m);
    if (links && page->kind == WF__PAGE_KIND__CLUSTER)
        fit(m, RUNBOOK, wf_page_runbook(m->a, m->d, link));
}

// Carriers require this in the first SMS to a number. It takes no room from a page, which then becomes
// two segments.
static const char *introduction(const Wf__Delivery *d)
{
    const Wf__Provider *p = d->provider;
    // Twilio and Telnyx handle STOP themselves. A sender that is a name gets no replies.
    bool named = p && *p->sender && *p->sender != '+' && !g_ascii_isdigit(*p->sender) &&
                 !wf_twilio_is_messaging_service(p->sender);
    bool takes_stop = p && p->vendor == WF__VENDOR__GAMMU ? !p->one_way : !named;

    if (takes_stop)
        return "Sent by Watchfire. Reply STOP to opt out.";
    return d->page->kind == WF__PAGE_KIND__CODE
               ? "Sent by Watchfire. To opt out, ignore this code."
               : "Sent by Watchfire. To opt out, remove this number from your profile.";
}

const char *wf_message_sms(struct wf_arena *a, const Wf__Delivery *d, const char *link)
{
    // China drops texts with links. There and in India, replies to a foreign sender are lost.
    bool links = strncmp(d->address, "+86", 3) != 0;
    bool modem = d->provider && d->provider->vendor == WF__VENDOR__GAMMU; // has a mobile number
    bool replies = (modem || (links && strncmp(d->address, "+91", 3) != 0)) &&
                   !(d->provider && d->provider->one_way);
    struct sms m = {a, d, wf_page_facts(a, d, link, &medium), wf_gsm_text, WF_SMS_SEPTETS, {0}};
    bool page = wf_message_is_page(d);
    const char *words =
        wf_arena_printf(a, "%s %s %s", heading(&m, WF_SMS_SEPTETS),
                        page ? wf_page_service(a, d) : "", wf_fact_text(&m.facts, WF_FACT_REASON));

    if (!wf_gsm_readable(words, m.capacity)) {
        m.encode = wf_ucs2_text;
        m.capacity = WF_SMS_UCS2_UNITS;
    }
    if (page)
        compose_page(&m, link, links, replies);
    else
        compose_notice(&m, link, links);
    m.lines[INTRODUCTION] = d->first_sms ? introduction(d) : NULL;
    return whole_text(&m);
}
