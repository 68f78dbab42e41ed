// SPDX-License-Identifier: Apache-2.0
// Passes messages from the peers to libraft.
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/assert.h"
#include "cluster/replication/raft/configuration.h"
#include "cluster/replication/raft/guard_internal.h"

// The highest term that a node takes is this, and one more for each millisecond since 1970. No real
// cluster gets here, whatever its clocks say: an election each second takes 136 years.
static const uint64_t TERMS_AT_FIRST = 1ull << 32;

// --- append entries ----------------------------------------------------------------------------

// The rest of an append after trimming.
struct append_view {
    uint64_t prev, prev_term, commit;
    const struct wf_record *entries;
    unsigned n;
};

// B15: the leader also has all entries that are committed here, so the append can begin at our
// commit index. libraft would look these entries up in a prefix that may be compacted away.
static void trim_committed(struct wf_guard *g, struct append_view *v)
{
    uint64_t commit = wf_raft_commit(&g->raft), term = wf_raft_term_of(&g->raft, commit), skip;

    if (!ON(g, B15) || v->prev >= commit || term == 0)
        return;
    skip = commit - v->prev;
    if (skip > v->n)
        skip = v->n;
    v->entries += skip;
    v->n -= (unsigned)skip;
    v->prev = commit;
    v->prev_term = term;
}

static bool prev_matches(const struct wf_guard *g, const struct append_view *v)
{
    return v->prev == 0 || (wf_raft_term_of(&g->raft, v->prev) != 0 &&
                            wf_raft_term_of(&g->raft, v->prev) == v->prev_term);
}

// Returns true if the leader's entry is another one than ours at that index.
//
// B36: two leaders of one term are possible after the disk of a voter was set back, because it has
// forgotten whom it had elected. Their entries have the same index and term.
static bool differs(struct wf_guard *g, uint64_t index, const struct wf_record *theirs)
{
    uint64_t term = wf_raft_term_of(&g->raft, index);
    struct wf_record ours;

    if (term == 0 || term != theirs->term || !ON(g, B36) || !wf_guard_entry(g, index, &ours))
        return term != 0 && term != theirs->term;
    return ours.type != theirs->type ||
           (ours.type == WF_RECORD_COMMAND &&
            (ours.data.len != theirs->data.len ||
             memcmp(ours.data.data, theirs->data.data, ours.data.len) != 0));
}

// Returns the first index at which this append shows a difference between the leader's log and
// ours; 0: none.
static uint64_t find_conflict(struct wf_guard *g, const struct append_view *v)
{
    uint64_t term = v->prev != 0 ? wf_raft_term_of(&g->raft, v->prev) : 0;

    if (term != 0 && term != v->prev_term)
        return v->prev;
    for (unsigned i = 0; i < v->n; i++) {
        if (differs(g, v->prev + 1 + i, &v->entries[i]))
            return v->prev + 1 + i;
    }
    return 0;
}

// B36: libraft compares only terms. It would keep our entry and acknowledge the leader's. Returns false
// if our entry is still being written; the leader sends its own again.
static bool show_conflict(struct wf_guard *g, const struct append_view *v)
{
    uint64_t at = prev_matches(g, v) ? find_conflict(g, v) : 0;

    if (at <= v->prev || at <= wf_raft_commit(&g->raft) ||
        wf_raft_term_of(&g->raft, at) != v->entries[at - v->prev - 1].term)
        return true; // there is none, or libraft sees it
    if (g->match >= at)
        g->match = at - 1; // it was the other leader's log that matched ours
    return wf_raft_disown(&g->raft, at);
}

// M2: if the append cuts off an uncommitted membership, libraft returns to the entry at
// configuration_index, which may be compacted away or be the wrong one. Restore the right
// membership before libraft does that. Returns false if the node cannot go on.
static bool roll_back_membership(struct wf_guard *g, const struct append_view *v)
{
    uint64_t conflict = find_conflict(g, v);
    struct wf_err err;

    if (g->dead)
        return false; // an entry of ours could not be read, so it was not compared
    if (!ON(g, M2) || conflict == 0 || wf_raft_configuration_uncommitted(&g->raft) < conflict)
        return true;
    if (wf_raft_reconfigure(&g->raft, conflict, &g->manifest) == WF_OK)
        return true;
    wf_fail(&err, WF_DATA_LOSS, "the membership before index %llu cannot be read",
            (unsigned long long)conflict);
    wf_guard_fatal(g, &err);
    return false;
}

// Makes the entries as libraft needs them: one array that points into one contiguous batch. libraft
// frees both. Returns false if memory runs out.
static bool make_entries(const struct append_view *v, struct raft_entry **out)
{
    size_t size = 0;
    struct raft_entry *entries;
    uint8_t *batch;

    *out = NULL;
    if (v->n == 0)
        return true;
    for (unsigned i = 0; i < v->n; i++)
        size += v->entries[i].data.len;
    entries = malloc(v->n * sizeof *entries);
    batch = malloc(size + 1);
    if (!entries || !batch) {
        raft_free(entries);
        raft_free(batch);
        return false;
    }
    *out = entries;
    for (uint8_t *p = batch; entries < *out + v->n; entries++) {
        const struct wf_record *e = &v->entries[entries - *out];

        *entries = (struct raft_entry){e->term, (unsigned short)e->type, {p, e->data.len}, batch};
        if (e->data.len > 0)
            memcpy(p, e->data.data, e->data.len);
        p += e->data.len;
    }
    return true;
}

static void free_entries(struct raft_entry *entries)
{
    if (entries)
        raft_free(entries[0].batch);
    raft_free(entries);
}

// B1: notes up to which index this leader's log and ours are equal. Call this only if the message
// is certain to reach libraft: otherwise entries would be acknowledged that are not here.
static void note_match(struct wf_guard *g, uint64_t term, uint64_t index)
{
    if (g->match_term != term) {
        g->match_term = term;
        g->match = g->leader_commit = 0;
    }
    if (g->match < index)
        g->match = index;
}

// B36: libraft cuts off nothing that it knows to be committed, and would acknowledge the leader's entries
// in its place. After a start it knows less. What an image holds cannot be cut off even then: this node
// acknowledges nothing any more, and has to be replaced.
static void begin_again(struct wf_guard *g, uint64_t conflict)
{
    struct wf_err err;

    if (conflict <= g->manifest.index)
        return;
    wf_fail(&err, WF_ABORTED,
            "the leader's log differs at index %llu, which was committed here: a majority has lost "
            "it, or this node accepted data from a removed peer; it takes the leader's log when it "
            "starts again",
            (unsigned long long)conflict);
    wf_guard_fatal(g, &err);
}

// libraft looks at the commit index of an append only when its entries are stored, and applies
// before it answers: the leader would wait for both. And it forgets the part that it has not stored
// yet. Repeat the commit index as an empty append, so that the state works while the disk does.
void guard_follow_commit(struct wf_guard *g)
{
    const struct raft *r = &g->raft;
    uint64_t index = MIN(MIN(g->leader_commit, g->match), wf_raft_stored(r));

    if (!ON(g, B1) || g->dead || g->stopping || g->installing || index <= wf_raft_commit(r) ||
        g->match_term != wf_raft_term(r) || wf_raft_state(r) != RAFT_FOLLOWER ||
        wf_raft_leader_id(r) == 0)
        return;
    struct raft_message m = {.type = RAFT_IO_APPEND_ENTRIES,
                             .server_id = wf_raft_leader_id(r),
                             .server_address = "",
                             .append_entries = {.term = wf_raft_term(r),
                                                .prev_log_index = index,
                                                .prev_log_term = wf_raft_term_of(r, index),
                                                .leader_commit = index}};
    g->unasked = true;
    g->recv(&g->io, &m);
    g->unasked = false;
}

static void receive_append(struct wf_guard *g, uint64_t from, const struct wf_msg_append *a)
{
    struct append_view v = {a->prev_index, a->prev_term, a->commit, a->entries, a->n};
    struct raft_message m = {
        .type = RAFT_IO_APPEND_ENTRIES, .server_id = from, .server_address = ""};
    bool current = a->term >= wf_raft_term(&g->raft);
    uint64_t conflict = current ? find_conflict(g, &v) : 0;

    if (conflict != 0)
        g->events.on_conflict(g->events.ctx, conflict);
    if (ON(g, B36) && conflict != 0 && conflict <= wf_raft_commit(&g->raft)) {
        begin_again(g, conflict);
        return;
    }
    if (current) {
        if (g->installing && v.n > 0)
            return; // libraft drops these, too; the leader sends them again
        trim_committed(g, &v);
        // B11: entries that were cut off while they were being written are still referenced.
        if (ON(g, B11) && v.n > 0 && g->cut_wait > 0)
            return;
        if (!show_conflict(g, &v))
            return;
        // B1: commit only entries that this append has shown to match.
        if (ON(g, B1) && v.commit > v.prev + v.n)
            v.commit = v.prev + v.n;
    }
    m.append_entries = (struct raft_append_entries){.term = a->term,
                                                    .prev_log_index = v.prev,
                                                    .prev_log_term = v.prev_term,
                                                    .leader_commit = v.commit,
                                                    .n_entries = v.n};
    if (!make_entries(&v, &m.append_entries.entries))
        return; // as if the message were lost; nothing has changed yet
    if (current && prev_matches(g, &v)) {
        if (!roll_back_membership(g, &v)) {
            free_entries(m.append_entries.entries);
            return;
        }
        note_match(g, a->term, v.prev + v.n);
        g->leader_commit = MAX(g->leader_commit, v.commit);
    }
    g->recv(&g->io, &m);
    guard_follow_commit(g);
}

// --- snapshots ---------------------------------------------------------------------------------

// B32: if our log has an entry of a higher term at the snapshot's index, libraft answers that it
// has all entries. Such an entry is stale, and the leader would take the answer to mean that the
// follower has the snapshot. Give libraft a term that makes it install the snapshot, and restore
// the true term afterwards.
static bool stale_suffix(const struct wf_guard *g, const struct wf_manifest *m)
{
    return ON(g, B32) && wf_raft_commit(&g->raft) < m->index &&
           wf_raft_term_of(&g->raft, m->index) > m->term;
}

static int make_install(const struct wf_msg_install *in, uint64_t term,
                        struct raft_install_snapshot *out)
{
    const struct wf_manifest *m = &in->manifest;

    *out = (struct raft_install_snapshot){.term = in->term,
                                          .last_index = m->index,
                                          .last_term = term,
                                          .conf_index = m->configuration_index};
    out->data.len = m->data.len;
    out->data.base = malloc(m->data.len + 1);
    if (!out->data.base)
        return WF_RESOURCE_EXHAUSTED;
    if (wf_configuration_decode(m->configuration, &out->conf) != WF_OK) {
        raft_free(out->data.base);
        return WF_INVALID_ARGUMENT;
    }
    if (m->data.len > 0)
        memcpy(out->data.base, m->data.data, m->data.len);
    return WF_OK;
}

static void receive_install(struct wf_guard *g, uint64_t from, const struct wf_msg_install *in)
{
    const struct wf_manifest *manifest = &in->manifest;
    struct raft_message m = {
        .type = RAFT_IO_INSTALL_SNAPSHOT, .server_id = from, .server_address = ""};
    bool current = in->term >= wf_raft_term(&g->raft), stale = false;

    if (manifest->index == 0 || manifest->term == 0)
        return;
    if (current && wf_raft_term_of(&g->raft, manifest->index) != 0 &&
        wf_raft_term_of(&g->raft, manifest->index) != manifest->term)
        g->events.on_conflict(g->events.ctx, manifest->index);
    if (current) {
        // B11, B26: do not install while entries are being written or another snapshot is in
        // progress. Install only if the image is here, because the installation must not fail after
        // libraft has dropped its log.
        if (g->appends_pending > 0 || wf_raft_snapshotting(&g->raft))
            return;
        if (wf_raft_commit(&g->raft) < manifest->index &&
            !g->events.have_image(g->events.ctx, manifest))
            return;
        stale = stale_suffix(g, manifest);
    }
    if (make_install(in, stale ? UINT64_MAX : manifest->term, &m.install_snapshot) != WF_OK)
        return;
    if (current) {
        note_match(g, in->term, wf_raft_commit(&g->raft));
        if (wf_raft_commit(&g->raft) >= manifest->index ||
            wf_raft_term_of(&g->raft, manifest->index) == manifest->term)
            note_match(g, in->term, manifest->index);
    }
    g->b32_term = stale ? manifest->term : 0;
    g->recv(&g->io, &m);
    if (stale && wf_raft_snapshot_index(&g->raft) == manifest->index)
        wf_raft_set_snapshot_term(&g->raft, manifest->term);
    g->b32_term = 0;
}

// --- votes -------------------------------------------------------------------------------------

static void receive_vote(struct wf_guard *g, uint64_t from, const struct wf_msg_vote *v)
{
    struct raft_message m = {.type = RAFT_IO_REQUEST_VOTE, .server_id = from, .server_address = ""};
    int role = wf_raft_role(&g->raft, g->id);
    // M8: the candidate's membership decides whether our vote counts, not ours. This node may have
    // been promoted and not know it yet.
    bool lend = ON(g, M8) && role >= 0 && role != RAFT_VOTER;

    if (!guard_vote_admissible(g, v))
        return;
    guard_before_vote(g);
    m.request_vote = (struct raft_request_vote){v->term,      v->candidate,      v->last_index,
                                                v->last_term, v->disrupt_leader, v->pre_vote};
    if (lend)
        wf_raft_set_role(&g->raft, g->id, RAFT_VOTER);
    g->recv(&g->io, &m);
    if (lend)
        wf_raft_set_role(&g->raft, g->id, role);
}

static void receive_vote_result(struct wf_guard *g, uint64_t from,
                                const struct wf_msg_vote_result *v)
{
    struct raft_message m = {
        .type = RAFT_IO_REQUEST_VOTE_RESULT, .server_id = from, .server_address = ""};

    m.request_vote_result =
        (struct raft_request_vote_result){v->term, v->granted, (raft_tribool)v->pre_vote};
    g->recv(&g->io, &m);
}

static void receive_timeout_now(struct wf_guard *g, uint64_t from,
                                const struct wf_msg_timeout_now *t)
{
    struct raft_message m = {.type = RAFT_IO_TIMEOUT_NOW, .server_id = from, .server_address = ""};

    if (ON(g, B7) && guard_busy(g))
        return;
    m.timeout_now = (struct raft_timeout_now){t->term, t->last_index, t->last_term};
    g->recv(&g->io, &m);
}

// --- dispatch ----------------------------------------------------------------------------------

static void receive_append_result(struct wf_guard *g, uint64_t from,
                                  const struct wf_msg_append_result *r)
{
    struct raft_message m = {
        .type = RAFT_IO_APPEND_ENTRIES_RESULT, .server_id = from, .server_address = ""};

    m.append_entries_result =
        (struct raft_append_entries_result){r->term, r->rejected, r->last_index};
    guard_receive_result(g, from, &m);
}

// Forgets the leader of an earlier term when the term changes. libraft, if it is already a
// follower, would keep that leader until it hears another one: it would name it as leader of the
// new term and refuse its vote to others.
static void forget_deposed(struct wf_guard *g, uint64_t term_before, const struct wf_msg *msg)
{
    bool from_leader = msg->kind == WF_MSG_APPEND || msg->kind == WF_MSG_INSTALL;

    if (!from_leader && wf_raft_term(&g->raft) > term_before &&
        wf_raft_state(&g->raft) == RAFT_FOLLOWER)
        wf_raft_forget_leader(&g->raft);
}

// Returns true if the terms of the entries never go back and none is 0. libraft ends the process over
// others.
static bool has_sane_entries(const struct wf_msg_append *a)
{
    uint64_t before = a->prev_term > 0 ? a->prev_term : 1;

    for (uint32_t i = 0; i < a->n; before = a->entries[i++].term)
        if (a->entries[i].term < before || a->entries[i].term > a->term)
            return false;
    return true;
}

// Returns true if msg claims to come from the leader of a term that this node leads. A term has one
// leader, so somebody has the key of a member. libraft would end the process.
static bool is_usurped(const struct wf_guard *g, const struct wf_msg *msg)
{
    return (msg->kind == WF_MSG_APPEND || msg->kind == WF_MSG_INSTALL) &&
           wf_raft_state(&g->raft) == RAFT_LEADER && wf_msg_term(msg) == wf_raft_term(&g->raft);
}

// Returns false if a term in the message is too high. A node stores a higher term, tells it to all
// others and never goes back. A member that sent the highest possible term would leave the cluster
// without a leader for ever. The bound is the same for all nodes: one that went by our own term
// would let a member push nodes out of each other's reach.
static bool has_sane_terms(const struct wf_guard *g, const struct wf_msg *msg)
{
    uint64_t term = wf_msg_term(msg);

    if (msg->kind == WF_MSG_INSTALL && msg->install.manifest.term > term)
        return false;
    if (msg->kind == WF_MSG_APPEND && !has_sane_entries(&msg->append))
        return false;
    return term <= MAX(wf_raft_term(&g->raft), TERMS_AT_FIRST) ||
           term - TERMS_AT_FIRST <= (uint64_t)MAX(g->env->unix_ms(g->env->ctx), 0);
}

void wf_guard_receive(struct wf_guard *g, uint64_t from, const struct wf_msg *msg)
{
    uint64_t term = wf_raft_term(&g->raft);

    WF_ASSERT(from != 0);
    if (!g->started || g->dead || g->stopping || !has_sane_terms(g, msg) || is_usurped(g, msg))
        return;
    guard_enter(g);
    switch (msg->kind) {
    case WF_MSG_VOTE:
        receive_vote(g, from, &msg->vote);
        break;
    case WF_MSG_VOTE_RESULT:
        receive_vote_result(g, from, &msg->vote_result);
        break;
    case WF_MSG_APPEND:
        receive_append(g, from, &msg->append);
        break;
    case WF_MSG_APPEND_RESULT:
        receive_append_result(g, from, &msg->append_result);
        break;
    case WF_MSG_INSTALL:
        receive_install(g, from, &msg->install);
        break;
    case WF_MSG_TIMEOUT_NOW:
        receive_timeout_now(g, from, &msg->timeout_now);
        break;
    default:
        WF_UNREACHABLE();
    }
    forget_deposed(g, term, msg);
    guard_leave(g);
}
