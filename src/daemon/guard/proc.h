// SPDX-License-Identifier: Apache-2.0
// What the kernel reports about this process. These functions allocate nothing, because a hung thread
// may hold the allocator's lock. One thread.
#ifndef WF_DAEMON_GUARD_PROC_H
#define WF_DAEMON_GUARD_PROC_H

#include <stdint.h>
#include <sys/types.h>

struct wf_thread_stat {
    char state;      // as in proc(5): 'D' waits for a disk
    uint64_t faults; // minor page faults
    uint64_t cpu_ms;
    char name[16];
};

// These two return zeros if /proc cannot be read.
struct wf_thread_stat wf_thread_stat_of(pid_t tid);
int64_t wf_resident_bytes(void);
// Returns the least of the machine's memory and the limits of the process's control groups.
int64_t wf_memory_limit(void);

#endif
