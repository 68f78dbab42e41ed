// SPDX-License-Identifier: Apache-2.0
// Forwards proposals from a follower to the leader, and the results back.
#include <stdio.h>
#include <string.h>

#include "base/assert.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/propose.h"

static struct proposal **bucket(struct wf_node *n, uint64_t seq)
{
    return &n->proposals->forwarded[seq % FORWARD_BUCKETS];
}

// --- on the follower ---------------------------------------------------------------------------

void forward_send(struct wf_node *n, struct proposal *p, uint64_t leader)
{
    struct wf_msg m = {.kind = WF_MSG_FORWARD};
    int rc;

    if (p->peer != 0) { // a peer forwarded it to us while we led; the peer now knows the new leader
        proposal_finish(n, p, WF_UNAVAILABLE, WF_WHY_NO_LEADER);
        return;
    }
    m.forward.origin = n->proposals->origin;
    m.forward.seq = ++n->proposals->seq;
    m.forward.own = p->own;
    m.forward.command = (struct wf_bytes){p->data, p->len};
    rc = node_send(n, leader, &m);
    if (rc == WF_RESOURCE_EXHAUSTED) {
        proposal_finish(n, p, WF_RESOURCE_EXHAUSTED, WF_WHY_QUEUE_FULL);
    } else if (rc != WF_OK) {
        proposal_push(&n->proposals->waiting, p); // no link yet: try again until the deadline
    } else {
        p->seq = m.forward.seq;
        p->to = leader;
        p->next = *bucket(n, p->seq);
        *bucket(n, p->seq) = p;
        n->proposals->n_forwarded++;
    }
}

void forward_result(struct wf_node *n, uint64_t from, const struct wf_msg_result *m)
{
    struct proposal **at = bucket(n, m->seq), *p;
    // Nothing was written. A fenced leader hands leadership over.
    bool nothing =
        wf_reason_is(m->reason, WF_WHY_NO_LEADER) || wf_reason_is(m->reason, WF_WHY_FENCED);

    while (*at && (*at)->seq != m->seq)
        at = &(*at)->next;
    p = *at;
    if (!p || p->to != from)
        return; // the proposal was already answered or given up
    WF_ASSERT(n->proposals->n_forwarded > 0);
    *at = p->next;
    n->proposals->n_forwarded--;
    if (m->code == WF_OK) {
        proposal_finish_with(n, p, m->index, m->detail);
    } else if (nothing && p->deadline_ms > node_now_ms(n)) {
        proposal_push(&n->proposals->waiting, p); // try again with the next leader
    } else if (m->code == WF_RESOURCE_EXHAUSTED) {
        proposal_finish(n, p, WF_RESOURCE_EXHAUSTED,
                        wf_reason_is(m->reason, WF_WHY_DISK_LOW) ? WF_WHY_DISK_LOW
                                                                 : WF_WHY_QUEUE_FULL);
    } else if (wf_reason_is(m->reason, WF_WHY_NOT_TAKEN)) {
        proposal_finish(n, p, WF_FAILED_PRECONDITION, WF_WHY_NOT_TAKEN);
    } else {
        proposal_finish(n, p, WF_UNAVAILABLE, nothing ? WF_WHY_NO_LEADER : WF_WHY_UNKNOWN_OUTCOME);
    }
}

static void lose(struct wf_node *n, uint64_t leader, uint64_t before_ms)
{
    if (n->proposals->n_forwarded == 0)
        return;
    for (unsigned i = 0; i < FORWARD_BUCKETS; i++) {
        struct proposal **at = &n->proposals->forwarded[i], *p;

        while ((p = *at)) {
            if ((leader != 0 && p->to != leader) || p->deadline_ms > before_ms) {
                at = &p->next;
                continue;
            }
            WF_ASSERT(n->proposals->n_forwarded > 0 && p->peer == 0);
            *at = p->next;
            n->proposals->n_forwarded--;
            proposal_finish(n, p, WF_UNAVAILABLE, WF_WHY_UNKNOWN_OUTCOME);
        }
    }
}

void forward_lost(struct wf_node *n, uint64_t leader)
{
    lose(n, leader, UINT64_MAX);
}

void forward_wait_longer(struct wf_node *n, uint64_t ms)
{
    for (unsigned i = 0; i < FORWARD_BUCKETS; i++)
        for (struct proposal *p = n->proposals->forwarded[i]; p; p = p->next)
            p->deadline_ms += ms;
}

void forward_expire(struct wf_node *n)
{
    uint64_t grace = 4ull * n->opts.election_timeout_ms, now = node_now_ms(n);

    if (now > grace)
        lose(n, 0, now - grace);
}

// --- on the leader -----------------------------------------------------------------------------

bool forward_fresh(struct peer_forwards *p, uint64_t origin, uint64_t seq)
{
    uint64_t back;

    if (origin != p->origin) {
        if (origin == p->past)
            return false; // a late message from an earlier process
        p->past = p->origin;
        p->origin = origin;
        p->top = p->seen = 0;
    }
    if (seq > p->top) {
        uint64_t ahead = seq - p->top;

        p->seen = ahead < 64 ? (p->seen << ahead) | 1 : 1;
        p->top = seq;
        return true;
    }
    back = p->top - seq;
    if (back >= 64 || ((p->seen >> back) & 1u))
        return false;
    p->seen |= 1ull << back;
    return true;
}

void forward_receive(struct wf_node *n, uint64_t from, const struct wf_msg_forward *m)
{
    struct peer_forwards *seen = peer_forwards(n, from);
    struct proposal *p;

    // A forward that arrives twice must be written only once.
    if (!seen || !forward_fresh(seen, m->origin, m->seq))
        return;
    p = proposal_new(m->command);
    if (!p)
        return;
    p->peer = from;
    p->seq = m->seq;
    p->own = m->own;
    if (!node_leads(n) || !peer_in_step(n, from)) // its callers may be known to no other node
        proposal_finish(n, p, WF_UNAVAILABLE, WF_WHY_NO_LEADER);
    else if (!n->fenced && n->fsm.takes && !n->fsm.takes(n->fsm.ctx, m->command))
        proposal_finish(n, p, WF_FAILED_PRECONDITION, WF_WHY_NOT_TAKEN);
    else
        propose_accept(n, p);
}

void forward_answer(struct wf_node *n, const struct proposal *p)
{
    struct wf_msg m = {.kind = WF_MSG_FORWARD_RESULT};

    m.result.seq = p->seq;
    m.result.index = p->index;
    m.result.code = (uint8_t)p->code;
    m.result.detail = (struct wf_bytes){p->result, p->result_len};
    if (p->reason)
        snprintf(m.result.reason, sizeof m.result.reason, "%s", wf_reason_name(p->reason));
    (void)node_send(n, p->peer, &m);
}
