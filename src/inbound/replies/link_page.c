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
#include "proto/names.h"
#include "proto/time.h"
#include "inbound/replies/link_guidance.h"
#include "html/standalone/frame.h"

// Bytes of HTML that each part may take. A page that is too large is written again with a smaller
// share of these, down to SHORTEST.
enum { NAME = 130, LINE = 400, SUMMARY = 1200, ADDRESS = 2600, DETAILS = 2500, LIST = 1200 };
enum { IDS = 3000, SHORTEST = 60, SHARES = 16 };
enum {
    HEADLINE = 70,
    LEAD = 200
}; // a longer summary gets smaller letters; longer details are folded

// What the reader is asked to do. A page with several alerts is always for ALERTS.
enum task {
    ALERTS,  // acknowledge, escalate, resolve
    REQUEST, // accept or decline
    DUTY,    // act on the incident's screen
    WARNING, // acknowledge a problem of Watchfire itself, which has no service
};

struct page {
    struct wf_buf *out;
    const struct wf_link_view *v;
    const struct wf_beside *b;
    const Wf__Page *page;
    const Wf__Alert *alert;
    const Wf__PagedPerson *you; // NULL if the alert does not list the reader
    enum task task;
    bool many;
    bool resolved;
    bool waiting; // for the reader's response
    unsigned share;
    enum wf_runbook_form runbook;
};

Wf__Answer wf_link_page_answer(const char *word)
{
    if (strcmp(word, WF_LINK_NO_ACTION) == 0)
        return WF__ANSWER__RESOLVE;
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

static enum task task_of(const Wf__Delivery *d)
{
    const Wf__Alert *a = d->alert;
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

static size_t room(const struct page *p, size_t bytes)
{
    return MAX(bytes * p->share / SHARES, SHORTEST);
}

static void put(struct page *p, const char *before, const char *text, size_t max, const char *after)
{
    wf_standalone_put(p->out, before, text ? text : "", room(p, max), after);
}

static void put_time(struct page *p, const char *before, const Google__Protobuf__Timestamp *at)
{
    wf_reader_time(p->out, before, &p->v->clock, wf_timestamp_ms(at));
}

static void put_badge(struct page *p, const char *tone, enum wf_icon icon, const char *text)
{
    wf_buf_printf(p->out, "<span class=\"badge %s\">", tone);
    wf_standalone_icon(p->out, icon);
    wf_buf_printf(p->out, "%s</span>", text);
}

// --- the state ---

// When the alert pages again, after a sentence about its acknowledgement.
static void put_reminder(struct page *p)
{
    const Wf__Alert *a = p->alert;
    if (a->ack_hold && a->ack_hold->kind == WF__HOLD_KIND__INCIDENT) {
        put(p, " It does not page again during ", a->ack_hold->name, NAME, ".");
    } else if (a->ack_hold) {
        wf_buf_puts(p->out, " It does not page again during maintenance.");
    } else if (a->ack_ends_at) {
        put_time(p, " If the alert is still open at ", a->ack_ends_at);
        wf_buf_puts(p->out, ", it pages again.");
    }
}

static void put_response(struct page *p)
{
    const Wf__Alert *a = p->alert;
    bool mine = strcmp(p->resolved ? a->resolved_by : a->acknowledged_by, p->page->user) == 0;
    const Google__Protobuf__Timestamp *at = p->resolved      ? a->resolved_at
                                            : mine && p->you ? p->you->answered_at
                                                             : a->acknowledged_at;
    wf_standalone_notice(p->out, "ok", WF_ICON_CHECK);
    if (mine)
        wf_buf_puts(p->out, p->resolved ? "<b>You resolved this" : "<b>You acknowledged");
    else
        put(p, p->resolved ? "<b>Resolved by " : "<b>Acknowledged by ", p->b->responder, NAME, "");
    if (at)
        put_time(p, " at ", at);
    wf_buf_puts(p->out, ".</b>");
    if (!p->resolved)
        put_reminder(p);
    wf_buf_puts(p->out, WF_NOTICE_END);
}

// True if a request for a commander has put the reader in command. The request ends a moment later.
static bool commands(const struct page *p)
{
    const Wf__Incident *inc = p->b->incident;
    bool accepted = p->you && p->you->answer == WF__ANSWER__ACKNOWLEDGE;

    return p->alert->for_commander && (p->resolved || accepted) && inc && !inc->resolved_at &&
           strcmp(inc->commander, p->page->user) == 0;
}

// For everything but ALERTS, each person responds for themselves.
static void put_own_response(struct page *p)
{
    static const char *const ends[] = {[REQUEST] = "This request is closed.",
                                       [DUTY] = "This is settled.",
                                       [WARNING] = "This problem is resolved."};
    Wf__Answer answer = p->you ? p->you->answer : WF__ANSWER__UNSPECIFIED;
    bool declined = answer == WF__ANSWER__ESCALATE;

    if (commands(p)) {
        wf_standalone_notice(p->out, "ok", WF_ICON_CHECK);
        put(p, "<b>You are the commander of ", p->b->incident->id, NAME, ".</b>" WF_NOTICE_END);
        return;
    }
    if (p->resolved) {
        wf_standalone_notice(p->out, "ok", WF_ICON_CHECK);
        wf_buf_printf(p->out, "<b>%s</b> You need not respond." WF_NOTICE_END, ends[p->task]);
        return;
    }
    if (answer == WF__ANSWER__UNSPECIFIED)
        return;
    wf_standalone_notice(p->out, declined ? "" : "ok", declined ? WF_ICON_INFO : WF_ICON_CHECK);
    put_time(p,
             declined                       ? "<b>You declined at "
             : answer == WF__ANSWER__SNOOZE ? "<b>You chose to join later, at "
             : p->task == REQUEST           ? "<b>You accepted at "
                                            : "<b>You acknowledged at ",
             p->you->answered_at);
    wf_buf_printf(p->out, ".</b>%s" WF_NOTICE_END,
                  p->task == DUTY ? " That only stops the paging: continue in the incident." : "");
}

static void put_notices(struct page *p)
{
    if (p->v->notice && *p->v->notice) {
        wf_standalone_notice(p->out, p->v->warning ? "warn" : "you", WF_ICON_INFO);
        wf_standalone_put(p->out, "", p->v->notice, LINE, WF_NOTICE_END);
    }
    if (p->task != ALERTS)
        put_own_response(p);
    else if (p->resolved || p->alert->state == WF__ALERT_STATE__ACKNOWLEDGED)
        put_response(p);
    if (*p->alert->commander_status) {
        wf_standalone_notice(p->out, "you", WF_ICON_INFO);
        put(p, "An incident commander was paged. ", p->alert->commander_status, LINE,
            WF_NOTICE_END);
    }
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
    if (wf_alert_is_request(a) || wf_alert_is_incident_duty(a))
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

static void put_heading(struct page *p)
{
    const Wf__Alert *a = p->alert;
    const char *title = wf_alert_title(a);
    const char *details = wf_alert_details(a);

    wf_buf_puts(p->out, "<div class=\"row\">");
    if (p->task == ALERTS && a->state == WF__ALERT_STATE__SILENCED)
        put_badge(p, "dim", WF_ICON_INFO, "Suppressed");
    else if (p->waiting && (p->task == ALERTS || p->task == WARNING))
        put_badge(p, "solid", WF_ICON_BELL, "Triggered");
    if (*severity_of(a))
        put_badge(p, tone_of(a),
                  p->task == REQUEST || p->task == DUTY ? WF_ICON_BELL : WF_ICON_DIAMOND,
                  severity_of(a));
    if (p->task == ALERTS || p->task == WARNING)
        put(p, "<small class=\"end\">", a->id, NAME, "</small>");
    put(p,
        p->waiting && strlen(title) <= HEADLINE ? "</div>\n<h1 class=\"large\">" : "</div>\n<h1>",
        title, SUMMARY, "</h1>\n");
    if (*details && details_lead(a))
        put(p, "<p class=\"dim\">", details, LINE, "</p>\n");
    if (p->many) {
        wf_buf_printf(p->out, "<p><b>This is the worst of %u alerts", p->page->alerts);
        if (p->page->services > 1)
            wf_buf_printf(p->out, " of %u services", p->page->services);
        wf_buf_printf(p->out, ".</b> %s.</p>\n",
                      p->you && p->you->relieved
                          ? "It was reassigned, so the buttons apply to the others"
                          : "The buttons apply to all of them");
    } else if (p->you && p->you->relieved) {
        wf_buf_puts(p->out, "<p><b>It was reassigned.</b></p>\n");
    }
}

// --- facts ---

static void put_incident(struct page *p)
{
    const Wf__Incident *inc = p->b->incident;
    if (!inc)
        return;
    put(p, "<dt>Incident<dd>", inc->id, NAME, ", ");
    wf_buf_puts(p->out, wf_enum_name(&wf__severity__descriptor, (int)inc->severity));
    put(p, ": ", inc->title, LINE, "");
    if (*inc->commander)
        put(p, "<dt>Commander<dd>", p->b->commander, NAME, "");
}

static void put_role(struct page *p)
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
    if (who->unreachable && !who->answer)
        return "cannot be paged";
    if (who->not_notified && !who->not_notified->notified_before)
        return who->rules_done_at ? "not notified yet" : "not notified";
    return words[wf_alert_is_request(a)][(unsigned)who->answer < 5 ? who->answer : 0];
}

static void put_people(struct page *p)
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
        wf_buf_printf(p->out, "%s</span></p>", answer_of(a, a->people[i]));
    }
    if (more > 0)
        wf_buf_printf(p->out, "<p class=\"dim\">and %zu more</p>", more);
}

// True if somebody has the alert, and now needs to know what to do.
static bool is_working(const struct page *p)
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

static void put_facts(struct page *p)
{
    const Wf__Alert *a = p->alert;
    const Wf__Service *service = p->v->delivery->service;
    const char *source = a->signal->source;

    wf_buf_puts(p->out, "<dl class=\"card body facts\">");
    if (*a->service)
        put(p, "<dt>Service<dd>", wf_text_or(service ? service->display_name : "", a->service),
            NAME, "");
    if (*source && (p->task == REQUEST || !*a->kind_label))
        put(p, p->task == REQUEST ? "<dt>From<dd>" : "<dt>Source<dd>", source, NAME, "");
    put_incident(p);
    wf_reader_time_and_distance(
        p->out, p->task == REQUEST || p->task == DUTY ? "<dt>Sent<dd>" : "<dt>Triggered<dd>",
        &p->v->clock, wf_timestamp_ms(a->triggered_at));
    if (p->task == ALERTS)
        put_role(p);
    if (!is_working(p))
        wf_link_put_last_change(p->out, p->v, room(p, LINE / 2));
    put_people(p);
    if (*a->signal->runbook_text && !has_manual_page(a->signal))
        put(p, "<dt>Runbook<dd>", a->signal->runbook_text, LINE, "");
    wf_buf_puts(p->out, "</dl>\n");
}

static void put_health(struct page *p)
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
static void put_others(struct page *p)
{
    const struct wf_beside *b = p->b;
    size_t end = p->out->len + room(p, LIST);
    size_t i = 0;

    if (b->n_others == 0)
        return;
    wf_buf_puts(p->out, "<section class=\"card body stack tight\"><h2>Also open</h2>");
    for (; i < b->n_others && p->out->len < end; i++) {
        const Wf__Alert *other = b->others[i].alert;
        put(p, "<p><span class=\"dim\">", other->id, NAME, " ");
        put(p, "", b->others[i].service, NAME, "</span> ");
        put(p, "", wf_alert_title(other), NAME,
            is_reassigned(other, p->page->user) ? " <b>(reassigned: left out)</b></p>\n"
                                                : "</p>\n");
    }
    if (b->more || i < b->n_others)
        wf_buf_puts(p->out, "<small>and more in the console</small>");
    wf_buf_puts(p->out, "</section>\n");
}

// The first ones have their summaries, and the rest only their numbers.
static void put_uncovered(struct page *p)
{
    const struct wf_beside *b = p->b;
    size_t end = p->out->len + room(p, LIST);
    size_t i = 0;

    if (b->n_uncovered == 0 && !b->more_uncovered)
        return;
    wf_buf_puts(p->out, "<section class=\"card body stack tight\"><h2>Also triggered for you</h2>");
    for (; i < b->n_uncovered && p->out->len < end; i++) {
        wf_buf_printf(p->out, "<p><span class=\"dim\">ALT-%lld", (long long)b->uncovered[i].number);
        put(p, "</span> ", b->uncovered[i].text, NAME, "</p>\n");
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
static void put_details(struct page *p)
{
    const Wf__Signal *s = p->alert->signal;
    const char *details = details_lead(p->alert) ? "" : wf_alert_details(p->alert);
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
static void put_link(struct page *p, const char *url, size_t max, const char *text)
{
    size_t before = p->out->len;
    wf_buf_puts(p->out, "<a class=\"button compact\" rel=\"noreferrer\" href=\"");
    if (wf_is_web_url(url) && wf_markup_text(p->out, url, room(p, max)))
        wf_buf_printf(p->out, "\">%s</a>\n", text);
    else
        p->out->len = before;
}

// Opens a link to the incident if the reader is needed there, and otherwise to the alerts.
static void open_console_link(struct page *p, const char *classes)
{
    wf_buf_printf(p->out, "<a class=\"button %s\" href=\"", classes);
    wf_markup_text(p->out, p->v->console ? p->v->console : "", LINE);
    if (p->many)
        wf_standalone_put(p->out, "/alerts?assignee=", p->page->user, WF_USER_NAME_MAX, "\">");
    else if (!*p->alert->service && *p->alert->incident_id)
        put(p, "/i/", p->alert->incident_id, NAME, "\">");
    else
        put(p, "/alerts/", p->alert->id, NAME, "\">");
}

// A link gives each answer once.
static bool is_unused(const struct page *p, const char *word)
{
    return (p->page->answers & 1U << wf_link_page_answer(word)) == 0;
}

static void open_button(struct page *p, const char *word, const char *classes)
{
    wf_buf_printf(p->out, "<button form=\"f\" class=\"%s\" name=\"do\" value=\"%s\">", classes,
                  word);
}

static void put_button(struct page *p, const char *word, const char *classes, const char *text)
{
    if (!is_unused(p, word))
        return;
    open_button(p, word, classes);
    wf_buf_printf(p->out, "%s</button>", text);
}

static bool can_respond(const struct page *p)
{
    // The other alerts of a page may be open, whatever became of this one.
    return p->page->kind == WF__PAGE_KIND__ALERT && (!p->resolved || p->many);
}

static void put_actions(struct page *p)
{
    const Wf__Signal *s = p->alert->signal;
    const Wf__Delivery *d = p->v->delivery;
    bool commander = (can_respond(p) || p->page->reminder) && !p->resolved;

    wf_buf_puts(p->out, "<div class=\"actions\">");
    if (has_manual_page(s))
        wf_standalone_put(p->out, "<a class=\"button compact\" href=\"/", s->runbook_text, LINE,
                          "\">Runbook</a>\n");
    else
        put_link(p, wf_text_or(s->runbook_url, d->service ? d->service->runbook_url : ""),
                 2 * ADDRESS, p->b->runbook ? "External runbook" : "Runbook");
    put_link(p, s->url, ADDRESS, *p->alert->service ? "View source" : "Join the call");
    if (commander && d->commander_callable) {
        open_button(p, WF_LINK_COMMANDER, p->page->reminder ? "compact go" : "compact");
        wf_buf_puts(p->out, "Page a commander</button>\n");
    }
    if (p->task != DUTY || !can_respond(p)) {
        open_console_link(p, "compact plain end");
        wf_buf_puts(p->out, "Open in console");
        wf_standalone_icon(p->out, WF_ICON_OUT);
        wf_buf_puts(p->out, "</a>");
    }
    wf_buf_puts(p->out, "</div>\n");
    if (commander && !d->commander_callable && *p->alert->commander_call_id &&
        !*p->alert->commander_status)
        wf_buf_puts(p->out, "<small>An incident commander was paged.</small>\n");
    if (can_respond(p) && p->task == ALERTS && p->alert->state == WF__ALERT_STATE__ACKNOWLEDGED) {
        wf_buf_puts(p->out,
                    "<details><summary class=\"dim link\">Resolve as a false alarm</summary>");
        put_button(p, WF_LINK_NO_ACTION, "compact", "Resolve: no action needed");
        wf_buf_puts(p->out, "</details>\n");
    }
}

// --- the dock ---

// Returns when the reader's offer lapses, or the claim of their role takes effect; or NULL.
static const Google__Protobuf__Timestamp *deadline_of(const struct page *p)
{
    const Wf__Incident *inc = p->b->incident;
    for (size_t i = 0; inc && i < inc->n_roles; i++) {
        const Wf__RoleAssignment *r = inc->roles[i];
        if (p->alert->kind == WF__ALERT_KIND__HANDOFF && r->offer &&
            strcmp(r->offer->to, p->page->user) == 0)
            return r->offer->expires_at;
        if (p->alert->kind == WF__ALERT_KIND__TAKEOVER && r->claim &&
            strcmp(r->holder, p->page->user) == 0)
            return r->claim->valid_at;
    }
    return NULL;
}

// Nobody gets or keeps a role by a link (state/paging/alerts/summons.h), so the main button leads to
// the incident.
static void put_duty_buttons(struct page *p)
{
    Wf__AlertKind kind = p->alert->kind;
    const Google__Protobuf__Timestamp *deadline = deadline_of(p);

    if (deadline) {
        wf_standalone_notice(p->out, "you", WF_ICON_CLOCK);
        wf_reader_time_and_distance(p->out,
                                    kind == WF__ALERT_KIND__HANDOFF ? "The offer expires at "
                                                                    : "The takeover happens at ",
                                    &p->v->clock, wf_timestamp_ms(deadline));
        wf_buf_puts(p->out, WF_NOTICE_END);
    }
    open_console_link(p, "go huge");
    wf_buf_printf(p->out, "%s</a>",
                  kind == WF__ALERT_KIND__HANDOFF          ? "Review handoff"
                  : kind == WF__ALERT_KIND__TAKEOVER       ? "Review takeover"
                  : kind == WF__ALERT_KIND__SITREP_DUE     ? "Post sitrep"
                  : kind == WF__ALERT_KIND__UPDATE_OVERDUE ? "Post status update"
                                                           : "Open incident");
    if (p->waiting)
        put_button(p, "ack", "plain", "Acknowledge, to stop the paging");
}

static void put_escalation(struct page *p)
{
    const struct wf_beside *b = p->b;

    if (b->n_uncovered > 0)
        wf_buf_printf(p->out, "<p class=\"fire\">Not included: %zu%s other alert%s</p>\n",
                      b->n_uncovered, b->more_uncovered ? "+" : "", b->n_uncovered > 1 ? "s" : "");
    if (!p->alert->escalates_at)
        return;
    wf_standalone_notice(p->out, "fire", WF_ICON_CLOCK);
    put(p, b->next ? "Escalates to " : "Escalates", b->next, NAME, "");
    wf_reader_time_and_distance(p->out, " at ", &p->v->clock,
                                wf_timestamp_ms(p->alert->escalates_at));
    if (b->unreachable)
        put(p, ". ", b->unreachable, NAME, " cannot be paged.");
    wf_buf_puts(p->out, WF_NOTICE_END);
}

static void put_escalate(struct page *p, bool plain)
{
    const char *next = p->many ? NULL : p->b->escalates_to;

    if (!is_unused(p, "escalate") || (p->b->cannot_escalate && !p->many))
        return;
    open_button(p, "escalate", plain ? "plain" : "");
    put(p, next ? "Escalate to " : "Escalate", next, NAME, p->many ? " all" : "");
    wf_buf_puts(p->out, plain ? " now</button>" : "</button>");
}

// The next step of a commander who has accepted.
static void put_command_button(struct page *p)
{
    const Wf__Incident *inc = p->b->incident;
    const Wf__RoleOffer *offer = inc ? inc->roles[0]->offer : NULL;
    bool is_next = !inc || (offer && strcmp(offer->to, p->page->user) == 0);

    if (is_next && p->v->no_quorum) {
        open_console_link(p, "go huge");
        wf_buf_printf(p->out,
                      "%s in the console</a><p class=\"dim\">This server has no quorum, so this "
                      "page cannot %s. The console can.</p>",
                      inc ? "Take command" : "Declare",
                      inc ? "give you command" : "declare an incident");
        return;
    }
    if (is_next) {
        open_button(p, WF_LINK_TAKE_COMMAND, "go huge");
        put(p, inc ? "Take command of " : "Declare incident", inc ? inc->id : "", NAME,
            "</button>");
    }
    wf_buf_printf(p->out, "<p class=\"dim\">%s</p>",
                  inc ? "The incident is already declared."
                      : "You become its commander. Declaring notifies stakeholders and chat; for a "
                        "private incident, use the console.");
}

// The last row keeps its height even if it is empty. So no button of the next page stands where
// Acknowledge stood, and a second tap there does nothing.
static void put_buttons(struct page *p)
{
    bool taken = p->alert->state == WF__ALERT_STATE__ACKNOWLEDGED;
    bool accepted = p->you && p->you->answer == WF__ANSWER__ACKNOWLEDGE;
    bool asks = is_unused(p, "ack") && (p->task == ALERTS ? p->waiting || p->many : !accepted);

    if (p->task == ALERTS)
        put_escalation(p);
    if (asks) {
        open_button(p, "ack", "go huge");
        wf_standalone_icon(p->out, WF_ICON_CHECK);
        wf_buf_printf(p->out, "%s</button>\n",
                      p->task == REQUEST ? "Accept"
                      : p->many          ? "Acknowledge all"
                                         : "Acknowledge");
    }
    if (accepted && p->alert->for_commander && *p->alert->requested_by && p->task == REQUEST &&
        !commands(p))
        put_command_button(p);
    if (!asks && p->waiting)
        wf_buf_puts(p->out, "<small>This link has acknowledged once. To do so again, use a newer "
                            "notification or the console.</small>");
    wf_buf_puts(p->out, "<div class=\"row\">");
    if (p->task == REQUEST) {
        put_button(p, "snooze", "", "Join later");
        put_button(p, "escalate", "", "Decline");
    } else if (p->task == ALERTS) {
        put_escalate(p, asks && !taken);
        if (taken && is_unused(p, "resolve")) {
            open_button(p, "resolve", "");
            wf_standalone_icon(p->out, WF_ICON_CHECK);
            wf_buf_puts(p->out, p->many ? "Resolve all</button>" : "Resolve</button>");
        }
    }
    wf_buf_puts(p->out, "</div>");
}

static void put_page(struct page *p)
{
    wf_standalone_begin_link(p->out, wf_alert_title(p->alert),
                             p->v->tapped ? "solo tapped" : "solo", p->b->reader,
                             wf_link_shows_runbook(p->v) && p->runbook != WF_RUNBOOK_LINKED);
    put_notices(p);
    put_heading(p);
    if (is_working(p))
        wf_link_put_changes(p->out, p->v, room(p, LINE / 2));
    else
        put_facts(p);
    wf_link_put_runbook(p->out, p->v, p->runbook);
    if (is_working(p))
        put_facts(p);
    put_health(p);
    put_others(p);
    put_uncovered(p);
    put_details(p);
    put_actions(p);
    wf_buf_puts(p->out, "<form id=\"f\" class=\"dock\" method=\"post\">");
    if (can_respond(p) && p->task == DUTY)
        put_duty_buttons(p);
    else if (can_respond(p))
        put_buttons(p);
    if (commands(p)) {
        open_console_link(p, "go huge");
        wf_buf_puts(p->out, "Open incident</a>");
    }
    wf_buf_puts(p->out, "</form>\n");
    wf_standalone_end(p->out);
}

// A runbook never shortens the alert, and must not delay the Acknowledge button, which comes after it.
static bool fits_with_runbook(struct page *p)
{
    put_page(p);
    return !p->out->failed &&
           p->out->len <= (p->waiting ? WF_LINK_PAGE_MAX : WF_LINK_RUNBOOK_PAGE_MAX);
}

void wf_link_page(struct wf_buf *out, const struct wf_link_view *v)
{
    WF_SCOPED_BUF(html, 8 * (size_t)WF_LINK_PAGE_MAX);
    const Wf__Delivery *d = v->delivery;
    struct page p = {.out = &html,
                     .v = v,
                     .b = v->beside,
                     .page = d->page,
                     .alert = d->alert,
                     .you = person(d->alert, d->page->user),
                     .task = task_of(d),
                     .many = d->page->alerts > 1,
                     .resolved = d->alert->state == WF__ALERT_STATE__RESOLVED,
                     .share = SHARES};

    p.waiting = !p.resolved &&
                (p.task == ALERTS
                     ? d->alert->state != WF__ALERT_STATE__ACKNOWLEDGED || (p.you && p.you->needed)
                     : !p.you || !p.you->answer);
    p.runbook = is_working(&p) ? WF_RUNBOOK_OPEN : WF_RUNBOOK_FOLDED;
    if (!wf_link_shows_runbook(v) || !fits_with_runbook(&p)) {
        p.runbook = WF_RUNBOOK_LINKED;
        p.share++;
        do {
            p.share--;
            wf_buf_reset(&html);
            put_page(&p);
        } while (p.share > 0 && html.len > WF_LINK_PAGE_MAX);
    }
    wf_buf_append(out, html.data, html.len);
    out->failed |= html.failed;
}
