// SPDX-License-Identifier: Apache-2.0
// The page behind the link of a page: HTML for a phone, without scripts, of less than
// WF_LINK_PAGE_MAX bytes. Pure functions, any thread.
#ifndef WF_INTAKE_LINK_PAGE_H
#define WF_INTAKE_LINK_PAGE_H

#include "base/buf.h"
#include "base/clock.h"
#include "pager/beside.h"
#include "watchfire/internal/v1/pager.pb-c.h"

// Appends the page of a delivery, which must have an alert. notice stands above it, unless it is "".
// Buttons post "do=WORD" to the page's own address.
void wf_link_page(struct wf_buf *out, const Wf__Delivery *d, const struct wf_beside *beside,
                  wf_unix_ms now, const char *notice);
// Appends a page that only says something.
void wf_link_page_plain(struct wf_buf *out, const char *title, const char *text);
// Appends the Content-Security-Policy of both.
void wf_link_page_policy(struct wf_buf *out);

// The word of the button that calls the incident commander.
#define WF_LINK_COMMANDER "commander"
// Returns the answer that a button's word stands for, or UNSPECIFIED.
Wf__Answer wf_link_page_answer(const char *word);
#define WF_LINK_NO_ACTION "needless" // resolves, and says that nothing had to be done

#endif
