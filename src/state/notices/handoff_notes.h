// SPDX-License-Identifier: Apache-2.0
// Notes from one shift to the next. They require schema 4.
//
// - A person has one note per schedule. It belongs to the shift in which they wrote it, or to their
//   last shift if that has ended.
// - Its recipients are the people of the first later shift that has somebody else, whoever that turns
//   out to be. A gap is skipped, so a weekly rotation with office hours passes the note on once a week.
// - It is shown until one of them hands off, its author returns, or 35 days have passed.
#ifndef WF_STATE_HANDOFF_NOTES_H
#define WF_STATE_HANDOFF_NOTES_H

#include "state/core/machine.h"

void wf_handoff_note_set(struct wf_op *op, const Wf__SetHandoffNoteRequest *r);

// Sets the notes and outgoing_notes of h->schedule at that time.
void wf_handoff_notes_read(struct wf_db *db, struct wf_arena *a, wf_unix_ms at, Wf__Handoff *h);

// True if the schedule has a note. Its handoffs must then call wf_handoff_notes_settle().
bool wf_handoff_notes_exist(struct wf_op *op, const char *schedule);
// Sends the notes whose recipients have taken over, and deletes those that are over. told has the
// people whose handoff message already contains the notes, or is NULL.
void wf_handoff_notes_settle(struct wf_op *op, const char *schedule, const Wf__Shift *told);
void wf_handoff_notes_drop(struct wf_op *op, const char *schedule);

#endif
