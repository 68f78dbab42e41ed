// SPDX-License-Identifier: Apache-2.0
// Some libraries are rarely or never called, but loading them touches megabytes of their files.
// Those pages would count against front.memory_mib for as long as the node runs.
#ifndef WF_DAEMON_IDLE_LIBRARIES_H
#define WF_DAEMON_IDLE_LIBRARIES_H

// Call once the node has started.
// Takes their read-only pages out of the resident set, and the read-only data of the program and its other
// libraries. The kernel maps a page again when it is used.
void wf_idle_libraries_release(void);

#endif
