// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/message.h"

#include <string.h>

#include "base/text/words.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/outage_notice.h"
#include "domain/pager/outage_text.h"
#include "domain/wording/describe.h"
#include "domain/pager/alert_status.h"

enum { NOTICE_ROOM = 100 }; // characters for the problem and its subject, which the reader knows

#define DETAILS       (WF_FACT_LEAD | WF_FACT_VALUES | WF_FACTS_OUTAGE)
#define PAGE_THE_TEAM "Not the cause? Page your team"
#define PERSONAL      (WF_FACT_ANSWER | WF_FACT_REASON)

// A lock screen shows about 40 characters of a title.
static const struct wf_page_medium push = {
    WF_FACTS_HEADING | DETAILS | PERSONAL | WF_FACTS_GUIDANCE, .title_room = 40, .problems = 4};
static const struct wf_page_medium direct_message = {
    WF_FACTS_HEADING | DETAILS | PERSONAL | WF_FACTS_GUIDANCE, .problems = 6};
// A card has no link to answer with, since that would act in a person's name.
static const struct wf_page_medium card = {
    WF_FACTS_HEADING | DETAILS | WF_FACT_STATUS | WF_FACTS_GUIDANCE, .problems = 6};
// A script may hand its text to a carrier, so it gets no details.
static const struct wf_page_medium program = {WF_FACTS_HEADING | WF_FACTS_OUTAGE | PERSONAL |
                                                  WF_FACTS_GUIDANCE,
                                              .problems = 6, .fixed_lines = true};

static const struct wf_page_medium *medium_of(const Wf__Delivery *d)
{
    if (wf_page_is_card(d))
        return &card;
    if (wf_medium_of(d->page) == WF_MEDIUM_PROGRAM)
        return &program;
    return wf_channel_of(d->page->channel)->chat_prefix ? &direct_message : &push;
}

bool wf_message_is_page(const Wf__Delivery *d)
{
    return d->page->kind == WF__PAGE_KIND__ALERT && d->alert && d->alert->signal;
}

static bool is_repeat(const Wf__Page *p)
{
    return p->n_attempts > 0 && p->attempts[p->n_attempts - 1]->repeat;
}

const char *wf_message_no_quorum(const Wf__Page *p)
{
    return p->n_attempts > 0 ? p->attempts[p->n_attempts - 1]->no_quorum : "";
}

// --- titles -------------------------------------------------------------------------------------

// An SMS has room for one mark before what is wrong.
const char *wf_message_marked(struct wf_arena *a, const Wf__Page *p, const char *line)
{
    const char *region = wf_message_no_quorum(p);
    bool repeat = is_repeat(p);

    return wf_one_line(
        a, *region ? wf_arena_printf(a, "[no quorum, region %s] %s%s", region, line,
                                     repeat ? " (may be a repeat)" : "")
                   : wf_arena_printf(a, "%s%s", repeat ? "(may be a repeat) " : "", line));
}

const char *wf_message_notice(struct wf_arena *a, const struct wf_facts *facts, size_t room)
{
    const char *news = wf_fact_text(facts, WF_FACT_NEWS);
    const char *extent = wf_fact_text(facts, WF_FACT_EXTENT);
    const char *what = wf_fact_headline(a, wf_fact_find(facts, WF_FACT_PROBLEM), room);
    const char *text = wf_arena_printf(a, "%s%s %s", news, strchr(news, '?') ? "" : ":", what);

    if (!*extent)
        return text;
    return wf_arena_printf(a, "%s%s %s.", text, text[strlen(text) - 1] == '.' ? "" : ".", extent);
}

// Returns "24 alerts, ALT-4 Runtime, critical", which follows the heading.
static const char *context_of(struct wf_arena *a, const struct wf_facts *facts)
{
    const char *context = wf_fact_text(facts, WF_FACT_CONTEXT);
    const char *extent = wf_fact_text(facts, WF_FACT_EXTENT);

    return *extent && wf_fact_find(facts, WF_FACT_PROBLEM)
               ? wf_arena_printf(a, "%s, %s", extent, context)
               : context;
}

// Scripts and webhooks have always got this title, so it has neither a subject nor other problems.
static const char *program_title(struct wf_arena *a, const Wf__Delivery *d)
{
    const Wf__Alert *m = d->alert;
    const char *context = wf_page_alert_context(a, d);
    unsigned n = d->page->alerts;

    if (n > 1 && d->page->services > 1)
        context =
            wf_arena_printf(a, "%u services: %u unacknowledged. %s", d->page->services, n, context);
    else if (n > 1 && (wf_alert_is_request(m) || wf_alert_is_incident_duty(m)))
        context = wf_arena_printf(a, "%u requests to respond. %s", n, context);
    else if (n > 1)
        context = wf_arena_printf(a, "%s: %u unacknowledged. %s, %s", wf_page_service(a, d), n,
                                  m->id, wf_severity_word(m->signal->severity));
    return wf_arena_printf(a, "%s: %s", context, wf_page_summary(m));
}

static const char *card_request_title(struct wf_arena *a, const Wf__Alert *m, const char *heading)
{
    if (!wf_alert_is_request(m))
        return wf_arena_printf(a, "%s: %s", m->kind_label, heading);
    return wf_arena_printf(a, "%s adds responders%s%s: %s", m->signal->source,
                           *m->incident_id ? " to " : "", m->incident_id, heading);
}

static const char *title_of(struct wf_arena *a, const Wf__Delivery *d, const struct wf_facts *facts)
{
    const struct wf_page_medium *medium = medium_of(d);
    const char *heading = wf_facts_heading(a, facts);

    if (medium == &program)
        return wf_message_is_page(d) ? program_title(a, d) : d->page->text;
    if (facts->n == 0)
        return d->page->text;
    if (wf_fact_find(facts, WF_FACT_NEWS))
        return wf_message_notice(a, facts, NOTICE_ROOM);
    if (!facts->asks)
        return wf_arena_printf(a, "%s (%s)", heading, context_of(a, facts));
    return medium == &card ? card_request_title(a, d->alert, heading)
                           : wf_arena_printf(a, "%s: %s", context_of(a, facts), heading);
}

static const char *state_word(const Wf__Delivery *d)
{
    if (d->page->reminder)
        return d->page->call_page ? "You were called" : "Still open";
    if (d->alert->state == WF__ALERT_STATE__RESOLVED)
        return wf_alert_end_word(d->alert);
    return d->alert->state == WF__ALERT_STATE__ACKNOWLEDGED ? wf_alert_status_word(d->alert, true)
                                                            : "Update";
}

struct wf_push_title wf_message_push_title(struct wf_arena *a, const Wf__Delivery *d,
                                           const struct wf_facts *facts)
{
    enum { SENTENCE_MAX = 80 };
    const char *region = wf_message_no_quorum(d->page);
    const char *problem = wf_fact_text(facts, WF_FACT_PROBLEM);
    const char *whole = wf_one_line(a, title_of(a, d, facts));
    struct wf_push_title t = {
        .problem = whole,
        .context = "",
        .marks = wf_arena_printf(
            a, "%s%s", *region ? wf_arena_printf(a, " [no quorum, region %s]", region) : "",
            is_repeat(d->page) ? " (may be a repeat)" : ""),
        .whole = whole};

    if (wf_fact_find(facts, WF_FACT_NEWS)) {
        t.problem = wf_arena_printf(a, "%s: %s", state_word(d), problem);
        t.abridged = true;
    } else if (facts->asks && wf_alert_is_request(d->alert)) {
        t.problem = wf_arena_printf(a, "%s: %s", wf_page_invitation(a, d->alert), problem);
    } else if (facts->n > 0) {
        t.problem = wf_text_or(problem, wf_fact_text(facts, WF_FACT_EXTENT));
        t.context = context_of(a, facts);
    } else if (d->page->kind != WF__PAGE_KIND__CLUSTER && d->notice && *d->notice->subject &&
               strlen(whole) > SENTENCE_MAX) {
        t.problem = wf_one_line(a, wf_arena_cut(a, d->notice->subject, SENTENCE_MAX));
        t.abridged = true;
    }
    return t;
}

// --- lines --------------------------------------------------------------------------------------

static void add(struct wf_arena *a, const char **text, const char *name, const char *value)
{
    if (*value)
        *text = wf_arena_printf(a, "%s%s%s: %s", *text, **text ? "\n" : "", name,
                                wf_one_line(a, value));
}

// Each line becomes an item of a list, so that users' text cannot pass for Watchfire's.
static void add_section(struct wf_arena *a, const char **text, const Wf__NoticeFact *section)
{
    enum { SECTION_MAX = 700 }; // four fit in a push notification
    const char *cut = wf_arena_cut(a, section->value, SECTION_MAX);
    char *rest = wf_arena_printf(a, "%s%s", cut, strlen(section->value) > SECTION_MAX ? "..." : "");
    *text = wf_arena_printf(a, "%s%s%s:", *text, **text ? "\n" : "", wf_one_line(a, section->name));
    for (char *next; (next = strsep(&rest, "\r\n"));)
        if (*next)
            *text = wf_arena_printf(a, "%s\n- %s", *text, wf_one_line(a, next));
}

// A line begins with Watchfire's name for it, or as an item of a list, and never with outsiders' text.
static const char *lines_of(struct wf_arena *a, const struct wf_facts *facts, unsigned without)
{
    const char *text = "";

    for (size_t i = 0; i < facts->n; i++) {
        const struct wf_fact *f = &facts->at[i];
        if (f->kind & without)
            continue;
        if (f->kind == WF_FACT_STATUS && i > 0 && f[-1].kind == WF_FACT_STATUS)
            text = wf_arena_printf(a, "%s · %s: %s", text, f->name, f->text);
        else if (f->kind & (WF_FACT_LISTED | WF_FACT_UNLISTED | WF_FACT_SITUATION))
            text = wf_arena_printf(a, "%s%s%s%s%s", text, *text ? "\n" : "",
                                   f->kind == WF_FACT_LISTED ? "- " : "", f->text,
                                   *f->name ? wf_arena_printf(a, " (%s)", f->name) : "");
        else
            add(a, &text, f->name, f->text);
    }
    return text;
}

// Returns the kinds of facts that the title of the message has.
static unsigned in_title(const Wf__Delivery *d, const struct wf_facts *facts)
{
    const struct wf_page_medium *medium = medium_of(d);
    unsigned kinds = WF_FACT_NEWS | WF_FACT_PROBLEM | WF_FACT_EXTENT | WF_FACT_CONTEXT;
    bool notice = wf_fact_find(facts, WF_FACT_NEWS) != NULL;

    if (medium != &program)
        return medium == &push && !notice ? kinds : kinds | WF_FACT_SUBJECT;
    if (d->page->reminder)
        kinds &= ~(unsigned)WF_FACT_PROBLEM;
    if (notice || facts->alerts > d->page->alerts)
        kinds &= ~(unsigned)WF_FACT_EXTENT;
    return kinds;
}

const char *wf_wording_without(struct wf_arena *a, const struct wf_wording *w, unsigned kinds)
{
    return w->facts.n > 0 ? lines_of(a, &w->facts, w->in_title | kinds) : w->text;
}

const struct wf_fact *wf_wording_link(const struct wf_wording *w, enum wf_fact_kind kind)
{
    const struct wf_fact *f = wf_fact_find(&w->facts, kind);
    return f && *f->url ? f : NULL;
}

unsigned wf_wording_long_links(const struct wf_wording *w)
{
    enum { SHORT_LINK = 80 };
    const struct wf_fact *f = wf_wording_link(w, WF_FACT_LINK);
    bool has_page = *w->link || wf_fact_find(&w->facts, WF_FACT_CONSOLE);

    return f && has_page && !w->facts.asks && strlen(f->url) > SHORT_LINK ? WF_FACT_LINK : 0;
}

// Adds a line of Watchfire's own to the end.
static void add_link(struct wf_arena *a, struct wf_wording *w, const char *name, const char *url)
{
    if (w->facts.n > 0)
        wf_fact_add(a, &w->facts, WF_FACT_CONSOLE, name, url);
    add(a, &w->text, name, url);
}

// --- the whole message --------------------------------------------------------------------------

// Returns the command that pages for the alerts which a post or a notice says are waiting; or "".
static const char *release_command(struct wf_arena *a, const Wf__Delivery *d)
{
    const Wf__Page *p = d->page;
    const char *services = "";

    if (p->post && p->post->cause != 0 && p->facts && d->card && d->card->n_buttons > 0)
        return wf_arena_printf(a, "watchfire alert release --behind %s --team %s", p->facts->id,
                               p->post->team);
    for (size_t i = 0; i < p->n_held_services; i++)
        services = wf_arena_printf(a, "%s%s%s", services, i > 0 ? "," : "", p->held_services[i]);
    return *services && p->facts
               ? wf_arena_printf(a, "watchfire alert release --behind %s --service %s",
                                 p->facts->id, services)
               : "";
}

static void word_notice(struct wf_arena *a, struct wf_wording *w, const Wf__Delivery *d,
                        const char *link)
{
    const char *text = d->page->text;
    const char *body = d->page->kind == WF__PAGE_KIND__REPORT ? strchr(text, '\n') : NULL;

    w->urgent = d->page->kind == WF__PAGE_KIND__TEST || d->page->kind == WF__PAGE_KIND__CLUSTER;
    w->silent = d->page->notice_kind == WF__NOTICE_KIND__ALERTS_HELD ||
                d->page->notice_kind == WF__NOTICE_KIND__PLACE_ALERTS_HELD ||
                d->page->notice_kind == WF__NOTICE_KIND__WAIT_EXTENDED;
    if (d->page->notice_kind == WF__NOTICE_KIND__MAINTENANCE_ENDING && *link) {
        w->link = link;
        add_link(a, w, "Extend it", link);
    }
    if (wf_notice_has_outage_link(d->page) && *link) {
        w->link = link;
        add_link(a, w, d->notice ? wf_text_or(d->notice->button, "Open") : "Open", link);
    }
    if (d->page->reminder) {
        w->link = link;
        add_link(a, w, d->page->call_page ? "Open" : "Page the incident commander",
                 wf_text_or(link, "in the Watchfire console"));
    }
    if (body) {
        w->title = wf_one_line(a, wf_arena_cut(a, text, (size_t)(body - text)));
        w->text = body + 1;
    }
    if (d->page->kind == WF__PAGE_KIND__CLUSTER)
        add(a, &w->text, "Runbook", wf_text_or(wf_page_runbook(a, d, link), "none"));
    for (size_t i = 0; d->notice && i < d->notice->n_sections; i++)
        add_section(a, &w->text, d->notice->sections[i]);
}

static void word_page(struct wf_arena *a, struct wf_wording *w, const Wf__Delivery *d,
                      const char *link)
{
    bool request = wf_alert_is_request(d->alert);

    w->link = link;
    w->urgent = d->alert->urgency != WF__URGENCY__LOW;
    const struct wf_alert_question *question = w->facts.asks ? wf_alert_question(d->alert) : NULL;
    if (question) {
        w->button = question->yes;
        return;
    }
    if (w->facts.asks && !request && wf_medium_of(d->page) == WF_MEDIUM_PERSON)
        w->duty = wf_alert_duty_label(d->alert);
    const char *verb = request ? "Accept" : w->duty ? "Stop paging" : "Acknowledge";
    w->button = wf_arena_printf(a, "%s%s", verb, wf_facts_scope(a, &w->facts));
}

struct wf_wording wf_message_words(struct wf_arena *a, const Wf__Delivery *d, const char *link)
{
    struct wf_wording w = {.link = "", .facts = wf_page_facts(a, d, link, medium_of(d))};
    const char *title = title_of(a, d, &w.facts);

    w.in_title = in_title(d, &w.facts);
    w.text = lines_of(a, &w.facts, w.in_title);
    const Wf__ChatPost *post = d->page->post;
    bool about_symptoms = post && post->cause != 0;
    if (about_symptoms)
        add(a, &w.text, PAGE_THE_TEAM, release_command(a, d));
    if (post && (wf_page_is_card(d) ||
                 (post->action && wf_post_is_editable(post)))) { // an edit is no repeat
        w.repeat = is_repeat(d->page) && !*post->message;
        w.title =
            wf_one_line(a, wf_arena_printf(a, "%s%s", w.repeat ? "(may be a repeat) " : "", title));
        return w;
    }
    w.repeat = is_repeat(d->page);
    w.title = wf_message_marked(a, d->page, title);
    (wf_message_is_page(d) ? word_page : word_notice)(a, &w, d, link);
    return w;
}

// A place hold has no screen of its own, and a post does not name a private or quiet incident.
static struct wf_chat_link link_to_cause(struct wf_arena *a, const Wf__MessageFacts *cause,
                                         const char *console_url)
{
    bool alert = strncmp(cause->id, "ALT-", strlen("ALT-")) == 0;
    const char *id = alert ? cause->id : cause->other_id;

    if (!*id)
        return (struct wf_chat_link){"Open the alerts",
                                     wf_arena_printf(a, "%s/alerts", console_url)};
    return (struct wf_chat_link){
        wf_arena_printf(a, "Open %s", id),
        wf_arena_printf(a, "%s/%s/%s", console_url, alert ? "alerts" : "i", id)};
}

struct wf_chat_link wf_message_chat_link(struct wf_arena *a, const Wf__Delivery *d,
                                         const char *console_url)
{
    const Wf__ChatPost *post = d->page->post;
    const Wf__Alert *m = d->alert;

    if (post && console_url && post->cause != 0 && d->page->facts)
        return link_to_cause(a, d->page->facts, console_url);
    if (!post || !console_url || (!m && post->incident == 0))
        return (struct wf_chat_link){0};
    bool to_incident =
        !m || (*m->incident_id && (wf_alert_is_incident_duty(m) || wf_alert_is_request(m)));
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
    bool needed = wf_message_is_page(d) ? wf_alert_is_incident_duty(d->alert) || !*w->link
                                        : kind == WF__PAGE_KIND__ON_CALL ||
                                              (kind == WF__PAGE_KIND__REMINDER && !*w->link);
    if (needed && console_url && d->notice && *d->notice->path)
        add_link(a, w, d->notice->button, wf_arena_printf(a, "%s%s", console_url, d->notice->path));
    else if (!d->page->post && !*w->link)
        add(a, &w->text, PAGE_THE_TEAM, release_command(a, d));
    struct wf_chat_link link = wf_message_chat_link(a, d, console_url);
    if (link.url && !wf_channel_of(d->page->channel)->chat) // their drivers add it to the card
        add_link(a, w, link.label, link.url);
}
