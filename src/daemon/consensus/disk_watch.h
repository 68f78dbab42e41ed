// SPDX-License-Identifier: Apache-2.0
// Notices a disk that hangs under the log, and says when the node should hand over leadership.
// Followers with good disks can commit without the leader's disk, but a node that cannot even vote
// should not lead. No clock and no I/O; consensus thread.
#ifndef WF_DAEMON_DISK_WATCH_H
#define WF_DAEMON_DISK_WATCH_H

#include <stdbool.h>

#include "base/clock.h"

// The owner embeds it, all 0 at first.
struct wf_disk_watch {
    bool hung;                // for WF_DISK_HUNG_MS or more
    wf_mono_ns tried, handed; // last attempt to hand over leadership, and last success; 0: never
};

// Call often. busy is how long the log thread has been at one write (0: the thread is idle).
// Returns true if this node leads and must hand over leadership now: at once when the disk hangs,
// and then every second until it succeeds.
bool wf_disk_watch_look(struct wf_disk_watch *w, wf_mono_ns now, wf_mono_ns busy, bool leading);

// Leadership was handed over. The node does not do it again within WF_DISK_REST_MS. If all disks
// are slow at once, repeated hand-overs cost more than the slow disks.
void wf_disk_watch_handed(struct wf_disk_watch *w, wf_mono_ns now);

#endif
