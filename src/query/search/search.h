// SPDX-License-Identifier: Apache-2.0
// Full-text search over all written texts, with an FTS5 index in search.db beside state.db.
//
// The index is derived from the events and is not part of the state. The reader's thread fills it,
// without delaying writes, and it records how far it is filled. It also records the event chain
// from which it was made, and is rebuilt if the state was replaced or the file is damaged.
#ifndef WF_STATE_SEARCH_H
#define WF_STATE_SEARCH_H

#include "proto/arena.h"
#include "state/core/queries/reader.h"
#include "state/state.h"

void wf_search_close(struct wf_search *x);

// Removes redacted words from the index's files in dir. Uses its own connection; pool thread.
int wf_search_compact(const char *dir, struct wf_db *events, struct wf_err *err);

// Like wf_state_search(), without the events that the caller may not read.
int wf_state_search_for(struct wf_state_reader *r, const struct wf_principal *who,
                        const ProtobufCMessage *request, const struct wf_state_limit *limit,
                        ProtobufCMessage **response, struct wf_err *err);

#endif
