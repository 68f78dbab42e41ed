// SPDX-License-Identifier: Apache-2.0
// Keeps the status page's entry of a maintenance in step with the maintenance. The rules:
//
// - One piece of work is one entry, also if it is moved, or extended after its end.
// - The entry's newest bulletin has its current times and components. All public figures follow from that bulletin.
// - A change to finished work corrects its entry, and subscribers get no message. Finished work that is booked again
//   for a later time gets a new entry.
// - Repeating maintenance has one entry for each window, announced at most a week ahead.
#ifndef WF_STATE_SITE_ANNOUNCEMENT_H
#define WF_STATE_SITE_ANNOUNCEMENT_H

#include "state/core/machine.h"

// The times of work that happens once, even if they are past. For repeating work, the running or next window.
struct wf_work_window {
    wf_unix_ms starts, ends; // ends is 0 if repeating work has no window left
    bool repeats;
};

// Call when a maintenance is created, so that it does not continue the entry of an earlier one with that name.
void wf_announcement_begin(struct wf_op *op, const char *name);
// Call after each change of announced maintenance. Returns when to call it again, or 0.
wf_unix_ms wf_announcement_follow(struct wf_op *op, const Wf__Maintenance *m,
                                  struct wf_work_window window);
// Cancels the open entry, or completes it now if the work has begun.
void wf_announcement_end(struct wf_op *op, const Wf__Maintenance *m);
// True if the page shows the maintenance as scheduled or in progress.
bool wf_announcement_is_open(struct wf_op *op, const char *name);

// The bulletins that an entry lacks because the timer of its maintenance has not run. They are not stored.
struct wf_overdue_entry {
    const Wf__Bulletin *newer[2]; // newest first; their story is 0 if the entry is new
    size_t n;
};
enum { WF_OVERDUE_ENTRIES = 4 };
// For a reader. Returns how many entries of an announced maintenance should have changed by now.
size_t wf_announcement_overdue(struct wf_db *db, struct wf_arena *a, const Wf__Maintenance *m,
                               wf_unix_ms now, struct wf_overdue_entry out[WF_OVERDUE_ENTRIES]);

#endif
