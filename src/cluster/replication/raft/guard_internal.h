// SPDX-License-Identifier: Apache-2.0
// The structs and functions that the files guard*.c share. No other file includes this header.
#ifndef WF_REPLICATION_GUARD_INTERNAL_H
#define WF_REPLICATION_GUARD_INTERNAL_H

#include <sys/queue.h>

#include "cluster/replication/raft/guard.h"
#include "cluster/replication/raft/raft_access.h"

#define ON(g, b) wf_guard_on((g), WF_GUARD_BIT_##b)

// An operation that libraft waits for: a disk operation of the store, or a completion that must not
// run inside the call that requested it.
enum guard_op_kind {
    GUARD_APPEND,
    GUARD_TRUNCATE,
    GUARD_SNAPSHOT,
    GUARD_SEND,
    GUARD_SNAPSHOT_GET,
    GUARD_READ, // ours: libraft knows nothing of it
};

enum { FEED_PIECES = 8 }; // sent and not acknowledged: half of WF_PEER_QUEUE_MAX
enum { PROBE_PART = 8 };  // of a piece or an append: the follower may refuse a probe

// A follower that is sent entries from the disk (guard_feed.c).
struct guard_feed {
    uint64_t to, term;
    uint64_t next;              // the entry that it is sent next; 0: the feed has ended
    uint64_t ends[FEED_PIECES]; // the last index of each of the last pieces
    unsigned pieces;            // sent so far
    bool probe;                 // one small piece only
    bool reading;               // the slot stays until the read is done
};

struct guard_op {
    struct wf_guard *guard;
    TAILQ_ENTRY(guard_op) others; // in the guard's list
    enum guard_op_kind kind;
    int status; // GUARD_SEND: the status for libraft
    bool install;
    struct wf_manifest manifest; // GUARD_SNAPSHOT: owned until it moves to the guard
    union {
        struct {
            struct raft_io_append *req;
            raft_io_append_cb cb;
        } append;
        struct {
            struct raft_io_snapshot_put *req;
            raft_io_snapshot_put_cb cb;
            struct raft_buffer *bufs; // from the snapshot
        } put;
        struct {
            struct raft_io_send *req;
            raft_io_send_cb cb;
        } send;
        struct {
            struct raft_io_snapshot_get *req;
            raft_io_snapshot_get_cb cb;
        } get;
        struct {
            struct guard_feed *feed;
            uint64_t term;
            struct wf_log_piece *piece; // owned
        } read;
    };
};

TAILQ_HEAD(guard_list, guard_op);

struct wf_guard {
    struct raft raft;
    struct raft_io io;
    struct wf_env *env;
    struct wf_log_store *store;
    struct wf_peer_net *net;
    struct wf_guard_events events;
    uint64_t id;
    uint32_t guards;

    raft_io_tick_cb tick;
    raft_io_recv_cb recv;
    struct wf_timer timer;
    unsigned depth;     // nested calls into libraft
    bool started, dead; // dead: on_fatal was called
    bool stopping;

    // --- disk
    struct guard_list disk;     // operations given to the store, in order
    struct guard_list deferred; // completions that run when no call into libraft is active
    uint64_t term;              // as stored
    uint64_t next_index;        // index of the next append, which libraft does not tell
    uint64_t applied;           // applied index at the start
    unsigned appends_pending;
    unsigned cut_wait; // B11: writes that were pending at the last truncation
    unsigned works_pending;
    bool installing;
    // An install whose manifest is stored and whose image is being loaded.
    struct guard_op *stored;
    struct wf_manifest manifest; // copy of the stored manifest

    // --- entries whose bytes are only on disk (guard_window.c)
    size_t memory_bytes, piece_bytes;
    uint64_t shed;              // the commands up to this index have no bytes in memory
    uint64_t weighed, held;     // the entries after shed, up to weighed, have held bytes
    uint64_t kept;              // the store has dropped the records below, or is about to
    struct wf_log_piece *piece; // what wf_guard_entry() has read last

    // --- follower
    // B1: up to index match, our log is known to equal that of the leader of match_term.
    uint64_t match_term, match;
    uint64_t leader_commit; // the highest commit index that this leader has told
    bool unasked;           // libraft answers an append that the leader has not sent

    // --- leader
    struct raft_barrier barrier;
    uint64_t barrier_term;  // term of the barrier that we submitted; 0: none
    uint64_t barrier_index; // B2: index of that barrier
    bool barrier_applied;
    // The commit index that each member was sent last, by its place in the membership.
    struct {
        uint64_t id, commit;
    } told[WF_MEMBERS_MAX];
    // The last probe with entries that each member was sent, by the same places.
    struct guard_probe {
        uint64_t to, term, prev;
        uint64_t again_ms; // until then it may be on its way
    } probes[WF_MEMBERS_MAX];
    struct wf_timer tell; // tells tell_index to those who have not been sent it by then
    uint64_t tell_index;
    bool telling; // that timer runs

    struct guard_feed feeds[WF_MEMBERS_MAX];
    unsigned n_feeds; // the slots from here on are free

    // B32: the true term of a snapshot that is installed over a stale log; else 0.
    uint64_t b32_term;

    void (*stop_cb)(void *ctx);
    void *stop_ctx;
    raft_io_close_cb close_cb;
};

// guard.c: guard_enter() and guard_leave() surround every call into libraft.
void guard_enter(struct wf_guard *g);
void guard_leave(struct wf_guard *g);
int guard_fail_stop(struct wf_guard *g, const struct wf_err *err, int raft_code);
bool guard_busy(const struct wf_guard *g); // B7: entries or a snapshot are being written
struct guard_op *guard_op_new(struct wf_guard *g, enum guard_op_kind kind, struct guard_list *list);
void guard_op_unlink(struct guard_op *op, struct guard_list *list);
void guard_drain(struct wf_guard *g);

// guard_disk.c
int guard_load(struct raft_io *io, raft_term *term, raft_id *vote, struct raft_snapshot **snapshot,
               raft_index *start, struct raft_entry *entries[], size_t *n);
int guard_set_term(struct raft_io *io, raft_term term);
int guard_set_vote(struct raft_io *io, raft_id id);
int guard_append(struct raft_io *io, struct raft_io_append *req, const struct raft_entry entries[],
                 unsigned n, raft_io_append_cb cb);
int guard_truncate(struct raft_io *io, raft_index index);
int guard_snapshot_put(struct raft_io *io, unsigned trailing, struct raft_io_snapshot_put *req,
                       const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb cb);
int guard_snapshot_get(struct raft_io *io, struct raft_io_snapshot_get *req,
                       raft_io_snapshot_get_cb cb);
// The store is closed: complete the operation without it.
void guard_op_abandon(struct guard_op *op);
struct raft_snapshot *guard_make_snapshot(const struct wf_manifest *m);

// guard_recv.c: applies what the leader has committed and this follower has stored.
void guard_follow_commit(struct wf_guard *g);

// guard_window.c
void guard_shed(struct wf_guard *g);                // call between calls into libraft
void guard_cut(struct wf_guard *g, uint64_t index); // the entries from index on are dropped
void guard_drop_piece(struct wf_guard *g);
// Makes a piece of the entries from first on, up to last and to about max bytes, as wf_raft_entry()
// gives them. with_room: the store is to fill it. free() it. NULL: out of memory.
struct wf_log_piece *guard_piece(const struct wf_guard *g, uint64_t first, uint64_t last,
                                 size_t max, bool with_room);
// Returns true if a record that was read is libraft's entry at index. Else the node ends.
bool guard_is_entry(struct wf_guard *g, uint64_t index, const struct wf_record *read);

// guard_feed.c
// Returns true if libraft's append is not to be sent, because the follower is served from the disk. It
// has been sent a heartbeat instead, with the result *rc.
bool guard_feeds(struct wf_guard *g, uint64_t to, const struct raft_append_entries *a, int *rc);
void guard_feed_all(struct wf_guard *g); // call between calls into libraft

// guard_send.c
// Sends an append. A probe with entries is noted, so that it is not repeated too soon.
int guard_send_append(struct wf_guard *g, uint64_t to, const struct wf_msg *m, bool probe);
// The commit index may have moved. Followers are told soon, unless an entry tells them first.
void guard_tell_commit_soon(struct wf_guard *g);
void guard_on_tell(void *guard);
int guard_send(struct raft_io *io, struct raft_io_send *req, const struct raft_message *message,
               raft_io_send_cb cb);

// guard_vote.c: ticks, votes, terms
void guard_before_tick(struct wf_guard *g);
void guard_before_vote(struct wf_guard *g);
bool guard_vote_admissible(struct wf_guard *g, const struct wf_msg_vote *vote);
int guard_sole_voter_at_load(struct wf_guard *g, struct wf_log_state *state,
                             struct wf_bytes configuration, struct wf_err *err);

// guard_commit.c: the leader's commit arithmetic
void guard_receive_result(struct wf_guard *g, uint64_t from, struct raft_message *message);
void guard_recheck_commit(struct wf_guard *g);
// Returns the highest index that a majority of voters holds, if they hold matches[n]. Pure.
uint64_t guard_quorum_index(uint64_t *matches, unsigned n);

#endif
