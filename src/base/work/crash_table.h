// SPDX-License-Identifier: Apache-2.0
// Decides from a node's crashes which work is set aside, and when it is tried again. The rules are in
// docs/reference/crashes.md. Pure functions on a table without pointers, which begins as zeros.
#ifndef WF_BASE_CRASH_TABLE_H
#define WF_BASE_CRASH_TABLE_H

#include "base/clock.h"
#include "base/work/work.h"

enum {
    WF_CRASH_ROWS = 64,
    WF_SET_ASIDE_MS = 60 * 60 * 1000,
    WF_RETRY_TRIAL_MS = 60 * 1000, // work that survives a retry for so long counts as repaired
};

// Names of WF_WORK_UNKNOWN, for exits that are counted apart from unexplained crashes.
#define WF_UNCLEAN_EXIT "unclean exit"       // without a record, as after kill -9
#define WF_APPLYING     "applying a command" // repeated crashes park the node

// The key of the low-urgency alert about crashes that have set nothing aside, without "crash/".
#define WF_RESTARTS_KEY "restarts"

enum wf_crash_cause {
    WF_CAUSE_CRASH,
    WF_CAUSE_HANG,
    WF_CAUSE_MEMORY,
    WF_CAUSE_KILL,
    WF_CAUSE_DESCRIPTORS,
    WF_CAUSES
};

enum wf_crash_state {
    WF_CRASH_COUNTED,   // the work runs
    WF_CRASH_SET_ASIDE, // it does not run
    WF_CRASH_ON_TRIAL,  // it runs again, and its alert stays open
};

struct wf_crash_row {
    struct wf_work work;
    enum wf_crash_cause cause; // of the last crash
    enum wf_crash_state state;
    unsigned crashes;
    wf_unix_ms since; // the last crash or retry
};

struct wf_crash_table {
    unsigned n;
    struct wf_crash_row rows[WF_CRASH_ROWS];
};

// Returns a word such as "hang".
const char *wf_crash_cause_name(enum wf_crash_cause cause);

// Counts a crash.
void wf_crash_table_count(struct wf_crash_table *t, const struct wf_work *work,
                          enum wf_crash_cause cause, wf_unix_ms now);
// True if the work must not run.
bool wf_crash_table_blocks(const struct wf_crash_table *t, const struct wf_work *work);
// True if the work has crashed, and nothing suggests that its other subjects would.
bool wf_crash_table_suspects(struct wf_crash_table *t, const struct wf_work *work);
// Returns the latest crash that the operators hear of in no other way, or NULL. A first crash in known
// work waits for patience_ms, because a second crash would open another alert.
const struct wf_crash_row *wf_crash_table_unreported(struct wf_crash_table *t, wf_unix_ms now,
                                                     int64_t patience_ms);

// These three return whether the table has changed.
// Retries the work if its version differs from the version that crashed.
bool wf_crash_table_note_version(struct wf_crash_table *t, const struct wf_work *work,
                                 wf_unix_ms now);
// Retries what has waited delay_ms beyond its time, ends trials, and forgets old crashes.
bool wf_crash_table_age(struct wf_crash_table *t, wf_unix_ms now, int64_t delay_ms);
bool wf_crash_table_retry_all(struct wf_crash_table *t, wf_unix_ms now);

#endif
