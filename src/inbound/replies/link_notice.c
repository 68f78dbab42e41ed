// SPDX-License-Identifier: Apache-2.0
// The page behind the link of a quiet notice about alerts that wait.
#include "domain/pager/delivery/outage_notice.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/alert_status.h"
#include "inbound/replies/link_parts.h"

static const char *state_of(const Wf__Alert *m)
{
    // An acknowledged symptom waits before its acknowledgement has expired.
    return !m->resolved_at && m->symptom && m->symptom->pages_at ? "waiting"
                                                                 : wf_alert_status_word(m, false);
}

static void put_noticed_alerts(struct link_page *p, const struct wf_link_outage *o)
{
    if (o->n_noticed == 0)
        return;
    wf_buf_puts(p->out, "<section class=\"card body stack\">");
    for (size_t i = 0; i < o->n_noticed; i++) {
        const Wf__Alert *m = o->noticed[i].alert;
        put(p, "<p>", wf_signal_current(m).summary, LINE, "<small>");
        put(p, "", o->noticed[i].service, NAME, ", ");
        put(p, "", m->id, NAME, ", ");
        wf_buf_printf(p->out, "%s</small></p>\n", state_of(m));
    }
    wf_buf_puts(p->out, "</section>\n");
}

static void put_console_link(struct link_page *p, const struct wf_link_outage *o)
{
    const char *incident = o->n_waits > 0 ? o->waits[0].incident_id : "";

    wf_standalone_put(p->out, "<a class=\"button compact plain\" href=\"",
                      wf_arena_printf(p->arena, "%s/%s%s", p->v->console ? p->v->console : "",
                                      *incident ? "i/" : "alerts", incident),
                      SIZE_MAX, "\">Open in console");
    wf_standalone_icon(p->out, WF_ICON_OUT);
    wf_buf_puts(p->out, "</a>\n");
}

static const char *heading_of(struct link_page *p, const struct wf_link_outage *o)
{
    unsigned n = o->n_waits > 0 ? o->waits[0].alerts : 0;

    if (!p->v->briefing.personal || p->v->briefing.needs_login || p->v->changed_outage)
        return "Alerts that wait";
    if (!wf_is_notice_to_team(p->page))
        return o->n_waits > 0 ? wf_arena_printf(p->arena, "The outage of %s", o->waits[0].name)
                              : "No alert waits any more";
    if (n == 0)
        return "Your alerts no longer wait";
    return n == 1 ? "1 alert is not paging you"
                  : wf_arena_printf(p->arena, "%u alerts are not paging you", n);
}

static void put_notice_page(struct link_page *p)
{
    const struct wf_link_outage *o = &p->v->briefing.outage;
    const char *heading = heading_of(p, o);
    bool pages_us = wf_link_alert_waits(p) && !p->v->changed_outage;

    wf_standalone_begin_link(p->out, heading, p->v->tapped ? "solo tapped" : "solo",
                             p->v->beside->reader, false);
    p->has_banner = false;
    wf_link_put_notice(p, p->v->notice);
    put(p, "<h1>", heading, LINE, "</h1>\n");
    if (!p->v->briefing.personal || p->v->briefing.needs_login) {
        wf_buf_puts(p->out, "<p>Others may have this link. Log in to see these alerts, or to page "
                            "for them.</p>\n");
    } else if (p->v->changed_outage) {
        wf_link_put_outage_change(p);
    } else if (wf_is_notice_to_team(p->page)) {
        if (pages_us)
            wf_link_put_own_wait(p, &o->waits[0]);
        put_noticed_alerts(p, o);
    } else {
        wf_link_put_whole_outage(p);
    }
    put_console_link(p, o);
    wf_buf_puts(p->out, pages_us ? "<div class=\"dock\">" : "<div class=\"dock idle\">");
    if (pages_us) {
        wf_buf_puts(p->out, "<small>If your problem is another one:</small>");
        wf_link_put_page_us(p, &o->waits[0], "go");
    }
    wf_buf_puts(p->out, "</div>\n");
    wf_standalone_end(p->out);
}

void wf_link_notice_page(struct wf_buf *out, const struct wf_link_view *v)
{
    struct wf_arena arena;

    if (!wf_arena_try_sure(&arena)) {
        out->failed = true;
        return;
    }
    struct link_page p = {
        .out = out, .arena = &arena, .v = v, .page = v->delivery->page, .share = SHARES};
    put_notice_page(&p);
    wf_arena_free(&arena);
}
