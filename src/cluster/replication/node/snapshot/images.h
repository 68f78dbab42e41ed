// SPDX-License-Identifier: Apache-2.0
// State images: copies of the state, each in a file with a manifest. image_make.c makes them,
// image_ship.c sends them to nodes that are far behind, image_receive.c receives them and removes
// old ones, image_take.c loads them into the state machine.
#ifndef WF_REPLICATION_IMAGES_H
#define WF_REPLICATION_IMAGES_H

#include "base/ratelimit.h"
#include "cluster/replication/io/env.h"
#include "cluster/replication/log/manifest.h"
#include "cluster/replication/node/node.h"
#include "cluster/replication/raft/raft_access.h"
#include "cluster/replication/transport/wire.h"

struct answer;

// A state image that this node sends to a peer.
struct image_out {
    uint64_t to;
    struct wf_manifest manifest; // owned
    struct wf_image_info info;
    char path[WF_IMAGE_PATH_MAX];
    bool install;  // send the snapshot message after the image
    bool answered; // the peer has said how much of the image it has
    // The peer has the whole image; the log behind it is kept until the peer has caught up.
    bool complete;
    uint64_t acked, sent;
    // The hash of the file's bytes read so far, in order; ctx is NULL when finished.
    struct wf_hash hash;
    uint64_t hashed;
    uint64_t moved_ms; // time of the last progress
    uint64_t offered_ms;
};

// A state image that this node receives.
struct image_in {
    uint64_t from;
    struct wf_image_info info;
    char part[WF_IMAGE_PATH_MAX], whole[WF_IMAGE_PATH_MAX];
    uint64_t offset;
    uint64_t moved_ms;
    bool active, verifying;
};

// A state image that a pool thread writes.
struct image_job {
    struct wf_node *node;
    void *image; // handle from fsm.image_begin
    struct raft_buffer buf;
    wf_unix_ms time;
    uint64_t index;
    struct wf_image_info info;
    struct wf_err err;
    bool running;
};

// A state image that is being loaded into the state machine. libraft installs a snapshot in this
// way. A fenced node loads an image as a seed and then replays its own log from there.
struct image_take {
    struct wf_env_work work;
    struct wf_image_info info;
    char path[WF_IMAGE_PATH_MAX];
    // rc, damaged and err are written on the pool thread; all that follows belongs to the consensus
    // thread.
    int rc;
    bool damaged; // the image file is damaged or missing
    struct wf_err err;
    bool seed;
    bool wanting; // the image was damaged: the log goes on, and the state waits for another seed
    bool running; // a pool thread works on the state: nothing is applied
    // The log is replayed, a piece in each turn; entries committed meanwhile wait in the log.
    bool replaying;
    wf_unix_ms time;         // time of the last entry applied before the seed
    bool install_waits;      // a snapshot install waits until the running seed is loaded
    struct wf_image_info to; // the image of the waiting install
};

struct images {
    // making
    struct image_job job;
    uint64_t retry_ms; // B28: no new image before this time
    bool missed;       // the last image could not be made, and that is logged
    bool due;          // libraft is to ask for one at the next entry
    bool wanted;       // somebody waits for one, since wanted_ms
    uint64_t wanted_ms;
    uint64_t drop_through; // see wf_node_drop_log_through()
    uint64_t room_seen;    // log_bytes when the disk was last seen to have room for a longer log
    struct answer *answer;
    // shipping
    uint64_t budget, budget_ms; // bytes that may be sent until the next tick, and when that was set
    struct wf_ratelimit shipped; // of that budget
    // receiving
    struct image_in in;
    bool no_room;    // the disk had no room for an image that was offered
    bool collect;    // old image files must be removed
    bool no_spare;   // and none is kept as the next draft
    bool collecting; // old image files are being removed: no image is made, received or loaded
    // loading
    struct image_take take;
    uint64_t reseed_ms; // when a fenced node last asked for a seed
};

// What is sent to another node. The table of peers has one for each node.
struct peer_images {
    struct image_out *out;
    // Hash of the last image that the peer received as a seed; zero: none.
    uint8_t seed[WF_HASH_SIZE];
};
struct peer_images *peer_images(struct wf_node *n, uint64_t id); // NULL: no room for another node
// Those of all nodes, for i from 0 on; NULL after the last one.
struct peer_images *peer_images_at(const struct wf_node *n, unsigned i);

// image_make.c
void image_check(const struct wf_node *n); // asserts what is true between turns
// libraft calls these three to make a snapshot.
int image_fsm_snapshot(struct raft_fsm *f, struct raft_buffer *bufs[], unsigned *n_bufs);
int image_fsm_async(struct raft_fsm *f, struct raft_buffer *bufs[], unsigned *n_bufs);
int image_fsm_finalize(struct raft_fsm *f, struct raft_buffer *bufs[], unsigned *n_bufs);
void image_make_turn(struct wf_node *n);
void image_make_abort(struct wf_node *n); // answers the caller who waits for an image

// image_ship.c
void ship_start(struct wf_node *n, uint64_t to, const struct wf_manifest *m, bool install);
void ship_ack(struct wf_node *n, uint64_t from, const struct wf_msg_image *m);
void ship_request(struct wf_node *n, uint64_t from, const struct wf_msg_image *m);
void ship_tick(struct wf_node *n);
void ship_stop(struct peer_images *p);
void ship_stop_all(struct wf_node *n);
void ship_check(const struct image_out *o);    // asserts what is true between turns
int ship_percent(const struct peer_images *p); // -1: nothing is sent

// image_receive.c
bool receive_have(struct wf_node *n, const struct wf_image_info *info);
void receive_offer(struct wf_node *n, uint64_t from, const struct wf_msg_image *m);
void receive_chunk(struct wf_node *n, uint64_t from, const struct wf_msg_image *m);
void receive_tick(struct wf_node *n);
int receive_percent(const struct wf_node *n); // -1: nothing is received
void receive_collect_soon(struct wf_node *n); // call when old image files may have to be removed
void receive_collect(struct wf_node *n);      // removes them if it must and now can

// image_take.c
//
// Returns true while the state is being replaced: libraft's entries are not applied.
bool take_busy(const struct wf_node *n);
bool take_replays(const struct wf_node *n); // the log is being replayed to the new state
// Loads the image before the node runs, unless the state already waits for another one. Returns
// false if the node is dead. A damaged file does not kill the node: it starts fenced.
bool take_at_start(struct wf_node *n, const struct wf_image_info *info);
// Calls wf_guard_installed() when done.
void take_install(struct wf_node *n, const struct wf_manifest *m);
void take_turn(struct wf_node *n); // replays the next piece of the log

// --- between the files of this part ------------------------------------------------------------

void image_make_now(struct wf_node *n);
// Returns false if the path is too long.
bool image_draft_path(const struct wf_node *n, char out[WF_IMAGE_PATH_MAX]);
// Returns the lowest index behind which peers need the log; 0: none does.
uint64_t ship_lowest(const struct wf_node *n);
void take_seed(struct wf_node *n, const struct wf_image_info *info);
void take_ask(struct wf_node *n); // asks the leader for a seed, if this node is fenced

#endif
