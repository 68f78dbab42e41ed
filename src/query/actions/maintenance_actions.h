// SPDX-License-Identifier: Apache-2.0
// What the link of the notice before a maintenance's end can do. Any thread that has a reader.
#ifndef WF_QUERY_MAINTENANCE_ACTIONS_H
#define WF_QUERY_MAINTENANCE_ACTIONS_H

#include "state/state.h"
#include "watchfire/internal/v1/pager.pb-c.h"

// Returns the sentence with which that extension would be refused now, in the reader's arena. NULL if it would be
// accepted, or if the read fails.
const char *wf_link_extension_refusal(struct wf_state_reader *r, const Wf__AnswerCommand *c,
                                      wf_unix_ms now);

#endif
