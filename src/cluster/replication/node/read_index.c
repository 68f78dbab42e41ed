// SPDX-License-Identifier: Apache-2.0
// Linearizable reads without a disk write (Raft dissertation, 6.4). The leader notes its commit
// index and asks the voters whether its term is still the current one. All reads of a turn share
// one round of questions. Rounds may overlap; an answer to one round also confirms all earlier
// ones.
#include "cluster/replication/node/read_index.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "cluster/replication/node/node_internal.h"

struct read {
    struct read *next;
    wf_read_cb cb;
    void *ctx;
    uint64_t peer, seq; // the peer that asks, and its number for the question; 0: none
    uint64_t deadline_ms;
    uint64_t round; // leader: round; follower: number of the question to the leader; 0: none yet
    uint64_t index; // the read index, once known
    enum wf_code code;
    enum wf_reason reason;
};

static void push(struct read_queue *q, struct read *r)
{
    WF_ASSERT((q->n == 0) == (q->tail == NULL));
    r->next = NULL;
    if (q->tail)
        q->tail->next = r;
    else
        q->head = r;
    q->tail = r;
    q->n++;
}

static struct read *pop(struct read_queue *q)
{
    struct read *r = q->head;

    if (!r)
        return NULL;
    q->head = r->next;
    if (!q->head)
        q->tail = NULL;
    q->n--;
    return r;
}

static void finish(struct wf_node *n, struct read *r, enum wf_code code, enum wf_reason reason)
{
    WF_ASSERT((code == WF_OK) == (reason == WF_WHY_NONE)); // each refusal has a reason
    WF_ASSERT(code != WF_OK || r->index > 0);
    r->code = code;
    r->reason = reason;
    wf_metric_add(code == WF_OK                   ? n->metrics.reads
                  : code == WF_RESOURCE_EXHAUSTED ? n->metrics.limit
                                                  : n->metrics.failed,
                  1);
    push(&n->reads->done, r);
    node_wake(n);
}

void read_begin(struct wf_node *n, uint64_t first)
{
    n->reads->round = first;
}

unsigned read_waiting(const struct wf_node *n)
{
    return n->reads->fresh.n + n->reads->asked.n + n->reads->known.n;
}

static void accept(struct wf_node *n, struct read *r)
{
    r->deadline_ms = node_now_ms(n) + 2 * n->opts.election_timeout_ms;
    if (n->stopping || n->dead)
        finish(n, r, WF_UNAVAILABLE, WF_WHY_STOPPING);
    else if (n->fenced)
        finish(n, r, WF_UNAVAILABLE, WF_WHY_FENCED);
    else if (read_waiting(n) >= WF_READS_MAX)
        finish(n, r, WF_RESOURCE_EXHAUSTED, WF_WHY_QUEUE_FULL);
    else
        push(&n->reads->fresh, r);
    node_wake(n);
}

int wf_node_read(struct wf_node *n, wf_read_cb cb, void *ctx)
{
    struct read *r = calloc(1, sizeof *r);

    if (!r)
        return WF_RESOURCE_EXHAUSTED;
    r->cb = cb;
    r->ctx = ctx;
    accept(n, r);
    return WF_OK;
}

// --- the leader's rounds -----------------------------------------------------------------------

static bool round_confirmed(const struct wf_node *n, uint64_t round)
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));
    uint64_t term = wf_raft_term(node_raft(n));
    unsigned voters = 0, yes = 0;

    for (unsigned i = 0; i < c->n; i++) {
        if (c->servers[i].role != RAFT_VOTER)
            continue;
        voters++;
        if (c->servers[i].id == n->opts.id) {
            yes++;
            continue;
        }
        const struct peer_round *p = peer_round(n, c->servers[i].id);

        yes += p && p->term == term && p->round >= round;
    }
    return yes > voters / 2;
}

static void ask_voters(struct wf_node *n)
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));
    struct wf_msg m = {.kind = WF_MSG_CONFIRM,
                       .confirm = {wf_raft_term(node_raft(n)), n->reads->round}};

    n->reads->sent_ms = node_now_ms(n);
    for (unsigned i = 0; i < c->n; i++) {
        if (c->servers[i].role == RAFT_VOTER && c->servers[i].id != n->opts.id)
            (void)node_send(n, c->servers[i].id, &m);
    }
}

static void know(struct wf_node *n, struct read *r)
{
    if (r->peer != 0)
        finish(n, r, WF_OK, WF_WHY_NONE); // the follower itself waits until the index is applied
    else
        push(&n->reads->known, r);
}

static void settle_rounds(struct wf_node *n)
{
    while (n->reads->asked.head && round_confirmed(n, n->reads->asked.head->round))
        know(n, pop(&n->reads->asked));
}

static void start_round(struct wf_node *n)
{
    struct read *r;
    uint64_t commit = wf_raft_commit(node_raft(n));

    // Until an entry of its own term is committed, a leader does not know what is committed.
    WF_ASSERT(wf_guard_established(n->guard) && !n->fenced);
    n->reads->round++;
    while ((r = pop(&n->reads->fresh))) {
        r->round = n->reads->round;
        r->index = commit;
        push(&n->reads->asked, r);
    }
    if (!round_confirmed(n, n->reads->round)) // a sole voter needs no answers
        ask_voters(n);
    settle_rounds(n);
}

void read_confirm(struct wf_node *n, uint64_t from, const struct wf_msg_confirm *m)
{
    struct wf_msg answer = {.kind = WF_MSG_CONFIRM_OK, .confirm = *m};

    // Answer only a question of our own term. An answer then cannot confirm a round of a later
    // leadership of the same node, which counts its rounds anew.
    if (m->term == wf_raft_term(node_raft(n)))
        (void)node_send(n, from, &answer);
}

void read_confirmed(struct wf_node *n, uint64_t from, const struct wf_msg_confirm *m)
{
    struct peer_round *p = peer_round(n, from);

    if (!p || !node_leads(n) || m->term != wf_raft_term(node_raft(n)))
        return;
    if (p->term != m->term || p->round < m->seq) {
        p->term = m->term;
        p->round = m->seq;
    }
    settle_rounds(n);
    node_wake(n);
}

// --- a follower's questions --------------------------------------------------------------------

static void ask_leader(struct wf_node *n, uint64_t leader)
{
    struct wf_msg m = {.kind = WF_MSG_READ_INDEX};
    struct read_queue all = n->reads->fresh;
    struct read *r;

    m.read_index.seq = ++n->reads->round;
    if (node_send(n, leader, &m) != WF_OK)
        return; // tried again in a later turn, until the deadline
    n->reads->sent_ms = node_now_ms(n);
    n->reads->fresh = (struct read_queue){0};
    while ((r = pop(&all))) {
        if (r->peer != 0) {
            finish(n, r, WF_UNAVAILABLE, WF_WHY_NO_LEADER);
            continue;
        }
        r->round = m.read_index.seq;
        push(&n->reads->asked, r);
    }
}

void read_asked(struct wf_node *n, uint64_t from, const struct wf_msg_read_index *m)
{
    struct read *r = calloc(1, sizeof *r);

    if (!r)
        return; // as if the message were lost
    r->peer = from;
    r->seq = m->seq;
    if (!node_leads(n))
        finish(n, r, WF_UNAVAILABLE, WF_WHY_NO_LEADER);
    else
        accept(n, r);
}

void read_told(struct wf_node *n, uint64_t from, const struct wf_msg_result *m)
{
    struct read_queue all = n->reads->asked;
    struct read *r;

    if (node_leads(n) || from != node_leader(n))
        return; // not our leader any more: its questions were taken back
    n->reads->asked = (struct read_queue){0};
    while ((r = pop(&all))) {
        if (r->round != m->seq) {
            push(&n->reads->asked, r);
        } else if (m->code == WF_OK) {
            r->index = m->index;
            push(&n->reads->known, r);
        } else {
            r->round = 0;
            push(&n->reads->fresh, r);
        }
    }
    node_wake(n);
}

// --- the turn ----------------------------------------------------------------------------------

void read_turn(struct wf_node *n)
{
    uint64_t applied = apply_index(n), leader = node_leader(n);

    if (n->reads->fresh.n > 0) {
        if (node_leads(n)) {
            if (wf_guard_established(n->guard))
                start_round(n);
        } else if (leader != 0) {
            ask_leader(n, leader);
        }
    }
    while (n->reads->known.head && n->reads->known.head->index <= applied)
        finish(n, pop(&n->reads->known), WF_OK, WF_WHY_NONE);
}

void read_leader_changed(struct wf_node *n)
{
    struct read *r;

    // A read changes nothing, so it is safe to ask the new leader again.
    while ((r = pop(&n->reads->asked))) {
        r->round = 0;
        push(&n->reads->fresh, r);
    }
}

static void expire(struct wf_node *n, struct read_queue *q, enum wf_reason reason)
{
    struct read_queue all = *q;
    uint64_t now = node_now_ms(n);
    struct read *r;

    if (all.n == 0)
        return;
    *q = (struct read_queue){0};
    while ((r = pop(&all))) {
        if (r->deadline_ms <= now)
            finish(n, r, WF_UNAVAILABLE, reason);
        else
            push(q, r);
    }
}

void read_tick(struct wf_node *n)
{
    expire(n, &n->reads->fresh, WF_WHY_NO_LEADER);
    expire(n, &n->reads->asked, WF_WHY_NO_LEADER);
    expire(n, &n->reads->known, WF_WHY_BEHIND);
    // A question or an answer was lost: ask again.
    if (n->reads->asked.n > 0 &&
        node_now_ms(n) - n->reads->sent_ms > n->opts.election_timeout_ms / 2) {
        if (node_leads(n))
            ask_voters(n);
        else
            read_leader_changed(n);
    }
    if (n->reads->fresh.n > 0)
        node_wake(n);
}

static const char *text_of(enum wf_reason reason)
{
    if (reason == WF_WHY_QUEUE_FULL)
        return "too many reads are waiting on this server; try again later";
    if (reason == WF_WHY_FENCED)
        return "this server is fenced and serves no requests; try another server";
    if (reason == WF_WHY_STOPPING)
        return "this server is stopping; try another server";
    if (reason == WF_WHY_BEHIND)
        return "this server is too far behind the others; try another server, or read stale";
    return "no majority answered in time; try again, or read stale";
}

static void answer_peer(struct wf_node *n, const struct read *r)
{
    struct wf_msg m = {.kind = WF_MSG_READ_INDEX_RESULT};

    if (r->code == WF_OK && !n->stopping) // the follower will wait until it has applied this index
        wf_guard_tell_commit(n->guard, r->peer, r->index);
    m.result.seq = r->seq;
    m.result.index = r->index;
    m.result.code = (uint8_t)r->code;
    if (r->reason)
        snprintf(m.result.reason, sizeof m.result.reason, "%s", wf_reason_name(r->reason));
    (void)node_send(n, r->peer, &m);
}

void read_deliver(struct wf_node *n)
{
    struct read *r;

    while ((r = pop(&n->reads->done))) {
        if (r->peer != 0) {
            answer_peer(n, r);
        } else if (r->code == WF_OK) {
            r->cb(r->ctx, NULL, r->index);
        } else {
            struct wf_err err;

            wf_fail_reason(&err, r->code, r->reason, "%s", text_of(r->reason));
            r->cb(r->ctx, &err, 0);
        }
        free(r);
    }
}

void read_fail_all(struct wf_node *n, enum wf_reason reason)
{
    struct read_queue *queues[] = {&n->reads->fresh, &n->reads->asked, &n->reads->known};
    struct read *r;

    for (unsigned i = 0; i < 3; i++) {
        while ((r = pop(queues[i])))
            finish(n, r, WF_UNAVAILABLE, reason);
    }
}
