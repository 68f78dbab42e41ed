// SPDX-License-Identifier: Apache-2.0
#include "html/standalone/updates_page.h"

#include "base/text/words.h"
#include "documents/markdown/markdown.h"
#include "domain/pager/match/signal.h"
#include "proto/names.h"
#include "proto/time.h"
#include "html/standalone/frame.h"

const char *wf_standalone_incident_state(const Wf__Incident *inc)
{
    if (inc->state == WF__INCIDENT_STATE__RESOLVED)
        return *inc->duplicate_of ? "Merged" : "Resolved";
    return inc->state == WF__INCIDENT_STATE__MAJOR       ? "Major incident"
           : inc->state == WF__INCIDENT_STATE__CONFIRMED ? "Confirmed"
                                                         : "Investigating";
}

static void put_heading(struct wf_buf *out, const Wf__Incident *inc)
{
    bool resolved = inc->state == WF__INCIDENT_STATE__RESOLVED;
    bool severe = inc->severity <= WF__SEVERITY__SEV2;

    wf_buf_printf(out,
                  "<div class=\"row\"><span class=\"badge %s\">%s</span>"
                  "<span class=\"badge %s\">%s</span>",
                  resolved ? "dim"
                  : severe ? "solid"
                           : "warn",
                  wf_enum_name(&wf__severity__descriptor, (int)inc->severity),
                  resolved ? "ok"
                  : severe ? "fire"
                           : "warn",
                  wf_standalone_incident_state(inc));
    wf_standalone_put(out, "<small>", inc->id, SIZE_MAX, "</small></div>\n");
    wf_standalone_put(out, "<h1 class=\"large\">", inc->title, SIZE_MAX, "</h1>\n");
}

static void put_facts(struct wf_buf *out, const struct wf_incident_updates *u,
                      const struct wf_reader_clock *clock)
{
    const Wf__Incident *inc = u->incident;
    wf_unix_ms next = wf_timestamp_ms(inc->next_sitrep_due_at);

    wf_standalone_put(out, "<dl class=\"card body facts\"><dt>Commander<dd>",
                      wf_text_or(u->commander, "Nobody"), SIZE_MAX, "");
    wf_reader_time_and_distance(out, "<dt>Declared<dd>", clock, wf_timestamp_ms(inc->declared_at));
    if (inc->resolved_at)
        wf_reader_time_and_distance(out, *inc->duplicate_of ? "<dt>Merged<dd>" : "<dt>Resolved<dd>",
                                    clock, wf_timestamp_ms(inc->resolved_at));
    else if (next != 0)
        wf_reader_time_and_distance(
            out, next > clock->now ? "<dt>Next sitrep<dd>By " : "<dt>Next sitrep<dd>Was due at ",
            clock, next);
    wf_buf_puts(out, "</dl>\n");
}

void wf_standalone_sitrep(struct wf_buf *out, const Wf__Sitrep *s,
                          const struct wf_reader_clock *clock)
{
    const char *const sections[][2] = {{"What is broken", s->what_is_broken},
                                       {"Impact", s->impact},
                                       {"What is being done", s->being_done},
                                       {"Who is working on it", s->who}};

    wf_buf_puts(out, "<article class=\"card body stack\"><div><h2>Sitrep");
    if (s->number != 0)
        wf_buf_printf(out, " %u", s->number);
    if (s->no_quorum)
        wf_buf_puts(out, s->no_quorum->superseded ? " (superseded)" : " (no quorum)");
    wf_buf_puts(out, "</h2>");
    wf_reader_time_and_distance(out, s->version > 1 ? "<small>Corrected at " : "<small>", clock,
                                wf_timestamp_ms(s->posted_at));
    wf_buf_puts(out, "</small></div>\n");
    for (size_t i = 0; i < sizeof sections / sizeof *sections; i++) {
        wf_buf_printf(out, "<div><h3><small>%s</small></h3><div class=\"prose\">", sections[i][0]);
        wf_markdown_html(out, sections[i][1], 4);
        wf_buf_puts(out, "</div></div>\n");
    }
    wf_buf_puts(out, "</article>\n");
}

void wf_updates_page(struct wf_buf *out, const struct wf_incident_updates *u,
                     const struct wf_reader_clock *clock, wf_unix_ms expires_at, bool stale)
{
    const Wf__Incident *inc = u->incident;

    wf_standalone_begin_link(out, inc->title, "solo wide", NULL, true);
    if (stale) {
        wf_standalone_notice(out, "warn", WF_ICON_INFO);
        wf_buf_puts(out, "<b>This page may be out of date.</b> Reload it in a few minutes.");
        wf_buf_puts(out, WF_NOTICE_END);
    }
    put_heading(out, inc);
    if (inc->resolved_at && *inc->duplicate_of) {
        wf_standalone_notice(out, "you", WF_ICON_INFO);
        wf_standalone_put(out, "This incident was merged into ", inc->duplicate_of, SIZE_MAX,
                          "." WF_NOTICE_END);
    } else if (u->merged) {
        wf_standalone_notice(out, "you", WF_ICON_INFO);
        wf_standalone_put(out, "<span>", u->merged->id, SIZE_MAX,
                          " was merged into this incident: ");
        wf_standalone_put(out, "<bdi>", u->merged->title, SIZE_MAX, "</bdi></span>" WF_NOTICE_END);
    }
    put_facts(out, u, clock);
    for (size_t i = 0; i < u->n_sitreps; i++)
        wf_standalone_sitrep(out, u->sitreps[i], clock);
    if (u->n_sitreps == 0)
        wf_buf_printf(out, "<p class=\"card body dim\">There is no sitrep%s.</p>\n",
                      inc->resolved_at ? "" : " yet");
    else if (inc->last_sitrep > u->n_sitreps)
        wf_buf_puts(out, "<p class=\"dim\">Earlier sitreps are not shown.</p>\n");
    wf_reader_time(out, "<small>Anybody with this link can read this page, until ", clock,
                   expires_at);
    wf_buf_puts(out, ". Reload it to see new sitreps.</small>\n");
    wf_standalone_end(out);
}
