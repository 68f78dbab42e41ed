// SPDX-License-Identifier: Apache-2.0
// The frame around each message on a link between peers: u16 magic, u8 format, u8 zero, u32 length,
// then the message (wire.h). TLS already protects against damage. The frame protects against
// strangers: a length above WF_PEER_FRAME_MAX allocates nothing. Pure.
#ifndef WF_REPLICATION_FRAME_H
#define WF_REPLICATION_FRAME_H

#include "base/buf.h"
#include "base/result.h"
#include "cluster/replication/io/fsm.h"

enum { WF_FRAME_MAGIC = 0x6657, WF_FRAME_FORMAT = 1, WF_FRAME_HEADER = 8 };

// Writes the header for a message of n bytes, 0 < n <= WF_PEER_FRAME_MAX.
void wf_frame_header(uint8_t out[WF_FRAME_HEADER], size_t n);

// The received bytes of a link that do not form a whole frame yet. The owner embeds it.
struct wf_frames {
    struct wf_buf partial;
};

void wf_frames_init(struct wf_frames *f);
void wf_frames_free(struct wf_frames *f);

// Takes received bytes, in pieces of any size, and calls each(arg, message) for every whole
// message. The message's bytes are valid during the call. each returns 0 to continue. Returns
// WF_OK, the other value that each returned, or WF_INVALID_ARGUMENT if the bytes are not a frame.
// After a failure the link must not be used.
int wf_frames_feed(struct wf_frames *f, const uint8_t *data, size_t len,
                   int (*each)(void *arg, struct wf_bytes message), void *arg, struct wf_err *err);

// Returns what has arrived of a message that is not whole yet. Valid until the next feed.
struct wf_bytes wf_frames_begun(const struct wf_frames *f);

#endif
