// SPDX-License-Identifier: Apache-2.0
// Proposals: queues them, packs them into entries once in each turn, and answers them when their
// entry is applied.
#include "cluster/replication/node/propose.h"

#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "cluster/replication/log/batch.h"
#include "cluster/replication/node/cluster_clock.h"
#include "cluster/replication/node/node_internal.h"

// A log entry that this leader has proposed and that is not yet committed.
struct entry {
    struct raft_apply req;
    struct wf_node *node;
    LIST_ENTRY(entry) others;
    uint64_t index;
    wf_mono_ns since;
    struct proposal_queue proposals; // empty once they were given up
};

void propose_begin(struct wf_node *n, uint64_t first, uint64_t origin)
{
    n->proposals->seq = first;
    n->proposals->origin = origin;
}

unsigned propose_waiting(const struct wf_node *n)
{
    return n->proposals->waiting.n + n->proposals->n_forwarded;
}

void propose_check(const struct wf_node *n)
{
    const struct proposals *p = n->proposals;

    WF_ASSERT(p->n_entries <= WF_ENTRIES_IN_FLIGHT);
    WF_ASSERT((p->n_entries == 0) == LIST_EMPTY(&p->entries));
    WF_ASSERT((p->waiting.n == 0) == (p->waiting.head == NULL));
}

struct proposal *proposal_new(struct wf_bytes command)
{
    struct proposal *p = malloc(sizeof *p + command.len);

    if (!p)
        return NULL;
    memset(p, 0, sizeof *p);
    p->len = command.len;
    if (command.len > 0)
        memcpy(p->data, command.data, command.len);
    return p;
}

void proposal_push(struct proposal_queue *q, struct proposal *p)
{
    WF_ASSERT((q->n == 0) == (q->tail == NULL) && (!q->tail || !q->tail->next));
    p->next = NULL;
    if (q->tail)
        q->tail->next = p;
    else
        q->head = p;
    q->tail = p;
    q->n++;
}

struct proposal *proposal_pop(struct proposal_queue *q)
{
    struct proposal *p = q->head;

    if (!p)
        return NULL;
    q->head = p->next;
    WF_ASSERT(q->n > 0 && (q->n == 1) == (q->head == NULL));
    if (!q->head)
        q->tail = NULL;
    q->n--;
    p->next = NULL;
    return p;
}

// Puts the queue b in front of the queue a.
static void queue_prepend(struct proposal_queue *a, struct proposal_queue *b)
{
    if (b->n == 0)
        return;
    b->tail->next = a->head;
    if (!a->tail)
        a->tail = b->tail;
    a->head = b->head;
    a->n += b->n;
    *b = (struct proposal_queue){0};
}

void proposal_finish(struct wf_node *n, struct proposal *p, enum wf_code code,
                     enum wf_reason reason)
{
    WF_ASSERT((code == WF_OK) == (reason == WF_WHY_NONE)); // each refusal has a reason
    WF_ASSERT(p->code == WF_OK && !p->reason);             // finished only once
    p->code = code;
    p->reason = reason;
    proposal_push(&n->proposals->finished, p);
    node_wake(n);
}

// --- taking them in ----------------------------------------------------------------------------

void propose_accept(struct wf_node *n, struct proposal *p)
{
    WF_ASSERT((p->cb != NULL) != (p->peer != 0)); // either a local caller or a peer gets the answer
    if (n->stopping || n->dead) {
        proposal_finish(n, p, WF_UNAVAILABLE, WF_WHY_STOPPING);
    } else if (p->len > WF_LONG_COMMAND_MAX) {
        proposal_finish(n, p, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG);
    } else if (n->fenced) {
        proposal_finish(n, p, WF_UNAVAILABLE, WF_WHY_FENCED);
    } else if (n->refusing && !p->own && node_leads(n)) {
        wf_metric_add(n->metrics.disk_low, 1);
        proposal_finish(n, p, WF_RESOURCE_EXHAUSTED, WF_WHY_DISK_LOW);
    } else if (propose_waiting(n) >= WF_PROPOSALS_MAX) {
        wf_metric_add(n->metrics.limit, 1);
        proposal_finish(n, p, WF_RESOURCE_EXHAUSTED, WF_WHY_QUEUE_FULL);
    } else {
        p->deadline_ms = node_now_ms(n) + 2 * n->opts.election_timeout_ms;
        proposal_push(&n->proposals->waiting, p);
        node_wake(n);
    }
}

static int propose(struct wf_node *n, struct wf_bytes command, size_t max, bool own,
                   wf_propose_cb cb, void *ctx)
{
    bool fits = command.len <= max;
    struct proposal *p = proposal_new(fits ? command : (struct wf_bytes){NULL, 0});

    if (!p)
        return WF_RESOURCE_EXHAUSTED;
    if (!fits)
        p->len = SIZE_MAX; // so that it is refused
    p->own = own;
    p->cb = cb;
    p->ctx = ctx;
    propose_accept(n, p);
    return WF_OK;
}

int wf_node_propose(struct wf_node *n, struct wf_bytes command, wf_propose_cb cb, void *ctx)
{
    return propose(n, command, WF_COMMAND_MAX, false, cb, ctx);
}

int wf_node_propose_long(struct wf_node *n, struct wf_bytes command, wf_propose_cb cb, void *ctx)
{
    return propose(n, command, WF_LONG_COMMAND_MAX, false, cb, ctx);
}

int wf_node_propose_own(struct wf_node *n, struct wf_bytes command, wf_propose_cb cb, void *ctx)
{
    return propose(n, command, WF_COMMAND_MAX, true, cb, ctx);
}

// --- entries -----------------------------------------------------------------------------------

static void entry_unlink(struct wf_node *n, struct entry *e)
{
    WF_ASSERT(n->proposals->n_entries > 0);
    LIST_REMOVE(e, others);
    n->proposals->n_entries--;
}

void proposal_finish_with(struct wf_node *n, struct proposal *p, uint64_t index,
                          struct wf_bytes result)
{
    p->index = index;
    if (result.len > 0 && !(p->result = malloc(result.len))) {
        // The command is committed, but there is no memory for its result.
        proposal_finish(n, p, WF_UNAVAILABLE, WF_WHY_UNKNOWN_OUTCOME);
        return;
    }
    if (result.len > 0)
        memcpy(p->result, result.data, result.len);
    p->result_len = result.len;
    proposal_finish(n, p, WF_OK, WF_WHY_NONE);
}

// B19: this runs inside libraft and may only take notes.
static void on_entry(struct raft_apply *req, int status, void *result)
{
    struct entry *e = req->data;
    struct wf_node *n = e->node;
    struct proposal *p;
    unsigned i = 0;

    (void)result;
    if (status == 0)
        wf_metric_observe(n->metrics.commit_seconds,
                          (double)(n->env->mono_ns(n->env->ctx) - e->since) / 1e9);
    wf_metric_add(status == 0 ? n->metrics.committed : n->metrics.failed, e->proposals.n);
    entry_unlink(n, e);
    if (status == 0 && n->result_index == 0)
        status = RAFT_LEADERSHIPLOST; // the state is being replaced: no results
    WF_ASSERT(status != 0 || (n->result_index == e->index &&
                              (e->proposals.n == 0 || n->n_results == e->proposals.n)));
    while ((p = proposal_pop(&e->proposals))) {
        if (status == 0)
            proposal_finish_with(n, p, e->index, n->results[i++]);
        else
            proposal_finish(n, p, WF_UNAVAILABLE, WF_WHY_UNKNOWN_OUTCOME);
    }
    free(e);
}

// Moves as many proposals from the queue as fit into one entry. Returns the size of the entry.
static size_t take_batch(struct wf_node *n, struct proposal_queue *out)
{
    size_t size = WF_BATCH_HEADER;

    while (n->proposals->waiting.head && out->n < WF_ENTRY_COMMANDS_MAX) {
        size_t more = WF_BATCH_PER_COMMAND + n->proposals->waiting.head->len;

        if (out->n > 0 && size + more > WF_ENTRY_MAX)
            break;
        size += more;
        proposal_push(out, proposal_pop(&n->proposals->waiting));
    }
    return size;
}

static void pack(struct wf_node *n, struct entry *e, struct raft_buffer *buf)
{
    uint64_t term = wf_raft_term(node_raft(n));
    uint8_t *p = buf->base;

    if (n->proposals->stamped_term !=
        term) // our first entry of this term follows an entry of another leader
        n->proposals->stamped = clock_last(n);
    n->proposals->stamped_term = term;
    n->proposals->stamped = clock_stamp(n, n->proposals->stamped);
    wf_batch_put_header(p, e->index, n->proposals->stamped, e->proposals.n);
    p += WF_BATCH_HEADER;
    for (struct proposal *c = e->proposals.head; c; c = c->next)
        p = wf_batch_put_command(p, c->peer != 0 ? c->peer : n->opts.id,
                                 (struct wf_bytes){c->data, c->len});
    WF_ASSERT(p == (uint8_t *)buf->base + buf->len);
}

// Returns false if libraft did not take the entry. Its proposals then wait again.
static bool submit(struct wf_node *n, struct entry *e, size_t size)
{
    struct raft_buffer buf = {malloc(size), size};
    int rv;

    e->node = n;
    e->since = n->env->mono_ns(n->env->ctx);
    e->req.data = e;
    e->index = wf_raft_last(node_raft(n)) + 1;
    if (buf.base) {
        pack(n, e, &buf);
        LIST_INSERT_HEAD(&n->proposals->entries, e, others);
        n->proposals->n_entries++;
        rv = wf_guard_apply(n->guard, &e->req, &buf, on_entry);
        if (rv == 0)
            return true;
        entry_unlink(n, e);
        raft_free(buf.base);
    }
    queue_prepend(&n->proposals->waiting, &e->proposals);
    free(e);
    return false;
}

static void flush_leader(struct wf_node *n)
{
    while (n->proposals->waiting.n > 0 && n->proposals->n_entries < WF_ENTRIES_IN_FLIGHT &&
           node_leads(n) && !node_holds_back(n) && !propose_stalled(n)) {
        struct entry *e = calloc(1, sizeof *e);
        size_t size;

        if (!e)
            return;
        size = take_batch(n, &e->proposals);
        if (!submit(n, e, size))
            return;
    }
}

void propose_nothing(struct wf_node *n)
{
    struct entry *e;

    if (!node_leads(n) || node_holds_back(n) || n->proposals->n_entries >= WF_ENTRIES_IN_FLIGHT)
        return;
    e = calloc(1, sizeof *e);
    if (e)
        (void)submit(n, e, WF_BATCH_HEADER);
}

void propose_flush(struct wf_node *n)
{
    uint64_t leader = node_leader(n);

    if (node_leads(n)) {
        flush_leader(n);
    } else if (leader != 0) {
        // Send each proposal once: a proposal that cannot be sent goes back to the end of the
        // queue.
        for (unsigned left = n->proposals->waiting.n; left > 0; left--)
            forward_send(n, proposal_pop(&n->proposals->waiting), leader);
    }
}

bool propose_stalled(const struct wf_node *n)
{
    const struct proposals *p = n->proposals;

    return p->committed_ms != 0 && wf_raft_commit(node_raft(n)) == p->commit &&
           node_now_ms(n) - p->committed_ms >= WF_COMMIT_STALL_MS;
}

// A follower whose disk hangs still answers heartbeats, so a leader may keep its majority and commit nothing.
static bool give_up_if_stalled(struct wf_node *n)
{
    struct proposals *all = n->proposals;
    uint64_t commit = wf_raft_commit(node_raft(n));
    struct proposal *p;

    if (commit != all->commit || commit >= wf_raft_last(node_raft(n)) || all->committed_ms == 0)
        all->committed_ms = node_now_ms(n);
    all->commit = commit;
    if (!propose_stalled(n))
        return false;
    for (struct entry *e = LIST_FIRST(&all->entries); e; e = LIST_NEXT(e, others))
        while ((p = proposal_pop(&e->proposals)))
            proposal_finish(n, p, WF_UNAVAILABLE, WF_WHY_UNKNOWN_OUTCOME);
    return true;
}

void propose_expire(struct wf_node *n)
{
    uint64_t now = node_now_ms(n);
    bool leads = !give_up_if_stalled(n) && node_leads(n);

    // With a busy leader the length limits the queue. Without a leader the client must get an
    // error.
    while (n->proposals->waiting.head && n->proposals->waiting.head->deadline_ms <= now &&
           (!leads || node_holds_back(n)))
        proposal_finish(n, proposal_pop(&n->proposals->waiting), WF_UNAVAILABLE, WF_WHY_NO_LEADER);
}

static void on_due_done(void *ctx, const struct wf_err *err, uint64_t index, struct wf_bytes result)
{
    struct wf_node *n = ctx;

    (void)err; // after an error the command is still due, and is proposed again
    (void)index;
    (void)result;
    n->proposals->due_pending = false;
}

void propose_due(struct wf_node *n)
{
    struct wf_bytes command;

    if (n->proposals->due_pending || !wf_guard_established(n->guard) || n->fenced)
        return;
    if (n->proposals->n_entries == 0 && clock_goes_back(n))
        propose_nothing(n); // until an entry has the earlier time, nothing falls due
    if (n->fsm.all_know)
        n->fsm.all_know(n->fsm.ctx, peers_all_know(n));
    if (n->fsm.next_due(n->fsm.ctx) > clock_now(n))
        return;
    command = n->fsm.tick_command(n->fsm.ctx);
    if (command.len == 0)
        return;
    // Also while disks are short: a tick may page somebody (decision 0077).
    n->proposals->due_pending = wf_node_propose_own(n, command, on_due_done, n) == WF_OK;
}

// --- answering ---------------------------------------------------------------------------------

static const char *text_of(enum wf_reason reason)
{
    if (reason == WF_WHY_NO_LEADER)
        return "no leader is known: nothing was written; try again";
    if (reason == WF_WHY_UNKNOWN_OUTCOME)
        return "the response was lost after a leader change, a broken connection or a lack of "
               "memory: the command may or may not have been written; repeat it with the same "
               "request id";
    if (reason == WF_WHY_QUEUE_FULL)
        return "too many commands are waiting on this server: nothing was written; try again later";
    if (reason == WF_WHY_DISK_LOW)
        return "too few voters have free disk space: nothing was written; free up space (cluster "
               "status names the servers), and writes resume automatically";
    if (reason == WF_WHY_NOT_TAKEN)
        return "the leader does not accept this command from another server: nothing was written; "
               "where servers run different versions, upgrade the older ones first";
    if (reason == WF_WHY_TOO_LONG)
        return "the command is too long";
    if (reason == WF_WHY_FENCED)
        return "this server is fenced: nothing was written; try another server";
    return "this server is stopping: nothing was written; try another server";
}

void propose_deliver(struct wf_node *n)
{
    struct proposal *p;

    while ((p = proposal_pop(&n->proposals->finished))) {
        if (p->peer != 0) {
            forward_answer(n, p);
        } else if (p->code == WF_OK) {
            p->cb(p->ctx, NULL, p->index, (struct wf_bytes){p->result, p->result_len});
        } else {
            struct wf_err err;

            wf_fail_reason(&err, p->code, p->reason, "%s", text_of(p->reason));
            p->cb(p->ctx, &err, 0, (struct wf_bytes){NULL, 0});
        }
        free(p->result);
        free(p);
    }
}

void propose_fail_waiting(struct wf_node *n, enum wf_reason reason)
{
    struct proposal *p;

    while ((p = proposal_pop(&n->proposals->waiting)))
        proposal_finish(n, p, WF_UNAVAILABLE, reason);
}
