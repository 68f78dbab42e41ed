// SPDX-License-Identifier: Apache-2.0
// Passes libraft's messages to the peers.
#include <stdlib.h>
#include <sys/param.h>

#include "base/assert.h"
#include "cluster/replication/raft/guard_internal.h"

// A commit index waits this long for an entry to take it along. Under load one comes sooner.
enum { TELL_MS = 5 };
// libraft repeats a probe at each heartbeat. Its entries go along at this rate at most: else copies
// would pile up on a narrow line (decision 0139).
enum { PROBE_BYTES_PER_MS = 160 };

// Returns the status of a send for libraft. B16: after a failed append libraft forgets all progress
// of the follower, and a new leader then sends a whole snapshot. The next probe finds a lost append
// anyway. Therefore an append never fails.
static int outcome(const struct wf_guard *g, unsigned short type, int rc)
{
    if (rc == WF_OK || (type == RAFT_IO_APPEND_ENTRIES && ON(g, B16)))
        return 0;
    return RAFT_NOCONNECTION;
}

static size_t record_size(const struct raft_entry *e)
{
    return e->buf.len + 13; // size in the encoding of wire.h
}

// Returns the member's place in the membership; WF_MEMBERS_MAX: none.
static unsigned place_of(const struct wf_guard *g, uint64_t id)
{
    const struct raft_configuration *c = wf_raft_configuration(&g->raft);

    for (unsigned i = 0; i < c->n && i < WF_MEMBERS_MAX; i++)
        if (c->servers[i].id == id)
            return i;
    return WF_MEMBERS_MAX;
}

static void note_told(struct wf_guard *g, uint64_t to, uint64_t commit)
{
    unsigned at = place_of(g, to);

    if (at < WF_MEMBERS_MAX) {
        g->told[at].id = to;
        g->told[at].commit = commit;
    }
}

int guard_send_append(struct wf_guard *g, uint64_t to, const struct wf_msg *m, bool probe)
{
    const struct wf_msg_append *a = &m->append;
    unsigned at = probe && a->n > 0 ? place_of(g, to) : WF_MEMBERS_MAX;
    int rc = g->net->send(g->net->ctx, to, m);
    size_t size = 0;

    if (rc != WF_OK || at == WF_MEMBERS_MAX)
        return rc;
    for (unsigned i = 0; i < a->n; i++)
        size += a->entries[i].data.len;
    g->probes[at] = (struct guard_probe){to, a->term, a->prev_index,
                                         wf_guard_now_ms(g) + size / PROBE_BYTES_PER_MS};
    return WF_OK;
}

static bool probe_is_under_way(struct wf_guard *g, uint64_t to, const struct raft_append_entries *a)
{
    unsigned at = place_of(g, to);
    const struct guard_probe *last = at < WF_MEMBERS_MAX ? &g->probes[at] : NULL;

    return last && last->to == to && last->term == a->term && last->prev == a->prev_log_index &&
           wf_guard_now_ms(g) < last->again_ms;
}

// B18: libraft puts all entries from next_index on into one message. Split it at WF_APPEND_MAX. A
// follower that is being probed gets only a small first part, because it may refuse it.
static int send_append(struct wf_guard *g, uint64_t to, const struct raft_append_entries *asked)
{
    struct raft_append_entries allowed = *asked, *a = &allowed;
    struct wf_raft_progress p = {0};
    struct wf_record *records;
    struct wf_msg m = {.kind = WF_MSG_APPEND};
    unsigned from = 0;
    int rc;

    (void)wf_raft_progress_of(&g->raft, to, &p);
    size_t max = WF_APPEND_MAX / (p.probing ? PROBE_PART : 1);

    if (ON(g, B18) && p.probing && probe_is_under_way(g, to, a))
        a->n_entries = 0;
    if (guard_feeds(g, to, a, &rc))
        return rc;
    records = calloc(a->n_entries + 1, sizeof *records);
    if (!records)
        return WF_RESOURCE_EXHAUSTED;
    m.append = (struct wf_msg_append){a->term,          a->prev_log_index, a->prev_log_term,
                                      a->leader_commit, records,           0};
    do {
        size_t size = 0;
        unsigned n = 0;

        for (; from + n < a->n_entries; n++) {
            const struct raft_entry *e = &a->entries[from + n];

            if (ON(g, B18) && n > 0 && size + record_size(e) > max)
                break;
            size += record_size(e);
            records[n] = (struct wf_record){
                e->term, (enum wf_record_type)e->type, {e->buf.base, e->buf.len}};
        }
        m.append.n = n;
        rc = guard_send_append(g, to, &m, p.probing);
        if (n > 0) {
            m.append.prev_index += n;
            m.append.prev_term = records[n - 1].term;
        }
        from += n;
    } while (rc == WF_OK && from < a->n_entries && !p.probing);
    free(records);
    note_told(g, to, MIN(a->leader_commit, m.append.prev_index));
    return rc;
}

// B17: after each refusal libraft's leader goes back by one entry. Tell it to go back before the
// whole conflicting term, but never below our commit index: the leader may have dropped those
// entries from its log.
static uint64_t rejection_hint(const struct wf_guard *g, uint64_t rejected, uint64_t last)
{
    uint64_t commit = wf_raft_commit(&g->raft), term = wf_raft_term_of(&g->raft, rejected);
    uint64_t i = rejected;

    if (!ON(g, B17) || term == 0)
        return last;
    if (g->applied > commit && g->applied < rejected)
        commit = g->applied;
    while (i > commit && wf_raft_term_of(&g->raft, i) == term)
        i--;
    return i < last ? i : last;
}

static int send_append_result(struct wf_guard *g, uint64_t to,
                              const struct raft_append_entries_result *r)
{
    struct wf_msg m = {.kind = WF_MSG_APPEND_RESULT,
                       .append_result = {r->term, r->rejected, r->last_log_index}};

    if (r->rejected != 0) {
        // During an install libraft names index 0, and the leader would take this disk for one that
        // was set back (peers.c). A refusal acknowledges nothing.
        uint64_t last = g->installing ? wf_raft_last(&g->raft) : r->last_log_index;

        m.append_result.last_index = rejection_hint(g, r->rejected, last);
    } else if (ON(g, B1)) {
        // B1: libraft answers with its last stored index, which may lie in a stale suffix that this
        // leader never sent. Acknowledge only entries that were matched against this leader in this
        // term.
        if (g->match_term != r->term)
            return WF_OK;
        if (m.append_result.last_index > g->match)
            m.append_result.last_index = g->match;
    }
    return g->net->send(g->net->ctx, to, &m);
}

// B14: libraft's refusal of a pre-vote repeats the candidate's own term. A candidate with the best
// log but an older term would never learn the higher term, and nobody would be elected.
static int send_vote_result(struct wf_guard *g, uint64_t to,
                            const struct raft_request_vote_result *r)
{
    uint64_t term = r->term;

    if (ON(g, B14) && r->pre_vote == raft_tribool_true && !r->vote_granted &&
        wf_raft_term(&g->raft) > term)
        term = wf_raft_term(&g->raft);
    return g->net->send(
        g->net->ctx, to,
        &(struct wf_msg){.kind = WF_MSG_VOTE_RESULT,
                         .vote_result = {term, r->vote_granted, (uint8_t)r->pre_vote}});
}

static int send_install(struct wf_guard *g, uint64_t to, const struct raft_install_snapshot *s)
{
    // libraft has its own copy of the manifest. It equals the guard's, from which snapshot_get made
    // it.
    WF_ASSERT(s->last_index == g->manifest.index);
    g->events.on_ship(g->events.ctx, to, &g->manifest);
    return WF_OK;
}

static int send_message(struct wf_guard *g, const struct raft_message *m)
{
    uint64_t to = m->server_id;

    switch (m->type) {
    case RAFT_IO_APPEND_ENTRIES:
        return send_append(g, to, &m->append_entries);
    case RAFT_IO_APPEND_ENTRIES_RESULT:
        return g->unasked ? WF_OK : send_append_result(g, to, &m->append_entries_result);
    case RAFT_IO_REQUEST_VOTE: {
        const struct raft_request_vote *v = &m->request_vote;

        return g->net->send(
            g->net->ctx, to,
            &(struct wf_msg){.kind = WF_MSG_VOTE,
                             .vote = {v->term, v->candidate_id, v->last_log_index, v->last_log_term,
                                      v->disrupt_leader, v->pre_vote}});
    }
    case RAFT_IO_REQUEST_VOTE_RESULT:
        return send_vote_result(g, to, &m->request_vote_result);
    case RAFT_IO_INSTALL_SNAPSHOT:
        return send_install(g, to, &m->install_snapshot);
    case RAFT_IO_TIMEOUT_NOW:
        return g->net->send(
            g->net->ctx, to,
            &(struct wf_msg){.kind = WF_MSG_TIMEOUT_NOW,
                             .timeout_now = {m->timeout_now.term, m->timeout_now.last_log_index,
                                             m->timeout_now.last_log_term}});
    default:
        WF_UNREACHABLE();
    }
}

int guard_send(struct raft_io *io, struct raft_io_send *req, const struct raft_message *message,
               raft_io_send_cb cb)
{
    struct wf_guard *g = io->impl;
    struct guard_op *op;
    int rc = WF_OK;

    // B6: if a write completes after a change of role, libraft answers to an unknown leader with id
    // 0.
    if (message->server_id != 0)
        rc = send_message(g, message);
    if (!cb)
        return 0; // TimeoutNow of a transfer: libraft does not use this request again (B12)
    // B11, B12: all data was copied, so the send is complete. But libraft still uses the request
    // after this function returns, so the callback must wait.
    op = guard_op_new(g, GUARD_SEND, &g->deferred);
    op->send.req = req;
    op->send.cb = cb;
    op->status = outcome(g, message->type, rc);
    return 0;
}

static void send_heartbeat(struct wf_guard *g, uint64_t to, const struct wf_raft_progress *p)
{
    const struct raft *r = &g->raft;
    // Who has been sent this entry applies it now, not after us.
    uint64_t prev = p->probing || p->snapshotting ? p->match : p->next - 1;

    if (prev == 0 || wf_raft_term_of(r, prev) == 0)
        return; // it is not of the majority that has committed it
    (void)send_append(g, to,
                      &(struct raft_append_entries){.term = wf_raft_term(r),
                                                    .prev_log_index = prev,
                                                    .prev_log_term = wf_raft_term_of(r, prev),
                                                    .leader_commit = wf_raft_commit(r)});
}

static void send_heartbeats(struct wf_guard *g)
{
    const struct raft_configuration *c = wf_raft_configuration(&g->raft);
    struct wf_raft_progress p;

    for (unsigned i = 0; i < c->n; i++)
        if (c->servers[i].id != g->id && wf_raft_progress_of(&g->raft, c->servers[i].id, &p))
            send_heartbeat(g, c->servers[i].id, &p);
}

void wf_guard_tell_commit(struct wf_guard *g, uint64_t only, uint64_t index)
{
    const struct raft_configuration *c = wf_raft_configuration(&g->raft);
    struct wf_raft_progress p;

    if (g->dead || g->stopping)
        return;
    for (unsigned i = 0; i < c->n && i < WF_MEMBERS_MAX; i++) {
        uint64_t to = c->servers[i].id;
        bool knows = g->told[i].id == to && g->told[i].commit >= index;

        if (to != g->id && (only == 0 || to == only) && !knows &&
            wf_raft_progress_of(&g->raft, to, &p) && !p.probing && !p.snapshotting)
            send_heartbeat(g, to, &p);
    }
}

void guard_tell_commit_soon(struct wf_guard *g)
{
    uint64_t commit = wf_raft_commit(&g->raft);

    if (g->telling || commit <= g->tell_index || wf_raft_state(&g->raft) != RAFT_LEADER)
        return;
    g->tell_index = commit;
    g->telling = true;
    g->env->timer_start(g->env->ctx, &g->tell, TELL_MS, 0);
}

void guard_on_tell(void *guard)
{
    struct wf_guard *g = guard;

    g->telling = false;
    if (g->dead || g->stopping)
        return;
    wf_guard_tell_commit(g, 0, g->tell_index);
    guard_tell_commit_soon(g);
}

void wf_guard_keep_alive(struct wf_guard *g)
{
    struct raft *r = &g->raft;
    uint64_t applied = wf_raft_applied(r), stored = wf_raft_stored(r);
    const struct raft_append_entries_result has = {
        .term = wf_raft_term(r), .last_log_index = applied < stored ? applied : stored};

    if (g->dead || g->stopping || g->installing)
        return;
    if (wf_raft_state(r) == RAFT_LEADER)
        send_heartbeats(g);
    else if (wf_raft_state(r) == RAFT_FOLLOWER && wf_raft_leader_id(r) != 0)
        (void)send_append_result(g, wf_raft_leader_id(r), &has);
    else
        return;
    wf_raft_reset_timer(r, wf_guard_now_ms(g)); // what the others send cannot be read meanwhile
}

void wf_guard_send_install(struct wf_guard *g, uint64_t to, const struct wf_manifest *manifest)
{
    struct wf_msg m = {.kind = WF_MSG_INSTALL};

    if (g->dead || g->stopping || wf_raft_state(&g->raft) != RAFT_LEADER)
        return;
    m.install = (struct wf_msg_install){wf_raft_term(&g->raft), *manifest};
    (void)g->net->send(g->net->ctx, to, &m);
}
