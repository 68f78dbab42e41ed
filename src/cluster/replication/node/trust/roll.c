// SPDX-License-Identifier: Apache-2.0
// The roll: the list of nodes that may speak to this node. It holds the members of the newest
// committed membership that this node knows, from its own log or from a member with a newer one,
// and the nodes that a pending change adds. Messages from all other nodes have no effect, and
// neither have messages sent with a revoked certificate. The list of revoked certificates is part
// of the roll; TLS checks it.
//
// A node that was away may not know its leader if the leader joined meanwhile. The members that it
// does know see in its status that its roll is old, and send the newer one. In the same way a
// removed node learns that it was removed. The roll from others counts until our own log has caught
// up.
//
// A node that was away still takes a machine that was removed meanwhile for a member. The same
// holds for a thief with the key of a member, even if the certificate was revoked meanwhile.
// Therefore a node that has just started, or has heard nobody for long, does not listen to any
// member until a second member has said how new its roll is. Until then it reads only messages
// about the roll. If the members do not come to agree, it believes all that any of them says against
// another: a liar can then keep it from hearing anybody, but cannot be heard himself.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits/state.h"
#include "base/memory.h"
#include "base/telemetry/log.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/peers.h"

// Counted in election timeouts.
enum {
    // How long to wait for a second member before listening to one. A member's status arrives eight
    // one-way delays after we dial it, and an election timeout is at least ten (node.c).
    SECOND_WAIT = 1,
    // A member that claims to know more must have sent its roll within this time, if it hears us.
    WORD_WAIT = 3,
    // How long to wait for what members claim to know, counted from when we met the first one. The
    // wait must end: a claim costs a thief nothing, and honest members that were restarted at
    // different places of the log may each know something else. One that can prove its claim does
    // so with one of its next statuses.
    CLAIM_WAIT = 5,
    // A node that heard nobody for this long may have missed that a member was removed and its
    // machine given away.
    SILENCE = 10,
};

enum { CLAIM_WAIT_MS = 2000 }; // at least, for nodes with a short election timeout

static const struct wf_member *find(const struct roll *roll, uint64_t id)
{
    for (unsigned i = 0; i < roll->n; i++)
        if (roll->members[i].id == id)
            return &roll->members[i];
    return NULL;
}

const char *peer_name(const struct wf_node *n, uint64_t id)
{
    const struct wf_member *m = find(&n->peers->roll, id);

    return m ? m->name : "";
}

bool roll_votes(const struct wf_node *n, uint64_t id)
{
    const struct wf_member *m = find(&n->peers->roll, id);

    return (m && m->role == WF_VOTER) || wf_raft_role(node_raft(n), id) == RAFT_VOTER;
}

// --- how new it is ------------------------------------------------------------------------------

uint64_t roll_revoked(const struct wf_node *n)
{
    const struct wf_revocations *r = n->opts.revocations;

    return r ? r->index(r->ctx) : 0;
}

struct wf_roll_index roll_index(const struct wf_node *n)
{
    return (struct wf_roll_index){n->peers->roll.index,
                                  n->peers->revoked != 0 ? n->peers->revoked : roll_revoked(n)};
}

bool roll_vouches(const struct wf_node *n)
{
    // A roll from others is not passed on.
    return n->peers->roll.index != 0 && !n->peers->roll.told && n->peers->revoked == 0;
}

// Returns true if the other node's roll has something that ours does not.
static bool is_newer(const struct wf_node *n, const struct wf_roll_index *theirs)
{
    struct wf_roll_index ours = roll_index(n);

    return theirs->members > ours.members || theirs->revoked > ours.revoked;
}

static void take(struct roll *roll, uint64_t index, const struct raft_configuration *c)
{
    roll->index = index;
    roll->n = 0;
    for (unsigned i = 0; i < c->n && roll->n < WF_MEMBERS_MAX; i++)
        roll->n += wf_member_parse(&c->servers[i], &roll->members[roll->n]) == WF_OK;
}

// Returns false if the bytes are not a membership, or if memory runs out.
static bool take_bytes(struct roll *roll, const struct wf_membership *m)
{
    struct raft_configuration c;

    if (wf_configuration_decode(m->configuration, &c) != WF_OK)
        return false;
    take(roll, m->index, &c);
    raft_configuration_close(&c);
    return true;
}

// --- from our own log --------------------------------------------------------------------------

// Returns the newest committed membership in our log; index 0 if there is none. After a start
// libraft does not know whether the last membership in the log is committed. It is committed if the
// state has applied it. Otherwise the one before is, because only one change runs at a time.
static struct wf_membership newest_in_log(const struct wf_node *n)
{
    struct raft *r = node_raft(n);
    const struct wf_manifest *image = wf_guard_manifest(n->guard);
    struct wf_membership newest = {image->configuration_index, image->configuration};
    uint64_t uncommitted = wf_raft_configuration_uncommitted(r), last = apply_index(n);
    struct wf_record record;

    if (uncommitted > last)
        last = uncommitted - 1;
    for (uint64_t i = wf_raft_first(r); i <= last; i++)
        if (i > newest.index && wf_raft_entry(r, i, &record) && record.type == WF_RECORD_CHANGE)
            newest = (struct wf_membership){i, record.data};
    return newest;
}

// The membership that a joining node was told counts until a member sends a newer one, or until its
// own log has a membership that includes it. The index of the told membership is not compared,
// because no member has confirmed it.
static void begin(struct wf_node *n)
{
    struct wf_membership newest = newest_in_log(n), told;

    if (newest.index > 0)
        (void)take_bytes(&n->peers->roll, &newest);
    n->store->told(n->store->ctx, &told);
    if (told.index > newest.index && !find(&n->peers->roll, n->opts.id) &&
        take_bytes(&n->peers->roll, &told)) {
        n->peers->roll.told = true;
        n->peers->roll.joined = told.index;
        n->peers->roll.index = newest.index;
        n->peers->roll_seen = UINT64_MAX; // makes peers_follow_configuration() see a new membership
    }
    n->peers->roll.begun = true;
}

// Returns true if our log has everything that the leader reported as committed after we last
// accepted a roll from others, up to an entry of the leader's own term. The log then also has the
// membership that made it leader. A leader that is not on the roll proves nothing, and neither
// does this node by leading, unless a majority has answered it since: it may have stood still.
static bool caught_up(const struct wf_node *n)
{
    const struct raft *r = node_raft(n);
    uint64_t leader = node_leader(n), applied = apply_index(n);
    int64_t age_ms = wf_node_age_ms(n);

    return leader != 0 && find(&n->peers->roll, leader) && applied >= n->peers->heard_commit &&
           age_ms >= 0 && node_now_ms(n) - (uint64_t)age_ms > n->peers->believed_ms &&
           wf_raft_term_of(r, applied) == wf_raft_term(r);
}

// Replaces a roll from others by the one in our log. The others may have lied, with an index that
// no log ever reaches.
static void believe_log(struct wf_node *n)
{
    struct wf_membership newest = newest_in_log(n);

    if (newest.index == 0 || !take_bytes(&n->peers->roll, &newest))
        return; // tried again the next time
    n->peers->roll.told = false;
    n->peers->roll.joined = 0;
    n->peers->roll_seen =
        UINT64_MAX; // others may have told a different membership under the same index
}

void roll_follow(struct wf_node *n)
{
    struct raft *r = node_raft(n);
    uint64_t committed = wf_raft_configuration_index(r);
    struct wf_record record;

    if (!n->peers->roll.begun)
        begin(n);
    if (n->peers->roll.told &&
        ((n->peers->roll.joined == 0 && committed == n->peers->roll.index) || caught_up(n)))
        believe_log(n);
    if (committed <= n->peers->roll.index)
        return;
    struct roll next = {.begun = true}; // large, and nearly every call has returned by now
    if (wf_raft_configuration_uncommitted(r) == 0)
        take(&next, committed, wf_raft_configuration(r));
    else if (!wf_raft_entry(r, committed, &record) || // libraft already has the next membership
             !take_bytes(&next, &(struct wf_membership){committed, record.data}))
        return;
    if (n->peers->roll.joined != 0 && !find(&next, n->opts.id))
        n->peers->roll.index = committed; // this membership is older than our joining
    else
        n->peers->roll = next;
}

// --- who speaks --------------------------------------------------------------------------------

static unsigned add(const struct wf_node *n, const struct wf_member *m, struct wf_peer *out,
                    unsigned count)
{
    unsigned at = 0;

    while (at < count && out[at].id != m->id)
        at++;
    if (m->id == n->opts.id || at == WF_MEMBERS_MAX)
        return count;
    const char *place = peers_place(n, m->name);
    out[at] = (struct wf_peer){.id = m->id};
    strcpy(out[at].name, m->name);
    strcpy(out[at].address, place ? place : m->address);
    strcpy(out[at].former, place ? m->address : "");
    return at == count ? count + 1 : count;
}

unsigned roll_list(const struct wf_node *n, struct wf_peer out[WF_MEMBERS_MAX])
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));
    struct wf_member m;
    unsigned count = 0;

    for (unsigned i = 0; i < n->peers->roll.n; i++)
        count = add(n, &n->peers->roll.members[i], out, count);
    if (wf_raft_configuration_uncommitted(node_raft(n)) <= n->peers->roll.index)
        return count;
    for (unsigned i = 0; i < c->n; i++)
        if (wf_member_parse(&c->servers[i], &m) == WF_OK)
            count = add(n, &m, out, count);
    return count;
}

// --- a second member ---------------------------------------------------------------------------

static bool since(const struct wf_node *n, uint64_t ms, unsigned elections)
{
    return node_now_ms(n) - ms >= (uint64_t)elections * n->opts.election_timeout_ms;
}

// Returns true if a second member had time to speak. One that a liar has shut out must dial again first.
static bool waited_for_second(const struct wf_node *n)
{
    return since(n, n->peers->met_ms, n->peers->was_wary ? CLAIM_WAIT : SECOND_WAIT);
}

// Returns true if the member has recently told us how new its own roll is.
static bool speaks(const struct wf_node *n, const struct peer *p)
{
    return p->member && p->status.vouches && !since(n, p->status_ms, SILENCE);
}

// Returns true if the member has claimed, since we met, to know more than we know now. A thief with
// the member's key cannot take this claim back.
static bool claims_newer(const struct wf_node *n, const struct peer *p)
{
    return p->member && p->claimed_ms != 0 && p->claimed_ms >= n->peers->met_ms &&
           is_newer(n, &p->claim);
}

void roll_heard(struct wf_node *n, struct peer *p)
{
    const struct wf_roll_index *theirs = &p->status.roll;

    if (!p->status.vouches || !is_newer(n, theirs))
        return;
    if (!claims_newer(n, p))
        p->claim = *theirs;
    if (theirs->members > p->claim.members)
        p->claim.members = theirs->members;
    if (theirs->revoked > p->claim.revoked)
        p->claim.revoked = theirs->revoked;
    p->claimed_ms = node_now_ms(n);
}

static bool heard_enough(const struct wf_node *n)
{
    unsigned members = 0, heard = 0;
    bool waited = since(n, n->peers->met_ms, CLAIM_WAIT) &&
                  node_now_ms(n) - n->peers->met_ms >= CLAIM_WAIT_MS;

    for (unsigned i = 0; i < n->peers->n; i++) {
        const struct peer *p = &n->peers->all[i];

        members += p->member;
        heard += speaks(n, p);
        if (claims_newer(n, p) && !waited)
            return false; // the member is about to send its newer roll
    }
    return heard >= 2 || heard == members || waited_for_second(n);
}

void roll_free(struct wf_node *n)
{
    while (n->peers->n_lists > 0)
        free((void *)n->peers->lists[--n->peers->n_lists].data);
}

static void meet_again(struct wf_node *n)
{
    n->peers->listens = n->peers->warned = n->peers->heard_story = false;
    n->peers->met_ms = node_now_ms(n);
    n->peers->wary_ms = n->peers->lists_index = 0;
    roll_free(n);
    for (unsigned i = 0; i < n->peers->n; i++) {
        n->peers->all[i].lists = 0;
        n->peers->all[i].accused = false;
    }
}

void roll_met(struct wf_node *n)
{
    if (n->peers->heard_ms == 0 || since(n, n->peers->heard_ms, SILENCE))
        meet_again(n);
    n->peers->heard_ms = node_now_ms(n);
}

// Returns true if there are any.
static bool warn_of_claims(const struct wf_node *n)
{
    bool any = false;

    for (unsigned i = 0; i < n->peers->n; i++) {
        if (!claims_newer(n, &n->peers->all[i]))
            continue;
        any = true;
        if (n->peers->all[i].sources.unclear && !roll_votes(n, n->peers->all[i].id))
            continue; // it may have sent them: sources.c says why they do not count
        wf_log(WF_LOG_WARN,
               "a member reports a newer membership or revocation list, but has not sent it or is "
               "contradicted: this node stops waiting, and ignores every peer that any member has "
               "evicted. If this repeats, the member's key may be stolen: see "
               "docs/runbooks/stolen-node-key.md",
               "member", peer_name(n, n->peers->all[i].id), NULL);
    }
    return any;
}

static bool is_noted(const struct peers *all, struct wf_bytes list)
{
    for (unsigned i = 0; i < all->n_lists; i++)
        if (all->lists[i].len == list.len && memcmp(all->lists[i].data, list.data, list.len) == 0)
            return true;
    return false;
}

// Notes whom a roll shuts out that is told before we listen. Who tells more lists than there is room
// for is shut out himself.
static void note_story(struct wf_node *n, struct peer *by, const struct wf_msg_members *m)
{
    struct peers *all = n->peers;
    struct roll theirs;

    all->heard_story = true;
    if (m->newest.index > roll_index(n).members && take_bytes(&theirs, &m->newest))
        for (unsigned i = 0; i < all->n; i++)
            all->all[i].accused |=
                find(&all->roll, all->all[i].id) && !find(&theirs, all->all[i].id);
    if (m->revoked_at <= roll_revoked(n) || m->revoked.len == 0 || is_noted(all, m->revoked))
        return;
    if (by->lists == LISTS_EACH || all->n_lists == sizeof all->lists / sizeof *all->lists) {
        by->accused = true;
        return;
    }
    void *list = wf_need(malloc(m->revoked.len), "a list of revoked certificates");

    by->lists++;
    all->lists[all->n_lists++] =
        (struct wf_bytes){memcpy(list, m->revoked.data, m->revoked.len), m->revoked.len};
    all->lists_index = MAX(all->lists_index, m->revoked_at);
}

// The members have not come to agree. An honest one shuts out only who is shut out, so all are believed.
static void be_wary(struct wf_node *n)
{
    const struct wf_revocations *r = n->opts.revocations;
    struct peers *all = n->peers;

    all->was_wary = true;
    all->wary_ms = all->believed_ms = node_now_ms(n);
    if (r && all->n_lists > 0 && r->believe(r->ctx, all->lists, all->n_lists))
        all->revoked = MAX(all->revoked, all->lists_index);
}

bool roll_shuns(const struct wf_node *n, const struct peer *p)
{
    return n->peers->wary_ms != 0 && p->accused;
}

bool roll_listens(struct wf_node *n)
{
    if (!n->peers->listens && heard_enough(n)) {
        n->peers->listens = true;
        if (warn_of_claims(n) && n->peers->heard_story)
            be_wary(n);
        roll_free(n);
    }
    return n->peers->listens;
}

static void warn_of_two(struct wf_node *n, uint64_t a, uint64_t b)
{
    const struct wf_member *one = find(&n->peers->roll, a), *other = find(&n->peers->roll, b);
    const struct wf_member *self = find(&n->peers->roll, n->opts.id);

    if (n->peers->warned || !one || !other)
        return;
    // A spare gets no log and never starts to listen, so each change looks like a contradiction.
    if (a == b && self && self->role == WF_SPARE)
        return;
    n->peers->warned = true;
    wf_log(
        WF_LOG_WARN,
        a == b
            ? "a member reports conflicting memberships or revocation lists, and this node waits "
              "some seconds: somebody else may have its key, see docs/runbooks/stolen-node-key.md"
            : "two members report different memberships or revocation lists, and this node waits "
              "some seconds: if one of them was removed, stop its machine",
        "one", one->name, "other", other->name, NULL);
}

// Returns true if this node has a leader. Such a node hears all of the roll from the log. What a
// member says beside the log is a lie, or early: it would shut out the honest members, and nobody
// could take it back.
static bool is_led(const struct wf_node *n)
{
    return n->peers->listens && n->peers->led_ms != 0 && !since(n, n->peers->led_ms, WORD_WAIT);
}

// Hashes the part of m that we do not know yet.
static void hash_news(const struct wf_node *n, const struct wf_msg_members *m,
                      uint8_t out[WF_HASH_SIZE])
{
    struct wf_roll_index ours = roll_index(n);
    struct wf_hash h;

    wf_hash_init(&h);
    if (m->newest.index > ours.members) {
        wf_hash_u64(&h, m->newest.index);
        wf_hash_update(&h, m->newest.configuration.data, m->newest.configuration.len);
    }
    if (m->revoked_at > ours.revoked) {
        wf_hash_u64(&h, m->revoked_at);
        wf_hash_update(&h, m->revoked.data, m->revoked.len);
    }
    wf_hash_final(&h, out);
}

// Returns true if the member recently said something different: two machines use its key.
static bool contradicts_itself(struct wf_node *n, struct peer *by, const struct wf_msg_members *m)
{
    uint8_t told[WF_HASH_SIZE];

    hash_news(n, m, told);
    if (by->told_ms >= n->peers->met_ms && memcmp(told, by->told, sizeof told) != 0)
        by->changed_ms = node_now_ms(n);
    memcpy(by->told, told, sizeof told);
    by->told_ms = node_now_ms(n);
    return by->changed_ms >= n->peers->met_ms && !since(n, by->changed_ms, SECOND_WAIT);
}

// Returns true if the member knows more and has sent it, or still may. A member that does not hear
// us never sends it.
static bool has_a_say(const struct wf_node *n, const struct peer *p)
{
    return speaks(n, p) && is_newer(n, &p->status.roll) &&
           (p->told_ms >= n->peers->met_ms || !since(n, n->peers->met_ms, WORD_WAIT));
}

// Before this node listens, two members must say the same, or one member if no other contradicts
// it.
static bool is_agreed(struct wf_node *n, struct peer *by, const struct wf_msg_members *m)
{
    const struct peer *other = contradicts_itself(n, by, m) ? by : NULL;
    bool alone = true, waited = waited_for_second(n);

    for (unsigned i = 0; i < n->peers->n && !n->peers->listens; i++) {
        const struct peer *p = &n->peers->all[i];

        alone = alone && (p == by || !p->member);
        if (p == by || !has_a_say(n, p))
            continue;
        if (memcmp(p->told, by->told, sizeof p->told) == 0)
            return true;
        other = p;
    }
    if (n->peers->listens || alone)
        return true;
    if (other && waited)
        warn_of_two(n, by->id, other->id);
    return !other && waited;
}

// --- telling each other ------------------------------------------------------------------------

// Sends our roll. revoked: with the list of revoked certificates.
static void send_roll(struct wf_node *n, uint64_t to, bool revoked)
{
    const struct wf_revocations *r = n->opts.revocations;
    struct wf_msg m = {.kind = WF_MSG_MEMBERS};
    struct wf_buf list;

    wf_buf_init(&list, WF_REVOKED_BYTES_MAX);
    m.members.newest.index = n->peers->roll.index;
    if ((!revoked || r->list(r->ctx, &list) == WF_OK) &&
        wf_configuration_encode(n->peers->roll.members, n->peers->roll.n,
                                &m.members.newest.configuration,
                                NULL) == WF_OK) { // if not, tried again at its next status
        m.members.revoked_at = revoked ? r->index(r->ctx) : 0;
        m.members.revoked = (struct wf_bytes){list.data, list.len};
        (void)node_send(n, to, &m);
        raft_free((void *)m.members.newest.configuration.data);
    }
    wf_buf_free(&list);
}

void roll_compare(struct wf_node *n, uint64_t from, const struct wf_roll_index *theirs)
{
    struct wf_roll_index ours = roll_index(n);
    struct wf_msg m = {.kind = WF_MSG_REMOVED};

    if (!roll_vouches(n))
        return;
    if (find(&n->peers->roll, from)) {
        if (theirs->members < ours.members || theirs->revoked < ours.revoked)
            send_roll(n, from, theirs->revoked < ours.revoked);
    } else if (theirs->members < ours.members &&
               wf_raft_role(node_raft(n), from) < 0) { // and no pending change adds it
        m.removed.configuration_index = n->peers->roll.index;
        (void)node_send(n, from, &m);
    }
}

// Returns the index from which on a membership without this node means that it was removed. An
// uncommitted membership that has this node shows only that earlier ones did not know it yet.
static uint64_t member_since(const struct wf_node *n)
{
    struct raft *r = node_raft(n);
    uint64_t known = n->peers->roll.joined != 0 ? n->peers->roll.joined : n->peers->roll.index;
    uint64_t since = find(&n->peers->roll, n->opts.id) ? known : 0;
    uint64_t uncommitted = wf_raft_configuration_uncommitted(r);

    if (uncommitted != 0 && wf_raft_role(r, n->opts.id) >= 0 && uncommitted - 1 > since)
        since = uncommitted - 1;
    return since;
}

// Returns true if this node may believe that it was removed. A machine that was removed while this
// node was away still counts as a member here, so one word is not enough unless this node knows no other
// voter. Such a machine can mislead all who were away, but those are fewer than half of the voters. One
// that is no voter may have joined through anybody. A node that was really removed hears it from all.
static bool are_enough_words(struct wf_node *n, struct peer *by)
{
    unsigned others = 0, words = 0, self = roll_votes(n, n->opts.id);
    unsigned in_log = wf_configuration_voters(wf_raft_configuration(node_raft(n)));
    bool repeated = by->disowns;

    if (!roll_votes(n, by->id))
        return false;
    by->disowns = true;
    for (const struct peer *p = n->peers->all; p < n->peers->all + n->peers->n; p++) {
        others += p->member && roll_votes(n, p->id);
        words += p->member && p->disowns;
    }
    // The machine may have told us the roll.
    others = MAX(others, in_log - (wf_raft_role(node_raft(n), n->opts.id) == RAFT_VOTER));
    if (others == 1 || (words >= 2 && 2 * words >= others + self))
        return true;
    if (!repeated)
        wf_log(WF_LOG_WARN,
               "a member says that this node was removed; it exits if others confirm that",
               "member", by->name, NULL);
    return false;
}

void roll_removed(struct wf_node *n, uint64_t from, uint64_t index)
{
    struct wf_err err;

    if (index <= member_since(n) || !are_enough_words(n, peer_get(n, from)))
        return;
    wf_fail_reason(&err, WF_FAILED_PRECONDITION, WF_WHY_REMOVED,
                   "this node (%s) was removed from the cluster", n->opts.name);
    node_end(n, &err);
}

// A number keeps its name for ever.
static bool is_sound(const struct wf_node *n, const struct roll *roll)
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));
    const struct wf_member *theirs;
    struct wf_member ours;
    bool sound = true;

    for (unsigned i = 0; i < roll->n; i++)
        sound = sound && wf_member_check(&roll->members[i], NULL) == WF_OK;
    for (unsigned i = 0; i < c->n; i++)
        if (wf_member_parse(&c->servers[i], &ours) == WF_OK && (theirs = find(roll, ours.id)))
            sound = sound && strcmp(theirs->name, ours.name) == 0;
    return sound;
}

// Returns false if this is not a membership, or if it does not include this node. A removed node
// gets REMOVED instead.
static bool read_members(const struct wf_node *n, const struct wf_membership *newest,
                         struct roll *out)
{
    return take_bytes(out, newest) && is_sound(n, out) && find(out, n->opts.id);
}

// Takes over the revoked certificates first, so that nobody becomes a member with a revoked
// certificate. That may close the link on which m arrived; the bytes of m are then gone.
void roll_told(struct wf_node *n, uint64_t from, const struct wf_msg_members *m)
{
    const struct wf_revocations *r = n->opts.revocations;
    struct wf_roll_index ours = roll_index(n), theirs = {m->newest.index, m->revoked_at};
    struct roll next = {.begun = true, .told = true};
    struct peer *by = peer_get(n, from);

    if (!n->peers->listens)
        note_story(n, by, m);
    if (!is_newer(n, &theirs) || is_led(n) || !is_agreed(n, by, m))
        return;
    bool others = theirs.members > ours.members && read_members(n, &m->newest, &next);
    if (others)
        sources_told_roll(n, by);
    if (r && theirs.revoked > ours.revoked && r->believe(r->ctx, &m->revoked, 1))
        n->peers->revoked = theirs.revoked;
    if (others) {
        n->peers->roll = next;
        peers_follow_configuration(n);
    }
    n->peers->believed_ms = node_now_ms(n);
}

// Returns to our own list of revoked certificates when our log has caught up, or when no member can
// be heard. Otherwise a lie that revokes the certificates of honest members would last longer than
// the liar.
void roll_tick(struct wf_node *n)
{
    const struct wf_revocations *r = n->opts.revocations;

    if (node_leader(n) != 0)
        n->peers->led_ms = node_now_ms(n);
    if (n->peers->roll.told && n->peers->roll.joined == 0 &&
        since(n, n->peers->heard_ms, SILENCE) && since(n, n->peers->believed_ms, SILENCE)) {
        believe_log(n);
        peers_follow_configuration(n);
    }
    // The liar may have shut out our leader, and gone since.
    bool in_vain = n->peers->wary_ms != 0 && !is_led(n) && since(n, n->peers->wary_ms, SILENCE);

    if (in_vain)
        meet_again(n);
    if (n->peers->was_wary && caught_up(n)) {
        n->peers->was_wary = false;
        n->peers->wary_ms = 0;
    }
    if (n->peers->revoked == 0 || (roll_revoked(n) < n->peers->revoked && !caught_up(n) &&
                                   !in_vain && !since(n, n->peers->heard_ms, SILENCE)))
        return;
    n->peers->revoked = 0;
    r->believe_own(r->ctx);
}
