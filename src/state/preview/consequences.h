// SPDX-License-Identifier: Apache-2.0
// Turns the differences between two surveys into consequences.
#ifndef WF_STATE_CONSEQUENCES_H
#define WF_STATE_CONSEQUENCES_H

#include "state/preview/survey.h"

// Adds them to out, without descriptions. They are in op's arena, and point into both surveys.
void wf_consequences_find(struct wf_op *op, const struct wf_survey *before,
                          const struct wf_survey *after, Wf__PreviewChangesResponse *out);

#endif
