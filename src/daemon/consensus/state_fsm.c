// SPDX-License-Identifier: Apache-2.0
#include "daemon/consensus/state_fsm.h"

#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/clock.h"
#include "base/work/set_aside.h"
#include "daemon/consensus/skipping.h"
#include "daemon/consensus/snapshot_file.h"
#include "daemon/runtime/crashes.h"

static const struct wf_work snapshot = {.kind = WF_WORK_SNAPSHOT, .name = "snapshot"};

struct pinned {
    struct wf_state_fsm *f;
    struct wf_state_image *image;
    int schema;
};

static void note_applying(struct wf_state_fsm *f, uint64_t index)
{
    wf_crashes_applying(index);
    if (f->applying)
        *f->applying = index;
}

static int apply_batch(struct wf_state_fsm *f, const struct wf_batch *b, struct wf_bytes *results,
                       struct wf_err *err)
{
    wf_backup_feed_prepare(f->feed, b, f->state);
    bool traced = wf_crashes_suspect(b->index);
    wf_mono_ns start = wf_clock_mono_ns();
    const struct wf_state_batch batch = {.index = b->index,
                                         .term = b->term,
                                         .time = b->time,
                                         .commands = b->commands,
                                         .via = b->via,
                                         .n = b->n,
                                         .commands_done = f->commands_done,
                                         .trace = traced ? wf_crashes_trace : NULL};
    // An endless loop parks the node, also without systemd's watchdog. A migration may take any time.
    bool migrated = wf_state_schema(f->state) == WF_SCHEMA_VERSION;
    static const struct wf_work work = {.kind = WF_WORK_JOB, .name = WF_APPLYING};
    WF_WORKING_WITHIN(&work, migrated ? WF_HANG_SLOW : WF_HANG_NEVER);
    note_applying(f, b->index);
    int rc = wf_state_apply(f->state, &batch, results, err);
    if (rc == WF_INTERNAL && !*err->reason) // a statement has failed, and not for the disk
        wf_crashes_count();
    if (rc == WF_RESOURCE_EXHAUSTED && !*err->reason)
        wf_crashes_count_out_of_memory();
    note_applying(f, 0);
    if (rc == WF_OK && f->feed && b->n > WF_ENTRY_COMMANDS_MAX) // a full entry and a skip order
        wf_backup_feed_begin(f->feed, f->state);
    else if (rc == WF_OK && f->feed)
        wf_backup_feed_add(f->feed, b, f->state);
    wf_metric_observe(f->metric.apply_seconds, (double)(wf_clock_mono_ns() - start) / 1e9);
    wf_metric_observe(f->metric.batch_commands, b->n);
    return rc;
}

static int apply(void *ctx, const struct wf_batch *b, struct wf_bytes *results, struct wf_err *err)
{
    struct wf_state_fsm *f = ctx;
    const Wf__SkipOrder *order = f->skips ? wf_skip_store_find(f->skips, b->index) : NULL;
    struct wf_arena arena;
    if (!order || b->n == 0)
        return apply_batch(f, b, results, err);
    wf_arena_init_sure(&arena);
    struct wf_batch longer = wf_skipping_prepend(&arena, order, b);
    struct wf_bytes *all = wf_arena_calloc(&arena, longer.n, sizeof *all);
    int rc = apply_batch(f, &longer, all, err);
    memcpy(results, all + 1, b->n * sizeof *all);
    wf_arena_free(&arena);
    return rc;
}

static uint64_t applied(void *ctx)
{
    return wf_state_applied(((struct wf_state_fsm *)ctx)->state);
}

static void digest(void *ctx, uint8_t out[WF_HASH_SIZE])
{
    wf_state_digest(((struct wf_state_fsm *)ctx)->state, out);
}

static void head(void *ctx, struct wf_record_end *out)
{
    struct wf_state_fsm *f = ctx;
    out->seq = wf_state_last_seq(f->state);
    out->time = wf_state_head(f->state, out->hash);
}

static bool had(void *ctx, const struct wf_record_end *h)
{
    return wf_state_has_event(((struct wf_state_fsm *)ctx)->state, h->seq, h->hash);
}

static bool takes(void *ctx, struct wf_bytes command)
{
    return wf_state_takes(((struct wf_state_fsm *)ctx)->state, command);
}

static wf_unix_ms next_due(void *ctx)
{
    return wf_state_next_due(((struct wf_state_fsm *)ctx)->state);
}

static struct wf_bytes tick_command(void *ctx)
{
    return wf_state_tick(((struct wf_state_fsm *)ctx)->state);
}

static void all_know(void *ctx, uint32_t version)
{
    wf_state_all_know(((struct wf_state_fsm *)ctx)->state, version);
}

static int image_begin(void *ctx, void **image, struct wf_err *err)
{
    struct wf_state_fsm *f = ctx;
    if (wf_is_set_aside(&snapshot))
        return wf_fail_set_aside(err);
    WF_WORKING_WITHIN(&snapshot, WF_HANG_SLOW);
    struct pinned *p = calloc(1, sizeof *p);
    if (!p)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for a snapshot");
    p->f = f;
    p->schema = wf_state_schema(f->state);
    int rc = wf_state_image_begin(f->state, &p->image, err);
    if (rc != WF_OK) {
        free(p);
        return rc;
    }
    *image = p;
    return WF_OK;
}

static int image_write(void *image, const char *path, struct wf_image_info *info,
                       struct wf_err *err)
{
    struct pinned *p = image;
    wf_mono_ns start = wf_clock_mono_ns();
    WF_WORKING_WITHIN(&snapshot, WF_HANG_SLOW);
    int rc = wf_snapshot_write(p->image, p->schema, path, info, err);
    if (rc != WF_OK)
        return rc;
    wf_metric_observe(p->f->metric.image_seconds, (double)(wf_clock_mono_ns() - start) / 1e9);
    wf_metric_set(p->f->metric.image_bytes, (double)info->size);
    return WF_OK;
}

static void image_end(void *image)
{
    struct pinned *p = image;
    wf_state_image_end(p->image);
    free(p);
}

static int image_take(void *ctx, const char *path, const struct wf_image_info *info,
                      struct wf_err *err)
{
    struct wf_state_fsm *f = ctx;
    f->replacing = true;
    return wf_snapshot_take(f->state, path, info, err);
}

static int image_adopt(void *ctx, const char *path, const struct wf_image_info *info,
                       struct wf_err *err)
{
    struct wf_state_fsm *f = ctx;
    int rc = wf_state_adopt(f->state, err);
    f->replacing = false;
    if (f->replaced)
        f->replaced(f->replaced_ctx);
    if (rc == WF_OK && f->feed)
        wf_backup_feed_begin(f->feed, f->state);
    if (rc == WF_OK && wf_state_applied(f->state) != info->index)
        rc = wf_fail(err, WF_DATA_LOSS, "the snapshot %s is of index %llu, not %llu", path,
                     (unsigned long long)wf_state_applied(f->state),
                     (unsigned long long)info->index);
    return rc;
}

static uint64_t image_room(void *ctx, uint64_t size)
{
    return wf_state_take_room(((struct wf_state_fsm *)ctx)->state, size);
}

int wf_state_fsm_check_reader(struct wf_state_fsm *f, struct wf_state_reader *reader,
                              struct wf_err *err)
{
    uint64_t seen, written = wf_state_applied(f->state);
    // A snapshot may be older than the state. Its load can begin during the read, so the flag is last.
    if (wf_state_reader_applied(reader, &seen, err) != WF_OK || seen >= written || f->replacing)
        return WF_OK;
    return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_STATE_DAMAGED,
                          "state.db has lost a commit: reads see log entry %llu, but %llu was "
                          "applied; the state is rebuilt from the log at the next start",
                          (unsigned long long)seen, (unsigned long long)written);
}

void wf_state_fsm_init(struct wf_state_fsm *f, struct wf_state *state, struct wf_metrics *metrics)
{
    WF_ASSERT(state);
    f->state = state;
    f->feed = NULL;
    f->skips = NULL;
    f->applying = NULL;
    f->replaced = NULL;
    f->replacing = false;
    f->fsm = (struct wf_fsm){.ctx = f,
                             .apply = apply,
                             .applied = applied,
                             .digest = digest,
                             .head = head,
                             .had = had,
                             .knows = wf_state_knows(state),
                             .all_know = all_know,
                             .takes = takes,
                             .next_due = next_due,
                             .tick_command = tick_command,
                             .image_begin = image_begin,
                             .image_write = image_write,
                             .image_end = image_end,
                             .image_take = image_take,
                             .image_adopt = image_adopt,
                             .image_room = image_room,
                             .image_unpacked_size = wf_snapshot_unpacked_size};
    wf_state_metrics_init(&f->metric, metrics, NULL);
}
