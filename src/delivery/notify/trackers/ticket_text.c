// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/trackers/ticket_text.h"

#include <glib.h>
#include <string.h>

#include "base/text/date.h"
#include "domain/pager/due_date.h"

#define LINK_TEXT   "Open the post-mortem"
#define WORD_JOINER "\xe2\x81\xa0" // invisible

enum { FACTS = 4 };

struct description {
    const char *lead, *footer; // Watchfire's own words
    struct {
        const char *label, *value; // the value is one line from users; "": left out
    } facts[FACTS];
    const char *link; // or NULL
};

static struct description describe(struct wf_arena *a, const struct wf_ticket_job *job,
                                   const char *console_url)
{
    const Wf__Action *x = job->action;

    return (struct description){
        .lead = wf_arena_printf(a, "Action item %u of %s %s.", x->number,
                                job->drill ? "the drill" : "incident", x->incident_id),
        .facts = {{"Incident", job->incident_title},
                  {"Owner", job->owner},
                  {"Team", job->team},
                  {"Due", wf_arena_text(a, WF_UTC_TEXT(wf_due_date_of(x), "%d %b %Y"))}},
        .link =
            console_url ? wf_arena_printf(a, "%s/i/%s/review", console_url, x->incident_id) : NULL,
        .footer = wf_arena_printf(
            a, "Closing this ticket closes the action item in Watchfire. Reference: %s",
            job->marker),
    };
}

// --- Atlassian Document Format -------------------------------------------------------------------

// link may be NULL.
static void add_paragraph(json_t *content, const char *text, const char *link)
{
    json_t *marks = link ? json_pack("[{ss s{ss}}]", "type", "link", "attrs", "href", link) : NULL;

    json_array_append_new(content, json_pack("{ss s[{ss ss so*}]}", "type", "paragraph", "content",
                                             "type", "text", "text", text, "marks", marks));
}

json_t *wf_ticket_adf(struct wf_arena *a, const struct wf_ticket_job *job, const char *console_url)
{
    struct description d = describe(a, job, console_url);
    json_t *content = json_array();

    add_paragraph(content, d.lead, NULL);
    for (size_t i = 0; i < FACTS; i++)
        if (*d.facts[i].value)
            add_paragraph(content, wf_arena_printf(a, "%s: %s", d.facts[i].label, d.facts[i].value),
                          NULL);
    if (d.link)
        add_paragraph(content, LINK_TEXT, d.link);
    add_paragraph(content, d.footer, NULL);
    return json_pack("{ss si so}", "type", "doc", "version", 1, "content", content);
}

// --- wiki markup and Markdown --------------------------------------------------------------------

// A backslash does not escape every sign, and cannot escape itself. Character references do both.
static void append_wiki_text(GString *out, const char *text)
{
    for (; *text; text++)
        if (g_ascii_ispunct(*text) && !strchr(".,'\"", *text))
            g_string_append_printf(out, "&#%d;", *text);
        else
            g_string_append_c(out, *text);
}

// GitHub finds mentions and references after it has removed Markdown's escapes, except in code.
static void append_code_span(GString *out, const char *text)
{
    size_t longest = 0;

    for (const char *at = text; (at = strchr(at, '`')); at += strspn(at, "`"))
        longest = MAX(longest, strspn(at, "`"));
    g_autofree char *fence = g_strnfill(longest + 1, '`');
    g_string_append_printf(out, "%s %s %s", fence, text, fence);
}

static json_t *markup(const struct description *d, void (*append_text)(GString *, const char *),
                      const char *link_format)
{
    g_autoptr(GString) out = g_string_new(d->lead);

    g_string_append(out, "\n\n");
    for (size_t i = 0; i < FACTS; i++) {
        if (!*d->facts[i].value)
            continue;
        g_string_append_printf(out, "* %s: ", d->facts[i].label);
        append_text(out, d->facts[i].value);
        g_string_append_c(out, '\n');
    }
    if (d->link)
        g_string_append_printf(out, link_format, d->link);
    g_string_append_printf(out, "\n%s", d->footer);
    return json_string(out->str);
}

json_t *wf_ticket_wiki(struct wf_arena *a, const struct wf_ticket_job *job, const char *console_url)
{
    struct description d = describe(a, job, console_url);

    return markup(&d, append_wiki_text, "\n[" LINK_TEXT "|%s]\n");
}

json_t *wf_ticket_markdown(struct wf_arena *a, const struct wf_ticket_job *job,
                           const char *console_url)
{
    struct description d = describe(a, job, console_url);

    return markup(&d, append_code_span, "\n[" LINK_TEXT "](<%s>)\n");
}

json_t *wf_ticket_markdown_updated(struct wf_arena *a, const struct wf_ticket_job *job,
                                   const char *description)
{
    struct description d = describe(a, job, NULL);
    g_autoptr(GString) out = g_string_new(description);

    for (size_t i = 1; i < FACTS; i++) { // the incident's title stays
        const char *start = wf_arena_printf(a, "\n* %s: `", d.facts[i].label);
        const char *old = strstr(out->str, start);
        if (!old)
            continue;
        g_autoptr(GString) line = g_string_new("");
        if (*d.facts[i].value) {
            g_string_append_len(line, start, (gssize)strlen(start) - 1);
            append_code_span(line, d.facts[i].value);
        }
        gssize at = old - out->str;
        g_string_erase(out, at, 1 + (gssize)strcspn(old + 1, "\r\n"));
        g_string_insert(out, at, line->str);
    }
    return strcmp(out->str, description) != 0 ? json_string(out->str) : NULL;
}

// A title has no escapes. An "@" within a word, as in an email address, mentions nobody.
json_t *wf_ticket_github_title(const char *title)
{
    g_autoptr(GString) out = g_string_new("");

    for (const char *at = title; *at; at++) {
        g_string_append_c(out, *at);
        if (*at == '@' && g_ascii_isalnum(at[1]) && (at == title || !g_ascii_isalnum(at[-1])))
            g_string_append(out, WORD_JOINER);
    }
    return json_string(out->str);
}
