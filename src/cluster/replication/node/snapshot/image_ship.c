// SPDX-License-Identifier: Apache-2.0
// The leader's side of sending a state image. The leader offers the image, learns how much of it
// the peer has, and sends chunks within a window and a rate. When the peer has the whole image, the
// snapshot message follows.
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/telemetry/log.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/snapshot/images.h"

// Bytes in flight to one peer: 16 chunks fill 80 ms at 12 MiB/s.
enum { WINDOW = 16 * WF_IMAGE_CHUNK };
// Rate for all peers together: half of what a slow disk writes, and much less than a gigabit link
// carries.
enum { RATE_BYTES_PER_MS = 48 * 1024 };
// Without progress for this long, the leader sends again from where the peer is. After ten times
// this long it gives up.
#define RESEND_MS(n) (2ull * (n)->opts.heartbeat_timeout_ms + 500)
// A peer that has the whole image and is still heard may need this long to copy it: WF_IMAGE_MAX at
// 30 MiB/s.
enum { INSTALL_MS = 10 * 60 * 1000 };

void ship_stop(struct peer_images *p)
{
    uint8_t unused[WF_HASH_SIZE];

    if (!p->out)
        return;
    if (p->out->hash.ctx)
        wf_hash_final(&p->out->hash, unused);
    wf_manifest_free(&p->out->manifest);
    free(p->out);
    p->out = NULL;
}

void ship_check(const struct image_out *o)
{
    WF_ASSERT(o->acked <= o->sent && o->sent <= o->info.size);
}

void ship_stop_all(struct wf_node *n)
{
    struct peer_images *p;

    for (unsigned i = 0; (p = peer_images_at(n, i)); i++)
        ship_stop(p);
}

int ship_percent(const struct peer_images *p)
{
    if (!p->out)
        return -1;
    return p->out->complete ? 100 : (int)(p->out->acked * 100 / p->out->info.size);
}

// Returns true if the peer has loaded the image that it received. *match is then its match index.
static bool taken_in(const struct wf_node *n, const struct peer_images *p, uint64_t *match)
{
    struct wf_raft_progress progress;

    if (!p->out->complete || !wf_raft_progress_of(node_raft(n), p->out->to, &progress) ||
        progress.match < p->out->info.index)
        return false;
    *match = progress.match;
    return true;
}

uint64_t ship_lowest(const struct wf_node *n)
{
    const struct peer_images *p;
    uint64_t lowest = 0;

    for (unsigned i = 0; (p = peer_images_at(n, i)); i++) {
        uint64_t at;

        if (!p->out)
            continue;
        at = p->out->info.index;
        (void)taken_in(n, p, &at);
        if (lowest == 0 || at < lowest)
            lowest = at;
    }
    return lowest;
}

static struct image_out *out_new(struct wf_node *n, const struct wf_manifest *m)
{
    struct image_out *o = calloc(1, sizeof *o);
    wf_unix_ms time;

    if (!o)
        return NULL;
    if (wf_manifest_decode(m->data, &time, &o->info) == WF_OK &&
        wf_image_path(o->path, n->image_dir, &o->info, ".image") == WF_OK &&
        wf_manifest_copy(m, &o->manifest) == WF_OK) {
        wf_hash_init(&o->hash);
        return o;
    }
    free(o);
    return NULL;
}

static void offer(struct wf_node *n, struct peer_images *p)
{
    struct wf_msg m = {.kind = WF_MSG_IMAGE_OFFER};

    m.image.info = p->out->info;
    p->out->offered_ms = node_now_ms(n);
    (void)node_send(n, p->out->to, &m);
}

static bool given_up(const struct wf_node *n, const struct peer_images *p)
{
    uint64_t now = node_now_ms(n), limit = 10 * RESEND_MS(n);

    if (p->out->complete && peer_heard(n, p->out->to, limit))
        limit = INSTALL_MS;
    return now - p->out->moved_ms > limit;
}

void ship_start(struct wf_node *n, uint64_t to, const struct wf_manifest *m, bool install)
{
    struct peer_images *p = peer_images(n, to);
    struct image_out *o;
    uint64_t match;

    if (!p)
        return;
    WF_ASSERT(to != n->opts.id && m->index > 0);
    if (p->out && m->index > p->out->info.index && taken_in(n, p, &match))
        ship_stop(p); // the peer loaded that image and still needs a newer one
    if (p->out) {
        // Finish an image that makes progress, even if there is a newer one: otherwise a slow link
        // would never deliver a whole image.
        p->out->install |= install;
        if (!given_up(n, p)) {
            if (node_now_ms(n) - p->out->offered_ms >= RESEND_MS(n))
                offer(n, p);
            return;
        }
        ship_stop(p);
    }
    o = out_new(n, m);
    if (!o)
        return; // out of memory: libraft asks again
    o->to = to;
    o->install = install;
    o->moved_ms = node_now_ms(n);
    p->out = o;
    offer(n, p);
}

static void make_another(struct wf_node *n)
{
    // Also if one is due: that one may still wait for an entry to be applied.
    if (!n->images->job.running)
        image_make_now(n);
}

// Checks the hash of the file while it is read for the first time since it was written. If the disk
// has damaged the file, the peer would refuse the whole image again and again. Returns false if the
// file is damaged; a new image is then made.
static bool as_written(struct wf_node *n, struct peer_images *p, const uint8_t *buf, size_t len)
{
    struct image_out *o = p->out;
    uint8_t hash[WF_HASH_SIZE];

    if (!o->hash.ctx || o->sent != o->hashed)
        return true; // not read in order: the peer lost a chunk, or already had a part
    wf_hash_update(&o->hash, buf, len);
    o->hashed += len;
    if (o->hashed < o->info.size)
        return true;
    wf_hash_final(&o->hash, hash);
    o->hash.ctx = NULL;
    if (memcmp(hash, o->info.hash, sizeof hash) == 0)
        return true;
    wf_log(WF_LOG_ERROR, "the snapshot is damaged on disk; taking a new snapshot", "path", o->path,
           NULL);
    ship_stop(p);
    make_another(n);
    return false;
}

static int send_chunk(struct wf_node *n, struct peer_images *p, uint8_t *buf)
{
    struct image_out *o = p->out;
    struct wf_msg m = {.kind = WF_MSG_IMAGE_CHUNK};
    size_t len =
        o->info.size - o->sent < WF_IMAGE_CHUNK ? (size_t)(o->info.size - o->sent) : WF_IMAGE_CHUNK;
    const struct wf_files *files = n->env->files;
    int rc;

    WF_ASSERT(o->answered && !o->complete && len > 0);
    rc = files->read(files->ctx, o->path, o->sent, buf, len, NULL);

    if (rc != WF_OK) {
        wf_log(WF_LOG_ERROR, "the snapshot cannot be read; taking a new snapshot", "path", o->path,
               NULL);
        ship_stop(p);
        make_another(n);
        return rc;
    }
    if (!as_written(n, p, buf, len))
        return WF_DATA_LOSS;
    m.image.info = o->info;
    m.image.offset = o->sent;
    m.image.data = (struct wf_bytes){buf, len};
    wf_hash_pair(buf, len, NULL, 0, m.image.sum);
    rc = node_send(n, p->out->to, &m);
    if (rc == WF_OK) {
        o->sent += len;
        wf_ratelimit_charge(&n->images->shipped, len);
    }
    return rc;
}

static void pump(struct wf_node *n, struct peer_images *p)
{
    uint8_t *buf;

    if (!p->out || !p->out->answered || p->out->complete ||
        wf_ratelimit_left(&n->images->shipped, n->images->budget) == 0)
        return;
    buf = malloc(WF_IMAGE_CHUNK);
    if (!buf)
        return;
    while (p->out && p->out->sent < p->out->info.size && p->out->sent - p->out->acked < WINDOW &&
           wf_ratelimit_left(&n->images->shipped, n->images->budget) > 0) {
        if (send_chunk(n, p, buf) != WF_OK)
            break;
    }
    free(buf);
}

void ship_ack(struct wf_node *n, uint64_t from, const struct wf_msg_image *m)
{
    struct peer_images *p = peer_images(n, from);
    struct image_out *o = p ? p->out : NULL;

    if (!o || memcmp(m->info.hash, o->info.hash, WF_HASH_SIZE) != 0 || m->offset > o->info.size)
        return;
    if (m->complete) {
        if (!o->complete)
            o->moved_ms = node_now_ms(n);
        o->complete = true;
        if (o->install) {
            wf_guard_send_install(n->guard, from, &o->manifest);
        } else {
            memcpy(p->seed, o->info.hash, WF_HASH_SIZE);
            ship_stop(p);
        }
        return;
    }
    if (!o->answered || m->offset > o->acked)
        o->moved_ms = node_now_ms(n);
    if (!o->answered || m->offset < o->acked) // the peer starts, or starts again
        o->sent = m->offset;
    o->answered = true;
    o->complete = false; // the peer may have said before that it has the whole image
    o->acked = m->offset;
    if (o->sent < o->acked)
        o->sent = o->acked;
    pump(n, p);
}

// Returns true if the peer has loaded this image as a seed and its state still differs. The image
// then holds a wrong state, perhaps made by this node before its own state was replaced.
static bool was_no_help(const struct peer_images *p, const struct wf_manifest *m)
{
    struct wf_image_info info;
    wf_unix_ms time;

    return p && wf_manifest_decode(m->data, &time, &info) == WF_OK &&
           memcmp(p->seed, info.hash, WF_HASH_SIZE) == 0;
}

// Handles the request of a fenced node for an image of at least index m->info.index.
void ship_request(struct wf_node *n, uint64_t from, const struct wf_msg_image *m)
{
    const struct wf_manifest *have = wf_guard_manifest(n->guard);

    if (!node_leads(n) || n->fenced || wf_raft_role(node_raft(n), from) < 0)
        return;
    // Ours may be the wrong state. There is no dispute if the peer has none, or one of entries that we lack.
    if (m->fence != 0 && m->fence <= wf_raft_last(node_raft(n)) && !peers_confirm(n, m->fence))
        return;
    if (have->index != 0 && have->index >= m->info.index &&
        !was_no_help(peer_images(n, from), have))
        ship_start(n, from, have, false);
    else
        make_another(n);
}

// The peer has the image and receives the entries behind it. libraft may still wait to send a newer
// snapshot that it asked for meanwhile.
static void follow_up(struct wf_node *n, struct peer_images *p)
{
    struct wf_raft_progress progress;
    uint64_t match;

    if (!wf_raft_progress_of(node_raft(n), p->out->to, &progress)) {
        ship_stop(p);
    } else if (taken_in(n, p, &match)) {
        if (progress.snapshotting && wf_raft_term_of(node_raft(n), match) != 0)
            wf_raft_probe(node_raft(n), p->out->to);
        if (match > wf_raft_snapshot_index(node_raft(n)))
            ship_stop(p);
    }
}

void ship_tick(struct wf_node *n)
{
    uint64_t now = node_now_ms(n), passed = now - n->images->budget_ms;
    struct peer_images *p;

    wf_ratelimit_reset(&n->images->shipped);
    n->images->budget_ms = now;
    n->images->budget = (passed > 1000 ? 1000 : passed) * RATE_BYTES_PER_MS;
    for (unsigned i = 0; (p = peer_images_at(n, i)); i++) {
        if (!p->out)
            continue;
        if (!node_leads(n) || given_up(n, p)) {
            ship_stop(p);
        } else if (p->out->complete) {
            follow_up(n, p);
        } else if (now - p->out->moved_ms > RESEND_MS(n) &&
                   now - p->out->offered_ms > RESEND_MS(n)) {
            p->out->sent = p->out->acked;
            offer(n, p); // asks again how much the peer has; the answer starts the chunks
        } else {
            pump(n, p);
        }
    }
}
