// SPDX-License-Identifier: Apache-2.0
// Keeps a node out of its cluster that would only end again: its next entry crashes it, or its disk
// is full. A node also parks while an admin skips work. A parked node writes no log. It takes alerts,
// and pages by the state that it has.
#ifndef WF_DAEMON_PARKING_H
#define WF_DAEMON_PARKING_H

#include "api/core/skip_store.h"
#include "base/work/work.h"
#include "daemon/runtime/crashes.h"

// Only looks and skips change once the threads run.
struct wf_parking {
    bool parked, poisoned;
    unsigned looks;
    char why[200];
    const char *dir;
    struct wf_crashes crashes;
    struct wf_skip_store skips;
    bool skips_unreadable, log_crashes;
};

// Decides at the start, for a state that has applied so much. dir must outlive p.
void wf_parking_open(struct wf_parking *p, const char *dir, uint64_t applied);
// Loading the Raft log at startup. The function parks the node while that is set aside. Call it once the
// crash table is loaded.
extern const struct wf_work wf_loading_log;
void wf_parking_check_log(struct wf_parking *p);
void wf_parking_close(struct wf_parking *p);
// Call twice a second while the node is parked. True if it can take part now.
bool wf_parking_is_over(struct wf_parking *p);
// Starts the program anew in this process. If that needs root, it ends for its service manager.
// argv is the command line to use; NULL: --config with that file.
_Noreturn void wf_parking_leave(const char *config, char *const *argv, bool needs_root);

#endif
