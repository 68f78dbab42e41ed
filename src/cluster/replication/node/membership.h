// SPDX-License-Identifier: Apache-2.0
// Who is a member, in which role, and who leads. membership.c changes the members, transfer.c hands
// leadership over, disk_low.c decides when a leader is better replaced.
#ifndef WF_REPLICATION_MEMBERSHIP_H
#define WF_REPLICATION_MEMBERSHIP_H

#include "base/telemetry/log_limit.h"
#include "cluster/replication/node/node.h"
#include "cluster/replication/raft/raft_access.h"
#include "cluster/replication/transport/wire.h"

struct answer;

enum change_kind { CHANGE_NONE, CHANGE_ADD, CHANGE_ASSIGN, CHANGE_REMOVE };

struct change {
    enum change_kind kind;
    uint64_t id;
    enum wf_role role;    // ASSIGN: the role to reach
    bool submitted, done; // given to libraft; answered by libraft
    int status;
    // Time and match index of the last progress in catching up.
    uint64_t progress_ms, progress_match;
    // When proposals were last held back so that the member can catch up; 0: never.
    uint64_t pause_ms;
    struct raft_change req;
    struct answer *answer;
};

struct transfer {
    bool active, submitted, done;
    uint64_t id, deadline_ms;
    struct raft_transfer req;
    struct answer *answer;
};

struct membership {
    struct change change;
    struct transfer transfer;
    struct wf_seldom calls_said; // limits how often ignored calls for an election are logged
    // When a leader that is short of disk last tried to hand leadership over; 0: not since it is.
    uint64_t disk_low_tried_ms;
    struct wf_seldom disk_low_said; // limits how often that attempt is logged
};

// The elections that another node called. The table of peers has one for each node.
struct peer_calls {
    uint64_t ms;   // ahead of our clock by CALLS_EVERY for each recent call
    uint64_t term; // that of the last call
};
struct peer_calls *peer_calls(const struct wf_node *n, uint64_t id); // NULL: not known

// membership.c
void membership_tick(struct wf_node *n);
void membership_abort(struct wf_node *n);
bool membership_holds_back(const struct wf_node *n); // true if proposals must wait
bool membership_busy(const struct wf_node *n);       // a change or a transfer is under way
// Finds the member of that name in the current configuration. Returns false if there is none.
bool membership_find(const struct wf_node *n, const char *name, struct wf_member *out);

// transfer.c
void transfer_tick(struct wf_node *n);
void transfer_abort(struct wf_node *n);
// Returns false if m calls an election while there is a leader, and may not do so.
bool transfer_heeds(struct wf_node *n, uint64_t from, const struct wf_msg *m);
// True if a voter that could lead has room on its disk and a correct clock.
bool transfer_to_fit(const struct wf_node *n);

// disk_low.c
void disk_low_tick(struct wf_node *n);
// Returns true if the voters that are not known to be short of disk are no majority.
bool disk_low_too_few(const struct wf_node *n);

#endif
