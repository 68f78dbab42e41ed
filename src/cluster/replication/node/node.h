// SPDX-License-Identifier: Apache-2.0
// One node of the cluster: libraft with its guards, the log of batches, linearizable reads,
// membership, state images and forwarding to the leader. The daemon and the simulator run the same
// code; the caller provides clock, randomness, disk and network (struct wf_env).
//
// Consensus thread only. Callbacks are called from the loop, never inside the call that caused
// them.
#ifndef WF_REPLICATION_NODE_H
#define WF_REPLICATION_NODE_H

#include <stdbool.h>
#include <stdint.h>

#include "base/certificate_end.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/limits.h"
#include "base/result.h"
#include "base/telemetry/metrics.h"
#include "cluster/replication/io/fsm.h"
#include "cluster/replication/io/member.h"
#include "cluster/replication/log/log_store.h"

struct wf_node;
struct wf_peer_net;    // cluster/replication/transport/peer_net.h
struct wf_revocations; // cluster/replication/io/revocations.h
struct wf_env;         // cluster/replication/io/env.h: clocks, random numbers, work off the loop

enum wf_raft_state { WF_STATE_UNAVAILABLE, WF_STATE_FOLLOWER, WF_STATE_CANDIDATE, WF_STATE_LEADER };

struct wf_member_status {
    struct wf_member member;
    bool is_leader;
    bool connected;       // our link to the member is up
    int64_t heard_ms_ago; // -1: this node has never heard it
    uint64_t applied;     // the last applied index that the member told us
    int64_t lag_bytes;    // leader only
    // Leader only: how much of a state image the member has received; -1: no image is being sent.
    int image_percent;
    bool disk_low;         // the member last said that it is short of disk
    bool stands_still;     // it is behind, and has told of no progress for WF_STANDS_STILL_MS
    uint32_t backup_age_s; // age of the member's backup, see wf_node_set_backup_age()
    uint32_t pager_key;    // see wf_node_set_pager_key()
    struct wf_certificate_end certificate_end;
    char version[WF_VERSION_MAX + 1]; // version of the member's program; "": not known
    int64_t clock_ahead_ms; // how far its clock is ahead of the cluster's time; 0 also if not known
    wf_unix_ms issued;      // "not before" of its newest certificate that was believed; 0: none
    bool misled;            // this node has found that the member was misled, and does not heed it
    bool proven;            // it has not merely believed a key that this node does not know
    bool spurns;            // it runs, and takes this node for no member (decision 0153)
    bool accuses;           // the member has found this node misled
    bool one_way;           // it has connected to this node for seconds, but cannot be dialled
    // Leader only: when it was last found to have lost acknowledged entries; 0: never.
    wf_unix_ms rolled_back_at;
    bool clock_known;
    bool clock_off; // the clock is so wrong that it is not used
};

struct wf_node_status {
    struct wf_member self;
    enum wf_raft_state state;
    uint64_t term, commit, applied, last_index, first_index, image_index;
    uint64_t last_term;     // of the entry at last_index
    uint64_t leader_id;     // 0: none known
    uint64_t configuration; // index of the committed membership; 0: a change is in progress
    bool change_pending;
    bool disk_low; // new writes are refused (DISK_LOW); on a follower an estimate
    bool stalled;  // entries wait, and none was committed for WF_COMMIT_STALL_MS
    bool serving;  // false: fenced (unreadable log, different digest), see fence_reason
    char fence_reason[200];
    // A node of another cluster that was recovered from ours; "": none.
    char rival[WF_NODE_NAME_MAX + 1];
    // A node of another cluster that has met us in the last minute, as after a restore; "": none.
    char foreign[WF_NODE_NAME_MAX + 1];
    // A first member that is missing, so that the cluster has not begun; "": none.
    char missing[WF_NODE_NAME_MAX + 1];
    uint8_t digest[WF_HASH_SIZE];
    unsigned proposals_waiting, entries_in_flight;
    int64_t catch_up_percent; // -1: no member is catching up
    unsigned n;
    struct wf_member_status members[WF_MEMBERS_MAX];
};

struct wf_node_options {
    uint64_t id;
    char name[WF_NODE_NAME_MAX + 1];
    uint8_t cluster_id[16];
    unsigned election_timeout_ms;  // base value; 0: default
    unsigned heartbeat_timeout_ms; // 0: default
    const char *image_dir;         // a directory that holds only state images
    // Bytes of log after which a new image is made; 0: by the size of the state.
    uint64_t image_every_bytes;
    size_t log_memory_bytes;     // of applied entries that stay in memory; 0: WF_LOG_MEMORY_BYTES
    size_t log_piece_bytes;      // read from the log at a time; 0: WF_APPEND_MAX
    uint64_t log_trailing_bytes; // bytes of log kept behind an image; 0: WF_LOG_TRAILING_BYTES
    uint32_t guards;             // 0: all; tests switch some off (guard.h)
    bool stock;                  // tests: run libraft without any guard
    struct wf_metrics *metrics;  // may be NULL
    const struct wf_revocations *revocations; // NULL: certificates are never revoked
    // What wf_node_committed() returned in an earlier process, or 0. The start applies the log up to there.
    // If that fails, on_fatal is called before wf_node_start() returns.
    struct wf_entry_id committed;
};

// Events that the node reports to its owner. on_change is called when leadership, membership or
// fencing changed.
struct wf_node_events {
    void *ctx;
    void (*on_applied)(void *ctx, uint64_t index);
    void (*on_change)(void *ctx);
    // The node cannot go on (disk error, different state, removed from the cluster). The daemon
    // logs the reason and ends the process. why->code decides the exit code (DATA_LOSS,
    // RESOURCE_EXHAUSTED, FAILED_PRECONDITION with reason REMOVED, ...). The call may come from
    // inside libraft: do not call the node from here.
    void (*on_fatal)(void *ctx, const struct wf_err *why);
    // A member has sent this with wf_node_gossip(). May be NULL.
    void (*on_gossip)(void *ctx, uint64_t from, struct wf_bytes packet);
    // The node is replaying a long log, and the loop makes no turn: call wf_node_keep_alive(). May
    // be NULL.
    void (*on_busy)(void *ctx);
    // The keys that this node has believed (source_list.h): at the start, and before the node takes
    // anything that rests on a change. May be NULL.
    void (*on_sources)(void *ctx, struct wf_bytes list);
};

// Creates and starts a node. The store must be open and hold this node's identity. Everything that
// the caller passes must outlive the node. On failure *out is unchanged.
int wf_node_start(struct wf_node **out, const struct wf_node_options *opts, struct wf_env *env,
                  struct wf_log_store *store, struct wf_peer_net *net, const struct wf_fsm *fsm,
                  const struct wf_node_events *events, struct wf_err *err);

// Stops the node. All pending requests fail with WF_UNAVAILABLE. Then the node is freed and
// done(ctx) is called.
void wf_node_stop(struct wf_node *node, void (*done)(void *ctx), void *ctx);

// The outcome of a proposal. If err is NULL, the command is committed and applied; index is the
// index of its entry, and result is the state machine's answer, valid during the call. Otherwise
// err->reason is one of
//   QUEUE_FULL      nothing was written; try later (RESOURCE_EXHAUSTED)
//   NO_LEADER       nothing was written; no leader is known (UNAVAILABLE)
//   UNKNOWN_OUTCOME leadership, a link or the answer was lost: the command may or may not have been
//                   committed (UNAVAILABLE); a retry is safe only if the command has a request id
//   TOO_LONG        nothing was written (INVALID_ARGUMENT)
//   FENCED          nothing was written: this node's state is in doubt, and so is what the node
//                   knows about the caller (UNAVAILABLE)
//   DISK_LOW        nothing was written: no majority of the voters has room on its disk, or the
//                   leader has none and no better voter can lead (RESOURCE_EXHAUSTED)
//   STOPPING        nothing was written: this node is stopping (UNAVAILABLE)
//   NOT_TAKEN       nothing was written: the leader does not accept this command from another node
//                   (FAILED_PRECONDITION)
typedef void (*wf_propose_cb)(void *ctx, const struct wf_err *err, uint64_t index,
                              struct wf_bytes result);

// All requests below are answered through cb, once, from the loop. Each function returns WF_OK, or
// WF_RESOURCE_EXHAUSTED if there is no memory for the request. In that case nothing happens and cb
// is not called.

// Proposes a command (copied; at most WF_COMMAND_MAX bytes). A follower forwards it to the leader.
int wf_node_propose(struct wf_node *node, struct wf_bytes command, wf_propose_cb cb, void *ctx);
// The same, up to WF_LONG_COMMAND_MAX bytes. The caller must know that all members can read so many.
int wf_node_propose_long(struct wf_node *node, struct wf_bytes command, wf_propose_cb cb,
                         void *ctx);
// Proposes a command of the cluster itself, not of a client. It never fails with DISK_LOW.
int wf_node_propose_own(struct wf_node *node, struct wf_bytes command, wf_propose_cb cb, void *ctx);

// Tells the node whether it is short of disk (WF_DISK_LOW). The node tells the other members. A
// leader that is short of disk hands leadership to a voter that is not. If that does not help, it
// refuses proposals with DISK_LOW.
void wf_node_set_disk_low(struct wf_node *node, bool low);

// Sets the age of this node's own backup: the backup holds everything that was applied `seconds`
// ago. WF_NO_BACKUP, the initial value, means that there is no backup. The node tells the other
// members.
#define WF_NO_BACKUP UINT32_MAX
void wf_node_set_backup_age(struct wf_node *node, uint32_t seconds);
// The same for the fingerprint of the pager's key; 0: the node has none.
void wf_node_set_pager_key(struct wf_node *node, uint32_t fingerprint);
// The same for the end of its certificates.
void wf_node_set_certificate_end(struct wf_node *node, struct wf_certificate_end end);

// The outcome of a linearizable read. This node has applied the index that cb gets, and every write
// that any node acknowledged before the read was requested is at or below that index. All reads of
// one turn share one round of messages. Otherwise err->reason is QUEUE_FULL (RESOURCE_EXHAUSTED),
// NO_LEADER, BEHIND (this node does not catch up), FENCED or STOPPING (all UNAVAILABLE).
typedef void (*wf_read_cb)(void *ctx, const struct wf_err *err, uint64_t index);
int wf_node_read(struct wf_node *node, wf_read_cb cb, void *ctx);

// Returns the last entry that this process knows as committed, and that the state has.
struct wf_entry_id wf_node_committed(const struct wf_node *node);

// Returns the age of a stale read: the milliseconds since this node last knew that its state was
// current (it heard a leader and had applied all that the leader had committed). -1: never.
int64_t wf_node_age_ms(const struct wf_node *node);

// Returns the cluster's time, on which a majority of the voters' clocks agree. This machine's clock
// may be wrong.
wf_unix_ms wf_node_time(const struct wf_node *node);
// Returns false if too few clocks are known. wf_node_time() then only continues the time of the
// log, which may be hours old.
bool wf_node_knows_time(const struct wf_node *node);
// Returns what the time may be instead, if the clocks that are silent have been set since they were
// heard: this machine's, as far as the clocks that are heard now allow it (decision 0140).
wf_unix_ms wf_node_other_time(const struct wf_node *node);

void wf_node_status(const struct wf_node *node, struct wf_node_status *out);
// Returns "leader", "follower", "candidate" or "starting"; "fenced" if the node does not serve, in
// any raft state.
const char *wf_node_state_name(const struct wf_node_status *status);

// Membership and leadership changes. Call these on the leader; other nodes answer
// WF_FAILED_PRECONDITION with reason NOT_LEADER. Only one change runs at a time (CHANGE_PENDING).
// The reason of a refusal names the rule (docs/internals/libraft.md): TRANSFER_PENDING, NOT_ESTABLISHED,
// TOO_FEW_VOTERS, NO_MAJORITY, NOT_ANSWERING, NOT_CAUGHT_UP, IS_LEADER, NO_TARGET, NOT_A_VOTER,
// TRANSFER_FAILED, IMAGE_PENDING. After UNKNOWN_OUTCOME, look at the members before you repeat the
// change.
typedef void (*wf_change_cb)(void *ctx, const struct wf_err *err);
// Adds a member as SPARE, with the given name, region and address. The leader chooses the id.
int wf_node_add(struct wf_node *node, const struct wf_member *member, wf_change_cb cb, void *ctx);
int wf_node_assign(struct wf_node *node, const char *name, enum wf_role role, wf_change_cb cb,
                   void *ctx);
int wf_node_remove(struct wf_node *node, const char *name, wf_change_cb cb, void *ctx);
// Like wf_node_remove(), but fewer than three voters may remain.
int wf_node_shrink(struct wf_node *node, const char *name, wf_change_cb cb, void *ctx);
// Returns true while an accepted membership change is in progress.
bool wf_node_changing(const struct wf_node *node);
// Transfers leadership to the named voter, or to the best one if name is "".
int wf_node_transfer(struct wf_node *node, const char *name, wf_change_cb cb, void *ctx);
// Makes a state image now. cb is called when the image is stored, or after some seconds with an
// error: an image begins only when an entry is committed (NOTHING_NEW).
int wf_node_image(struct wf_node *node, wf_change_cb cb, void *ctx);
// Makes the next snapshot after index drop all log entries up to index, even if a peer needs them.
void wf_node_drop_log_through(struct wf_node *node, uint64_t index);
// Starts to remove all snapshot files but the current one. Call until it returns true: they are gone.
bool wf_node_remove_old_images(struct wf_node *node);

// Sets the current addresses of members that have moved since they were added (copied; at most
// WF_MEMBERS_MAX).
struct wf_member_place {
    char name[WF_NODE_NAME_MAX + 1];
    char address[WF_ADDRESS_MAX + 1];
};
void wf_node_set_places(struct wf_node *node, const struct wf_member_place *places, unsigned n);

// Reports that peer `id` seems to be down. If the peer is our leader, our election timer
// fires early. The first remaining voter fires at once, the others follow in turn. The votes still
// decide whether there is a new leader.
void wf_node_suspect(struct wf_node *node, uint64_t id);

// Lists the newest committed membership that this node knows of, and returns its size.
unsigned wf_node_roll(const struct wf_node *node, struct wf_member out[WF_MEMBERS_MAX]);
// Returns the time since another member was last heard on its link; -1: never.
int64_t wf_node_heard_ms_ago(const struct wf_node *node, uint64_t id);
// Returns the last applied multiple of WF_DIGEST_EVERY, with the digest there; 0: not kept.
uint64_t wf_node_mark(const struct wf_node *node, uint8_t digest[WF_HASH_SIZE]);
// Sends at most WF_DATAGRAM_PLAIN_MAX bytes over a member's link. False if they were dropped.
bool wf_node_gossip(struct wf_node *node, uint64_t to, struct wf_bytes packet);

// Call this often from within a long fsm.apply, so that the leader stays. True once in a heartbeat
// time-out: messages were written to links, and the caller sends their bytes now.
bool wf_node_keep_alive(struct wf_node *node);

// Reports a signed HELLO: its signer has recovered quorum and now belongs to another incarnation
// than this node. left_behind: this node has itself recovered quorum without the signer. If the
// HELLO is valid for this node, the node ends for good (reason LEFT_BEHIND).
struct wf_msg_hello;
void wf_node_recovered(struct wf_node *node, const struct wf_msg_hello *by, bool left_behind);

// Accepts an incoming link. peer is the node name in its certificate. The node takes ownership of
// the link or closes it.
struct wf_link;
void wf_node_accept(struct wf_node *node, struct wf_link *link, const char *peer);

#endif
