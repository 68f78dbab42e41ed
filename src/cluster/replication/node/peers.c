// SPDX-License-Identifier: Apache-2.0
// The other nodes as this node sees them: which nodes to talk to, when each was last heard, and
// whether its state agrees with ours.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/telemetry/log.h"
#include "cluster/replication/node/apply.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/peers.h"

enum { STATUS_EVERY_MS = 500 };
// M7, M9: a member is answering if its last answer is younger than this or than three heartbeats.
enum { RECENT_MS = 300 };
enum { ONE_WAY_MS = 5000 }; // a peer that has restarted is dialled again within two seconds

void peers_begin(struct wf_node *n)
{
    n->peers->started_ms = node_now_ms(n);
}

void peers_check(const struct wf_node *n)
{
    WF_ASSERT(n->peers->n <= PEERS_MAX);
    for (unsigned i = 0; i < n->peers->n; i++) {
        const struct peer *p = &n->peers->all[i];

        WF_ASSERT(p->id != 0 && p->id != n->opts.id);
        if (p->images.out)
            ship_check(p->images.out);
    }
}

struct peer *peer_get(const struct wf_node *n, uint64_t id)
{
    for (unsigned i = 0; i < n->peers->n; i++) {
        if (n->peers->all[i].id == id)
            return &n->peers->all[i];
    }
    return NULL;
}

const struct peer_clock *peer_clock(const struct wf_node *n, uint64_t id)
{
    const struct peer *p = peer_get(n, id);

    return p ? &p->clock : NULL;
}

struct peer_calls *peer_calls(const struct wf_node *n, uint64_t id)
{
    struct peer *p = peer_get(n, id);

    return p ? &p->calls : NULL;
}

struct peer_forwards *peer_forwards(const struct wf_node *n, uint64_t id)
{
    struct peer *p = peer_get(n, id);

    return p ? &p->forwards : NULL;
}

struct peer_round *peer_round(const struct wf_node *n, uint64_t id)
{
    struct peer *p = peer_get(n, id);

    return p ? &p->round : NULL;
}

// Returns the slot of the non-member that was heard longest ago. NULL: all are members.
static struct peer *recycle(struct wf_node *n)
{
    struct peer *oldest = NULL;

    for (unsigned i = 0; i < n->peers->n; i++) {
        struct peer *p = &n->peers->all[i];

        if (!p->member && (!oldest || p->heard_ms < oldest->heard_ms))
            oldest = p;
    }
    if (oldest)
        ship_stop(&oldest->images);
    return oldest;
}

struct peer *peer_note(struct wf_node *n, uint64_t id)
{
    struct peer *p = peer_get(n, id);

    WF_ASSERT(id != 0);
    if (p)
        return p;
    p = n->peers->n < PEERS_MAX ? &n->peers->all[n->peers->n++] : recycle(n);
    if (p)
        *p = (struct peer){.id = id};
    return p;
}

struct peer_images *peer_images(struct wf_node *n, uint64_t id)
{
    struct peer *p = peer_note(n, id);

    return p ? &p->images : NULL;
}

struct peer_images *peer_images_at(const struct wf_node *n, unsigned i)
{
    return i < n->peers->n ? &n->peers->all[i].images : NULL;
}

bool peer_answers(const struct wf_node *n, uint64_t id)
{
    const struct peer *p = peer_get(n, id);
    uint64_t limit = 3ull * n->opts.heartbeat_timeout_ms;

    if (limit < RECENT_MS)
        limit = RECENT_MS;
    return id == n->opts.id ||
           (p && p->answer_ms != 0 && p->answer_term == wf_raft_term(node_raft(n)) &&
            node_now_ms(n) - p->answer_ms < limit);
}

bool peer_disk_low(const struct wf_node *n, uint64_t id)
{
    const struct peer *p = peer_get(n, id);

    if (id == n->opts.id)
        return n->disk_low;
    // Also counts a node that has gone since: a full disk may be the reason.
    return p && p->has_status && p->status.disk_low;
}

bool peer_fenced(const struct wf_node *n, uint64_t id)
{
    const struct peer *p = peer_get(n, id);

    return p && p->has_status && p->status.fenced;
}

bool peer_heard(const struct wf_node *n, uint64_t id, uint64_t ms)
{
    const struct peer *p = peer_get(n, id);

    return p && p->up && node_now_ms(n) - p->heard_ms <= ms;
}

// --- membership --------------------------------------------------------------------------------

const char *peers_place(const struct wf_node *n, const char *name)
{
    for (unsigned i = 0; i < n->peers->n_places; i++)
        if (strcmp(n->peers->places[i].name, name) == 0)
            return n->peers->places[i].address;
    return NULL;
}

void wf_node_set_places(struct wf_node *n, const struct wf_member_place *places, unsigned count)
{
    WF_ASSERT(count <= WF_MEMBERS_MAX);
    memcpy(n->peers->places, places, count * sizeof *places);
    n->peers->n_places = count;
    // Forces peers_follow_configuration() to compute the list again.
    n->peers->configuration_servers = NULL;
    if (!n->dead && !n->stopping)
        peers_follow_configuration(n);
}

// True if the number belongs to another name now. Only a forged membership does that.
static bool is_renamed(const struct peer *p, const struct wf_peer *now)
{
    return p && p->name[0] && strcmp(p->name, now->name) != 0;
}

// Numbers are never used twice, so the disk ids of others can go. A machine that was shut out may have
// invented them, to fill the table or to take the numbers of members that are to come.
static void forget_disks(struct wf_node *n, const struct wf_peer *peers, unsigned count)
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));
    uint64_t ids[2 * WF_MEMBERS_MAX];
    unsigned k = 0;

    for (unsigned i = 0; i < c->n && i < WF_MEMBERS_MAX; i++)
        ids[k++] = c->servers[i].id;
    for (unsigned j = 0; j < count; j++)
        ids[k++] = peers[j].id;
    for (unsigned j = 0; j < count; j++)
        for (unsigned i = 0; i < k && is_renamed(peer_get(n, peers[j].id), &peers[j]); i++)
            ids[i] = ids[i] == peers[j].id ? 0 : ids[i];
    if (count > 0 && n->store->keep_peers)
        n->store->keep_peers(n->store->ctx, ids, k);
}

static void mark_members(struct wf_node *n, const struct wf_peer *peers, unsigned count)
{
    struct peer *p;

    for (unsigned i = 0; i < n->peers->n; i++) {
        n->peers->all[i].member = false;
        for (unsigned j = 0; j < count; j++)
            n->peers->all[i].member |= peers[j].id == n->peers->all[i].id;
    }
    // Add new members only now: they may reuse the slots of removed ones.
    for (unsigned j = 0; j < count; j++) {
        if (!(p = peer_note(n, peers[j].id)))
            continue;
        if (is_renamed(p, &peers[j])) { // what one has said is not the other's word
            ship_stop(&p->images);
            *p = (struct peer){.id = p->id};
        }
        if (!p->name[0] && n->store->has_peer && n->peers->roll.joined == 0)
            p->is_disk_sure = n->store->has_peer(n->store->ctx, p->id);
        strcpy(p->name, peers[j].name);
        p->member = true;
    }
}

void peers_follow_configuration(struct wf_node *n)
{
    struct raft *r = node_raft(n);
    uint64_t index = wf_raft_configuration_index(r) + wf_raft_configuration_uncommitted(r);
    const void *servers = wf_raft_configuration(r)->servers;
    struct wf_peer peers[WF_MEMBERS_MAX];
    unsigned count;

    roll_follow(n);
    if (n->peers->configuration_seen == index && n->peers->configuration_servers == servers &&
        n->peers->roll_seen == n->peers->roll.index)
        return;
    n->peers->configuration_seen = index;
    n->peers->configuration_servers = servers;
    n->peers->roll_seen = n->peers->roll.index;
    n->changed = true;
    count = roll_list(n, peers);
    forget_disks(n, peers, count);
    mark_members(n, peers, count);
    n->net->set_peers(n->net->ctx, peers, count);
}

// --- age ---------------------------------------------------------------------------------------

static int descending(const void *a, const void *b)
{
    uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;

    return x < y ? 1 : x > y ? -1 : 0;
}

// Returns when a majority last answered this leader. Its state was current then.
// Returns 0 if this node does not lead, or is not established yet.
static uint64_t leader_fresh(const struct wf_node *n)
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));
    uint64_t at[WF_MEMBERS_MAX];
    unsigned k = 0;

    if (!node_leads(n) || !wf_guard_established(n->guard))
        return 0;
    for (unsigned i = 0; i < c->n && k < WF_MEMBERS_MAX; i++) {
        const struct peer *p;

        if (c->servers[i].role != RAFT_VOTER)
            continue;
        p = peer_get(n, c->servers[i].id);
        if (c->servers[i].id == n->opts.id)
            at[k++] = node_now_ms(n);
        else
            at[k++] = p && p->answer_term == wf_raft_term(node_raft(n)) ? p->answer_ms : 0;
    }
    if (k == 0)
        return 0;
    qsort(at, k, sizeof at[0], descending);
    return at[k / 2];
}

// Returns the same, also of an earlier term: a leader that has lost its majority steps down.
static uint64_t last_led(const struct wf_node *n)
{
    uint64_t at = leader_fresh(n);

    return at > n->peers->answered_ms ? at : n->peers->answered_ms;
}

void peers_note_append(struct wf_node *n, const struct wf_msg_append *m)
{
    if (m->term < wf_raft_term(node_raft(n)))
        return;
    silence_heard_leader(n);
    if (m->commit < n->peers->heard_commit)
        n->peers->heard_commit = 0; // that was another leader's word, or a lie that no log reaches
    if (apply_index(n) >= m->commit)
        n->peers->fresh_ms = node_now_ms(n);
    else if (n->peers->heard_commit <= apply_index(n)) {
        n->peers->heard_commit = m->commit;
        n->peers->heard_commit_ms = node_now_ms(n);
    }
}

// Returns true if the follower says that it does not have what it has acknowledged to this leader.
static bool denies(const struct wf_node *n, const struct peer *p,
                   const struct wf_msg_append_result *m)
{
    struct wf_raft_progress known;

    return m->rejected != 0 && m->term == wf_raft_term(node_raft(n)) &&
           wf_raft_progress_of(node_raft(n), p->id, &known) && m->last_index < known.match;
}

static void say_set_back(struct wf_node *n, struct peer *p, const struct wf_msg_append_result *m)
{
    uint64_t before;

    if (!wf_seldom(&p->set_back, node_now_ms(n), &before))
        return;
    wf_log(WF_LOG_ERROR,
           "a member's disk was rolled back, and it has lost entries that it had acknowledged. "
           "Sending them again; see docs/runbooks/damaged-disk.md",
           "member", peer_name(n, p->id), "has", wf_log_u(m->last_index), NULL);
    if (m->last_index != 0) // a member that installs a snapshot also says 0
        p->set_back_at = wf_node_time(n);
}

// libraft takes such a denial for an old message, and would never send the follower what it lacks.
// One that goes on is true: the disk was set back to an older state. Nothing is won by leaving the
// follower behind, because it votes.
void peers_note_answer(struct wf_node *n, struct peer *p, const struct wf_msg_append_result *m)
{
    uint64_t now = node_now_ms(n);

    p->answer_ms = now;
    p->answer_term = m->term;
    n->peers->answered_ms = last_led(n);
    if (!denies(n, p, m)) {
        p->denies_ms = 0;
    } else if (p->denies_ms == 0) {
        p->denies_ms = now;
        // If the log has grown meanwhile, libraft mends the follower, and no other denial comes.
        // One that takes in an image says 0.
        if (m->last_index != 0)
            say_set_back(n, p, m);
    } else if (now - p->denies_ms >= n->opts.election_timeout_ms) {
        say_set_back(n, p, m);
        wf_raft_set_match(node_raft(n), p->id, m->last_index);
        p->denies_ms = 0;
    }
}

void peers_note_applied(struct wf_node *n)
{
    if (n->peers->heard_commit != 0 && apply_index(n) >= n->peers->heard_commit) {
        if (n->peers->fresh_ms < n->peers->heard_commit_ms)
            n->peers->fresh_ms = n->peers->heard_commit_ms;
        n->peers->heard_commit = 0;
    }
}

int64_t wf_node_age_ms(const struct wf_node *n)
{
    uint64_t fresh = last_led(n);

    if (fresh < n->peers->fresh_ms)
        fresh = n->peers->fresh_ms;
    return fresh != 0 ? (int64_t)(node_now_ms(n) - fresh) : -1;
}

// --- status and digests ------------------------------------------------------------------------

// Sends our status to one member, or to all members if only is NULL.
static void tell_status(struct wf_node *n, const struct peer *only)
{
    struct raft *r = node_raft(n);
    struct wf_msg m = {.kind = WF_MSG_STATUS};
    uint64_t applied = apply_index(n);
    const struct mark *mark = apply_mark(n, applied);

    m.status.term = wf_raft_term(r);
    m.status.commit = wf_raft_commit(r);
    m.status.leader = node_leader(n);
    m.status.applied = applied;
    m.status.fenced = n->fenced;
    m.status.knows = n->fsm.knows;
    m.status.roll = roll_index(n);
    m.status.vouches = roll_vouches(n);
    m.status.disk_low = n->disk_low;
    m.status.backup_age_s = n->backup_age_s;
    m.status.pager_key = n->pager_key;
    m.status.certificate_end = n->certificate_end;
    strcpy(m.status.version, WF_VERSION);
    if (mark) // peers get the digest that we compare theirs with
        memcpy(m.status.digest, mark->digest, WF_HASH_SIZE);
    else
        n->fsm.digest(n->fsm.ctx, m.status.digest);
    m.status.mark = wf_node_mark(n, m.status.mark_digest);
    for (unsigned i = 0; i < n->peers->n; i++) {
        const struct peer *p = &n->peers->all[i];

        if (!p->member || (only && p != only))
            continue;
        clock_tell(n, &p->clock, &m.status.clock);
        step_tell(n, p, &m.status.step);
        sources_tell(n, p, &m.status.sources);
        (void)node_send(n, p->id, &m);
    }
}

void peers_tell_status(struct wf_node *n)
{
    tell_status(n, NULL);
}

void peers_tell_one(struct wf_node *n, const struct peer *p)
{
    tell_status(n, p);
}

bool peers_link(struct wf_node *n, uint64_t id, bool up)
{
    struct peer *p = peer_note(n, id);

    if (!p)
        return false;
    p->up = up;
    p->met |= up;
    p->step.refused_ms = 0;
    if (!up)
        return true;
    n->peers->foreign[0] = '\0'; // it may be this one, set right; any other dials again
    p->sources.echo = 0;         // it may be another process
    tell_status(n, p);
    if (p->has_status) // its roll could not be answered while the link was down
        roll_compare(n, id, &p->status.roll);
    return true;
}

uint32_t peers_all_know(const struct wf_node *n)
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));
    uint32_t least = n->fsm.knows;

    for (unsigned i = 0; i < c->n; i++) {
        const struct peer *p = peer_get(n, c->servers[i].id);

        bool told = p && p->has_status;

        // A spare receives no entries, so a spare that has not started yet does not hold the others
        // back.
        if (c->servers[i].id == n->opts.id || (!told && c->servers[i].role == RAFT_SPARE))
            continue;
        if (!told)
            return 0;
        if (p->status.knows < least)
            least = p->status.knows;
    }
    return least;
}

void peers_forget_states(struct wf_node *n)
{
    for (unsigned i = 0; i < n->peers->n; i++)
        n->peers->all[i].has_status = false;
}

// Returns 1 if the states agree, 0 if they differ, -1 if they cannot be compared at an index from
// `since` on.
static int agrees(const struct wf_node *n, const struct wf_msg_status *s, uint64_t since)
{
    const struct mark *ours = s->applied >= since ? apply_mark(n, s->applied) : NULL;

    if (ours)
        return memcmp(ours->digest, s->digest, WF_HASH_SIZE) == 0;
    ours = s->mark >= since ? apply_mark(n, s->mark) : NULL;
    return ours ? memcmp(ours->digest, s->mark_digest, WF_HASH_SIZE) == 0 : -1;
}

// Returns how many voters have the same state as this node (verdict 1) or a different one (verdict
// 0).
static unsigned count(const struct wf_node *n, int verdict, uint64_t since)
{
    unsigned k = verdict == 1 && wf_raft_role(node_raft(n), n->opts.id) == RAFT_VOTER;

    for (unsigned i = 0; i < n->peers->n; i++) {
        const struct peer *p = &n->peers->all[i];

        if (p->has_status && wf_raft_role(node_raft(n), p->id) == RAFT_VOTER)
            k += agrees(n, &p->status, since) == verdict;
    }
    return k;
}

bool peers_confirm(const struct wf_node *n, uint64_t since)
{
    return 2 * count(n, 1, since) >= wf_configuration_voters(wf_raft_configuration(node_raft(n)));
}

// Two states differ at the same index. This node stops serving if its state differs from that of a
// majority. If no majority is known either way, it stops serving if its state differs from that of a
// leader that is not fenced.
static void judge(struct wf_node *n, uint64_t from, const struct wf_msg_status *m)
{
    unsigned voters = wf_configuration_voters(wf_raft_configuration(node_raft(n)));
    bool majority = count(n, 0, 0) > voters / 2;
    char why[200];

    if (!majority && (from != node_leader(n) || m->fenced || count(n, 1, m->applied) > voters / 2))
        return;
    snprintf(why, sizeof why,
             "state differs from %s at index %llu; it is replaced when other voters confirm the "
             "leader's",
             majority ? "the majority's" : "the leader's", (unsigned long long)apply_index(n));
    node_fence(n, apply_index(n), why);
}

// Returns true if the member has applied entries that this leader's log does not have, although they
// were committed. A majority has forgotten them (on_conflict() in node.c), and the member does not know
// that before it gets an entry.
static bool is_beyond_us(const struct wf_node *n, const struct wf_msg_status *m)
{
    return node_leads(n) && m->term == wf_raft_term(node_raft(n)) && !m->fenced &&
           m->applied > wf_raft_last(node_raft(n));
}

void peers_status(struct wf_node *n, uint64_t from, const struct wf_msg_status *m)
{
    struct peer *p = peer_get(n, from);

    WF_ASSERT(p && p->member);
    bool answer = sources_heard(n, p, m);

    if (n->dead)
        return;
    if (p->sources.misled) {
        p->has_status = false;
        if (answer)
            tell_status(n, p);
        roll_compare(n, from, &m->roll); // it may yet learn whom it must not believe
        return;
    }
    if (p->has_status && p->status.leader == from && m->leader == 0 && p->status.term == m->term &&
        m->term == wf_raft_term(node_raft(n)))
        wf_node_suspect(n, from); // the leader has stepped down, although we still hear it
    p->status = *m;
    p->status.sources.list = (struct wf_bytes){0};
    p->has_status = true;
    p->status_ms = node_now_ms(n);
    roll_heard(n, p);
    clock_heard(n, &p->clock, &m->clock);
    p->step.looked_at = 0;
    // A peer that has just met us needs our stamp to measure our clock.
    if (step_look(n, p) || m->clock.echo == 0 || answer)
        tell_status(n, p);
    roll_compare(n, from, &m->roll); // the peer takes a roll only from who is in step
    if (is_beyond_us(n, m))
        wf_guard_write_barrier(n->guard);
    if (!n->fenced && agrees(n, m, 0) == 0) {
        judge(n, from, m);
    } else if (n->fenced && !take_busy(n) &&
               count(n, 1, n->fence.index) >
                   wf_configuration_voters(wf_raft_configuration(node_raft(n))) / 2) {
        node_unfence(n); // the other state was the wrong one
    }
}

void peers_turn(struct wf_node *n)
{
    bool all = step_moved(n);

    if (all)
        sources_review(n);
    for (unsigned i = 0; i < n->peers->n; i++) {
        struct peer *p = &n->peers->all[i];

        if (p->member && (step_look(n, p) || all))
            tell_status(n, p);
    }
}

// A member that takes in a state image applies nothing meanwhile. Only the leader knows that.
static void note_progress(struct wf_node *n, struct peer *p, uint64_t now)
{
    if (p->moved_ms == 0 || p->status.fenced || p->status.applied != p->applied ||
        p->applied >= wf_raft_commit(node_raft(n)) || ship_percent(&p->images) >= 0)
        p->moved_ms = now;
    p->applied = p->status.applied;
}

static void note_direction(struct peer *p, uint64_t now)
{
    if (p->up || p->heard_ms == 0 || now - p->heard_ms > 4 * STATUS_EVERY_MS)
        p->one_way_ms = 0;
    else if (p->one_way_ms == 0)
        p->one_way_ms = now;
}

bool peer_is_one_way(const struct wf_node *n, const struct peer *p)
{
    return !p->up && p->one_way_ms != 0 && n->peers->status_ms - p->one_way_ms >= ONE_WAY_MS;
}

void peers_tick(struct wf_node *n)
{
    uint64_t now = node_now_ms(n);

    if (now - n->peers->status_ms < STATUS_EVERY_MS)
        return;
    n->peers->status_ms = now;
    peers_tell_status(n);
    for (unsigned i = 0; i < n->peers->n; i++) {
        note_progress(n, &n->peers->all[i], now);
        note_direction(&n->peers->all[i], now);
    }
    // A fenced leader hands leadership over. The new leader then sends it a seed.
    if (n->fenced && node_leads(n))
        node_hand_over(n); // tried again at the next tick
}
