// SPDX-License-Identifier: Apache-2.0
// links: wf_intake
// The input is the body of a primary pager's webhook, and also its authentication header.
#include "base/assert.h"
#include "base/limits.h"
#include "base/text/words.h"
#include "inbound/intake/primary_pager.h"
#include "proto/arena.h"
#include "proto/validate.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void read_as(Wf__PrimaryPagerType type, struct wf_bytes body)
{
    Wf__PrimaryEventCommand c;
    struct wf_arena arena;
    struct wf_intake in = {.arena = &arena, .body = body};
    struct wf_err err;

    wf_arena_init_sure(&arena);
    const char *header = wf_text_of_bytes(&arena, body.data, body.len);
    WF_ASSERT(!wf_primary_webhook_is_authentic(type, " ", header, body));
    (void)wf_primary_webhook_is_authentic(type, "first second", header, body);
    if (wf_primary_webhook_read(&in, type, &c, &err) == WF_OK) {
        struct wf_bytes packed = wf_arena_pack(&arena, &c.base);
        WF_ASSERT(wf_proto_check(c.base.descriptor, packed.data, packed.len, WF_COMMAND_MAX,
                                 &err) == WF_OK);
    }
    wf_arena_free(&arena);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    read_as(WF__PRIMARY_PAGER_TYPE__PAGERDUTY, (struct wf_bytes){data, size});
    read_as(WF__PRIMARY_PAGER_TYPE__OPSGENIE, (struct wf_bytes){data, size});
    return 0;
}
