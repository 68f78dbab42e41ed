// SPDX-License-Identifier: Apache-2.0
// The revocations that our log has and our state has not applied. They may be committed since long: this
// node may have died before it heard so, or be making its state anew.
//
// The key of such an entry must not help to elect anybody. Whoever was so elected would have believed it, and
// those who have applied the entry would end him and all who follow him (decision 0130). This costs no quorum:
// a leader would commit the entry at once, and lose that key.
//
// For the same reason a node does not lead once its own key is shut out. A follower that is behind would go on
// believing it.
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/memory.h"
#include "base/telemetry/log.h"
#include "cluster/replication/log/batch.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/peers.h"

static void note(struct revoking *r, const struct revocation *one)
{
    if (r->n == r->room) {
        r->room = 2 * r->room + 4;
        r->all = wf_need(reallocarray(r->all, r->room, sizeof *r->all), "the log's revocations");
    }
    r->all[r->n++] = *one;
}

void revoking_free(struct wf_node *n)
{
    struct revoking *r = &n->peers->revoking;

    free(r->all);
    r->all = NULL;
    r->n = r->room = 0;
}

// Reads each entry once. May wait for the disk.
static void read_log(struct wf_node *n)
{
    const struct wf_revocations *list = n->opts.revocations;
    const struct raft *raft = node_raft(n);
    struct revoking *r = &n->peers->revoking;
    struct wf_record record;
    struct wf_batch batch;

    if (wf_raft_term_of(raft, r->index) != r->term)
        r->index = r->n = 0; // a leader has replaced those entries, or an image
    for (uint64_t i = MAX(r->index, apply_index(n)) + 1; wf_guard_entry(n->guard, i, &record);
         i++) {
        struct revocation one = {.index = i, .term = wf_raft_term_of(raft, i)};

        r->index = one.index;
        r->term = one.term;
        if (record.type != WF_RECORD_COMMAND ||
            wf_batch_decode(record.data, n->commands, n->via, &batch) != WF_OK)
            continue;
        one.of.issued = batch.time;
        for (unsigned k = 0; k < batch.n; k++)
            if (list->revokes(list->ctx, batch.commands[k], &one.of))
                note(r, &one);
    }
}

// Returns true if an entry from before that term revokes the key.
static bool is_revoking(const struct wf_node *n, const struct wf_node_key *key, uint64_t term)
{
    const struct revoking *r = &n->peers->revoking;

    for (size_t i = 0; i < r->n; i++) {
        const struct revocation *one = &r->all[i];

        if (one->index > apply_index(n) && one->term < term &&
            wf_raft_term_of(node_raft(n), one->index) == one->term &&
            (one->of.serial[0]
                 ? strcmp(one->of.serial, key->serial) == 0
                 : strcmp(one->of.name, key->name) == 0 && key->issued <= one->of.issued))
            return true;
    }
    return false;
}

static struct wf_node_key own_key(const struct wf_node *n)
{
    struct wf_node_key own;

    strcpy(own.name, n->opts.name);
    n->opts.revocations->own_key(n->opts.revocations->ctx, &own);
    return own;
}

void revoking_tick(struct wf_node *n)
{
    const struct wf_revocations *list = n->opts.revocations;
    struct revoking *r = &n->peers->revoking;

    if (r->n > 0 && r->all[r->n - 1].index <= apply_index(n))
        revoking_free(n);
    if (!list || !list->own_key || take_busy(n) || wf_raft_state(node_raft(n)) == RAFT_FOLLOWER)
        return;
    struct wf_node_key own = own_key(n);

    r->is_own_applied = list->shut_out_at(list->ctx, &own) != 0;
}

// The others cut a node off before they tell it that its revocation is committed. So it must look itself.
static bool takes_vote(struct wf_node *n, const struct wf_node_key *voter)
{
    struct wf_node_key own = own_key(n);
    const struct wf_node_key *revoked = NULL;
    uint64_t before;

    if (!take_busy(n))
        read_log(n);
    revoking_tick(n);
    if (n->peers->revoking.is_own_applied || is_revoking(n, &own, UINT64_MAX))
        revoked = &own;
    else if (is_revoking(n, voter, UINT64_MAX))
        revoked = voter;
    if (revoked && wf_seldom(&n->peers->revoking.warned, node_now_ms(n), &before))
        wf_log(WF_LOG_WARN,
               "a vote does not count: this node's log has a revocation of that node's key. "
               "Start another voter, or give that node a new certificate (watchfire init --renew)",
               "revoked", revoked->name, NULL);
    return !revoked;
}

bool revoking_heeds(struct wf_node *n, const struct wf_msg *m)
{
    const struct wf_node_key *speaker = n->net->speaker(n->net->ctx);

    if (!n->opts.revocations->revokes)
        return true;
    if (m->kind == WF_MSG_VOTE_RESULT)
        return !m->vote_result.granted || takes_vote(n, speaker);
    if ((m->kind != WF_MSG_APPEND_RESULT && m->kind != WF_MSG_FORWARD) || !node_leads(n))
        return true;
    // A leader without answers steps down. It may need a key to commit its own revocation of it, but not an
    // earlier leader's.
    return !n->peers->revoking.is_own_applied &&
           !is_revoking(n, speaker, wf_raft_term(node_raft(n)));
}
