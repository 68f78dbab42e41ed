// SPDX-License-Identifier: Apache-2.0
// Replaces the content of stored events, live or archived, and pins the replacements in a new event,
// so that the hash chain still verifies (proto/event_chain.h). Requires schema 3.
//
//     struct wf_event_rewrite rewrite = {0};
//     Wf__Event *e = wf_event_read(&op->s->db, op->arena, seq);
//     e->text = "[redacted]";
//     wf_event_rewrite_add(&rewrite, e);
//     wf_event_rewrite_commit(op, &rewrite, 0, wf_event_new(op, ...));
#ifndef WF_STATE_EVENT_REWRITE_H
#define WF_STATE_EVENT_REWRITE_H

#include "state/core/machine.h"

// A pin takes about 110 bytes, so the pinning event stays below 32 KiB.
enum { WF_EVENT_REWRITE_MAX = 256 };

struct wf_event_rewrite {
    size_t n;
    const Wf__Event *events[WF_EVENT_REWRITE_MAX]; // ordered by seq
};

// Adds an edited event, in any order; it replaces an earlier edit of the same seq. Requires
// n < WF_EVENT_REWRITE_MAX. The event must stay valid until the commit, and must keep its seq,
// incident_id, at, what_case and pins. It may have been redacted before, and may itself hold pins.
void wf_event_rewrite_add(struct wf_event_rewrite *rewrite, const Wf__Event *edited);

// Stores the edits with redacted_by set, fills pinning->pins, and appends that event, which may be
// of any kind, like wf_event_append(). Returns its seq and empties *rewrite.
uint64_t wf_event_rewrite_commit(struct wf_op *op, struct wf_event_rewrite *rewrite,
                                 uint64_t incident, Wf__Event *pinning);

#endif
