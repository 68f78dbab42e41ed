// SPDX-License-Identifier: Apache-2.0
#include "daemon/consensus/reporter.h"

#include <stdio.h>
#include <string.h>

#include "base/telemetry/log.h"
#include "daemon/consensus/herald.h"
#include "daemon/runtime/commands.h"

// Log a failure. Each look tries again.
static void complain(struct wf_reporter *r, const char *what, const struct wf_err *err)
{
    uint64_t before;
    if (wf_repeats_say(&r->failures, what, err->reason, wf_clock_mono_ns() / 1000000, &before))
        wf_log(WF_LOG_WARN, "not recorded", "what", what, "why", err->msg, "times_not_logged",
               wf_log_u(before), NULL);
}

// After a temporary refusal (full queue, leadership lost), the next look proposes the beginning
// again.
static void on_begun(void *ctx, const struct wf_err *err, uint64_t index, struct wf_bytes result)
{
    struct wf_reporter *r = ctx;
    (void)index;
    (void)result;
    if (!err)
        return;
    r->begun = false;
    complain(r, "the cluster's beginning", err);
}

static void on_seeded(void *ctx, const struct wf_err *err, uint64_t index, struct wf_bytes result)
{
    (void)index;
    (void)result;
    if (err)
        complain(ctx, "the first settings; run `watchfire settings import`", err);
}

// The first leader proposes the beginning of the cluster. If that leader fails before the command
// is committed, the next leader proposes it. The state machine refuses a second one.
static void begin(struct wf_reporter *r, struct wf_node *node, const struct wf_node_status *s)
{
    if (r->begun || s->applied < s->commit)
        return;
    if (!r->config->bootstrap) {
        wf_log(WF_LOG_ERROR,
               "the cluster cannot bootstrap: the section \"bootstrap\", which names the first "
               "admins, is missing in this node's configuration: put it back, and start the node "
               "again",
               NULL);
        r->begun = true; // log this only once
        return;
    }
    WF_SCOPED_BUF(b, WF_COMMAND_MAX);
    if (wf_command_genesis(r->config, wf_state_knows(r->state), &b) == WF_OK) {
        wf_log(WF_LOG_INFO, "bootstrapping the cluster", "cluster", r->config->cluster.name, NULL);
        r->begun =
            wf_node_propose_own(node, (struct wf_bytes){b.data, b.len}, on_begun, r) == WF_OK;
        if (r->begun && r->seed.len > 0 &&
            wf_node_propose_own(node, r->seed, on_seeded, r) != WF_OK)
            on_seeded(r, &(struct wf_err){.msg = "the proposal was refused"}, 0, r->seed);
    }
}

static void on_recorded(void *ctx, const struct wf_err *err, uint64_t index, struct wf_bytes result)
{
    struct wf_reporter *r = ctx;
    (void)index;
    (void)result;
    if (!err)
        return;
    r->recorded = 0;
    complain(r, "the membership", err);
}

struct comparison {
    const struct wf_node_status *s;
    bool differs;
};

static void compare(void *ctx, const Wf__Member *m)
{
    struct comparison *c = ctx;
    for (unsigned i = 0; i < c->s->n; i++)
        if (strcmp(c->s->members[i].member.name, m->name) == 0)
            c->differs |= strcmp(c->s->members[i].member.address, m->address) != 0;
}

static bool is_on_record(const struct wf_reporter *r, const struct wf_node_status *s,
                         uint64_t our_incarnation)
{
    uint64_t incarnation, configuration;
    struct comparison c = {s, false};
    struct wf_err err; // a damaged state stops the node elsewhere
    wf_state_membership(r->state, &incarnation, &configuration);
    return incarnation == our_incarnation && configuration == s->configuration &&
           wf_state_each_member(r->state, compare, &c, &err) == WF_OK && !c.differs;
}

// Returns true if this leader has already recorded this membership. Stores the addresses for the
// next comparison.
static bool is_told(struct wf_reporter *r, const struct wf_node_status *s)
{
    bool told = s->configuration == r->recorded;
    for (unsigned i = 0; i < s->n; i++) {
        const struct wf_member *m = &s->members[i].member;
        told = told && strcmp(r->places[i].name, m->name) == 0 &&
               strcmp(r->places[i].address, m->address) == 0;
        strcpy(r->places[i].name, m->name);
        strcpy(r->places[i].address, m->address);
    }
    r->recorded = s->configuration;
    return told;
}

// After a recovery, the first leader is the recovered node, because there is no other member yet.
// It signs the proof of the recovery. Later members show this proof to nodes that were left behind.
static int pack_members(struct wf_reporter *r, const struct wf_node_status *s,
                        const struct wf_node_identity *self, struct wf_buf *out, struct wf_err *err)
{
    uint64_t incarnation, configuration;
    int rc = WF_OK;
    wf_state_membership(r->state, &incarnation, &configuration);
    WF_SCOPED_BUF(proof, WF_SIGNED_MAX);
    if (s->configuration > 1 && self->incarnation > 1 && self->incarnation > incarnation)
        rc = wf_herald_sign(r->dialer, self, r->config->advertise, r->applied_until, &proof, err);
    if (rc == WF_OK && wf_command_members(s, self->incarnation, r->asked_by,
                                          (struct wf_bytes){proof.data, proof.len}, out) != WF_OK)
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    return rc;
}

// The current leader records each committed change of the members, also a change that an earlier
// leader made and could not record.
static void record(struct wf_reporter *r, struct wf_node *node, const struct wf_node_status *s)
{
    struct wf_node_identity self; // a node that joined learns the incarnation late
    struct wf_err err;
    if (s->configuration == 0 || is_told(r, s))
        return;
    r->store->identity(r->store->ctx, &self);
    if (is_on_record(r, s, self.incarnation))
        return;
    WF_SCOPED_BUF(b, WF_COMMAND_MAX);
    int rc = pack_members(r, s, &self, &b, &err);
    if (rc != WF_OK)
        complain(r, "the membership", &err);
    if (rc != WF_OK ||
        wf_node_propose_own(node, (struct wf_bytes){b.data, b.len}, on_recorded, r) != WF_OK)
        r->recorded = 0;
}

static void on_handed_over(void *ctx, const struct wf_err *err)
{
    ((struct wf_reporter *)ctx)->handing_over = !err;
}

// A leader cannot know whether the others reach it at its new address, and a wrong one on record
// would cut it off. The next leader records it as it does any member's: when it has a link there.
static void hand_over_if_moved(struct wf_reporter *r, struct wf_node *node,
                               const struct wf_node_status *s)
{
    const wf_mono_ns pause = 5 * UINT64_C(1000000000); // for the others to come, and between tries
    wf_mono_ns now = wf_clock_mono_ns();
    if (r->handing_over || s->n < 2 || !*s->self.address ||
        strcmp(s->self.address, r->config->advertise) == 0 || now < r->hand_over_at)
        return;
    bool first = r->hand_over_at == 0;
    r->hand_over_at = now + pause;
    if (first)
        return;
    r->handing_over = true;
    if (wf_node_transfer(node, "", on_handed_over, r) != WF_OK)
        r->handing_over = false;
}

// A member that is alone has no next leader, and nobody to be cut off from. Returns true if it has moved.
static bool follow_own_move(const struct wf_reporter *r, struct wf_node *node,
                            const struct wf_node_status *s)
{
    struct wf_member_place here;
    if (s->n != 1 || strcmp(s->self.address, r->config->advertise) == 0)
        return false;
    snprintf(here.name, sizeof here.name, "%s", s->self.name);
    snprintf(here.address, sizeof here.address, "%s", r->config->advertise);
    wf_node_set_places(node, &here, 1);
    return true;
}

struct places {
    struct wf_member_place items[WF_MEMBERS_MAX];
    unsigned n;
};

static void add_place(void *ctx, const Wf__Member *m)
{
    struct places *p = ctx;
    if (p->n == WF_MEMBERS_MAX)
        return;
    snprintf(p->items[p->n].name, sizeof p->items[0].name, "%s", m->name);
    snprintf(p->items[p->n++].address, sizeof p->items[0].address, "%s", m->address);
}

// Tell the node the new addresses of members. Every node has them on record, so that members find
// each other again when all of them restart. Returns true if there are new ones: the node's status
// shows them from the next look on.
static bool follow_moves(struct wf_reporter *r, struct wf_node *node)
{
    struct places p = {.n = 0};
    struct wf_err err; // a damaged state stops the node elsewhere
    if (r->moves == wf_state_moves(r->state))
        return false;
    r->moves = wf_state_moves(r->state);
    r->recorded = 0; // an admin may have set an address that the leader does not use
    if (wf_state_each_member(r->state, add_place, &p, &err) == WF_OK)
        wf_node_set_places(node, p.items, p.n);
    return true;
}

void wf_reporter_look(struct wf_reporter *r, struct wf_node *node, const struct wf_node_status *s)
{
    if (follow_moves(r, node))
        return; // what s says would put the old addresses on record again
    if (s->state != WF_STATE_LEADER) {
        r->begun = false;
        r->recorded = 0;
        r->asked_by[0] = '\0';
    } else if (wf_state_last_seq(r->state) == 0) {
        begin(r, node, s);
    } else if (!follow_own_move(r, node, s)) {
        record(r, node, s);
        hand_over_if_moved(r, node, s);
    }
}
