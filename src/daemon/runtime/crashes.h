// SPDX-License-Identifier: Apache-2.0
// Counts in a file how often this program has crashed while it applied the same entry of the log, or
// anything to the private copy of the state. A handler of the fatal signals writes it, so an entry
// costs no system call, and kill -9 does not count. One for the process.
#ifndef WF_DAEMON_CRASHES_H
#define WF_DAEMON_CRASHES_H

#include <stdbool.h>
#include <stdint.h>

#include "state/core/skips.h"

enum { WF_CRASHES_MAX = 2 }; // one may be the machine's fault

struct wf_crashes {
    uint64_t program; // another program begins at 0
    uint64_t index, at_index;
    uint64_t in_copy;
    uint64_t
        hangs; // of at_index: a watchdog or a lack of memory has ended it, maybe by the machine's fault
    struct wf_crashed_work {
        uint64_t key, retry_key; // key 0: not known
        char description[WF_SKIP_DESCRIPTION_MAX + 1];
    } work; // of the last crash at index
};

// Returns the counts of earlier runs, and counts from now on. Call once, before threads start.
struct wf_crashes wf_crashes_open(const char *path);

// Any thread, also if nothing is open. The entry with that index is being applied; 0: none is.
void wf_crashes_applying(uint64_t index);
void wf_crashes_in_copy(bool inside);
// Counts a crash, for a process that ends in another way.
void wf_crashes_count(void);
void wf_crashes_count_out_of_memory(void);
// True if that entry has crashed an earlier run. Its work is then traced, to find what to skip.
bool wf_crashes_suspect(uint64_t index);
void wf_crashes_trace(const Wf__SkippedWork *work);
// Durably takes back the entry's crashes. False if the file cannot be written. Only for a parked node.
bool wf_crashes_forget_entry(void);
// The node has a cluster again and needs no copy.
void wf_crashes_forget_copy(void);
// Takes one of the hangs back. False if the file cannot be written. Only for a parked node.
bool wf_crashes_forget_hang(void);

// Has fn called by a thread that crashes, in its signal handler. signal is 0 for a failed allocation.
// external: another process has sent it. counted: it is among the counts above. Call before threads start.
typedef void wf_crash_observer(int signal, bool external, bool counted);
void wf_crashes_observe(wf_crash_observer *fn);
// Returns wf_crashes.program.
uint64_t wf_crashes_program(void);
// True if the last entry that crashed has done so often enough to park the node.
bool wf_crashes_repeated(void);

#endif
