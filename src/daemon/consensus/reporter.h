// SPDX-License-Identifier: Apache-2.0
// Proposes the records that a leader makes on its own: the beginning of the cluster and the
// committed membership. Also tells the node the addresses of moved members from the record.
// Consensus thread.
#ifndef WF_DAEMON_REPORTER_H
#define WF_DAEMON_REPORTER_H

#include "base/telemetry/log_limit.h"
#include "daemon/consensus/raft_link.h"
#include "daemon/runtime/config.h"
#include "cluster/replication/log/log_store.h"
#include "cluster/replication/node/node.h"
#include "state/state.h"

// The owner embeds it. Everything that it points to must outlive it.
struct wf_reporter {
    const struct wf_config *config;
    struct wf_state *state;
    struct wf_log_store *store;
    struct wf_raft_dialer *dialer; // has the node's key
    struct wf_bytes seed;          // a command that follows the beginning; may be empty
    wf_unix_ms applied_until;      // the time of the state when the node started
    bool begun;                    // this leader has proposed the beginning
    // What was recorded last: the index of the membership, and the addresses of the members.
    uint64_t recorded;
    struct wf_member_place places[WF_MEMBERS_MAX];
    char asked_by[WF_USER_NAME_MAX + 1]; // who asked for the last change by this leader
    uint64_t moves;                      // version of the addresses that the node has
    bool handing_over;          // to have its own new address put on record; that is done once
    wf_mono_ns hand_over_at;    // not before
    struct wf_repeats failures; // limits repeated log lines
};

// Propose what the record lacks if the node leads, and tell the node which members have moved. Call
// this whenever something may have changed, and from time to time: it repeats what has failed.
void wf_reporter_look(struct wf_reporter *r, struct wf_node *node, const struct wf_node_status *s);

#endif
