// SPDX-License-Identifier: Apache-2.0
// Text inside HTML and XML. Pure, any thread.
#ifndef WF_INTAKE_MARKUP_H
#define WF_INTAKE_MARKUP_H

#include "base/buf.h"

// Appends text for an element or a quoted attribute. Control characters but the line feed become
// spaces. Returns false if it takes more than max bytes: then it is cut there, and "…" follows.
bool wf_markup_text(struct wf_buf *out, const char *text, size_t max);

// Appends the beginning of a page that has all its styles in itself, up to <main>. WF_MARKUP_FOOT
// ends it.
void wf_markup_head(struct wf_buf *out, const char *title, size_t max, const char *style);
#define WF_MARKUP_FOOT "</main></body></html>\n"
// Appends such a page's content-security-policy: these styles, forms to its own host, nothing else.
void wf_markup_policy(struct wf_buf *out, const char *style);

#endif
