// SPDX-License-Identifier: Apache-2.0
// links: wf_query
// A block of the event archive, as a backup or snapshot may hold it. What decodes must survive a round trip.
#include <stdlib.h>
#include <string.h>
#include <zstd.h>

#include "base/assert.h"
#include "base/memory.h"
#include "state/core/events/event_block.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void round_trip(struct wf_bytes stored)
{
    struct wf_event_slot first[WF_BLOCK_SLOTS], second[WF_BLOCK_SLOTS];
    void *first_memory = wf_event_block_decode(stored, first);
    WF_SCOPED_BUF(encoded, (size_t)2 * WF_BLOCK_SLOTS * WF_BLOCK_EVENT_MAX);

    if (!first_memory)
        return;
    wf_event_block_encode(first, &encoded);
    void *second_memory =
        wf_event_block_decode((struct wf_bytes){encoded.data, encoded.len}, second);
    WF_ASSERT(second_memory);
    for (size_t i = 0; i < WF_BLOCK_SLOTS; i++) {
        struct wf_bytes a = first[i].canonical, b = second[i].canonical;
        WF_ASSERT(a.len == b.len && (a.len == 0 || memcmp(a.data, b.data, a.len) == 0));
        WF_ASSERT(memcmp(first[i].hash, second[i].hash, WF_HASH_SIZE) == 0);
    }
    free(first_memory);
    free(second_memory);
}

// The input is tried both as a frame and as the content of a frame.
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    size_t room = ZSTD_compressBound(size);
    uint8_t *frame = wf_need(malloc(room), "a frame");
    size_t len = ZSTD_compress(frame, room, data, size, 1);

    WF_ASSERT(!ZSTD_isError(len));
    round_trip((struct wf_bytes){data, size});
    round_trip((struct wf_bytes){frame, len});
    free(frame);
    return 0;
}
