// SPDX-License-Identifier: Apache-2.0
// Removes deleted text from state.db, its WAL and search.db while the node keeps applying entries
// (docs/internals/storage.md). For the state's owner, unless noted.
#ifndef WF_STATE_COMPACTION_H
#define WF_STATE_COMPACTION_H

#include <stdatomic.h>

#include "state/state.h"

// Return the log index of the latest redaction, and of the latest that a node has reported as
// compacted. 0: none.
uint64_t wf_state_compaction_requested(struct wf_state *s);
uint64_t wf_state_compaction_finished(struct wf_state *s, const char *node);
// True if the node's files may still hold redacted text. For the reader's thread.
bool wf_state_compaction_pending(struct wf_state_reader *r, const char *node);

struct wf_state_compaction;

// Empties the WAL and pins the database file. Call wf_state_checkpoint() just before, so that little
// is left to write. UNAVAILABLE: a reader still needs the WAL; try again later.
int wf_state_compaction_begin(struct wf_state *s, struct wf_state_compaction **out,
                              struct wf_err *err);
// The slow step, for a pool thread. Fails early once *stop is set.
int wf_state_compaction_run(struct wf_state_compaction *c, const atomic_bool *stop,
                            struct wf_err *err);
void wf_state_compaction_end(struct wf_state_compaction *c); // does nothing for NULL

#endif
