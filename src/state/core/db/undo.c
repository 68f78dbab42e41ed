// SPDX-License-Identifier: Apache-2.0
#include "state/core/db/undo.h"

#include <string.h>

#include "state/core/refuse.h"

void wf_state_save(const struct wf_state *s, struct wf_saved_state *saved)
{
    saved->meta = s->meta;
    saved->may_have = s->may_have;
    saved->oldest_request = s->oldest_request;
    saved->revocations = s->revocations;
    saved->pages = s->pages;
    saved->moves = s->moves;
    saved->access = s->access;
    saved->schema = s->schema;
    saved->chat = s->chat;
}

// The configuration cache notices a rollback by itself.
void wf_state_restore(struct wf_state *s, const struct wf_saved_state *saved)
{
    s->meta = saved->meta;
    s->may_have = saved->may_have;
    s->oldest_request = saved->oldest_request;
    s->revocations = saved->revocations;
    s->pages = saved->pages;
    s->moves = saved->moves;
    s->schema = saved->schema;
    s->chat = saved->chat;
    if (s->access != saved->access)
        s->access++; // callers may have been cached since
}

static void start_here(struct wf_op *op, struct wf_undo *undo)
{
    if (undo->has_savepoint)
        wf_db_run(&op->s->db, "SAVEPOINT undo", "");
    wf_state_save(op->s, &undo->state);
    undo->changed_rows = wf_db_changed(&op->s->db);
    undo->result_seq = op->result.seq;
    undo->spent = op->spent;
    undo->pages = op->pages;
}

static void release(struct wf_op *op, const struct wf_undo *undo)
{
    if (undo->has_savepoint)
        wf_db_run(&op->s->db, "RELEASE undo", "");
}

static void roll_back(struct wf_op *op, struct wf_undo *undo)
{
    struct wf_state *s = op->s;

    if (undo->has_savepoint) {
        wf_db_run(&s->db, "ROLLBACK TO undo", "");
        s->due_changed = true;
    } else if (wf_db_changed(&s->db) != undo->changed_rows || s->schema != undo->state.schema) {
        s->must_repeat = true;
        return;
    }
    // The digest covers refused commands too, so it stays salted: see wf_private_salt_digest().
    memcpy(undo->state.meta.digest, s->meta.digest, WF_HASH_SIZE);
    wf_state_restore(s, &undo->state);
    op->result.seq = undo->result_seq;
    op->spent = undo->spent;
    op->pages = undo->pages;
}

void wf_undo_begin(struct wf_op *op, struct wf_undo *undo, bool with_savepoint)
{
    undo->outer = op->undo;
    undo->has_savepoint = with_savepoint || !op->s->first_pass;
    undo->may_keep = false;
    op->undo = undo;
    start_here(op, undo);
}

void wf_undo_end(struct wf_op *op, bool take_back)
{
    struct wf_undo *undo = op->undo;

    if (take_back)
        roll_back(op, undo);
    release(op, undo);
    op->undo = undo->outer;
}

void wf_undo_end_part(struct wf_op *op)
{
    wf_undo_end(op, !wf_fits(op) && wf_has_schema(op, WF_SCHEMA_10));
}

void wf_undo_keep(struct wf_op *op)
{
    if (!op->undo || !op->undo->may_keep)
        return;
    release(op, op->undo);
    start_here(op, op->undo);
}
