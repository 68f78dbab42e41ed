// SPDX-License-Identifier: Apache-2.0
// Text inside HTML and XML. Pure, any thread.
#ifndef WF_INTAKE_MARKUP_H
#define WF_INTAKE_MARKUP_H

#include "base/buf.h"

// Appends text for an element or a quoted attribute. Control characters but the line feed become
// spaces. Returns false if it takes more than max bytes: then it is cut there, and "…" follows.
bool wf_markup_text(struct wf_buf *out, const char *text, size_t max);

#endif
