// SPDX-License-Identifier: Apache-2.0
// The file "crash-history": how the last process ended, the crash table, and the reports of the last
// crashes. Each part is overwritten in place, so a full disk can still take it. The kernel keeps what a
// dying process has written, so nothing is synced. One for the process.
#ifndef WF_DAEMON_GUARD_HISTORY_H
#define WF_DAEMON_GUARD_HISTORY_H

#include "base/work/crash_table.h"
#include "daemon/guard/stack.h"

// Written by a process that is about to die.
struct wf_death {
    wf_unix_ms at; // 0: none is recorded
    enum wf_crash_cause cause;
    int signal;
    int parks; // parking counts this crash, so it sets nothing aside
    char thread[16];
    struct wf_work work;
    struct wf_stack stack;
};

// Written in advance, because a process that is killed can write nothing.
struct wf_memory_note {
    struct wf_work growing; // the work during which memory grows, or WF_WORK_UNKNOWN
    uint64_t near_limit;    // 0 or 1
};

// Counts the end of the last process, and loads base/work/set_aside.h. Call once, before threads start.
void wf_crash_history_open(const char *data_dir);

// These are safe in a signal handler. They block while the disk hangs.
void wf_crash_history_note_death(const struct wf_death *death);
void wf_crash_history_note_memory(const struct wf_memory_note *note);
void wf_crash_history_note_stop(void);

// Stores the crash table if it has changed. One thread at a time.
void wf_crash_history_save(void);
// Returns when the disk has completed a write. False if it has failed.
bool wf_crash_history_sync(void);

#endif
