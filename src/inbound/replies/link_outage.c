// SPDX-License-Identifier: Apache-2.0
// The parts of a link's page about alerts that wait for a cause or a place, and about the commander's incident.
#include <string.h>

#include "domain/pager/hold_text.h"
#include "inbound/replies/link_parts.h"
#include "proto/time.h"

void wf_link_open_form(struct link_page *p, const char *classes, const char *word)
{
    wf_buf_printf(p->out,
                  "<form class=\"%s\" method=\"post\" action=\"?\"><input type=\"hidden\" "
                  "name=\"do\" value=\"%s\">",
                  classes, word);
}

void wf_link_put_field(struct link_page *p, const char *name, const char *value)
{
    wf_buf_printf(p->out, "<input type=\"hidden\" name=\"%s\" ", name);
    wf_standalone_put(p->out, "value=\"", value, SIZE_MAX, "\">");
}

void wf_link_put_way_to(struct link_page *p, const char *query, const char *text)
{
    wf_buf_printf(p->out, "<a class=\"card body row\" href=\"?%s\">", query);
    put(p, "<b class=\"grow\">", text, LINE, "</b><span class=\"link\">Open</span></a>\n");
}

// Appends a form that has only a button. classes are the button's.
static void put_action(struct link_page *p, const char *word, const char *behind,
                       const char *classes, const char *label)
{
    wf_link_open_form(p, "stack", word);
    wf_link_put_field(p, WF_LINK_BEHIND, behind);
    wf_buf_printf(p->out, "<button class=\"%s\">", classes);
    put(p, "", label, LINE, "</button></form>\n");
}

static void put_time(struct link_page *p, const char *before, int64_t at, const char *after)
{
    wf_reader_time(p->out, before, &p->v->clock, at);
    wf_buf_puts(p->out, after);
}

// --- what the alerts wait for ---

static void put_worker(struct link_page *p, const struct wf_link_wait *w)
{
    if (!*w->worker) {
        wf_buf_puts(p->out, *w->outage->maintenance ? " Its planner is being paged."
                                                    : " Its responders are being paged.");
        return;
    }
    put(p, " ", w->worker, NAME, *w->incident_id ? " is working on it in " : " is working on it");
    put(p, "", w->incident_id, NAME, ".");
}

static void put_place_state(struct link_page *p, const struct wf_link_wait *w)
{
    if (!wf_place_hold_lasts(w->outage->place_hold)) {
        put(p, "<b>The hold of ", w->name, NAME, " has ended.</b>");
        return;
    }
    put(p, "<b>Alerts from ", w->name, NAME, " are held.</b>");
    if (*w->worker)
        put_worker(p, w);
}

static void put_cause_state(struct link_page *p, const struct wf_link_wait *w)
{
    const Wf__Alert *cause = w->outage->cause;

    if (w->outage->place_hold) {
        put_place_state(p, w);
    } else if (cause->expired) {
        put(p, "<b>The alert of ", w->name, NAME, " has expired</b> (");
        put(p, "", w->id, NAME, "). Its source stopped sending it, so it may not have recovered.");
    } else if (*cause->merged_into) {
        put(p, "<b>", w->id, NAME, " was merged into ");
        put(p, "", cause->merged_into, NAME, ".</b>");
    } else if (cause->resolved_at && !w->recovered) {
        put(p, "<b>The alert of ", w->name, NAME, " has ended</b> (");
        put(p, "", w->id, NAME, "). Its source is silent, so it may not have recovered.");
    } else if (cause->resolved_at) {
        put(p, "<b>", w->name, NAME, " has recovered</b> (");
        put(p, "", w->id, NAME, ").");
    } else {
        put(p, *w->outage->maintenance ? "<b>Waiting for planned work on " : "<b>Waiting for ",
            w->name, NAME, ":</b> ");
        put(p, "", w->summary, NAME, " (");
        put(p, "", w->id, NAME, ").");
        put_worker(p, w);
    }
}

static bool has_ended(const struct wf_link_wait *w)
{
    const Wf__Outage *o = w->outage;

    return o->place_hold ? !wf_place_hold_lasts(o->place_hold)
                         : o->cause->resolved_at || *o->cause->merged_into;
}

// Appends a sentence that says when the alerts page.
static void put_forecast(struct link_page *p, const struct wf_link_wait *w, int64_t at, bool one)
{
    if (at == 0)
        return;
    if (has_ended(w))
        put_time(p, one ? " This pages at " : " These page at ", at,
                 one ? " unless it recovers first." : " unless they recover first.");
    else
        put_time(p,
                 one ? " If the work stops, this pages at " : " If the work stops, these page at ",
                 at, ".");
}

void wf_link_put_own_wait(struct link_page *p, const struct wf_link_wait *w)
{
    wf_buf_puts(p->out, "<p>");
    put_cause_state(p, w);
    put_forecast(p, w, w->own->pages_at, p->alert || w->own->alerts == 1);
    wf_buf_puts(p->out, "</p>\n");
}

void wf_link_put_page_us(struct link_page *p, const struct wf_link_wait *w, const char *classes)
{
    if (!p->v->may_release)
        return;
    put_action(p, WF_LINK_PAGE_US, w->id, classes,
               w->own->alerts == 1
                   ? "Page us"
                   : wf_arena_printf(p->arena, "Page us for %u alerts", w->own->alerts));
}

// --- who waits ---

static const char *wait_title(struct link_page *p, const struct wf_link_wait *w)
{
    unsigned teams = 0;

    for (size_t i = 0; i < w->n_teams; i++)
        teams += *w->teams[i].team_id != '\0';
    return wf_arena_printf(p->arena, "%s wait%s for %s",
                           wf_alerts_of_teams(p->arena, w->alerts, teams),
                           w->alerts == 1 ? "s" : "", w->is_own_alert ? "this one" : w->name);
}

static void put_waiting_row(struct link_page *p, const struct wf_link_wait *w,
                            const struct wf_waiting_team *t)
{
    put(p, "<div class=\"row\"><p class=\"grow\"><b>", t->name, NAME, "</b> ");
    put(p, "", t->services, LINE, "");
    if (t->pages_at != 0)
        put_time(p, "<small>Would page at ", t->pages_at, "</small>");
    wf_buf_puts(p->out, "</p>");
    if (p->v->may_release) {
        wf_buf_printf(p->out, "<button class=\"compact\" name=\"%s\" ",
                      *t->team_id ? WF_LINK_TEAM : WF_LINK_SERVICE);
        wf_standalone_put(p->out, "value=\"", *t->team_id ? t->team_id : t->service_ids[0],
                          SIZE_MAX, t == w->own ? "\">Page us</button>" : "\">Page them</button>");
    }
    wf_buf_puts(p->out, "</div>\n");
}

static void put_undo(struct link_page *p, const char *cause_id)
{
    if (p->v->may_hold)
        put_action(p, WF_LINK_UNDO, cause_id, "", "Undo: page them again");
}

static void put_keep_waiting(struct link_page *p, const struct wf_link_wait *w)
{
    if (!w->may_extend || w->alerts == 0)
        return;
    wf_buf_puts(p->out, "<section class=\"card body stack\"><p>");
    put_cause_state(p, w);
    wf_buf_printf(p->out, " %u %s not recovered.", w->alerts,
                  w->alerts == 1 ? "alert has" : "alerts have");
    put_time(p, w->alerts == 1 ? " It pages at " : " The first pages at ",
             wf_timestamp_ms(w->outage->waits_until), ".</p>\n");
    if (p->v->may_hold)
        put_action(p, WF_LINK_KEEP_WAITING, w->id, "go", "Keep waiting for 30 minutes");
    wf_buf_puts(p->out, "</section>\n");
}

static void put_waiting_teams(struct link_page *p, const struct wf_link_wait *w)
{
    if (w->alerts == 0)
        return;
    wf_link_open_form(p, "card body stack", WF_LINK_RELEASE);
    wf_link_put_field(p, WF_LINK_BEHIND, w->id);
    put(p, "<h2>", wait_title(p, w), LINE, "</h2>\n");
    if (!w->may_extend && (has_ended(w) || (!w->is_own_alert && !w->outage->place_hold))) {
        wf_buf_puts(p->out, "<p>");
        put_cause_state(p, w);
        wf_buf_puts(p->out, "</p>\n");
    }
    for (size_t i = 0; i < w->n_teams; i++)
        put_waiting_row(p, w, &w->teams[i]);
    wf_buf_puts(p->out, "</form>\n");
    if (w->may_undo)
        put_undo(p, w->id);
}

// --- the incident ---

static void put_shared_place(struct link_page *p, const struct wf_link_outage *o)
{
    const Wf__SharedPlace *s = o->shared_place;

    if (!s || !p->v->may_hold)
        return;
    wf_link_open_form(p, "card body stack", WF_LINK_HOLD_PLACE);
    wf_link_put_field(p, WF_LINK_PLACE, s->matcher);
    put(p, "<button class=\"go\">", s->place, NAME, " is down: hold its alerts</button>");
    put(p, "<small>", wf_alerts_of_teams(p->arena, s->alerts, s->teams), NAME,
        " stop paging. New alerts from there wait too, while you act in ");
    put(p, "", o->incident_id, NAME, ". Other places still page.</small></form>\n");
}

static void put_hold(struct link_page *p, const Wf__PlaceHold *h)
{
    unsigned n = h->waiting ? h->waiting->alerts : 0;
    bool own = p->v->briefing.outage.commands;

    wf_buf_puts(p->out, "<section class=\"card body stack\">");
    put(p, "<p><b>", h->incident_id, NAME, " holds ");
    put(p, "", h->place, NAME, ".</b> ");
    if (!h->pages_at) {
        wf_buf_printf(p->out, "Its alerts page again, until %s in the incident.",
                      own ? "you act" : "the commander acts");
    } else {
        wf_buf_printf(p->out, "%u %s. ", n, n == 1 ? "alert waits" : "alerts wait");
        put_time(p,
                 own ? "If you do nothing more in the incident, its alerts page at "
                     : "If the commander does nothing more, its alerts page at ",
                 wf_timestamp_ms(h->pages_at), ".");
    }
    if (h->recovering)
        wf_buf_puts(p->out, " Most services have recovered, so new alerts page.");
    wf_buf_puts(p->out, "</p>\n");
    if (own && p->v->may_release)
        put_action(p, WF_LINK_END_HOLD, h->id, "",
                   n > 0 ? "End the hold: page them" : "End the hold");
    wf_buf_puts(p->out, "</section>\n");
}

// With by_team, each group opens to a list.
static void put_groups(struct link_page *p, const struct wf_link_outage *o, bool by_team)
{
    if (o->n_groups == 0)
        return;
    wf_buf_puts(p->out, by_team ? "<section class=\"card body stack\">"
                                : "<a class=\"card body stack tight\" href=\"?" WF_LINK_OUTAGE
                                  "\">");
    for (size_t i = 0; i < o->n_groups; i++) {
        const struct wf_link_group *g = &o->groups[i];
        bool opens = by_team && g->n_teams > 0;
        wf_buf_printf(p->out, "%s<b>%s:</b> ", opens ? "<details><summary>" : "<p>", g->title);
        put(p, "", g->text, LINE,
            opens ? " <span class=\"link\">By team</span></summary>" : "</p>\n");
        for (size_t k = 0; opens && k < g->n_teams; k++)
            put(p, "<p class=\"dim\">", g->teams[k], LINE, "</p>");
        if (opens)
            wf_buf_puts(p->out, "</details>\n");
    }
    wf_buf_puts(p->out, by_team ? "</section>\n" : "<span class=\"link\">By team</span></a>\n");
}

static void put_decisions(struct link_page *p, const struct wf_link_outage *o)
{
    for (size_t i = 0; i < o->n_waits; i++)
        put_keep_waiting(p, &o->waits[i]);
    put_shared_place(p, o);
    for (size_t i = 0; i < o->n_holds && (i == 0 || p->share == SHARES); i++)
        put_hold(p, o->holds[i]);
}

// --- the pages ---

bool wf_link_alert_waits(const struct link_page *p)
{
    const struct wf_link_outage *o = &p->v->briefing.outage;

    return o->n_waits > 0 && o->waits[0].own;
}

void wf_link_put_outage_change(struct link_page *p)
{
    if (p->v->undo_cause)
        put_undo(p, p->v->undo_cause);
    if (p->v->undo_hold && p->v->may_release)
        put_action(p, WF_LINK_END_HOLD, p->v->undo_hold, "", "Undo: page them again");
    wf_link_put_way_to(p, WF_LINK_OUTAGE, "See what waits now");
}

void wf_link_put_outage_head(struct link_page *p)
{
    const struct wf_link_outage *o = &p->v->briefing.outage;
    const Wf__Delivery *d = p->v->delivery;

    if (p->v->changed_outage)
        return;
    if (wf_link_alert_waits(p) && o->commands && o->waits[0].outage->place_hold && o->n_holds > 0)
        return; // the commander's part has the hold
    if (wf_link_alert_waits(p)) {
        wf_buf_puts(p->out, "<section class=\"card body stack\">");
        wf_link_put_own_wait(p, &o->waits[0]);
        wf_link_put_page_us(p, &o->waits[0], "");
        wf_buf_puts(p->out, "</section>\n");
        return;
    }
    if (p->waiting && *d->situation_id)
        put(p, "<p class=\"card body\">", d->situation, LINE, "</p>\n");
    for (size_t i = 0; i < o->n_waits; i++)
        if (o->waits[i].is_own_alert || p->task == QUESTION) {
            wf_link_put_way_to(p, WF_LINK_OUTAGE, wait_title(p, &o->waits[i]));
            return;
        }
    wf_link_put_way_to_cause(p);
}

void wf_link_put_command(struct link_page *p)
{
    const struct wf_link_outage *o = &p->v->briefing.outage;

    if (p->v->changed_outage || !o->incident_id)
        return;
    put_decisions(p, o);
    put_groups(p, o, false);
}

void wf_link_put_outage_foot(struct link_page *p)
{
    const struct wf_link_outage *o = &p->v->briefing.outage;

    if (p->v->changed_outage)
        return;
    wf_link_put_kept_apart(p);
    if (wf_link_alert_waits(p) && (o->n_waits > 1 || o->waits[0].n_teams > 1))
        wf_link_put_way_to(p, WF_LINK_OUTAGE, "Other alerts that wait");
}

bool wf_link_has_outage(const struct link_page *p)
{
    const struct wf_link_outage *o = &p->v->briefing.outage;

    return o->n_waits > 0 || o->n_holds > 0 || o->n_groups > 0;
}

void wf_link_put_whole_outage(struct link_page *p)
{
    const struct wf_link_outage *o = &p->v->briefing.outage;

    put_decisions(p, o);
    put_groups(p, o, true);
    for (size_t i = 0; i < o->n_waits; i++)
        put_waiting_teams(p, &o->waits[i]);
    if (p->alert)
        wf_link_put_way_to_cause(p);
}
