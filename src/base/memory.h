// SPDX-License-Identifier: Apache-2.0
// Ends the process when memory runs out and there is no request to refuse and no caller to tell.
// Elsewhere, lack of memory is an ordinary error (WF_RESOURCE_EXHAUSTED).
#ifndef WF_BASE_MEMORY_H
#define WF_BASE_MEMORY_H

#include <stddef.h>

// The exit code for this case: EX_SOFTWARE of sysexits, WF_EXIT_INTERNAL of the daemon.
enum { WF_OUT_OF_MEMORY_EXIT = 70 };

// Logs what the memory was needed for and ends the process at once. Files are as safe as after a
// crash. Any thread. Allocates nothing.
_Noreturn void wf_out_of_memory(const char *what);
// Has that function call fn first. Call before threads start.
void wf_on_out_of_memory(void (*fn)(void));

// Returns p, or ends the process if p is NULL.
static inline void *wf_need(void *p, const char *what)
{
    if (!p)
        wf_out_of_memory(what);
    return p;
}

#endif
