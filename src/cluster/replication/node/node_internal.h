// SPDX-License-Identifier: Apache-2.0
// What the parts of a node share, and what a part may ask of the node. Each part has a struct and a
// header of its own (decision 0044):
//
//   cluster_clock.h  the cluster's time
//   read_index.h     reads
//   propose.h        proposals: propose.c, forward.c
//   images.h         state images: image_make.c, image_ship.c, image_receive.c, image_take.c
//   membership.h     members and leadership: membership.c, transfer.c, disk_low.c
//   peers.h          the other nodes: peers.c, roll.c, in_step.c, sources.c, revoking.c, recovered.c,
//                    meeting.c, silence.c
//
// The other files are the node itself and know all parts: node.c, apply.c, fence.c, status.c,
// carrier.c, node_metrics.c. Nobody else includes this header.
#ifndef WF_REPLICATION_NODE_INTERNAL_H
#define WF_REPLICATION_NODE_INTERNAL_H

#include "cluster/replication/io/env.h"
#include "cluster/replication/io/revocations.h"
#include "cluster/replication/log/manifest.h"
#include "cluster/replication/node/node.h"
#include "cluster/replication/raft/configuration.h"
#include "cluster/replication/raft/guard.h"
#include "cluster/replication/raft/raft_access.h"
#include "cluster/replication/transport/peer_net.h"

#define NODE_ON(n, b) ((((n)->opts.guards) >> WF_GUARD_BIT_##b) & 1u)

struct answer;

struct wf_node {
    struct cluster_clock *clock;
    struct reads *reads;
    struct proposals *proposals;
    struct images *images;
    struct membership *membership;
    struct peers *peers;
    struct applied *applied;

    // what the node was started with
    struct wf_node_options opts;
    char image_dir[WF_IMAGE_PATH_MAX];
    struct wf_env *env;
    struct wf_log_store *store;
    struct wf_peer_net *net;
    struct wf_fsm fsm;
    struct wf_guard *guard;
    struct wf_node_metrics metrics;

    // how the node is
    bool started, stopping, dead;
    bool fenced;           // it serves nothing
    struct wf_fence fence; // why, as stored
    bool disk_low;         // it is short of disk
    bool refusing;         // it leads and refuses new writes
    uint32_t backup_age_s; // age of its backup
    uint32_t pager_key;    // its fingerprint
    struct wf_certificate_end certificate_end;
    bool changed;          // on_change must be called
    unsigned jobs_pending; // work on the pool that must end before the node may

    // the entry applied last
    wf_unix_ms time;
    uint64_t result_index; // 0: the state is being replaced, no results
    unsigned n_results;
    struct wf_bytes *results; // WF_ENTRY_COMMANDS_MAX
    uint64_t log_bytes;       // bytes of log applied since the last image
    // Room to decode one entry, WF_ENTRY_COMMANDS_MAX each. Whoever decodes uses it at once.
    struct wf_bytes *commands;
    uint64_t *via;
};

// --- node.c ------------------------------------------------------------------------------------

uint64_t node_now_ms(const struct wf_node *n);
struct raft *node_raft(const struct wf_node *n);
bool node_leads(const struct wf_node *n);
uint64_t node_leader(const struct wf_node *n); // 0: none known
int node_send(struct wf_node *n, uint64_t to, const struct wf_msg *msg);
void node_wake(struct wf_node *n); // lets all parts have their turn after the events of this one
void node_busy(struct wf_node *n); // tells the owner that the loop is held up by a replay
void node_fatal(struct wf_node *n, const struct wf_err *why);
void node_finish_stop(struct wf_node *n); // call when jobs_pending has fallen and the node stops

// The answer to a caller who asked for a membership change, a transfer or an image. It is allocated
// when the caller asks, so that memory can run out only then. node_answer() takes ownership, and
// the loop delivers the answer. err may be NULL.
struct answer *node_answer_new(wf_change_cb cb, void *ctx); // NULL: out of memory
void node_answer(struct wf_node *n, struct answer *a, const struct wf_err *err);

// True if proposals must wait: leadership or a member's role is about to change, or no majority of
// clocks was heard.
bool node_holds_back(const struct wf_node *n);
// Gives leadership to another voter, unless a change or a transfer is under way.
void node_hand_over(struct wf_node *n);
// Lets libraft apply an empty entry: it looks for some things to do only when it applies one.
// A follower asks the leader for it.
void node_nudge(struct wf_node *n);
void node_show_sources(struct wf_node *n, struct wf_bytes list); // see on_sources in node.h

// --- fence.c -----------------------------------------------------------------------------------

// Stops serving, also after a restart, until the state is replaced or a majority of voters agrees
// with it at an index from `index` on.
void node_fence(struct wf_node *n, uint64_t index, const char *why);
void node_unfence(struct wf_node *n);
// The state was replaced by an image and the log after it: the node serves again.
void node_replaced(struct wf_node *n);
// Ends this node for good, because a member says that the cluster goes on without it.
void node_end(struct wf_node *n, const struct wf_err *why);
// The same after a recovery without this node. See struct wf_fence.
void node_end_left_behind(struct wf_node *n, const struct wf_err *why, int64_t kept_until);

// --- apply.c -----------------------------------------------------------------------------------

uint64_t apply_index(const struct wf_node *n);
// Gives the state machine an empty batch for each entry that has no commands.
void apply_catch_up(struct wf_node *n);
// Brings a state that has fallen back up to opts.committed. Call at the start, before anybody is heard.
void apply_again(struct wf_node *n);
// Replays about max_bytes of the log after the applied index, to re-seed the state. Returns false
// when nothing is left to replay.
bool apply_replay(struct wf_node *n, size_t max_bytes);
void apply_begin_marks(struct wf_node *n); // the state was replaced: at the start, or by an image

// --- peers.c: what is known of the others ------------------------------------------------------

const char *peer_name(const struct wf_node *n, uint64_t id); // "": no member
// Returns true if the link to that node is up and it was heard within the last `ms` milliseconds.
bool peer_heard(const struct wf_node *n, uint64_t id, uint64_t ms);
// Returns true if the member answered this leader a moment ago.
bool peer_answers(const struct wf_node *n, uint64_t id);
// Returns true if that node, which may be this one, last said that it is short of disk.
bool peer_disk_low(const struct wf_node *n, uint64_t id);
// True if the member has shown that it has not missed our last removal or revocation (in_step.c).
bool peer_in_step(const struct wf_node *n, uint64_t id);
bool peer_fenced(const struct wf_node *n, uint64_t id);
// True if half of the voters have this node's state at that index or later, so that no majority has another.
bool peers_confirm(const struct wf_node *n, uint64_t since);
uint32_t peers_all_know(const struct wf_node *n); // see all_know in struct wf_fsm
// Returns how new our own state's list of revoked certificates is.
uint64_t roll_revoked(const struct wf_node *n);

// --- node_metrics.c ----------------------------------------------------------------------------

void metrics_tick(struct wf_node *n);

#endif
