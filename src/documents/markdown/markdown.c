// SPDX-License-Identifier: Apache-2.0
#include "documents/markdown/markdown.h"

#include <string.h>

#include "base/text/markup.h"
#include "base/text/utf8.h"
#include "documents/markdown/cache.h"
#include "documents/markdown/rendering.h"

static void (*render_directly)(const char *text, struct wf_buf *out);

void wf_markdown_render_with(void (*render)(const char *text, struct wf_buf *out))
{
    render_directly = render;
}

// Returns NULL if the text has to be shown as it was typed.
static GBytes *rendering_of(const char *text)
{
    if (!render_directly)
        return wf_markdown_cache_get(text);
    WF_SCOPED_BUF(response, WF_RENDERING_MAX(strlen(text)));
    render_directly(text, &response);
    return wf_rendering_take(&response, strlen(text));
}

// Appends the text without its last line feeds, and with a space for each other control character.
static void put_visible(struct wf_buf *out, const char *text)
{
    const char *end = text + strlen(text), *at = text;

    while (end > text && end[-1] == '\n')
        end--;
    for (size_t n; at < end; at += n) {
        uint32_t code;
        n = wf_utf8_next(at, (size_t)(end - at), &code);
        if ((wf_utf8_is_control(code) && code != '\n') || (code >= 0xfffd && code <= 0xffff)) {
            wf_buf_append(out, text, (size_t)(at - text));
            wf_buf_putc(out, ' ');
            text = at + n;
        }
    }
    wf_buf_append(out, text, (size_t)(end - text));
}

// In checked HTML, each "<" begins a tag.
static void lower_headings(struct wf_buf *html, size_t from, int levels)
{
    for (size_t i = from; i + 3 < html->len; i++) {
        if (html->data[i] != '<')
            continue;
        uint8_t *name = &html->data[i + 1 + (html->data[i + 1] == '/')];
        if (name[0] == 'h' && g_ascii_isdigit(name[1]))
            name[1] = (uint8_t)MIN(name[1] + levels, '6');
    }
}

void wf_markdown_html(struct wf_buf *out, const char *text, int top_heading)
{
    g_autoptr(GBytes) rendering = rendering_of(text);
    size_t from = out->len;

    if (rendering) {
        put_visible(out, wf_rendering_html(rendering));
        lower_headings(out, from, top_heading - 1);
    } else if (*text) {
        wf_buf_puts(out, "<pre>");
        wf_markup_text(out, text, SIZE_MAX);
        wf_buf_puts(out, "</pre>");
    }
}

void wf_markdown_plain(struct wf_buf *out, const char *text)
{
    g_autoptr(GBytes) rendering = rendering_of(text);

    put_visible(out, rendering ? wf_rendering_plain(rendering) : text);
}
