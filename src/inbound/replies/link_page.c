// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/link_page.h"

#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "base/limits/intake.h"
#include "base/limits/runbooks.h"
#include "base/text/markup.h"
#include "base/text/words.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/match/labels.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/alert_status.h"
#include "proto/time.h"
#include "inbound/replies/link_parts.h"
#include "inbound/replies/link_tasks.h"

Wf__Answer wf_link_page_answer(const char *word)
{
    if (strcmp(word, WF_LINK_NO_ACTION) == 0)
        return WF__ANSWER__RESOLVE;
    if (strcmp(word, WF_LINK_TAKE_BACK) == 0)
        return WF__ANSWER__ACKNOWLEDGE;
    return (Wf__Answer)wf_word_among(word, "ack resolve escalate snooze");
}

static const Wf__PagedPerson *person(const Wf__Alert *a, const char *user)
{
    for (size_t i = 0; i < a->n_people; i++)
        if (strcmp(a->people[i]->user, user) == 0)
            return a->people[i];
    return NULL;
}

static bool is_reassigned(const Wf__Alert *a, const char *from)
{
    const Wf__PagedPerson *p = person(a, from);
    return p && p->relieved;
}

bool wf_link_page_was_given_away(const Wf__Delivery *d)
{
    return d->page->alerts <= 1 && *d->alert->service && !d->alert->resolved_at &&
           is_reassigned(d->alert, d->page->user);
}

static enum task task_of(const Wf__Delivery *d)
{
    const Wf__Alert *a = d->alert;
    if (d->page->alerts <= 1 && wf_alert_question(a))
        return QUESTION;
    if (*a->service || d->page->alerts > 1)
        return ALERTS;
    if (wf_alert_is_incident_duty(a))
        return DUTY;
    return a->kind == WF__ALERT_KIND__SELF_MONITORING || a->kind == WF__ALERT_KIND__REGION_LOST
               ? WARNING
               : REQUEST;
}

bool wf_link_page_confirms(const Wf__Delivery *d, Wf__Answer answer)
{
    const Wf__PagedPerson *you = person(d->alert, d->page->user);
    if (d->page->alerts > 1 || !you || you->answer != answer)
        return false;
    return task_of(d) != ALERTS ||
           (answer != WF__ANSWER__ESCALATE && d->alert->state != WF__ALERT_STATE__TRIGGERED);
}

// --- pieces ---

static void put_badge(struct link_page *p, const char *tone, enum wf_icon icon, const char *text)
{
    wf_buf_printf(p->out, "<span class=\"badge %s\">", tone);
    wf_standalone_icon(p->out, icon);
    wf_buf_printf(p->out, "%s</span>", text);
}

static const char *severity_of(const Wf__Alert *a)
{
    static const char *const words[] = {"", "Critical", "Error", "Warning", "Info"};
    unsigned severity = (unsigned)a->signal->severity;
    return *a->kind_label ? a->kind_label : words[severity < G_N_ELEMENTS(words) ? severity : 0];
}

static const char *tone_of(const Wf__Alert *a)
{
    if (wf_alert_is_deadline(a))
        return "warn";
    if (wf_alert_is_request(a) || wf_alert_is_incident_duty(a) || wf_alert_question(a))
        return "you";
    if (a->kind == WF__ALERT_KIND__REGION_LOST)
        return "fire";
    return a->signal->severity == WF__ALERT_SEVERITY__INFO      ? "dim"
           : a->signal->severity == WF__ALERT_SEVERITY__WARNING ? "warn"
                                                                : "fire";
}

// True if the details are short enough to stand below the heading.
static bool details_lead(const Wf__Alert *a)
{
    const char *details = wf_alert_details(a);
    return strlen(details) <= LEAD && !strchr(details, '\n');
}

static void put_what_is_broken(struct link_page *p)
{
    const char *details = wf_alert_details(p->alert);
    bool whole = *details && details_lead(p->alert);
    size_t end = p->out->len + room(p, 2 * (size_t)LIST);
    bool listed = wf_fact_find(&p->facts, WF_FACT_LISTED) != NULL, cut = false;

    for (size_t i = 0; i < p->facts.n; i++) {
        const struct wf_fact *f = &p->facts.at[i];
        if (f->kind == WF_FACT_LISTED && p->out->len >= end) {
            cut = true;
        } else if (f->kind == WF_FACT_LISTED) {
            put(p, "<p data-technical><b>", f->text, LINE, "</b> <span class=\"dim\">");
            put(p, "", f->name, NAME, "</span></p>\n");
        } else if (f->kind == WF_FACT_SUBJECT) {
            put(p, "<p data-technical><b>", f->text, LINE, "</b></p>\n");
        } else if ((f->kind == WF_FACT_LEAD && !whole) || f->kind == WF_FACT_VALUES) {
            put(p, "<p class=\"dim\" data-technical>", f->text, LINE, "</p>\n");
        }
    }
    if (whole && !listed)
        put(p, "<p class=\"dim\">", details, LINE, "</p>\n");
    if (cut || wf_fact_find(&p->facts, WF_FACT_UNLISTED))
        wf_buf_puts(p->out, "<p class=\"dim\">The console has more problems.</p>\n");
}

// The buttons leave out an alert that the reader has given to somebody else.
static void put_reassigned(struct link_page *p)
{
    const Wf__PageExtent *e = p->v->delivery->extent;

    for (size_t i = 0; e && i < e->n_problems; i++)
        for (size_t k = 0; k < e->problems[i]->n_examples; k++) {
            const Wf__Alert *other = e->problems[i]->examples[k];
            if (strcmp(other->id, p->alert->id) != 0 && is_reassigned(other, p->page->user))
                put(p, "<p>", other->id, NAME, " <b>(reassigned: left out)</b></p>\n");
        }
}

static void put_heading(struct link_page *p)
{
    const Wf__Alert *a = p->alert;
    const char *title = p->heading;
    enum wf_alert_status status = wf_alert_status(a);

    wf_buf_puts(p->out, "<div class=\"row\">");
    if (p->task == ALERTS && (status == WF_ALERT_WAITING || status == WF_ALERT_SILENCED))
        put_badge(p, "dim", WF_ICON_INFO, wf_alert_status_word(a, true));
    else if (p->waiting && (p->task == ALERTS || p->task == WARNING))
        put_badge(p, "solid", WF_ICON_BELL, "Triggered");
    if (*severity_of(a))
        put_badge(p, tone_of(a),
                  p->task == ALERTS || p->task == WARNING ? WF_ICON_DIAMOND : WF_ICON_BELL,
                  severity_of(a));
    if ((p->task == ALERTS || p->task == WARNING) && !wf_fact_find(&p->facts, WF_FACT_LISTED))
        put(p, "<small class=\"end\">", a->id, NAME, "</small>");
    put(p,
        p->waiting && strlen(title) <= HEADLINE ? "</div>\n<h1 class=\"large\">" : "</div>\n<h1>",
        title, SUMMARY, "</h1>\n");
    put_what_is_broken(p);
    if (p->facts.alerts > 1) {
        wf_buf_printf(p->out, "<p><b>This %s %u alerts",
                      wf_fact_find(&p->facts, WF_FACT_LISTED) ? "page is about" : "is the worst of",
                      p->facts.alerts);
        if (p->page->services > 1)
            wf_buf_printf(p->out, " of %u services", p->page->services);
        wf_buf_printf(p->out, ".</b> %s.</p>\n",
                      p->you && p->you->relieved
                          ? "It was reassigned, so the buttons apply to the others"
                          : "The buttons apply to all of them");
        put_reassigned(p);
    } else if (p->you && p->you->relieved && !*a->service) {
        wf_buf_puts(p->out, "<p><b>A teammate has accepted, so you can stand down.</b></p>\n");
    }
    wf_link_put_handover(p);
}

// --- facts ---

static void put_role(struct link_page *p)
{
    if (p->b->pager) {
        put(p, "<dt>Your role<dd>On call, ", p->b->pager, NAME, "");
        if (p->b->pager_until != 0)
            wf_reader_time(p->out, ", until ", &p->v->clock, p->b->pager_until);
    } else if (p->page->kind == WF__PAGE_KIND__ALERT && *p->page->text) {
        put(p, "<dt>Paged as<dd>", p->page->text, LINE, "");
    }
}

static const char *answer_of(const Wf__Alert *a, const Wf__PagedPerson *who)
{
    static const char *const words[2][5] = {
        {"no response", "acknowledged", "resolved", "escalated", "snoozed"},
        {"no response", "accepted", "closed the request", "declined", "joins later"}};
    if (who->relieved && !*a->service)
        return "stood down";
    if (who->unreachable && !who->answer)
        return "cannot be paged";
    if (who->not_notified && !who->not_notified->notified_before)
        return who->rules_done_at ? "not notified yet" : "not notified";
    return words[wf_alert_is_request(a)][(unsigned)who->answer < 5 ? who->answer : 0];
}

static void put_people(struct link_page *p)
{
    const Wf__Alert *a = p->alert;
    size_t end = p->out->len + room(p, LIST);
    size_t more = 0;

    if (a->n_people > (p->you ? 1U : 0U))
        wf_buf_puts(p->out, "<dt>Also paged<dd>");
    for (size_t i = 0; i < a->n_people; i++) {
        if (a->people[i] == p->you)
            continue;
        if (p->out->len >= end || i >= WF_PAGED_MAX) {
            more++;
            continue;
        }
        put(p, "<p>", p->b->people[i], NAME, " <span class=\"dim\">");
        const char *handover = wf_link_handover_of(p, a->people[i]);
        wf_buf_printf(p->out, "%s</span></p>", handover ? handover : answer_of(a, a->people[i]));
    }
    if (more > 0)
        wf_buf_printf(p->out, "<p class=\"dim\">and %zu more</p>", more);
}

// True if somebody has the alert, and now needs to know what to do.
static bool is_working(const struct link_page *p)
{
    return !p->waiting && !p->resolved;
}

// Self-monitoring names a page of the manual, which each node serves.
static bool has_manual_page(const Wf__Signal *s)
{
    return g_regex_match_simple("^docs/[a-z]{1,20}/[a-zA-Z-]{1,100}\\.md$", s->runbook_text, 0,
                                0) &&
           (g_str_has_prefix(s->runbook_text, "docs/runbooks/") ||
            g_str_has_prefix(s->key, "problem/"));
}

static void put_facts(struct link_page *p)
{
    const Wf__Alert *a = p->alert;
    const Wf__Service *service = p->v->delivery->service;
    const char *source = a->signal->source;

    wf_buf_puts(p->out, "<dl class=\"card body facts\">");
    if (*a->service)
        put(p, "<dt>Service<dd>", wf_text_or(service ? service->display_name : "", a->service),
            NAME, "");
    if (p->v->briefing.routed_from)
        put(p, "<dt>Routed from<dd>", p->v->briefing.routed_from, NAME, "");
    if (*source && (p->task == REQUEST || !*a->kind_label))
        put(p, p->task == REQUEST ? "<dt>From<dd>" : "<dt>Source<dd>", source, NAME, "");
    wf_link_put_incident(p->out, p->v, room(p, LINE));
    wf_reader_time_and_distance(
        p->out, p->task == ALERTS || p->task == WARNING ? "<dt>Triggered<dd>" : "<dt>Sent<dd>",
        &p->v->clock, wf_timestamp_ms(a->triggered_at));
    if (p->task == ALERTS)
        put_role(p);
    if (!is_working(p))
        wf_link_put_last_change(p->out, p->v, room(p, LINE / 2));
    put_people(p);
    if (*a->signal->runbook_text && p->v->briefing.personal && !has_manual_page(a->signal))
        put(p, "<dt>Runbook<dd>", a->signal->runbook_text, LINE, "");
    wf_buf_puts(p->out, "</dl>\n");
}

static void put_health(struct link_page *p)
{
    enum { WORD = 40 };
    static const char *const levels[][2] = {[WF__VITAL_LEVEL__GOOD] = {"ok", "good"},
                                            [WF__VITAL_LEVEL__WARNING] = {"warn", "warning"},
                                            [WF__VITAL_LEVEL__BAD] = {"fire", "bad"},
                                            [WF__VITAL_LEVEL__UNKNOWN] = {"dim", "unknown"}};
    size_t end = p->out->len + room(p, LIST);

    if (p->b->n_health == 0)
        return;
    wf_buf_puts(p->out, "<dl class=\"card body facts\">");
    for (size_t i = 0; i < p->b->n_health && p->out->len < end; i++) {
        const Wf__VitalReading *r = p->b->health[i];
        wf_standalone_put(p->out, "<dt>", r->display_name, WORD, "");
        wf_buf_printf(p->out, "<dd class=\"%s\">", levels[r->level][0]);
        if (r->level != WF__VITAL_LEVEL__UNKNOWN) {
            wf_standalone_put(p->out, "", r->value, WORD, *r->unit ? " " : "");
            wf_standalone_put(p->out, "", r->unit, WORD, ", ");
        }
        wf_buf_puts(p->out, levels[r->level][1]);
    }
    wf_buf_puts(p->out, "</dl>\n");
}

// --- other alerts ---

// Nobody should answer for alerts that they have not seen.
// The first ones have their summaries, and the rest only their numbers.
static void put_uncovered(struct link_page *p)
{
    const struct wf_beside *b = p->b;
    size_t end = p->out->len + room(p, LIST);
    size_t i = 0;

    if (b->n_uncovered == 0 && !b->more_uncovered)
        return;
    wf_buf_puts(p->out, "<section class=\"card body stack tight\"><h2>Also triggered for you</h2>");
    for (; i < b->n_uncovered && p->out->len < end; i++) {
        wf_buf_puts(p->out, "<p>");
        if (!b->uncovered[i].asks)
            wf_buf_printf(p->out, "<span class=\"dim\">ALT-%lld</span> ",
                          (long long)b->uncovered[i].number);
        put(p, "", b->uncovered[i].text, NAME, "</p>\n");
    }
    wf_buf_puts(p->out, "<small>");
    for (end = p->out->len + room(p, IDS); i < b->n_uncovered && p->out->len < end; i++)
        wf_buf_printf(p->out, "ALT-%lld ", (long long)b->uncovered[i].number);
    if (b->more_uncovered || i < b->n_uncovered)
        wf_buf_puts(p->out, "(list cut short) ");
    wf_buf_puts(p->out, "Acknowledge these from their own notifications, or in the console."
                        "</small></section>\n");
}

// Labels are what monitoring sent, so they may have IDs.
static void put_details(struct link_page *p)
{
    const Wf__Signal *s = p->alert->signal;
    bool above = details_lead(p->alert) && !wf_fact_find(&p->facts, WF_FACT_LISTED);
    const char *details = above ? "" : wf_alert_details(p->alert);
    size_t i = 0;

    if (!*details && s->n_labels == 0)
        return;
    put(p,
        "<details class=\"card\"><summary class=\"body link\">Details</summary><pre "
        "data-technical>",
        details, DETAILS, *details && s->n_labels > 0 ? "\n\n" : "");
    for (size_t end = p->out->len + room(p, LIST); i < s->n_labels && p->out->len < end; i++) {
        const Wf__Label *l = s->labels[i];
        size_t first = wf_label_first_shown(l);
        put(p, "", l->name, NAME, ": ");
        for (size_t k = first; k <= l->n_more_values && (k == first || p->out->len < end); k++)
            put(p, k > first ? ", " : "", wf_label_value(l, k), LINE, "");
        wf_buf_puts(p->out, "\n");
    }
    wf_buf_printf(p->out, "%s</pre></details>\n", i < s->n_labels ? "…" : "");
}

// --- links and buttons ---

// Leaves out an address that is none, or too long: a part of it would lead elsewhere.
static void put_link(struct link_page *p, const char *url, size_t max, const char *text)
{
    size_t before = p->out->len;
    wf_buf_puts(p->out, "<a class=\"button compact\" rel=\"noreferrer\" href=\"");
    if (wf_is_web_url(url) && wf_markup_text(p->out, url, room(p, max)))
        wf_buf_printf(p->out, "\">%s</a>\n", text);
    else
        p->out->len = before;
}

static void put_actions(struct link_page *p)
{
    const Wf__Signal *s = p->alert->signal;
    const Wf__Delivery *d = p->v->delivery;
    bool commander = (can_respond(p) || p->page->reminder) && !p->resolved;

    wf_buf_puts(p->out, "<div class=\"actions\">");
    if (has_manual_page(s))
        wf_standalone_put(p->out, "<a class=\"button compact\" href=\"/", s->runbook_text, LINE,
                          "\">Runbook</a>\n");
    else
        put_link(p, wf_fact_text(&p->facts, WF_FACT_RUNBOOK), 2 * ADDRESS,
                 p->b->runbook ? "External runbook" : "Runbook");
    if (*p->alert->service)
        put_link(p, wf_fact_text(&p->facts, WF_FACT_LINK), ADDRESS, "View source");
    else if (!wf_link_docks_call(p) &&
             !(p->v->briefing.incident && p->v->briefing.incident->resolved_at))
        put_link(p, p->v->briefing.call_url ? p->v->briefing.call_url : s->url, ADDRESS,
                 "Join the call");
    wf_link_put_commands(p);
    wf_link_put_other_buttons(p);
    wf_buf_puts(p->out, "</div>\n");
    if (commander && (!d->commander_callable || p->page->paged_commander) &&
        *p->alert->commander_call_id && !*p->alert->commander_status)
        wf_buf_puts(p->out, "<small>An incident commander was paged.</small>\n");
    if (can_respond(p) && p->task == ALERTS && p->alert->state == WF__ALERT_STATE__ACKNOWLEDGED &&
        !wf_link_reader_handed_over(p)) {
        wf_buf_puts(p->out,
                    "<details><summary class=\"dim link\">Resolve: no action was needed</summary>");
        g_autofree char *label =
            g_strconcat("Resolve: no action needed", *p->all ? " for" : "", p->all, NULL);
        wf_link_put_button(p, WF_LINK_NO_ACTION, "compact", label);
        wf_buf_puts(p->out, "</details>\n");
    }
}

static void put_page(struct link_page *p)
{
    bool prose = (wf_link_shows_runbook(p->v) && p->runbook != WF_RUNBOOK_LINKED) ||
                 (wf_link_has_briefing(p->v) && p->briefing == WF_BRIEFING_WHOLE);

    p->has_banner = false;
    wf_standalone_begin_link(p->out, p->heading, p->v->tapped ? "solo tapped" : "solo",
                             p->b->reader, prose);
    wf_link_put_status(p);
    put_heading(p);
    if (p->v->draft) // it was refused, so it must be in view
        wf_link_put_note_form(p);
    wf_link_put_own_notes(p->out, p->v, p->briefing);
    wf_link_put_outage_head(p);
    if (p->task != ALERTS || !p->waiting)
        wf_link_put_command(p);
    wf_link_put_tasks(p->out, p->v, room(p, LINE));
    if (p->task != ALERTS)
        wf_link_put_sitrep(p->out, p->v, p->briefing);
    if (is_working(p))
        wf_link_put_changes(p->out, p->v, room(p, LINE / 2));
    else
        put_facts(p);
    wf_link_put_earlier_notes(p->out, p->v, p->briefing);
    wf_link_put_runbook(p->out, p->v, p->runbook);
    if (p->task == ALERTS)
        wf_link_put_sitrep(p->out, p->v, p->briefing);
    if (is_working(p))
        put_facts(p);
    if (p->task == ALERTS && p->waiting)
        wf_link_put_command(p);
    wf_link_put_outage_foot(p);
    put_health(p);
    put_uncovered(p);
    put_details(p);
    if (!p->v->draft)
        wf_link_put_note_form(p);
    wf_link_put_snooze_form(p);
    put_actions(p);
    wf_link_put_dock(p);
    wf_standalone_end(p->out);
}

// A runbook, a sitrep or a note never shortens the alert, and must not delay the Acknowledge button, which
// comes after it.
static bool fits(struct link_page *p, enum wf_runbook_form runbook, enum wf_briefing_form briefing)
{
    bool has_text = (wf_link_shows_runbook(p->v) && runbook != WF_RUNBOOK_LINKED) ||
                    (wf_link_has_briefing(p->v) && briefing != WF_BRIEFING_LINKED);

    p->runbook = runbook;
    p->briefing = briefing;
    wf_buf_reset(p->out);
    put_page(p);
    return !p->out->failed &&
           p->out->len <= (has_text && !p->waiting ? WF_LINK_RUNBOOK_PAGE_MAX : WF_LINK_PAGE_MAX) +
                              (p->v->draft ? strlen(p->v->draft) : 0);
}

// Gives up the least useful part first. A runbook and a sitrep each have a page of their own.
static void put_page_that_fits(struct link_page *p)
{
    enum wf_runbook_form runbook = is_working(p) ? WF_RUNBOOK_OPEN : WF_RUNBOOK_FOLDED;
    bool has_runbook = wf_link_shows_runbook(p->v);
    bool has_briefing = wf_link_has_briefing(p->v);

    if (has_runbook && (fits(p, runbook, WF_BRIEFING_WHOLE) ||
                        (has_briefing && fits(p, runbook, WF_BRIEFING_CUT))))
        return;
    if (has_briefing && (fits(p, WF_RUNBOOK_LINKED, WF_BRIEFING_WHOLE) ||
                         fits(p, WF_RUNBOOK_LINKED, WF_BRIEFING_CUT)))
        return;
    while (!fits(p, WF_RUNBOOK_LINKED, WF_BRIEFING_LINKED) && p->share > 0)
        p->share--;
}

// The pages of a link. All but the first have one list.
enum page_kind { WHOLE_ALERT, ONLY_OUTAGE, ONLY_CAUSE, ONLY_FORM };

static void put_list_page(struct link_page *p, enum page_kind kind)
{
    wf_standalone_begin_link(p->out, p->heading, p->v->tapped ? "solo tapped" : "solo",
                             p->b->reader, false);
    put(p,
        "<div class=\"row\"><a class=\"button compact\" href=\"?\">Back</a><small class=\"end\">",
        p->alert->id, NAME, "</small></div>\n");
    if (kind == ONLY_CAUSE) {
        wf_link_put_cause_form(p);
    } else if (kind == ONLY_FORM) {
        wf_link_put_command_form(p);
    } else {
        wf_buf_puts(p->out, "<h1>The outage</h1>\n");
        wf_link_put_whole_outage(p);
        wf_buf_puts(p->out, "<div class=\"dock idle\"></div>"); // the bottom margin
    }
    wf_standalone_end(p->out);
}

// No row is left out, so a very long list only gets shorter texts.
static void put_list_page_that_fits(struct link_page *p, enum page_kind kind)
{
    for (;; p->share /= 2) {
        wf_buf_reset(p->out);
        put_list_page(p, kind);
        if (p->out->len <= WF_LINK_RUNBOOK_PAGE_MAX || p->share <= SHARES / 2)
            return;
    }
}

static void write_page(struct wf_buf *out, const struct wf_link_view *v, enum page_kind kind)
{
    static const struct wf_page_medium medium = {WF_FACTS_HEADING | WF_FACT_LEAD | WF_FACT_VALUES |
                                                     WF_FACT_RUNBOOK | WF_FACT_LINK,
                                                 .problems = 9, .on_server = true};
    struct wf_arena arena;
    WF_SCOPED_BUF(html, 8 * (size_t)WF_LINK_PAGE_MAX);
    const Wf__Delivery *d = v->delivery;
    struct link_page p = {.out = &html,
                          .arena = &arena,
                          .v = v,
                          .b = v->beside,
                          .page = d->page,
                          .alert = d->alert,
                          .you = person(d->alert, d->page->user),
                          .task = task_of(d),
                          .many = d->page->alerts > 1,
                          .resolved = d->alert->state == WF__ALERT_STATE__RESOLVED,
                          .share = SHARES};

    if (!wf_arena_try_sure(&arena)) {
        out->failed = true;
        return;
    }
    p.facts = wf_page_facts(&arena, d, "", &medium);
    p.heading = p.task == ALERTS ? wf_text_or(wf_fact_text(&p.facts, WF_FACT_PROBLEM),
                                              wf_fact_text(&p.facts, WF_FACT_EXTENT))
                                 : wf_alert_title(d->alert);
    p.all = wf_facts_scope(&arena, &p.facts);
    p.waiting = !p.resolved &&
                (p.task == ALERTS
                     ? d->alert->state != WF__ALERT_STATE__ACKNOWLEDGED || (p.you && p.you->needed)
                     : !p.you || !p.you->answer);
    if (kind == ONLY_CAUSE  ? wf_link_asks_for_cause(&p)
        : kind == ONLY_FORM ? wf_link_may_pass_on(&p)
                            : kind == ONLY_OUTAGE && wf_link_has_outage(&p))
        put_list_page_that_fits(&p, kind);
    else
        put_page_that_fits(&p);
    wf_arena_free(&arena);
    wf_buf_append(out, html.data, html.len);
    out->failed |= html.failed;
}

void wf_link_page(struct wf_buf *out, const struct wf_link_view *v)
{
    write_page(out, v, WHOLE_ALERT);
}

void wf_link_outage_page(struct wf_buf *out, const struct wf_link_view *v)
{
    write_page(out, v, ONLY_OUTAGE);
}

void wf_link_cause_page(struct wf_buf *out, const struct wf_link_view *v)
{
    write_page(out, v, ONLY_CAUSE);
}

void wf_link_form_page(struct wf_buf *out, const struct wf_link_view *v)
{
    write_page(out, v, ONLY_FORM);
}
