// SPDX-License-Identifier: Apache-2.0
// The search index's table `words`, whose rowid is an event's seq. It has no copy of the texts, which would be two
// thirds of the index. FTS5 needs a row's text to delete it, so the table `replaceable` keeps the few texts that
// opening a private incident can change. A redaction rebuilds the whole index.
#ifndef WF_QUERY_SEARCH_WORDS_H
#define WF_QUERY_SEARCH_WORDS_H

#include "base/buf.h"
#include "state/core/db/db.h"
#include "watchfire/v1/log.pb-c.h"

// Returns all that is written in an event. The text is in out, which is emptied first.
const char *wf_search_text(const Wf__Event *e, struct wf_buf *out);

void wf_search_words_create(struct wf_db *index);

// In these, incident is the number of the event's incident or 0, and scratch is for its text.
// Does nothing if the index has the event.
void wf_search_words_add(struct wf_db *index, const Wf__Event *e, int64_t incident,
                         struct wf_buf *scratch);
// For an event whose placeholders were replaced. The index need not have it.
void wf_search_words_replace(struct wf_db *index, const Wf__Event *e, int64_t incident,
                             struct wf_buf *scratch);
// Does nothing if the index lacks the event.
void wf_search_words_remove(struct wf_db *index, const Wf__Event *e, int64_t incident,
                            struct wf_buf *scratch);

#endif
