// SPDX-License-Identifier: Apache-2.0
#include "state/core/events/event_block.h"

#include <stdlib.h>
#include <string.h>
#include <zstd.h>

#include "base/assert.h"
#include "base/memory.h"

enum { LEVEL = 3, RECORDS_MAX = WF_BLOCK_SLOTS * (4 + WF_BLOCK_EVENT_MAX + WF_HASH_SIZE) };

// Computes the hash of slot i from the previous slot. False if that is unused.
static bool derive_hash(const struct wf_event_slot *slots, size_t i, uint8_t out[WF_HASH_SIZE])
{
    if (i == 0 || slots[i - 1].canonical.len == 0)
        return false;
    wf_hash_pair(slots[i - 1].hash, WF_HASH_SIZE, slots[i].canonical.data, slots[i].canonical.len,
                 out);
    return true;
}

static bool read_records(struct wf_reader in, struct wf_event_slot *slots)
{
    for (size_t next = 0; in.left > 0 && !in.failed;) {
        size_t i = wf_get_u8(&in);
        bool has_hash = wf_get_u8(&in) != 0;
        size_t len = wf_get_u16(&in);
        slots[i].canonical = (struct wf_bytes){wf_get_bytes(&in, len), len};
        if (in.failed || i < next || len == 0 || len > WF_BLOCK_EVENT_MAX)
            return false;
        if (has_hash)
            wf_get_copy(&in, slots[i].hash, WF_HASH_SIZE);
        else if (!derive_hash(slots, i, slots[i].hash))
            return false;
        next = i + 1;
    }
    return !in.failed;
}

void *wf_event_block_decode(struct wf_bytes data, struct wf_event_slot slots[WF_BLOCK_SLOTS])
{
    unsigned long long size = ZSTD_getFrameContentSize(data.data, data.len);

    memset(slots, 0, WF_BLOCK_SLOTS * sizeof *slots);
    if (size > RECORDS_MAX) // includes the error values
        return NULL;
    void *records = wf_need(malloc(size + 1), "archived events");
    ZSTD_DCtx *zstd = wf_need(ZSTD_createDCtx(), "archived events");
    size_t got = ZSTD_decompressDCtx(zstd, records, size, data.data, data.len);
    ZSTD_freeDCtx(zstd);
    if (got == size && read_records(wf_reader_of(records, size), slots))
        return records;
    memset(slots, 0, WF_BLOCK_SLOTS * sizeof *slots);
    free(records);
    return NULL;
}

void wf_event_block_encode(const struct wf_event_slot slots[WF_BLOCK_SLOTS], struct wf_buf *out)
{
    WF_SCOPED_BUF(records, RECORDS_MAX);

    for (size_t i = 0; i < WF_BLOCK_SLOTS; i++) {
        const struct wf_event_slot *slot = &slots[i];
        uint8_t derived[WF_HASH_SIZE];
        if (slot->canonical.len == 0)
            continue;
        WF_ASSERT(slot->canonical.len <= WF_BLOCK_EVENT_MAX);
        bool has_hash =
            !derive_hash(slots, i, derived) || memcmp(derived, slot->hash, WF_HASH_SIZE) != 0;
        wf_buf_put_u8(&records, (uint8_t)i);
        wf_buf_put_u8(&records, has_hash);
        wf_buf_put_le(&records, slot->canonical.len, 2);
        wf_buf_append(&records, slot->canonical.data, slot->canonical.len);
        if (has_hash)
            wf_buf_append(&records, slot->hash, WF_HASH_SIZE);
    }
    size_t room = ZSTD_compressBound(records.len);
    void *to = wf_need(wf_buf_reserve(out, room), "archived events");
    size_t size = ZSTD_compress(to, room, records.data, records.len, LEVEL);
    if (records.failed || ZSTD_isError(size)) // with this much room, only memory can run out
        wf_out_of_memory("archived events");
    wf_buf_commit(out, size);
}
