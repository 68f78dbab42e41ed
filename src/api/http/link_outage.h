// SPDX-License-Identifier: Apache-2.0
// The buttons of a link's page that hold or release alerts. Front thread.
#ifndef WF_API_HTTP_LINK_OUTAGE_H
#define WF_API_HTTP_LINK_OUTAGE_H

#include "api/core/visit.h"
#include "inbound/replies/link_page.h"
#include "query/notifications/briefing.h"

// True if the word is that of such a button.
bool wf_link_is_outage_word(const char *word);

// Returns the alert that the request proposes as the cause, or "".
const char *wf_link_proposed_cause(struct wf_visit *v, bool posted);

// For begin(): adds the button's command, or sets v->note if the link's page no longer has that button.
int wf_link_act_on_outage(struct wf_visit *v, struct wf_page_link link, const Wf__Delivery *d,
                          const char *word, struct wf_err *err);

// For end(), after such a button has had no error: sets what it has done, and how to undo that. Sets view->ticks
// instead if the reader has changed the ticks, and has yet to see their count.
void wf_link_show_outage_result(struct wf_visit *v, const char *word, struct wf_link_view *view);

#endif
