// SPDX-License-Identifier: Apache-2.0
#include "replies/link_page.h"

#include <glib.h>
#include <string.h>
#include <time.h>

#include "base/limits.h"
#include "base/text/markup.h"
#include "base/text/words.h"
#include "pager/match/labels.h"
#include "pager/match/signal.h"
#include "proto/time.h"

// Bytes of HTML that each part may take. Together they stay below WF_LINK_PAGE_MAX.
enum { NAME = 130, LINE = 300, SUMMARY = 1200, ADDRESS = 2600, DETAILS = 2500, LIST = 1200 };
enum { HEADLINE = 70 }; // a longer summary gets smaller letters

static const char style[] =
    ":root{color-scheme:light dark;--paper:#fff;--line:#dfe2e5;--ink:#14171a;--dim:#535c65;"
    "--fire:#bd320a;--calm:#17693a;--you:#0a57c9}"
    "@media(prefers-color-scheme:dark){:root{--paper:#0f1214;--line:#2a3035;--ink:#e3e6e8;"
    "--dim:#9ca6ae;--fire:#ff8a63;--calm:#62cf8f;--you:#2465d6}}"
    "*{box-sizing:border-box;margin:0}"
    "body{background:var(--paper);color:var(--ink);overflow-wrap:anywhere;"
    "font:1.0625rem/1.5 system-ui,-apple-system,'Segoe UI',Roboto,sans-serif}"
    "main{display:flex;flex-direction:column;max-width:28rem;min-height:100vh;min-height:100dvh;"
    "margin:auto;padding:1.5rem 1rem 0}"
    "header{padding-bottom:1.5rem}h1,p{text-wrap:balance}"
    "h1{margin:.5rem 0 1rem;font-size:2.25rem;line-height:1.15;letter-spacing:-.02em}"
    "h1.long{font-size:1.375rem;line-height:1.3;letter-spacing:0}"
    "svg{width:1em;height:1em;margin-right:.5em;vertical-align:-.125em;fill:currentColor}"
    ".fire{color:var(--fire);font-weight:600}.calm{color:var(--calm);font-weight:600}"
    ".dim{color:var(--dim)}"
    ".notice{margin-bottom:1.5rem;padding:.75rem 1rem;border:2px solid;border-radius:.5rem}"
    "header,a,main>details,section{border-bottom:1px solid var(--line)}"
    "a,summary,section,small{padding:1rem 0}summary,button{cursor:pointer}"
    "a,section p{display:flex;justify-content:space-between;gap:1rem;color:inherit;"
    "text-decoration:none}"
    "pre{padding-bottom:1rem;font-size:.875rem;white-space:pre-wrap}"
    "form{margin-top:auto;padding:1rem 0 max(1rem,env(safe-area-inset-bottom));"
    "background:var(--paper);text-align:center}"
    "button{width:100%;min-height:3rem;margin-top:.75rem;border:1px solid var(--dim);"
    "border-radius:.5rem;background:none;color:inherit;font:inherit}"
    "button+p{margin-top:1rem}"
    "button[value=ack]{min-height:4.5rem;border:0;background:var(--you);color:#fff;"
    "font-size:1.375rem;font-weight:600}"
    "@media(min-height:32rem){form{position:sticky;bottom:0;box-shadow:0 -1px var(--line)}}"
    "@media(min-width:48rem){form{margin:0}}"
    ":focus-visible{outline:3px solid var(--ink);outline-offset:3px}";

void wf_link_page_policy(struct wf_buf *out)
{
    wf_markup_policy(out, style);
}

Wf__Answer wf_link_page_answer(const char *word)
{
    if (strcmp(word, WF_LINK_NO_ACTION) == 0)
        return WF__ANSWER__RESOLVE;
    return (Wf__Answer)wf_word_among(word, "ack resolve escalate snooze");
}

// --- pieces ---

static void put(struct wf_buf *out, const char *before, const char *text, size_t max,
                const char *after)
{
    wf_buf_puts(out, before);
    wf_markup_text(out, text, max);
    wf_buf_puts(out, after);
}

// Writes a time on the reader's clock, with the day if that could be in doubt.
static void put_time(struct wf_buf *out, const char *before, wf_unix_ms at,
                     const struct wf_beside *b, wf_unix_ms now)
{
    time_t shown = (b->time_zone ? wf_zone_shows(&b->zone, at) : at) / 1000;
    int64_t hours = (at > now ? at - now : now - at) / 3600000;
    char text[32];
    struct tm tm;
    if (gmtime_r(&shown, &tm) && strftime(text, sizeof text,
                                          hours < 12       ? "%H:%M"
                                          : hours < 6 * 24 ? "%H:%M on %A"
                                                           : "%H:%M on %d %B",
                                          &tm))
        wf_buf_printf(out, "%s%s%s", before, text, b->time_zone ? "" : " UTC");
}

void wf_link_page_plain(struct wf_buf *out, const char *title, const char *text)
{
    wf_markup_head(out, title, NAME, style);
    put(out, "<h1>", title, LINE, "</h1>\n");
    put(out, "<p>", text, SUMMARY, "</p>\n");
    wf_buf_puts(out, WF_MARKUP_FOOT);
}

// --- an alert ---

static bool is_call(const Wf__Alert *a)
{
    return !*a->service;
}

static void put_state(struct wf_buf *out, const Wf__Alert *a, const Wf__Signal *s,
                      const struct wf_beside *b, wf_unix_ms now)
{
    static const char *const severities[] = {"Open since ", "Critical since ", "Error since ",
                                             "Warning since "};
    bool over = a->state == WF__ALERT_STATE__RESOLVED;
    bool calm = over || (a->state == WF__ALERT_STATE__ACKNOWLEDGED && !is_call(a));
    wf_unix_ms since = wf_timestamp_ms(a->triggered_at);
    wf_buf_printf(out,
                  "<p class=\"%s\"><svg viewBox=\"0 0 16 16\" aria-hidden=\"true\">"
                  "<path d=\"%s\"/></svg>",
                  calm ? "calm" : "fire",
                  calm ? "M0 9l2-2 4 4 8-9 2 2L6 15z" : "M8 0l8 8-8 8-8-8z");
    if (over) {
        put(out, "Resolved by ", a->resolved_by, NAME, "");
        put_time(out, " at ", wf_timestamp_ms(a->resolved_at), b, now);
    } else if (calm) {
        put(out, "Acknowledged by ", a->acknowledged_by, NAME, "");
    } else if (is_call(a)) {
        put_time(out, "You were paged at ", since, b, now);
    } else {
        put_time(out, severities[(unsigned)s->severity < 4 ? s->severity : 0], since, b, now);
    }
    wf_buf_puts(out, "</p>\n");
}

static bool is_reassigned(const Wf__Alert *a, const char *from)
{
    for (size_t i = 0; i < a->n_people; i++)
        if (strcmp(a->people[i]->user, from) == 0)
            return a->people[i]->relieved;
    return false;
}

static void put_what(struct wf_buf *out, const Wf__Delivery *d, const Wf__Signal *s)
{
    const Wf__Alert *a = d->alert;
    const char *service = wf_text_or(d->service ? d->service->display_name : "", a->service);
    const char *facts[] = {service, a->incident_id, s->source};
    put(out, strlen(s->summary) > HEADLINE ? "<h1 class=\"long\">" : "<h1>", s->summary, SUMMARY,
        "</h1>\n");
    put(out, "<p>", a->id, NAME, "");
    for (size_t i = 0; i < sizeof facts / sizeof *facts; i++)
        if (*facts[i])
            put(out, " · ", facts[i], NAME, "");
    wf_buf_puts(out, "</p>\n");
    if (d->page->alerts > 1) {
        wf_buf_printf(out, "<p><b>This is the worst of %u alerts", d->page->alerts);
        if (d->page->services > 1)
            wf_buf_printf(out, " of %u services", d->page->services);
        wf_buf_printf(out, ".</b> %s.</p>\n",
                      is_reassigned(a, d->page->user)
                          ? "It was reassigned, so the buttons apply to the others"
                          : "The buttons apply to all of them");
    } else if (is_reassigned(a, d->page->user)) {
        wf_buf_puts(out, "<p><b>It was reassigned.</b></p>\n");
    }
}

static void put_why(struct wf_buf *out, const Wf__Page *page, const struct wf_beside *b,
                    wf_unix_ms now)
{
    if (b->pager) {
        put(out, "<p class=\"dim\">You are on call for ", b->pager, NAME, "");
        if (b->pager_until != 0)
            put_time(out, " until ", b->pager_until, b, now);
        wf_buf_puts(out, ".</p>\n");
    } else if (page->kind == WF__PAGE_KIND__ALERT && *page->text) {
        put(out, "<p class=\"dim\">Paged as: ", page->text, LINE, "</p>\n");
    }
}

// Leaves out an address that is none, or too long: a part of it would lead elsewhere.
static bool put_link(struct wf_buf *out, const char *url, const char *what, const char *where)
{
    size_t before = out->len;
    wf_buf_puts(out, "<a rel=\"noreferrer\" href=\"");
    if (!wf_is_web_url(url) || !wf_markup_text(out, url, ADDRESS)) {
        out->len = before;
        return false;
    }
    wf_buf_printf(out, "\"><span>%s</span> <span class=\"dim\">%s →</span></a>\n", what, where);
    return true;
}

static void put_links(struct wf_buf *out, const Wf__Delivery *d, const Wf__Signal *s)
{
    const char *runbook = wf_text_or(s->runbook_url, d->service ? d->service->runbook_url : "");
    // Self-monitoring names a runbook that each node serves.
    if (g_str_has_prefix(s->runbook_text, "docs/runbooks/") &&
        g_regex_match_simple("^docs/runbooks/[a-zA-Z-]+\\.md$", s->runbook_text, 0, 0))
        put(out, "<a href=\"/", s->runbook_text, LINE,
            "\"><span>Watchfire's runbook</span> <span class=\"dim\">→</span></a>\n");
    else if (*s->runbook_text)
        put(out, "<section>Runbook: ", s->runbook_text, LINE, "</section>\n");
    if (is_call(d->alert)) {
        put_link(out, s->url, "Incident call", "Join");
        return;
    }
    if (!put_link(out, runbook, "What to do", "Runbook") && !*s->runbook_text)
        wf_buf_puts(out, "<section class=\"dim\">There is no runbook.</section>\n");
    put_link(out, s->url, "Where to look", "Source");
}

static void put_console(struct wf_buf *out, const Wf__Delivery *d, const struct wf_beside *b)
{
    put(out, "<a href=\"", b->console ? b->console : "", LINE, "/alerts");
    if (d->page->alerts > 1)
        put(out, "?assignee=", d->page->user, NAME, "");
    else
        put(out, "/", d->alert->id, NAME, "");
    wf_buf_puts(out, "\"><span>Open in the console</span> <span class=\"dim\">→</span></a>\n");
}

static void put_health(struct wf_buf *out, const struct wf_beside *b)
{
    enum { WORD = 40 };
    static const char *const levels[][2] = {[WF__VITAL_LEVEL__GOOD] = {"calm", "good"},
                                            [WF__VITAL_LEVEL__WARNING] = {"fire", "warning"},
                                            [WF__VITAL_LEVEL__BAD] = {"fire", "bad"},
                                            [WF__VITAL_LEVEL__UNKNOWN] = {"dim", "unknown"}};
    if (b->n_health == 0)
        return;
    wf_buf_puts(out, "<section>");
    for (size_t i = 0; i < b->n_health; i++) {
        const Wf__VitalReading *r = b->health[i];
        put(out, "<p>", r->display_name, WORD, "");
        wf_buf_printf(out, " <span class=\"%s\">", levels[r->level][0]);
        if (r->level != WF__VITAL_LEVEL__UNKNOWN) {
            put(out, "", r->value, WORD, *r->unit ? " " : "");
            put(out, "", r->unit, WORD, ", ");
        }
        wf_buf_printf(out, "%s</span></p>", levels[r->level][1]);
    }
    wf_buf_puts(out, "</section>\n");
}

// Nobody should answer for alerts that they have not seen.
static void put_others(struct wf_buf *out, const struct wf_beside *b, const char *reader)
{
    size_t end = out->len + LIST, i;
    if (b->n_others == 0)
        return;
    wf_buf_puts(out, "<section><b>Also open</b>");
    for (i = 0; i < b->n_others && out->len < end; i++) {
        put(out, "<div><span class=\"dim\">", b->others[i]->id, NAME, " ");
        put(out, "", b->others[i]->service, NAME, "</span> ");
        put(out, "", b->others[i]->signal->summary, NAME,
            is_reassigned(b->others[i], reader) ? " <b>(reassigned: left out)</b></div>\n"
                                                : "</div>\n");
    }
    if (b->more || i < b->n_others)
        wf_buf_puts(out, "<div class=\"dim\">and more in the console</div>");
    wf_buf_puts(out, "</section>\n");
}

// The list takes the room that the other parts leave: first with summaries, then only with ids.
static void put_uncovered(struct wf_buf *out, const struct wf_beside *b)
{
    enum { END = WF_LINK_PAGE_MAX - DETAILS - 4 * LIST, IDS = 3000 };
    size_t i;
    if (b->n_uncovered == 0 && !b->more_uncovered)
        return;
    wf_buf_puts(out, "<section><b>Also triggered for you</b>");
    for (i = 0; i < b->n_uncovered && out->len < END - IDS; i++) {
        wf_buf_printf(out, "<div><span class=\"dim\">ALT-%lld", (long long)b->uncovered[i].number);
        put(out, "</span> ", b->uncovered[i].text, NAME, "</div>\n");
    }
    wf_buf_puts(out, "<div class=\"dim\">");
    for (; i < b->n_uncovered && out->len < END; i++)
        wf_buf_printf(out, "ALT-%lld ", (long long)b->uncovered[i].number);
    if (b->more_uncovered || i < b->n_uncovered)
        wf_buf_puts(out, "(list cut short) ");
    wf_buf_puts(out, "Acknowledge these from their own notifications, or in the console."
                     "</div></section>\n");
}

static void put_details(struct wf_buf *out, const Wf__Signal *s)
{
    if (!*s->details && s->n_labels == 0)
        return;
    put(out, "<details><summary>Details</summary><pre>", s->details, DETAILS,
        *s->details && s->n_labels > 0 ? "\n\n" : "");
    size_t end = out->len + LIST, i;
    for (i = 0; i < s->n_labels && out->len < end; i++) {
        const Wf__Label *l = s->labels[i];
        size_t first = wf_label_first_shown(l);
        put(out, "", l->name, NAME, ": ");
        for (size_t k = first; k <= l->n_more_values && (k == first || out->len < end); k++)
            put(out, k > first ? ", " : "", wf_label_value(l, k), LINE, "");
        wf_buf_puts(out, "\n");
    }
    wf_buf_printf(out, "%s</pre></details>\n", i < s->n_labels ? "…" : "");
}

static const char *answer_of(const Wf__Alert *a, const Wf__PagedPerson *p)
{
    static const char *const words[2][5] = {
        {"paged, no response", "acknowledged", "resolved", "escalated", "snoozed"},
        {"paged, no response", "coming", "closed the request", "declined", "later"}};
    if (p->unreachable && !p->answer)
        return "cannot be reached";
    if (p->not_notified && !p->not_notified->notified_before)
        return p->rules_done_at ? "not notified yet" : "not notified";
    return words[is_call(a)][(unsigned)p->answer < 5 ? p->answer : 0];
}

// Returns the reader, if the alert lists them.
static const Wf__PagedPerson *put_people(struct wf_buf *out, const Wf__Delivery *d)
{
    const Wf__PagedPerson *you = NULL;
    size_t end = out->len + LIST, more = 0;
    wf_buf_puts(out, "<section aria-label=\"Who was paged\">");
    for (size_t i = 0; i < d->alert->n_people; i++) {
        const Wf__PagedPerson *p = d->alert->people[i];
        if (strcmp(p->user, d->page->user) == 0)
            you = p;
        if (p == you && !p->answer)
            continue;
        if (out->len >= end) {
            more++;
            continue;
        }
        put(out, "<p>", p == you ? "You" : p->user, NAME, " <span class=\"dim\">");
        wf_buf_printf(out, "%s</span></p>\n", answer_of(d->alert, p));
    }
    if (more > 0)
        wf_buf_printf(out, "<div class=\"dim\">and %zu more</div>", more);
    if (d->alert->n_people == (you ? 1 : 0))
        wf_buf_puts(out, "<div class=\"dim\">Nobody else was paged.</div>");
    wf_buf_puts(out, "</section>\n");
    return you;
}

// A link gives each answer once.
static void put_button(struct wf_buf *out, const Wf__Page *page, const char *word, const char *text)
{
    if (!(page->answers & 1u << wf_link_page_answer(word)))
        wf_buf_printf(out, "<button name=\"do\" value=\"%s\">%s</button>\n", word, text);
}

// The five-minute rule. The button stands above the others, away from a second tap on Acknowledge.
static void put_commander(struct wf_buf *out, const Wf__Delivery *d)
{
    if (d->commander_callable)
        wf_buf_puts(out,
                    "<p class=\"dim\">Does it take more than five minutes?</p><button name=\"do\" "
                    "value=\"" WF_LINK_COMMANDER "\">Call the incident commander</button>\n");
    else if (*d->alert->commander_call_id)
        wf_buf_puts(out, "<p>The incident commander was called.</p>\n");
}

static void put_next(struct wf_buf *out, const Wf__Alert *a, const Wf__PagedPerson *you,
                     const struct wf_beside *b, wf_unix_ms now)
{
    if (a->ack_hold && !a->escalates_at) {
        put(out, "<p class=\"dim\">Pages again after ", a->ack_hold->cause, NAME, ".</p>\n");
        return;
    }
    if (!a->escalates_at && !a->ack_ends_at)
        return;
    wf_buf_puts(out, "<p class=\"dim\">");
    if (a->escalates_at && b->next)
        put(out, "Escalates to ", b->next, NAME, "");
    else
        wf_buf_puts(out, a->escalates_at ? "Escalates" : "Pages again");
    put_time(out, " at ", wf_timestamp_ms(a->escalates_at ? a->escalates_at : a->ack_ends_at), b,
             now);
    wf_buf_puts(out, a->escalates_at && you && you->rules_done_at ? " unless you acknowledge.</p>\n"
                                                                  : ".</p>\n");
}

static void put_form(struct wf_buf *out, const Wf__Delivery *d, const Wf__PagedPerson *you,
                     const struct wf_beside *b, wf_unix_ms now)
{
    const Wf__Alert *a = d->alert;
    bool many = d->page->alerts > 1; // the others may be open, whatever became of this one
    bool taken = a->state == WF__ALERT_STATE__ACKNOWLEDGED;
    if ((d->page->kind != WF__PAGE_KIND__ALERT && !d->page->reminder) ||
        (a->state == WF__ALERT_STATE__RESOLVED && !many))
        return;
    wf_buf_puts(out, "<form method=\"post\">");
    put_commander(out, d);
    if (d->page->reminder) {
        wf_buf_puts(out, "</form>\n");
        return;
    }
    if (is_call(a) && !many) {
        put_button(out, d->page, "ack", "I am coming");
        put_button(out, d->page, "snooze", "Later");
        put_button(out, d->page, "escalate", "Decline");
        wf_buf_puts(out, "</form>\n");
        return;
    }
    put_next(out, a, you, b, now);
    if (b->n_uncovered > 0)
        wf_buf_printf(out, "<p class=\"fire\">Not included: %zu%s other alert%s</p>\n",
                      b->n_uncovered, b->more_uncovered ? "+" : "", b->n_uncovered > 1 ? "s" : "");
    if (!taken || many || (you && you->needed))
        put_button(out, d->page, "ack", many ? "Acknowledge all" : "Acknowledge");
    if (taken) { // folded: it stands where Acknowledge stood, and people tap twice
        wf_buf_puts(out, "<details><summary>Resolve…</summary>");
        put_button(out, d->page, "resolve", many ? "Resolve all" : "Resolve");
        put_button(out, d->page, WF_LINK_NO_ACTION, "Resolve: no action needed");
        wf_buf_puts(out, "</details>\n");
    }
    put_button(out, d->page, "escalate", "Escalate");
    wf_buf_puts(out, "</form>\n");
}

void wf_link_page(struct wf_buf *out, const Wf__Delivery *d, const struct wf_beside *beside,
                  wf_unix_ms now, const char *notice)
{
    static const Wf__Signal none = WF__SIGNAL__INIT;
    const Wf__Signal *s = d->alert->signal ? d->alert->signal : &none;
    wf_markup_head(out, s->summary, NAME, style);
    if (*notice)
        put(out, "<p class=\"notice\" role=\"status\">", notice, LINE, "</p>\n");
    wf_buf_puts(out, "<header>");
    put_state(out, d->alert, s, beside, now);
    put_what(out, d, s);
    put_why(out, d->page, beside, now);
    wf_buf_puts(out, "</header>\n");
    put_health(out, beside);
    put_links(out, d, s);
    put_console(out, d, beside);
    put_others(out, beside, d->page->user);
    put_uncovered(out, beside);
    put_details(out, s);
    const Wf__PagedPerson *you = put_people(out, d);
    if (beside->time_zone)
        put(out, "<small class=\"dim\">Time zone: ", beside->time_zone, NAME, ".</small>\n");
    put_form(out, d, you, beside, now);
    wf_buf_puts(out, WF_MARKUP_FOOT);
}
