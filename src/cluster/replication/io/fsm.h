// SPDX-License-Identifier: Apache-2.0
// The functions that replication needs from the state machine above it. Replication does not know
// what a command means. The daemon plugs in state/, the simulator its own state machine.
//
// All calls come from the consensus thread, except image_write and image_take, which run on a pool
// thread.
#ifndef WF_REPLICATION_FSM_H
#define WF_REPLICATION_FSM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/result.h"

// The commands of one raft entry, in order.
struct wf_batch {
    uint64_t index;
    uint64_t term;
    // Set by the leader; not before an earlier entry's, unless the log's time was set back; 0 if n
    // is 0.
    wf_unix_ms time;
    const struct wf_bytes *commands;
    const uint64_t *via; // id of the member through which each command came, as the leader says
    unsigned n;
};

// A consistent copy of the state at one index. Its hash is its name.
struct wf_image_info {
    uint64_t index;
    uint64_t size;                // bytes of the file
    uint8_t hash[WF_HASH_SIZE];   // SHA-256 of the file
    uint8_t digest[WF_HASH_SIZE]; // the state's digest at index
};

// Where a state's record ends: its last event, and the time of its last commands.
struct wf_record_end {
    uint64_t seq;
    uint8_t hash[WF_HASH_SIZE];
    wf_unix_ms time;
};

struct wf_fsm {
    void *ctx;

    // Applies a committed entry. results[i] answers commands[i] and stays valid until the next
    // call. n may be 0; then only index and term advance. A refused command is a normal result. A
    // failure here means that the node's own disk or memory failed, and the node stops. Requires
    // batch->index == applied() + 1.
    int (*apply)(void *ctx, const struct wf_batch *batch, struct wf_bytes *results,
                 struct wf_err *err);

    // Returns the index of the last applied entry; 0 for a new state.
    uint64_t (*applied)(void *ctx);

    // Returns the rolling digest over all applied commands and results. It is equal on all nodes at
    // the same index.
    void (*digest)(void *ctx, uint8_t out[WF_HASH_SIZE]);

    // had returns true if the record has the last event of that head, however old it is. Both may be
    // NULL: every member is in step then (in_step.c).
    void (*head)(void *ctx, struct wf_record_end *out);
    bool (*had)(void *ctx, const struct wf_record_end *head);

    // The newest version of the state's rules that this program knows; 0: no versions.
    uint32_t knows;
    // Tells the leader's state the newest version that the programs of all members know; 0: some
    // member has not told its version. Called before next_due, which may then return the present
    // time: the command from tick_command raises the state to that version. May be NULL.
    void (*all_know)(void *ctx, uint32_t version);

    // Returns false for a command that only the leader itself may write to the log, or that some
    // node could not apply. The leader asks this for commands that other nodes forward. May be
    // NULL: all commands are accepted.
    bool (*takes)(void *ctx, struct wf_bytes command);

    // Returns when the state next wants a tick (for example because an offer expires), or
    // INT64_MAX. The leader then proposes the bytes from tick_command.
    wf_unix_ms (*next_due)(void *ctx);
    struct wf_bytes (*tick_command)(void *ctx);

    // State images. begin pins the present state (cheap) and returns a handle in *image. write
    // copies the state to path, syncs the file and fills info. It takes long and runs on a pool
    // thread while the state goes on applying entries; it overwrites an older image at path. end
    // releases the handle.
    int (*image_begin)(void *ctx, void **image, struct wf_err *err);
    int (*image_write)(void *image, const char *path, struct wf_image_info *info,
                       struct wf_err *err);
    void (*image_end)(void *image);

    // Replace the whole state by the image at path, which info describes, in two steps. take checks
    // and copies the image. It takes long and runs on a pool thread. Meanwhile nothing is applied,
    // and applied, digest, next_due and tick_command still answer for the old state. adopt switches
    // to the new state. A crash between the two steps leaves either the old or the new state. The
    // file still belongs to the caller. On failure the node stops, unless the file is damaged.
    int (*image_take)(void *ctx, const char *path, const struct wf_image_info *info,
                      struct wf_err *err);
    int (*image_adopt)(void *ctx, const char *path, const struct wf_image_info *info,
                       struct wf_err *err);
    // Returns the bytes of disk that loading an image of that size needs besides the file. NULL:
    // none.
    uint64_t (*image_room)(void *ctx, uint64_t size);
    // Returns the size of a compressed image after decompression, from the file's first chunk. Returns 0
    // for any other file. Any thread. NULL: images are never compressed.
    uint64_t (*image_unpacked_size)(const char *path);
};

#endif
