// SPDX-License-Identifier: Apache-2.0
// Makes libraft 0.15 safe to use. This layer implements libraft's raft_io over a log store and a
// peer net, and has a guard for every known fault of the library. docs/internals/libraft.md says what each
// guard is for and what happens without it; the numbers B and M refer to that page.
//
// The node calls libraft only through this layer. After every call into the library, this layer
// completes deferred sends, writes the barrier of a new leader's term, and checks whether the
// library has given up.
//
// Consensus thread only.
#ifndef WF_REPLICATION_GUARD_H
#define WF_REPLICATION_GUARD_H

#include <raft.h>
#include <stdbool.h>
#include <stdint.h>

#include "cluster/replication/io/env.h"
#include "cluster/replication/log/log_store.h"
#include "cluster/replication/transport/peer_net.h"
#include "cluster/replication/transport/wire.h"

// Each guard that a test can switch off has a bit: X(name, the fault that the guard prevents). The
// other guards (B3, B4, B6, B12, B19, B26) are part of the structure of this layer.
#define WF_GUARDS(X)                                                                               \
    X(B1, "acknowledging entries that the leader does not have")                                   \
    X(B2, "committing entries of an earlier term by counting")                                     \
    X(B5, "nothing committing while a follower is one round trip behind")                          \
    X(B7, "candidacy while entries or a snapshot are being written")                               \
    X(B8, "a second vote in one term for the target of a transfer")                                \
    X(B11, "an entry re-appended while its cut predecessor is being written")                      \
    X(B13, "a transfer to a follower that is not yet up to date")                                  \
    X(B14, "the best log never learning of the highest term")                                      \
    X(B15, "entries below a compacted prefix")                                                     \
    X(B16, "a full snapshot after one failed send")                                                \
    X(B17, "backing off one entry per heartbeat")                                                  \
    X(B18, "appends without a size limit")                                                         \
    X(B27, "a library that has given up silently")                                                 \
    X(B28, "retrying a failed image at every entry")                                               \
    X(B32, "taking a stale longer log for one that has the snapshot")                              \
    X(B33, "a vanished leader believed in until our own timer runs out")                           \
    X(B35, "a transfer of an earlier term that keeps a new leader from writing")                   \
    X(B36, "an entry of one leader taken for that of another leader of the same term")             \
    X(M1, "the last membership in the log taken for committed after a start")                      \
    X(M2, "rolling back to a membership that was compacted away")                                  \
    X(M3, "an uncommitted membership inside a snapshot")                                           \
    X(M4, "an uncommitted index that outlives a snapshot install")                                 \
    X(M5, "a membership change before this term has committed")                                    \
    X(M6, "a sole voter leading without a term of its own")                                        \
    X(M7, "promoting a server that is behind or silent")                                           \
    X(M8, "an election blocked by a voter that does not know it is one")                           \
    X(M9, "a membership whose majority is not there")                                              \
    X(M10, "shrinking below three voters")                                                         \
    X(M11, "a transfer and a membership change at once")                                           \
    X(M12, "a leader that demotes or removes itself")                                              \
    X(M13, "a candidate that deposes leaders forever")

enum wf_guard_bit {
#define WF_GUARD_BIT(name, what) WF_GUARD_BIT_##name,
    WF_GUARDS(WF_GUARD_BIT)
#undef WF_GUARD_BIT
        WF_GUARD_COUNT
};
#define WF_GUARD_ALL          ((1u << WF_GUARD_COUNT) - 1)
#define WF_GUARD_OFF(mask, b) ((mask) & ~(1u << WF_GUARD_BIT_##b))

struct wf_guard;

struct wf_guard_options {
    uint64_t id;
    const char *name;
    unsigned election_timeout_ms, heartbeat_timeout_ms;
    uint32_t guards; // WF_GUARD_ALL except in tests
    // The index that the state has applied. It is therefore committed, which libraft does not know
    // after a start. 0: in doubt.
    uint64_t applied;
    size_t memory_bytes; // of applied entries that stay in memory; 0: WF_LOG_MEMORY_BYTES
    size_t piece_bytes;  // read from the log at a time; 0: WF_APPEND_MAX
};

// Events for the node. All are called outside libraft, except have_image.
struct wf_guard_events {
    void *ctx;
    // Called after every entry into libraft: role, indexes or membership may have changed.
    void (*on_settled)(void *ctx);
    // The node cannot go on. Called once.
    void (*on_fatal)(void *ctx, const struct wf_err *why);
    // The leader's log has a different entry at index than ours. Ours is not cut off yet.
    void (*on_conflict)(void *ctx, uint64_t index);
    // libraft wants to send this snapshot to the follower. Ship the image first, then call
    // wf_guard_send_install().
    void (*on_ship)(void *ctx, uint64_t to, const struct wf_manifest *manifest);
    // Returns true if the image that this manifest names is here, complete and verified.
    bool (*have_image)(void *ctx, const struct wf_manifest *manifest);
    // The snapshot of another node is stored in place of our log. Load its image into the state,
    // then call wf_guard_installed(), now or later. Until then libraft applies nothing.
    void (*on_install)(void *ctx, const struct wf_manifest *manifest);
};

// Loads the store and starts libraft with it. Everything that the caller passes must outlive the
// guard. fsm is libraft's; its data field belongs to the node.
int wf_guard_start(struct wf_guard **out, const struct wf_guard_options *opts, struct wf_env *env,
                   struct wf_log_store *store, struct wf_peer_net *net, struct raft_fsm *fsm,
                   const struct wf_guard_events *events, struct wf_err *err);

// Stops libraft and closes the store. All outstanding callbacks are called first. Then the guard is
// freed and done is called.
void wf_guard_stop(struct wf_guard *g, void (*done)(void *ctx), void *ctx);

// Returns libraft's object for raft_access.h. The pointer is valid while the guard lives.
struct raft *wf_guard_raft(struct wf_guard *g);
bool wf_guard_on(const struct wf_guard *g, enum wf_guard_bit bit);
uint64_t wf_guard_now_ms(const struct wf_guard *g);
// Returns the manifest of the newest stored snapshot; index 0 if there is none.
const struct wf_manifest *wf_guard_manifest(const struct wf_guard *g);

// Returns the entry at index with its bytes. If they have left memory, it reads them from the log and
// waits for that. They are valid until the next call, and at most for this turn. Returns false if the
// log does not have the entry, or if it cannot be read: on_fatal was called then.
bool wf_guard_entry(struct wf_guard *g, uint64_t index, struct wf_record *out);

// Returns true if this node leads and has applied an entry of its own term. Its commit index is
// then current (B2, M5).
bool wf_guard_established(const struct wf_guard *g);

// Writes another barrier if this node leads. A follower whose log differs from ours finds that out when
// it gets an entry.
void wf_guard_write_barrier(struct wf_guard *g);

// Handles a raft message (WF_MSG_VOTE to WF_MSG_TIMEOUT_NOW) from a peer.
void wf_guard_receive(struct wf_guard *g, uint64_t from, const struct wf_msg *msg);

// libraft's own calls. buf is allocated with malloc; on success libraft owns it. The functions
// return libraft's code. The callbacks run inside libraft and may only take notes (B19).
int wf_guard_apply(struct wf_guard *g, struct raft_apply *req, struct raft_buffer *buf,
                   raft_apply_cb cb);
int wf_guard_add(struct wf_guard *g, struct raft_change *req, uint64_t id, const char *address,
                 raft_change_cb cb);
int wf_guard_assign(struct wf_guard *g, struct raft_change *req, uint64_t id, int role,
                    raft_change_cb cb);
int wf_guard_remove(struct wf_guard *g, struct raft_change *req, uint64_t id, raft_change_cb cb);
int wf_guard_transfer(struct wf_guard *g, struct raft_transfer *req, uint64_t id,
                      raft_transfer_cb cb);

// Sends the snapshot message. Call this when the image has arrived at the peer.
void wf_guard_send_install(struct wf_guard *g, uint64_t to, const struct wf_manifest *manifest);

// Sends a leader's heartbeats, or a follower's answer to one, and starts the election timer anew. It does
// not call libraft, so it can be used while an entry is applied.
void wf_guard_keep_alive(struct wf_guard *g);

// Sends the commit index to a follower that has not been sent that index yet; 0: to each such
// follower. libraft would wait for the next entry or heartbeat. No effect unless this node leads.
void wf_guard_tell_commit(struct wf_guard *g, uint64_t only, uint64_t index);

// Tells libraft that the state now holds the image from on_install, and that it can go on. Call
// this once for each on_install.
void wf_guard_installed(struct wf_guard *g);

// Asks libraft to take a snapshot at the next applied entry, or cancels that.
// wf_guard_set_trailing() sets how many entries to keep behind a snapshot.
void wf_guard_snapshot_at_next(struct wf_guard *g, bool wanted);
void wf_guard_set_trailing(struct wf_guard *g, uint64_t entries);

// Makes this follower's election timer fire at its next tick, because the leader is believed dead.
// This cannot make the cluster unsafe: the others still decide how they vote.
void wf_guard_hasten(struct wf_guard *g);
// Makes a candidate begin its next pre-vote now, instead of after an election timeout.
void wf_guard_stand_again(struct wf_guard *g);

// Stops at once with this error, as after a failed write.
void wf_guard_fatal(struct wf_guard *g, const struct wf_err *why);

#endif
