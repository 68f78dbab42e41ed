// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/chat_links.h"

#include <glib.h>
#include <string.h>

#include "delivery/notify/provider_internal.h"
#include "domain/pager/delivery/channel.h"

static const char *without_markup(const struct wf_letter *l, const char *url)
{
    return wf_letter_escape(
        l, url, "<>|()\\`\"",
        (const char *const[]){"%3C", "%3E", "%7C", "%28", "%29", "%5C", "%60", "%22"});
}

// Returns "" if the host could be mistaken, as behind a user name.
static const char *host_of(struct wf_arena *a, const char *url)
{
    enum { HOST_MAX = 100 };
    g_autofree char *user = NULL, *host = NULL, *path = NULL;
    bool plain = g_uri_split(url, G_URI_FLAGS_PARSE_RELAXED | G_URI_FLAGS_ENCODED, NULL, &user,
                             &host, NULL, &path, NULL, NULL, NULL) &&
                 !user && host && !host[strspn(host, WF_ID_CHARACTERS ".")] &&
                 (!*path || *path == '/');

    return plain && strlen(host) <= HOST_MAX ? wf_arena_text(a, host) : "";
}

struct wf_named_links wf_chat_links(const struct wf_letter *l)
{
    static const enum wf_fact_kind kinds[WF_NAMED_LINKS] = {WF_FACT_RUNBOOK, WF_FACT_LINK};
    struct wf_named_links links = {0};

    for (size_t i = 0; i < WF_NAMED_LINKS; i++) {
        const struct wf_fact *f = wf_wording_link(&l->words, kinds[i]);
        const char *host = f ? host_of(l->arena, f->url) : "";
        if (!*host)
            continue;
        const char *name = kinds[i] == WF_FACT_LINK && !l->words.facts.asks ? "Source" : f->name;
        links.at[links.n++] = (struct wf_named_link){
            wf_arena_printf(l->arena, "%s (%s)", name, host), without_markup(l, f->url)};
        links.kinds |= kinds[i];
    }
    return links;
}

static const char *line_of_links(const struct wf_letter *l, const struct wf_named_links *links,
                                 enum wf_link_syntax syntax)
{
    const char *line = "";

    for (const struct wf_named_link *k = links->at; k < links->at + links->n; k++) {
        const char *url = syntax == WF_LINKS_SLACK ? wf_letter_xml(l, k->url) : k->url;
        line = wf_arena_printf(l->arena, "%s%s%s", line, *line ? " · " : "",
                               syntax == WF_LINKS_MARKDOWN
                                   ? wf_arena_printf(l->arena, "[%s](%s)", k->name, url)
                                   : wf_arena_printf(l->arena, "<%s|%s>", url, k->name));
    }
    return line;
}

const char *wf_chat_lines(const struct wf_letter *l, unsigned without,
                          const char *(*escape)(const struct wf_letter *, const char *),
                          enum wf_link_syntax syntax, size_t max)
{
    struct wf_named_links links = wf_chat_links(l);
    bool inline_links = syntax != WF_LINKS_PLAIN && syntax != WF_LINKS_BUTTONS;
    const char *line = inline_links ? line_of_links(l, &links, syntax) : "";

    if (syntax == WF_LINKS_PLAIN || strlen(line) > max / 2) {
        links.kinds = wf_wording_long_links(&l->words);
        line = "";
    }
    const char *text = escape(l, wf_wording_without(l->arena, &l->words, without | links.kinds));
    text = wf_arena_cut(l->arena, text, max - (*line ? strlen(line) + 1 : 0));
    // Slack folds an attachment from its sixth line, and Mattermost a tall one.
    bool links_first =
        wf_page_is_card(l->delivery) && wf_channel_of(l->delivery->page->channel)->chat;
    return wf_arena_printf(l->arena, "%s%s%s", links_first ? line : text,
                           *text && *line ? "\n" : "", links_first ? text : line);
}

const char *wf_chat_find_url(const char *s, size_t *length)
{
    for (const char *p = s; (p = strstr(p, "http")); p++) {
        if (!g_str_has_prefix(p, "http://") && !g_str_has_prefix(p, "https://"))
            continue;
        size_t n = strcspn(p, " \t\r\n<>\"");
        while (strchr(".,;:!?'", p[n - 1]) || (p[n - 1] == ')' && !memchr(p, '(', n)))
            n--;
        *length = n;
        if (p[n - 1] != '/' || p[n - 2] != '/')
            return p;
    }
    return NULL;
}

// --- Slack --------------------------------------------------------------------------------------

// Messages have "parse": "none", with which Slack leaves a bare URL as text.
const char *wf_slack_escape(const struct wf_letter *l, const char *s)
{
    g_autoptr(GString) out = g_string_new("");
    size_t n;

    for (const char *url; (url = wf_chat_find_url(s, &n)); s = url + n)
        g_string_append_printf(
            out, "%s<%s>", wf_letter_xml(l, wf_arena_copy(l->arena, s, (size_t)(url - s))),
            wf_letter_xml(l, wf_letter_escape(l, wf_arena_copy(l->arena, url, n), "|",
                                              (const char *const[]){"%7C"})));
    return wf_arena_printf(l->arena, "%s%s", out->str, wf_letter_xml(l, s));
}

// Slack has no escape character. A mark formats only if it begins a word, and comes again in its line.
static bool opens_format(const char *text, const char *p)
{
    const char *again = memchr(p + 1, *p, strcspn(p + 1, "\n"));
    return again && (*p == '`' || p == text || !g_ascii_isalnum(p[-1]));
}

const char *wf_slack_unformatted(const struct wf_letter *l, const char *escaped)
{
    static const char marks[] = "*_~`";
    static const char *const similar[] = {"∗", "ˍ", "∼", "'"};
    char *out = wf_arena_calloc(l->arena, strlen(escaped) + 1, strlen("∗")), *to = out;
    bool in_brackets = false;

    for (const char *p = escaped; *p; p++) {
        const char *mark = strchr(marks, *p);
        in_brackets = *p == '<' || (in_brackets && *p != '>');
        if (mark && !in_brackets && opens_format(escaped, p))
            to = stpcpy(to, similar[mark - marks]);
        else
            *to++ = *p;
    }
    return out;
}
