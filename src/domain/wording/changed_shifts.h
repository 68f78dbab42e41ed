// SPDX-License-Identifier: Apache-2.0
// Words the periods that somebody has gained and lost (MessageFacts.changed_periods). Pure, any thread. The
// audience's arena must be one that does not fail.
#ifndef WF_WORDING_CHANGED_SHIFTS_H
#define WF_WORDING_CHANGED_SHIFTS_H

#include "domain/wording/describe.h"

// Returns the text, followed by the periods. If the text has no full stop, the first period continues its sentence.
const char *wf_append_changed_shifts(struct wf_audience *to, const char *text,
                                     const Wf__MessageFacts *f);

// Adds a row for each period to an email.
void wf_notice_add_changed_shifts(struct wf_audience *to, Wf__Notice *n, const Wf__MessageFacts *f);

#endif
