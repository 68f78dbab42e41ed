// SPDX-License-Identifier: Apache-2.0
// Turns the differences between two surveys into consequences.
#ifndef WF_STATE_CONSEQUENCES_H
#define WF_STATE_CONSEQUENCES_H

#include "query/preview/survey.h"

// Returns a new array of Consequence, the most severe first. The entries are in op's arena, and
// point into the surveys. The list is incomplete if the limit is over afterwards.
GPtrArray *wf_consequences_find(struct wf_op *op, struct wf_survey *before, struct wf_survey *after,
                                const struct wf_state_limit *limit);

// The result borrows from the surveys.
Wf__AffectedRisks *wf_affected_risks(struct wf_arena *a, const struct wf_survey *before,
                                     const struct wf_survey *after, const GPtrArray *consequences);

// True if a dry run reports the changed fields of a kind such as "service", according to their .paging in
// proto/field_table.inc.
bool wf_consequences_compare_fields(const char *kind);

#endif
