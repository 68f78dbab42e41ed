// SPDX-License-Identifier: Apache-2.0
// Takes back whatever a refused command has changed: rows, events, timers and the state in memory.
//
// A savepoint makes SQLite copy each page that the command touches, and few refusals follow a write. So
// wf_state_apply() first applies an entry without savepoints. If a command must then be taken back, it rolls
// the entry back and applies it again, with a savepoint around each command. Both passes give the same results.
#ifndef WF_STATE_DB_UNDO_H
#define WF_STATE_DB_UNDO_H

#include "state/core/machine.h"

// The members of struct wf_state that a command can change, and that follow from the database.
struct wf_saved_state {
    struct wf_meta meta;
    typeof((struct wf_state){}.may_have) may_have;
    wf_unix_ms oldest_request;
    uint64_t revocations, pages, moves, access;
    int schema;
    bool chat;
};

void wf_state_save(const struct wf_state *s, struct wf_saved_state *saved);
// Call it after the database was rolled back to the time of wf_state_save().
void wf_state_restore(struct wf_state *s, const struct wf_saved_state *saved);

// The point to which a refusal returns. Each command has one, and so has each of its parts.
struct wf_undo {
    struct wf_undo *outer;
    bool has_savepoint;
    bool may_keep; // the command's row in state/core/method_table.h has KEEPS
    struct wf_saved_state state;
    int64_t changed_rows;
    uint64_t result_seq;
    size_t spent;
    bool pages;
};

// Set with_savepoint if applying the entry twice would cost much more than a savepoint.
void wf_undo_begin(struct wf_op *op, struct wf_undo *undo, bool with_savepoint);

// Ends the innermost wf_undo_begin(). Taking back may set s->must_repeat instead: the changes are then still
// there, and the rest of this pass is discarded.
void wf_undo_end(struct wf_op *op, bool take_back);

// The same for a part whose refusal need not refuse its command. Before schema 10, its changes stay.
void wf_undo_end_part(struct wf_op *op);

// Lets the command's changes so far stay even if it is refused. Has no effect unless its row has KEEPS.
void wf_undo_keep(struct wf_op *op);

#endif
