// SPDX-License-Identifier: Apache-2.0
// links: wf_daemon wf_tests_state
// The bytes as a spool's file, and as a SpoolCommand of another node. What a node keeps of that goes
// into a private copy of a state that can page. Nothing crashes, and no item makes the state fail.
#include <stdlib.h>

#include "../state/paging_rig.h"
#include "base/assert.h"
#include "daemon/threads/spool_file.h"
#include "delivery/degraded/backlog.h"
#include "proto/command.h"
#include "state/degraded/alone.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void each(void *ctx, struct wf_bytes record)
{
    wf_backlog_unpack(ctx, &wf__spool_item__descriptor, record.data, record.len);
}

static void close_rig(void)
{
    world_close(&rig.w);
}

static void merge(const Wf__SpoolCommand *part, const Wf__SpoolCommand *told, struct wf_arena *a)
{
    struct wf_alone alone = {.node = "fra", .region = "fra", .next = 50000000000};
    for (size_t i = 0; i < told->n_oustings; i++)
        wf_told_add(&alone.told, told->oustings[i]);
    WF_SCOPED_BUF(packed, WF_COMMAND_MAX);
    struct wf_command c;
    struct wf_state *s;
    struct wf_err err;
    wf_command_by_node(&c, "fra", "", WF__COMMAND__REQUEST_SPOOL, part);
    WF_ASSERT(wf_command_append(&c, &packed) == WF_OK);
    WF_ASSERT(wf_state_copy(&s, rig.w.r, &alone, false, &err) == WF_OK);
    struct wf_bytes commands[] = {{packed.data, packed.len}, wf_state_tick(s)}, results[2];
    struct wf_state_batch batch = {.index = wf_state_applied(s) + 1,
                                   .term = 1,
                                   .time = rig.w.now + 200000,
                                   .commands = commands,
                                   .n = 2};
    WF_ASSERT(wf_state_apply(s, &batch, results, &err) == WF_OK);
    while (wf_state_changed_page(s, a))
        continue;
    wf_state_close(s);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_backlog b;
    struct wf_arena a;
    uint64_t place = 0;
    if (!rig.leader) {
        rig_open(NULL);
        contact("sam", "NTFY", AFTER(0));
        contact("tia", "NTFY", AFTER(0));
        steps(STEP("sam", 100) "," STEP("tia", 3600));
        atexit(close_rig);
    }
    wf_arena_init_sure(&a);
    wf_backlog_init(&b);
    WF_ASSERT(wf_spool_file_read((struct wf_bytes){data, size}, each, &a) <= size);
    const Wf__SpoolCommand *c = wf_backlog_unpack(&a, &wf__spool_command__descriptor, data, size);
    for (size_t i = 0; c && i < c->n_items; i++)
        if (wf_backlog_check(&b, &a, c->items[i], false) == WF_OK)
            wf_backlog_add(&b, &a, c->items[i], false);
    if (b.unmerged)
        merge(wf_backlog_part(&b, &a, true, (struct wf_part_limits){UINT64_MAX, 0}, &place), c, &a);
    WF_ASSERT((place != 0) == (b.unmerged != NULL));
    wf_backlog_free(&b);
    wf_arena_free(&a);
    return 0;
}
