// SPDX-License-Identifier: Apache-2.0
// The parts of a link's page with which the reader names an alert as the cause of others.
#include <stdio.h>
#include <string.h>

#include "domain/pager/hold_text.h"
#include "inbound/replies/link_parts.h"

enum { KEPT_APART_SHOWN = 3 };

const char *wf_link_selection_mark(struct wf_arena *a, const char *const *ids, size_t n)
{
    unsigned mark = 0;

    for (size_t i = 0; i < n; i++)
        mark = mark * 31 + g_str_hash(ids[i]);
    return wf_arena_printf(a, "%x", mark);
}

// Naming acknowledges the page, so a link whose alert has gone to others must not offer it.
bool wf_link_asks_for_cause(const struct link_page *p)
{
    const struct wf_link_outage *o = &p->v->briefing.outage;
    bool has_it = strcmp(p->alert->acknowledged_by, p->page->user) == 0;

    return o->proposed && o->n_choices > 0 && p->v->may_hold && can_respond(p) &&
           !wf_link_reader_handed_over(p) &&
           (has_it || (p->waiting && !(p->page->answers & 1U << WF__ANSWER__ACKNOWLEDGE)));
}

static bool holds_others(const struct wf_link_outage *o)
{
    for (size_t i = 0; i < o->n_waits; i++)
        if (o->waits[i].is_own_alert)
            return true;
    return false;
}

void wf_link_put_way_to_cause(struct link_page *p)
{
    const struct wf_link_outage *o = &p->v->briefing.outage;
    unsigned paging = 0;

    if (!wf_link_asks_for_cause(p))
        return;
    for (size_t i = 0; i < o->n_choices; i++)
        paging += o->choices[i].row->waits ? 0 : o->choices[i].row->alerts;
    if (paging > 0)
        wf_link_put_way_to(p, WF_LINK_CAUSE,
                           wf_arena_printf(p->arena, "Is this the cause of %u %s alert%s?", paging,
                                           holds_others(o) ? "more" : "other",
                                           paging == 1 ? "" : "s"));
}

static void put_problem(struct link_page *p, const struct wf_cause_choice *c)
{
    put(p, "<b>", c->service, NAME, "</b> ");
    if (*c->row->place)
        put(p, "<span class=\"dim\">", c->row->place, NAME, "</span>");
    put(p, "<br>", c->summary, NAME, "");
    if (c->row->alerts > 1)
        wf_buf_printf(p->out, " <span class=\"dim\">+%u more</span>", c->row->alerts - 1);
}

// --- dependents in other places ---

void wf_link_put_kept_apart(struct link_page *p)
{
    const struct wf_link_outage *o = &p->v->briefing.outage;
    size_t shown = 0, max = p->share == SHARES ? KEPT_APART_SHOWN : 1;

    for (size_t i = 0; i < o->n_choices && shown < max && wf_link_asks_for_cause(p); i++) {
        const Wf__AlertingService *row = o->choices[i].row;
        if (!row->kept_apart || !row->selectable || row->waits)
            continue;
        if (shown++ == 0) {
            wf_link_open_form(p, "card body stack", WF_LINK_HOLD);
            wf_link_put_field(p, WF_LINK_BEHIND, o->proposed->id);
            put(p, "<p>Still paging: these services depend on ", o->proposed_service, NAME,
                ", but alert from another environment or place.");
            wf_buf_puts(p->out, p->waiting ? " Holding also acknowledges this page.</p>" : "</p>");
        }
        wf_buf_puts(p->out, "<div class=\"row\"><p class=\"grow\">");
        put_problem(p, &o->choices[i]);
        put(p, "</p><button class=\"compact\" name=\"" WF_LINK_SYMPTOM "0\" value=\"",
            row->alert->id, NAME, "\">Hold ");
        wf_buf_printf(p->out, "%s</button></div>\n", wf_alerts_of_teams(p->arena, row->alerts, 0));
    }
    if (shown > 0)
        wf_buf_puts(p->out, "</form>\n");
}

// --- the list ---

// The reader's own ticks replace the server's.
static bool is_ticked(const struct link_page *p, const Wf__AlertingService *row)
{
    for (size_t i = 0; p->v->ticks && i < p->v->n_ticks; i++)
        if (strcmp(p->v->ticks[i], row->alert->id) == 0)
            return row->selectable;
    return !p->v->ticks && row->selected;
}

static void put_choice(struct link_page *p, const struct wf_cause_choice *c, size_t i)
{
    const Wf__AlertingService *row = c->row;

    wf_buf_printf(
        p->out, "<label class=\"row\"><input type=\"checkbox\"%s name=\"" WF_LINK_SYMPTOM "%zu\" ",
        !row->selectable    ? " disabled"
        : is_ticked(p, row) ? " checked"
                            : "",
        i);
    put(p, "value=\"", row->alert->id, NAME, "\"><span>");
    put_problem(p, c);
    if (*row->reason)
        put(p, "<small>It ", row->reason, LINE, ".</small>");
    wf_buf_puts(p->out, "</span></label>\n");
}

// Without scripts, the button cannot count. So after a change of the ticks it leads to the same list, counted again.
static void put_hold_button(struct link_page *p, const struct wf_link_outage *o)
{
    Wf__AlertingService *copies = wf_arena_calloc(p->arena, o->n_choices, sizeof *copies),
                        **rows = nullptr;
    const char **ids = wf_arena_calloc(p->arena, o->n_choices, sizeof *ids);
    size_t n = 0;

    for (size_t i = 0; i < o->n_choices; i++) {
        if (!is_ticked(p, o->choices[i].row))
            continue;
        copies[n] = *o->choices[i].row;
        copies[n].selected = true;
        ids[n] = copies[n].alert->id;
        rows = wf_arena_grow(p->arena, rows, n, &copies[n]);
        n++;
    }
    const struct wf_hold_count count = wf_selected_count(rows, n);
    wf_link_put_field(p, WF_LINK_COUNTED, wf_link_selection_mark(p->arena, ids, n));
    wf_buf_puts(p->out, "<div class=\"dock\"><button class=\"go\">");
    if (n > 0)
        wf_buf_printf(p->out,
                      "<span class=\"counted\">Stop paging for %s</span><span class=\"recount\">",
                      wf_alerts_of_teams(p->arena, count.alerts, count.teams));
    wf_buf_printf(p->out,
                  "Count the ticked alerts%s</button><small>%sYou can undo it.</small></div>",
                  n > 0 ? "</span>" : "", p->waiting ? "It acknowledges your page. " : "");
}

static void put_other_causes(struct link_page *p, const struct wf_link_outage *o)
{
    size_t shown = 0;

    for (size_t i = 0; i < o->n_choices; i++) {
        const struct wf_cause_choice *c = &o->choices[i];
        if (c->row->waits)
            continue;
        if (shown++ == 0)
            wf_buf_puts(p->out,
                        "<details><summary class=\"link\">Another alert is the cause</summary>"
                        "<div class=\"actions\">");
        put(p, "<a class=\"button compact\" href=\"?" WF_LINK_CAUSE "=", c->row->alert->id, NAME,
            "\">");
        put(p, "", c->service, NAME, " ");
        put(p, "", c->row->place, NAME, "</a>");
    }
    if (shown > 0)
        wf_buf_puts(p->out, "</div></details>\n");
}

void wf_link_put_cause_form(struct link_page *p)
{
    const struct wf_link_outage *o = &p->v->briefing.outage;

    put(p, "<div><small>The cause, which keeps paging</small><h1>", o->proposed_summary, LINE,
        "</h1>");
    put(p, "<p class=\"dim\">", o->proposed_service, NAME, ", ");
    put(p, "", o->proposed->id, NAME, "</p></div>\n");
    put_other_causes(p, o);
    wf_link_open_form(p, "stack", WF_LINK_HOLD);
    wf_link_put_field(p, WF_LINK_BEHIND, o->proposed->id);
    wf_buf_puts(p->out, "<div class=\"card body stack\"><h2>Which alerts are its symptoms?</h2>\n");
    for (size_t i = 0; i < o->n_choices; i++)
        put_choice(p, &o->choices[i], i);
    wf_buf_puts(p->out, "</div>");
    put_hold_button(p, o);
    wf_buf_puts(p->out, "</form>\n");
}
