// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/link_guidance.h"

#include "base/text/markup.h"
#include "base/text/words.h"
#include "documents/markdown/markdown.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/runbook_text.h"
#include "proto/time.h"
#include "html/standalone/frame.h"

enum { TITLE = 130, LINE = 400, CHANGES_SHOWN = 3 };

// --- the runbook ---

bool wf_link_shows_runbook(const struct wf_link_view *v)
{
    return v->beside->runbook && v->briefing.personal &&
           !(v->delivery->service && v->delivery->service->runbooks_need_login);
}

static void put_title(struct wf_buf *out, const Wf__Runbook *r)
{
    wf_standalone_icon(out, WF_ICON_DOC);
    wf_buf_puts(out, "<h2 class=\"grow\">Runbook");
    if (*r->display_name)
        wf_standalone_put(out, "<small>", r->display_name, TITLE, "</small>");
    wf_buf_puts(out, "</h2>");
}

static void put_edited(struct wf_buf *out, const struct wf_link_view *v)
{
    wf_reader_date(out, "<small>Edited ", &v->clock,
                   wf_timestamp_ms(v->beside->runbook->updated_at));
    wf_buf_puts(out, "</small>");
}

static void put_body(struct wf_buf *out, const Wf__Runbook *r, int top_heading)
{
    wf_buf_puts(out, "<div class=\"body prose\" dir=\"auto\">");
    wf_markdown_html(out, wf_runbook_content(r->body), top_heading);
    wf_buf_puts(out, "</div>");
}

void wf_link_put_runbook(struct wf_buf *out, const struct wf_link_view *v,
                         enum wf_runbook_form form)
{
    const Wf__Runbook *r = v->beside->runbook;

    if (!r)
        return;
    if (!wf_link_shows_runbook(v)) {
        wf_standalone_put(out, "<a class=\"card body row\" href=\"", v->console ? v->console : "",
                          LINE, "/alerts/");
        wf_standalone_put(out, "", v->delivery->alert->id, TITLE, "\">");
        wf_standalone_icon(out, WF_ICON_KEY);
        wf_buf_puts(out, "<h2 class=\"grow\">Runbook</h2><span class=\"link\">Log in to read"
                         "</span></a>\n");
    } else if (form == WF_RUNBOOK_LINKED) {
        wf_buf_puts(out, "<a class=\"card body row\" href=\"?" WF_LINK_RUNBOOK "\">");
        put_title(out, r);
        wf_buf_puts(out, "<span class=\"link\">Open</span></a>\n");
    } else {
        wf_buf_printf(out, "<details class=\"card\"%s><summary class=\"body row\">",
                      form == WF_RUNBOOK_OPEN ? " open" : "");
        put_title(out, r);
        if (form == WF_RUNBOOK_OPEN)
            put_edited(out, v);
        else
            wf_buf_puts(out, "<span class=\"link\">Read</span>");
        wf_buf_puts(out, "</summary>");
        put_body(out, r, 3);
        wf_buf_puts(out, "</details>\n");
    }
}

void wf_link_runbook_page(struct wf_buf *out, const struct wf_link_view *v)
{
    const Wf__Runbook *r = v->beside->runbook;
    const char *title = wf_text_or(r->display_name, "Runbook");

    wf_standalone_begin_link(out, title, "solo wide", v->beside->reader, true);
    wf_standalone_put(out, "<div class=\"row\"><a class=\"button compact\" href=\"?\">Back to ",
                      v->delivery->alert->id, TITLE, "</a><span class=\"end\">");
    put_edited(out, v);
    wf_standalone_put(out, "</span></div>\n<h1>", title, LINE, "</h1>\n");
    wf_standalone_put(out, "<p class=\"dim\">", wf_alert_title(v->delivery->alert), LINE,
                      "</p>\n<div class=\"card\">");
    put_body(out, r, 2);
    wf_buf_puts(out, "</div>\n");
    wf_standalone_end(out);
}

// --- changes ---

// "Postgres: 4790: Cache tax rates · Tomas Berg". The alert's own service is not named.
static void put_change(struct wf_buf *out, const Wf__ServiceChange *c, size_t max)
{
    size_t before = out->len;

    wf_buf_puts(out, "<a rel=\"noreferrer\" href=\"");
    bool linked = wf_is_web_url(c->url) && wf_markup_text(out, c->url, max);
    if (linked)
        wf_buf_puts(out, "\">");
    else
        out->len = before;
    if (c->dependency)
        wf_standalone_put(out, "", c->service_name, max, ": ");
    wf_standalone_put(out, "", c->summary, max, linked ? "</a>" : "");
    if (*c->author_name)
        wf_standalone_put(out, " · ", c->author_name, max, "");
}

void wf_link_put_last_change(struct wf_buf *out, const struct wf_link_view *v, size_t max)
{
    if (v->beside->n_changes == 0)
        return;
    const Wf__ServiceChange *c = v->beside->changes[0];
    wf_reader_time_and_distance(out, "<dt>Last deploy<dd>", &v->clock, wf_timestamp_ms(c->at));
    wf_buf_puts(out, "<small>");
    put_change(out, c, max);
    wf_buf_puts(out, "</small>");
}

void wf_link_put_changes(struct wf_buf *out, const struct wf_link_view *v, size_t max)
{
    const struct wf_beside *b = v->beside;

    if (b->n_changes == 0)
        return;
    wf_buf_puts(out, "<section class=\"card body stack tight\">");
    for (size_t i = 0; i < b->n_changes && i < CHANGES_SHOWN; i++) {
        wf_reader_time_and_distance(out, i == 0 ? "<p><b>Last deploy:</b> " : "<p>", &v->clock,
                                    wf_timestamp_ms(b->changes[i]->at));
        wf_buf_puts(out, "<small>");
        put_change(out, b->changes[i], max);
        wf_buf_puts(out, "</small></p>");
    }
    if (b->n_changes > CHANGES_SHOWN)
        wf_buf_puts(out, "<small>and more in the console</small>");
    wf_buf_puts(out, "</section>\n");
}
