// SPDX-License-Identifier: Apache-2.0
// Brings bulletins to subscribers, as pages of the outbox (decision 0110). The rules:
//
// - Each subscriber has a place in the list of bulletins, and at most one page under way. So updates
//   come in their order, and a new leader goes on where the last one was.
// - An update that may have arrived is sent again with a label. Before schema 5, it is not sent again.
// - Email goes through the site's provider. From schema 5, the other email providers are its fallbacks.
// - At most WF_NEWS_FLIGHTS pages of a channel are under way. They are on no record, and their
//   failures count against no provider and no node.
// - A page never pauses, since it would keep the others waiting. Its subscriber rests, for as long as
//   the bulletin is old, and gets a new page then. Webhooks and confirmations are given up sooner.
// - From schema 5, all rests end when a provider recovers. While no email arrives, three subscribers
//   retry sooner than the others, to find out.
// - Subscribers whose last page has failed come last, and get half of the flights at most.
// - The owners get an alert when an update's mail has failed, and none has arrived for ten minutes.
//   It is urgent if it has failed for three subscribers: one bad mailbox wakes nobody.
// - A subscriber to some groups gets the stories that concern them (state/status_page/story_audience.h).
// - Nobody gets a bulletin that says nothing new, or is older than a day.
// - A stranger's webhook that has failed for 30 days is forgotten.
#ifndef WF_STATE_NEWS_H
#define WF_STATE_NEWS_H

#include "state/core/machine.h"

// In place of a bulletin's number: the subscriber is yet to be asked for the confirmation.
enum { WF_NEWS_UNASKED = -1 };

// A subscriber may have something to get.
void wf_news_look(struct wf_op *op);
// Ends the alert about mail that fails, or the wait for it.
void wf_news_forget_failures(struct wf_op *op);
// Ends the rests of confirmed subscribers.
void wf_news_resume(struct wf_op *op);
void wf_news_fall_due(struct wf_op *op, const char *id);

// For the outbox. True if the page should get another attempt.
bool wf_news_wanted(struct wf_op *op, const Wf__Page *p);
// The page is wanted, and its server does not take it now. The outbox ends the page afterwards.
void wf_news_put_off(struct wf_op *op, const Wf__Page *p);
void wf_news_over(struct wf_op *op, const Wf__Page *p, bool arrived);
// Adds address and newsletter to the delivery of such a page, unless subscriber or bulletin has gone.
void wf_news_complete(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d);

#endif
