// SPDX-License-Identifier: Apache-2.0
#include "domain/wording/page_facts.h"

#include <ctype.h>
#include <string.h>

#include "base/assert.h"
#include "base/text/utf8.h"
#include "base/text/words.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/outage_text.h"
#include "domain/wording/problems.h"
#include "domain/wording/senders.h"
#include "domain/pager/alert_status.h"
#include "proto/time.h"

enum { FACTS_MAX = 48, SERVICE_SHOWN = 40, LISTED_ROOM = 140 };

struct page {
    struct wf_arena *a;
    const Wf__Delivery *d;
    const Wf__Alert *alert;
    const Wf__PageExtent *extent;
    const struct wf_page_medium *medium;
    unsigned kinds;
    struct wf_facts facts;
};

// --- text ---------------------------------------------------------------------------------------

char *wf_one_line(struct wf_arena *a, const char *s)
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
    *to = '\0';
    return out;
}

static size_t characters(const char *s)
{
    return wf_utf8_length(s, strlen(s));
}

static char *first_characters(struct wf_arena *a, const char *s, size_t count)
{
    size_t at = 0, length = strlen(s);
    uint32_t c;

    for (; count > 0 && at < length; count--)
        at += wf_utf8_next(s + at, length - at, &c);
    return wf_arena_copy(a, s, at);
}

const char *wf_shorten(struct wf_arena *a, const char *s, size_t room)
{
    enum { DOTS = sizeof "..." - 1 };

    if (characters(s) <= room)
        return s;
    if (room <= DOTS)
        return first_characters(a, s, room);
    char *start = first_characters(a, s, room - DOTS);
    for (size_t n = strlen(start); n > 0 && strchr(" .,:;(", start[n - 1]);)
        start[--n] = '\0';
    return wf_arena_printf(a, "%s...", start);
}

static const char *without_full_stop(struct wf_arena *a, const char *s)
{
    size_t n = strlen(s);
    return n > 1 && s[n - 1] == '.' && s[n - 2] != '.' ? wf_arena_copy(a, s, n - 1) : s;
}

static const char *counted(struct wf_arena *a, unsigned n, const char *noun)
{
    return wf_arena_printf(a, "%u %s%s", n, noun, n == 1 ? "" : "s");
}

// --- the parts of an alert ----------------------------------------------------------------------

bool wf_page_is_card(const Wf__Delivery *d)
{
    return d->page->post && d->page->post->card && d->alert && d->alert->signal;
}

const char *wf_severity_word(Wf__AlertSeverity s)
{
    return s == WF__ALERT_SEVERITY__CRITICAL  ? "critical"
           : s == WF__ALERT_SEVERITY__WARNING ? "warning"
           : s == WF__ALERT_SEVERITY__INFO    ? "info"
                                              : "error";
}

const char *wf_page_summary(const Wf__Alert *m)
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

static const char *problem_of(struct wf_arena *a, const Wf__Alert *m)
{
    const char *problem = *m->service ? wf_alert_problem(a, m) : "";
    return wf_one_line(a, wf_text_or(problem, wf_page_summary(m)));
}

const char *wf_page_invitation(struct wf_arena *a, const Wf__Alert *m)
{
    return wf_arena_printf(a, "Please %s%s", *m->incident_id ? "join " : "respond", m->incident_id);
}

const char *wf_page_service(struct wf_arena *a, const Wf__Delivery *d)
{
    const char *name = wf_text_or(d->service ? d->service->display_name : "", d->alert->service);
    return *name ? wf_one_line(a, wf_arena_cut(a, name, SERVICE_SHOWN)) : "Watchfire";
}

const char *wf_page_alert_context(struct wf_arena *a, const Wf__Delivery *d)
{
    const Wf__Alert *m = d->alert;

    if (wf_alert_is_request(m))
        return wf_page_invitation(a, m);
    if (wf_alert_asks(m))
        return m->kind_label;
    if (m->kind == WF__ALERT_KIND__REGION_LOST)
        return wf_arena_printf(a, "%s %s", m->id, m->kind_label);
    return wf_arena_printf(a, "%s %s, %s", m->id, wf_page_service(a, d),
                           wf_severity_word(m->signal->severity));
}

// Nodes serve Watchfire's own runbooks at the address of the page's link, "BASE/a/TOKEN".
static const char *own_runbook(struct wf_arena *a, const char *path, const char *link)
{
    const char *token = strrchr(link, '/');
    return token && token > link ? wf_arena_printf(a, "%.*s%s", (int)(token - link - 1), link, path)
                                 : path;
}

const char *wf_page_runbook(struct wf_arena *a, const Wf__Delivery *d, const char *link)
{
    if (d->page->kind == WF__PAGE_KIND__CLUSTER)
        return own_runbook(a, wf_distress_runbook(d->page->text), link);
    const Wf__Signal *s = d->alert->signal;
    if (wf_has_own_runbook(s))
        return own_runbook(a, s->runbook_text, link);
    const char *own = wf_text_or(s->runbook_url, s->runbook_text);
    const char *outside = wf_text_or(own, d->service ? d->service->runbook_url : "");
    if (*outside || !*d->runbook_title)
        return outside;
    return wf_arena_printf(a, "%s (on the alert's page)", d->runbook_title);
}

// Returns "4790: Cache tax rates (Tomas Berg, 14 min before the alert)", or "".
static const char *last_change(struct wf_arena *a, const Wf__ServiceChange *c)
{
    enum { SUMMARY_SHOWN = 200, MINUTE_MS = 60000, HOUR = 60 };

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

// --- lists of facts -----------------------------------------------------------------------------

struct wf_fact *wf_fact_add(struct wf_arena *a, struct wf_facts *facts, enum wf_fact_kind kind,
                            const char *name, const char *text)
{
    if (!*text || facts->n == FACTS_MAX)
        return NULL;
    if (!facts->at)
        facts->at = wf_arena_calloc(a, FACTS_MAX, sizeof *facts->at);
    struct wf_fact *f = &facts->at[facts->n++];
    *f = (struct wf_fact){.kind = kind, .name = name, .text = wf_one_line(a, text), .url = ""};
    return f;
}

const struct wf_fact *wf_fact_find(const struct wf_facts *facts, enum wf_fact_kind kind)
{
    for (size_t i = 0; i < facts->n; i++)
        if (facts->at[i].kind == kind)
            return &facts->at[i];
    return NULL;
}

const char *wf_fact_text(const struct wf_facts *facts, enum wf_fact_kind kind)
{
    const struct wf_fact *f = wf_fact_find(facts, kind);
    return f ? f->text : "";
}

const char *wf_fact_headline(struct wf_arena *a, const struct wf_fact *f, size_t room)
{
    enum { GAP = sizeof ": " - 1 };
    bool several = f->kind == WF_FACT_LISTED && f->alerts->alerts > 1;
    const char *count = several ? wf_arena_printf(a, "%u x ", f->alerts->alerts) : "";
    const char *problem = without_full_stop(a, f->problem);

    room = room > strlen(count) ? room - strlen(count) : 0;
    size_t least = characters(problem) < WF_PROBLEM_MIN ? characters(problem) : WF_PROBLEM_MIN;
    size_t left = room > least + GAP ? room - least - GAP : 0;
    size_t where_room = left < WF_SUBJECT_ROOM ? left : WF_SUBJECT_ROOM;
    const char *shown = wf_shorten(a, problem, room), *where = "";

    // Shortening the problem for the subject may hide a value, which then joins the subject.
    for (size_t before = SIZE_MAX; left > 0 && characters(shown) < before;) {
        before = characters(shown);
        where = wf_shorten(a, wf_subject_text(a, f->where, shown, where_room), left);
        size_t rest = *where ? room - characters(where) - GAP : room;
        shown = wf_shorten(a, problem, rest < before ? rest : before);
    }
    if (!*where)
        return wf_arena_printf(a, "%s%s", count,
                               characters(f->problem) <= room ? f->problem : shown);
    return wf_arena_printf(a, "%s%s: %s", count, shown, where);
}

const char *wf_facts_heading(struct wf_arena *a, const struct wf_facts *facts)
{
    const struct wf_fact *problem = wf_fact_find(facts, WF_FACT_PROBLEM);
    return problem ? wf_fact_headline(a, problem, SIZE_MAX) : wf_fact_text(facts, WF_FACT_EXTENT);
}

const char *wf_facts_scope(struct wf_arena *a, const struct wf_facts *facts)
{
    return facts->alerts > 1 ? wf_arena_printf(a, " all %u", facts->alerts) : "";
}

// --- what is broken -----------------------------------------------------------------------------

static struct wf_fact *add(struct page *p, enum wf_fact_kind kind, const char *name,
                           const char *text)
{
    return p->kinds & kind ? wf_fact_add(p->a, &p->facts, kind, name, text) : NULL;
}

static void add_address(struct page *p, enum wf_fact_kind kind, const char *name, const char *text)
{
    struct wf_fact *f = add(p, kind, name, text);

    if (f && (strncasecmp(text, "https://", 8) == 0 || strncasecmp(text, "http://", 7) == 0) &&
        !strchr(f->text, ' '))
        f->url = f->text;
}

// alerts is NULL for the page's own alert.
static const struct wf_subject *subject_of(struct page *p, const Wf__AlertProblem *alerts)
{
    struct wf_subject *s = wf_arena_calloc(p->a, 1, sizeof *s);

    if (alerts && alerts->alerts > 1)
        wf_subject_of_alerts(s, alerts->examples, alerts->n_examples, alerts->alerts);
    else if (alerts)
        wf_subject_of_alert(s, alerts->examples[0], NULL, 0);
    else
        wf_subject_of_alert(s, p->alert, p->extent->similar, p->extent->n_similar);
    // A request for a commander has the subject of the alert that it is about.
    if (!alerts && p->alert->for_commander && *p->alert->subject)
        wf_utf8_copy(s->values[s->n++].text, WF_SUBJECT_VALUE_SIZE, p->alert->subject);
    return s;
}

static const struct wf_subject *shown_subject(struct page *p, const Wf__AlertProblem *alerts)
{
    static const struct wf_subject none;

    return p->kinds & WF_FACT_SUBJECT ? subject_of(p, alerts) : &none;
}

static void add_problem(struct page *p, const Wf__AlertProblem *alerts)
{
    const Wf__Alert *m = alerts ? alerts->examples[0] : p->alert;
    struct wf_fact *f = add(p, WF_FACT_PROBLEM, "Problem", problem_of(p->a, m));
    size_t room = p->medium->title_room;

    if (!f)
        return;
    f->problem = f->text;
    f->alerts = alerts;
    f->where = shown_subject(p, alerts);
    const char *shown = room > 0 ? first_characters(p->a, f->text, room) : f->text;
    const char *where = wf_subject_text(p->a, f->where, shown, WF_SUBJECT_ROOM);
    if (!p->medium->fixed_lines || strcmp(where, p->alert->signal->source) != 0)
        add(p, WF_FACT_SUBJECT, "Where", where);
}

// If the page lists problems of one service in several places, each begins with its place, which no medium cuts off.
static const char *with_place(struct page *p, const Wf__Alert *m, const char *problem)
{
    const char *place = p->kinds & WF_FACT_SUBJECT ? wf_subject_place(p->a, m, "") : "";

    for (size_t i = 0; *place && i < p->extent->n_problems; i++) {
        const Wf__Alert *other = p->extent->problems[i]->examples[0];
        if (strcmp(other->service, m->service) == 0 &&
            strcmp(wf_subject_place(p->a, other, ""), place) != 0)
            return wf_arena_printf(p->a, "[%s] %s", place, problem);
    }
    return problem;
}

static void add_list(struct page *p)
{
    const Wf__PageExtent *e = p->extent;
    size_t n = e->n_problems < p->medium->problems ? e->n_problems : p->medium->problems;

    for (size_t i = 0; i < n; i++) {
        const Wf__AlertProblem *alerts = e->problems[i];
        WF_ASSERT(alerts->n_examples > 0);
        const Wf__Alert *first = alerts->examples[0];
        const char *problem = with_place(p, first, problem_of(p->a, first));
        if (wf_alert_is_request(first))
            problem = wf_arena_printf(p->a, "%s: %s", wf_page_invitation(p->a, first), problem);
        struct wf_fact *f = add(p, WF_FACT_LISTED, "", problem);
        if (!f)
            return;
        f->problem = f->text;
        f->alerts = alerts;
        f->where = shown_subject(p, alerts);
        f->text = wf_fact_headline(p->a, f, LISTED_ROOM);
        if (wf_alert_asks(first))
            continue;
        f->name = first->id;
        if (p->d->page->services > 1 && *alerts->service_name)
            f->name = wf_arena_printf(
                p->a, "%s %s", first->id,
                wf_one_line(p->a, wf_arena_cut(p->a, alerts->service_name, SERVICE_SHOWN)));
    }
    if (e->problem_count > n)
        add(p, WF_FACT_UNLISTED, "",
            wf_arena_printf(p->a, "+%s",
                            counted(p->a, e->problem_count - (unsigned)n, "other problem")));
}

// Returns the text's letters and digits in lower case.
static const char *letters_of(struct wf_arena *a, const char *text)
{
    char *out = wf_arena_text(a, text), *to = out;

    for (; *text; text++)
        if (isalnum((unsigned char)*text) || (unsigned char)*text >= 0x80)
            *to++ = (char)tolower((unsigned char)*text);
    *to = '\0';
    return out;
}

// Requests may come from a private incident, and the details of Watchfire's own alerts are commands,
// unless they have been worded for people.
static void add_lead(struct page *p, const Wf__Alert *m)
{
    char lead[WF_LEAD_SIZE];

    if (!*m->service || (m->kind && !*m->details_description) ||
        !(p->kinds & (WF_FACT_LEAD | WF_FACT_VALUES)))
        return;
    wf_alert_lead(m, lead);
    if (!strstr(letters_of(p->a, wf_alert_title(m)), letters_of(p->a, lead)))
        add(p, WF_FACT_LEAD, "Details", lead);
    add(p, WF_FACT_VALUES, "Values",
        wf_shorten(p->a, wf_one_line(p->a, wf_alert_values(m)), WF_LEAD_CHARACTERS));
}

static void add_context(struct page *p)
{
    const char *severity = wf_severity_word(p->alert->signal->severity);
    unsigned services = p->d->page->services;
    const char *text = wf_page_alert_context(p->a, p->d);

    if (services > 1 && p->facts.alerts > 1)
        text = wf_arena_printf(p->a, "%u services, %s", services, severity);
    else if (p->extent->problem_count > 1 && *p->alert->kind_label)
        text = p->alert->kind_label;
    else if (p->extent->problem_count > 1)
        text = wf_arena_printf(p->a, "%s, %s", wf_page_service(p->a, p->d), severity);
    add(p, WF_FACT_CONTEXT, severity, text);
}

static void add_heading(struct page *p)
{
    const Wf__PageExtent *e = p->extent;
    const char *alerts =
        counted(p->a, p->facts.alerts,
                *p->alert->service || !wf_alert_asks(p->alert) ? "alert" : "request");

    if (e->problem_count > 1) {
        add(p, WF_FACT_EXTENT, "Count",
            wf_arena_printf(p->a, "%s%s, %u problems", p->alert->drill ? "[DRILL] " : "", alerts,
                            e->problem_count));
        add_list(p);
    } else {
        add_problem(p, e->n_problems > 0 ? e->problems[0] : NULL);
        add(p, WF_FACT_EXTENT, "Count", p->facts.alerts > 1 ? alerts : "");
        add_lead(p, e->n_problems > 0 ? e->problems[0]->examples[0] : p->alert);
    }
    add_context(p);
}

// --- what to do ---------------------------------------------------------------------------------

// The names in a card's alert are display names.
static void add_status(struct page *p)
{
    enum { NAMES_SHOWN = 20 };
    const Wf__Alert *m = p->alert;
    const char *people = "";
    bool low = m->urgency == WF__URGENCY__LOW;

    if (wf_alert_is_incident_duty(m) || wf_alert_question(m))
        add(p, WF_FACT_STATUS, "Status",
            m->state == WF__ALERT_STATE__RESOLVED ? "closed" : "pending");
    else if (wf_alert_end_is_in_doubt(m))
        add(p, WF_FACT_STATUS, wf_alert_end_word(m),
            m->expired ? "its source stopped repeating it, so the problem may not be over"
                       : m->unknown_because);
    else if (m->state == WF__ALERT_STATE__RESOLVED)
        add(p, WF_FACT_STATUS, "Resolved by", m->resolved_by);
    else if (*m->merged_into)
        add(p, WF_FACT_STATUS, "Merged into", m->merged_into);
    else if (m->hold)
        add(p, WF_FACT_STATUS,
            m->hold->kind == WF__HOLD_KIND__DEPENDENCY ? "Waiting for" : "Silenced by",
            m->hold->cause);
    else if (m->state == WF__ALERT_STATE__ACKNOWLEDGED)
        add(p, WF_FACT_STATUS,
            wf_alert_is_request(m)                   ? "Accepted by"
            : wf_alert_status(m) == WF_ALERT_SNOOZED ? "Snoozed by"
                                                     : "Acknowledged by",
            m->acknowledged_by);
    else
        add(p, WF_FACT_STATUS, "Status",
            low ? "low urgency, not acknowledged" : "not acknowledged");
    if (m->ack_hold && m->ack_hold->kind == WF__HOLD_KIND__DEPENDENCY)
        add(p, WF_FACT_STATUS, "Waiting for", m->ack_hold->cause);
    for (size_t i = 0; i < m->n_people && i <= NAMES_SHOWN; i++)
        if (m->people[i]->paged_at)
            people = wf_arena_printf(p->a, "%s%s%s%s", people, *people ? ", " : "",
                                     i < NAMES_SHOWN ? m->people[i]->user : "...",
                                     m->people[i]->unreachable ? " (cannot be paged)" : "");
    add(p, WF_FACT_STATUS, low ? "Notified" : "Paged", wf_text_or(people, "nobody"));
}

// Whoever is on call for the first step knows why they are paged.
static bool is_reason_news(const struct page *p)
{
    const Wf__PageReason *r = NULL;

    for (size_t i = 0; i < p->alert->n_people; i++)
        if (strcmp(p->alert->people[i]->user, p->d->page->user) == 0)
            r = p->alert->people[i]->reason;
    return p->facts.asks ||
           (r && (r->step != 1 || *r->reassigned_by || *r->moved_by || *r->succeeds));
}

static void add_answer(struct page *p, const char *link)
{
    const char *name = "Acknowledge";

    if (wf_alert_is_request(p->alert) || (p->facts.asks && wf_alert_is_offer(p->alert)))
        name = "Accept or decline";
    else if (p->facts.asks && *link && !p->medium->fixed_lines)
        name = "Respond";
    if (!p->medium->fixed_lines)
        name = wf_arena_printf(p->a, "%s%s", name, wf_facts_scope(p->a, &p->facts));
    add_address(p, WF_FACT_ANSWER, name, wf_text_or(link, "in the Watchfire console"));
}

// Below a list of problems, a runbook is taken for that of the first. An email, the link's page and a
// program name the page's own alert beside it.
static Wf__Delivery guided_delivery(const struct page *p)
{
    const struct wf_fact *first = wf_fact_find(&p->facts, WF_FACT_LISTED);
    Wf__Delivery d = *p->d;

    if (!first || p->kinds & WF_FACT_RECORD || p->medium->on_server || p->medium->fixed_lines ||
        strcmp(first->alerts->examples[0]->id, p->alert->id) == 0)
        return d;
    d.alert = first->alerts->examples[0];
    d.runbook_title = "";
    if (strcmp(d.alert->service, p->alert->service) != 0) {
        d.service = NULL;
        d.last_change = NULL;
    }
    return d;
}

// The source stands in for a missing subject. With Provider.summary_only, it stays only as far as the
// subject would have shown it.
static const char *source_of(struct page *p, const Wf__Alert *m)
{
    const struct wf_fact *problem = wf_fact_find(&p->facts, WF_FACT_PROBLEM);
    const char *source = m->signal->source, *scheme = strstr(source, "://");

    if (p->medium->fixed_lines)
        return source;
    if (wf_alert_is_from_watchfire(m) || (!problem && !wf_alert_is_request(m)))
        return "";
    if (wf_alert_is_request(m))
        return source;
    const struct wf_subject *where = subject_of(p, problem->alerts);
    if (where->n == 0)
        return source;
    if (p->kinds & WF_FACT_SUBJECT)
        return "";
    const char *place = scheme ? scheme + strlen("://") : source;
    place = wf_arena_copy(p->a, place, scheme ? strcspn(place, "?#") : strlen(place));
    const char *shown = wf_subject_text(p->a, where, problem->text, WF_SUBJECT_ROOM);
    return strstr(wf_arena_printf(p->a, " %s ", shown), wf_arena_printf(p->a, " %s ", place))
               ? place
               : "";
}

static void add_guidance(struct page *p, const char *link)
{
    const Wf__Delivery d = guided_delivery(p);
    const Wf__Alert *m = d.alert;
    const Wf__Notice *notice = p->d->notice;
    bool request = wf_alert_is_request(m),
         duty = wf_alert_is_incident_duty(m) || wf_alert_question(m);

    for (size_t i = 0; notice && i < notice->n_facts; i++)
        add(p, WF_FACT_RECORD, notice->facts[i]->name, notice->facts[i]->value);
    if ((!request && !duty) || m->for_commander)
        add_address(
            p, WF_FACT_RUNBOOK, "Runbook",
            wf_text_or(wf_page_runbook(p->a, &d, link), p->medium->fixed_lines ? "none" : ""));
    add(p, WF_FACT_CHANGE, "Last deploy", last_change(p->a, d.last_change));
    if (!duty)
        add(p, WF_FACT_SOURCE, request ? "From" : "Source", source_of(p, m));
    add_address(p, WF_FACT_LINK, request || duty ? "Join" : "Link", m->signal->url);
}

static void add_outage(struct page *p)
{
    add(p, WF_FACT_WAITING, "Waiting for you",
        *p->d->waiting ? wf_arena_printf(p->a, "%s.", p->d->waiting) : "");
    add(p, WF_FACT_SITUATION, "", p->d->situation);
}

static void add_page(struct page *p, const char *link)
{
    bool personal = p->d->page->kind == WF__PAGE_KIND__ALERT;
    const char *reason = personal ? p->d->page->text : "";

    p->facts.news_reason = p->medium->fixed_lines || is_reason_news(p);
    add_heading(p);
    if (!p->medium->fixed_lines)
        add_outage(p);
    add_status(p);
    if (p->facts.news_reason)
        add(p, WF_FACT_REASON, "Why you", reason);
    if (personal)
        add_answer(p, link);
    add_guidance(p, link);
    if (!p->facts.news_reason)
        add(p, WF_FACT_REASON, "Why you", reason);
    if (p->medium->fixed_lines)
        add_outage(p);
}

// A reader must not take the end of one alert for the end of all with that problem.
static void add_notice(struct page *p)
{
    unsigned open = p->extent->similar_count;

    add(p, WF_FACT_NEWS, "", p->d->notice->heading);
    add_problem(p, NULL);
    if (open > 0 && p->alert->state == WF__ALERT_STATE__RESOLVED)
        add(p, WF_FACT_EXTENT, "Count",
            wf_arena_printf(p->a, "%s%u more %s open", p->extent->more_similar ? "At least " : "",
                            open, open == 1 ? "is" : "are"));
}

struct wf_facts wf_page_facts(struct wf_arena *a, const Wf__Delivery *d, const char *link,
                              const struct wf_page_medium *medium)
{
    static const Wf__PageExtent unknown = WF__PAGE_EXTENT__INIT;
    struct page p = {a, d, d->alert, d->extent ? d->extent : &unknown, medium, medium->kinds, {0}};
    const Wf__Page *page = d->page;

    if (!d->alert || !d->alert->signal)
        return p.facts;
    if (d->provider && d->provider->summary_only && !medium->on_server)
        p.kinds &= ~(unsigned)(WF_FACT_SUBJECT | WF_FACT_LEAD | WF_FACT_VALUES);
    if (page->kind == WF__PAGE_KIND__ALERT || wf_page_is_card(d) || medium->on_server) {
        bool bundle = page->kind == WF__PAGE_KIND__ALERT && page->alerts > 1;
        p.facts.alerts = (bundle ? page->alerts : 1) + p.extent->grouped;
        p.facts.asks = !bundle && wf_alert_asks(d->alert);
        add_page(&p, link);
    } else if (page->kind == WF__PAGE_KIND__UPDATE && d->notice && *d->notice->heading) {
        p.facts.alerts = 1;
        add_notice(&p);
    }
    return p.facts;
}
