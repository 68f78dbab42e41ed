// SPDX-License-Identifier: Apache-2.0
#include "proto/arena.h"

#include "proto/time.h"

static void *take(void *a, size_t n)
{
    return wf_arena_alloc(a, n);
}

static void give(void *a, void *p)
{
    (void)a;
    (void)p;
}

void *wf_arena_unpack(struct wf_arena *a, const ProtobufCMessageDescriptor *d, size_t len,
                      const uint8_t *data)
{
    ProtobufCAllocator allocator = {take, give, a};
    return protobuf_c_message_unpack(d, &allocator, len, data);
}

void *wf_arena_message(struct wf_arena *a, const ProtobufCMessageDescriptor *d)
{
    void *m = wf_arena_alloc(a, d->sizeof_message);

    if (m)
        protobuf_c_message_init(d, m);
    return m;
}

void *wf_arena_clone(struct wf_arena *a, const ProtobufCMessage *m)
{
    uint8_t *packed = wf_arena_alloc(a, protobuf_c_message_get_packed_size(m) + 1);

    return packed ? wf_arena_unpack(a, m->descriptor, protobuf_c_message_pack(m, packed), packed)
                  : NULL;
}

Google__Protobuf__Timestamp *wf_arena_time(struct wf_arena *a, wf_unix_ms t)
{
    Google__Protobuf__Timestamp *p = wf_arena_alloc(a, sizeof *p);
    if (p)
        wf_timestamp_init(p, t);
    return p;
}
