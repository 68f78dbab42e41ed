// SPDX-License-Identifier: Apache-2.0
// Adds the fields with text for people (domain/wording/describe.h) to a response. The reader's thread.
#ifndef WF_STATE_DESCRIPTIONS_H
#define WF_STATE_DESCRIPTIONS_H

#include "domain/wording/problems.h"
#include "state/state.h"
#include "domain/wording/describe.h"

// Fills those fields in m and its submessages. The texts are allocated in the arena; NULL means the
// reader's own, for a response to its latest query. If the database fails, the stored wording is
// used, and the reader's next call reports the failure.
// Returns true if a text contains a time, and so depends on the zone.
bool wf_state_describe(struct wf_state_reader *r, struct wf_arena *arena, ProtobufCMessage *m,
                       struct wf_time_zone zone);

// For the alert in the response to a write: says why its people are not notified yet.
void wf_state_explain_waits(struct wf_state_reader *r, struct wf_arena *arena, Wf__Alert *alert);

// Sorts lines by when they happened, which for a queued note is not the order of the log. Lines of the
// same time keep their order. wf_state_describe() does this for briefs and post-mortems.
void wf_timeline_sort(Wf__TimelineLine **lines, size_t n);

// wf_describe_finding() with display names.
void wf_state_describe_finding(struct wf_state_reader *r, struct wf_arena *arena,
                               enum wf_problem_code code, const Wf__MessageFacts *values,
                               Wf__DoctorFinding *finding);
// Returns the provider's display name, in the arena.
const char *wf_state_provider_title(struct wf_state_reader *r, struct wf_arena *arena,
                                    const char *name);

#endif
