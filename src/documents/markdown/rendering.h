// SPDX-License-Identifier: Apache-2.0
// Checks what the parser process returns for a Markdown text. Pure functions, any thread.
#ifndef WF_MARKDOWN_RENDERING_H
#define WF_MARKDOWN_RENDERING_H

#include <glib.h>

#include "documents/markdown/markdown.h"

// The largest response for a text of this length.
#define WF_RENDERING_MAX(length) (2 * (WF_MARKDOWN_OUTPUT_MAX(length) + 1))

// Takes over the buffer's memory. Returns NULL unless both forms fit WF_MARKDOWN_OUTPUT_MAX, and the
// HTML has only balanced, harmless elements and attributes.
GBytes *wf_rendering_take(struct wf_buf *response, size_t text_length);

// These can still contain control characters and invalid UTF-8.
const char *wf_rendering_html(GBytes *rendering);
const char *wf_rendering_plain(GBytes *rendering);

#endif
