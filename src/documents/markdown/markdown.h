// SPDX-License-Identifier: Apache-2.0
// Renders what users wrote in Markdown: CommonMark with tables, ~~strikethrough~~ and bare links.
//
// The result is safe to put into any page or email:
//   - Raw HTML is shown as text.
//   - An image becomes a link, so that no reader's browser fetches it.
//   - Only http, https and mailto addresses become links. Other links keep their text.
//   - Control characters, including those that change the text's direction, become spaces.
// A single line break stays a line break. No input fails: what is too large or complex to format is
// shown as it was typed. Any thread. Errors of the buffer stay in the buffer.
//
// These functions never block. They read the cache that the parser process fills, and show a text as
// typed if it is not there. Callers use documents/markdown/wait.h to have missing texts rendered.
#ifndef WF_MARKDOWN_MARKDOWN_H
#define WF_MARKDOWN_MARKDOWN_H

#include "base/buf.h"

// Longer texts are not formatted. The longest text is a part of a post-mortem.
#define WF_MARKDOWN_MAX (320 * 1024)
// The most bytes that either function appends for a text of this length.
#define WF_MARKDOWN_OUTPUT_MAX(length) (1024 + 24 * (size_t)(length))

// Appends block elements, for a container of the class "prose". The text's outermost headings get
// the level top_heading (1 to 6), and no level is skipped below them.
void wf_markdown_html(struct wf_buf *out, const char *text, int top_heading);

// Appends the text without its markup, for plain-text email and chat. Lists keep their markers, and a
// link is followed by its address. No line feed follows the last line.
void wf_markdown_plain(struct wf_buf *out, const char *text);

// For tests, before other threads start: calls render for each text, instead of using the cache.
void wf_markdown_render_with(void (*render)(const char *text, struct wf_buf *out));

#endif
