// SPDX-License-Identifier: Apache-2.0
// ClusterService: the status of this node, and changes of members, which only the leader makes.
// Also revocations, which can take a member away.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/core/context.h"
#include "api/core/write.h"
#include "api/services/cluster_warnings.h"
#include "api/services/forward.h"
#include "api/services/member_health.h"
#include "api/services/rules.h"
#include "base/assert.h"
#include "base/hash.h"
#include "base/text/name.h"
#include "base/version.h"
#include "proto/arena.h"
#include "proto/time.h"
#include "query/storage/compaction.h"
#include "state/members/ca.h"
#include "state/members/second_address.h"
#include "state/paging.h"
#include "net/tls/revoked.h"
#include "watchfire/v1/access.pb-c.h"
#include "watchfire/v1/cluster.pb-c.h"
#include "domain/wording/describe.h"

typedef Wf__Member member;

enum {
    DARK_MS = 2000
}; // a member sends its status every 500 ms; the link to a dark one stands longer

// The data that an ask to the node needs for its answer.
struct question {
    struct wf_api *api;
    struct wf_call *call;
    char name[WF_NODE_NAME_MAX + 1]; // the member concerned
    char by[WF_USER_NAME_MAX + 1];   // who requests the change
    bool repeated;                   // this request was made before
    struct wf_principal who;         // of a revocation
};

static struct question *question_new(struct wf_api *api, struct wf_call *call, const char *name)
{
    struct question *q = calloc(1, sizeof *q);
    if (!q)
        return NULL;
    q->api = api;
    q->call = wf_call_ref(call);
    WF_ASSERT(strlen(name) < sizeof q->name);
    strcpy(q->name, name);
    return q;
}

static void question_end(struct question *q, struct wf_ask *ask)
{
    wf_call_unref(q->call);
    free(q);
    wf_ask_free(ask);
}

// Sends an ask with its question. On failure both are freed and the call has failed.
static void submit(struct wf_api *api, struct wf_call *call, struct question *q, struct wf_ask *ask)
{
    if (!q) {
        wf_ask_free(ask);
        ask = NULL;
    }
    if (wf_api_ask(api, call, ask) != WF_OK && q)
        question_end(q, NULL);
}

// --- status --------------------------------------------------------------------------------------

// A member in the response, with the messages to which it points.
struct shown {
    member m;
    Google__Protobuf__Duration heard, backup, ahead;
    Wf__MemberLag lag;
    Wf__Progress image;
    struct wf_member_sights sights;
};

static Google__Protobuf__Duration *duration(Google__Protobuf__Duration *d, int64_t ms)
{
    wf_duration_init(d, ms);
    return d;
}

static Wf__Progress *progress(Wf__Progress *p, int64_t percent)
{
    wf__progress__init(p);
    p->percent = (uint32_t)percent;
    return percent >= 0 ? p : NULL;
}

static void fill_member(const struct wf_node_status *s, const struct wf_member_status *m,
                        struct shown *x)
{
    member *out = &x->m;
    bool self = m->member.id == s->self.id;
    wf__member__init(out);
    out->id = m->member.id;
    out->name = m->member.name;
    out->region = m->member.region;
    out->address = m->member.address;
    out->role = wf_member_role(m->member.role);
    out->leader = m->is_leader;
    out->connected = self || m->connected;
    if (self || m->heard_ms_ago >= 0)
        out->heard_ago = duration(&x->heard, self ? 0 : m->heard_ms_ago);
    out->applied_index = self ? s->applied : m->applied;
    out->image = progress(&x->image, m->image_percent);
    out->disk_low = m->disk_low;
    out->version = m->version;
    if (m->backup_age_s != WF_NO_BACKUP && m->member.role != WF_SPARE)
        out->backup_age = duration(&x->backup, (int64_t)m->backup_age_s * 1000);
    if (m->clock_known)
        out->clock_ahead = duration(&x->ahead, m->clock_ahead_ms);
    wf__member_lag__init(&x->lag);
    if (self || (s->state == WF_STATE_LEADER && m->lag_bytes >= 0)) {
        x->lag.bytes = self ? 0 : (uint64_t)m->lag_bytes;
        out->lag = &x->lag;
    }
}

static Wf__NodeState state_of(const struct wf_node_status *s)
{
    if (!s->serving)
        return WF__NODE_STATE__FENCED;
    switch (s->state) {
    case WF_STATE_LEADER:
        return WF__NODE_STATE__LEADER;
    case WF_STATE_FOLLOWER:
        return WF__NODE_STATE__FOLLOWER;
    case WF_STATE_CANDIDATE:
        return WF__NODE_STATE__CANDIDATE;
    default:
        return WF__NODE_STATE__STARTING;
    }
}

static void fill_status(const struct wf_api *api, const struct wf_node_ask *answer,
                        Wf__GetClusterStatusResponse *out, char *id, char *origin, char *digest)
{
    const struct wf_node_status *s = &answer->status;
    unsigned in_touch, total = wf_count_voters(s, &in_touch);
    const struct wf_node_identity *identity = api->o.identity;
    out->cluster_id = wf_hex(identity->cluster_id, sizeof identity->cluster_id, id);
    out->origin = wf_hex(identity->origin, sizeof identity->origin, origin);
    out->incarnation = identity->incarnation;
    out->membership_index = s->configuration;
    out->cluster_name = api->o.cluster_name;
    out->node = api->o.node;
    out->state = state_of(s);
    out->term = s->term;
    out->commit_index = s->commit;
    out->applied_index = s->applied;
    for (unsigned i = 0; i < s->n; i++)
        if (s->members[i].is_leader)
            out->leader = s->members[i].member.name;
    out->quorum = in_touch > total / 2;
    out->digest = wf_hex(s->digest, sizeof s->digest, digest);
    out->last_seq = answer->last_seq;
    out->fence_reason = s->fence_reason;
    out->started_by_serve = api->o.started_by_serve;
    out->version = WF_VERSION;
    out->image_index = s->image_index;
    out->first_index = s->first_index;
    out->last_log_index = s->last_index;
    out->last_log_term = s->last_term;
}

// The messages to which the status points.
struct parts {
    Google__Protobuf__Timestamp expires, state, log, time, set_back_from;
    Wf__Progress catch_up;
};

static Google__Protobuf__Timestamp *moment(Google__Protobuf__Timestamp *t, wf_unix_ms at)
{
    wf_timestamp_init(t, at);
    return at != 0 ? t : NULL;
}

static void fill_parts(const struct wf_api *api, const struct wf_node_status *s,
                       Wf__GetClusterStatusResponse *out, struct parts *p)
{
    const struct wf_backup_ages *b = api->o.backups;
    out->certificate_expires_at = moment(&p->expires, api->o.expires());
    out->catch_up = progress(&p->catch_up, s->catch_up_percent);
    out->state_backed_up_at = moment(&p->state, b ? b->state : 0);
    out->log_backed_up_at = moment(&p->log, b ? b->log : 0);
    out->time = moment(&p->time, api->o.port->board->time_unknown ? 0 : wf_api_time(api));
    out->set_back_from = moment(&p->set_back_from, wf_state_reach(api->reader, ""));
}

static void reply_with_warnings(struct wf_call *call, Wf__GetClusterStatusResponse *r,
                                struct wf_cluster_warnings *w)
{
    Wf__ClusterWarning details[WF_WARNINGS_MAX], *pointers[WF_WARNINGS_MAX];
    struct wf_arena arena;
    wf_arena_init(&arena, WF_CALL_MEMORY_MAX);
    for (unsigned i = 0; i < w->n; i++) {
        wf__cluster_warning__init(&details[i]);
        details[i].code = wf_problems[w->code[i]].code;
        details[i].node = strncmp(details[i].code, "NODE_", strlen("NODE_")) == 0 ? w->node[i] : "";
        details[i].description = wf_cluster_warning_description(&arena, w, i);
        pointers[i] = &details[i];
    }
    r->n_warnings = r->n_warning_details = w->n;
    r->warnings = w->text;
    r->warning_details = pointers;
    wf_call_reply(call, &r->base);
    wf_arena_free(&arena);
}

// The names are in the arena.
static void fill_ca(const struct wf_api *api, struct wf_arena *arena,
                    Wf__GetClusterStatusResponse *out)
{
    struct wf_ca_state s;
    struct wf_err ignored; // the status is also for nodes whose state is damaged
    (void)wf_state_ca(api->reader, arena, &s, &ignored);
    out->ca_shared = s.shown.shared;
    out->ca_holders = s.shown.holders;
    out->n_ca_holders = s.shown.n_holders;
}

static void on_status(struct wf_ask *ask)
{
    struct question *q = ask->user;
    if (ask->err) {
        wf_api_fail(q->api, q->call, ask->err);
    } else {
        const struct wf_node_ask *answer = wf_node_ask_of(ask);
        const struct wf_node_status *s = &answer->status;
        Wf__GetClusterStatusResponse r = WF__GET_CLUSTER_STATUS_RESPONSE__INIT;
        struct shown members[WF_MEMBERS_MAX];
        member *pointers[WF_MEMBERS_MAX];
        struct wf_cluster_warnings warnings;
        char id[33], origin[33], digest[WF_HASH_HEX_SIZE];
        struct parts parts;
        for (unsigned i = 0; i < s->n; i++) {
            fill_member(s, &s->members[i], &members[i]);
            wf_member_health_fill(&members[i].m, &answer->gossip, &members[i].sights);
            if (s->members[i].one_way && members[i].m.health == WF__MEMBER_HEALTH__UP)
                members[i].m.health = WF__MEMBER_HEALTH__ASYMMETRIC;
            members[i].m.compaction_pending =
                wf_state_compaction_pending(q->api->reader, members[i].m.name);
            pointers[i] = &members[i].m;
        }
        r.n_members = s->n;
        r.members = pointers;
        fill_status(q->api, answer, &r, id, origin, digest);
        fill_parts(q->api, s, &r, &parts);
        struct wf_arena arena;
        if (wf_api_arena(q->call, &arena)) {
            fill_ca(q->api, &arena, &r);
            for (unsigned i = 0; i < s->n; i++)
                members[i].m.second_address =
                    wf_state_second_address(q->api->reader, &arena, members[i].m.name);
            wf_cluster_warnings(q->api, answer, &warnings);
            reply_with_warnings(q->call, &r, &warnings);
            wf_arena_free(&arena);
        }
    }
    question_end(q, ask);
}

static void ask_status(struct wf_api *api, struct wf_call *call, const char *name,
                       void (*done)(struct wf_ask *))
{
    struct question *q = question_new(api, call, name);
    submit(api, call, q, wf_node_ask_new(WF_ASK_STATUS, NULL, done, q));
}

void wf_get_cluster_status(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    (void)who;
    ask_status(api, call, "", on_status);
}

// --- revocations ---------------------------------------------------------------------------------

// Returns true if the voters that are in touch are a majority only with that one. The link to one whose
// new certificates are all revoked is about to end.
static bool quorum_needs(const struct wf_api *api, const struct wf_node_status *s, const char *name)
{
    unsigned total = 0, others = 0;
    bool among = false;
    for (const struct wf_member_status *m = s->members; m < s->members + s->n; m++) {
        wf_unix_ms until;
        if (m->member.role != WF_VOTER)
            continue;
        total++;
        if (strcmp(m->member.name, name) == 0)
            among = true;
        else if (m->connected && !m->misled && !m->spurns && m->heard_ms_ago < DARK_MS)
            others += !api->o.revoked ||
                      !wf_revoked_has_node(api->o.revoked, m->member.name, &until) ||
                      !wf_is_in_future(api, until);
    }
    return among && others <= total / 2;
}

static void on_voters_known(struct wf_ask *ask)
{
    struct question *q = ask->user;
    char until[WF_RFC3339_SIZE];
    if (ask->err)
        wf_api_fail(q->api, q->call, ask->err);
    else if (quorum_needs(q->api, &wf_node_ask_of(ask)->status, q->name))
        wf_call_refuse(
            q->call, WF_FAILED_PRECONDITION, WF_WHY_QUORUM_NEEDS_IT,
            "nothing was revoked: the cluster's time was once %s, so %s could have no new "
            "certificate until then, and the quorum needs it. If the servers' clocks are right "
            "now, add --time-is-right; if not, set them first",
            wf_rfc3339(wf_state_reach(q->api->reader, q->name), until), q->name);
    else if (!wf_call_over(q->call))
        wf_write(q->api, q->call, wf_rule_find(wf_call_method(q->call)->path), &q->who);
    question_end(q, ask);
}

// A node that is revoked into the future must be replaced, so such a revocation must leave a quorum
// (decision 0140). The state cannot see to that: it does not know who is in touch.
void wf_revoke_certificate(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__RevokeCertificateRequest *r = (const void *)wf_call_request(call);
    if (*r->serial || r->kind != WF__ACTOR_KIND__NODE || r->time_is_right || !wf_name_ok(r->name) ||
        !wf_is_in_future(api, wf_state_reach(api->reader, r->name))) {
        wf_write(api, call, wf_rule_find(wf_call_method(call)->path), who);
        return;
    }
    struct question *q = question_new(api, call, r->name);
    if (q)
        q->who = *who;
    submit(api, call, q, wf_node_ask_new(WF_ASK_STATUS, NULL, on_voters_known, q));
}

// --- changes -------------------------------------------------------------------------------------

// A change is complete. Answers with the member's present status.
static void on_member_status(struct wf_ask *ask)
{
    struct question *q = ask->user;
    const struct wf_node_status *s = ask->err ? NULL : &wf_node_ask_of(ask)->status;
    const struct wf_member_status *found = NULL;
    for (unsigned i = 0; s && i < s->n; i++)
        if (strcmp(s->members[i].member.name, q->name) == 0)
            found = &s->members[i];
    if (found) {
        struct shown m;
        fill_member(s, found, &m);
        // Both possible responses have a member in field 1.
        Wf__AddMemberResponse r = WF__ADD_MEMBER_RESPONSE__INIT;
        r.member = &m.m;
        uint8_t packed[1024];
        size_t n = wf__add_member_response__get_packed_size(&r);
        WF_ASSERT(n <= sizeof packed);
        wf__add_member_response__pack(&r, packed);
        wf_call_reply_packed(q->call, packed, n);
    } else {
        struct wf_err err;
        wf_fail(&err, WF_ABORTED, "%s was changed, and meanwhile removed", q->name);
        wf_api_fail(q->api, q->call, ask->err ? ask->err : &err);
    }
    question_end(q, ask);
}

// True if a repeated request finds its change already made. The caller then gets the same answer as
// the first time.
static bool was_done(const struct question *q, struct wf_ask *ask)
{
    return q->repeated && ask->err &&
           ask->err->code ==
               (wf_node_ask_of(ask)->kind == WF_ASK_REMOVE ? WF_NOT_FOUND : WF_ALREADY_EXISTS);
}

static void on_member_changed(struct wf_ask *ask)
{
    struct question *q = ask->user;
    if (ask->err && !was_done(q, ask))
        wf_api_fail(q->api, q->call, ask->err);
    else
        ask_status(q->api, q->call, q->name, on_member_status);
    question_end(q, ask);
}

static void on_removed(struct wf_ask *ask)
{
    struct question *q = ask->user;
    Wf__RemoveMemberResponse r = WF__REMOVE_MEMBER_RESPONSE__INIT;
    if (ask->err && !was_done(q, ask))
        wf_api_fail(q->api, q->call, ask->err);
    else
        wf_call_reply(q->call, &r.base);
    question_end(q, ask);
}

// A change that is in the log and must now be made.
struct member_change {
    enum wf_node_ask_kind kind;
    struct wf_member member;
    char by[WF_USER_NAME_MAX + 1];
};

// True if a repeated request must not go on: somebody may have undone its change.
static bool was_made(struct wf_api *api, const struct member_change *c, struct wf_bytes response)
{
    if (c->kind == WF_ASK_ADD)
        return wf_state_knows_member(api->reader, c->member.name);
    return c->kind == WF_ASK_ASSIGN &&
           wf_state_role_was_left(api->reader, c->member.name, wf_member_role(c->member.role),
                                  response);
}

static void on_written_down(struct wf_api *api, struct wf_call *call, struct wf_bytes response,
                            bool repeated, void *extra)
{
    const struct member_change *c = extra;
    if (wf_call_over(call)) // the client left before the change began
        return;
    if (repeated && was_made(api, c, response)) {
        ask_status(api, call, c->member.name, on_member_status);
        return;
    }
    struct question *q = question_new(api, call, c->member.name);
    struct wf_ask *ask = wf_node_ask_new(
        c->kind, &c->member, c->kind == WF_ASK_REMOVE ? on_removed : on_member_changed, q);
    if (ask && q) {
        strcpy(q->by, c->by);
        q->repeated = repeated;
        wf_node_ask_of(ask)->by = q->by;
        wf_node_ask_of(ask)->allow_fewer_voters =
            c->kind == WF_ASK_REMOVE &&
            ((const Wf__RemoveMemberRequest *)wf_call_request(call))->allow_fewer_voters;
    }
    submit(api, call, q, ask);
}

// Records who requests the change before the leader makes it. The event of the change then names
// that person, even if another node leads by then.
static void change(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                   enum wf_node_ask_kind kind, const struct wf_member *m)
{
    struct wf_err err;
    struct wf_view view;
    if (wf_forward_to_leader(api, call))
        return;
    struct member_change *c = malloc(sizeof *c);
    wf_board_view(api->o.port->board, &view);
    if (!c || !view.leading) {
        if (!c)
            wf_fail(&err, WF_RESOURCE_EXHAUSTED, "out of memory");
        else
            wf_fail_reason(&err, WF_FAILED_PRECONDITION, WF_WHY_NOT_LEADER,
                           "this server is not the leader; ask the leader");
        wf_api_fail(api, call, &err);
        free(c);
        return;
    }
    *c = (struct member_change){.kind = kind, .member = *m};
    snprintf(c->by, sizeof c->by, "%s", who->name);
    wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                  &(struct wf_write_extra){
                      .body = wf_call_request(call), .finish = on_written_down, .extra = c});
}

// Longer texts are cut here. This is safe, because the state refuses them before they are used.
void wf_add_member(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__AddMemberRequest *r = (const void *)wf_call_request(call);
    struct wf_member m = {.role = WF_SPARE};
    snprintf(m.name, sizeof m.name, "%s", r->name);
    snprintf(m.region, sizeof m.region, "%s", r->region);
    snprintf(m.address, sizeof m.address, "%s", r->address);
    change(api, call, who, WF_ASK_ADD, &m);
}

void wf_assign_member(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__AssignMemberRequest *r = (const void *)wf_call_request(call);
    bool votes = r->role == WF__MEMBER_ROLE__VOTER;
    struct wf_member m = {.role = votes ? WF_VOTER : WF_STANDBY};
    snprintf(m.name, sizeof m.name, "%s", r->name);
    change(api, call, who, WF_ASK_ASSIGN, &m);
}

void wf_remove_member(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__RemoveMemberRequest *r = (const void *)wf_call_request(call);
    struct wf_member m = {.role = WF_SPARE};
    snprintf(m.name, sizeof m.name, "%s", r->name);
    change(api, call, who, WF_ASK_REMOVE, &m);
}

// The read was answered, so this node knows the new leader.
static void on_new_leader(struct wf_ask *ask)
{
    struct question *q = ask->user;
    Wf__TransferLeadershipResponse r = WF__TRANSFER_LEADERSHIP_RESPONSE__INIT;
    struct wf_view view;
    wf_board_view(q->api->o.port->board, &view);
    r.leader = view.leader;
    if (!ask->err && *r.leader) {
        wf_call_reply(q->call, &r.base);
    } else {
        struct wf_err err;
        wf_fail_reason(&err, WF_UNAVAILABLE, WF_WHY_UNKNOWN_OUTCOME,
                       "leadership was transferred, but this server does not know the new leader "
                       "yet: see watchfire cluster status");
        wf_api_fail(q->api, q->call, &err);
    }
    question_end(q, ask);
}

static void on_transferred(struct wf_ask *ask)
{
    struct question *q = ask->user;
    if (ask->err) {
        wf_api_fail(q->api, q->call, ask->err);
        question_end(q, ask);
        return;
    }
    wf_ask_free(ask);
    submit(q->api, q->call, q, wf_ask_read(on_new_leader, q));
}

void wf_transfer(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__TransferLeadershipRequest *r = (const void *)wf_call_request(call);
    (void)who;
    if (*r->to && !wf_name_ok(r->to)) {
        wf_call_refuse(call, WF_INVALID_ARGUMENT, WF_WHY_BAD_NAME, "to: must have " WF_NAME_RULE);
        return;
    }
    if (wf_forward_to_leader(api, call))
        return;
    struct wf_member to = {.role = WF_VOTER};
    snprintf(to.name, sizeof to.name, "%s", r->to);
    struct question *q = question_new(api, call, "");
    submit(api, call, q, wf_node_ask_new(WF_ASK_TRANSFER, &to, on_transferred, q));
}

static void on_image(struct wf_ask *ask)
{
    struct question *q = ask->user;
    Wf__TakeSnapshotResponse r = WF__TAKE_SNAPSHOT_RESPONSE__INIT;
    r.index = ask->index;
    if (ask->err)
        wf_api_fail(q->api, q->call, ask->err);
    else
        wf_call_reply(q->call, &r.base);
    question_end(q, ask);
}

// The read was answered, so this node knows of every revocation before the call.
static void on_current_for_image(struct wf_ask *ask)
{
    struct question *q = ask->user;
    struct wf_err err;
    if (wf_call_over(q->call)) {
        question_end(q, ask);
    } else if (ask->err || !wf_api_may_still(q->api, q->call, &err)) {
        wf_api_fail(q->api, q->call, ask->err ? ask->err : &err);
        question_end(q, ask);
    } else {
        wf_ask_free(ask);
        submit(q->api, q->call, q, wf_node_ask_new(WF_ASK_IMAGE, NULL, on_image, q));
    }
}

void wf_take_snapshot(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    struct question *q = question_new(api, call, "");
    (void)who;
    submit(api, call, q, wf_ask_read(on_current_for_image, q));
}
