// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/transport/lanes.h"

#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "cluster/replication/transport/frame.h"

struct wf_lane_frame {
    STAILQ_ENTRY(wf_lane_frame) next;
    size_t len;
    uint8_t *bytes;
};

void wf_lanes_init(struct wf_lanes *l)
{
    memset(l, 0, sizeof *l);
    for (int i = 0; i < WF_LANES; i++)
        STAILQ_INIT(&l->lane[i].frames);
}

static void drop_first(struct wf_lanes *l, int i)
{
    struct wf_lane_frame *f = STAILQ_FIRST(&l->lane[i].frames);
    STAILQ_REMOVE_HEAD(&l->lane[i].frames, next);
    WF_ASSERT(l->bytes >= f->len && l->lane[i].bytes >= f->len);
    l->lane[i].bytes -= f->len;
    l->bytes -= f->len;
    free(f->bytes);
    free(f);
}

void wf_lanes_clear(struct wf_lanes *l)
{
    for (int i = 0; i < WF_LANES; i++)
        while (!STAILQ_EMPTY(&l->lane[i].frames))
            drop_first(l, i);
    WF_ASSERT(l->bytes == 0);
}

// Encodes the message with its header into new memory.
int wf_lanes_frame(const struct wf_msg *msg, struct wf_buf *out)
{
    size_t at = out->len, body = at + WF_FRAME_HEADER;
    wf_buf_append(out, (uint8_t[WF_FRAME_HEADER]){0}, WF_FRAME_HEADER);
    if (wf_msg_encode(msg, out) != WF_OK || out->len - body > WF_PEER_FRAME_MAX)
        return WF_RESOURCE_EXHAUSTED;
    wf_frame_header(out->data + at, out->len - body);
    return WF_OK;
}

int wf_lanes_put(struct wf_lanes *l, const struct wf_msg *msg)
{
    enum wf_lane i = wf_msg_lane(msg->kind);
    WF_SCOPED_BUF(b, WF_FRAME_HEADER + WF_PEER_FRAME_MAX);
    if (wf_lanes_frame(msg, &b) != WF_OK || l->bytes + b.len > WF_PEER_QUEUE_MAX)
        return WF_RESOURCE_EXHAUSTED;
    if (i == WF_LANE_BULK && l->lane[i].bytes + b.len > WF_PEER_QUEUE_MAX / 2)
        return WF_RESOURCE_EXHAUSTED;
    struct wf_lane_frame *f = calloc(1, sizeof *f);
    if (!f)
        return WF_RESOURCE_EXHAUSTED;
    f->bytes = wf_buf_take(&b, &f->len);
    STAILQ_INSERT_TAIL(&l->lane[i].frames, f, next);
    l->lane[i].bytes += f->len;
    l->bytes += f->len;
    return WF_OK;
}

unsigned wf_lanes_take(struct wf_lanes *l, struct wf_buf *out, size_t max)
{
    unsigned n = 0;
    for (int i = 0; i < WF_LANES; i++) {
        while (!STAILQ_EMPTY(&l->lane[i].frames)) {
            const struct wf_lane_frame *f = STAILQ_FIRST(&l->lane[i].frames);
            if (out->len > 0 && out->len + f->len > max)
                return n;
            if (wf_buf_append(out, f->bytes, f->len) != WF_OK) {
                out->failed = false;
                return n;
            }
            drop_first(l, i);
            n++;
        }
    }
    return n;
}
