// SPDX-License-Identifier: Apache-2.0
// The notes between probe threads: ProbeNote of votes.proto. A note has no texts, and whatever it says
// counts for its origin alone. The arena is for the call only.
#ifndef WF_PROBE_NOTE_H
#define WF_PROBE_NOTE_H

#include "inbound/probe/history.h"
#include "inbound/probe/poll.h"

// Pack this node's next votes that are to be told, or the next tallies of a summary. Return the
// length; 0: there are none. *changes is set if a vote has changed.
size_t wf_note_of_votes(struct wf_poll *p, uint64_t number, int64_t now, uint8_t out[WF_RUMOR_MAX],
                        bool *changes);
size_t wf_note_of_tallies(struct wf_history *h, struct wf_arena *a, uint8_t out[WF_RUMOR_MAX]);

// Takes in another node's note. False if some of it is malformed.
bool wf_note_hear(struct wf_poll *p, struct wf_history *h, struct wf_arena *a,
                  const struct wf_rumor *r, int64_t now);

#endif
