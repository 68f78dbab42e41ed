// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/message.h"

#include <string.h>

#include "base/limits/delivery.h"
#include "base/text/utf8.h"
#include "delivery/notify/gsm.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/delivery/channel.h"
#include "proto/time.h"
#include "domain/wording/describe.h"
#include "domain/wording/problems.h"

enum { SPOKEN_MAX = 300 };   // of a title: twenty seconds until the call names its keys
enum { SMS_TITLE_MIN = 70 }; // id, service, severity, and some words of the summary

static bool is_alert(const Wf__Delivery *d)
{
    return d->page->kind == WF__PAGE_KIND__ALERT && d->alert && d->alert->signal;
}

// True for a request to join.
static bool by_hand(const Wf__Delivery *d)
{
    return wf_alert_is_request(d->alert);
}

// A handoff or a due sitrep has no runbook, and can be neither escalated nor resolved.
static bool is_duty(const Wf__Delivery *d)
{
    return wf_alert_is_incident_duty(d->alert);
}

static bool has_runbook(const Wf__Delivery *d)
{
    return (!by_hand(d) && !is_duty(d)) || d->alert->for_commander;
}

static bool is_repeat(const Wf__Page *p)
{
    return p->n_attempts > 0 && p->attempts[p->n_attempts - 1]->repeat;
}

// Returns s with a space for whatever could begin a line or turn the text around, and for the two
// characters that XML forbids.
static char *line(struct wf_arena *a, const char *s)
{
    char *out = wf_arena_text(a, s), *to = out;
    uint32_t c;
    for (size_t n, left = strlen(s); left > 0; s += n, left -= n) {
        n = wf_utf8_next(s, left, &c);
        if (wf_utf8_is_control(c) || (c >= 0xfffd && c <= 0xffff))
            *to++ = ' ';
        else
            to = mempcpy(to, s, n);
    }
    *to = 0;
    return out;
}

const char *wf_message_severity(Wf__AlertSeverity s)
{
    return s == WF__ALERT_SEVERITY__CRITICAL  ? "critical"
           : s == WF__ALERT_SEVERITY__WARNING ? "warning"
           : s == WF__ALERT_SEVERITY__INFO    ? "info"
                                              : "error";
}

const char *wf_message_summary(const Wf__Alert *m)
{
    static const char join[] = "Join ";
    const char *title = wf_alert_title(m), *id = title + strnlen(title, strlen(join));
    size_t n = strlen(m->incident_id);
    // The message says "Please join INC-4" itself.
    if (wf_alert_is_request(m) && strncmp(title, join, strlen(join)) == 0 &&
        strncmp(id, m->incident_id, n) == 0 && strncmp(id + n, ": ", 2) == 0)
        title = id + n + 2;
    return *title ? title : "(no summary was given)";
}

static const char *invitation(struct wf_arena *a, const Wf__Alert *al)
{
    return wf_arena_printf(a, "Please %s%s", *al->incident_id ? "join " : "respond",
                           al->incident_id);
}

// What a title says besides the summary.
static const char *context(struct wf_arena *a, const Wf__Delivery *d)
{
    const Wf__Alert *al = d->alert;
    const char *name =
        d->service && *d->service->display_name ? d->service->display_name : al->service;
    const char *how = wf_message_severity(al->signal->severity);
    unsigned n = d->page->alerts;
    name = *name ? wf_arena_cut(a, name, 40) : "Watchfire";
    const char *one = by_hand(d) ? wf_arena_printf(a, "%s (%s)", invitation(a, al), al->id)
                                 : wf_arena_printf(a, "%s %s, %s", al->id, name, how);
    if (is_duty(d) || al->kind == WF__ALERT_KIND__REGION_LOST)
        one = al->kind == WF__ALERT_KIND__HANDOFF
                  ? wf_arena_printf(a, "%s (%s)", al->kind_label, al->id)
                  : wf_arena_printf(a, "%s %s", al->id, al->kind_label);
    if (n <= 1)
        return one;
    if (d->page->services > 1)
        return wf_arena_printf(a, "%u services: %u unacknowledged. %s", d->page->services, n, one);
    if (by_hand(d) || is_duty(d))
        return wf_arena_printf(a, "%u requests to respond. %s", n, one);
    return wf_arena_printf(a, "%s: %u unacknowledged. %s, %s", name, n, al->id, how);
}

// The summary comes last, because channels cut the end.
static const char *headline(struct wf_arena *a, const Wf__Delivery *d)
{
    return wf_arena_printf(a, "%s: %s", context(a, d), wf_message_summary(d->alert));
}

const char *wf_message_no_quorum(const Wf__Page *p)
{
    return p->n_attempts > 0 ? p->attempts[p->n_attempts - 1]->no_quorum : "";
}

// An SMS has room for one label before what is wrong.
static const char *title(struct wf_arena *a, const Wf__Delivery *d)
{
    const char *what = is_alert(d) ? headline(a, d) : d->page->text;
    const char *region = wf_message_no_quorum(d->page);
    bool repeat = is_repeat(d->page);
    return line(a, *region ? wf_arena_printf(a, "[no quorum, region %s] %s%s", region, what,
                                             repeat ? " (may be a repeat)" : "")
                           : wf_arena_printf(a, "%s%s", repeat ? "(may be a repeat) " : "", what));
}

struct wf_push_title wf_message_push_title(struct wf_arena *a, const Wf__Delivery *d)
{
    enum { SENTENCE_MAX = 80 };
    const char *region = wf_message_no_quorum(d->page);
    const char *whole = line(a, is_alert(d) ? headline(a, d) : d->page->text);
    struct wf_push_title t = {
        .problem = whole,
        .context = "",
        .marks = wf_arena_printf(
            a, "%s%s", *region ? wf_arena_printf(a, " [no quorum, region %s]", region) : "",
            is_repeat(d->page) ? " (may be a repeat)" : ""),
        .whole = whole};

    if (is_alert(d)) {
        bool request = by_hand(d) && d->page->alerts <= 1;
        const char *summary = line(a, wf_message_summary(d->alert));
        t.problem =
            request ? wf_arena_printf(a, "%s: %s", invitation(a, d->alert), summary) : summary;
        t.context = request ? d->alert->id : line(a, context(a, d));
    } else if (d->page->kind != WF__PAGE_KIND__CLUSTER && d->notice && *d->notice->subject &&
               strlen(whole) > SENTENCE_MAX) {
        t.problem = line(a, wf_arena_cut(a, d->notice->subject, SENTENCE_MAX));
        t.abridged = true;
    }
    return t;
}

// Nodes serve Watchfire's own runbooks at the address of the page's link, "BASE/a/TOKEN".
static const char *own_runbook(struct wf_arena *a, const char *path, const char *link)
{
    const char *token = strrchr(link, '/');
    return token && token > link ? wf_arena_printf(a, "%.*s%s", (int)(token - link - 1), link, path)
                                 : path;
}

const char *wf_message_runbook(struct wf_arena *a, const Wf__Delivery *d, const char *link)
{
    if (d->page->kind == WF__PAGE_KIND__CLUSTER)
        return own_runbook(a, wf_distress_runbook(d->page->text), link);
    const Wf__Signal *s = d->alert->signal;
    if (wf_has_own_runbook(s))
        return own_runbook(a, s->runbook_text, link);
    const char *own = *s->runbook_url ? s->runbook_url : s->runbook_text;
    const char *outside = *own ? own : d->service ? d->service->runbook_url : "";
    if (*outside || !*d->runbook_title)
        return outside;
    return wf_arena_printf(a, "%s (on the alert's page)", d->runbook_title);
}

const char *wf_message_last_change(struct wf_arena *a, const Wf__Delivery *d)
{
    enum { SUMMARY_SHOWN = 200, MINUTE_MS = 60000, HOUR = 60 };
    const Wf__ServiceChange *c = d->last_change;
    if (!c)
        return "";
    int minutes = (int)(wf_duration_ms(c->before) / MINUTE_MS);
    const char *when = !c->before     ? "after the alert"
                       : minutes == 0 ? "just before the alert"
                       : minutes < 2 * HOUR
                           ? wf_arena_printf(a, "%d min before the alert", minutes)
                           : wf_arena_printf(a, "%d h before the alert", minutes / HOUR);
    return wf_arena_printf(a, "%s%s%s (%s%s%s)", c->dependency ? c->service_name : "",
                           c->dependency ? ": " : "", wf_arena_cut(a, c->summary, SUMMARY_SHOWN),
                           c->author_name, *c->author_name ? ", " : "", when);
}

static const char *runbook(struct wf_arena *a, const Wf__Delivery *d, const char *link)
{
    const char *found = wf_message_runbook(a, d, link);
    return *found ? found : "none";
}

static void add(struct wf_arena *a, const char **text, const char *name, const char *value)
{
    if (*value)
        *text = wf_arena_printf(a, "%s%s%s: %s", *text, **text ? "\n" : "", name, line(a, value));
}

// Each line becomes an item of a list, so that users' text cannot pass for Watchfire's.
static void add_section(struct wf_arena *a, const char **text, const Wf__NoticeFact *section)
{
    enum { SECTION_MAX = 700 }; // four fit in a push notification
    const char *cut = wf_arena_cut(a, section->value, SECTION_MAX);
    char *rest = wf_arena_printf(a, "%s%s", cut, strlen(section->value) > SECTION_MAX ? "..." : "");
    *text = wf_arena_printf(a, "%s%s%s:", *text, **text ? "\n" : "", line(a, section->name));
    for (char *next; (next = strsep(&rest, "\r\n"));)
        if (*next)
            *text = wf_arena_printf(a, "%s\n- %s", *text, line(a, next));
}

// An alert for all who read a chat channel. It has no link, since that would act in a person's name.
static struct wf_wording card(struct wf_arena *a, const Wf__Delivery *d, const char *link)
{
    enum { NAMES_SHOWN = 20 };
    const Wf__Alert *al = d->alert;
    const char *people = "",
               *what = by_hand(d)
                           ? wf_arena_printf(a, "%s adds responders%s%s (%s): %s",
                                             al->signal->source, *al->incident_id ? " to " : "",
                                             al->incident_id, al->id, wf_message_summary(al))
                       : is_duty(d)
                           ? wf_arena_printf(a, "%s: %s", al->kind_label, wf_message_summary(al))
                           : headline(a, d);
    struct wf_wording w = {
        .text = "", .link = "", .repeat = is_repeat(d->page) && !*d->page->post->message};
    w.title = line(a, wf_arena_printf(a, "%s%s", w.repeat ? "(may be a repeat) " : "", what));
    if (is_duty(d))
        add(a, &w.text, "Status", al->state == WF__ALERT_STATE__RESOLVED ? "closed" : "pending");
    else if (al->state == WF__ALERT_STATE__RESOLVED)
        add(a, &w.text, "Resolved by", al->resolved_by);
    else if (*al->merged_into)
        add(a, &w.text, "Merged into", al->merged_into);
    else if (al->hold)
        add(a, &w.text, "Suppressed by", al->hold->cause);
    else if (al->state == WF__ALERT_STATE__ACKNOWLEDGED)
        add(a, &w.text, by_hand(d) ? "Accepted by" : "Acknowledged by", al->acknowledged_by);
    else
        add(a, &w.text, "Status", "not acknowledged");
    for (size_t i = 0; i < al->n_people && i <= NAMES_SHOWN; i++)
        if (al->people[i]->paged_at)
            people = wf_arena_printf(a, "%s%s%s%s", people, *people ? ", " : "",
                                     i < NAMES_SHOWN ? al->people[i]->user : "...",
                                     al->people[i]->unreachable ? " (cannot be paged)" : "");
    add(a, &w.text, "Paged", *people ? people : "nobody");
    if (has_runbook(d))
        add(a, &w.text, "Runbook", runbook(a, d, link));
    add(a, &w.text, "Last deploy", wf_message_last_change(a, d));
    add(a, &w.text, by_hand(d) || is_duty(d) ? "Join" : "Link", al->signal->url);
    return w;
}

bool wf_message_is_card(const Wf__Delivery *d)
{
    return d->page->post && d->page->post->card && d->alert && d->alert->signal;
}

static const char *link_or_console(const char *link)
{
    return *link ? link : "in the Watchfire console";
}

struct wf_wording wf_message_words(struct wf_arena *a, const Wf__Delivery *d, const char *link)
{
    struct wf_wording w = {.title = title(a, d),
                           .text = "",
                           .link = "",
                           .urgent = d->page->kind == WF__PAGE_KIND__TEST ||
                                     d->page->kind == WF__PAGE_KIND__CLUSTER,
                           .repeat = is_repeat(d->page)};
    if (d->page->reminder) {
        w.link = link;
        add(a, &w.text, "Page the incident commander", link_or_console(link));
    }
    const char *text = d->page->text;
    const char *body = d->page->kind == WF__PAGE_KIND__REPORT ? strchr(text, '\n') : NULL;
    if (body) {
        w.title = line(a, wf_arena_cut(a, text, (size_t)(body - text)));
        w.text = body + 1;
    }
    if (d->page->kind == WF__PAGE_KIND__CLUSTER)
        add(a, &w.text, "Runbook", runbook(a, d, link));
    for (size_t i = 0; d->notice && i < d->notice->n_sections; i++)
        add_section(a, &w.text, d->notice->sections[i]);
    if (!is_alert(d))
        return wf_message_is_card(d) ? card(a, d, link) : w;
    w.link = link;
    w.urgent = d->alert->urgency != WF__URGENCY__LOW;
    if (is_duty(d) && d->page->alerts <= 1 && wf_medium_of(d->page) == WF_MEDIUM_PERSON)
        w.duty = wf_alert_duty_label(d->alert);
    w.button = by_hand(d) ? "Accept" : w.duty ? "Stop paging" : "Acknowledge";
    add(a, &w.text, "Why you", text);
    add(a, &w.text,
        by_hand(d)        ? "Accept or decline"
        : w.duty && *link ? "Respond"
                          : "Acknowledge",
        link_or_console(link));
    if (has_runbook(d))
        add(a, &w.text, "Runbook", runbook(a, d, link));
    add(a, &w.text, "Last deploy", wf_message_last_change(a, d));
    if (!is_duty(d))
        add(a, &w.text, by_hand(d) ? "From" : "Source", d->alert->signal->source);
    add(a, &w.text, by_hand(d) || is_duty(d) ? "Join" : "Link", d->alert->signal->url);
    return w;
}

struct wf_chat_link wf_message_chat_link(struct wf_arena *a, const Wf__Delivery *d,
                                         const char *console_url)
{
    const Wf__ChatPost *post = d->page->post;
    const Wf__Alert *m = d->alert;

    if (!post || !console_url || (!m && post->incident == 0))
        return (struct wf_chat_link){0};
    bool to_incident = !m || (*m->incident_id && (is_duty(d) || by_hand(d)));
    const char *id = !m ? wf_arena_printf(a, "INC-%llu", (unsigned long long)post->incident)
                     : to_incident ? m->incident_id
                                   : m->id;
    return (struct wf_chat_link){
        wf_arena_printf(a, "Open %s", id),
        wf_arena_printf(a, "%s/%s/%s", console_url, to_incident ? "i" : "alerts", id)};
}

void wf_message_add_console_link(struct wf_arena *a, struct wf_wording *w, const Wf__Delivery *d,
                                 const char *console_url)
{
    Wf__PageKind kind = d->page->kind;
    bool needed = is_alert(d) ? is_duty(d) || !*w->link
                              : kind == WF__PAGE_KIND__ON_CALL || kind == WF__PAGE_KIND__REMINDER;
    if (needed && console_url && d->notice && *d->notice->path)
        add(a, &w->text, d->notice->button,
            wf_arena_printf(a, "%s%s", console_url, d->notice->path));
    struct wf_chat_link link = wf_message_chat_link(a, d, console_url);
    if (link.url &&
        !wf_channel_of(d->page->channel)->chat) // Slack and Mattermost have it in an attachment
        add(a, &w->text, link.label, link.url);
}

void wf_message_drop_console_hint(struct wf_arena *a, struct wf_wording *w)
{
    const char *hint = wf_arena_printf(a, "Acknowledge: %s", link_or_console(""));
    const char *at = strstr(w->text, hint);
    if (!at || (at > w->text && at[-1] != '\n'))
        return;
    const char *rest = at + strlen(hint);
    size_t before = (size_t)(at - w->text) - (!*rest && at > w->text);
    w->text = wf_arena_printf(a, "%.*s%s", (int)before, w->text, rest + (*rest == '\n'));
}

// An SMS that is being composed.
struct sms {
    struct wf_arena *arena;
    char *(*encode)(struct wf_arena *a, const char *s, size_t units);
    size_t capacity; // in the encoding's units
    const char *text;
};

// Adds more to the text if it is still one SMS then. An address that the alphabet changes is none.
static bool fit(struct sms *m, const char *name, const char *more)
{
    const char *both = wf_arena_printf(m->arena, "%s\n%s%s", m->text, name, more);
    bool fits = strcmp(m->encode(m->arena, both, m->capacity), both) == 0;
    if (fits)
        m->text = both;
    return fits;
}

// Cuts the text to so many units. Dots show a cut.
static void shorten(struct sms *m, size_t units)
{
    struct wf_arena *a = m->arena;
    const char *cut = m->encode(a, m->text, units);
    bool whole = strcmp(cut, m->encode(a, m->text, units + 2)) == 0; // a character has at most two
    m->text = whole ? cut : wf_arena_printf(a, "%s...", m->encode(a, m->text, units - 3));
}

// Like fit(), but cuts the text for it, as long as that still says what is wrong.
static bool squeeze(struct sms *m, const char *more)
{
    struct sms cut = *m;
    if (strlen(more) < m->capacity - SMS_TITLE_MIN)
        shorten(&cut, m->capacity - 1 - strlen(more));
    bool fits = fit(&cut, "", more);
    if (fits)
        *m = cut;
    return fits;
}

static struct sms begin_sms(struct wf_arena *a, const Wf__Delivery *d)
{
    struct sms m = {a, wf_gsm_text, WF_SMS_SEPTETS, title(a, d)};
    if (!wf_gsm_readable(wf_arena_printf(a, "%s %s", m.text, line(a, d->page->text)), m.capacity)) {
        m.encode = wf_ucs2_text;
        m.capacity = WF_SMS_UCS2_UNITS;
    }
    shorten(&m, m.capacity);
    return m;
}

const char *wf_message_sms(struct wf_arena *a, const Wf__Delivery *d, const char *link)
{
    // China drops texts with links. There and in India, replies to a foreign sender are lost.
    bool links = strncmp(d->address, "+86", 3) != 0;
    bool modem = d->provider && d->provider->vendor == WF__VENDOR__GAMMU; // has a mobile number
    bool replies = (modem || (links && strncmp(d->address, "+91", 3) != 0)) &&
                   !(d->provider && d->provider->one_way);
    struct sms m = begin_sms(a, d);
    unsigned n = d->page->reply_code;
    if (d->page->reminder && !(links && *link && fit(&m, "", link)))
        fit(&m, "", "Use the Watchfire console.");
    if (links && d->page->kind == WF__PAGE_KIND__CLUSTER)
        fit(&m, "", runbook(a, d, link));
    if (!is_alert(d))
        return m.text;
    const char *codes = by_hand(d) ? wf_arena_printf(a, "Reply %ua accept, %ue decline", n, n)
                        : is_duty(d)
                            ? wf_arena_printf(a, "Reply %ua ack", n)
                            : wf_arena_printf(a, "Reply %ua ack, %uc close, %ue escalate", n, n, n);
    bool linked = links && *link && squeeze(&m, link);
    if (replies && n && linked)
        fit(&m, "", codes);
    else if (replies && n)
        squeeze(&m, codes);
    else if (replies && d->page->alias)
        (void)(linked ? fit(&m, "", "Reply ack") : squeeze(&m, "Reply ack"));
    if (links && by_hand(d) && *d->alert->signal->url)
        fit(&m, "Join: ", d->alert->signal->url);
    if (*d->page->text)
        fit(&m, "", m.encode(a, line(a, d->page->text), m.capacity));
    if (links && has_runbook(d))
        fit(&m, "Runbook: ", runbook(a, d, link));
    return m.text;
}

// A voice would read a code as one large number. What follows it is for typing.
static const char *digit_by_digit(struct wf_arena *a, const char *s)
{
    enum { CODE = 6 };
    for (const char *p = s; *p; p++)
        if (strspn(p, "0123456789") == CODE)
            return wf_arena_printf(a, "%.*s%c, %c, %c, %c, %c, %c", (int)(p - s), s, p[0], p[1],
                                   p[2], p[3], p[4], p[5]);
    return s;
}

const char *wf_message_spoken_title(struct wf_arena *a, const Wf__Delivery *d)
{
    const char *what = wf_arena_cut(a, title(a, d), SPOKEN_MAX);
    return d->page->kind == WF__PAGE_KIND__CODE ? digit_by_digit(a, what) : what;
}

const char *wf_message_spoken_help(struct wf_arena *a, const Wf__Delivery *d, bool keys)
{
    const char *more = keys ? " For other choices, press 1." : "";
    if (!is_alert(d))
        return more;
    const char *how = !keys        ? "Acknowledge in Watchfire: this call takes no keys."
                      : by_hand(d) ? "Press 4 to accept, 5 to decline."
                      : is_duty(d) ? "Press 4 to acknowledge, then open the incident in Watchfire."
                                   : "Press 4 to acknowledge, 5 to escalate, 6 to resolve.";
    return wf_arena_printf(a, " Why you: %s. %s%s",
                           line(a, wf_arena_cut(a, d->page->text, SPOKEN_MAX)), how, more);
}

const char *wf_message_speech(struct wf_arena *a, const Wf__Delivery *d, bool keys)
{
    return wf_arena_printf(a, "This is Watchfire. %s.%s", wf_message_spoken_title(a, d),
                           wf_message_spoken_help(a, d, keys));
}
