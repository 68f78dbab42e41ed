// SPDX-License-Identifier: Apache-2.0
// Keeps what a machine says after it was shut out from reaching the cluster through another member
// (decision 0130).
//
// A node that was away cannot tell such a machine from a member, and may take its entries, images,
// votes and commands. But the node is honest. Before it takes a word, it stores whose key said it, and
// when, and takes over the sender's own list. It tells the list in its status. A member that knows
// that a key on it was shut out before that time heeds nothing from the node, ever.
#include <string.h>
#include <sys/param.h>

#include "base/telemetry/log.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/peers.h"

// Counted in election timeouts.
enum {
    // Each word is dated back by so much. It may have waited in a line, or while this process stood still.
    // Or a revocation of the leader's own key is committed, and the leader has yet to learn that.
    LATE = 10,
    // A voter that runs has told us who the members are by then.
    UNVOUCHED = 3,
};

enum { TOLD_MS = 1200 }; // a member sends its status every 500 ms
// No elections take the term so far beyond the last entry's: an election a second would need twelve days.
enum { TERM_LEAP = 1 << 20 };

static wf_unix_ms timeouts(const struct wf_node *n, unsigned count)
{
    return (wf_unix_ms)count * n->opts.election_timeout_ms;
}

// --- our own list --------------------------------------------------------------------------------

static struct wf_bytes packed(const struct sources *s)
{
    return (struct wf_bytes){s->packed.data, s->packed.len};
}

static uint64_t version_of(struct wf_bytes list)
{
    uint8_t hash[WF_HASH_SIZE];

    if (list.len == 0)
        return 0;
    wf_hash_pair(list.data, list.len, NULL, 0, hash);
    struct wf_reader r = wf_reader_of(hash, sizeof hash);

    return wf_get_u64(&r) | 1;
}

static void pack(struct wf_node *n)
{
    struct sources *s = &n->peers->sources;

    wf_buf_reset(&s->packed);
    wf_source_list_pack(&s->list, &s->packed);
    s->version = version_of(packed(s));
    node_show_sources(n, packed(s));
}

int sources_begin(struct wf_node *n, struct wf_err *err)
{
    struct sources *s = &n->peers->sources;
    struct wf_bytes stored = n->store->sources(n->store->ctx);

    wf_buf_init(&s->packed, WF_SOURCE_LIST_BYTES + 1);
    if (!wf_buf_reserve(&s->packed, WF_SOURCE_LIST_BYTES))
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    if (!wf_source_list_unpack(&s->list, stored.data, stored.len))
        return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_UNREADABLE_LOG,
                              "log.db: the list of keys that this node has trusted is malformed");
    pack(n);
    return WF_OK;
}

void sources_free(struct wf_node *n)
{
    wf_buf_free(&n->peers->sources.packed);
}

static void on_stored(void *arg, const struct wf_err *err)
{
    struct wf_node *n = arg;

    if (err && !n->stopping)
        node_fatal(n, err);
}

// The store keeps the order, and so does each link: neither our disk nor a member gets anything that
// rests on a key before it has the key.
static void publish(struct wf_node *n)
{
    pack(n);
    n->store->set_sources(n->store->ctx, packed(&n->peers->sources), on_stored, n);
    peers_tell_status(n);
}

// Notes the sender of the present message on the list. Returns true if that has changed.
static bool note_speaker(struct wf_node *n, struct wf_source_list *l, bool as_teller)
{
    struct wf_node_key key = *n->net->speaker(n->net->ctx);

    key = as_teller ? wf_source_as_teller(key) : key;
    wf_unix_ms before = wf_source_time(l, &key), said = MAX(clock_latest(n) - timeouts(n, LATE), 1);

    return (before == 0 || said - before >= timeouts(n, WF_SOURCE_RENEW)) &&
           wf_source_note(l, &key, said);
}

void sources_told_roll(struct wf_node *n, const struct peer *by)
{
    struct wf_source_list *tellers = &n->peers->sources.tellers;

    if (!n->opts.revocations)
        return;
    if (!n->peers->roll.told)
        *tellers = (struct wf_source_list){0};
    (void)note_speaker(n, tellers, true);
    (void)wf_source_inherit(tellers, &by->sources.list);
}

// Notes that the sender of the present message is believed. One that is no voter in our log speaks on the
// word of all who have named members to us. Returns true if the list has changed.
static bool believe_speaker(struct wf_node *n)
{
    struct sources *own = &n->peers->sources;
    struct wf_member m;
    bool changed = note_speaker(n, &own->list, false);

    if (n->peers->roll.told &&
        !(membership_find(n, n->net->speaker(n->net->ctx)->name, &m) && m.role == WF_VOTER))
        changed |= wf_source_inherit(&own->list, &own->tellers);
    return changed;
}

wf_unix_ms sources_issued(const struct wf_node *n, const char *name)
{
    const struct wf_source_list *l = &n->peers->sources.list;
    wf_unix_ms latest = 0;

    for (const struct wf_source *s = l->all; s < l->all + l->n; s++)
        if (strcmp(s->key.name, name) == 0)
            latest = MAX(latest, s->key.issued);
    return latest;
}

// Takes over one time from the sender's list. That is a word like any other, so it counts only where
// words do. Returns true if the list has changed.
static bool adopt(struct wf_node *n, const struct wf_source *s)
{
    struct sources *own = &n->peers->sources;

    if (!n->peers->listens || node_leader(n) == 0 || s->at <= wf_source_time(&own->list, &s->key))
        return false;
    (void)believe_speaker(n);
    (void)wf_source_note(&own->list, &s->key, s->at);
    return true;
}

// --- the lists of others -------------------------------------------------------------------------

// Returns how far the clock of any member is ahead. Its times are late by so much, also where others
// have taken them over.
static wf_unix_ms most_ahead(const struct wf_node *n)
{
    wf_unix_ms most = 0;

    for (const struct peer *p = n->peers->all; p < n->peers->all + n->peers->n; p++)
        if (p->member && node_now_ms(n) - p->sources.told_ms < (uint64_t)timeouts(n, LATE))
            most = MAX(most, p->sources.ahead_ms);
    return most;
}

static wf_unix_ms shut_out_at(void *node, const struct wf_node_key *key)
{
    const struct wf_revocations *r = ((const struct wf_node *)node)->opts.revocations;

    return r->shut_out_at(r->ctx, key);
}

static bool was_member(void *node, const char *name)
{
    const struct wf_revocations *r = ((const struct wf_node *)node)->opts.revocations;
    struct wf_member member;

    return !r->was_member || membership_find(node, name, &member) || r->was_member(r->ctx, name);
}

static struct wf_source_judge judge_of(const struct wf_node *n)
{
    return (struct wf_source_judge){&n->peers->sources.list, timeouts(n, 1), (void *)n, shut_out_at,
                                    was_member};
}

static wf_unix_ms excess(const struct wf_node *n, const struct wf_node_key *key, wf_unix_ms at)
{
    struct wf_source_judge j = judge_of(n);

    return wf_source_excess(&j, key, at);
}

// Returns the source that has misled the member; NULL: none. A time that only a wrong clock explains
// becomes ours: it is still there when the clock has been set.
static const struct wf_source *culprit(struct wf_node *n, const struct wf_source_list *l)
{
    bool explained = false, changed = false;

    for (const struct wf_source *s = l->all; s < l->all + l->n; s++) {
        wf_unix_ms by = wf_source_is_teller(&s->key) ? 0 : excess(n, &s->key, s->at);

        if (by > 0 && by > most_ahead(n))
            return s;
        explained |= by > 0;
    }
    for (const struct wf_source *s = l->all; s < l->all + l->n && explained; s++)
        if (!wf_source_is_teller(&s->key) && excess(n, &s->key, s->at) > 0)
            changed |= adopt(n, s);
    if (changed)
        publish(n);
    return NULL;
}

// Returns true if a machine has named members to the member after it was shut out.
static bool has_late_teller(const struct wf_node *n, const struct wf_source_list *l)
{
    for (const struct wf_source *s = l->all; s < l->all + l->n; s++) {
        struct wf_node_key key = wf_source_as_teller(s->key);

        if (wf_source_is_teller(&s->key) &&
            s->at > wf_source_time(&n->peers->sources.list, &s->key) &&
            excess(n, &key, s->at) > most_ahead(n))
            return true;
    }
    return false;
}

// Returns true if we have applied all that is committed, and so know all members.
static bool is_current(const struct wf_node *n)
{
    const struct raft *r = node_raft(n);
    int64_t age_ms = wf_node_age_ms(n);
    const struct peer *leader = peer_get(n, node_leader(n));

    // After a pause the heartbeats that have waited look fresh.
    if (leader && leader->status.applied > apply_index(n))
        return false;
    // A new leader does not know at first what is committed.
    return node_leader(n) != 0 && age_ms >= 0 && age_ms < timeouts(n, 1) &&
           wf_raft_term_of(r, apply_index(n)) == wf_raft_term(r);
}

// Returns true if most voters have keys that we cannot clear: we were away for long. Those who were misled
// are never so many.
static bool are_most_odd(const struct wf_node *n)
{
    const struct raft *r = node_raft(n);
    unsigned voters = 0;

    for (const struct peer *p = n->peers->all; p < n->peers->all + n->peers->n; p++)
        voters += p->member && p->sources.odd && wf_raft_role(r, p->id) == RAFT_VOTER;
    return voters > wf_configuration_voters(wf_raft_configuration(r)) / 2;
}

static void warn(struct wf_node *n, struct peer *p, const struct wf_node_key *by)
{
    static const char *const SAYS[] = {
        "a member is quarantined: it accepted data from an unknown peer, unless this node was "
        "offline for very long. See docs/runbooks/quarantined-node.md",
        "a member is quarantined: it accepted data from a removed or revoked peer. Replace it: see "
        "docs/runbooks/quarantined-node.md"};
    uint64_t before;

    if (wf_seldom(&p->sources.warned[p->sources.proven], node_now_ms(n), &before))
        wf_log(WF_LOG_ERROR, SAYS[p->sources.proven], "member", peer_name(n, p->id), "by",
               by->name[0] ? by->name : "one of too many keys", "serial", by->serial, NULL);
}

static void judge(struct wf_node *n, struct peer *p)
{
    struct peer_sources *s = &p->sources;

    if (take_busy(n))
        return; // the state cannot be asked; the last verdict stands
    struct wf_source_judge j = judge_of(n);
    const struct wf_node_key *unknown = wf_source_stranger(&j, &s->list);
    const struct wf_source *by = culprit(n, &s->list);

    s->proven = by != NULL;
    s->unclear = unknown != NULL;
    s->odd =
        !s->proven && s->unclear &&
        (is_current(n) || has_late_teller(n, &s->list) || excess(n, NULL, s->list.forgotten) > 0);
    bool misled = s->proven || (s->odd && !are_most_odd(n));

    n->changed |= misled != s->misled;
    s->misled = misled;
    if (s->misled)
        warn(n, p, by ? &by->key : unknown);
}

// Returns true if nothing on the member's list speaks against believing it.
static bool is_clear(struct wf_node *n, struct peer *p)
{
    const struct peer_sources *s = &p->sources;

    if (!s->known)
        return false;
    if (!s->inherited)
        judge(n, p); // we may have applied more since its status came
    // A node that joins believes whoever answers. Only a leader makes voters, and none of such a node.
    // While we join ourselves, all names are unknown and the roles may be old.
    return !s->misled &&
           (roll_votes(n, p->id) || n->peers->roll.joined != 0 || !(s->unclear || take_busy(n)));
}

// One member's word is not enough: it may be the machine itself.
static void hear_verdict(struct wf_node *n, struct peer *p)
{
    const struct peer *other = NULL;
    uint64_t before;
    struct wf_err err;

    for (struct peer *each = n->peers->all; each < n->peers->all + n->peers->n; each++)
        if (each != p && each->member && each->has_status && each->status.sources.misled &&
            is_clear(n, each))
            other = each;
    if (!other) {
        if (wf_seldom(&n->peers->sources.accused, node_now_ms(n), &before))
            wf_log(WF_LOG_ERROR,
                   "a member reports that this node accepted data from a removed or revoked peer, "
                   "and ignores it; this node exits if another member confirms that. See "
                   "docs/runbooks/quarantined-node.md",
                   "member", peer_name(n, p->id), NULL);
        return;
    }
    wf_fail_reason(&err, WF_FAILED_PRECONDITION, WF_WHY_MISLED,
                   "this node (%s) is quarantined: it accepted data from a removed or revoked peer",
                   n->opts.name);
    node_end(n, &err);
}

bool sources_heard(struct wf_node *n, struct peer *p, const struct wf_msg_status *status)
{
    const struct wf_msg_sources *m = &status->sources;
    struct peer_sources *s = &p->sources;
    bool was_proven = s->proven;

    if (!n->opts.revocations)
        return false;
    s->key = *n->net->speaker(n->net->ctx);
    s->echo = m->echo;
    s->told_ms = node_now_ms(n);
    s->ahead_ms = status->clock.time - MAX(clock_latest(n), 0);
    if (!s->known || s->version != m->version) {
        s->known = version_of(m->list) == m->version &&
                   wf_source_list_unpack(&s->list, m->list.data, m->list.len);
        s->version = s->known ? m->version : 0;
        s->inherited = false;
    }
    if (s->known)
        judge(n, p);
    if (m->misled && is_clear(n, p))
        hear_verdict(n, p);
    // Nothing is answered twice: two nodes that cannot read each other's list would never stop.
    return (!s->known && m->list.len == 0 && m->version != 0) || s->proven != was_proven;
}

void sources_tell(const struct wf_node *n, const struct peer *p, struct wf_msg_sources *out)
{
    const struct sources *own = &n->peers->sources;

    *out = (struct wf_msg_sources){
        .version = own->version, .echo = p->sources.version, .misled = p->sources.proven};
    if (p->sources.echo != own->version)
        out->list = packed(own);
}

// A node that has missed a revocation may have been shown the thief's disk under a member's number.
static void forget_unsure_disks(struct wf_node *n)
{
    uint64_t kept[PEERS_MAX];
    unsigned k = 0;

    for (const struct peer *p = n->peers->all; p < n->peers->all + n->peers->n; p++)
        if (p->is_disk_sure || p->up)
            kept[k++] = p->id;
    if (k < n->peers->n && n->store->has_peer && shut_out_at(n, NULL) != 0)
        n->store->keep_peers(n->store->ctx, kept, k);
}

void sources_review(struct wf_node *n)
{
    if (!n->opts.revocations || take_busy(n))
        return;
    for (struct peer *p = n->peers->all; p < n->peers->all + n->peers->n; p++) {
        if (!p->member || !p->sources.key.name[0] || shut_out_at(n, &p->sources.key) == 0)
            continue;
        p->sources.key = (struct wf_node_key){0};
        p->sources.ahead_ms = 0;
        p->clock = (struct peer_clock){0};
        p->status = (struct wf_msg_status){0};
        p->has_status = p->disowns = false;
    }
    forget_unsure_disks(n);
}

void sources_tick(struct wf_node *n)
{
    for (struct peer *p = n->peers->all; p < n->peers->all + n->peers->n; p++)
        p->is_disk_sure |= p->up && is_current(n);
}

// --- taking a word -------------------------------------------------------------------------------

// Returns true if we hear all members of our log, and none has applied more. Any other may know that our
// leader was shut out, and that machine has ways to keep us from hearing it.
static bool is_undisputed(const struct wf_node *n)
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));

    for (const struct raft_server *s = c->servers; s < c->servers + c->n; s++) {
        const struct peer *p = peer_get(n, s->id);

        if (s->id != n->opts.id && s->role != RAFT_SPARE &&
            (!p || !p->has_status || node_now_ms(n) - p->status_ms >= TOLD_MS ||
             p->status.applied > apply_index(n)))
            return false;
    }
    return c->n > 0;
}

// Returns true if the message may put something into our log or state, or let us do so, or keeps us
// from the real leader. The heartbeats of a whole, idle cluster are none, and cost no write. The first one
// after a start or a long silence is: all whom we hear may have been shut out meanwhile.
static bool is_word(const struct wf_node *n, uint64_t from, const struct wf_msg *m)
{
    const struct raft *r = node_raft(n);
    struct wf_raft_progress known;

    // Terms never go back, and there is a highest one. Small steps are no words: an honest node that was
    // revoked may well have a later term than ours.
    if (wf_msg_term(m) > wf_raft_term(r) &&
        wf_msg_term(m) - wf_raft_term_of(r, wf_raft_last(r)) > TERM_LEAP)
        return true;
    switch (m->kind) {
    case WF_MSG_APPEND:
        return m->append.term >= wf_raft_term(r) &&
               (m->append.n > 0 || m->append.commit > wf_raft_commit(r) || !is_undisputed(n) ||
                peer_get(n, from)->sources.believed_ms < n->peers->met_ms);
    case WF_MSG_INSTALL:
        return m->install.term >= wf_raft_term(r);
    case WF_MSG_IMAGE_OFFER: // it names the hash of the chunks
        return from == node_leader(n);
    case WF_MSG_VOTE_RESULT:
        return wf_raft_state(r) == RAFT_CANDIDATE && m->vote_result.granted &&
               m->vote_result.pre_vote != raft_tribool_true;
    case WF_MSG_APPEND_RESULT:
        return m->append_result.term == wf_raft_term(r) && wf_raft_progress_of(r, from, &known) &&
               (m->append_result.last_index > known.match ||
                (m->append_result.rejected == 0 && !peer_get(n, from)->sources.inherited &&
                 is_current(n)));
    case WF_MSG_READ_INDEX_RESULT: // it says what is committed
        return from == node_leader(n) && m->result.index > wf_raft_commit(r);
    case WF_MSG_FORWARD:
        return node_leads(n);
    default:
        return false;
    }
}

// Returns true if the member's messages may have waited in the line all through a long silence. They have
// not once it repeats a stamp that we have sent since.
static bool may_be_old(const struct wf_node *n, const struct peer *p)
{
    const struct peers *all = n->peers;

    return all->met_ms - all->started_ms >= (uint64_t)timeouts(n, LATE) &&
           p->clock.echo < all->met_ms;
}

bool sources_heed(struct wf_node *n, struct peer *p, const struct wf_msg *m)
{
    struct sources *own = &n->peers->sources;
    uint64_t before;

    if (!n->opts.revocations || m->kind == WF_MSG_STATUS)
        return true;
    if (m->kind == WF_MSG_REMOVED)
        return !p->sources.proven; // who has removed us tells no list that could clear it
    if (p->sources.misled || !p->sources.known || !revoking_heeds(n, m))
        return false;
    bool word = is_word(n, p->id, m);
    bool names = m->kind == WF_MSG_MEMBERS;

    if ((word || names || p->sources.unclear) && !is_clear(n, p)) {
        if ((names || m->kind == WF_MSG_APPEND) && !p->sources.misled && node_leader(n) == 0 &&
            node_now_ms(n) - n->peers->met_ms >= (uint64_t)timeouts(n, UNVOUCHED) &&
            wf_seldom(&own->unvouched, node_now_ms(n), &before))
            wf_log(WF_LOG_WARN,
                   "a member that this node does not know as a voter is ignored until a voter "
                   "confirms it. If this repeats, start a voter that this node knows, or replace "
                   "this node",
                   "member", peer_name(n, p->id), NULL);
        return false;
    }
    if (!word)
        return true;
    if (may_be_old(n, p))
        return false;
    bool changed = believe_speaker(n);

    if (!p->sources.inherited)
        changed |= wf_source_inherit(&own->list, &p->sources.list);
    p->sources.inherited = true;
    p->sources.believed_ms = node_now_ms(n);
    if (changed)
        publish(n);
    return true;
}
