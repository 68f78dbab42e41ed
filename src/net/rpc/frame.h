// SPDX-License-Identifier: Apache-2.0
// The frame around each message of gRPC and of Connect's streams: one byte of flags and the length
// in four bytes, big-endian. No I/O; the owner embeds the reader.
#ifndef WF_RPC_FRAME_H
#define WF_RPC_FRAME_H

#include "base/buf.h"
#include "base/result.h"

enum { WF_FRAME_HEAD = 5, WF_FRAME_COMPRESSED = 1, WF_FRAME_END_STREAM = 2 };

// Reads frames from a byte stream that arrives in pieces. A frame within one piece is returned
// without a copy; only split frames are copied. Memory is allocated only for bytes that have
// arrived.
struct wf_frame_reader {
    struct wf_buf partial;
    size_t max;        // largest message
    const uint8_t *in; // the current piece
    size_t left;
    size_t taken; // bytes of partial that the last frame occupied
};

struct wf_frame {
    uint8_t flags;
    const uint8_t *data; // valid until the next use of the reader
    size_t len;
};

void wf_frame_reader_init(struct wf_frame_reader *r, size_t max);
void wf_frame_reader_free(struct wf_frame_reader *r);

// Sets the next piece. The bytes must stay valid until wf_frame_next() returns 0. Requires that the
// previous piece is used up.
void wf_frame_feed(struct wf_frame_reader *r, const uint8_t *data, size_t len);

// Returns 1 and the next whole frame in *f, 0 if more bytes are needed, or -1 and *err if a message
// exceeds max or memory runs out (both RESOURCE_EXHAUSTED).
int wf_frame_next(struct wf_frame_reader *r, struct wf_frame *f, struct wf_err *err);

// Returns the number of bytes of the incomplete frame.
size_t wf_frame_pending(const struct wf_frame_reader *r);

// Writes the frame's head for a message of len bytes.
void wf_frame_head(uint8_t out[WF_FRAME_HEAD], uint8_t flags, size_t len);

#endif
