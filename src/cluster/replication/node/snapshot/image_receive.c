// SPDX-License-Identifier: Apache-2.0
// The follower's side of receiving a state image. The data goes to a part file, which survives a
// broken link. The file gets its final name after the whole image is verified. A fenced node asks
// for an image itself (image_take.c).
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/telemetry/log.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/snapshot/images.h"

bool receive_have(struct wf_node *n, const struct wf_image_info *info)
{
    const struct wf_files *files = n->env->files;
    char path[WF_IMAGE_PATH_MAX];
    uint64_t size;

    // Only a verified and synced file gets this name. While old images are being removed, a file
    // may still be there for a moment.
    return !n->images->collecting && wf_image_path(path, n->image_dir, info, ".image") == WF_OK &&
           files->size(files->ctx, path, &size, NULL) == WF_OK && size == info->size;
}

static void acknowledge(struct wf_node *n, uint64_t to, const struct wf_image_info *info,
                        uint64_t offset, bool complete)
{
    struct wf_msg m = {.kind = WF_MSG_IMAGE_ACK};

    m.image.info = *info;
    m.image.offset = offset;
    m.image.complete = complete;
    (void)node_send(n, to, &m);
}

static bool same(const struct image_in *in, const struct wf_image_info *info)
{
    return in->active && memcmp(in->info.hash, info->hash, WF_HASH_SIZE) == 0;
}

// --- verifying ---------------------------------------------------------------------------------

struct verify_job {
    struct wf_env_work work;
    struct wf_node *node;
    struct wf_image_info info;
    char part[WF_IMAGE_PATH_MAX], whole[WF_IMAGE_PATH_MAX];
    const struct wf_files *files;
    int rc;
    struct wf_err err;
};

static void verify_run(void *arg)
{
    struct verify_job *job = arg;
    const struct wf_files *files = job->files;

    job->rc = wf_image_check(files, job->part, &job->info, &job->err);
    if (job->rc == WF_OK)
        job->rc = files->publish(files->ctx, job->part, job->whole, &job->err);
    else
        (void)files->remove(files->ctx, job->part, NULL);
}

static void verify_done(void *arg)
{
    struct verify_job *job = arg;
    struct wf_node *n = job->node;
    struct image_in *in = &n->images->in;

    WF_ASSERT(in->verifying && n->jobs_pending > 0);
    n->jobs_pending--;
    if (n->stopping) {
        free(job);
        node_finish_stop(n);
        return;
    }
    in->verifying = in->active = false;
    if (job->rc == WF_OK && !n->dead) {
        acknowledge(n, in->from, &job->info, job->info.size, true);
        take_seed(n, &job->info);
    } else if (job->rc != WF_OK && job->err.code != WF_OK) {
        // The disk has failed; the bytes were not wrong. A failed sync must not be tried again: the
        // file would then count as whole without being on the disk.
        wf_wrap(&job->err, (int)job->err.code, "receiving a snapshot");
        node_fatal(n, &job->err);
    }
    free(job);
}

static void verify(struct wf_node *n)
{
    struct image_in *in = &n->images->in;
    struct verify_job *job = calloc(1, sizeof *job);

    WF_ASSERT(in->active && !in->verifying && in->offset == in->info.size);
    if (!job)
        return;
    job->work = (struct wf_env_work){.run = verify_run, .done = verify_done, .arg = job};
    job->node = n;
    job->info = in->info;
    job->files = n->env->files;
    memcpy(job->part, in->part, sizeof job->part);
    memcpy(job->whole, in->whole, sizeof job->whole);
    in->verifying = true;
    n->jobs_pending++;
    n->env->work(n->env->ctx, &job->work);
}

// --- receiving ---------------------------------------------------------------------------------

static uint64_t unpacked_size(const struct wf_node *n, const char *path)
{
    return n->fsm.image_unpacked_size ? n->fsm.image_unpacked_size(path) : 0;
}

// Returns true if the disk has room for the image. An image that filled the disk would end the
// node, and the node could not start again. Without the image the node stays behind, but still
// votes. Only the first chunk shows how much room a compressed image needs.
static bool fits(struct wf_node *n)
{
    const struct image_in *in = &n->images->in;
    const struct wf_files *files = n->env->files;
    uint64_t unpacked = in->offset > 0 ? unpacked_size(n, in->part) : 0;
    uint64_t loading =
        n->fsm.image_room ? n->fsm.image_room(n->fsm.ctx, unpacked ? unpacked : in->info.size) : 0;
    struct wf_err err;
    int rc = files->need(files->ctx, n->image_dir, in->info.size - in->offset + unpacked + loading,
                         &err);

    if (rc == WF_OK) {
        n->images->no_room &= in->offset == 0;
        return true;
    }
    if (!n->images->no_room)
        wf_log(WF_LOG_ERROR, "cannot receive a snapshot: this node lags until disk space is freed",
               "reason", err.reason, "why", err.msg, NULL);
    n->images->no_room = true;
    receive_collect_soon(n); // old images and parts can make room
    node_wake(n);
    return false;
}

static void begin(struct wf_node *n, uint64_t from, const struct wf_image_info *info)
{
    struct image_in *in = &n->images->in;
    const struct wf_files *files = n->env->files;
    uint64_t size = 0;

    *in = (struct image_in){.from = from, .info = *info};
    if (wf_image_path(in->part, n->image_dir, info, ".part") != WF_OK ||
        wf_image_path(in->whole, n->image_dir, info, ".image") != WF_OK)
        return;
    // Continue after a broken link or a restart, at the start of a chunk.
    if (files->size(files->ctx, in->part, &size, NULL) == WF_OK && size <= info->size)
        in->offset = size == info->size ? size : size / WF_IMAGE_CHUNK * WF_IMAGE_CHUNK;
    else
        (void)files->remove(files->ctx, in->part, NULL);
    in->active = fits(n);
    in->moved_ms = node_now_ms(n);
}

void receive_offer(struct wf_node *n, uint64_t from, const struct wf_msg_image *m)
{
    struct image_in *in = &n->images->in;

    if (from != node_leader(n) || m->info.size == 0 || m->info.size > WF_IMAGE_MAX ||
        n->images->collecting) // the leader offers the image again
        return;
    if (receive_have(n, &m->info)) {
        acknowledge(n, from, &m->info, m->info.size, true);
        take_seed(n, &m->info);
        return;
    }
    if (in->verifying)
        return;
    if (!same(in, &m->info))
        begin(n, from, &m->info);
    if (!in->active)
        return;
    in->from = from;
    if (in->offset == in->info.size)
        verify(n);
    else
        acknowledge(n, from, &in->info, in->offset, false);
}

void receive_chunk(struct wf_node *n, uint64_t from, const struct wf_msg_image *m)
{
    struct image_in *in = &n->images->in;
    const struct wf_files *files = n->env->files;
    uint8_t sum[WF_HASH_SIZE];
    struct wf_err err;

    if (!same(in, &m->info) || in->verifying || from != in->from)
        return;
    wf_hash_pair(m->data.data, m->data.len, NULL, 0, sum);
    if (m->offset == in->offset && m->data.len <= in->info.size - in->offset &&
        memcmp(sum, m->sum, WF_HASH_SIZE) == 0) {
        if (files->write(files->ctx, in->part, in->offset, m->data.data, m->data.len, &err) !=
            WF_OK) {
            wf_wrap(&err, (int)err.code, "receiving a snapshot");
            node_fatal(n, &err);
            return;
        }
        in->offset += m->data.len;
        in->moved_ms = node_now_ms(n);
        if (m->offset == 0 && unpacked_size(n, in->part) == 0)
            n->images->no_room = false;
        else if (m->offset == 0 && !(in->active = fits(n)))
            return;
    }
    if (in->offset == in->info.size)
        verify(n);
    else
        acknowledge(n, from, &in->info, in->offset, false);
}

void receive_tick(struct wf_node *n)
{
    uint64_t now = node_now_ms(n);

    if (n->images->in.active && !n->images->in.verifying && now - n->images->in.moved_ms > 60000)
        n->images->in.active = false; // the part file stays for the next offer
    if (n->fenced && now - n->images->reseed_ms > 2ull * n->opts.election_timeout_ms) {
        n->images->reseed_ms = now;
        take_ask(n);
    }
}

int receive_percent(const struct wf_node *n)
{
    const struct image_in *in = &n->images->in;

    return in->active ? (int)(in->offset * 100 / in->info.size) : -1;
}

// --- old files ---------------------------------------------------------------------------------

// Removal of old image files on the pool. COLLECT_MAX is more than the images and parts there can
// be.
enum { COLLECT_MAX = 64 };
struct collect_job {
    struct wf_env_work work;
    struct wf_node *node;
    char paths[COLLECT_MAX][WF_IMAGE_PATH_MAX];
    unsigned n;
    // An old image is renamed to this path, and the next image is written over it.
    char draft[WF_IMAGE_PATH_MAX];
    bool no_spare; // the draft is removed too
};

static bool in_use(struct wf_node *n, const char *name)
{
    const struct wf_manifest *m = wf_guard_manifest(n->guard);
    const struct peer_images *p;
    struct wf_image_info info;
    char hex[WF_HASH_HEX_SIZE];
    wf_unix_ms time;

    if (m->index != 0 && wf_manifest_decode(m->data, &time, &info) == WF_OK &&
        strncmp(name, wf_hex(info.hash, WF_HASH_SIZE, hex), WF_HASH_HEX_SIZE - 1) == 0)
        return true;
    if (n->images->in.active && strncmp(name, wf_hex(n->images->in.info.hash, WF_HASH_SIZE, hex),
                                        WF_HASH_HEX_SIZE - 1) == 0)
        return true;
    for (unsigned i = 0; (p = peer_images_at(n, i)); i++) {
        if (p->out &&
            strncmp(name, wf_hex(p->out->info.hash, WF_HASH_SIZE, hex), WF_HASH_HEX_SIZE - 1) == 0)
            return true;
    }
    return false;
}

static bool is_image_file(const char *name)
{
    size_t len = strlen(name);

    return len >= WF_HASH_HEX_SIZE && len < WF_HASH_HEX_SIZE + 8 &&
           name[WF_HASH_HEX_SIZE - 1] == '.';
}

static bool is_worth_keeping(const struct collect_job *c, const char *path)
{
    const struct wf_files *files = c->node->env->files;
    uint64_t size;

    return !c->no_spare && strcmp(strrchr(path, '.'), ".image") == 0 &&
           files->size(files->ctx, path, &size, NULL) == WF_OK && size <= WF_IMAGE_SPARE_MAX &&
           unpacked_size(c->node, path) == 0;
}

static void collect_one(void *arg, const char *name)
{
    struct collect_job *c = arg;
    int path;

    if (c->n == COLLECT_MAX || !is_image_file(name) || in_use(c->node, name))
        return;
    path = snprintf(c->paths[c->n], sizeof c->paths[0], "%s/%s", c->node->image_dir, name);
    if (path > 0 && (size_t)path < sizeof c->paths[0] &&
        (c->no_spare || strcmp(c->paths[c->n], c->draft) != 0))
        c->n++;
}

static void collect_run(void *arg)
{
    struct collect_job *c = arg;
    const struct wf_files *files = c->node->env->files;

    for (unsigned i = 0; i < c->n; i++)
        if (!is_worth_keeping(c, c->paths[i]) ||
            files->publish(files->ctx, c->paths[i], c->draft, NULL) != WF_OK)
            (void)files->remove(files->ctx, c->paths[i], NULL); // if this fails, tried again later
}

static void collect_done(void *arg)
{
    struct collect_job *c = arg;
    struct wf_node *n = c->node;

    WF_ASSERT(n->images->collecting && n->jobs_pending > 0);
    free(c);
    n->images->collecting = false;
    n->jobs_pending--;
    if (n->stopping)
        node_finish_stop(n);
    else if (n->images->due && !n->dead)
        node_nudge(n); // an image that became due meanwhile was put off
}

void receive_collect_soon(struct wf_node *n)
{
    n->images->collect = true;
}

// Removes the images that neither the stored manifest nor a transfer names. One of them is kept as
// the draft: the next image is written over it, because most of its content is the same. Runs on
// the pool, because a file system may need long to remove a large file. Does nothing while an image
// is being made, because its manifest is not stored yet.
void receive_collect(struct wf_node *n)
{
    const struct wf_files *files = n->env->files;
    struct collect_job *c;

    if (!n->images->collect || n->images->job.running || n->images->in.verifying ||
        n->images->take.running || n->images->collecting || wf_raft_snapshotting(node_raft(n)))
        return;
    c = calloc(1, sizeof *c);
    if (!c)
        return; // tried again at the next turn
    n->images->collect = false;
    c->node = n;
    c->no_spare = n->images->no_spare;
    c->work = (struct wf_env_work){.run = collect_run, .done = collect_done, .arg = c};
    if (!image_draft_path(n, c->draft) ||
        files->list(files->ctx, n->image_dir, collect_one, c, NULL) != WF_OK || c->n == 0) {
        free(c);
        return;
    }
    n->images->collecting = true;
    n->jobs_pending++;
    n->env->work(n->env->ctx, &c->work);
}

static void count_image(void *count, const char *name)
{
    *(unsigned *)count += is_image_file(name);
}

bool wf_node_remove_old_images(struct wf_node *n)
{
    const struct wf_files *files = n->env->files;
    unsigned count = 0;

    if (files->list(files->ctx, n->image_dir, count_image, &count, NULL) == WF_OK && count <= 1 &&
        !n->images->collecting) {
        n->images->no_spare = false;
        return true;
    }
    n->images->no_spare = true;
    receive_collect_soon(n);
    node_wake(n);
    return false;
}
