// SPDX-License-Identifier: Apache-2.0
// The sentences of a review, which the console, the CLI and the email share. Results are in the given
// arena, or else in the reader's.
#ifndef WF_STATE_REPORTS_REVIEW_TEXT_H
#define WF_STATE_REPORTS_REVIEW_TEXT_H

#include "query/reports/review/proposals.h"

// "1 night", "4 nights".
const char *wf_counted(struct wf_arena *a, uint32_t n, const char *noun);
// "4 disturbed nights (up from 1) and 6 interruptions (unchanged)", for figures of that review.
const char *wf_describe_figures(struct wf_arena *a, const Wf__GetPagerReviewResponse *r,
                                const Wf__ReviewFigures *f);

// GetPagerReviewResponse.description, and the description and advice of a ReviewedAlert.
const char *wf_describe_review(struct wf_arena *a, const Wf__GetPagerReviewResponse *r);
const char *wf_describe_noisy_alert(struct wf_disturbances *all, const struct wf_noisy_alert *noisy,
                                    const struct wf_evidence *e);
const char *wf_describe_advice(struct wf_state_reader *r, const char *service,
                               const struct wf_evidence *e);

// Proposal.scope. Requires e->proposal.
const char *wf_describe_scope(struct wf_state_reader *r, const struct wf_evidence *e);
// The advice and scope of a RouteProposal. Require e->route.
const char *wf_describe_route_advice(struct wf_arena *a, const struct wf_evidence *e);
const char *wf_describe_route_scope(struct wf_state_reader *r, const char *service,
                                    const struct wf_evidence *e);
// ReviewedAlert.whom_to_ask, for that caller.
const char *wf_describe_whom_to_ask(struct wf_state_reader *r, const char *user,
                                    const struct wf_evidence *e);

#endif
