// SPDX-License-Identifier: Apache-2.0
#include "cluster/port/board.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/assert.h"

void wf_board_init(struct wf_board *b)
{
    *b = (struct wf_board){.view = {.reason = "the node is starting"}};
    int rc = pthread_mutex_init(&b->lock, NULL);
    WF_ASSERT(rc == 0);
    b->schema = WF_SCHEMA_VERSION;
}

void wf_board_destroy(struct wf_board *b)
{
    pthread_mutex_destroy(&b->lock);
}

void wf_board_set_view(struct wf_board *b, const struct wf_view *view)
{
    pthread_mutex_lock(&b->lock);
    b->view = *view;
    pthread_mutex_unlock(&b->lock);
}

void wf_board_set_acquaintance(struct wf_board *b, const struct wf_acquaintance *known)
{
    pthread_mutex_lock(&b->lock);
    b->acquaintance = *known;
    pthread_mutex_unlock(&b->lock);
}

void wf_board_set_believed(struct wf_board *b, struct wf_bytes list)
{
    WF_ASSERT(list.len <= sizeof b->believed.list);
    pthread_mutex_lock(&b->lock);
    b->believed.len = list.len;
    if (list.len > 0)
        memcpy(b->believed.list, list.data, list.len);
    pthread_mutex_unlock(&b->lock);
}

void wf_board_acquaintance(struct wf_board *b, struct wf_acquaintance *out,
                           struct wf_believed *believed)
{
    pthread_mutex_lock(&b->lock);
    *out = b->acquaintance;
    if (believed)
        *believed = b->believed;
    pthread_mutex_unlock(&b->lock);
}

void wf_board_view(struct wf_board *b, struct wf_view *out)
{
    pthread_mutex_lock(&b->lock);
    *out = b->view;
    pthread_mutex_unlock(&b->lock);
    // If the consensus loop stands still, the status that it showed last no longer holds.
    uint64_t at = atomic_load_explicit(&b->turned_at, memory_order_acquire);
    wf_mono_ns now = wf_clock_mono_ns();
    if (at == 0 || now <= at || now - at < (wf_mono_ns)WF_LOOP_STUCK_MS * 1000000)
        return;
    out->ready = out->leading = false;
    out->stalled = true;
    uint64_t entry = b->applying;
    size_t len = (size_t)snprintf(out->reason, sizeof out->reason,
                                  "its consensus loop has been stalled for %" PRIu64 " s",
                                  (now - at) / 1000000000);
    if (entry != 0)
        snprintf(out->reason + len, sizeof out->reason - len, " while applying log entry %" PRIu64,
                 entry);
}

int64_t wf_board_age_ms(const struct wf_board *b)
{
    uint64_t at = atomic_load_explicit(&b->current_at, memory_order_acquire);
    wf_mono_ns now = wf_clock_mono_ns();
    if (at == 0)
        return -1;
    return now > at ? (int64_t)((now - at) / 1000000) : 0;
}

wf_unix_ms wf_board_time(const struct wf_board *b)
{
    int64_t base = atomic_load_explicit(&b->time_base, memory_order_acquire);
    return base != 0 ? base + (int64_t)(wf_clock_mono_ns() / 1000000) : wf_clock_unix_ms();
}
