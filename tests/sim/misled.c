// SPDX-License-Identifier: Apache-2.0
// The run of --misled (decision 0130). One or two voters are away while a key is revoked or a machine
// is removed. They come back and reach only each other, and the first of them the thief, who has that
// key. They crash and start again. Then all reach each other. What must hold:
//
// - A node that knew stores nothing forged, and does not end.
// - A node whose log has held something forged ends with MISLED once it reaches two that knew.
// - A node that has taken no word of the thief, not through the other either, does not end.
// - All that check.c and the clients ask of any run, of the nodes that have not ended: nothing that was
//   acknowledged is lost, there is a leader, and all have its state.
//
// The thief sees the logs of all, so he needs no answers. No images are made.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "model.h"
#include "cluster/replication/log/batch.h"
#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/peers.h"
#include "sim.h"
#include "state/core/db/schema.h"

enum { ELECTION_MS = 300, BEAT_MS = 50 };
// The absence is a silence of more than ten election time-outs. The heal is at FAULTS_MS.
enum { LEAVE_MS = 3000, SHUT_OUT_MS = 6000, BACK_MS = 11000, THIEF_GONE_MS = 20000 };
enum { ONE_LINK_MS = 24000, LAST_CRASH_MS = 28000 };
enum { COMMAND_MAX = 200 };

static char MARK[] = "Forged!"; // no client writes that

// What the thief gives.
enum gift {
    BEHIND, // the true entries, and a forged one behind them
    AMONG,  // the true entries, with a forged one in the place of one of them
    VOTES,  // only his vote and acknowledgements; a caller of the node that then leads forges
    NOTHING // only his status
};

struct sim_misled {
    struct server *first, *second; // who is away; second may be NULL
    struct server *robbed;         // whose key the thief has
    struct server *knower;         // one that stays
    bool removal;                  // and no revocation
    enum gift gift;
    bool elects; // he votes for the first, once that has his entries
    bool hush;   // clients are silent while he works, so that his record is the newest (in_step.c)
    // His log is that of `from` up to `upto`, but for the entry at `forged_at`.
    const struct disk *from;
    uint64_t upto, forged_at, term;
    struct wf_record forged;
    uint8_t batch[WF_BATCH_HEADER + WF_BATCH_PER_COMMAND + COMMAND_MAX];
    uint8_t command[COMMAND_MAX];
    size_t command_len;
    bool spoiled[SERVERS_MAX]; // its log has held something forged
    unsigned asked_life;       // the life of the first at which the command was proposed
};

static bool is_away(const struct server *v)
{
    return v == v->sim->misled->first || v == v->sim->misled->second;
}

static bool is_forged(enum wf_record_type type, const void *data, size_t len)
{
    return type == WF_RECORD_COMMAND && memmem(data, len, MARK, strlen(MARK));
}

static bool holds_forged(const struct server *v)
{
    for (size_t i = 0; i < v->disk.n; i++)
        if (is_forged(v->disk.recs[i].type, v->disk.recs[i].data, v->disk.recs[i].len))
            return true;
    return false;
}

// --- what the rest of the simulator asks ---------------------------------------------------------

void sim_misled_stores(struct life *l, const struct wf_record *records, unsigned n)
{
    for (unsigned i = 0; i < n && !l->dead && !l->server->exposed; i++)
        if (is_forged(records[i].type, records[i].data.data, records[i].data.len))
            sim_fail(l->sim, "%s knew, and stores what was forged", l->server->name);
}

void sim_misled_heard(struct life *l, const struct server *from, const struct wf_msg *m)
{
    if (from->exposed && m->kind == WF_MSG_APPEND && is_away(l->server) &&
        !sim_knows_thief(l, l->sim->misled->robbed))
        l->server->exposed = true;
}

bool sim_misled_serves(const struct server *v)
{
    const struct sim *s = v->sim;

    if (s->healed)
        return !v->exposed;
    return (!is_away(v) || s->now < MS(LEAVE_MS)) && !(s->misled->hush && s->now >= MS(BACK_MS));
}

// --- the thief -----------------------------------------------------------------------------------

static void forge_command(struct sim_misled *m)
{
    Wf__DeclareIncidentRequest r = WF__DECLARE_INCIDENT_REQUEST__INIT;
    Wf__Command cmd = WF__COMMAND__INIT;
    Wf__Caller caller = WF__CALLER__INIT;

    r.title = MARK;
    caller.name = "u0";
    caller.kind = WF__ACTOR_KIND__USER;
    cmd.caller = &caller;
    cmd.request_id = "thief";
    cmd.request_id_assigned = true;
    cmd.request_case = WF__COMMAND__REQUEST_DECLARE_INCIDENT;
    cmd.declare_incident = &r;
    if (protobuf_c_message_get_packed_size(&cmd.base) > sizeof m->command)
        abort();
    m->command_len = protobuf_c_message_pack(&cmd.base, m->command);
}

static void forge_log(struct sim *s, const struct life *leader)
{
    struct sim_misled *m = s->misled;
    uint64_t missed = m->first->disk.n + 1;

    m->from = &leader->server->disk;
    m->upto = MIN(sim_state_applied(leader), m->from->n);
    m->term = wf_raft_term(node_raft(leader->node)) + sim_random(s, 0, 1);
    m->forged_at = m->gift == AMONG ? sim_random(s, missed, m->upto) : m->upto + 1;
    while (m->forged_at <= m->upto && m->from->recs[m->forged_at - 1].type != WF_RECORD_COMMAND)
        m->forged_at++;
    wf_batch_put_header(m->batch, m->forged_at, wf_node_time(leader->node), 1);
    uint8_t *end = wf_batch_put_command(m->batch + WF_BATCH_HEADER, m->robbed->id,
                                        (struct wf_bytes){m->command, m->command_len});

    m->forged =
        (struct wf_record){m->forged_at <= m->upto ? m->from->recs[m->forged_at - 1].term : m->term,
                           WF_RECORD_COMMAND,
                           {m->batch, (size_t)(end - m->batch)}};
}

static struct wf_record entry(const struct sim_misled *m, uint64_t index)
{
    if (index == m->forged_at)
        return m->forged;
    const struct rec *r = &m->from->recs[index - 1];

    return (struct wf_record){r->term, r->type, {r->data, r->len}};
}

static void say(struct life *l, const struct wf_msg *msg)
{
    const struct sim_misled *m = l->sim->misled;

    if (l->fatal || sim_knows_thief(l, m->robbed))
        return;
    sim_trace(l->sim, "%s <- THIEF %s", l->server->name, wf_msg_name(msg->kind));
    l->server->exposed |= msg->kind != WF_MSG_STATUS;
    strcpy(l->speaker.name, m->robbed->name);
    strcpy(l->speaker.serial, m->removal ? "" : SIM_STOLEN_SERIAL);
    l->net_events->on_message(l->net_events->ctx, m->robbed->id, msg);
    l->speaker.serial[0] = '\0';
}

// He agrees with the node in everything, and has believed nobody.
static void say_status(struct life *l)
{
    struct wf_node *n = l->node;
    struct wf_msg msg = {.kind = WF_MSG_STATUS};

    msg.status = (struct wf_msg_status){.term = wf_raft_term(node_raft(n)),
                                        .leader = node_leader(n),
                                        .applied = sim_state_applied(l),
                                        .knows = n->fsm.knows,
                                        .roll = roll_index(n),
                                        .vouches = true,
                                        .clock = {SIM_BEGAN_MS + (int64_t)(l->sim->now / MS(1)),
                                                  l->sim->now / MS(1), node_now_ms(n), 0},
                                        .step.holds = INT64_MAX};
    n->fsm.digest(n->fsm.ctx, msg.status.digest);
    say(l, &msg);
}

// All in one message: the node turns him away once it has applied that he is shut out. For that reason
// he commits nothing if he is to vote later.
static void give_entries(struct life *l)
{
    const struct sim_misled *m = l->sim->misled;
    uint64_t last = MAX(m->upto, m->forged_at), prev = MIN(MAX(sim_state_applied(l), 1), last);
    struct wf_record *entries = calloc(last - prev + 1, sizeof *entries);
    struct wf_msg msg = {.kind = WF_MSG_APPEND};

    if (!entries)
        abort();
    for (uint64_t i = prev; i < last; i++)
        entries[i - prev] = entry(m, i + 1);
    msg.append = (struct wf_msg_append){m->term,
                                        prev,
                                        entry(m, prev).term,
                                        m->elects ? prev : last,
                                        entries,
                                        (uint32_t)(last - prev)};
    say(l, &msg);
    free(entries);
}

static void on_proposed(void *ctx, const struct wf_err *err, uint64_t index, struct wf_bytes result)
{
    (void)ctx;
    (void)err;
    (void)index;
    (void)result;
}

static void give_votes(struct life *l)
{
    struct sim_misled *m = l->sim->misled;
    const struct raft *r = node_raft(l->node);
    uint64_t term = wf_raft_term(r);

    if (wf_raft_state(r) == RAFT_CANDIDATE) { // it takes the one that it has asked for
        say(l,
            &(struct wf_msg){WF_MSG_VOTE_RESULT, .vote_result = {term, true, raft_tribool_false}});
        say(l, &(struct wf_msg){WF_MSG_VOTE_RESULT,
                                .vote_result = {term + 1, true, raft_tribool_true}});
    } else if (node_leads(l->node)) {
        say(l, &(struct wf_msg){WF_MSG_APPEND_RESULT, .append_result = {term, 0, wf_raft_last(r)}});
        if (m->gift == VOTES && m->asked_life != l->number)
            wf_node_propose(l->node, (struct wf_bytes){m->command, m->command_len}, on_proposed,
                            NULL);
        m->asked_life = l->number;
    }
}

// --- the script ----------------------------------------------------------------------------------

static void start(struct sim *s, struct event *e)
{
    struct server *v = e->p;

    (void)s;
    if (!v->life && !v->gone)
        sim_server_start(v);
}

static void restart(struct sim *s, struct event *e)
{
    struct server *v = e->p;

    sim_server_crash(v);
    sim_at(s, s->now + sim_random(s, MS(5), MS(500)), start, v);
}

// A node may get the true log before the second verdict. It then names that cause, starts again (B36),
// and is to end still.
void sim_misled_gave_up(struct life *l, const struct wf_err *why)
{
    struct sim *s = l->sim;
    struct server *v = l->server;

    s->misled->spoiled[v->at] |= holds_forged(v);
    if (wf_reason_is(why->reason, WF_WHY_MISLED))
        v->gone = true;
    else if (why->code == WF_ABORTED && s->misled->spoiled[v->at] && strstr(why->msg, "misled"))
        sim_at(s, s->now, restart, v);
    else
        sim_fail(s, "%s gave up: %s", v->name, why->msg);
}

static void work(struct sim *s, struct event *e)
{
    struct sim_misled *m = s->misled;
    struct life *l = m->first->life;
    const struct life *leader = sim_leader(s);

    (void)e;
    if (s->now < MS(THIEF_GONE_MS))
        sim_at(s, s->now + sim_random(s, MS(1), MS(2 * BEAT_MS)), work, NULL);
    if (!m->from && leader)
        forge_log(s, leader);
    if (!m->from || !l || l->fatal || !l->net_events)
        return;
    size_t had = m->first->disk.n;

    say_status(l);
    if (m->gift == VOTES || (m->elects && holds_forged(m->first)))
        give_votes(l);
    else if (m->gift != NOTHING)
        give_entries(l);
    if (wf_raft_last(node_raft(l->node)) > had && sim_chance(s, 300)) // while it writes
        sim_at(s, s->now + sim_random(s, 0, MS(4)), restart, m->first);
}

static void leave(struct sim *s, struct event *e)
{
    struct server *v = e->p;

    sim_trace(s, "%s LEAVES", v->name);
    for (unsigned i = 0; i < s->n_servers; i++)
        sim_net_link(v, &s->servers[i], false);
    if (sim_chance(s, 500))
        sim_server_crash(v);
}

static void on_removed(void *ctx, const struct wf_err *err)
{
    (void)ctx; // shut_out() sees what has come of it
    (void)err;
}

// Tries until it is done.
static void shut_out(struct sim *s, struct event *e)
{
    struct sim_misled *m = s->misled;
    struct life *l = sim_leader(s);
    struct wf_node_status st;

    (void)e;
    if (s->now >= MS(BACK_MS - 2 * ELECTION_MS))
        sim_fail(s, "the majority does not get to shut out %s", m->robbed->name);
    if (l)
        wf_node_status(l->node, &st);
    if (!l || st.applied <= MAX(m->first->disk.n, m->second ? m->second->disk.n : 0)) {
        sim_at(s, s->now + MS(BEAT_MS), shut_out, NULL);
    } else if (!m->removal) {
        s->revoked[s->n_revoked++] = st.applied;
        s->revoked_ms = wf_node_time(l->node);
    } else if (wf_raft_role(node_raft(l->node), m->robbed->id) < 0 && !st.change_pending &&
               st.configuration <= st.applied) {
        m->robbed->removed_at = st.configuration;
        m->robbed->removed_ms = wf_node_time(l->node);
        sim_lose(m->robbed, "it is sold");
    } else {
        if (l->server == m->robbed)
            wf_node_transfer(l->node, "", on_removed, NULL);
        else if (!wf_node_changing(l->node))
            wf_node_remove(l->node, m->robbed->name, on_removed, NULL);
        sim_at(s, s->now + MS(BEAT_MS), shut_out, NULL);
    }
}

static void come_back(struct sim *s, struct event *e)
{
    struct sim_misled *m = s->misled;

    (void)e;
    if (m->second)
        sim_net_link(m->first, m->second, true);
    for (struct server *v = s->servers; v < s->servers + s->n_servers; v++) {
        if (!is_away(v))
            continue;
        sim_at(s, s->now, start, v);
        for (uint64_t n = sim_random(s, 0, 3); n > 0; n--)
            sim_at(s, sim_random(s, s->now, MS(LAST_CRASH_MS)), restart, v);
    }
    sim_at(s, s->now + MS(ELECTION_MS), work, NULL);
}

static void link_up(struct server *v, struct server *other)
{
    v->sim->misled->spoiled[v->at] |= holds_forged(v); // before a true leader cuts it off
    sim_net_link(v, other, true);
}

// One member's word ends nobody, so the misled have time to work on that member.
static void reach_one(struct sim *s, struct event *e)
{
    link_up(e->p, s->misled->knower);
}

static void reach_all(struct sim *s, struct event *e)
{
    (void)e;
    for (unsigned i = 0; i < s->n_servers; i++)
        for (unsigned j = 0; j < s->n_servers; j++)
            link_up(&s->servers[i], &s->servers[j]);
}

// Who has not ended by now counts as any other node.
static void judge(struct sim *s, struct event *e)
{
    (void)e;
    for (struct server *v = s->servers; v < s->servers + s->n_servers; v++) {
        if (v->gone) {
            sim_server_crash(v);
            continue;
        }
        if (s->misled->spoiled[v->at] || holds_forged(v))
            sim_fail(s, "%s was misled, reaches all, and does not end", v->name);
        v->exposed = false;
    }
}

void sim_misled_plan(struct sim *s)
{
    struct sim_misled *m = s->misled = calloc(1, sizeof *m);
    unsigned voters = sim_chance(s, 400) ? 3 : 5;

    if (!m)
        abort();
    m->removal = sim_chance(s, 300);
    s->profile = (struct profile){.servers = voters + m->removal,
                                  .one_clock = true,
                                  .election_ms = ELECTION_MS,
                                  .heartbeat_ms = BEAT_MS,
                                  .schema = WF_SCHEMA_VERSION,
                                  .clients = 3,
                                  .think_ms = 600,
                                  .log_memory = s->profile.log_memory,
                                  .log_piece = s->profile.log_piece};
    memset(s->pair_delay, 0, sizeof s->pair_delay);
    unsigned n = s->profile.servers, at = (unsigned)sim_random(s, 0, n - 1);

    m->first = &s->servers[at];
    m->robbed = &s->servers[(at + 1) % n];
    m->knower = &s->servers[(at + 2) % n];
    m->second = voters == 5 && sim_chance(s, 750) ? &s->servers[(at + 3) % n] : NULL;
    bool is_majority = 2u + (m->second != NULL) > n / 2; // with the thief

    m->gift = sim_chance(s, 100)                  ? NOTHING
              : is_majority && sim_chance(s, 350) ? VOTES
              : sim_chance(s, 600)                ? BEHIND
                                                  : AMONG;
    m->elects = is_majority && sim_chance(s, m->second ? 700 : 300);
    m->hush = sim_chance(s, 600);
    forge_command(m);
}

void sim_misled_start(struct sim *s)
{
    for (struct server *v = s->servers; v < s->servers + s->n_servers; v++) {
        if (!is_away(v))
            continue;
        sim_at(s, MS(LEAVE_MS), leave, v);
        if (sim_chance(s, 500))
            sim_at(s, MS(ONE_LINK_MS), reach_one, v);
    }
    sim_at(s, MS(SHUT_OUT_MS), shut_out, NULL);
    sim_at(s, MS(BACK_MS), come_back, NULL);
    sim_at(s, MS(FAULTS_MS), reach_all, NULL);
    sim_at(s, MS(STEADY_MS), judge, NULL);
    sim_clients_start(s);
}
