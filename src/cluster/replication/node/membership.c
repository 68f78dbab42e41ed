// SPDX-License-Identifier: Apache-2.0
// Membership changes, one at a time, and the rules (M5 to M12 in docs/internals/libraft.md) that libraft
// leaves to its user. A promotion has several steps: standby, caught up, voter.
#include <string.h>

#include "base/assert.h"
#include "cluster/replication/node/membership.h"
#include "cluster/replication/node/node_internal.h"

// A promotion fails if the member has stored nothing new for this long.
enum { CATCH_UP_PATIENCE_MS = 30000 };
// Proposals are held back for at most HOLD_MS to let a member catch up, and then continue for as
// long.
enum { HOLD_MS = 500, NEARLY_LEVEL = 4 * WF_ENTRIES_IN_FLIGHT };

bool membership_find(const struct wf_node *n, const char *name, struct wf_member *out)
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));

    for (unsigned i = 0; i < c->n; i++) {
        if (wf_member_parse(&c->servers[i], out) == WF_OK && strcmp(out->name, name) == 0)
            return true;
    }
    return false;
}

// --- the rules ---------------------------------------------------------------------------------

// Fills ids with the voters as they would be after the change.
static unsigned voters_after(const struct wf_node *n, uint64_t id, int role, uint64_t *ids)
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));
    unsigned k = 0;

    for (unsigned i = 0; i < c->n; i++) {
        int r = c->servers[i].id == id ? role : c->servers[i].role;

        if (r == RAFT_VOTER)
            ids[k++] = c->servers[i].id;
    }
    return k;
}

static bool holds_barrier(const struct wf_node *n, uint64_t id)
{
    struct wf_raft_progress p;

    if (id == n->opts.id)
        return true;
    // The member has an entry of this term (M5: the barrier was applied), so its log is ours up to
    // there.
    return wf_raft_progress_of(node_raft(n), id, &p) && p.match != 0 &&
           wf_raft_term_of(node_raft(n), p.match) == wf_raft_term(node_raft(n));
}

// ahead: the member becomes a voter only after it has caught up, and is checked again then.
static int check_majority(const struct wf_node *n, uint64_t id, int role, bool ahead,
                          struct wf_err *err)
{
    uint64_t ids[WF_MEMBERS_MAX];
    unsigned after = voters_after(n, id, role, ids), live = 0;

    for (unsigned i = 0; i < after; i++)
        live += (ahead && ids[i] == id) || (peer_answers(n, ids[i]) && holds_barrier(n, ids[i]));
    if (NODE_ON(n, M9) && live <= after / 2)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_NO_MAJORITY,
                              "only %u of the %u voters that would result are answering: bring "
                              "servers back, or remove dead ones first",
                              live, after);
    return WF_OK;
}

static int check_voters(const struct wf_node *n, uint64_t id, int role, bool ahead,
                        struct wf_err *err)
{
    const struct raft_configuration *c = wf_raft_configuration(node_raft(n));
    uint64_t ids[WF_MEMBERS_MAX];
    unsigned after = voters_after(n, id, role, ids);

    if (NODE_ON(n, M10) && after < wf_configuration_voters(c) && after < 3)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_TOO_FEW_VOTERS,
                              "%u voters would be left, too few to tolerate a failure: add and "
                              "promote another member first",
                              after);
    return check_majority(n, id, role, ahead, err);
}

static const char fenced_text[] =
    "this server is the leader but is fenced, and is transferring leadership; try another server";

static int check_free(const struct wf_node *n, struct wf_err *err)
{
    struct raft *r = node_raft(n);

    if (n->dead || n->stopping)
        return wf_fail(err, WF_UNAVAILABLE, "this server is stopping");
    if (!node_leads(n))
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_NOT_LEADER,
                              "this server is not the leader; ask the leader");
    if (n->fenced)
        return wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_FENCED, "%s", fenced_text);
    if (n->membership->change.kind != CHANGE_NONE || wf_raft_change_pending(r))
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_CHANGE_PENDING,
                              "another membership change is in progress; wait until it is done");
    if (NODE_ON(n, M11) && (n->membership->transfer.active || wf_raft_transferring(r)))
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_TRANSFER_PENDING,
                              "leadership is being transferred; ask the next leader");
    if (NODE_ON(n, M5) && !wf_guard_established(n->guard))
        return wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_NOT_ESTABLISHED,
                              "the leader is new and has not committed an entry yet; try again in "
                              "a moment");
    return WF_OK;
}

static int check_known(const struct wf_node *n, const char *name, struct wf_member *m,
                       struct wf_err *err)
{
    if (!membership_find(n, name, m))
        return wf_fail(err, WF_NOT_FOUND, "no member is named %s", name);
    return WF_OK;
}

static int check_not_self(const struct wf_node *n, const struct wf_member *m, struct wf_err *err)
{
    if (NODE_ON(n, M12) && m->id == n->opts.id)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_IS_LEADER,
                              "%s leads: transfer leadership to another voter first", m->name);
    return WF_OK;
}

// --- doing it ----------------------------------------------------------------------------------

static void finish(struct wf_node *n, const struct wf_err *err)
{
    struct answer *a = n->membership->change.answer;

    wf_metric_add(n->metrics.changes, err == NULL);
    n->membership->change = (struct change){0};
    n->changed = true;
    node_answer(n, a, err);
    node_wake(n);
}

static void fail(struct wf_node *n, int rv)
{
    struct wf_err err;

    if (rv == RAFT_LEADERSHIPLOST || rv == RAFT_SHUTDOWN)
        wf_fail_reason(&err, WF_UNAVAILABLE, WF_WHY_UNKNOWN_OUTCOME,
                       "leadership was lost during the change: look at the members on the new "
                       "leader before repeating it");
    else
        wf_fail(&err, rv == RAFT_NOMEM ? WF_RESOURCE_EXHAUSTED : WF_FAILED_PRECONDITION,
                "the membership change was refused: %s", raft_strerror(rv));
    finish(n, &err);
}

// B19: this runs inside libraft and may only take notes.
static void on_changed(struct raft_change *req, int status)
{
    struct wf_node *n = req->data;

    n->membership->change.done = true;
    n->membership->change.status = status;
    node_wake(n);
}

static void begin(struct wf_node *n, enum change_kind kind, uint64_t id, struct answer *a)
{
    // One change at a time.
    WF_ASSERT(n->membership->change.kind == CHANGE_NONE && kind != CHANGE_NONE && id != 0);
    n->membership->change = (struct change){.kind = kind, .id = id, .answer = a};
    n->membership->change.req.data = n;
    n->membership->change.progress_ms = node_now_ms(n);
    n->changed = true;
}

static void submitted(struct wf_node *n, int rv)
{
    if (rv != 0)
        fail(n, rv);
    else
        n->membership->change.submitted = true;
}

static uint64_t new_id(const struct wf_node *n)
{
    uint64_t id;

    // An id is never used twice: it contains the civil time, which grows, and a random part in case
    // the clock does not.
    do {
        id = ((uint64_t)n->env->unix_ms(n->env->ctx) << 20 |
              n->env->random(n->env->ctx, 0, (1u << 20) - 1)) &
             INT64_MAX;
    } while (id == 0 || wf_raft_role(node_raft(n), id) >= 0);
    return id;
}

int wf_node_add(struct wf_node *n, const struct wf_member *member, wf_change_cb cb, void *ctx)
{
    struct answer *a = node_answer_new(cb, ctx);
    struct wf_member m = *member, other;
    char string[WF_MEMBER_ADDRESS_MAX];
    struct wf_err err = {0};
    int rc = check_free(n, &err);

    if (!a)
        return WF_RESOURCE_EXHAUSTED;
    m.id = new_id(n);
    if (rc == WF_OK)
        rc = wf_member_check(&m, &err);
    if (rc == WF_OK && membership_find(n, m.name, &other))
        rc = wf_fail(&err, WF_ALREADY_EXISTS,
                     "%s is a member already; remove it first, or choose another name", m.name);
    if (rc == WF_OK && wf_raft_configuration(node_raft(n))->n >= WF_MEMBERS_MAX)
        rc = wf_fail(&err, WF_RESOURCE_EXHAUSTED, "a cluster has at most %d members",
                     WF_MEMBERS_MAX);
    if (rc == WF_OK)
        rc = check_voters(n, 0, 0, false, &err);
    if (rc != WF_OK) {
        node_answer(n, a, &err);
        return WF_OK;
    }
    wf_member_address(&m, string);
    begin(n, CHANGE_ADD, m.id, a);
    submitted(n, wf_guard_add(n->guard, &n->membership->change.req, n->membership->change.id,
                              string, on_changed));
    return WF_OK;
}

static bool is_level(struct wf_node *n, uint64_t id, uint64_t *match)
{
    struct wf_raft_progress p;

    *match = wf_raft_progress_of(node_raft(n), id, &p) ? p.match : 0;
    return *match == wf_raft_last(node_raft(n)) && peer_answers(n, id);
}

// Makes one step of a role change. Each step is a membership of its own and must follow the rules.
static void assign_now(struct wf_node *n, int role)
{
    struct change *c = &n->membership->change;
    struct wf_err err = {0};

    WF_ASSERT(c->kind == CHANGE_ASSIGN && !c->submitted);
    if (check_voters(n, c->id, role, false, &err) != WF_OK) {
        finish(n, &err);
        return;
    }
    c->pause_ms = 0;
    submitted(n, wf_guard_assign(n->guard, &c->req, c->id, role, on_changed));
}

// M7: libraft's own catch-up gives up after 5 s and then promotes a member that is behind. Wait
// until the member has everything, and briefly hold proposals back when it almost has.
static void catch_up(struct wf_node *n)
{
    struct change *c = &n->membership->change;
    uint64_t match, now = node_now_ms(n), last = wf_raft_last(node_raft(n));
    struct wf_err err;

    // A fenced leader cannot send an image, and its leadership must be free to move.
    if (n->fenced) {
        wf_fail_reason(&err, WF_UNAVAILABLE, WF_WHY_FENCED, "%s", fenced_text);
        finish(n, &err);
        return;
    }
    if (is_level(n, c->id, &match) || !NODE_ON(n, M7)) {
        assign_now(n, RAFT_VOTER);
        return;
    }
    if (match > c->progress_match) {
        c->progress_match = match;
        c->progress_ms = now;
    }
    if (now - c->progress_ms > CATCH_UP_PATIENCE_MS) {
        wf_fail_reason(&err, WF_DEADLINE_EXCEEDED, WF_WHY_NOT_CAUGHT_UP,
                       "the member has made no progress for %d s (it has %llu of %llu): is it "
                       "running, and does it reach this server?",
                       CATCH_UP_PATIENCE_MS / 1000, (unsigned long long)match,
                       (unsigned long long)last);
        finish(n, &err);
        return;
    }
    if (match + NEARLY_LEVEL >= last && now - c->pause_ms > 2 * HOLD_MS)
        c->pause_ms = now;
}

bool membership_holds_back(const struct wf_node *n)
{
    const struct membership *m = n->membership;

    return m->transfer.active || wf_raft_transferring(node_raft(n)) ||
           (m->change.pause_ms != 0 && node_now_ms(n) - m->change.pause_ms < HOLD_MS);
}

bool membership_busy(const struct wf_node *n)
{
    return n->membership->transfer.active || n->membership->change.kind != CHANGE_NONE;
}

static void step_assign(struct wf_node *n)
{
    struct change *c = &n->membership->change;
    int role = wf_raft_role(node_raft(n), c->id);

    if (role < 0 || !node_leads(n)) {
        fail(n, RAFT_LEADERSHIPLOST);
    } else if (role == (int)c->role) {
        finish(n, NULL);
    } else if (c->role != WF_VOTER) {
        assign_now(n, (int)c->role);
    } else if (role == RAFT_SPARE) {
        assign_now(n, RAFT_STANDBY);
    } else {
        catch_up(n);
    }
}

int wf_node_assign(struct wf_node *n, const char *name, enum wf_role role, wf_change_cb cb,
                   void *ctx)
{
    struct answer *a = node_answer_new(cb, ctx);
    struct wf_member m;
    struct wf_err err = {0};
    int rc = check_free(n, &err);

    if (!a)
        return WF_RESOURCE_EXHAUSTED;
    if (rc == WF_OK && (unsigned)role > WF_SPARE)
        rc = wf_fail(&err, WF_INVALID_ARGUMENT, "no such role");
    if (rc == WF_OK)
        rc = check_known(n, name, &m, &err);
    if (rc == WF_OK && m.role == role)
        rc = wf_fail(&err, WF_ALREADY_EXISTS, "%s has this role already", name);
    if (rc == WF_OK && m.role == WF_VOTER)
        rc = check_not_self(n, &m, &err);
    if (rc == WF_OK)
        rc = check_voters(n, m.id, (int)role, role == WF_VOTER, &err);
    if (rc == WF_OK && role == WF_VOTER && m.role == WF_STANDBY && NODE_ON(n, M7) &&
        !peer_answers(n, m.id))
        rc = wf_fail_reason(&err, WF_FAILED_PRECONDITION, WF_WHY_NOT_ANSWERING,
                            "%s is not answering; start it, or check its log", name);
    if (rc != WF_OK) {
        node_answer(n, a, &err);
        return WF_OK;
    }
    begin(n, CHANGE_ASSIGN, m.id, a);
    n->membership->change.role = role;
    step_assign(n);
    return WF_OK;
}

static int remove_member(struct wf_node *n, const char *name, bool shrink, wf_change_cb cb,
                         void *ctx)
{
    struct answer *a = node_answer_new(cb, ctx);
    struct wf_member m;
    struct wf_err err = {0};
    int rc = check_free(n, &err);

    if (!a)
        return WF_RESOURCE_EXHAUSTED;
    if (rc == WF_OK)
        rc = check_known(n, name, &m, &err);
    if (rc == WF_OK)
        rc = check_not_self(n, &m, &err);
    if (rc == WF_OK)
        rc = shrink ? check_majority(n, m.id, -1, false, &err)
                    : check_voters(n, m.id, -1, false, &err);
    if (rc != WF_OK) {
        node_answer(n, a, &err);
        return WF_OK;
    }
    begin(n, CHANGE_REMOVE, m.id, a);
    submitted(n, wf_guard_remove(n->guard, &n->membership->change.req, m.id, on_changed));
    return WF_OK;
}

int wf_node_remove(struct wf_node *n, const char *name, wf_change_cb cb, void *ctx)
{
    return remove_member(n, name, false, cb, ctx);
}

int wf_node_shrink(struct wf_node *n, const char *name, wf_change_cb cb, void *ctx)
{
    return remove_member(n, name, true, cb, ctx);
}

bool wf_node_changing(const struct wf_node *n)
{
    return n->membership->change.kind != CHANGE_NONE;
}

void membership_tick(struct wf_node *n)
{
    struct change *c = &n->membership->change;

    if (c->kind == CHANGE_NONE)
        return;
    if (c->submitted && !c->done) {
        if (!node_leads(n)) // libraft forgets the change when it loses leadership
            fail(n, RAFT_LEADERSHIPLOST);
        return;
    }
    if (c->done && c->status != 0) {
        fail(n, c->status);
        return;
    }
    if (c->done && c->kind != CHANGE_ASSIGN) {
        finish(n, NULL);
        return;
    }
    c->submitted = c->done = false;
    step_assign(n);
}

void membership_abort(struct wf_node *n)
{
    if (n->membership->change.kind != CHANGE_NONE)
        fail(n, RAFT_SHUTDOWN);
}
