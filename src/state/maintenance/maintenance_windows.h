// SPDX-License-Identifier: Apache-2.0
// The windows of a maintenance. It has one, or those of its monthly or weekly rule, some of which exceptions replace.
// Paging, the status page and the forecast all take their times from here.
#ifndef WF_STATE_MAINTENANCE_WINDOWS_H
#define WF_STATE_MAINTENANCE_WINDOWS_H

#include "state/core/machine.h"

// How long a window is kept after its end. Announced work is kept longer, so that its public times can be corrected.
#define WF_MAINTENANCE_KEPT_MS  INT64_C(86400000)
#define WF_ANNOUNCEMENT_KEPT_MS (30 * WF_MAINTENANCE_KEPT_MS)

struct wf_window {
    wf_unix_ms starts, ends;
    const Wf__MaintenanceException *exception; // NULL: the window follows the rule
};

static inline bool wf_maintenance_repeats(const Wf__Maintenance *m)
{
    return *m->monthly || m->n_hours > 0;
}

// True if it has one window for one service, and customers are not told.
static inline bool wf_maintenance_is_simple(const Wf__Maintenance *m)
{
    return m->n_services == 1 && !*m->body && !wf_maintenance_repeats(m);
}

static inline bool wf_windows_overlap(struct wf_window a, struct wf_window b)
{
    return a.starts < b.ends && b.starts < a.ends;
}

// Returns NULL if there is none with that name. In the arena.
Wf__Maintenance *wf_maintenance_find(struct wf_db *db, struct wf_arena *a, const char *name);

// Returns which of the two periods above applies.
int64_t wf_maintenance_kept_ms(struct wf_db *db, const Wf__Maintenance *m);

// Returns the times of a maintenance that does not repeat, even if they are past.
struct wf_window wf_window_only(const Wf__Maintenance *m);
// Each is false if there is no such window. m may be NULL.
// Finds the window that is running at that time, or else the next.
bool wf_window_next(struct wf_db *db, struct wf_arena *a, const Wf__Maintenance *m, wf_unix_ms at,
                    struct wf_window *out);
bool wf_window_running(struct wf_db *db, struct wf_arena *a, const Wf__Maintenance *m,
                       wf_unix_ms at, struct wf_window *out);
// Finds the last window that has ended, within wf_maintenance_kept_ms() if the maintenance repeats.
bool wf_window_previous(struct wf_db *db, struct wf_arena *a, const Wf__Maintenance *m,
                        wf_unix_ms at, struct wf_window *out);

// True if the service was resumed for this window of repeating maintenance.
bool wf_window_skips(const struct wf_window *w, const char *service);
bool wf_maintenance_has_service(const Wf__Maintenance *m, const char *service);

// These change m, and store nothing. w is one of its windows.
// Gives the window other times, and returns its exception. Times of 0 cancel a window of repeating maintenance.
Wf__MaintenanceException *wf_window_move(struct wf_op *op, Wf__Maintenance *m, struct wf_window w,
                                         struct wf_window to);
// Returns the window's exception, which has its present times if it is new.
Wf__MaintenanceException *wf_window_except(struct wf_op *op, Wf__Maintenance *m,
                                           struct wf_window w);

Wf__TimeSpan *wf_window_span(struct wf_arena *a, struct wf_window w);
struct wf_window wf_window_of_span(const Wf__TimeSpan *span);

#endif
