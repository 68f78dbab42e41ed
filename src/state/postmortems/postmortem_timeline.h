// SPDX-License-Identifier: Apache-2.0
// Drafts a post-mortem's timeline, which its authors then change.
#ifndef WF_STATE_POSTMORTEM_TIMELINE_H
#define WF_STATE_POSTMORTEM_TIMELINE_H

#include "state/core/machine.h"

// Adds the declaration, the changes of state, severity and command, the sitreps, and the notes that
// say when something happened. Unless this is the first draft, it adds only what came after the
// previous resolution, so that an event which an author has removed stays removed. If there is no
// room for all, notes and then sitreps are left out. Does not store the post-mortem.
void wf_postmortem_draft_timeline(struct wf_op *op, Wf__Postmortem *p, bool first);

// Adds one event. False if the timeline is full.
bool wf_postmortem_pick(struct wf_arena *a, Wf__Postmortem *p, uint64_t seq);

// Keeps a note with happened_at for the next draft.
void wf_postmortem_remember_note(struct wf_op *op, const char *incident_id, uint64_t seq);

#endif
