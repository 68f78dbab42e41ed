// SPDX-License-Identifier: Apache-2.0
// Queues of encoded messages for one peer, one queue (lane) for each urgency. The next message to
// leave always comes from the most urgent lane that is not empty. One thread at a time.
#ifndef WF_REPLICATION_LANES_H
#define WF_REPLICATION_LANES_H

#include <sys/queue.h>

#include "base/buf.h"
#include "cluster/replication/transport/wire.h"

struct wf_lane_frame;

struct wf_lanes {
    struct {
        STAILQ_HEAD(, wf_lane_frame) frames;
        size_t bytes;
    } lane[WF_LANES];
    size_t bytes; // of all lanes
};

void wf_lanes_init(struct wf_lanes *l);
void wf_lanes_clear(struct wf_lanes *l);

// Encodes and queues a message. Returns WF_RESOURCE_EXHAUSTED and queues nothing if the queue is
// full (WF_PEER_QUEUE_MAX, half of that for the bulk lane), the message is too large for a frame,
// or memory runs out.
int wf_lanes_put(struct wf_lanes *l, const struct wf_msg *msg);

// Moves whole frames to out while out holds at most max bytes; at least one frame if out is empty.
// Returns how many. If out has no memory for a frame, the frame stays queued.
unsigned wf_lanes_take(struct wf_lanes *l, struct wf_buf *out, size_t max);

// Encodes one message into out at once, without queueing. Returns WF_OK or WF_RESOURCE_EXHAUSTED.
int wf_lanes_frame(const struct wf_msg *msg, struct wf_buf *out);

#endif
