// SPDX-License-Identifier: Apache-2.0
// The HTML part: tables and inline styles, because many clients know nothing else. A client that
// drops the <style> block shows the light colours, and Markdown in its own default style.
#include <string.h>

#include "base/assert.h"
#include "base/text/markup.h"
#include "documents/markdown/markdown.h"
#include "delivery/notify/email/email.h"
#include "domain/pager/match/signal.h"
#include "style/base.h"

enum { HTML_MAX = 2 * 1024 * 1024, LONG_HEADING = 120 };

#define FONT  "font-family:-apple-system,'Segoe UI',Roboto,Helvetica,Arial,sans-serif;"
#define MONO  "font-family:ui-monospace,Menlo,Consolas,monospace;"
#define TABLE "<table role=\"presentation\" width=\"100%\" cellpadding=\"0\" cellspacing=\"0\" "
#define INK   "<td class=\"ink\" style=\"" FONT "color:{ink};word-break:break-word;"
#define DIM   "<td class=\"dim\" style=\"" FONT "color:{ink-2};"

static const char style[] =
    "<style>.prose p,.prose ul,.prose ol,.prose pre,.prose blockquote,.prose table{margin:2px 0 "
    "8px}"
    ".prose ul,.prose ol{padding-left:22px}.prose a{color:{you}}"
    ".prose h3,.prose h4,.prose h5,.prose h6{margin:8px 0 2px;font-size:15px}"
    ".prose code{" MONO "font-size:13px}.prose pre{white-space:pre-wrap}"
    ".prose table{display:block;overflow-x:auto;border-collapse:collapse}"
    ".prose td,.prose th{padding:4px 8px;border:1px solid {line};word-break:normal}"
    ".prose blockquote{padding-left:12px;border-left:3px solid {line}}"
    "@media (prefers-color-scheme:dark){.canvas{background:{dark canvas}!important}"
    ".card{background:{dark paper}!important;border-right-color:{dark line}!important;"
    "border-bottom-color:{dark line}!important;border-left-color:{dark line}!important}"
    ".ink{color:{dark ink}!important}.dim{color:{dark ink-2}!important}"
    ".ink,.dim,.prose td,.prose th,.prose blockquote{border-color:{dark line}!important}"
    ".link,.prose a{color:{dark you}!important}.well{background:{dark wash}!important}"
    ".button{background:{dark you-fill}!important}"
    ".you{background:{dark you-wash}!important;color:{dark you}!important}"
    ".fire{background:{dark fire-wash}!important;color:{dark fire}!important}"
    ".warn{background:{dark warn-wash}!important;color:{dark warn}!important}"
    ".ok{background:{dark ok-wash}!important;color:{dark ok}!important}}</style>";

// Each is a class, and the tokens NAME and NAME-wash.
static const char *const tones[] = {[WF_TONE_INFO] = "you",
                                    [WF_TONE_URGENT] = "fire",
                                    [WF_TONE_WARNING] = "warn",
                                    [WF_TONE_GOOD] = "ok"};

struct html {
    struct wf_arena *a;
    struct wf_buf *out;
    const struct wf_email *e;
};

// Clients do not know CSS variables, so a token's value is looked up in base.css.
static void put_token(const struct html *h, const char *name, size_t length)
{
    static const char css[] = WF_CSS_BASE, dark[] = "dark ";
    size_t skip = strncmp(name, dark, strlen(dark)) == 0 ? strlen(dark) : 0;
    const char *from = skip ? strstr(css, "prefers-color-scheme:dark") : css;
    const char *key = wf_arena_printf(h->a, "--%.*s:", (int)(length - skip), name + skip);
    const char *value = from ? strstr(from, key) : NULL;

    WF_ASSERT(value);
    value += strlen(key);
    wf_buf_append(h->out, value, strcspn(value, ";}"));
}

// Appends Watchfire's own markup, in which {ink} and {dark ink} stand for colours.
static void put(const struct html *h, const char *markup)
{
    for (const char *p = markup; *p; p++) {
        size_t n = *p == '{' ? strspn(p + 1, "abcdefghijklmnopqrstuvwxyz2- ") : 0;
        if (n > 0 && p[1 + n] == '}') {
            put_token(h, p + 1, n);
            p += n + 1;
        } else {
            wf_buf_putc(h->out, *p);
        }
    }
}

// Appends the text between two pieces of markup, or nothing if it is empty.
static void wrap(const struct html *h, const char *before, const char *text, const char *after)
{
    if (!wf_email_has(text))
        return;
    put(h, before);
    wf_markup_text(h->out, text, HTML_MAX);
    put(h, after);
}

static void put_link(const struct html *h, struct wf_email_link link, const char *attributes)
{
    if (!wf_email_has(link.url))
        return;
    wrap(h, " <a href=\"", link.url, "\" ");
    put(h, attributes);
    wrap(h, ">", link.text, "</a>");
}

static void put_badges(const struct html *h)
{
    const char *tone = tones[h->e->tone];

    put(h, "<tr>" INK "padding:22px 24px 0\">");
    for (size_t i = 0; i < sizeof h->e->badges / sizeof *h->e->badges; i++) {
        const char *colours =
            i == 0 && h->e->tone == WF_TONE_URGENT
                ? "style=\"background:{fire-fill};color:{on-fill};"
                : wf_arena_printf(h->a, "class=\"%s\" style=\"background:{%s-wash};color:{%s};",
                                  tone, tone, tone);
        wrap(h,
             wf_arena_printf(h->a,
                             "<span %sdisplay:inline-block;padding:2px 8px;border-radius:5px;"
                             "font-size:12px;font-weight:600\">",
                             colours),
             h->e->badges[i], "</span> ");
    }
    put(h, "</td></tr>\n");
}

static void put_button(const struct html *h)
{
    if (!wf_email_has(h->e->button.url))
        return;
    put(h, "<tr><td style=\"padding:18px 24px 0\">" TABLE "><tr><td class=\"button\" "
           "align=\"center\" bgcolor=\"{you-fill}\" style=\"border-radius:6px\">");
    put_link(h, h->e->button,
             "style=\"" FONT "display:block;padding:12px 16px;color:{on-fill};font-size:15px;"
             "font-weight:600;text-decoration:none\"");
    put(h, "</td></tr></table></td></tr>\n");
}

static void put_note(const struct html *h)
{
    if (!wf_email_has(h->e->note) && !wf_email_has(h->e->other.url))
        return;
    put(h, "<tr>" DIM "padding:10px 24px 0;font-size:13px;line-height:18px;text-align:center\">");
    wrap(h, "", h->e->note, "");
    put_link(h, h->e->other, "class=\"link\" style=\"color:{you}\"");
    put(h, "</td></tr>\n");
}

static void put_facts(const struct html *h)
{
#define ROW "padding:8px 0;border-top:1px solid {line};font-size:14px;vertical-align:top"
    if (!h->e->facts[0].name)
        return;
    put(h, "<tr><td style=\"padding:16px 24px 0\">" TABLE ">\n");
    for (size_t i = 0; i < WF_EMAIL_FACTS && h->e->facts[i].name; i++) {
        const struct wf_email_fact *f = &h->e->facts[i];
        wrap(h, "<tr>" DIM ROW ";padding-right:8px;width:104px\">", f->name, "</td>" INK ROW "\">");
        if (wf_is_web_url(f->value))
            put_link(h, (struct wf_email_link){f->value, f->value},
                     "class=\"link\" style=\"color:{you};word-break:break-all\"");
        else
            wrap(h, "<span dir=\"auto\">", f->value, "</span>");
        put(h, "</td></tr>\n");
    }
    put(h, "</table></td></tr>\n");
}

static void put_items(const struct html *h)
{
    for (size_t i = 0; i < WF_EMAIL_ITEMS && h->e->items[i].title; i++) {
        const struct wf_email_item *item = &h->e->items[i];
        wrap(h,
             "<tr>" DIM "padding:20px 24px 0\"><h2 style=\"margin:0;font-size:13px;"
             "font-weight:600\">",
             item->heading, "</h2></td></tr>\n");
        put(h, "<tr>" INK "padding:8px 24px 0;font-size:15px;line-height:21px\">");
        wrap(h, "<b dir=\"auto\" style=\"font-weight:600\">", item->title, "</b> ");
        wrap(h, "", item->text, "");
        wrap(h,
             "<div class=\"well\" style=\"margin:6px 0 4px;padding:8px 10px;border-radius:6px;"
             "background:{wash};font-size:14px;line-height:20px\">",
             item->advice, "</div>");
        put(h, "</td></tr>\n");
    }
}

// A table scrolls sideways on a phone; a paragraph wraps.
static void put_aligned(const struct html *h, const char *text)
{
    for (const char *p = text; *p; p += strspn(p, "\n")) {
        const char *gap = strstr(p, "\n\n");
        size_t n = gap ? (size_t)(gap - p) : strlen(p);
        const char *paragraph = wf_arena_copy(h->a, p, n);
        wrap(h,
             strstr(paragraph, "  ")
                 ? "<div class=\"well\" style=\"" MONO "margin:0 0 10px;padding:8px 10px;"
                   "border-radius:6px;background:{wash};font-size:12px;line-height:17px;"
                   "white-space:pre;overflow-x:auto\">"
                 : "<div style=\"margin:0 0 10px\">",
             paragraph, "</div>");
        p += n;
    }
}

static void put_sections(const struct html *h)
{
    for (size_t i = 0; i < WF_EMAIL_SECTIONS; i++) {
        const struct wf_email_section *s = &h->e->sections[i];
        if (!wf_email_has(s->text))
            continue;
        put(h, "<tr>" INK "padding:10px 24px 0;font-size:14px;line-height:20px\">");
        wrap(h,
             "<h2 class=\"dim\" style=\"margin:0;color:{ink-2};font-size:12px;font-weight:600\">",
             s->label, "</h2>");
        if (s->format == WF_EMAIL_ALIGNED) {
            put_aligned(h, s->text);
        } else if (s->format == WF_EMAIL_QUOTED) {
            wrap(h,
                 "<div class=\"well\" dir=\"auto\" style=\"" MONO "margin-top:4px;padding:8px 10px;"
                 "border-radius:6px;background:{wash};font-size:12px;line-height:17px;"
                 "white-space:pre-wrap\">",
                 s->text, "</div>");
        } else {
            put(h, "<div class=\"prose\" dir=\"auto\">");
            wf_markdown_html(h->out, s->text, wf_email_has(s->label) ? 3 : 2);
            put(h, "</div>");
        }
        put(h, "</td></tr>\n");
    }
}

static void put_card(const struct html *h)
{
    const struct wf_email *e = h->e;

    put(h,
        wf_arena_printf(h->a,
                        "<tr><td>%sclass=\"card\" style=\"table-layout:fixed;background:{paper};"
                        "border:1px solid {line};border-top:4px solid {%s};border-radius:8px\">\n",
                        TABLE, tones[e->tone]));
    put_badges(h);
    put(h, "<tr>" INK "padding:10px 24px 0\"><h1 dir=\"auto\" style=\"margin:0;font-weight:600;");
    put(h, strlen(e->heading) > LONG_HEADING ? "font-size:17px;line-height:23px\">"
                                             : "font-size:21px;line-height:27px\">");
    wrap(h, "", e->heading, "");
    put(h, "</h1></td></tr>\n");
    wrap(h, "<tr>" DIM "padding:6px 24px 0;font-size:14px;line-height:20px\">", e->lead,
         "</td></tr>\n");
    put_items(h);
    if (e->button_first) {
        put_button(h);
        put_note(h);
        put_facts(h);
        put_sections(h);
    } else {
        put_sections(h);
        put_facts(h);
        put_button(h);
        put_note(h);
    }
    put(h, "<tr><td style=\"height:20px\"></td></tr></table></td></tr>\n");
}

const char *wf_email_html(struct wf_arena *a, const struct wf_email *e)
{
    WF_SCOPED_BUF(out, HTML_MAX);
    const struct html h = {a, &out, e};
    bool wide = e->sections[0].format == WF_EMAIL_ALIGNED; // for 80 columns

    put(&h, "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">"
            "<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">"
            "<meta name=\"color-scheme\" content=\"light dark\">");
    wrap(&h, "<title>", wf_email_subject(a, e), "</title>");
    put(&h, style);
    put(&h,
        "</head>\n<body class=\"canvas\" style=\"margin:0;background:{wash}\"><div role=\"main\">");
    wrap(&h, "<div style=\"display:none\">", e->lead, "</div>"); // the inbox's preview
    put(&h, TABLE "class=\"canvas\" style=\"background:{wash}\"><tr>"
                  "<td align=\"center\" style=\"padding:16px\">" TABLE "style=\"text-align:left;");
    put(&h, wide ? "max-width:680px\">\n" : "max-width:560px\">\n");
    wrap(&h, "<tr>" INK "padding:0 2px 10px;font-size:14px;font-weight:600\">",
         wf_email_has(e->brand) ? e->brand : "Watchfire", "</td></tr>\n");
    put_card(&h);
    put(&h, "<tr>" DIM "padding:12px 2px 4px;font-size:12px;line-height:18px\">");
    wrap(&h, "", wf_email_footer(a, e), "");
    put_link(&h, e->footer, "class=\"dim\" style=\"color:{ink-2};text-decoration:underline\"");
    put(&h, "</td></tr></table></td></tr></table></div></body></html>\n");
    return out.failed ? "" : wf_arena_copy(a, out.data, out.len);
}
