// SPDX-License-Identifier: Apache-2.0
// The parts of a link's page about an outage: which alerts wait for its cause, and the question which alert is the cause.
#include <string.h>

#include "inbound/replies/link_parts.h"

enum { ROWS_INLINE = 12 }; // a longer list has a page of its own

static void open_form(struct link_page *p, const char *word)
{
    wf_buf_printf(p->out,
                  "<form class=\"card body stack\" method=\"post\" action=\"?\"><input "
                  "type=\"hidden\" name=\"" WF_LINK_FROM_PAGE "\" value=\"1\"><input "
                  "type=\"hidden\" name=\"do\" value=\"%s\">",
                  word);
}

static void put_link_to_page(struct link_page *p, const char *heading)
{
    wf_buf_printf(p->out,
                  "<a class=\"card body row\" href=\"?" WF_LINK_OUTAGE
                  "\"><h2 class=\"grow\">%s</h2>"
                  "<span class=\"link\">Open</span></a>\n",
                  heading);
}

// --- who waits ---

static void put_waiting_row(struct link_page *p, const struct wf_waiting_team *t)
{
    put(p, "<div class=\"row\"><p class=\"grow\"><b>", t->name, NAME, "</b> ");
    put(p, "", t->services, LINE, "<br><small>");
    wf_reader_time(p->out, "Would page at ", &p->v->clock, t->pages_at);
    wf_buf_puts(p->out, "</small></p>");
    if (!p->v->no_quorum) {
        wf_buf_printf(p->out, "<button class=\"compact\" name=\"%s\" ",
                      *t->team ? WF_LINK_TEAM : WF_LINK_SERVICE);
        wf_standalone_put(p->out, "value=\"", *t->team ? t->team : t->service, SIZE_MAX,
                          "\">Page them</button>");
    }
    wf_buf_puts(p->out, "</div>\n");
}

static void put_waiting(struct link_page *p, const struct wf_link_outage *o)
{
    open_form(p, WF_LINK_RELEASE);
    wf_buf_printf(p->out, "<h2>%u alert%s for ", o->waiting_alerts,
                  o->waiting_alerts == 1 ? " waits" : "s wait");
    if (o->is_cause)
        wf_buf_puts(p->out, "this one");
    else
        put(p, "", o->cause_service, NAME, "");
    if (!o->is_cause)
        put(p, " (", o->cause_id, NAME, ")");
    put(p, "</h2><input type=\"hidden\" name=\"" WF_LINK_BEHIND "\" value=\"", o->cause_id, NAME,
        "\">\n");
    if (!o->is_cause && *o->worker)
        put(p, "<p>", o->worker, NAME, " is working on it.</p>\n");
    for (size_t i = 0; i < o->n_waiting; i++)
        put_waiting_row(p, &o->waiting[i]);
    wf_buf_puts(p->out, "</form>\n");
}

// --- which is the cause? ---

static bool asks_for_cause(const struct link_page *p)
{
    bool has_it = strcmp(p->alert->acknowledged_by, p->page->user) == 0;

    return p->v->briefing.outage.n_choices > 0 && !p->v->no_quorum && can_respond(p) &&
           (has_it || (p->waiting && !(p->page->answers & 1U << WF__ANSWER__ACKNOWLEDGE)));
}

static void put_choice(struct link_page *p, const struct wf_cause_choice *c, size_t i)
{
    wf_buf_printf(p->out,
                  "<div class=\"row\"><label class=\"row grow\"><input type=\"checkbox\" checked "
                  "name=\"" WF_LINK_SYMPTOM "%zu\" ",
                  i);
    put(p, "value=\"", c->alert_id, NAME, "\"><span>");
    put(p, "<b>", c->service, NAME, "</b><br>");
    put(p, "", c->summary, NAME, "");
    if (c->alerts > 1)
        wf_buf_printf(p->out, " <small>+%u more</small>", c->alerts - 1);
    put(p, "</span></label><button class=\"compact\" name=\"" WF_LINK_BEHIND "\" value=\"",
        c->alert_id, NAME, "\">This is<br>the cause</button></div>\n");
}

static void put_question(struct link_page *p, const struct wf_link_outage *o)
{
    enum { MINUTE_MS = 60000 };
    unsigned alerts = 0;
    int64_t minutes = o->began_within_ms / MINUTE_MS + 1;

    for (size_t i = 0; i < o->n_choices; i++)
        alerts += o->choices[i].alerts;
    open_form(p, WF_LINK_HOLD);
    wf_buf_puts(
        p->out,
        "<button disabled hidden></button>"); // Enter on a box must not choose the first row
    wf_buf_printf(p->out,
                  "<div><h2>Which is the cause?</h2><p>%u alerts in %zu services began within %lld "
                  "minute%s. The other ticked ones will stop paging.%s</p></div>\n",
                  alerts, o->n_choices, (long long)minutes, minutes == 1 ? "" : "s",
                  p->waiting ? " Choosing also acknowledges this page." : "");
    for (size_t i = 0; i < o->n_choices; i++)
        put_choice(p, &o->choices[i], i);
    wf_buf_puts(p->out, "</form>\n");
}

// --- the page ---

bool wf_link_has_outage(const struct link_page *p)
{
    return p->v->briefing.outage.n_waiting > 0 || asks_for_cause(p);
}

void wf_link_put_outage(struct link_page *p, bool whole)
{
    const struct wf_link_outage *o = &p->v->briefing.outage;
    const Wf__Delivery *d = p->v->delivery;
    bool asks = asks_for_cause(p);
    size_t rows = o->n_waiting > 0 ? o->n_waiting : asks ? o->n_choices : 0;

    if (p->v->changed_outage) {
        put_link_to_page(p, "Alerts that wait");
        return;
    }
    if (!whole && p->waiting && *d->situation_id)
        put(p, "<p class=\"card body\">", d->situation, LINE, "</p>\n");
    if (!whole && rows > 0 && (rows > ROWS_INLINE || p->share < SHARES)) {
        put_link_to_page(p, o->n_waiting > 0 ? "Alerts that wait" : "Which alert is the cause?");
        return;
    }
    if (o->n_waiting > 0)
        put_waiting(p, o);
    if (asks && !whole && o->n_waiting > 0)
        put_link_to_page(p, "Change the cause, or hold more");
    else if (asks)
        put_question(p, o);
}
