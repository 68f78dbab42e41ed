// SPDX-License-Identifier: Apache-2.0
// One batch of a redaction. Only src/state/redaction includes this.
#ifndef WF_STATE_REDACTION_BATCH_H
#define WF_STATE_REDACTION_BATCH_H

#include "domain/pager/redactor.h"
#include "state/core/events/event_rewrite.h"
#include "state/core/events/events.h"
#include "state/redaction/text_fields.h"

// In steps of the redactor. A batch reads at most 2,000 rows or writes 100, so pages do not wait for it.
enum { WF_SWEEP_STEPS = 2000000, WF_SWEEP_READ = 1000, WF_SWEEP_WRITE = 20000 };

// Between batches, other commands may copy text into rows that are already swept. The second round finds
// those copies; its events continue where the first round ended.
enum wf_sweep_phase {
    WF_SWEEP_LEARN,
    WF_SWEEP_TABLES,
    WF_SWEEP_EVENTS,
    WF_SWEEP_TABLES_AGAIN,
    WF_SWEEP_EVENTS_AGAIN,
    WF_SWEEP_FINISHED,
};

// A batch of a job, or a page of a preview. A preview edits the same copies in memory, but stores none.
struct wf_sweep_batch {
    struct wf_op *op;           // NULL in a preview
    struct wf_preview *preview; // NULL in a job
    struct wf_db *db;
    struct wf_arena *arena;
    int schema;
    const struct wf_principal *who; // plans the job or asks for the preview; may be NULL
    uint64_t last_seq;              // of a preview
    Wf__RedactionJob *job;
    Wf__Sweep *sweep;
    struct wf_redactor redactor;
    struct wf_event_rewrite rewrite;
    struct wf_archive_cursor archive;
    bool kept; // the current row has a match that must stay
};

static inline struct wf_sweep_batch wf_sweep_batch_of(struct wf_op *op)
{
    return (struct wf_sweep_batch){
        .op = op, .who = op->who, .db = &op->s->db, .arena = op->arena, .schema = op->s->schema};
}

static inline bool wf_sweep_has_time(const struct wf_sweep_batch *b)
{
    return b->redactor.steps < WF_SWEEP_STEPS && !b->db->broken;
}

// --- job.c

// Refuses while a job runs.
bool wf_need_no_redaction(struct wf_op *op);
// Records the planned job, and runs its first batch.
void wf_redaction_start(struct wf_sweep_batch *b);
// Continues the sweep until time is up, or until it reaches that phase.
void wf_sweep_until(struct wf_sweep_batch *b, enum wf_sweep_phase end);

// --- selection.c

// Checks the request, and fills in b->job and b->sweep. Refusals go to op, which needs no database.
bool wf_redaction_plan(struct wf_op *op, struct wf_sweep_batch *b, const Wf__RedactTextRequest *r);

// --- preview.c. These do nothing in a job.

// Notes a match in the current row. after is NULL if the text stays.
void wf_preview_match(struct wf_sweep_batch *b, const char *field, const char *before,
                      const char *after);
// Notes a match in text that the preview must not show.
void wf_preview_hidden(struct wf_sweep_batch *b, const char *field, bool kept);
// Ends a row, and lists its matches under that place. NULL: the job does not cover the row.
void wf_preview_end_row(struct wf_sweep_batch *b, const char *place);

// --- records.c

// True if the job covers what belongs to that incident or alert. Either may be 0.
bool wf_sweep_covers(struct wf_sweep_batch *b, int64_t incident, int64_t alert);
// Redacts the fields of at least that class. True if m has changed.
bool wf_sweep_message(struct wf_sweep_batch *b, ProtobufCMessage *m, enum wf_text_class least);
// Follows wf_sweep_message(), whose result is changed. Ends the link to the call's recording if the
// job is about its alert, or has changed its text. True if the call has changed.
bool wf_sweep_call(struct wf_sweep_batch *b, Wf__HotlineCall *call, bool changed);
// Redacts an event, and adds it to b->rewrite if it has changed.
void wf_sweep_event(struct wf_sweep_batch *b, uint64_t seq);
// Tells the admin where text stays. False if that is no news.
bool wf_sweep_report(struct wf_sweep_batch *b, const char *place);

// --- tables.c

// Continues through the tables. True at their end.
bool wf_sweep_tables(struct wf_sweep_batch *b);

// --- erasure.c

// Like wf_redaction_plan().
bool wf_erasure_plan(struct wf_op *op, struct wf_sweep_batch *b, const Wf__EraseUserCommand *c);
// Learns the user's earlier display names and addresses from an event. Each batch that learns calls
// wf_erasure_begin_learning() first, and the last one ends with wf_erasure_end_learning().
void wf_erasure_begin_learning(struct wf_sweep_batch *b);
void wf_erasure_learn(struct wf_sweep_batch *b, uint64_t seq);
void wf_erasure_end_learning(struct wf_sweep_batch *b);
// Returns whose record a field of the stored message m is.
enum wf_record_kind wf_erasure_record_of(const struct wf_sweep_batch *b, const ProtobufCMessage *m,
                                         const struct wf_text_field *f);
// Clears the fields of an event or a page that are personal whatever they say. True if m has changed.
bool wf_erasure_clear(struct wf_sweep_batch *b, ProtobufCMessage *m);
// For wf_redactor.spare: true if the match is a current user's name, or a part of it.
bool wf_erasure_spares(void *batch, const char *text, size_t at, size_t len);

#endif
