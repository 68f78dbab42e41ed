// SPDX-License-Identifier: Apache-2.0
// Words the messages around a handoff of a schedule, when they are sent: the reminders before a shift starts
// and ends, the handoff itself, a note that arrives on its own, and a cover request in a chat.
#ifndef WF_STATE_HANDOFF_WORDING_H
#define WF_STATE_HANDOFF_WORDING_H

#include "state/core/machine.h"
#include "domain/wording/describe.h"

// Completes the text of d->page and n, after wf_describe_notice(). Leaves any other message as it is.
void wf_word_handoff(struct wf_db *db, struct wf_audience *to, wf_unix_ms now,
                     const Wf__Delivery *d, Wf__Notice *n);
// Returns the schedule's notes, incidents, alerts and silences as lines of text.
const char *wf_word_loose_ends(struct wf_db *db, struct wf_audience *to, wf_unix_ms now,
                               const char *schedule);

#endif
