// SPDX-License-Identifier: Apache-2.0
// The log of events: append-only and hash-chained. hash(n) = SHA-256(hash(n-1) || canonical(n)),
// where the canonical bytes are the packed Event without its hash and hash(0) is 32 zero bytes.
// See also event_rewrite.h for redaction, and event_archive.h for old events.
#ifndef WF_STATE_EVENTS_H
#define WF_STATE_EVENTS_H

#include "state/core/events/event_archive.h"
#include "state/core/machine.h"
#include "state/core/queries/page.h"

// Makes the state's connection insert new events eight at a time (decision 0131).
void wf_events_hold_back(struct wf_state *s);

// Appends *e and returns its seq, which is also the command's. The caller has set `what`, text and
// announcement; this function sets seq, time, actor, incident and request id. incident is 0 for
// events of the cluster.
uint64_t wf_event_append(struct wf_op *op, uint64_t incident, Wf__Event *e);

// Creates an event in the arena, with its sentence, for the caller to complete.
Wf__Event *wf_event_new(struct wf_op *op, int what, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

// Returns event seq, unpacked into the arena, with its hash and its correction. NULL if there is
// none.
Wf__Event *wf_event_read(struct wf_db *db, struct wf_arena *a, uint64_t seq);
// The same for loops over neighbouring events: the cursor decompresses each archive block only once.
Wf__Event *wf_event_read_with(struct wf_archive_cursor *archive, struct wf_arena *a, uint64_t seq);

// Fills a page with the events between after and before, both exclusive. out has room for page->size.
void wf_events_page(struct wf_db *db, struct wf_arena *a, int64_t after, int64_t before,
                    bool newest_first, struct wf_page *page, Wf__Event **out);

// Returns seq and time of the newest event of an incident; 0 if it has none.
void wf_event_newest(struct wf_db *db, uint64_t incident, uint64_t *seq, wf_unix_ms *at);

// Returns the sentence for a timeline: the announcement, the text, or the content of a note.
const char *wf_event_line(const Wf__Event *e);
// Returns that with its time and actor, in the arena.
Wf__TimelineLine *wf_event_timeline_line(struct wf_arena *a, const Wf__Event *e);

#endif
