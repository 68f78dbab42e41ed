// SPDX-License-Identifier: Apache-2.0
// Leadership transfer: proposals pause, the target catches up, and only then is it told to stand
// (B13).
//
// The leader's TIMEOUT_NOW, and the target's request for votes, call an election although there is
// a healthy leader. Whoever has a member's key can send both, and while elections follow each other
// nobody can revoke the key. So a member may call few of them.
#include <string.h>

#include "base/assert.h"
#include "base/telemetry/log.h"
#include "cluster/replication/node/cluster_clock.h"
#include "cluster/replication/node/membership.h"
#include "cluster/replication/node/node_internal.h"

enum {
    CALLS_MAX = 4,    // elections that a member may call one after the other
    CALLS_EVERY = 10, // election timeouts until it may call one more
};

static void finish(struct wf_node *n, const struct wf_err *err)
{
    struct answer *a = n->membership->transfer.answer;

    n->membership->transfer.active = n->membership->transfer.submitted =
        n->membership->transfer.done = false;
    n->membership->transfer.answer = NULL;
    n->changed = true;
    node_answer(n, a, err);
    node_wake(n);
}

static void fail(struct wf_node *n, const char *why)
{
    struct wf_err err;

    wf_fail_reason(&err, WF_UNAVAILABLE, WF_WHY_TRANSFER_FAILED,
                   "leadership was not transferred: %s; this server is still the leader, try again",
                   why);
    finish(n, &err);
}

static bool unfit(const struct wf_node *n, uint64_t id)
{
    int64_t by;

    return peer_disk_low(n, id) || clock_off(n, id, &by);
}

// Returns the voter with the most entries among those that answer and serve; 0 if there is none. A
// voter that is short of disk or has a wrong clock is chosen only if all are.
static uint64_t best_target(const struct wf_node *n)
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));
    uint64_t best = 0, best_match = 0;
    bool best_unfit = false;
    struct wf_raft_progress p;

    for (unsigned i = 0; i < c->n; i++) {
        uint64_t id = c->servers[i].id;
        bool bad = unfit(n, id);

        if (id == n->opts.id || c->servers[i].role != RAFT_VOTER || !peer_answers(n, id) ||
            peer_fenced(n, id) || !wf_raft_progress_of(node_raft(n), id, &p))
            continue;
        if (best == 0 || (best_unfit && !bad) || (best_unfit == bad && p.match > best_match)) {
            best = id;
            best_match = p.match;
            best_unfit = bad;
        }
    }
    return best;
}

bool transfer_to_fit(const struct wf_node *n)
{
    uint64_t best = best_target(n);

    return best != 0 && !unfit(n, best);
}

static int check(struct wf_node *n, const char *name, uint64_t *id, struct wf_err *err)
{
    struct wf_member m;

    if (n->dead || n->stopping)
        return wf_fail(err, WF_UNAVAILABLE, "this server is stopping");
    if (!node_leads(n))
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_NOT_LEADER,
                              "this server is not the leader; ask the leader");
    if (n->membership->transfer.active || wf_raft_transferring(node_raft(n)))
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_TRANSFER_PENDING,
                              "leadership is being transferred already");
    if (NODE_ON(n, M11) &&
        (n->membership->change.kind != CHANGE_NONE || wf_raft_change_pending(node_raft(n))))
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_CHANGE_PENDING,
                              "a membership change is in progress; wait until it is done");
    if (name[0] == '\0') {
        *id = best_target(n);
        if (*id == 0)
            return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_NO_TARGET,
                                  "no other voter is answering");
        return WF_OK;
    }
    if (!membership_find(n, name, &m))
        return wf_fail(err, WF_NOT_FOUND, "no member is named %s", name);
    if (m.role != WF_VOTER)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_NOT_A_VOTER,
                              "%s is not a voter; promote it first", name);
    if (m.id == n->opts.id)
        return wf_fail(err, WF_ALREADY_EXISTS, "%s leads already", name);
    *id = m.id;
    return WF_OK;
}

// B19: this runs inside libraft and may only take notes.
static void on_transferred(struct raft_transfer *req)
{
    struct wf_node *n = req->data;

    n->membership->transfer.done = true;
    node_wake(n);
}

int wf_node_transfer(struct wf_node *n, const char *name, wf_change_cb cb, void *ctx)
{
    struct answer *a = node_answer_new(cb, ctx);
    struct wf_err err = {0};
    uint64_t id = 0;

    if (!a)
        return WF_RESOURCE_EXHAUSTED;
    if (check(n, name, &id, &err) != WF_OK) {
        node_answer(n, a, &err);
        return WF_OK;
    }
    WF_ASSERT(!n->membership->transfer.answer && id != 0 && id != n->opts.id);
    n->membership->transfer.active = true;
    n->membership->transfer.submitted = n->membership->transfer.done = false;
    n->membership->transfer.id = id;
    n->membership->transfer.answer = a;
    n->membership->transfer.deadline_ms = node_now_ms(n) + n->opts.election_timeout_ms;
    transfer_tick(n);
    return WF_OK;
}

void transfer_tick(struct wf_node *n)
{
    struct transfer *t = &n->membership->transfer;
    struct wf_raft_progress p;
    int rv;

    if (!t->active)
        return;
    if (!node_leads(n)) {
        finish(n, NULL); // another node will lead
    } else if (t->done) {
        fail(n, "the target did not win an election in time");
    } else if (t->submitted) {
        return;
    } else if (!NODE_ON(n, B13) || (wf_raft_progress_of(node_raft(n), t->id, &p) &&
                                    p.match == wf_raft_last(node_raft(n)))) {
        t->req.data = n;
        rv = wf_guard_transfer(n->guard, &t->req, t->id, on_transferred);
        if (rv != 0)
            fail(n, raft_strerror(rv));
        else
            t->submitted = true;
    } else if (node_now_ms(n) > t->deadline_ms) {
        fail(n, "the target is behind and did not catch up");
    }
}

static void warn_of_calls(struct wf_node *n, uint64_t from)
{
    uint64_t left_out;

    if (!wf_seldom(&n->membership->calls_said, node_now_ms(n), &left_out))
        return;
    wf_log(WF_LOG_WARN,
           "a member starts elections repeatedly, and this node ignores it for now: somebody else "
           "may have its key, see docs/runbooks/stolen-node-key.md",
           "member", peer_name(n, from), "times_not_logged", wf_log_u(left_out), NULL);
}

// Returns true if the member may call an election in this term. A repeated message calls no other.
static bool may_call(struct wf_node *n, struct peer_calls *p, uint64_t term)
{
    uint64_t now = node_now_ms(n), each = (uint64_t)CALLS_EVERY * n->opts.election_timeout_ms;

    if (p->term == term)
        return true;
    if (p->ms < now)
        p->ms = now;
    if (p->ms - now > (CALLS_MAX - 1) * each)
        return false;
    p->ms += each;
    p->term = term;
    return true;
}

bool transfer_heeds(struct wf_node *n, uint64_t from, const struct wf_msg *m)
{
    struct peer_calls *calls = peer_calls(n, from);
    uint64_t term;

    if (m->kind == WF_MSG_TIMEOUT_NOW) {
        term = m->timeout_now.term;
        if (from != node_leader(n) || term != wf_raft_term(node_raft(n)))
            return false;
    } else if (m->kind == WF_MSG_VOTE && m->vote.disrupt_leader) {
        term = m->vote.term;
        if (from != m->vote.candidate)
            return false;
    } else {
        return true;
    }
    if (calls && may_call(n, calls, term))
        return true;
    warn_of_calls(n, from);
    return false;
}

void transfer_abort(struct wf_node *n)
{
    if (n->membership->transfer.active)
        fail(n, "this server is stopping");
}
