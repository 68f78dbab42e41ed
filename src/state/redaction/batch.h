// SPDX-License-Identifier: Apache-2.0
// One batch of a redaction. Only src/state/redaction includes this.
#ifndef WF_STATE_REDACTION_BATCH_H
#define WF_STATE_REDACTION_BATCH_H

#include "pager/redactor.h"
#include "state/core/event_rewrite.h"
#include "state/core/events.h"
#include "state/redaction/text_fields.h"

// In steps of the redactor. A batch reads at most 2,000 rows or writes 100, so pages do not wait for it.
enum { WF_SWEEP_STEPS = 2000000, WF_SWEEP_READ = 1000, WF_SWEEP_WRITE = 20000 };

struct wf_sweep_batch {
    struct wf_op *op;
    Wf__RedactionJob *job;
    Wf__Sweep *sweep;
    struct wf_redactor redactor;
    struct wf_event_rewrite rewrite;
    struct wf_archive_cursor archive;
    bool kept; // the current row has a match that must stay
};

static inline bool wf_sweep_has_time(const struct wf_sweep_batch *b)
{
    return b->redactor.steps < WF_SWEEP_STEPS && !b->op->s->db.broken;
}

// --- job.c

// Refuses while a job runs.
bool wf_need_no_redaction(struct wf_op *op);
// Records the job, and runs its first batch.
void wf_redaction_start(struct wf_op *op, Wf__RedactionJob *job, Wf__Sweep *sweep);

// --- records.c

// True if the job covers what belongs to that incident or alert. Either may be 0.
bool wf_sweep_covers(struct wf_sweep_batch *b, int64_t incident, int64_t alert);
// Redacts the fields of at least that class. True if m has changed.
bool wf_sweep_message(struct wf_sweep_batch *b, ProtobufCMessage *m, enum wf_text_class least);
// Redacts an event, and adds it to b->rewrite if it has changed.
void wf_sweep_event(struct wf_sweep_batch *b, uint64_t seq);
// Tells the admin where text stays. False if that is no news.
bool wf_sweep_report(struct wf_sweep_batch *b, const char *place);

// --- tables.c

// Continues through the tables. True at their end.
bool wf_sweep_tables(struct wf_sweep_batch *b);

// --- erasure.c

// Learns the user's earlier display names and addresses from an event.
void wf_erasure_learn(struct wf_sweep_batch *b, uint64_t seq);
// Clears the fields of an event or a page that are personal whatever they say. True if m has changed.
bool wf_erasure_clear(struct wf_sweep_batch *b, ProtobufCMessage *m);
// For wf_redactor.spare: true if the match is a current user's name, or a part of it.
bool wf_erasure_spares(void *batch, const char *text, size_t at, size_t len);

#endif
