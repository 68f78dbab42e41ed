// SPDX-License-Identifier: Apache-2.0
// links: wf_convert
// An event, an incident and a Raft entry in the format of release ed3c0644.
#include "base/assert.h"
#include "daemon/convert/messages.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_bytes old = {data, size};
    struct wf_arena arena;

    wf_arena_init_sure(&arena);
    const Wf__Event *e = wf_convert_event(&arena, old);
    WF_ASSERT(!e || e->what_case != WF__EVENT__WHAT_ACCESS || e->access);
    (void)wf_convert_incident(&arena, old);
    (void)wf_convert_entry_has_writes(old);
    wf_arena_free(&arena);
    return 0;
}
