// SPDX-License-Identifier: Apache-2.0
// The replicated part of compaction, which removes redacted text from a node's files. A redaction
// requests a compaction, and each node reports when it has finished. Requires schema 3.
#ifndef WF_STATE_COMPACTION_MARKS_H
#define WF_STATE_COMPACTION_MARKS_H

#include "state/core/db/rows.h"

// Call in every log entry that removes text from the tables for good.
static inline void wf_compaction_request(struct wf_op *op)
{
    wf_mark_set(&op->s->db, WF_MARK_COMPACTION, "", "", (int64_t)op->s->meta.applied);
}

// Returns the log index of the latest request, or 0.
static inline uint64_t wf_compaction_requested(struct wf_db *db)
{
    return (uint64_t)wf_mark(db, WF_MARK_COMPACTION, "", "");
}

// Returns the latest request that the node has finished, or 0.
static inline uint64_t wf_compaction_finished(struct wf_db *db, const char *node)
{
    return (uint64_t)wf_mark(db, WF_MARK_COMPACTION, node, "finished");
}

// The rule for a node's report.
static inline void wf_compaction_report(struct wf_op *op, const Wf__CompactedCommand *c)
{
    wf_mark_set(&op->s->db, WF_MARK_COMPACTION, op->actor->name, "finished", (int64_t)c->index);
}

#endif
