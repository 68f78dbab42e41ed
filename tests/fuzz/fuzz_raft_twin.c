// SPDX-License-Identifier: Apache-2.0
// What a member sends on the two connections of a link: the merge must give the stream once and in
// order, in bounded memory. The input is frames. A COPY says where a copy begins and how long it is;
// for any other frame the first connection brings as many bytes as the frame has.
// links: wf_replication
#include "base/assert.h"
#include "cluster/replication/transport/frame.h"
#include "cluster/replication/transport/merge.h"
#include "cluster/replication/transport/wire.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum { PERIOD = 251, TIMES = 64 }; // lengths count TIMES, so that short inputs reach the limits

static uint8_t stream[PERIOD + WF_TWIN_COPY_MAX];

struct run {
    struct wf_merge merge;
    uint64_t got;
};

static struct wf_bytes piece(uint64_t place, size_t len)
{
    len = len % 2 ? len : len * TIMES;
    return (struct wf_bytes){stream + place % PERIOD,
                             len < WF_TWIN_COPY_MAX ? len : WF_TWIN_COPY_MAX};
}

static int next(void *arg, struct wf_bytes bytes)
{
    struct run *r = arg;
    WF_ASSERT(bytes.len > 0 && bytes.data[0] == r->got % PERIOD);
    r->got += bytes.len;
    WF_ASSERT(bytes.data[bytes.len - 1] == (r->got - 1) % PERIOD);
    return WF_OK;
}

static int on_frame(void *arg, struct wf_bytes message)
{
    struct run *r = arg;
    struct wf_msg m;
    if (message.data[0] == WF_MSG_COPY && wf_msg_decode(&m, message, NULL) == WF_OK) {
        struct wf_bytes bytes = piece(m.copy.place, m.copy.bytes.len);
        bool is_due = m.copy.place <= r->got;
        WF_ASSERT(m.copy.bytes.len <= WF_TWIN_COPY_MAX);
        WF_ASSERT(wf_merge_copy(&r->merge, m.copy.place, bytes, next, r) == WF_OK);
        WF_ASSERT(!is_due || r->got >= m.copy.place + bytes.len);
    } else
        WF_ASSERT(wf_merge_first(&r->merge, piece(r->merge.first, message.len), next, r) == WF_OK);
    WF_ASSERT(r->got == r->merge.passed && r->got >= r->merge.first);
    WF_ASSERT(r->merge.held.cap <= WF_TWIN_HELD_MAX && !r->merge.held.failed);
    return WF_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct run r = {.got = 0};
    struct wf_frames frames;
    if (size == 0)
        return 0;
    for (size_t i = stream[1] ? sizeof stream : 0; i < sizeof stream; i++) // once
        stream[i] = (uint8_t)(i % PERIOD);
    wf_merge_init(&r.merge);
    wf_frames_init(&frames);
    (void)wf_frames_feed(&frames, data, size, on_frame, &r, NULL);
    wf_frames_free(&frames);
    wf_merge_free(&r.merge);
    return 0;
}
