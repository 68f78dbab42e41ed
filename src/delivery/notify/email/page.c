// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/email/page.h"

#include <glib.h>
#include <string.h>

#include "base/text/words.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/delivery/outage_notice.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/outage_text.h"
#include "domain/pager/alert_status.h"

#define DRILL_MARK "[DRILL] "

static const char *console_link(const struct wf_letter *l, const char *path)
{
    return l->console_url && *path ? wf_arena_printf(l->arena, "%s%s", l->console_url, path) : "";
}

static const struct wf_page_medium medium = {(WF_FACTS_HEADING | WF_FACTS_OUTAGE | WF_FACT_VALUES |
                                              WF_FACT_RECORD | WF_FACTS_GUIDANCE | WF_FACT_REASON),
                                             .problems = WF_EMAIL_ITEMS - 1};

// Watchfire's own runbooks are served wherever a link leads.
static const char *link_base(const struct wf_letter *l)
{
    const char *base = l->public_url ? l->public_url : l->console_url;
    return base ? wf_arena_printf(l->arena, "%s/a/", base) : "";
}

static const char *severity(struct wf_arena *a, const Wf__Alert *m)
{
    char *word = wf_arena_text(a, wf_severity_word(m->signal->severity));
    *word = g_ascii_toupper(*word);
    return word;
}

static enum wf_email_tone tone(const Wf__Alert *m)
{
    if (m->state == WF__ALERT_STATE__RESOLVED)
        return wf_alert_end_is_in_doubt(m) ? WF_TONE_WARNING : WF_TONE_GOOD;
    if (wf_alert_is_deadline(m))
        return WF_TONE_WARNING;
    if (wf_alert_asks(m))
        return WF_TONE_INFO;
    return m->state == WF__ALERT_STATE__ACKNOWLEDGED || m->urgency == WF__URGENCY__LOW
               ? WF_TONE_WARNING
               : WF_TONE_URGENT;
}

static const char *alert_subject(const struct wf_letter *l, const char *title)
{
    const Wf__Page *p = l->delivery->page;
    const Wf__Alert *m = l->delivery->alert;
    struct wf_arena *a = l->arena;
    const char *mark = m->drill && g_str_has_prefix(title, DRILL_MARK) ? DRILL_MARK : "";
    const char *label = *m->kind_label ? m->kind_label : severity(a, m);

    title += strlen(mark);
    if (p->kind == WF__PAGE_KIND__UPDATE && p->alerts > 1)
        return wf_arena_printf(a, "%u alerts were acknowledged or %s", p->alerts,
                               wf_alert_end_is_in_doubt(l->delivery->alert) ? "have ended"
                                                                            : "resolved");
    if (p->call_page)
        return wf_arena_printf(a, "%sYou were called: %s", mark, title);
    if (p->reminder)
        return wf_arena_printf(a, "%s is still open. Page the commander?", m->id);
    if (p->kind == WF__PAGE_KIND__UPDATE)
        label = m->state == WF__ALERT_STATE__TRIGGERED ? "Update" : wf_alert_status_word(m, true);
    else if (p->alerts > 1)
        label = wf_arena_printf(a, "%u alerts", p->alerts);
    else if (wf_alert_is_deadline(m) || m->kind == WF__ALERT_KIND__REGION_LOST)
        return wf_arena_printf(a, "%s%s", mark, title);
    else if (m->kind == WF__ALERT_KIND__RESPONDER_REQUEST)
        label = *m->incident_id ? wf_arena_printf(a, "Please join %s", m->incident_id)
                                : "Please respond";
    else if (wf_alert_is_incident_duty(m) && m->kind != WF__ALERT_KIND__COMMAND_CHANGE)
        return wf_arena_printf(a, "%s%s: %s %s", mark, label,
                               m->kind == WF__ALERT_KIND__HANDOFF    ? "you are needed in"
                               : m->kind == WF__ALERT_KIND__TAKEOVER ? "your role in"
                                                                     : "you are the commander of",
                               m->incident_id);
    return wf_arena_printf(a, "%s%s: %s", mark, label, title);
}

// The page's own link needs no login. Acknowledging an incident's duty only stops the paging.
static void choose_buttons(const struct wf_letter *l, struct wf_email *e)
{
    const Wf__Alert *m = l->delivery->alert;
    const char *link = l->words.link;
    bool several = l->delivery->page->alerts > 1;
    const char *all = wf_facts_scope(l->arena, &l->words.facts);

    e->button_first = true;
    if (!*link) {
        e->note = wf_email_has(e->button.url) ? NULL : "Respond in the Watchfire console.";
    } else if (l->delivery->page->call_page) {
        e->button =
            (struct wf_email_link){*m->service ? "Open the alert" : "Open the request", link};
        e->note = "No login needed.";
    } else if (wf_alert_is_offer(m) && !several) {
        e->button = (struct wf_email_link){wf_alert_duty_label(m), link};
        e->note = "You accept or decline on the next page.";
    } else if (wf_alert_is_incident_duty(m) && !several && wf_email_has(e->button.url)) {
        e->other = (struct wf_email_link){"Only stop the paging", link};
    } else if (wf_alert_question(m) && !several) {
        e->button =
            (struct wf_email_link){wf_alert_question(m)->no ? "Answer" : l->words.button, link};
        e->note = "You confirm on the next page. No login needed.";
    } else {
        e->button = (struct wf_email_link){
            l->delivery->page->reminder
                ? "Page the incident commander"
                : wf_arena_printf(l->arena, "%s%s",
                                  wf_alert_is_request(m) ? "Accept or decline" : "Acknowledge",
                                  all),
            link};
        e->note = "You confirm on the next page. No login needed.";
    }
}

static void add_facts(const struct wf_letter *l, const struct wf_facts *facts, struct wf_email *e)
{
    size_t items = 0;

    for (size_t i = 0; i < facts->n; i++) {
        const struct wf_fact *f = &facts->at[i];
        if (f->kind & (WF_FACT_LISTED | WF_FACT_UNLISTED))
            e->items[items++] = (struct wf_email_item){
                .title = f->text,
                .text = *f->name ? wf_arena_printf(l->arena, "(%s)", f->name) : ""};
        else if (f->kind & (WF_FACT_VALUES | WF_FACT_RECORD | WF_FACTS_GUIDANCE))
            wf_email_fact(e, f->name, f->text);
        else if (f->kind == WF_FACT_REASON)
            e->why = wf_arena_printf(l->arena, "%s: %s.", f->name, f->text);
    }
}

static void add_page(const struct wf_letter *l, const struct wf_facts *facts, struct wf_email *e)
{
    const Wf__Alert *m = l->delivery->alert;
    bool listed = wf_fact_find(facts, WF_FACT_LISTED) != NULL;

    for (size_t i = facts->n; i-- > 0;) {
        const struct wf_fact *f = &facts->at[i];
        if (f->kind & WF_FACTS_OUTAGE)
            e->lead = wf_arena_printf(l->arena, "%s%s%s%s%s", f->name, *f->name ? ": " : "",
                                      f->text, *e->lead ? " " : "", e->lead);
    }
    if (facts->alerts > 1 && !listed)
        e->lead = wf_arena_printf(l->arena, "This is about %s. %s",
                                  wf_fact_text(facts, WF_FACT_EXTENT), e->lead);
    if (wf_alert_asks(m)) {
        e->badges[0] = m->kind_label;
        e->badges[1] = NULL;
        e->sender = wf_alert_is_from_watchfire(m) ? NULL : m->signal->source;
    }
    e->why = NULL;
    add_facts(l, facts, e);
    e->sections[0] = (struct wf_email_section){
        facts->alerts > 1 && !wf_alert_asks(m) ? wf_arena_printf(l->arena, "Details of %s", m->id)
                                               : "Details",
        wf_alert_details(m), WF_EMAIL_QUOTED};
    choose_buttons(l, e);
}

// People filter on the subject line, so where the problem is goes into the heading.
static void add_alert(const struct wf_letter *l, struct wf_email *e)
{
    const Wf__Page *p = l->delivery->page;
    const Wf__Alert *m = l->delivery->alert;
    const struct wf_facts facts = wf_page_facts(l->arena, l->delivery, link_base(l), &medium);
    const char *extent = wf_fact_text(&facts, WF_FACT_EXTENT);

    e->heading = wf_text_or(wf_facts_heading(l->arena, &facts), wf_page_summary(m));
    e->subject = alert_subject(l, wf_page_summary(m));
    e->tone = tone(m);
    e->badges[0] = wf_alert_status_word(m, true);
    e->badges[1] = *m->kind_label ? m->kind_label : severity(l->arena, m);
    e->footer = (struct wf_email_link){"Notification rules", console_link(l, "/me")};
    if (p->kind == WF__PAGE_KIND__ALERT) {
        add_page(l, &facts, e);
        return;
    }
    e->lead = wf_text_or(e->lead, p->text);
    if (*extent)
        e->lead = wf_arena_printf(l->arena, "%s %s.", e->lead, extent);
    e->badges[1] = m->kind_label;
    e->why = wf_arena_printf(l->arena, "You were paged for this %s.",
                             wf_alert_asks(m) ? wf_alert_noun(m) : "alert");
    if (p->reminder)
        choose_buttons(l, e);
}

static void add_notice(const struct wf_letter *l, struct wf_email *e)
{
    const Wf__Page *p = l->delivery->page;

    if (p->kind == WF__PAGE_KIND__LOGIN ||
        ((p->notice_kind == WF__NOTICE_KIND__MAINTENANCE_ENDING || wf_notice_has_outage_link(p)) &&
         *l->words.link)) {
        e->button.url = l->words.link;
    } else if (p->kind == WF__PAGE_KIND__CLUSTER) {
        const char *url = wf_page_runbook(l->arena, l->delivery, link_base(l));
        e->tone = WF_TONE_URGENT;
        e->button = (struct wf_email_link){"Open the runbook", wf_is_web_url(url) ? url : ""};
        wf_email_fact(e, "Runbook", wf_is_web_url(url) ? "" : url);
    } else if (strcmp(e->badges[0], "Warning") == 0) {
        e->tone = WF_TONE_WARNING;
    } else if (p->kind == WF__PAGE_KIND__REPORT) {
        e->footer = (struct wf_email_link){"Profile", console_link(l, "/me")};
    }
}

struct wf_email wf_page_email(const struct wf_letter *l)
{
    static const Wf__Notice none = WF__NOTICE__INIT;
    const Wf__Delivery *d = l->delivery;
    const Wf__Notice *n = d->notice ? d->notice : &none;
    const char *region = wf_message_no_quorum(d->page);
    struct wf_email e = {
        .subject = wf_text_or(n->subject, "Test notification from Watchfire"),
        .sender = n->sender,
        .badges = {wf_text_or(n->label, "Test")},
        .heading = wf_text_or(n->heading, d->page->text),
        .lead = n->lead,
        .sections = {{NULL, n->table, *n->table ? WF_EMAIL_ALIGNED : WF_EMAIL_QUOTED}},
        .button = {wf_text_or(n->button, "Open Watchfire"),
                   console_link(l, d->notice ? n->path : "/")},
        .why = n->why,
        .time_zone = n->time_zone};
    bool about_alert = d->alert && d->alert->signal;

    if (about_alert && !wf_alert_asks(d->alert))
        wf_email_fact(&e, "Alert", d->alert->id);
    for (size_t i = 0; !wf_message_is_page(d) && i < n->n_facts; i++)
        wf_email_fact(&e, n->facts[i]->name, n->facts[i]->value);
    for (size_t i = 0; i < n->n_sections && i < WF_EMAIL_SECTIONS; i++)
        e.sections[i] =
            (struct wf_email_section){n->sections[i]->name, n->sections[i]->value, WF_EMAIL_QUOTED};
    for (size_t i = 0; i < n->n_items && i < WF_EMAIL_ITEMS; i++)
        e.items[i] = (struct wf_email_item){n->items[i]->heading, n->items[i]->title,
                                            n->items[i]->text, n->items[i]->advice};
    (about_alert ? add_alert : add_notice)(l, &e);
    if (*region) {
        e.badges[2] = "No quorum";
        e.lead =
            wf_arena_printf(l->arena, "%s Region %s sent this without a quorum.", e.lead, region);
    }
    if (l->words.repeat)
        wf_email_label_repeat(l->arena, &e);
    return e;
}
