// SPDX-License-Identifier: Apache-2.0
// Tells people which alerts wait for a cause (docs/spec/outages.md). It requires schema 9 and a quorum.
//
// - Whoever has the cause is told of new symptoms, at most every three minutes.
// - The people whom a symptom would have paged first are told once per cause, and only in a way that cannot ring.
// - Those whom a symptom had already paged are stood down, once per cause.
// - For a place hold, the commander and those people hear of every new problem, in batches every three minutes.
// - After the cause has ended, its commander is told what is left, and the teams are told of each longer wait.
// - Each team's channel gets a post (state/outages/symptom_posts.h).
//
// A timer does all this a few seconds after a change, from the counts of state/outages/outage_counts.h.
// `symptom_readers` has the people whom it has yet to tell.
#ifndef WF_STATE_PAGING_DELIVERY_SYMPTOM_NEWS_H
#define WF_STATE_PAGING_DELIVERY_SYMPTOM_NEWS_H

#include "state/alerts/alerts.h"

// True for the notices of this file.
static inline bool wf_is_outage_notice(Wf__NoticeKind kind)
{
    return (kind >= WF__NOTICE_KIND__SYMPTOMS_WAITING && kind <= WF__NOTICE_KIND__ALERTS_STOPPED) ||
           (kind >= WF__NOTICE_KIND__PLACE_NEWS && kind <= WF__NOTICE_KIND__PLACE_ALERTS_STOPPED);
}

// True for those that are sent beyond the hourly limit, because nobody would hear of the waiting alerts otherwise.
static inline bool wf_is_unlimited_outage_notice(Wf__NoticeKind kind)
{
    return kind >= WF__NOTICE_KIND__PLACE_NEWS && kind <= WF__NOTICE_KIND__PLACE_ALERTS_STOPPED;
}

// The cause or its symptoms have changed.
void wf_symptom_news_look(struct wf_op *op, int64_t cause);
// The alert now waits for the cause, and so pages its people no longer.
void wf_symptom_news_stopped(struct wf_op *op, const struct wf_alert *a, int64_t cause);
// The commander keeps the symptoms of an ended cause waiting.
void wf_symptom_news_extended(struct wf_op *op, int64_t cause);
void wf_symptom_news_fall_due(struct wf_op *op, const char *number);
// Retention deletes the alert, which may have been a cause.
void wf_symptom_news_forget(struct wf_op *op, int64_t alert);

#endif
