// SPDX-License-Identifier: Apache-2.0
#include "html/site/updates.h"

#include <string.h>

#include "base/text/base64.h"
#include "base/text/date.h"
#include "documents/markdown/markdown.h"
#include "domain/pager/postmortem.h"
#include "domain/pager/time/ical.h"
#include "domain/pager/affected.h"

enum {
    NAMED = 4,          // components in a sentence
    ROW_TEXT_MAX = 500, // a longer maintenance notice is only on its own page
    CALENDAR_MAX = 4096,
};

void wf_site_body(const struct wf_pen *p, const Wf__Bulletin *b, int top_heading)
{
    if (b->kind != WF__BULLETIN_KIND__POST_MORTEM) {
        wf_markdown_html(p->out, b->body, top_heading);
        return;
    }
    struct wf_postmortem_text text = wf_postmortem_of_bulletin(p->arena, b);
    for (size_t i = 0; i < text.n_sections; i++) {
        const struct wf_postmortem_section *section = &text.sections[i];
        if (*section->heading)
            wf_put(p, "<h%u>%s</h%u>", (unsigned)top_heading, section->heading,
                   (unsigned)top_heading);
        wf_markdown_html(p->out, section->markdown, top_heading + (*section->heading != '\0'));
    }
}

void wf_site_update(const struct wf_pen *p, const struct wf_story *s, size_t i, const char *tag,
                    enum wf_frame_kind kind)
{
    const Wf__Bulletin *b = s->posts[i];
    wf_put(p, "<%s id=u%u><b>%s</b> <small>", tag, (unsigned)b->number, wf_bulletin_word(b->kind));
    wf_frame_time(p, b->at_ms, kind);
    wf_put(p, "</small><div class=prose dir=auto>");
    wf_site_body(p, b, 3);
    wf_put(p, "</div>");
    if (i == 0 && kind == WF_FRAME_LIVE && b->next_ms > p->facts->now) {
        wf_put(p, "<p class=next>");
        wf_frame_icon(p, "M8 2a6 6 0 1 0 .01 0M8 5v3l2 1.5");
        wf_put(p, " Next update by ");
        wf_frame_time(p, b->next_ms, kind);
        wf_put(p, "</p>");
    }
    wf_put(p, "</%s>\n", tag);
}

const Wf__Bulletin *wf_story_postmortem_post(const struct wf_story *s)
{
    for (size_t i = 0; i < s->n; i++)
        if (s->posts[i]->kind == WF__BULLETIN_KIND__POST_MORTEM)
            return s->posts[i];
    return NULL;
}

enum wf_impact wf_story_state(const struct wf_story *s)
{
    const Wf__Bulletin *b = s->posts[0];
    if (wf_story_has_recovered(s))
        return WF_IMPACT_NONE;
    return b->level == WF__STORY_LEVEL__PLANNED ? WF_IMPACT_MAINTENANCE
                                                : wf_bulletin_impact(b, NULL);
}

const char *wf_story_state_words(const struct wf_story *s)
{
    const Wf__Bulletin *b = s->posts[0];
    if (b->level == WF__STORY_LEVEL__PLANNED)
        return "Scheduled";
    if (b->level == WF__STORY_LEVEL__MAINTENANCE)
        return "In progress";
    if (wf_story_has_recovered(s))
        return "Components recovered";
    if (b->level != WF__STORY_LEVEL__UNSPECIFIED)
        return wf_impact_words(wf_story_state(s));
    return wf_story_is_maintenance(s) || b->kind == WF__BULLETIN_KIND__MERGED
               ? wf_bulletin_word(b->kind)
               : "Resolved";
}

const char *wf_site_few(const struct wf_pen *p, const char *const *names, size_t n)
{
    const char *words[NAMED];
    if (n <= NAMED)
        return wf_bulletin_list(p->arena, names, n);
    for (size_t i = 0; i < NAMED - 1; i++)
        words[i] = names[i];
    words[NAMED - 1] = wf_arena_printf(p->arena, "%zu more", n - (NAMED - 1));
    return wf_bulletin_list(p->arena, words, NAMED);
}

// --- rows ---

// The event is in the link itself, so that the mirror needs no file for it.
static void put_calendar_link(const struct wf_pen *p, const Wf__Bulletin *b)
{
    WF_SCOPED_BUF(event, CALENDAR_MAX);
    wf_buf_puts(&event, "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//Watchfire//Status//EN\r\n"
                        "BEGIN:VEVENT\r\n");
    wf_ical_line(&event, "UID", wf_pen_url(p, b));
    wf_ical_line(&event, "URL", wf_pen_url(p, b));
    wf_ical_line(&event, "DTSTAMP", WF_UTC_TEXT(b->at_ms, WF_DATE_ICAL));
    wf_ical_line(&event, "DTSTART", WF_UTC_TEXT(b->starts_ms, WF_DATE_ICAL));
    wf_ical_line(&event, "DTEND", WF_UTC_TEXT(b->ends_ms, WF_DATE_ICAL));
    wf_ical_line(&event, "SUMMARY", wf_bulletin_plain(p->arena, b->title));
    wf_buf_puts(&event, "END:VEVENT\r\nEND:VCALENDAR\r\n");
    if (event.failed)
        return;
    wf_put(p, "<p class=next><a class=\"button compact\" download=maintenance.ics"
              " href=\"data:text/calendar;base64,");
    wf_base64_put(p->out, event.data, event.len, true);
    wf_put(p, "\">");
    wf_frame_icon(p, "M2 3h12v11H2zM2 7h12M5 1.5V4m6-2.5V4");
    wf_put(p, "Add to calendar</a></p>");
}

// Writes "Major outage for 6 min, degraded performance for 41 min", which is how the monthly totals count it.
static void put_states(const struct wf_pen *p, const struct wf_story *s, enum wf_impact worst)
{
    static const char *const following[WF_IMPACTS] = {
        [WF_IMPACT_DEGRADED] = ", degraded performance", [WF_IMPACT_PARTIAL] = ", partial outage"};
    const struct wf_story_duration d = wf_story_duration(p->facts, s);
    size_t states = 0, written = 0;
    for (int impact = WF_IMPACT_MAJOR; impact >= WF_IMPACT_DEGRADED; impact--)
        states += d.in_state[impact] > 0;
    if (states == 0 || (states == 1 && d.is_whole)) {
        wf_put(p, "%s for %s",
               wf_story_names_no_component(p->facts, s) ? "Incident" : wf_impact_words(worst),
               wf_pen_duration(p, d.ms));
        return;
    }
    for (enum wf_impact impact = WF_IMPACT_MAJOR; impact >= WF_IMPACT_DEGRADED; impact--)
        if (d.in_state[impact] > 0)
            wf_put(p, "%s for %s", written++ == 0 ? wf_impact_words(impact) : following[impact],
                   wf_pen_duration(p, d.in_state[impact]));
}

// Writes how the incident went, and the link to the post-mortem.
static void put_outcome(const struct wf_pen *p, const struct wf_story *s)
{
    enum wf_impact worst = wf_story_worst(s, NULL);
    if (s->posts[0]->level != WF__STORY_LEVEL__UNSPECIFIED)
        wf_put(p, "Ongoing");
    else if (worst != WF_IMPACT_NONE)
        put_states(p, s, worst);
    if (wf_story_corrected(s) != 0)
        wf_put(p, " (corrected)");
    if (wf_story_postmortem_post(s))
        wf_put(p, "%s<a href=\"/incidents/%u\">Read the post-mortem</a>",
               worst != WF_IMPACT_NONE ? " · " : "", (unsigned)s->posts[0]->story);
}

void wf_site_row(const struct wf_pen *p, const struct wf_story *s)
{
    const Wf__Bulletin *b = s->posts[0];
    bool planned = b->level == WF__STORY_LEVEL__PLANNED;
    wf_put(p, "<li class=row>");
    wf_frame_date_tile(p, wf_story_is_maintenance(s) ? b->starts_ms : wf_story_began(s));
    wf_put(p, "<div class=grow><a href=\"/incidents/%u\"><b dir=auto>%s</b></a><small>",
           (unsigned)b->story, b->title);
    if (wf_story_is_maintenance(s)) {
        wf_put(p, planned                                   ? ""
                  : b->kind == WF__BULLETIN_KIND__CANCELLED ? "Cancelled maintenance, "
                                                            : "Maintenance, ");
        wf_frame_window(p, b);
    } else {
        put_outcome(p, s);
    }
    if (planned && b->n_groups > 0)
        wf_put(p, " · Affects %s", wf_site_few(p, b->groups, b->n_groups));
    wf_put(p, "</small>");
    if (planned && strlen(b->body) <= ROW_TEXT_MAX) {
        wf_put(p, "<div class=prose dir=auto>");
        wf_site_body(p, b, 3);
        wf_put(p, "</div>");
    }
    if (planned)
        put_calendar_link(p, b);
    wf_put(p, "</div>");
    if (!planned)
        wf_frame_state(p, wf_story_state(s), "wide", wf_story_state_words(s));
    wf_put(p, "</li>\n");
}
