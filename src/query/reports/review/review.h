// SPDX-License-Identifier: Apache-2.0
// GetPagerReview: who lost sleep, which alerts caused it, and what would have helped.
#ifndef WF_STATE_REPORTS_REVIEW_H
#define WF_STATE_REPORTS_REVIEW_H

#include "query/reports/tally.h"

// Requires that the tally's services are chosen, and that t->until is the request's end or now.
// `user` is the reader, whose time zone is the default. The response is in the reader's arena.
int wf_review_report(struct wf_tally *t, const char *user, const Wf__GetPagerReviewRequest *q,
                     ProtobufCMessage **out, struct wf_err *err);

#endif
