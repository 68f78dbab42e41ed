// SPDX-License-Identifier: Apache-2.0
// Renders Markdown with cmark-gfm, by the rules in documents/markdown/markdown.h. The library is not thread-safe,
// and its time and memory are unbounded, so only the parser process and tests link this.
#ifndef WF_COMMONMARK_RENDER_H
#define WF_COMMONMARK_RENDER_H

#include "base/buf.h"

// Appends the HTML, whose headings begin at level 1, and the plain text. A NUL follows each.
void wf_commonmark_render(const char *text, struct wf_buf *out);

#endif
