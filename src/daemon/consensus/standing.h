// SPDX-License-Identifier: Apache-2.0
// The status of the node at the last look. Shows it on the board, in the log and as metrics.
// Consensus thread.
#ifndef WF_DAEMON_STANDING_H
#define WF_DAEMON_STANDING_H

#include "base/telemetry/metrics.h"
#include "daemon/consensus/disk_watch.h"
#include "daemon/consensus/lag.h"
#include "cluster/port/board.h"
#include "cluster/replication/node/node.h"
#include "state/state.h"
#include "net/tls/revoked.h"

struct wf_standing {
    struct wf_node *node;   // NULL: the node does not run
    struct wf_state *state; // these pointers belong to the owner
    struct wf_log_store *store;
    struct wf_board *board;
    struct wf_revoked *revoked; // is told the cluster's time
    const struct wf_disk_watch *disk;
    unsigned election_timeout_ms;
    bool stepping_down;           // set by the owner
    struct wf_node_status status; // at the last look
    char was[128];                // the state that was last logged
    bool was_fenced;              // as last logged
    struct wf_lag lag;
    wf_unix_ms entry_time; // of the newest entry
    int64_t entry_seen;    // when that was first seen, by the monotonic clock in ms
};

// Ask the node for its status, and show it. Requires that the node runs.
void wf_standing_look(struct wf_standing *st);

// Show once what there is to show of a parked node. Its store may be NULL.
void wf_standing_park(struct wf_standing *st, const char *why);

// Summarise the status for callers of this node. age is the age of the state in ms, negative if not
// known. begun is true if the state has the beginning of the cluster. Pure.
void wf_standing_judge(const struct wf_standing *st, int64_t age, bool begun, struct wf_view *out);

#endif
