// SPDX-License-Identifier: Apache-2.0
// A command or an event, as byte 0 chooses. What the check lets through can be unpacked, and is
// unpacked and packed as protobuf-c does it.
// links: wf_proto
#include <string.h>

#include "base/assert.h"
#include "proto/arena.h"
#include "proto/validate.h"
#include "watchfire/internal/v1/command.pb-c.h"
#include "watchfire/v1/log.pb-c.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    if (size == 0)
        return 0;
    const ProtobufCMessageDescriptor *d =
        data[0] & 1 ? &wf__event__descriptor : &wf__command__descriptor;
    if (wf_proto_check(d, data + 1, size - 1, SIZE_MAX, NULL) != WF_OK)
        return 0;

    struct wf_arena a;
    wf_arena_init_sure(&a);
    ProtobufCMessage *theirs = protobuf_c_message_unpack(d, NULL, size - 1, data + 1);
    ProtobufCMessage *ours = wf_arena_unpack(&a, d, size - 1, data + 1);
    WF_ASSERT(ours && theirs);
    struct wf_bytes packed = wf_arena_pack(&a, ours);
    uint8_t *want = wf_arena_alloc(&a, protobuf_c_message_get_packed_size(theirs));
    WF_ASSERT(protobuf_c_message_pack(theirs, want) == packed.len);
    WF_ASSERT(memcmp(want, packed.data, packed.len) == 0);
    protobuf_c_message_free_unpacked(theirs, NULL);
    wf_arena_free(&a);
    return 0;
}
