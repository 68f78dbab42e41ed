// SPDX-License-Identifier: Apache-2.0
// Loads a state image into the state machine. The pool checks and copies the image, and the loop
// switches to it, so that a large image does not delay heartbeats. libraft installs a snapshot in
// this way. A fenced node replaces its state in this way and then replays its own log, which is not
// in doubt.
#include "base/assert.h"
#include "base/telemetry/log.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/snapshot/images.h"

// Bytes of log replayed in one turn of the loop: about 500 notes, which take a few milliseconds.
enum { REPLAY_BYTES = 128 * 1024 };

static bool taking(const struct wf_node *n)
{
    return n->images->take.running || n->images->take.replaying;
}

bool take_busy(const struct wf_node *n)
{
    return taking(n) || n->images->take.wanting;
}

bool take_replays(const struct wf_node *n)
{
    return n->images->take.replaying;
}

// The hash comes first: a page of an older image, whose overwriting the disk has lost, passes all
// other checks. It comes again after any error, to tell a damaged image from a state that cannot be
// written.
static void load(struct wf_node *n)
{
    struct image_take *t = &n->images->take;

    wf_fail_reason(&t->err, WF_DATA_LOSS, WF_WHY_IMAGE_DAMAGED, "it is damaged");
    t->rc = wf_image_check(n->env->files, t->path, &t->info, &t->err);
    t->damaged = t->rc != WF_OK;
    if (t->damaged)
        return;
    t->err = (struct wf_err){0};
    t->rc = n->fsm.image_take(n->fsm.ctx, t->path, &t->info, &t->err);
    t->damaged =
        t->rc != WF_OK && (wf_reason_is(t->err.reason, WF_WHY_IMAGE_DAMAGED) ||
                           wf_image_check(n->env->files, t->path, &t->info, NULL) != WF_OK);
}

// Loads an image that the leader has, too. A damaged file goes, so that the leader can send it again.
static void take_run(void *arg)
{
    struct wf_node *n = arg;

    load(n);
    if (n->images->take.damaged)
        (void)n->env->files->remove(n->env->files->ctx, n->images->take.path, NULL);
}

static void finish(struct wf_node *n);
static void take(struct wf_node *n, const struct wf_image_info *info, bool seed);

// The log continues without the state. The state waits for an image from which the log can be
// replayed, and the node serves nothing meanwhile.
static void want(struct wf_node *n)
{
    struct image_take *t = &n->images->take;

    wf_log(WF_LOG_ERROR, "a snapshot is damaged or missing; requesting another", "path", t->path,
           "why", t->err.msg, NULL);
    t->wanting = true;
    node_fence(n, 0, "its snapshot is damaged, and it waits for one from another node");
}

// Switches to the loaded state. Returns false if the node is dead (B26: libraft has dropped its
// log, so only a restart helps).
static bool adopt(struct wf_node *n)
{
    struct image_take *t = &n->images->take;

    if (t->rc == WF_OK)
        t->rc = n->fsm.image_adopt(n->fsm.ctx, t->path, &t->info, &t->err);
    if (t->rc == WF_OK) {
        WF_ASSERT(apply_index(n) == t->info.index);
        apply_begin_marks(n);
        return true;
    }
    wf_wrap(&t->err, t->rc, "snapshot %s", t->path);
    node_fatal(n, &t->err);
    return false;
}

static void do_without(struct wf_node *n)
{
    struct wf_image_info to = n->images->take.to;

    want(n);
    if (!n->images->take.seed)
        wf_guard_installed(n->guard);
    else if (n->images->take.install_waits)
        take(n, &to, false);
}

static void take_done(void *arg)
{
    struct wf_node *n = arg;
    struct image_take *t = &n->images->take;

    WF_ASSERT(t->running && n->jobs_pending > 0);
    t->running = false;
    n->jobs_pending--;
    if (n->stopping) {
        node_finish_stop(n);
        return;
    }
    if (n->dead)
        return;
    if (t->damaged) {
        do_without(n);
        return;
    }
    if (!adopt(n))
        return;
    finish(n);
}

static bool prepare(struct wf_node *n, const struct wf_image_info *info, bool seed)
{
    struct image_take *t = &n->images->take;
    struct wf_err err;

    WF_ASSERT(!t->running);
    *t = (struct image_take){
        .work = {.run = take_run, .done = take_done, .arg = n}, .info = *info, .seed = seed};
    if (wf_image_path(t->path, n->image_dir, info, ".image") == WF_OK)
        return true;
    wf_fail(&err, WF_INVALID_ARGUMENT, "the image directory's path is too long");
    node_fatal(n, &err);
    return false;
}

static void take(struct wf_node *n, const struct wf_image_info *info, bool seed)
{
    struct image_take *t = &n->images->take;

    if (!prepare(n, info, seed))
        return;
    t->running = true;
    n->jobs_pending++;
    n->env->work(n->env->ctx, &t->work);
}

// The state is now that of the image.
static void finish(struct wf_node *n)
{
    struct image_take *t = &n->images->take;
    struct wf_image_info to = t->to;

    if (!t->seed) {
        wf_guard_installed(n->guard);
    } else if (t->install_waits) {
        take(n, &to, false);
    } else {
        t->replaying = true;
        t->time = n->time;
        n->time = 0; // shows later whether the replayed log had any time
    }
    node_wake(n);
}

// --- for libraft -------------------------------------------------------------------------------

bool take_at_start(struct wf_node *n, const struct wf_image_info *info)
{
    struct image_take *t = &n->images->take;

    if (t->wanting)
        return true; // after an install whose image was damaged
    WF_ASSERT(!n->started);
    if (!prepare(n, info, false))
        return false;
    load(n); // a damaged file stays: it may be the only copy, and readable at the next start
    if (t->damaged) {
        want(n);
        return true;
    }
    return adopt(n);
}

void take_install(struct wf_node *n, const struct wf_manifest *m)
{
    struct image_take *t = &n->images->take;
    struct wf_image_info info;
    struct wf_err err;
    wf_unix_ms time;

    if (wf_manifest_decode(m->data, &time, &info) != WF_OK) {
        wf_fail(&err, WF_DATA_LOSS, "the snapshot's manifest cannot be read");
        node_fatal(n, &err);
    } else if (t->running) {
        WF_ASSERT(t->seed && !t->install_waits); // libraft installs one snapshot at a time
        t->install_waits = true;
        t->to = info;
    } else if (take_busy(n) || apply_index(n) < info.index) {
        take(n, &info, false); // the log that was being replayed is gone
    } else {
        wf_guard_installed(n->guard);
    }
}

// --- re-seeding --------------------------------------------------------------------------------

// The log must go on from the image. And the image must have the last revocation: else that key would
// be good again until the log is replayed. One beyond the log is of entries that were forgotten.
static uint64_t lowest_useful(const struct wf_node *n)
{
    uint64_t base = wf_raft_first(node_raft(n)) - 1, revoked = roll_revoked(n);

    return revoked > base && revoked <= wf_raft_applied(node_raft(n)) ? revoked : base;
}

void take_seed(struct wf_node *n, const struct wf_image_info *info)
{
    if (!n->fenced || taking(n) || n->images->job.running || wf_raft_snapshotting(node_raft(n)) ||
        info->index < lowest_useful(n) || info->index > wf_raft_applied(node_raft(n)))
        return;
    take(n, info, true);
}

void take_ask(struct wf_node *n)
{
    struct wf_msg m = {.kind = WF_MSG_IMAGE_REQUEST};
    uint64_t leader = node_leader(n);

    if (taking(n) || leader == 0 || leader == n->opts.id)
        return;
    m.image.info.index = lowest_useful(n);
    m.image.fence = n->fence.index;
    (void)node_send(n, leader, &m);
}

void take_turn(struct wf_node *n)
{
    struct image_take *t = &n->images->take;

    // While a snapshot is being installed, the log is dropped. The snapshot's image is loaded next.
    if (!t->replaying || wf_raft_snapshotting(node_raft(n)))
        return;
    if (apply_replay(n, REPLAY_BYTES)) {
        node_wake(n);
        return;
    }
    t->replaying = false;
    if (n->dead)
        return;
    WF_ASSERT(apply_index(n) == wf_raft_applied(node_raft(n)));
    if (n->time == 0) // the replayed log had only entries without a time
        n->time = t->time;
    node_replaced(n);
    if (!n->dead)
        image_make_now(n); // its own image is damaged, or may hold the state that was wrong
}
