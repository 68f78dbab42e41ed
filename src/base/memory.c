// SPDX-License-Identifier: Apache-2.0
#include "base/memory.h"

#include <unistd.h>

#include "base/reason.h"
#include "base/telemetry/log.h"

static void (*observer)(void);

void wf_on_out_of_memory(void (*fn)(void))
{
    observer = fn;
}

void wf_out_of_memory(const char *what)
{
    if (observer)
        observer();
    wf_log(WF_LOG_ERROR, "cannot continue", "why", "out of memory", "for", what, "reason",
           wf_reason_name(WF_WHY_NO_MEMORY), NULL);
    _exit(WF_OUT_OF_MEMORY_EXIT);
}
