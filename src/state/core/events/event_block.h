// SPDX-License-Identifier: Apache-2.0
// The format of one block of the event archive. No I/O.
//
// Block n has a slot for each seq from 256n to 256n + 255. It is stored as one zstd frame, with a
// record for each used slot, in order:
//
//     slot (1 byte), has_hash (1), length (2, little-endian), canonical bytes, hash (32, if has_hash)
//
// Hashes do not compress, so a hash is left out if it follows from the previous slot.
#ifndef WF_STATE_EVENT_BLOCK_H
#define WF_STATE_EVENT_BLOCK_H

#include "base/buf.h"
#include "base/hash.h"

enum {
    WF_BLOCK_SLOTS = 256,
    WF_BLOCK_EVENT_MAX = 16 * 1024, // bounds the work for one block; larger events stay live
};

struct wf_event_slot {
    struct wf_bytes canonical; // borrowed; empty: the slot is unused
    uint8_t hash[WF_HASH_SIZE];
};

// Fills all slots. Returns the memory that they point into, for free(), or NULL if data is malformed.
void *wf_event_block_decode(struct wf_bytes data, struct wf_event_slot slots[WF_BLOCK_SLOTS]);

// Appends the stored form to out. It depends on the version of libzstd.
void wf_event_block_encode(const struct wf_event_slot slots[WF_BLOCK_SLOTS], struct wf_buf *out);

#endif
