// SPDX-License-Identifier: Apache-2.0
// Tells people which alerts wait for a cause (docs/spec/outages.md). It requires schema 9 and a quorum.
//
// - Whoever has the cause is told of new symptoms, at most every three minutes.
// - The people whom a symptom would have paged first are told once per cause, and only in a way that cannot ring.
// - Those whom a symptom had already paged are stood down, once per cause.
// - Each team's channel gets a post (state/outages/symptom_posts.h).
//
// A timer does all this a few seconds after a change, from the counts of state/outages/outage_counts.h.
// `symptom_readers` has the people whom it has yet to tell.
#ifndef WF_STATE_PAGING_DELIVERY_SYMPTOM_NEWS_H
#define WF_STATE_PAGING_DELIVERY_SYMPTOM_NEWS_H

#include "state/alerts/alerts.h"

// The cause or its symptoms have changed.
void wf_symptom_news_look(struct wf_op *op, int64_t cause);
// The alert now waits for the cause, and so pages its people no longer.
void wf_symptom_news_stopped(struct wf_op *op, const struct wf_alert *a, int64_t cause);
void wf_symptom_news_fall_due(struct wf_op *op, const char *number);
// Retention deletes the alert, which may have been a cause.
void wf_symptom_news_forget(struct wf_op *op, int64_t alert);

#endif
