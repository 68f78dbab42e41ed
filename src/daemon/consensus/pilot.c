// SPDX-License-Identifier: Apache-2.0
#include "daemon/consensus/pilot.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/telemetry/log.h"
#include "base/version.h"
#include "proto/command.h"
#include "proto/downgrade.h"
#include "state/members/invitations.h"
#include "state/members/liveness.h"
#include "state/members/stand_ins.h"

enum {
    LOOK_MS = 500,    // between two looks at the record, unless something has happened
    STEADY_MS = 5000, // all but a death and its end last so long before they are on record
    RETRY_MS = 2000,
    RETURN_MS = 3000, // from a restarted member's first packet until it counts as heard
};

struct pilot_look {
    struct wf_pilot *p;
    struct wf_node *node;
    const struct wf_node_status *s;
    const struct wf_gossip_seen *seen[WF_MEMBERS_MAX]; // NULL: a spare
    struct wf_seat seats[WF_MEMBERS_MAX];
    unsigned n_seats;
    bool invited[WF_MEMBERS_MAX]; // in the order of the status
    struct wf_member newcomer;    // has used its join token and is no member yet; name "": none
};

// --- notes --------------------------------------------------------------------------------------

static bool is_apart(const struct wf_member_status *m)
{
    return m->spurns || (m->misled && m->connected);
}

static enum wf_fitness fitness_of(const struct wf_member_status *m, const struct wf_gossip_seen *g,
                                  bool self)
{
    if (g->health == WF_HEALTH_DOWN)
        return WF_GONE;
    bool heard = g->health == WF_HEALTH_UP || g->health == WF_HEALTH_UDP_IMPAIRED;
    return heard && (self || m->connected) && !m->disk_low && !m->stands_still && !m->clock_off &&
                   !is_apart(m) && g->digest != WF_AGREEMENT_DIFFERS
               ? WF_FIT
               : WF_UNFIT;
}

static bool is_absent(Wf__MemberHealth health)
{
    return health == WF__MEMBER_HEALTH__DOWN || health == WF__MEMBER_HEALTH__SUSPECT;
}

// A restarted member no longer reports its shutdown, but the detector keeps it down for up to a
// minute. Its excuse lasts through that time, unless it goes silent again.
static void note_excuse(struct wf_pilot_notes *n, const struct wf_gossip_view *view,
                        const struct wf_gossip_seen *g, uint64_t now_ms)
{
    unsigned excuse = g->boot == 0 ? WF_NODE_NOT_YET_HEARD : g->conditions & WF_NODE_SHUT_DOWN;

    if (excuse || view->members[view->self].hears[g - view->members].sight != WF_SIGHT_SILENT)
        n->excuse_until = now_ms + RETURN_MS;
    if (excuse || !is_absent((Wf__MemberHealth)g->health))
        n->excuse = excuse;
}

static void take_notes(struct pilot_look *l, unsigned i)
{
    struct wf_pilot *p = l->p;
    struct wf_pilot_notes *n = &p->notes[i];
    const struct wf_member_status *m = &l->s->members[i];
    const struct wf_gossip_seen *g = l->seen[i];

    if (!g || n->id != m->member.id)
        *n = (struct wf_pilot_notes){.id = m->member.id,
                                     .skewed_at = p->now_ms,
                                     .differs_at = p->now_ms,
                                     .disk_low_at = p->now_ms,
                                     .made_at = p->now_ms};
    if (!g)
        return;
    enum wf_fitness fitness = fitness_of(m, g, m->member.id == l->s->self.id);
    bool skewed = llabs(g->clock_ahead_ms) > WF_CLOCK_SKEW_MS / (n->skewed ? 2 : 1);
    bool differs = g->digest == WF_AGREEMENT_DIFFERS;
    if (fitness != n->fitness)
        p->look_at = n->fitness_at = p->now_ms;
    if (skewed != n->skewed)
        n->skewed_at = p->now_ms;
    if (differs != n->differs)
        n->differs_at = p->now_ms;
    if (m->disk_low != n->disk_low || !(m->connected || m->member.id == l->s->self.id))
        n->disk_low_at = p->now_ms; // of a node that is away nothing is known
    n->disk_low = m->disk_low;
    n->fitness = fitness;
    n->skewed = skewed;
    n->differs = differs;
}

// --- verdicts -----------------------------------------------------------------------------------

// After a failure the next look finds the same difference.
static void on_proposed(void *ctx, const struct wf_err *err, uint64_t index, struct wf_bytes result)
{
    (void)err, (void)index, (void)result;
    ((struct wf_pilot *)ctx)->proposing = false;
}

static void propose(const struct pilot_look *l, int request_case, const void *request)
{
    struct wf_command c;
    WF_SCOPED_BUF(b, WF_COMMAND_MAX);

    wf_command_by_node(&c, l->s->self.name, "", request_case, request);
    l->p->proposing =
        wf_command_append(&c, &b) == WF_OK &&
        wf_node_propose_own(l->node, (struct wf_bytes){b.data, b.len}, on_proposed, l->p) == WF_OK;
}

static bool is_certain(const struct wf_gossip_seen *g, Wf__MemberHealth recorded)
{
    if (g->health == WF_HEALTH_UNKNOWN)
        return false;
    if (recorded == WF__MEMBER_HEALTH__DOWN)
        return g->health != WF_HEALTH_SUSPECT;
    return g->health == WF_HEALTH_DOWN || g->health_ms >= STEADY_MS;
}

// Only the conditions that explain an alert are recorded, so that a quick restart writes nothing.
static uint32_t conditions_of(const struct wf_gossip_seen *g, const Wf__MemberVerdict *v)
{
    if (is_absent(v->health))
        return g->conditions & (WF_NODE_EXITS | WF_NODE_NO_INODES);
    return v->disk_low ? g->conditions & WF_NODE_NO_INODES : 0;
}

// True if all members know the verdict's field. The pilot's commands pass no port, which would remove it otherwise.
static bool can_record(const struct pilot_look *l, const char *field)
{
    const ProtobufCMessageDescriptor *d = &wf__member_verdict__descriptor;

    return wf_proto_since(d->name, protobuf_c_message_descriptor_get_field_by_name(d, field)->id) <=
           wf_state_schema(l->p->state);
}

// Fills in the verdict that belongs on record. True if that is news.
static bool judge(const struct pilot_look *l, unsigned i, Wf__MemberVerdict *v)
{
    const struct wf_pilot_notes *n = &l->p->notes[i];
    const struct wf_gossip_seen *g = l->seen[i];
    const struct wf_member_status *m = &l->s->members[i];
    const Wf__MemberVerdict was = wf_liveness_of(l->p->state, m->member.name);

    *v = was;
    if (!g) { // a spare may be down, but must not be a cluster of its own
        v->apart = is_apart(m);
        return v->apart != was.apart;
    }
    if (is_certain(g, was.health))
        v->health = (Wf__MemberHealth)g->health;
    // UDP can pass a NAT that TCP cannot. A voter keeps its verdict, so that its stall pages urgently.
    if (m->one_way && m->member.role != WF_VOTER &&
        (v->health == WF__MEMBER_HEALTH__UP || v->health == WF__MEMBER_HEALTH__UDP_IMPAIRED))
        v->health = WF__MEMBER_HEALTH__ASYMMETRIC;
    if (m->rolled_back_at > was.rolled_back_ms && can_record(l, "rolled_back_ms"))
        v->rolled_back_ms = m->rolled_back_at;
    if (g->clock_known && l->p->now_ms - n->skewed_at >= STEADY_MS)
        v->skew_ms = n->skewed ? g->clock_ahead_ms : 0;
    if (n->differs || (g->digest == WF_AGREEMENT_SAME && l->p->now_ms - n->differs_at >= STEADY_MS))
        v->digest_differs = n->differs;
    if (l->p->now_ms - n->disk_low_at >= STEADY_MS) { // so it has been heard for so long
        v->disk_low = n->disk_low;
        v->certificate_end = m->certificate_end.nearness;
        v->certificate = m->certificate_end.which;
        v->backups_fail =
            m->backup_age_s != WF_NO_BACKUP && m->backup_age_s > WF_BACKUP_LATE_MS / 1000;
    }
    if (l->p->now_ms - n->made_at >= WF_STANDS_STILL_MS + STEADY_MS) {
        v->apart = is_apart(m);
        v->stands_still = m->stands_still && !v->apart && v->health != WF__MEMBER_HEALTH__DOWN;
    }
    // A leader that has started since the member's exit has not heard the reason.
    if (g->boot != 0 && can_record(l, "conditions"))
        v->conditions = conditions_of(g, v);
    if (is_absent(v->health) && l->p->now_ms < n->excuse_until && can_record(l, "conditions"))
        v->conditions |= is_absent(was.health) ? was.conditions & WF_NODE_EXCUSED : n->excuse;
    return v->health != was.health || (v->skew_ms != 0) != (was.skew_ms != 0) ||
           v->digest_differs != was.digest_differs || v->disk_low != was.disk_low ||
           v->stands_still != was.stands_still || v->certificate_end != was.certificate_end ||
           v->certificate != was.certificate || v->backups_fail != was.backups_fail ||
           v->apart != was.apart || v->rolled_back_ms != was.rolled_back_ms ||
           v->conditions != was.conditions;
}

// True if the record lacked something.
static bool commit_verdicts(const struct pilot_look *l)
{
    Wf__MemberVerdict verdicts[WF_MEMBERS_MAX], *news[WF_MEMBERS_MAX];
    Wf__LivenessCommand c = WF__LIVENESS_COMMAND__INIT;

    c.members = news;
    for (unsigned i = 0; i < l->s->n; i++)
        if (judge(l, i, &verdicts[i]))
            news[c.n_members++] = &verdicts[i];
    if (c.n_members > 0)
        propose(l, WF__COMMAND__REQUEST_LIVENESS, &c);
    return c.n_members > 0;
}

// --- the autopilot ------------------------------------------------------------------------------

static void on_moved(void *ctx, const struct wf_err *err)
{
    struct wf_pilot *p = ctx;
    uint64_t before;

    p->moving = false;
    p->move_at = err ? p->now_ms + RETRY_MS : 0;
    if (err && wf_seldom(&p->failed, p->now_ms, &before))
        wf_log(WF_LOG_WARN, "the autopilot's change failed", "why", err->msg, "times_not_logged",
               wf_log_u(before), NULL);
}

static struct wf_seat *seat_of(struct pilot_look *l, const char *name)
{
    for (unsigned i = 0; i < l->n_seats; i++)
        if (strcmp(l->seats[i].name, name) == 0)
            return &l->seats[i];
    return NULL;
}

static void pair(void *ctx, const char *stand_in, const char *voter)
{
    struct wf_seat *s = seat_of(ctx, stand_in);

    if (s)
        s->stands_for = seat_of(ctx, voter);
}

// False if the autopilot is off, or knows too little.
static bool fill_seats(struct pilot_look *l)
{
    for (unsigned i = 0; i < l->s->n; i++) {
        const struct wf_member *m = &l->s->members[i].member;
        if (m->role == WF_SPARE)
            continue;
        if (!l->seen[i] || l->seen[i]->health == WF_HEALTH_UNKNOWN)
            return false;
        l->seats[l->n_seats++] =
            (struct wf_seat){.name = m->name,
                             .region = m->region,
                             .voter = m->role == WF_VOTER,
                             .invited = l->invited[i],
                             .leads = m->id == l->s->self.id,
                             .fitness = l->p->notes[i].fitness,
                             .for_ms = l->p->now_ms - l->p->notes[i].fitness_at};
    }
    return wf_stand_ins_each(l->p->state, pair, l);
}

static void note_invited(void *ctx, const Wf__Member *m)
{
    struct pilot_look *l = ctx;

    for (unsigned i = 0; i < l->s->n; i++) {
        if (strcmp(l->s->members[i].member.name, m->name) == 0) {
            l->invited[i] = true;
            return;
        }
    }
    l->newcomer.role = WF_SPARE;
    snprintf(l->newcomer.name, sizeof l->newcomer.name, "%s", m->name);
    snprintf(l->newcomer.region, sizeof l->newcomer.region, "%s", m->region);
    snprintf(l->newcomer.address, sizeof l->newcomer.address, "%s", m->address);
}

// Adds an invited node as a spare, and makes it a standby once it runs. An admin has asked for this,
// so it also happens while the autopilot is off.
static void admit(const struct pilot_look *l)
{
    struct wf_pilot *p = l->p;

    for (unsigned i = 0; i < l->s->n && !p->moving; i++) {
        const struct wf_member_status *m = &l->s->members[i];
        if (l->invited[i] && m->member.role == WF_SPARE && m->connected)
            p->moving = wf_node_assign(l->node, m->member.name, WF_STANDBY, on_moved, p) == WF_OK;
    }
    if (!p->moving && *l->newcomer.name)
        p->moving = wf_node_add(l->node, &l->newcomer, on_moved, p) == WF_OK;
}

static void move(const struct pilot_look *l)
{
    struct wf_move m = wf_autopilot_move(l->seats, l->n_seats);
    Wf__AutopilotCommand c = WF__AUTOPILOT_COMMAND__INIT;
    struct wf_pilot *p = l->p;

    if (m.kind == WF_MOVE_NONE && (m.seat = wf_autopilot_grow(l->seats, l->n_seats)))
        m.kind = WF_MOVE_PROMOTE;
    if (m.kind == WF_MOVE_PLAN) {
        c.stand_in = m.seat->name;
        c.voter = m.other->name;
        propose(l, WF__COMMAND__REQUEST_AUTOPILOT, &c);
    } else if (m.kind == WF_MOVE_HAND_OVER) {
        p->moving = wf_node_transfer(l->node, "", on_moved, p) == WF_OK;
    } else if (m.kind != WF_MOVE_NONE) {
        enum wf_role role = m.kind == WF_MOVE_PROMOTE ? WF_VOTER : WF_STANDBY;
        p->moving = wf_node_assign(l->node, m.seat->name, role, on_moved, p) == WF_OK;
    }
}

void wf_pilot_look(struct wf_pilot *p, struct wf_node *node, const struct wf_node_status *s,
                   const struct wf_gossip_view *view, uint64_t now_ms)
{
    struct pilot_look l = {.p = p, .node = node, .s = s};
    uint64_t incarnation, configuration;

    p->now_ms = now_ms;
    for (unsigned i = 0; i < s->n; i++) {
        if (s->members[i].member.role != WF_SPARE)
            l.seen[i] = wf_gossip_find(view, s->members[i].member.id);
        take_notes(&l, i);
        if (l.seen[i])
            note_excuse(&p->notes[i], view, l.seen[i], now_ms);
    }
    if (s->state != WF_STATE_LEADER || !s->serving || p->proposing || now_ms < p->look_at)
        return;
    wf_state_membership(p->state, &incarnation, &configuration);
    if (configuration == 0 || configuration != s->configuration)
        return; // the members are on record first
    p->look_at = now_ms + LOOK_MS;
    if (commit_verdicts(&l) || p->moving || s->change_pending || now_ms < p->move_at)
        return;
    wf_invited_each(p->state, note_invited, &l);
    if (fill_seats(&l))
        move(&l);
    admit(&l);
}
