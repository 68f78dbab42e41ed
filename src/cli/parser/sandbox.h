// SPDX-License-Identifier: Apache-2.0
// Confines the parser process. For a process with one thread; nothing here can be undone.
#ifndef WF_CLI_PARSER_SANDBOX_H
#define WF_CLI_PARSER_SANDBOX_H

#include "documents/parser/protocol.h"

// A confined process cannot open files. These load what libraries would read on demand.
void wf_sandbox_load_charsets(void);
void wf_sandbox_load_time_zones(void);

// Sets the hard limits. Memory is counted from the process's present size. False after a failure.
bool wf_sandbox_limit(struct wf_document_limits limits);
// Leaves only the system calls for memory, clocks and standard input; the others fail with EPERM.
// False if the system has no seccomp filters.
bool wf_sandbox_confine(void);

// Has the kernel kill the process when it has used that much more CPU time. False after a failure.
bool wf_sandbox_start_timer(unsigned cpu_ms);
// True if an allocation may have failed. Some libraries then leave out data without reporting it.
bool wf_sandbox_was_short_of_memory(struct wf_document_limits limits);

#endif
