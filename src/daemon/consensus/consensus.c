// SPDX-License-Identifier: Apache-2.0
#include "daemon/consensus/consensus.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/telemetry/log.h"
#include "base/telemetry/log_limit.h"
#include "base/work/work.h"
#include "daemon/consensus/access_watch.h"
#include "daemon/consensus/change_watch.h"
#include "daemon/consensus/checkpoint.h"
#include "daemon/consensus/clerk.h"
#include "daemon/consensus/compactor.h"
#include "daemon/consensus/disk_space_watch.h"
#include "daemon/consensus/disk_watch.h"
#include "daemon/consensus/herald.h"
#include "daemon/consensus/pilot.h"
#include "daemon/consensus/raft_link.h"
#include "daemon/consensus/reporter.h"
#include "daemon/consensus/skipping.h"
#include "daemon/consensus/standing.h"
#include "daemon/consensus/state_fsm.h"
#include "cluster/replication/io/env_uv.h"
#include "cluster/replication/log/log_store_sqlite.h"
#include "cluster/replication/node/bootstrap.h"
#include "cluster/replication/node/node.h"
#include "cluster/replication/transport/peer_net_link.h"

enum {
    STEP_DOWN_MS = 3000,
    NOTE_MS = 10000, // what a state that is made anew may lack; each note is a sync
    ENDPOINTS_MAX = 2 * WF_MEMBERS_MAX,
};

struct wf_consensus {
    struct wf_consensus_options o;
    struct wf_thread thread;
    uv_timer_t patience; // limits the wait for a hand-over of leadership when stopping
    struct wf_hub hub;   // answers the ports of all others

    struct wf_env_uv env;
    struct wf_log_store *store;
    struct wf_peer_net *net;
    struct wf_raft_dialer dialer;
    struct wf_state_fsm fsm;
    struct wf_state_reader *reader; // sees the state as other threads do
    struct wf_checkpoint checkpoint;
    struct wf_compactor compactor;
    struct wf_disk_watch disk;
    struct wf_disk_space_watch disk_space;
    struct wf_herald herald;
    struct wf_access_watch access;
    struct wf_change_watch changes;
    struct wf_standing standing; // includes the node
    struct wf_clerk clerk;
    struct wf_liaison liaison;
    struct wf_node_identity identity;

    struct wf_reporter reporter;
    struct wf_pilot pilot;
    const char *endpoints[ENDPOINTS_MAX]; // from the configuration
    struct {
        uint64_t index, access, members, ms;
    } noted;                        // as they were when note_committed() last wrote
    uint64_t storage_at, second_at; // see wf_thread_every()
    uint64_t storage_rounds;
    bool stopped, closing;
    struct wf_seldom kept; // limits the log lines about failed hand-overs
};

// --- the node's events ---------------------------------------------------------------------------

static void on_applied(void *ctx, uint64_t index)
{
    struct wf_consensus *c = ctx;
    wf_access_watch_look(&c->access); // before any other thread learns that the entry is applied
    wf_hub_pages(&c->hub, wf_state_pages(c->o.state));
    wf_hub_applied(&c->hub, index);
}

static void on_change(void *ctx)
{
    struct wf_consensus *c = ctx;
    if (!c->standing.node || c->clerk.stopping)
        return;
    wf_standing_look(&c->standing);
    wf_reporter_look(&c->reporter, c->standing.node, &c->standing.status);
}

static void on_fatal(void *ctx, const struct wf_err *why)
{
    struct wf_consensus *c = ctx;
    c->o.fatal(c->o.ctx, why);
}

static void on_gossip(void *ctx, uint64_t from, struct wf_bytes packet)
{
    wf_liaison_heard(&((struct wf_consensus *)ctx)->liaison, from, packet);
}

static void on_sources(void *ctx, struct wf_bytes list)
{
    wf_board_set_believed(&((struct wf_consensus *)ctx)->hub.board, list);
}

// Requires that the standing was looked at just now.
static void look_at_gossip(struct wf_consensus *c)
{
    wf_liaison_look(&c->liaison, c->standing.node, &c->standing.status, c->store);
    c->hub.board.round_trip_us = wf_gossip_longest_round_trip_us(&c->liaison.view);
    wf_pilot_look(&c->pilot, c->standing.node, &c->standing.status, &c->liaison.view,
                  uv_now(&c->thread.loop));
}

static void on_handed_over(void *ctx, const struct wf_err *err)
{
    struct wf_consensus *c = ctx;
    uint64_t before;
    if (!err)
        wf_disk_watch_handed(&c->disk, wf_clock_mono_ns());
    else if (wf_seldom(&c->kept, uv_now(&c->thread.loop),
                       &before)) // the node tries again each second
        wf_log(WF_LOG_WARN, "leadership transfer failed", "why", err->msg, "times_not_logged",
               wf_log_u(before), NULL);
}

static void look_at_disk(struct wf_consensus *c)
{
    wf_mono_ns busy = wf_log_store_sqlite_busy_ns(c->store);
    bool leading = c->standing.status.state == WF_STATE_LEADER && c->standing.status.n > 1;
    if (wf_disk_watch_look(&c->disk, wf_clock_mono_ns(), busy, leading))
        (void)wf_node_transfer(c->standing.node, "", on_handed_over,
                               c); // after an error, the next look tries again
    wf_node_set_disk_low(c->standing.node, wf_disk_space_watch_look(&c->disk_space));
}

// Stop the node if its state is damaged. The readers on the front threads or the image writer on
// the thread pool have found the damage.
static void look_at_state(struct wf_consensus *c)
{
    struct wf_err err;
    if (!wf_state_damaged(c->o.state))
        return;
    wf_fail_reason(
        &err, WF_DATA_LOSS, WF_WHY_STATE_DAMAGED,
        "the state in %s is damaged on disk; it is rebuilt from the log at the next start",
        c->o.state_dir);
    c->o.fatal(c->o.ctx, &err);
}

// A node whose readers miss commits would accept alerts and page nobody.
static void check_readers(struct wf_consensus *c)
{
    struct wf_err err;
    if (wf_state_fsm_check_reader(&c->fsm, c->reader, &err) != WF_OK)
        on_fatal(c, &err);
}

static void on_noted(void *ctx, const struct wf_err *err)
{
    struct wf_consensus *c = ctx;
    if (err && !c->clerk.stopping)
        on_fatal(c, err);
}

// A node that loses its state must not forget whom it has shut out, nor what it pages for (decision 0151).
static void note_committed(struct wf_consensus *c, bool at_once)
{
    uint64_t access = wf_state_access(c->o.state), now = uv_now(&c->thread.loop), incarnation,
             members;
    struct wf_entry_id entry = wf_node_committed(c->standing.node);
    // After a start the node does not know at first that all of its state is committed.
    if (entry.index == c->noted.index || entry.index < wf_state_applied(c->o.state) ||
        wf_node_age_ms(c->standing.node) < 0)
        return;
    wf_state_membership(c->o.state, &incarnation, &members);
    if (!at_once && access == c->noted.access && members == c->noted.members &&
        now - c->noted.ms < NOTE_MS)
        return;
    c->noted = (typeof(c->noted)){entry.index, access, members, now};
    wf_log_store_sqlite_set_committed(c->store, entry, on_noted, c);
}

static void look_at_backups(struct wf_consensus *c)
{
    struct wf_node_identity self; // a node that joined learns the incarnation late
    c->store->identity(c->store->ctx, &self);
    uint64_t life = c->o.backups ? wf_state_life(c->o.state, self.incarnation) : 0;
    const struct wf_backup_moment now = {.time = wf_node_knows_time(c->standing.node)
                                                     ? wf_node_time(c->standing.node)
                                                     : wf_clock_unix_ms(),
                                         .incarnation = life ? life : self.incarnation};
    // Until this incarnation is on record, the state belongs to the one before: it is not current.
    if (c->o.backups)
        wf_backup_feed_look(c->o.backups, c->o.state, &now, c->hub.board.view.ready && life != 0);
    if (c->o.backups && wf_backup_feed_is_slow(c->o.backups, wf_clock_mono_ns()))
        wf_log(WF_LOG_WARN, "a backup has been running for a minute: check its folder or program",
               NULL);
    wf_node_set_pager_key(c->standing.node, wf_pager_key_number(c->o.key));
    wf_node_set_certificate_end(c->standing.node,
                                wf_tls_end(c->dialer.tls, wf_node_time(c->standing.node)));
    wf_node_set_backup_age(c->standing.node,
                           c->o.backups ? wf_backup_feed_age(c->o.backups) : WF_NO_BACKUP);
}

// Any machine with a node's certificate can refuse ours. Only a member's word counts.
static bool is_shut_out(const struct wf_consensus *c)
{
    const struct wf_node_status *s = &c->standing.status;
    bool refused = wf_tls_is_revoked(c->dialer.tls);
    for (unsigned i = 0; i < s->n; i++)
        refused |= strcmp(s->members[i].member.name, wf_raft_dialer_refused_by(&c->dialer)) == 0;
    return refused && s->leader_id == 0;
}

// Checkpoints and the compactor alternate, because a running checkpoint makes a compaction wait.
static void maintain_storage(struct wf_consensus *c)
{
    if (c->storage_rounds++ % 2 == 0) {
        check_readers(c);
        wf_checkpoint_look(&c->checkpoint, c->o.state);
    } else {
        wf_compactor_poll(&c->compactor, c->standing.node, &c->standing.status);
    }
}

static void beat(void *ctx)
{
    struct wf_consensus *c = ctx;
    atomic_store(&c->hub.board.turned_at, wf_clock_mono_ns());
    if (c->o.on_beat)
        c->o.on_beat();
    if (c->clerk.stopping || c->o.parked)
        return;
    note_committed(c, false);
    look_at_disk(c);
    look_at_state(c);
    wf_access_watch_look(&c->access); // the state may have been replaced
    wf_hub_pages(&c->hub, wf_state_pages(c->o.state));
    wf_standing_look(&c->standing);
    wf_raft_dialer_look(&c->dialer, c->standing.status.state == WF_STATE_LEADER,
                        c->standing.status.leader_id != 0);
    c->hub.board.shut_out = is_shut_out(c);
    wf_reporter_look(&c->reporter, c->standing.node, &c->standing.status);
    look_at_gossip(c);
    look_at_backups(c);
    if (wf_thread_every(&c->thread, &c->storage_at, 100))
        maintain_storage(c);
    if (wf_thread_every(&c->thread, &c->second_at, 1000)) {
        wf_lag_measure(&c->standing.lag, &c->standing.status);
        wf_metric_set(c->clerk.metric.inbox_depth, (double)wf_mailbox_depth(c->hub.inbox));
        wf_state_drop_results(c->o.state);
        if (c->o.skips)
            wf_skipping_trim_log(c->o.skips, c->standing.node, &c->standing.status);
    }
    wf_change_watch_poll(&c->changes, &c->hub, c->o.revoked, c->liaison.gossip);
}

// --- stopping ------------------------------------------------------------------------------------

static void on_transferred(void *ctx, const struct wf_err *err)
{
    struct wf_consensus *c = ctx;
    if (err)
        wf_log(WF_LOG_WARN, "leadership transfer failed", "why", err->msg, NULL);
    if (uv_is_active((uv_handle_t *)&c->patience)) {
        uv_timer_stop(&c->patience);
        wf_thread_done(&c->thread);
    }
}

static void on_patience(uv_timer_t *t)
{
    struct wf_consensus *c = t->data;
    wf_log(WF_LOG_WARN, "leadership transfer timed out", NULL);
    wf_thread_done(&c->thread);
}

static void step_down(struct wf_consensus *c)
{
    c->standing.stepping_down = true;
    wf_standing_look(&c->standing);
    uv_timer_start(&c->patience, on_patience, STEP_DOWN_MS, 0);
    if (c->standing.status.state != WF_STATE_LEADER || c->standing.status.n <= 1 ||
        wf_node_transfer(c->standing.node, "", on_transferred, c) != WF_OK)
        on_transferred(c, NULL);
}

// A large change set is being applied (decision 0098), or a long log replayed.
static void on_busy(void *ctx)
{
    struct wf_consensus *c = ctx;
    wf_work_progress();
    if (!wf_node_keep_alive(c->standing.node))
        return;
    wf_raft_dialer_flush(&c->dialer);
    c->thread.steps++; // the loop is not stuck
}

static void on_stopped(void *ctx)
{
    struct wf_consensus *c = ctx;
    c->standing.node = NULL;
    wf_state_on_busy(c->o.state, NULL, NULL);
    c->stopped = true;
    wf_hub_send(&c->hub);
    wf_thread_done(&c->thread);
}

static void stop(struct wf_consensus *c)
{
    note_committed(c, true);
    c->clerk.stopping = true;
    uv_timer_stop(&c->patience);
    wf_herald_stop(&c->herald);
    wf_compactor_stop(&c->compactor);
    wf_node_stop(c->standing.node, on_stopped, c);
}

static void on_links_gone(void *ctx)
{
    struct wf_consensus *c = ctx;
    wf_env_uv_close(&c->env);
}

static void close_all(struct wf_consensus *c)
{
    WF_ASSERT(c->stopped || !c->net);
    c->closing = true;
    uv_close((uv_handle_t *)&c->patience, NULL);
    wf_thread_end(&c->thread);
    wf_raft_dialer_close(&c->dialer, on_links_gone, c);
}

static void step(void *ctx, enum wf_ending step)
{
    struct wf_consensus *c = ctx;
    if (c->o.parked && step != WF_STEP_CLOSE)
        wf_thread_done(&c->thread);
    else if (step == WF_STEP_YIELD)
        step_down(ctx);
    else if (step == WF_STEP_DRAIN)
        stop(ctx);
    else
        close_all(ctx);
}

// --- words from other threads --------------------------------------------------------------------

static bool is_member(const struct wf_consensus *c, const char *name)
{
    for (unsigned i = 0; i < c->standing.status.n; i++)
        if (strcmp(c->standing.status.members[i].member.name, name) == 0)
            return true;
    return false;
}

static void take_link(void *ctx, void *parcel)
{
    struct wf_consensus *c = ctx;
    char peer[WF_USER_NAME_MAX + 1];
    if (c->clerk.stopping || c->o.parked) {
        wf_conn_parcel_free(parcel);
        return;
    }
    struct wf_link *link = wf_raft_link_adopt(&c->dialer, parcel, peer);
    if (link && is_member(c, peer))
        wf_raft_link_is_member(link);
    if (link)
        wf_node_accept(c->standing.node, link, peer);
}

static void drop_link(void *parcel)
{
    wf_conn_parcel_free(parcel);
}

void wf_consensus_deliver(struct wf_consensus *c, struct wf_conn_parcel *parcel)
{
    if (wf_thread_send(&c->thread, parcel) == WF_OK)
        return;
    wf_metric_add(c->clerk.metric.links_dropped, 1);
    wf_conn_parcel_free(parcel);
}

static void set_tls(void *ctx, struct wf_tls *tls)
{
    struct wf_consensus *c = ctx;
    if (!c->closing)
        wf_raft_dialer_set_tls(&c->dialer, tls);
}

static void woken(void *ctx)
{
    struct wf_consensus *c = ctx;
    wf_hub_receive(&c->hub);
    wf_liaison_forward(&c->liaison, c->standing.node);
    if (c->liaison.changed && !c->clerk.stopping) {
        wf_standing_look(&c->standing);
        look_at_gossip(c);
    }
}

static void turn(void *ctx)
{
    wf_hub_send(&((struct wf_consensus *)ctx)->hub);
}

static const struct wf_thread_work work = {.name = "consensus",
                                           .long_turns = true,
                                           .early_beats = true,
                                           .woken = woken,
                                           .turn = turn,
                                           .beat = beat,
                                           .set_tls = set_tls,
                                           .step = step,
                                           .take = take_link,
                                           .drop = drop_link};

// --- life ----------------------------------------------------------------------------------------

// Set up the parts that show the status of the node and answer requests.
static void hire(struct wf_consensus *c)
{
    c->standing = (struct wf_standing){.state = c->o.state,
                                       .board = &c->hub.board,
                                       .revoked = c->o.revoked,
                                       .disk = &c->disk,
                                       .lag.metrics = c->o.metrics};
    c->clerk =
        (struct wf_clerk){.state = c->o.state, .standing = &c->standing, .reporter = &c->reporter};
    c->pilot.state = c->o.state;
    c->clerk.gossip = &c->liaison.view;
    c->clerk.dialer = &c->dialer;
    wf_liaison_init(&c->liaison, &c->thread, c->o.metrics);
    c->hub.take = wf_clerk_take;
    c->hub.ctx = &c->clerk;
    wf_consensus_metrics_init(&c->clerk.metric, c->o.metrics, NULL);
}

// A parked node only reads its log, and can page without it.
static int open_store(struct wf_consensus *c, struct wf_err *err)
{
    int rc = wf_log_store_sqlite_open(&c->store, c->o.log_dir, &c->thread.loop, c->o.metrics, err);
    if (rc == WF_OK || !c->o.parked)
        return rc;
    wf_log(WF_LOG_WARN,
           "this node cannot read its list of trusted peers. It pages in degraded mode, but serves "
           "no stale reads and transfers no spools",
           "why", err->msg, NULL);
    return WF_OK;
}

int wf_consensus_open(struct wf_consensus **out, const struct wf_consensus_options *opts,
                      struct wf_err *err)
{
    struct wf_consensus *c = calloc(1, sizeof *c);
    if (!c)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    c->o = *opts;
    // One each for the notifier, prober, press, lifeboat, two ACME managers, key rotator and renewer.
    unsigned ports = opts->config->front.threads + 8;
    int rc = wf_hub_init(&c->hub, ports, wf_thread_wake, &c->thread) == WF_OK
                 ? wf_thread_open(&c->thread, &work, c, err)
                 : wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    if (rc != WF_OK) {
        wf_hub_destroy(&c->hub);
        free(c);
        return rc;
    }
    uv_timer_init(&c->thread.loop, &c->patience);
    c->patience.data = c;
    wf_raft_dialer_init(&c->dialer, &c->thread.loop, opts->tls, opts->state);
    wf_access_watch_init(&c->access, opts->state, opts->revoked, &c->dialer, &c->hub.board);
    wf_state_fsm_init(&c->fsm, opts->state, opts->metrics);
    c->fsm.applying = &c->hub.board.applying;
    c->fsm.commands_done = &c->thread.steps;
    c->fsm.feed = opts->backups;
    c->fsm.skips = opts->skips;
    if (opts->backups)
        wf_backup_feed_begin(opts->backups, opts->state);
    wf_checkpoint_init(&c->checkpoint, &c->thread.loop, opts->state_dir, opts->metrics);
    wf_disk_space_watch_init(&c->disk_space, &c->thread.loop, opts->log_dir, opts->metrics);
    wf_disk_space_watch_forecast(&c->disk_space,
                                 opts->backups ? &opts->backups->room_needed : NULL);
    hire(c);
    rc = wf_env_uv_init(&c->env, &c->thread.loop, err);
    WF_ASSERT(rc == WF_OK);
    rc = open_store(c, err);
    if (rc != WF_OK) {
        wf_consensus_free(c);
        return rc;
    }
    if (c->store)
        c->store->identity(c->store->ctx, &c->identity);
    c->standing.store = c->store;
    c->standing.election_timeout_ms = opts->config->raft.election_timeout_ms;
    c->reporter = (struct wf_reporter){
        .config = opts->config, .state = opts->state, .store = c->store, .dialer = &c->dialer};
    c->reporter.seed = opts->seed;
    c->reporter.applied_until = wf_state_head(opts->state, (uint8_t[WF_HASH_SIZE]){0});
    atomic_store(&c->hub.board.applied, wf_state_applied(opts->state));
    c->hub.board.schema = wf_state_schema(opts->state);
    *out = c;
    return WF_OK;
}

int wf_consensus_check_member(const struct wf_consensus *c, struct wf_err *err)
{
    return c->store ? wf_check_not_ended(c->store, err) : WF_OK;
}

wf_unix_ms wf_consensus_left_behind_at(const struct wf_consensus *c)
{
    struct wf_fence fence = {.kept_until = 0};
    if (c->store)
        c->store->fence(c->store->ctx, &fence);
    return wf_reason_is(fence.ended, WF_WHY_LEFT_BEHIND) ? fence.kept_until : 0;
}

const struct wf_node_identity *wf_consensus_identity(const struct wf_consensus *c)
{
    return &c->identity;
}

struct wf_hub *wf_consensus_hub(struct wf_consensus *c)
{
    return &c->hub;
}

struct wf_liaison *wf_consensus_liaison(struct wf_consensus *c)
{
    return &c->liaison;
}

static void fill_options(const struct wf_consensus *c, struct wf_node_options *o)
{
    const struct wf_config *config = c->o.config;
    *o = (struct wf_node_options){.id = c->identity.node_id,
                                  .image_dir = c->o.image_dir,
                                  .metrics = c->o.metrics,
                                  .revocations = &c->access.revocations,
                                  .committed = wf_log_store_sqlite_committed(c->store),
                                  .election_timeout_ms = config->raft.election_timeout_ms,
                                  .heartbeat_timeout_ms = config->raft.heartbeat_ms};
    memcpy(o->name, c->identity.name, sizeof o->name);
    memcpy(o->cluster_id, c->identity.cluster_id, sizeof o->cluster_id);
}

// Collect addresses where moved members may be found. The configuration may know more than the
// record.
static unsigned find_endpoints(struct wf_consensus *c)
{
    const struct wf_config_join *join = c->o.config->join;
    const struct wf_config_bootstrap *b = c->o.config->bootstrap;
    unsigned n = 0;
    for (unsigned i = 0; join && i < join->endpoints_count && n < ENDPOINTS_MAX; i++)
        c->endpoints[n++] = join->endpoints[i];
    for (unsigned i = 0; b && i < b->members_count && n < ENDPOINTS_MAX; i++)
        c->endpoints[n++] = b->members[i].address;
    return n;
}

static void start_compactor(struct wf_consensus *c)
{
    c->compactor = (struct wf_compactor){.loop = &c->thread.loop,
                                         .state = c->o.state,
                                         .state_dir = c->o.state_dir,
                                         .store = c->store,
                                         .board = &c->hub.board,
                                         .fatal = on_fatal,
                                         .ctx = c};
    c->fsm.replaced = wf_compactor_state_replaced;
    c->fsm.replaced_ctx = &c->compactor;
    wf_compactor_start(&c->compactor);
}

int wf_consensus_start(struct wf_consensus *c, struct wf_err *err)
{
    struct wf_peer_net_options net = {.env = &c->env.env,
                                      .dialer = &c->dialer.dialer,
                                      .store = c->store,
                                      .metrics = c->o.metrics,
                                      .address = c->o.config->advertise,
                                      .endpoints = c->endpoints,
                                      .n_endpoints = find_endpoints(c)};
    struct wf_node_events events = {c,         on_applied, on_change, on_fatal,
                                    on_gossip, on_busy,    on_sources};
    struct wf_node_options options;
    if (c->o.parked) {
        wf_standing_park(&c->standing, c->o.parked);
        return WF_OK;
    }
    int rc = wf_state_reader_open(&c->reader, c->o.state, err);
    if (rc == WF_OK)
        rc = wf_peer_net_link_new(&c->net, &net, err);
    if (rc != WF_OK)
        return rc;
    fill_options(c, &options);
    start_compactor(c);
    rc = wf_node_start(&c->standing.node, &options, &c->env.env, c->store, c->net, &c->fsm.fsm,
                       &events, err);
    if (rc != WF_OK)
        return rc;
    wf_access_watch_look(&c->access); // the state may have been made anew
    wf_state_on_busy(c->o.state, on_busy, c);
    wf_herald_start(&c->herald, &c->env.env, &c->dialer, c->o.state, c->store, c->standing.node);
    wf_standing_look(&c->standing);
    look_at_gossip(c);
    return WF_OK;
}

struct wf_thread *wf_consensus_thread(struct wf_consensus *c)
{
    return &c->thread;
}

void wf_consensus_free(struct wf_consensus *c)
{
    if (!c)
        return;
    if (!c->closing) {
        close_all(c);
        uv_run(&c->thread.loop, UV_RUN_DEFAULT);
    }
    if (c->net)
        wf_peer_net_link_free(c->net);
    if (c->o.parked && c->store)
        wf_log_store_sqlite_leave(c->store);
    else
        wf_log_store_sqlite_free(c->store);
    wf_state_reader_close(c->reader);
    wf_access_watch_free(&c->access);
    wf_liaison_destroy(&c->liaison);
    wf_thread_close(&c->thread);
    wf_hub_destroy(&c->hub);
    free(c);
}
