// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/node/node.h"

#include <sys/queue.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits/elections.h"
#include "cluster/replication/node/apply.h"
#include "cluster/replication/node/bootstrap.h"
#include "cluster/replication/node/cluster_clock.h"
#include "cluster/replication/node/membership.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/peers.h"
#include "cluster/replication/node/propose.h"
#include "cluster/replication/node/read_index.h"
#include "cluster/replication/node/snapshot/images.h"
#include "cluster/replication/transport/peer_net.h"

// Voters notice a lost leader at slightly different times. The first candidate waits for the others.
enum { FIRST_TURN_MS = 20 };

struct answer {
    STAILQ_ENTRY(answer) next;
    wf_change_cb cb; // NULL: nobody waits for the answer
    void *ctx;
    struct wf_err err;
};

// A node, its parts, and what no part asks for. The node comes first: its address is that of the
// whole.
struct whole_node {
    struct wf_node node;
    struct cluster_clock clock;
    struct reads reads;
    struct proposals proposals;
    struct images images;
    struct membership membership;
    struct peers peers;
    struct applied applied;

    struct wf_node_events events;
    struct wf_peer_net_events net_events;
    struct wf_timer soon, tick, hasten, stand_again;
    uint64_t suspected; // the term whose leader was believed down when the timer hasten was started
    struct wf_err start_err;         // why the node does not start
    STAILQ_HEAD(, answer) answers;   // to be delivered at the end of the turn
    uint64_t told_applied;           // the index last given to on_applied
    uint64_t leader_seen, term_seen; // at the end of the last turn
    unsigned short state_seen;
    bool guard_gone, net_gone;
    void (*stop_cb)(void *ctx);
    void *stop_ctx;
};

static struct whole_node *whole(const struct wf_node *n)
{
    return (struct whole_node *)n;
}

// --- small things ------------------------------------------------------------------------------

uint64_t node_now_ms(const struct wf_node *n)
{
    return n->env->mono_ns(n->env->ctx) / 1000000u;
}

void node_wake(struct wf_node *n)
{
    n->env->soon(n->env->ctx, &whole(n)->soon);
}

void node_busy(struct wf_node *n)
{
    if (n->started && whole(n)->events.on_busy)
        whole(n)->events.on_busy(whole(n)->events.ctx);
}

void node_show_sources(struct wf_node *n, struct wf_bytes list)
{
    if (whole(n)->events.on_sources)
        whole(n)->events.on_sources(whole(n)->events.ctx, list);
}

struct raft *node_raft(const struct wf_node *n)
{
    return wf_guard_raft(n->guard);
}

bool node_leads(const struct wf_node *n)
{
    return wf_raft_state(node_raft(n)) == RAFT_LEADER;
}

uint64_t node_leader(const struct wf_node *n)
{
    return wf_raft_leader_id(node_raft(n));
}

int node_send(struct wf_node *n, uint64_t to, const struct wf_msg *msg)
{
    return n->net->send(n->net->ctx, to, msg);
}

static void stop_timers(struct wf_node *n)
{
    n->env->timer_stop(n->env->ctx, &whole(n)->tick);
    n->env->timer_stop(n->env->ctx, &whole(n)->hasten);
    n->env->timer_stop(n->env->ctx, &whole(n)->stand_again);
    silence_stop(n);
}

void node_fatal(struct wf_node *n, const struct wf_err *why)
{
    if (n->dead)
        return;
    n->dead = true;
    stop_timers(n);
    if (n->guard)
        wf_guard_fatal(n->guard, why);
    if (n->started)
        whole(n)->events.on_fatal(whole(n)->events.ctx, why);
    else
        whole(n)->start_err = *why;
}

bool node_holds_back(const struct wf_node *n)
{
    return membership_holds_back(n) || clock_unheard(n);
}

void node_hand_over(struct wf_node *n)
{
    if (!membership_busy(n))
        (void)wf_node_transfer(n, "", NULL, NULL);
}

void node_nudge(struct wf_node *n)
{
    uint64_t leader = node_leader(n);

    if (leader != 0 && leader != n->opts.id)
        (void)node_send(n, leader, &(struct wf_msg){.kind = WF_MSG_NUDGE});
    else
        propose_nothing(n);
}

struct answer *node_answer_new(wf_change_cb cb, void *ctx)
{
    struct answer *a = calloc(1, sizeof *a);

    if (!a)
        return NULL;
    a->cb = cb;
    a->ctx = ctx;
    return a;
}

void node_answer(struct wf_node *n, struct answer *a, const struct wf_err *err)
{
    WF_ASSERT(!STAILQ_NEXT(a, next));
    if (err)
        a->err = *err;
    STAILQ_INSERT_TAIL(&whole(n)->answers, a, next);
    node_wake(n);
}

static void deliver_answers(struct wf_node *n)
{
    struct whole_node *w = whole(n);
    struct answer *a = STAILQ_FIRST(&w->answers);

    STAILQ_INIT(&w->answers);
    while (a) {
        struct answer *next = STAILQ_NEXT(a, next);

        if (a->cb)
            a->cb(a->ctx, a->err.code != WF_OK ? &a->err : NULL);
        free(a);
        a = next;
    }
}

// --- the turn ----------------------------------------------------------------------------------

static void notice_leadership(struct wf_node *n)
{
    struct whole_node *w = whole(n);
    struct raft *r = node_raft(n);
    uint64_t leader = node_leader(n), term = wf_raft_term(r);

    if (leader == w->leader_seen && term == w->term_seen && wf_raft_state(r) == w->state_seen)
        return;
    if (w->leader_seen != leader || w->term_seen != term) {
        if (w->leader_seen != 0 && w->leader_seen != n->opts.id)
            forward_lost(n, w->leader_seen);
        read_leader_changed(n);
    }
    // The leader stepped down without a newer term: it no longer hears a majority. Tell the members
    // that still hear this node, so that they need not wait for their timers.
    if (w->state_seen == RAFT_LEADER && w->term_seen == term && leader == 0)
        peers_tell_status(n);
    w->leader_seen = leader;
    w->term_seen = term;
    w->state_seen = wf_raft_state(r);
    n->changed = true;
}

// Asserts what is true between turns.
static void check(const struct wf_node *n)
{
    propose_check(n);
    image_check(n);
    peers_check(n);
}

// Runs after all events of this turn of the loop.
static void on_soon(void *arg)
{
    struct wf_node *n = arg;
    uint64_t applied;

    if (n->dead && !n->stopping)
        return;
    if (!n->stopping) {
        notice_leadership(n);
        peers_turn(n);
        membership_tick(n);
        transfer_tick(n);
        propose_flush(n);
        read_turn(n);
        image_make_turn(n);
        take_turn(n);
    }
    propose_deliver(n);
    read_deliver(n);
    deliver_answers(n);
    if (n->stopping)
        return;
    check(n);
    receive_collect(n);
    applied = apply_index(n);
    if (applied != whole(n)->told_applied) {
        whole(n)->told_applied = applied;
        whole(n)->events.on_applied(whole(n)->events.ctx, applied);
    }
    if (n->changed) {
        n->changed = false;
        whole(n)->events.on_change(whole(n)->events.ctx);
    }
}

static void on_settled(void *ctx)
{
    struct wf_node *n = ctx;

    if (n->dead || n->stopping)
        return;
    if (!n->started)
        apply_again(n);
    apply_catch_up(n);
    peers_follow_configuration(n);
    peers_note_applied(n);
    node_wake(n);
}

static void on_tick(void *arg)
{
    struct wf_node *n = arg;

    if (n->dead || n->stopping)
        return;
    clock_tick(n);
    propose_due(n);
    propose_expire(n);
    forward_expire(n);
    read_tick(n);
    peers_tick(n);
    roll_tick(n);
    sources_tick(n);
    revoking_tick(n);
    recovered_tick(n);
    disk_low_tick(n);
    meeting_tick(n);
    ship_tick(n);
    receive_tick(n);
    metrics_tick(n);
    node_wake(n);
}

static void on_hasten(void *arg)
{
    struct wf_node *n = arg;

    // Do nothing in a newer term: another candidate already stands.
    if (!n->dead && !n->stopping && node_leader(n) == 0 &&
        wf_raft_term(node_raft(n)) == whole(n)->suspected)
        wf_guard_hasten(n->guard);
}

// Every voter's turn can fail: the first may ask before the others have noticed the leader's death, and
// the next may have a shorter log. Or their votes are split. So each candidate gets a second turn.
static void on_stand_again(void *arg)
{
    struct wf_node *n = arg;

    if (!n->dead && !n->stopping && wf_raft_term(node_raft(n)) <= whole(n)->suspected + 1)
        wf_guard_stand_again(n->guard);
}

// Returns how many voters stand for election before that node when the leader is gone.
static unsigned turn_without(const struct wf_node *n, uint64_t leader, uint64_t node)
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));
    unsigned before = 0;

    for (unsigned i = 0; i < c->n; i++)
        if (c->servers[i].role == RAFT_VOTER && c->servers[i].id != leader &&
            c->servers[i].id < node)
            before++;
    return before;
}

void wf_node_suspect(struct wf_node *n, uint64_t id)
{
    if (n->dead || n->stopping || id == 0 || node_leads(n) || id != node_leader(n))
        return;
    // Forget the leader now, so that this node can vote. All voters hear of the failure at about
    // the same time. The first candidate must have asked for votes in a new term before the next
    // one stands; otherwise the votes are split and an election timeout is lost. That takes two and
    // a half round trips, and an election timeout is ten.
    whole(n)->suspected = wf_raft_term(node_raft(n));
    wf_raft_forget_leader(node_raft(n));
    uint64_t turn = turn_without(n, id, n->opts.id), turns = turn_without(n, id, UINT64_MAX);
    n->env->timer_start(n->env->ctx, &whole(n)->hasten,
                        FIRST_TURN_MS + turn * n->opts.election_timeout_ms / 4, 0);
    n->env->timer_start(n->env->ctx, &whole(n)->stand_again,
                        FIRST_TURN_MS + (turns + turn) * n->opts.election_timeout_ms / 4, 0);
    node_wake(n);
}

// --- messages ----------------------------------------------------------------------------------

static void dispatch_own(struct wf_node *n, uint64_t from, const struct wf_msg *m)
{
    switch (m->kind) {
    case WF_MSG_CONFIRM:
        read_confirm(n, from, &m->confirm);
        break;
    case WF_MSG_CONFIRM_OK:
        read_confirmed(n, from, &m->confirm);
        break;
    case WF_MSG_READ_INDEX:
        read_asked(n, from, &m->read_index);
        break;
    case WF_MSG_READ_INDEX_RESULT:
        read_told(n, from, &m->result);
        break;
    case WF_MSG_FORWARD:
        forward_receive(n, from, &m->forward);
        break;
    case WF_MSG_FORWARD_RESULT:
        forward_result(n, from, &m->result);
        break;
    case WF_MSG_NUDGE:
        propose_nothing(n);
        break;
    case WF_MSG_STATUS:
        peers_status(n, from, &m->status);
        break;
    case WF_MSG_MEMBERS:
        roll_told(n, from, &m->members);
        break;
    case WF_MSG_REMOVED:
        roll_removed(n, from, m->removed.configuration_index);
        break;
    case WF_MSG_IMAGE_OFFER:
        receive_offer(n, from, &m->image);
        break;
    case WF_MSG_IMAGE_ACK:
        ship_ack(n, from, &m->image);
        break;
    case WF_MSG_IMAGE_CHUNK:
        receive_chunk(n, from, &m->image);
        break;
    case WF_MSG_IMAGE_REQUEST:
        ship_request(n, from, &m->image);
        break;
    case WF_MSG_GOSSIP:
        if (whole(n)->events.on_gossip)
            whole(n)->events.on_gossip(whole(n)->events.ctx, from, m->gossip);
        break;
    default:
        break; // HELLO is handled by the net
    }
}

static void on_message(void *ctx, uint64_t from, const struct wf_msg *m)
{
    struct wf_node *n = ctx;
    struct peer *peer;

    if (n->dead || n->stopping || from == n->opts.id)
        return;
    peer = peer_get(n, from);
    if (!peer || !peer->member ||
        roll_shuns(n, peer)) { // a stranger's messages have no effect here
        if (m->kind == WF_MSG_STATUS)
            roll_compare(n, from, &m->status.roll);
        return;
    }
    peer->heard_ms = node_now_ms(n);
    roll_met(n);
    uint64_t wary_ms = n->peers->wary_ms;

    // Until this node listens, handle only the messages about who may speak: STATUS, MEMBERS and
    // REMOVED.
    if (!(m->kind >= WF_MSG_STATUS && m->kind <= WF_MSG_REMOVED) && !roll_listens(n))
        return;
    if (m->kind == WF_MSG_MEMBERS)
        (void)roll_listens(n); // the wait must end, also if the leader is a stranger so far
    if (n->peers->wary_ms != wary_ms || !step_heeds(n, peer, m)) // its link may be closed now
        return;
    if (!sources_heed(n, peer, m))
        return;
    if (m->kind >= WF_MSG_VOTE && m->kind <= WF_MSG_TIMEOUT_NOW) {
        if (!meeting_heeds(n, m) || !transfer_heeds(n, from, m))
            return;
        if (m->kind == WF_MSG_APPEND) {
            if (!apply_could(n, &m->append))
                return;
            peers_note_append(n, &m->append);
        }
        if (m->kind == WF_MSG_APPEND_RESULT)
            peers_note_answer(n, peer, &m->append_result);
        wf_guard_receive(n->guard, from, m);
    } else {
        dispatch_own(n, from, m);
    }
}

static void on_peer(void *ctx, uint64_t id, bool up)
{
    struct wf_node *n = ctx;

    if (n->dead || n->stopping || !peers_link(n, id, up))
        return;
    if (!up) {
        forward_lost(n, id);
        // A broken link is the first sign of a dead process.
        wf_node_suspect(n, id);
    }
    n->changed = true;
    node_wake(n);
}

static void on_recovered(void *ctx, const struct wf_msg_hello *by, bool left_behind)
{
    wf_node_recovered(ctx, by, left_behind);
}

void wf_node_accept(struct wf_node *n, struct wf_link *link, const char *peer)
{
    n->net->accept(n->net->ctx, link, peer);
}

// --- guard events ------------------------------------------------------------------------------

static void on_guard_fatal(void *ctx, const struct wf_err *why)
{
    node_fatal(ctx, why);
}

// An applied entry was committed, so every leader has it, unless the voters that acknowledged it
// have forgotten it, for example because a machine was reset to a snapshot. In that case the data
// of this state is lost to the cluster.
static void on_conflict(void *ctx, uint64_t index)
{
    struct wf_node *n = ctx;
    char why[200];

    if (n->fenced || take_busy(n) || index > apply_index(n))
        return;
    snprintf(
        why, sizeof why,
        "the leader's log differs at index %llu, which is applied here: a majority has lost it, or "
        "this node accepted data from a removed peer; the state is being replaced from the leader",
        (unsigned long long)index);
    node_fence(n, apply_index(n), why);
}

static void on_ship(void *ctx, uint64_t to, const struct wf_manifest *m)
{
    ship_start(ctx, to, m, true);
}

static bool have_image(void *ctx, const struct wf_manifest *m)
{
    struct wf_image_info info;
    wf_unix_ms time;

    return wf_manifest_decode(m->data, &time, &info) == WF_OK && info.index == m->index &&
           receive_have(ctx, &info);
}

static void on_install(void *ctx, const struct wf_manifest *m)
{
    take_install(ctx, m);
}

// --- start and stop ----------------------------------------------------------------------------

static void free_node(struct wf_node *n)
{
    ship_stop_all(n);
    roll_free(n);
    sources_free(n);
    revoking_free(n);
    free(n->commands);
    free(n->via);
    free(n->results);
    free(n);
}

static void fill_options(struct wf_node *n, const struct wf_node_options *opts)
{
    struct wf_node_options *o = &n->opts;

    *o = *opts;
    if (o->election_timeout_ms == 0)
        o->election_timeout_ms = WF_ELECTION_TIMEOUT_MS;
    if (o->heartbeat_timeout_ms == 0)
        o->heartbeat_timeout_ms = WF_HEARTBEAT_MS;
    if (o->log_trailing_bytes == 0)
        o->log_trailing_bytes = WF_LOG_TRAILING_BYTES;
    if (o->stock)
        o->guards = 0;
    else if (o->guards == 0)
        o->guards = WF_GUARD_ALL;
    snprintf(n->image_dir, sizeof n->image_dir, "%s", opts->image_dir);
    o->image_dir = n->image_dir;
}

static struct wf_node *new_node(void)
{
    struct whole_node *w = calloc(1, sizeof *w);

    if (!w)
        return NULL;
    w->node.clock = &w->clock;
    w->node.reads = &w->reads;
    w->node.proposals = &w->proposals;
    w->node.images = &w->images;
    w->node.membership = &w->membership;
    w->node.peers = &w->peers;
    w->node.applied = &w->applied;
    return &w->node;
}

static struct wf_node *make_node(const struct wf_node_options *opts, struct wf_env *env,
                                 struct wf_log_store *store, struct wf_peer_net *net,
                                 const struct wf_fsm *fsm, const struct wf_node_events *events)
{
    struct wf_node *n = new_node();
    uint64_t first;

    if (!n)
        return NULL;
    fill_options(n, opts);
    n->env = env;
    n->store = store;
    n->net = net;
    n->fsm = *fsm;
    whole(n)->events = *events;
    whole(n)->net_events =
        (struct wf_peer_net_events){n, on_message, on_peer, on_recovered, recovered_foreign};
    whole(n)->soon = (struct wf_timer){.fire = on_soon, .arg = n};
    whole(n)->tick = (struct wf_timer){.fire = on_tick, .arg = n};
    whole(n)->hasten = (struct wf_timer){.fire = on_hasten, .arg = n};
    whole(n)->stand_again = (struct wf_timer){.fire = on_stand_again, .arg = n};
    STAILQ_INIT(&whole(n)->answers);
    n->backup_age_s = WF_NO_BACKUP;
    peers_begin(n);
    // Start with numbers that no earlier process of this node has used: late answers to that
    // process must not match.
    first = (uint64_t)env->unix_ms(env->ctx) << 20;
    read_begin(n, first);
    propose_begin(n, first, first | (env->mono_ns(env->ctx) & 0xFFFFF));
    n->commands = calloc(WF_ENTRY_COMMANDS_MAX, sizeof *n->commands);
    n->results = calloc(WF_ENTRY_COMMANDS_MAX, sizeof *n->results);
    n->via = calloc(WF_ENTRY_COMMANDS_MAX, sizeof *n->via);
    apply_init(n);
    apply_begin_marks(n);
    store->fence(store->ctx, &n->fence);
    n->fenced = n->fence.why[0] != '\0';
    wf_node_metrics_init(&n->metrics, n->opts.metrics, NULL);
    if (!n->commands || !n->results || !n->via) {
        free_node(n);
        return NULL;
    }
    return n;
}

static int start_guard(struct wf_node *n, struct wf_err *err)
{
    struct wf_guard_options opts = {n->opts.id,
                                    n->opts.name,
                                    n->opts.election_timeout_ms,
                                    n->opts.heartbeat_timeout_ms,
                                    n->opts.guards,
                                    n->fenced ? 0 : apply_index(n),
                                    n->opts.log_memory_bytes,
                                    n->opts.log_piece_bytes};
    struct wf_guard_events events = {n,       on_settled, on_guard_fatal, on_conflict,
                                     on_ship, have_image, on_install};

    return wf_guard_start(&n->guard, &opts, n->env, n->store, n->net, &n->applied->fsm, &events,
                          err);
}

int wf_node_start(struct wf_node **out, const struct wf_node_options *opts, struct wf_env *env,
                  struct wf_log_store *store, struct wf_peer_net *net, const struct wf_fsm *fsm,
                  const struct wf_node_events *events, struct wf_err *err)
{
    struct wf_node *n = make_node(opts, env, store, net, fsm, events);
    struct wf_err local = {0};
    int rc;

    if (!n)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    rc = wf_check_not_ended(store, err);
    if (rc == WF_OK)
        rc = sources_begin(n, err);
    if (rc == WF_OK)
        rc = net->start(net->ctx, &whole(n)->net_events, err);
    if (rc == WF_OK) {
        rc = start_guard(n, &local);
        if (rc != WF_OK && n->dead) { // the error arose inside libraft, whose own error says less
            local = whole(n)->start_err;
            rc = (int)local.code;
        }
        if (rc != WF_OK && err)
            *err = local;
    }
    if (rc != WF_OK) {
        env->timer_stop(env->ctx, &whole(n)->soon);
        free_node(n);
        return rc;
    }
    env->timer_start(env->ctx, &whole(n)->tick, n->opts.heartbeat_timeout_ms,
                     n->opts.heartbeat_timeout_ms);
    receive_collect_soon(n);
    n->started = true;
    *out = n;
    if (n->dead) // an entry has failed; libraft runs by now, and only wf_node_stop() frees it
        events->on_fatal(events->ctx, &whole(n)->start_err);
    return WF_OK;
}

void node_finish_stop(struct wf_node *n)
{
    void (*cb)(void *ctx) = whole(n)->stop_cb;
    void *ctx = whole(n)->stop_ctx;

    if (!n->stopping || !whole(n)->guard_gone || !whole(n)->net_gone || n->jobs_pending > 0)
        return;
    n->env->timer_stop(n->env->ctx, &whole(n)->soon);
    propose_deliver(n);
    read_deliver(n);
    deliver_answers(n);
    free_node(n);
    cb(ctx);
}

static void on_guard_stopped(void *ctx)
{
    struct wf_node *n = ctx;

    n->guard = NULL;
    whole(n)->guard_gone = true;
    node_finish_stop(n);
}

static void on_net_stopped(void *ctx)
{
    struct wf_node *n = ctx;

    whole(n)->net_gone = true;
    node_finish_stop(n);
}

void wf_node_stop(struct wf_node *n, void (*done)(void *ctx), void *ctx)
{
    WF_ASSERT(!n->stopping);
    n->stopping = true;
    whole(n)->stop_cb = done;
    whole(n)->stop_ctx = ctx;
    stop_timers(n);
    membership_abort(n);
    transfer_abort(n);
    image_make_abort(n);
    propose_fail_waiting(n, WF_WHY_STOPPING);
    forward_lost(n, 0);
    read_fail_all(n, WF_WHY_STOPPING);
    n->net->stop(n->net->ctx, on_net_stopped, n);
    wf_guard_stop(n->guard, on_guard_stopped, n);
}
