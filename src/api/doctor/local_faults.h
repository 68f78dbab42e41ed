// SPDX-License-Identifier: Apache-2.0
// Faults that the daemon meets in its own process, for the doctor to report. Any thread.
#ifndef WF_API_LOCAL_FAULTS_H
#define WF_API_LOCAL_FAULTS_H

#include "base/arena.h"

enum wf_local_fault {
    WF_FAULT_CONFIG_RELOAD,
    WF_FAULT_CERTIFICATE_RELOAD,
    WF_FAULT_PUBLIC_PORT,
    WF_FAULT_PROXY_PORT,
    WF_FAULT_DISK_FILLING,
    WF_LOCAL_FAULTS
};

// Copies the detail for the finding's template, which every viewer can read. NULL ends the fault.
void wf_local_fault_set(enum wf_local_fault fault, const char *detail);
// Returns a copy of the detail in an arena that cannot fail, or NULL.
const char *wf_local_fault(struct wf_arena *a, enum wf_local_fault fault);

#endif
