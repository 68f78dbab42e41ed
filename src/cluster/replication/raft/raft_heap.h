// SPDX-License-Identifier: Apache-2.0
// The memory functions for libraft. libraft does not survive a failed allocation (B34 in
// docs/internals/libraft.md), so the process ends with a message instead. Our own allocations that libraft
// takes over may fail safely. They use malloc, not raft_malloc; raft_free frees both.
#ifndef WF_REPLICATION_RAFT_HEAP_H
#define WF_REPLICATION_RAFT_HEAP_H

// Makes libraft use these functions in the whole process. May be called repeatedly.
void wf_raft_heap_use(void);

#endif
