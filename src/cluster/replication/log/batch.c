// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/log/batch.h"

#include <string.h>

#include "base/assert.h"
#include "base/buf.h"
#include "base/limits.h"

enum { BATCH_VERSION = 1 };

void wf_batch_put_header(uint8_t *out, uint64_t index, wf_unix_ms time, uint32_t n)
{
    WF_ASSERT(n <= WF_ENTRY_COMMANDS_MAX);
    out = wf_put_le(out, BATCH_VERSION, 1);
    out = wf_put_le(out, index, 8);
    out = wf_put_le(out, (uint64_t)time, 8);
    wf_put_le(out, n, 4);
}

uint8_t *wf_batch_put_command(uint8_t *out, uint64_t via, struct wf_bytes command)
{
    WF_ASSERT(command.len <= WF_LONG_COMMAND_MAX && via != 0);
    out = wf_put_le(out, via, 8);
    out = wf_put_le(out, command.len, 4);
    if (command.len > 0)
        memcpy(out, command.data, command.len);
    return out + command.len;
}

int wf_batch_decode(struct wf_bytes in, struct wf_bytes *commands, uint64_t *via,
                    struct wf_batch *out)
{
    struct wf_reader r = wf_reader_of(in.data, in.len);
    uint8_t version = wf_get_u8(&r);
    uint64_t index = wf_get_u64(&r);
    wf_unix_ms time = (wf_unix_ms)wf_get_u64(&r);
    uint32_t n = wf_get_u32(&r);

    if (r.failed || version != BATCH_VERSION || n > WF_ENTRY_COMMANDS_MAX)
        return WF_DATA_LOSS;
    for (uint32_t i = 0; i < n; i++) {
        via[i] = wf_get_u64(&r);
        commands[i].len = wf_get_u32(&r);
        commands[i].data = wf_get_bytes(&r, commands[i].len);
        if (r.failed || commands[i].len > WF_LONG_COMMAND_MAX || via[i] == 0)
            return WF_DATA_LOSS;
    }
    if (r.left != 0)
        return WF_DATA_LOSS;
    out->index = index;
    out->time = time;
    out->commands = commands;
    out->via = via;
    out->n = n;
    return WF_OK;
}
