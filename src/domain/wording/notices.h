// SPDX-License-Identifier: Apache-2.0
// Words a page that is not about an alert, also as the parts of an email. Pure, any thread. The
// audience's arena must be one that does not fail.
#ifndef WF_WORDING_NOTICES_H
#define WF_WORDING_NOTICES_H

#include "domain/wording/describe.h"

// Fills n from a page with its stored text. Returns the whole message for the other channels.
const char *wf_describe_notice(struct wf_audience *to, const Wf__Page *page, Wf__Notice *n);

// Returns only that message. NULL if the page has no facts, like all pages from before schema 5.
const char *wf_notice_text(struct wf_audience *to, const Wf__Page *page);

// Appends a fact, unless its value is empty.
void wf_notice_add(struct wf_arena *a, Wf__Notice *n, const char *name, const char *value);

#endif
