// SPDX-License-Identifier: Apache-2.0
// Makes a state image. libraft asks for a snapshot. The state machine is pinned on the loop and
// copied to a file on the pool. The manifest that names the file becomes libraft's snapshot.
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/telemetry/log.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/snapshot/images.h"

// B28: time until a failed image is tried again.
enum { IMAGE_RETRY_MS = 5000 };
// Time until a caller who asked for an image hears that none was begun. A node begins an image
// when it applies an entry, and the leader may commit none.
enum { IMAGE_PATIENCE_MS = 10000 };

void image_check(const struct wf_node *n)
{
    const struct image_in *in = &n->images->in;
    const struct image_take *take = &n->images->take;

    WF_ASSERT(!in->verifying || in->active);
    WF_ASSERT(in->offset <= in->info.size);
    WF_ASSERT(n->jobs_pending >= (unsigned)in->verifying + take->running + n->images->collecting);
    WF_ASSERT(!take->replaying || (n->fenced && !take->running && take->seed));
    WF_ASSERT(!take->wanting || (n->fenced && !take->running && !take->replaying));
    WF_ASSERT(!take->install_waits || (take->running && take->seed));
}

static uint64_t record_bytes(const struct wf_node *n, uint64_t index)
{
    struct wf_record r;

    return wf_raft_entry(node_raft(n), index, &r) ? r.data.len + 64 : 0;
}

// Returns how many entries up to index to keep. That is as many as fit in log_trailing_bytes, and
// also all entries behind an image that is being sent to a peer: those since the last image, and up to
// four times those bytes more. Without them the peer would at once need another image.
static uint64_t trailing_at(const struct wf_node *n, uint64_t index)
{
    uint64_t keep = n->opts.log_trailing_bytes, bytes = 0, i = index, needed = ship_lowest(n);

    while (i >= wf_raft_first(node_raft(n)) && i > n->images->drop_through) {
        bytes += record_bytes(n, i);
        if (bytes > keep && (needed == 0 || i <= needed || bytes > n->log_bytes + 4 * keep))
            break;
        i--;
    }
    return index - i;
}

static void answer(struct wf_node *n, const struct wf_err *err)
{
    struct answer *a = n->images->answer;

    if (!n->images->wanted)
        return;
    n->images->wanted = false;
    n->images->answer = NULL;
    node_answer(n, a, err);
}

static void put_off(struct wf_node *n, const struct wf_err *why)
{
    n->images->retry_ms = node_now_ms(n) + IMAGE_RETRY_MS;
    n->images->due = false;
    wf_guard_snapshot_at_next(n->guard, false);
    answer(n, why);
}

// libraft calls this as fsm.snapshot, on the loop.
int image_fsm_snapshot(struct raft_fsm *f, struct raft_buffer *bufs[], unsigned *n_bufs)
{
    struct wf_node *n = f->data;
    struct image_job *job = &n->images->job;
    struct wf_err err = {0};

    // M3: a snapshot must not contain an uncommitted membership, which could not be rolled back.
    if (NODE_ON(n, M3) && wf_raft_configuration_uncommitted(node_raft(n)) != 0)
        return RAFT_BUSY;
    if (n->dead || n->stopping || n->fenced || job->running || n->images->collecting)
        return RAFT_BUSY;
    apply_catch_up(n);
    if (n->dead || apply_index(n) != wf_raft_applied(node_raft(n)))
        return RAFT_BUSY; // after a restart the state is ahead of libraft
    memset(job, 0, sizeof *job);
    job->node = n;
    if (n->fsm.image_begin(n->fsm.ctx, &job->image, &err) != WF_OK) {
        put_off(n, &err);
        return RAFT_BUSY;
    }
    job->running = true;
    job->index = apply_index(n);
    job->time = n->time;
    wf_guard_set_trailing(n->guard, trailing_at(n, job->index));
    wf_guard_snapshot_at_next(n->guard, false);
    n->images->due = false;
    *bufs = &job->buf;
    *n_bufs = 1;
    return 0;
}

bool image_draft_path(const struct wf_node *n, char out[WF_IMAGE_PATH_MAX])
{
    // The final name contains the hash, which is known only at the end.
    static const struct wf_image_info unknown;

    return wf_image_path(out, n->image_dir, &unknown, ".new") == WF_OK;
}

static int write_and_name(struct wf_node *n, const char *draft)
{
    struct image_job *job = &n->images->job;
    const struct wf_files *files = n->env->files;
    char whole[WF_IMAGE_PATH_MAX];
    int rc = n->fsm.image_write(job->image, draft, &job->info, &job->err);

    if (rc == WF_OK)
        rc = wf_image_path(whole, n->image_dir, &job->info, ".image");
    if (rc == WF_OK)
        rc = files->publish(files->ctx, draft, whole, &job->err);
    if (rc != WF_OK)
        (void)files->remove(files->ctx, draft, NULL); // the cause may be a full disk
    return rc;
}

// Runs on the pool.
int image_fsm_async(struct raft_fsm *f, struct raft_buffer *bufs[], unsigned *n_bufs)
{
    struct wf_node *n = f->data;
    struct image_job *job = &n->images->job;
    char draft[WF_IMAGE_PATH_MAX];
    uint8_t *bytes = malloc(WF_MANIFEST_SIZE);

    (void)bufs;
    (void)n_bufs;
    if (!bytes)
        return RAFT_NOMEM;
    job->buf = (struct raft_buffer){bytes, WF_MANIFEST_SIZE};
    if (!image_draft_path(n, draft) || write_and_name(n, draft) != WF_OK)
        return RAFT_IOERR;
    WF_ASSERT(job->info.index == job->index);
    wf_manifest_encode(bytes, job->time, &job->info);
    return 0;
}

// libraft calls this on the loop, after success and after failure.
int image_fsm_finalize(struct raft_fsm *f, struct raft_buffer *bufs[], unsigned *n_bufs)
{
    struct wf_node *n = f->data;
    struct image_job *job = &n->images->job;
    bool stored = wf_guard_manifest(n->guard)->index == job->index;

    (void)bufs;
    (void)n_bufs;
    WF_ASSERT(job->running);
    n->fsm.image_end(job->image);
    raft_free(job->buf.base);
    job->buf = (struct raft_buffer){0};
    job->running = false;
    wf_metric_add(n->metrics.images, stored);
    if (stored)
        n->log_bytes = 0;
    else if (NODE_ON(n, B28))
        n->images->retry_ms = node_now_ms(n) + IMAGE_RETRY_MS;
    if (!stored && job->err.code == WF_OK)
        wf_fail(&job->err, WF_UNAVAILABLE, "the snapshot could not be stored");
    if (!stored && !n->images->missed)
        wf_log(WF_LOG_WARN, "cannot take a snapshot; the log grows until one succeeds", "why",
               job->err.msg, NULL);
    n->images->missed = !stored;
    answer(n, stored ? NULL : &job->err);
    receive_collect_soon(n);
    node_wake(n);
    return 0;
}

void image_make_now(struct wf_node *n)
{
    n->images->due = true;
    wf_guard_snapshot_at_next(n->guard, true);
    node_nudge(n); // libraft checks the threshold only when it applies an entry
}

int wf_node_image(struct wf_node *n, wf_change_cb cb, void *ctx)
{
    struct answer *a = node_answer_new(cb, ctx);
    struct wf_err err = {0};

    if (!a)
        return WF_RESOURCE_EXHAUSTED;
    if (n->dead || n->stopping)
        wf_fail_reason(&err, WF_UNAVAILABLE, WF_WHY_STOPPING, "this server is stopping");
    else if (n->fenced)
        wf_fail_reason(&err, WF_UNAVAILABLE, WF_WHY_FENCED,
                       "this server is fenced, so its state cannot be saved");
    else if (n->images->wanted || n->images->job.running)
        wf_fail_reason(&err, WF_FAILED_PRECONDITION, WF_WHY_IMAGE_PENDING,
                       "a snapshot is already in progress");
    if (err.code != WF_OK) {
        node_answer(n, a, &err);
        return WF_OK;
    }
    WF_ASSERT(!n->images->answer);
    n->images->wanted = true;
    n->images->wanted_ms = node_now_ms(n);
    n->images->answer = a;
    n->images->retry_ms = 0;
    image_make_now(n);
    return WF_OK;
}

void wf_node_drop_log_through(struct wf_node *n, uint64_t index)
{
    if (index > n->images->drop_through)
        n->images->drop_through = index;
}

void image_make_abort(struct wf_node *n)
{
    struct wf_err err;

    wf_fail_reason(&err, WF_UNAVAILABLE, WF_WHY_STOPPING, "this server is stopping");
    answer(n, &err);
}

static void lose_patience(struct wf_node *n)
{
    struct wf_err err;

    if (!n->images->wanted || n->images->job.running ||
        node_now_ms(n) - n->images->wanted_ms < IMAGE_PATIENCE_MS)
        return;
    wf_fail_reason(&err, WF_UNAVAILABLE, WF_WHY_NOTHING_NEW,
                   "no snapshot was started, since nothing was committed for %d s: the newest one "
                   "is of index %llu; try again",
                   IMAGE_PATIENCE_MS / 1000,
                   (unsigned long long)wf_guard_manifest(n->guard)->index);
    answer(n, &err);
}

// Returns the bytes of log between an image of this size and the next one.
static uint64_t image_interval(uint64_t size)
{
    if (size / 2 < WF_IMAGE_EVERY_BYTES)
        return WF_IMAGE_EVERY_BYTES;
    return size / 2 < WF_IMAGE_EVERY_BYTES_MAX ? size / 2 : WF_IMAGE_EVERY_BYTES_MAX;
}

// A log that grows on must not take the room that its image needs. So the disk is looked at after each
// WF_IMAGE_EVERY_BYTES, and the image is made early if it is tight.
static bool log_is_long(struct wf_node *n)
{
    const struct wf_manifest *last = wf_guard_manifest(n->guard);
    const struct wf_files *files = n->env->files;
    struct wf_image_info info;
    struct wf_err err;
    wf_unix_ms time;

    if (wf_raft_applied(node_raft(n)) >= last->index + WF_IMAGE_EVERY_ENTRIES)
        return true;
    if (n->opts.image_every_bytes != 0)
        return n->log_bytes >= n->opts.image_every_bytes;
    if (n->log_bytes < n->images->room_seen)
        n->images->room_seen = 0; // there is a new image
    if (n->log_bytes < n->images->room_seen + WF_IMAGE_EVERY_BYTES)
        return false;
    if (last->index == 0 || wf_manifest_decode(last->data, &time, &info) != WF_OK)
        return true;
    uint64_t interval = image_interval(info.size);
    // The state and its image grow with the log, each by up to twice its bytes.
    if (n->log_bytes >= interval ||
        files->need(files->ctx, n->image_dir, info.size + 5 * interval, &err) != WF_OK)
        return true;
    n->images->room_seen = n->log_bytes < interval - WF_IMAGE_EVERY_BYTES
                               ? n->log_bytes
                               : interval - WF_IMAGE_EVERY_BYTES;
    return false;
}

void image_make_turn(struct wf_node *n)
{
    lose_patience(n);
    if (n->images->due || n->images->job.running ||
        (NODE_ON(n, B28) && node_now_ms(n) < n->images->retry_ms) || !log_is_long(n))
        return;
    n->images->due = true;
    wf_guard_snapshot_at_next(n->guard, true);
}
