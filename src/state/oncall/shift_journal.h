// SPDX-License-Identifier: Apache-2.0
// Remembers the stored shifts of a schedule when a command or timer first rewrites them. Messages
// (state/notices/shift_news.h) and reports (shift_report.h) compare them with the shifts afterwards, so no rule has
// to know whose shifts it changes. A command that rewrites no shifts costs nothing here. From schema 10.
#ifndef WF_STATE_SHIFT_JOURNAL_H
#define WF_STATE_SHIFT_JOURNAL_H

#include <glib.h>

#include "state/core/facts.h"
#include "state/oncall/shifts.h"

// A schedule whose shifts were rewritten.
struct wf_journal_entry {
    const char *name;  // the current one
    const char *title; // only if it was deleted: its display name, or else its name
    bool replaced;     // it was deleted, and another schedule was renamed to its name
    struct wf_packed_shifts *rows;
};

// Begins as {0}. Everything in it lasts until wf_shift_journal_clear(), even if op's arena is rewound.
struct wf_shift_journal {
    struct wf_arena *arena; // NULL: the journal is empty
    GHashTable *by_name;
    struct wf_journal_entry **entries;
    size_t n_entries;
    struct wf_held_notice **held; // state/notices/shift_news.h
    size_t n_held;
    const char *author;  // the person who has made the change, or ""
    Wf__MessageFacts by; // user or user_label
};

// Returns op's journal, ready for additions. NULL before schema 10, and without a quorum.
struct wf_shift_journal *wf_shift_journal_open(struct wf_op *op);
void wf_shift_journal_clear(struct wf_shift_journal *j);

// Call before the rows of a schedule's shifts change.
void wf_shift_journal_note(struct wf_op *op, const char *schedule);
// The same for a schedule that is being deleted.
void wf_shift_journal_note_deleted(struct wf_op *op, const Wf__Schedule *s);
void wf_shift_journal_rename(struct wf_op *op, const char *from, const char *to);

// Call after only the shifts before `from` have been stored. Puts the earlier shifts back behind them, or a gap that
// lasts until `until`, so that the timer which stores the rest has something to compare.
void wf_shift_journal_keep_rest(struct wf_op *op, const char *schedule, wf_unix_ms from,
                                wf_unix_ms until);

// NULL if the schedule's shifts have not been rewritten.
const struct wf_journal_entry *wf_shift_journal_find(const struct wf_op *op, const char *schedule);

// Return the stored shifts from now on, as they were and as they are. The result is in a, and has no overrides.
struct wf_coverage *wf_shifts_before(struct wf_op *op, struct wf_arena *a,
                                     const struct wf_journal_entry *e);
struct wf_coverage *wf_shifts_after(struct wf_op *op, struct wf_arena *a,
                                    const struct wf_journal_entry *e);

#endif
