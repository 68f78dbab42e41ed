// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/node/apply.h"

#include <string.h>
#include <sys/param.h>

#include "base/assert.h"
#include "cluster/replication/log/batch.h"
#include "cluster/replication/node/cluster_clock.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/propose.h"
#include "cluster/replication/node/snapshot/images.h"

uint64_t apply_index(const struct wf_node *n)
{
    return n->fsm.applied(n->fsm.ctx);
}

const struct mark *apply_mark(const struct wf_node *n, uint64_t index)
{
    const struct mark *recent = &n->applied->recent[index % RECENT];
    const struct mark *mark = &n->applied->marks[index / WF_DIGEST_EVERY % MARKS];

    if (index == 0)
        return NULL;
    if (recent->index == index)
        return recent;
    return mark->index == index ? mark : NULL;
}

static void note_mark(struct wf_node *n, uint64_t index)
{
    struct mark *m = &n->applied->recent[index % RECENT];

    WF_ASSERT(m->index < index); // the marks of a replaced state were cleared
    m->index = index;
    n->fsm.digest(n->fsm.ctx, m->digest);
    if (index % WF_DIGEST_EVERY == 0)
        n->applied->marks[index / WF_DIGEST_EVERY % MARKS] = *m;
}

void apply_begin_marks(struct wf_node *n)
{
    memset(n->applied->marks, 0, sizeof n->applied->marks);
    memset(n->applied->recent, 0, sizeof n->applied->recent);
    if (apply_index(n) != 0)
        note_mark(n, apply_index(n)); // others compare this digest before we apply another entry
}

static int apply_batch(struct wf_node *n, const struct wf_batch *batch)
{
    struct wf_err err = {0};

    WF_ASSERT(!take_busy(n) || take_replays(n)); // no pool thread is writing the state
    if (n->fsm.apply(n->fsm.ctx, batch, n->results, &err) != WF_OK) {
        node_fatal(n, &err);
        return RAFT_IOERR;
    }
    WF_ASSERT(apply_index(n) == batch->index);
    note_mark(n, batch->index);
    return 0;
}

bool wf_node_keep_alive(struct wf_node *n)
{
    uint64_t now = node_now_ms(n);

    if (now - n->applied->alive_ms < n->opts.heartbeat_timeout_ms)
        return false;
    // The leader answers nothing while it applies this entry, and may be slower than we are.
    if (n->applied->alive_index == wf_raft_applied(node_raft(n)))
        forward_wait_longer(n, 3 * (now - n->applied->alive_ms));
    n->applied->alive_index = wf_raft_applied(node_raft(n));
    n->applied->alive_ms = now;
    wf_guard_keep_alive(n->guard);
    if (n->net->push)
        n->net->push(n->net->ctx);
    return true;
}

// libraft does not hand out barriers and membership changes. The state machine gets them as empty
// batches, so that its index equals the log's.
static int fill_to(struct wf_node *n, uint64_t index)
{
    uint64_t applied;

    // The batches have no time. Nodes differ in whether they fill them in before or after they have
    // seen the next entry with a time, and the effect on the state must not differ.
    while ((applied = apply_index(n)) < index) {
        struct wf_batch empty = {.index = applied + 1,
                                 .term = wf_raft_term_of(node_raft(n), applied + 1)};

        if (apply_batch(n, &empty) != 0)
            return RAFT_IOERR;
    }
    return 0;
}

void apply_catch_up(struct wf_node *n)
{
    if (!n->dead && !take_busy(n))
        (void)fill_to(n, wf_raft_applied(node_raft(n)));
}

static int misplaced(struct wf_node *n, uint64_t index)
{
    struct wf_err err;

    wf_fail(&err, WF_DATA_LOSS,
            "the raft log is inconsistent at index %llu: its entry belongs to another index; this "
            "node must be replaced by one with a new id",
            (unsigned long long)index);
    node_fatal(n, &err);
    return RAFT_CORRUPT;
}

// The state is being replaced and does not take this entry. Only its time is recorded, because this
// node may lead.
static void pass_over(struct wf_node *n, struct wf_bytes bytes)
{
    struct wf_batch batch = {0};

    if (wf_batch_decode(bytes, n->commands, n->via, &batch) == WF_OK)
        clock_handed_out(n, batch.time);
}

// What is in the log once is there at each start: a single entry that cannot be read would end this
// node for good, and who has the key of one member can send it to all others.
bool apply_could(struct wf_node *n, const struct wf_msg_append *a)
{
    struct wf_batch batch;

    for (uint32_t i = 0; i < a->n; i++)
        if (a->entries[i].type == WF_RECORD_COMMAND &&
            (wf_batch_decode(a->entries[i].data, n->commands, n->via, &batch) != WF_OK ||
             batch.index != a->prev_index + 1 + i))
            return false;
    return true;
}

static int apply_entry(struct wf_node *n, uint64_t index, struct wf_bytes bytes)
{
    struct wf_batch batch = {0};

    // B4: finds an entry that a failed write has misplaced, before it is applied.
    if (wf_batch_decode(bytes, n->commands, n->via, &batch) != WF_OK || batch.index != index)
        return misplaced(n, index);
    n->time = batch.time;
    if (!take_replays(n))
        clock_handed_out(n, batch.time);
    if (index <= apply_index(n))
        return 0; // already applied before a restart
    if (fill_to(n, index - 1) != 0)
        return RAFT_IOERR;
    batch.term = wf_raft_term_of(node_raft(n), index);
    if (apply_batch(n, &batch) != 0)
        return RAFT_IOERR;
    n->n_results = batch.n;
    n->result_index = index;
    return 0;
}

// Returns true if libraft hands out another command right after this one.
static bool more_follow(const struct wf_node *n, uint64_t index)
{
    struct raft *r = node_raft(n);
    struct wf_record record;

    while (++index <= wf_raft_commit(r) && wf_raft_entry(r, index, &record))
        if (record.type == WF_RECORD_COMMAND)
            return true;
    return false;
}

static int fsm_apply(struct raft_fsm *f, const struct raft_buffer *buf, void **result)
{
    struct wf_node *n = f->data;
    // libraft raises last_applied only after this function returns.
    uint64_t index = wf_raft_applied(node_raft(n)) + 1;
    struct wf_record record = {.data = {buf->base, buf->len}};

    *result = NULL;
    if (n->dead)
        return RAFT_SHUTDOWN;
    n->log_bytes += buf->len;
    n->n_results = 0;
    // After a start most entries are only on disk. Of those that the state does not take, only the
    // last one's time is needed.
    if (!buf->base) {
        if ((take_busy(n) || index <= apply_index(n)) && more_follow(n, index))
            return 0;
        node_busy(n);
        if (!wf_guard_entry(n->guard, index, &record))
            return RAFT_IOERR;
    }
    if (take_busy(n)) {
        n->result_index = 0;
        pass_over(n, record.data);
        return 0; // the entry stays in the log, which is replayed after the seed
    }
    return apply_entry(n, index, record.data);
}

// libraft calls this at the start and when a snapshot is installed. In the second case the image is
// already loaded.
static int fsm_restore(struct raft_fsm *f, struct raft_buffer *buf)
{
    struct wf_node *n = f->data;
    struct wf_image_info info;
    struct wf_err err;

    if (wf_manifest_decode((struct wf_bytes){buf->base, buf->len}, &n->time, &info) != WF_OK) {
        wf_fail(&err, WF_DATA_LOSS, "the stored snapshot manifest cannot be read");
        node_fatal(n, &err);
        return RAFT_CORRUPT;
    }
    clock_handed_out(n, n->time);
    if (apply_index(n) < info.index && !take_at_start(n, &info))
        return RAFT_CORRUPT; // B26: libraft has already dropped its log
    raft_free(buf->base);
    n->log_bytes = 0;
    receive_collect_soon(n);
    return 0;
}

bool apply_replay(struct wf_node *n, size_t max_bytes)
{
    struct raft *r = node_raft(n);
    struct wf_record record;
    size_t bytes = 0;

    for (uint64_t i = apply_index(n) + 1; i <= wf_raft_applied(r) && !n->dead; i++) {
        if (bytes > max_bytes)
            return true;
        if (!wf_guard_entry(n->guard, i, &record)) {
            misplaced(n, i); // unless the node has ended already, because it cannot be read
            return false;
        }
        bytes += record.data.len;
        if (record.type == WF_RECORD_COMMAND)
            (void)apply_entry(n, i, record.data);
    }
    if (!n->dead)
        (void)fill_to(n, wf_raft_applied(r));
    return false;
}

struct wf_entry_id wf_node_committed(const struct wf_node *n)
{
    uint64_t index = MIN(apply_index(n), wf_raft_applied(node_raft(n)));

    return (struct wf_entry_id){index, wf_raft_term_of(node_raft(n), index)};
}

// libraft hands the entries out once more when it has a leader, as after any start (decision 0151).
void apply_again(struct wf_node *n)
{
    const struct wf_entry_id to = n->opts.committed;
    struct wf_record record;

    if (to.index <= apply_index(n) || to.term == 0 || take_busy(n) ||
        wf_raft_term_of(node_raft(n), to.index) != to.term)
        return;
    for (uint64_t i = apply_index(n) + 1; i <= to.index && !n->dead; i++) {
        struct wf_batch batch = {.index = i};

        if (!wf_guard_entry(n->guard, i, &record) ||
            (record.type == WF_RECORD_COMMAND &&
             wf_batch_decode(record.data, n->commands, n->via, &batch) != WF_OK) ||
            batch.index != i) {
            misplaced(n, i);
            return;
        }
        batch.term = wf_raft_term_of(node_raft(n), i);
        (void)apply_batch(n, &batch);
    }
}

void apply_init(struct wf_node *n)
{
    n->applied->fsm = (struct raft_fsm){.version = 3,
                                        .data = n,
                                        .apply = fsm_apply,
                                        .snapshot = image_fsm_snapshot,
                                        .restore = fsm_restore,
                                        .snapshot_finalize = image_fsm_finalize,
                                        .snapshot_async = image_fsm_async};
}
