// SPDX-License-Identifier: Apache-2.0
// Stack traces as modules and offsets, which addr2line resolves with a release's symbols. They hold no
// arguments or other data.
#ifndef WF_DAEMON_GUARD_STACK_H
#define WF_DAEMON_GUARD_STACK_H

#include <stdint.h>

enum { WF_STACK_FRAMES = 40, WF_MODULE_NAME_SIZE = 32, WF_BUILD_ID_SIZE = 65 };

struct wf_stack {
    unsigned n;
    struct {
        char module[WF_MODULE_NAME_SIZE];
        uint64_t offset;
    } frames[WF_STACK_FRAMES];
};

// Loads the unwinder and lists the modules. Call once, before the other functions.
void wf_stack_prepare(void);
// Traces the calling thread. Allocates nothing.
void wf_stack_trace(struct wf_stack *out);
// Returns the program's GNU build ID in hexadecimal, or "".
const char *wf_stack_build_id(void);

#endif
