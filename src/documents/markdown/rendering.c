// SPDX-License-Identifier: Apache-2.0
#include "documents/markdown/rendering.h"

#include <stdlib.h>
#include <string.h>

enum { DEPTH_MAX = 34 }; // deeper text has no room on a screen

// Returns the allowed element with whose name the text begins, or NULL.
static const char *element_at(const char *text)
{
    static const char *const names[] = {
        "p",  "li", "a",  "td", "code", "em",    "strong", "blockquote", "del",   "h1", "h2", "h3",
        "h4", "h5", "h6", "ol", "pre",  "table", "tbody",  "th",         "thead", "tr", "ul"};
    size_t len = strcspn(text, " >");

    for (size_t i = 0; i < G_N_ELEMENTS(names); i++)
        if (strlen(names[i]) == len && strncmp(text, names[i], len) == 0)
            return names[i];
    return NULL;
}

// Returns what follows an allowed attribute, or else the text.
static const char *skip_attribute(const char *text)
{
    static const char *const starts[] = {" href=\"http://", " href=\"https://",
                                         " href=\"mailto:", " align=\"", " start=\""};

    for (size_t i = 0; i < G_N_ELEMENTS(starts); i++) {
        if (g_ascii_strncasecmp(text, starts[i], strlen(starts[i])) != 0)
            continue;
        const char *end = strpbrk(text + strlen(starts[i]), "\"<>");
        return end && *end == '"' ? end + 1 : text;
    }
    return text;
}

static bool is_harmless(const char *html)
{
    const char *open[DEPTH_MAX];
    size_t depth = 0;

    for (const char *at = strchr(html, '<'); at; at = strchr(at + 1, '<')) {
        if (strncmp(at, "<br />", strlen("<br />")) == 0 ||
            strncmp(at, "<hr />", strlen("<hr />")) == 0)
            continue;
        bool closes = at[1] == '/';
        const char *name = element_at(at + 1 + closes);
        if (!name || (closes ? depth == 0 || open[depth - 1] != name : depth == DEPTH_MAX))
            return false;
        at += 1 + closes + strlen(name);
        if (closes) {
            depth--;
        } else {
            open[depth++] = name;
            at = skip_attribute(at);
        }
        if (*at != '>')
            return false;
    }
    return depth == 0;
}

GBytes *wf_rendering_take(struct wf_buf *response, size_t text_length)
{
    const char *html = (const char *)response->data;
    size_t len = response->len, max = WF_MARKDOWN_OUTPUT_MAX(text_length);

    if (response->failed || len == 0 || html[len - 1] != '\0')
        return NULL;
    size_t html_len = strlen(html);
    if (html_len + 2 > len || html_len > max || len - html_len - 2 > max || !is_harmless(html))
        return NULL;
    uint8_t *data = wf_buf_take(response, &len);
    return g_bytes_new_take(g_realloc(data, len), len);
}

const char *wf_rendering_html(GBytes *rendering)
{
    return g_bytes_get_data(rendering, NULL);
}

const char *wf_rendering_plain(GBytes *rendering)
{
    return strchr(wf_rendering_html(rendering), '\0') + 1;
}
