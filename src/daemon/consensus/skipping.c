// SPDX-License-Identifier: Apache-2.0
#include "daemon/consensus/skipping.h"

#include <string.h>

#include "base/assert.h"
#include "proto/command.h"

struct wf_batch wf_skipping_prepend(struct wf_arena *a, const Wf__SkipOrder *order,
                                    const struct wf_batch *batch)
{
    struct wf_bytes *commands = wf_arena_calloc(a, batch->n + 1, sizeof *commands);
    uint64_t *via = wf_arena_calloc(a, batch->n + 1, sizeof *via);
    struct wf_batch longer = *batch;
    struct wf_command c;
    WF_ASSERT(batch->n > 0);
    wf_command_by_node(&c, "watchfire", "", WF__COMMAND__REQUEST_SKIP, order);
    commands[0] = wf_arena_pack(a, &c.m.base);
    via[0] = batch->via[0];
    memcpy(commands + 1, batch->commands, batch->n * sizeof *commands);
    memcpy(via + 1, batch->via, batch->n * sizeof *via);
    longer.commands = commands;
    longer.via = via;
    longer.n++;
    return longer;
}

// The node logs a failure, and the next call tries again.
static void on_snapshot(void *ctx, const struct wf_err *err)
{
    (void)ctx;
    (void)err;
}

void wf_skipping_trim_log(struct wf_skip_store *store, struct wf_node *node,
                          const struct wf_node_status *status)
{
    Wf__SkipFile orders = wf_skip_store_orders(store);
    for (size_t i = 0; i < orders.n_committed; i++) {
        uint64_t index = orders.committed[i]->index;
        if (status->first_index <= index && index <= status->applied) {
            wf_node_drop_log_through(node, index);
            (void)wf_node_image(node, on_snapshot, NULL);
        }
    }
}
