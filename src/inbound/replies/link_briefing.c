// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/link_briefing.h"

#include <string.h>

#include "base/text/markup.h"
#include "documents/markdown/markdown.h"
#include "domain/pager/match/signal.h"
#include "html/standalone/frame.h"
#include "html/standalone/updates_page.h"
#include "proto/names.h"
#include "proto/time.h"

// Bytes of HTML.
enum { NAME = 130, LINE = 400, EXCERPT = 300 };

bool wf_link_has_briefing(const struct wf_link_view *v)
{
    return v->briefing.sitrep || v->briefing.n_notes > 0 || v->briefing.n_own_notes > 0;
}

static void put_console_href(struct wf_buf *out, const struct wf_link_view *v, const char *path,
                             const char *id)
{
    wf_standalone_put(out, " href=\"", v->console ? v->console : "", LINE, path);
    wf_standalone_put(out, "", id, NAME, "\">");
}

// --- the sitrep ---

static void put_sitrep_excerpt(struct wf_buf *out, const struct wf_link_view *v)
{
    const Wf__Sitrep *s = v->briefing.sitrep;

    wf_reader_time_and_distance(out, "<article class=\"card body stack tight\"><h2>Sitrep<small>",
                                &v->clock, wf_timestamp_ms(s->posted_at));
    wf_standalone_put(out, "</small></h2><p><b>Broken:</b> ", s->what_is_broken, EXCERPT, "</p>");
    wf_standalone_put(out, "<p><b>Impact:</b> ", s->impact, EXCERPT, "</p>");
    wf_standalone_put(out, "<p><b>Being done:</b> ", s->being_done, EXCERPT, "</p>");
    wf_buf_puts(out, "<a href=\"?" WF_LINK_SITREP "\">Read the whole sitrep</a></article>\n");
}

void wf_link_put_sitrep(struct wf_buf *out, const struct wf_link_view *v,
                        enum wf_briefing_form form)
{
    const struct wf_briefing *b = &v->briefing;
    const Wf__Incident *own = v->beside->incident;

    if (b->needs_login && own) {
        wf_buf_puts(out, "<a class=\"card body row\"");
        put_console_href(out, v, "/i/", own->id);
        wf_standalone_icon(out, WF_ICON_KEY);
        wf_buf_printf(
            out, "<h2 class=\"grow\">%s</h2><span class=\"link\">Log in to read</span></a>\n",
            own->visibility == WF__INCIDENT_VISIBILITY__PRIVATE ? "Private incident" : "Sitrep");
    }
    if (!b->sitrep)
        return;
    if (form == WF_BRIEFING_WHOLE)
        wf_standalone_sitrep(out, b->sitrep, &v->clock);
    else if (form == WF_BRIEFING_CUT)
        put_sitrep_excerpt(out, v);
    else
        wf_buf_puts(out, "<a class=\"card body row\" href=\"?" WF_LINK_SITREP "\"><h2 "
                         "class=\"grow\">Sitrep</h2><span class=\"link\">Open</span></a>\n");
}

void wf_link_sitrep_page(struct wf_buf *out, const struct wf_link_view *v)
{
    const Wf__Incident *inc = v->briefing.incident;

    wf_standalone_begin_link(out, inc->title, "solo wide", v->beside->reader, true);
    wf_buf_puts(out, "<div class=\"row\"><a class=\"button compact\" href=\"?\">Back</a>");
    wf_standalone_put(out, "<small class=\"end\">", inc->id, NAME, "</small></div>\n");
    wf_standalone_put(out, "<h1>", inc->title, SIZE_MAX, "</h1>\n");
    wf_standalone_sitrep(out, v->briefing.sitrep, &v->clock);
    wf_standalone_end(out);
}

// --- facts ---

static void put_impact(struct wf_buf *out, const Wf__Impact *impact)
{
    uint32_t customers = impact ? impact->customers_affected : 0;
    uint32_t tickets = impact ? impact->support_tickets : 0;

    if (customers > 0 || tickets > 0)
        wf_buf_puts(out, "<dt>Impact<dd>");
    if (customers > 0)
        wf_buf_printf(out, "%u customer%s affected%s", customers, customers == 1 ? "" : "s",
                      tickets > 0 ? ", " : "");
    if (tickets > 0)
        wf_buf_printf(out, "%u support ticket%s", tickets, tickets == 1 ? "" : "s");
}

static const char *role_name(Wf__IncidentRole role)
{
    switch (role) {
    case WF__INCIDENT_ROLE__OPS_LEAD:
        return "Operations";
    case WF__INCIDENT_ROLE__COMMUNICATIONS:
        return "Comms";
    case WF__INCIDENT_ROLE__SCRIBE:
        return "Scribe";
    case WF__INCIDENT_ROLE__LIAISON:
        return "Liaison";
    default:
        return "Commander";
    }
}

static void put_roles(struct wf_buf *out, const struct wf_briefing *b, size_t max)
{
    size_t end = out->len + 4 * max;
    size_t more = 0;

    for (size_t i = 0; i < b->incident->n_roles; i++) {
        const Wf__RoleAssignment *r = b->incident->roles[i];
        if (!*r->holder)
            continue;
        if (out->len >= end) {
            more++;
            continue;
        }
        wf_buf_printf(out, "<dt>%s", role_name(r->role));
        wf_standalone_put(out, "<dd>", b->holders[i], max, "");
        if (*r->group)
            wf_standalone_put(out, " <span class=\"dim\">", r->group, max, "</span>");
    }
    if (more > 0)
        wf_buf_printf(out, "<dt>Other roles<dd>%zu more in the console", more);
}

static void put_call(struct wf_buf *out, const char *url, size_t max)
{
    size_t before = out->len;

    wf_buf_puts(out, "<dt>Call<dd><a rel=\"noreferrer\" href=\"");
    if (wf_is_web_url(url) && wf_markup_text(out, url, max))
        wf_buf_puts(out, "\">Join the incident's call</a>");
    else
        out->len = before;
}

void wf_link_put_incident(struct wf_buf *out, const struct wf_link_view *v, size_t max)
{
    const struct wf_briefing *b = &v->briefing;
    const Wf__Incident *own = v->beside->incident;
    const Wf__Incident *inc = b->incident ? b->incident : own;

    if (!inc)
        return;
    wf_standalone_put(out, "<dt>Incident<dd>", inc->id, max, ", ");
    wf_buf_puts(out, wf_enum_name(&wf__severity__descriptor, (int)inc->severity));
    // A shared channel does not learn the title of an incident that has not been announced.
    if (b->personal || inc->visibility != WF__INCIDENT_VISIBILITY__QUIET)
        wf_standalone_put(out, ": ", inc->title, max, "");
    if (!b->incident) {
        wf_standalone_put(out, "<dt>Commander<dd>", v->beside->commander, max, "");
        return;
    }
    if (own && strcmp(own->id, inc->id) != 0)
        wf_standalone_put(out, "<small>", own->id, max, " was merged into it.</small>");
    wf_buf_printf(out, "<dt>State<dd>%s", wf_standalone_incident_state(inc));
    put_impact(out, inc->impact);
    if (!b->sitrep && !inc->resolved_at)
        wf_buf_puts(out, "<dt>Sitrep<dd>None yet");
    put_roles(out, b, max);
    // Otherwise the page has a button for that call.
    if (!inc->resolved_at && (!b->call_url || strcmp(b->call_url, inc->call_url) != 0))
        put_call(out, inc->call_url, 4 * max);
}

// --- notes ---

// Leaves the note's last line open after the author.
static void open_note(struct wf_buf *out, const struct wf_earlier_note *n,
                      enum wf_briefing_form form)
{
    if (form == WF_BRIEFING_WHOLE) {
        wf_buf_puts(out, "<div><div class=\"prose\" dir=\"auto\">");
        wf_markdown_html(out, n->note->text, 3);
        wf_buf_puts(out, "</div>");
    } else {
        wf_standalone_put(out, "<div><p dir=\"auto\">", n->note->text, EXCERPT, "</p>");
    }
    wf_standalone_put(out, "<small><bdi>", n->author, NAME, "</bdi>");
}

static void put_own_note(struct wf_buf *out, const struct wf_link_view *v,
                         const struct wf_earlier_note *n, enum wf_briefing_form form)
{
    open_note(out, n, form);
    wf_reader_time_and_distance(out, ", ", &v->clock, wf_timestamp_ms(n->note->created_at));
    wf_buf_puts(out, "</small></div>\n");
}

void wf_link_put_own_notes(struct wf_buf *out, const struct wf_link_view *v,
                           enum wf_briefing_form form)
{
    const struct wf_briefing *b = &v->briefing;
    size_t all = b->all_own_notes;

    if (all == 0)
        return;
    if (b->n_own_notes == 0 || form == WF_BRIEFING_LINKED) {
        wf_buf_puts(out, "<a class=\"card body row\"");
        if (b->n_own_notes == 0)
            put_console_href(out, v, "/alerts/", b->noted_alert);
        else
            wf_buf_puts(out, " href=\"?" WF_LINK_NOTES "\">");
        wf_buf_printf(out, "<h2 class=\"grow\">%zu note%s</h2><span class=\"link\">%s</span></a>\n",
                      all, all == 1 ? "" : "s", b->n_own_notes == 0 ? "Log in to read" : "Open");
        return;
    }
    wf_buf_puts(out, "<section class=\"card body stack\"><h2>Notes</h2>");
    for (size_t i = 0; i < b->n_own_notes && i < WF_BRIEFING_NOTES; i++)
        put_own_note(out, v, &b->own_notes[i], form);
    if (all > WF_BRIEFING_NOTES || form == WF_BRIEFING_CUT)
        wf_buf_printf(out, "<a href=\"?" WF_LINK_NOTES "\">%s</a>",
                      all > WF_BRIEFING_NOTES ? "Read more notes" : "Read in full");
    wf_buf_puts(out, "</section>\n");
}

void wf_link_notes_page(struct wf_buf *out, const struct wf_link_view *v)
{
    const struct wf_briefing *b = &v->briefing;

    wf_standalone_begin_link(out, "Notes", "solo wide", v->beside->reader, true);
    wf_buf_puts(out, "<div class=\"row\"><a class=\"button compact\" href=\"?\">Back</a>");
    wf_standalone_put(out, "<small class=\"end\">", b->noted_alert, NAME,
                      "</small></div>\n<h1>Notes</h1><section class=\"card body stack\">");
    for (size_t i = 0; i < b->n_own_notes; i++)
        put_own_note(out, v, &b->own_notes[i], WF_BRIEFING_WHOLE);
    if (b->all_own_notes > b->n_own_notes) {
        wf_buf_puts(out, "<a");
        put_console_href(out, v, "/alerts/", b->noted_alert);
        wf_buf_printf(out, "%zu earlier in the console</a>", b->all_own_notes - b->n_own_notes);
    }
    wf_buf_puts(out, "</section>\n");
    wf_standalone_end(out);
}

static void put_earlier_note(struct wf_buf *out, const struct wf_link_view *v,
                             const struct wf_earlier_note *n, enum wf_briefing_form form)
{
    open_note(out, n, form);
    wf_reader_date(out, ", ", &v->clock, wf_timestamp_ms(n->note->created_at));
    wf_buf_puts(out, ", on <a");
    put_console_href(out, v, "/alerts/", n->alert_id);
    wf_standalone_put(out, "", n->alert_id, NAME, "</a></small></div>\n");
}

void wf_link_put_earlier_notes(struct wf_buf *out, const struct wf_link_view *v,
                               enum wf_briefing_form form)
{
    const struct wf_briefing *b = &v->briefing;

    if (b->n_notes == 0)
        return;
    if (form == WF_BRIEFING_LINKED) {
        wf_buf_puts(out, "<a");
        put_console_href(out, v, "/alerts/", b->notes[0].alert_id);
        wf_buf_puts(out, "Notes from last time</a>\n");
        return;
    }
    wf_buf_puts(out, "<section class=\"card body stack\"><h2>Notes from last time</h2>");
    for (size_t i = 0; i < b->n_notes; i++)
        put_earlier_note(out, v, &b->notes[i], form);
    wf_buf_puts(out, "</section>\n");
}
