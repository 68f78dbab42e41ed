// SPDX-License-Identifier: Apache-2.0
// Where a message about shifts goes, and where it goes next if that fails: to the contact methods that take updates
// and are no calls, and then to the matched Slack account. News of changed shifts then goes to the login email
// address. From schema 10.
#ifndef WF_STATE_SHIFT_DELIVERY_H
#define WF_STATE_SHIFT_DELIVERY_H

#include "state/core/facts.h"

// Sends a notice to the first of them, whatever the rate limits. False if the user has none.
// schedule: the one to which it links, or "". subject: see wf_outbox_send().
bool wf_shift_message_send(struct wf_op *op, const char *user, const char *schedule,
                           const char *subject, const struct wf_notice *notice);

// True if the page says that its recipient's shifts have changed. The outbox retries it like a page.
bool wf_page_has_shift_news(const Wf__Page *p);

// True if the page may go to that contact method although its user is not paged: a viewer is told which shifts they
// have lost. c may be NULL.
bool wf_shift_news_may_use(struct wf_db *db, const Wf__Page *p, const Wf__Contact *c);

// True if wf_shift_message_pass_on() is to be called when this page fails.
bool wf_shift_message_falls_back(const struct wf_op *op, const Wf__Page *p);
void wf_shift_message_pass_on(struct wf_op *op, const Wf__Page *p);

#endif
