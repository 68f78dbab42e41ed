// SPDX-License-Identifier: Apache-2.0
#include "state/members/members.h"

#include <stdio.h>
#include <string.h>

#include "base/address.h"
#include "base/limits.h"
#include "base/limits/state.h"
#include "state/auth/access.h"
#include "state/auth/givers.h"
#include "state/core/events/audit.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/members/invitations.h"
#include "state/members/liveness.h"
#include "state/members/old_keys.h"
#include "state/members/paths.h"
#include "state/members/second_address.h"
#include "state/members/set_aside_alerts.h"
#include "state/members/stand_ins.h"
#include "state/degraded/lost_time.h"

enum { REMOVED = 0 }; // stands for the role of a removed member

// --- what was asked for -------------------------------------------------------------------------

// Records a request for a change. The leader may still refuse it, so requests of other admins for
// the same member are kept, too.
static void plan(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;
    int64_t id = 1 + wf_db_int(db, 0, "SELECT max(id) FROM member_plans", "");

    wf_db_run(db, "INSERT OR REPLACE INTO member_plans VALUES(?, ?, ?, ?, ?, ?)", "issiis", id,
              name, op->actor->name, (int64_t)op->actor->kind, (int64_t)op->actor->role,
              op->who ? op->who->token_id : "");
    wf_db_run(db, "DELETE FROM member_plans WHERE id <= ?", "i", id - WF_MEMBER_PLANS_MAX);
    wf_stand_ins_forget(op, name);
    wf_invitation_forget(op, name);
}

static void check_address(struct wf_op *op, const char *address)
{
    if (!wf_address_ok(address, 1))
        wf_refuse_field(op, WF_WHY_BAD_ADDRESS, "address", 0,
                        "address must be \"host:port\" (an IPv6 address goes in brackets)");
}

bool wf_need_member(struct wf_op *op, const char *name, const char *region, const char *address)
{
    wf_need_user_name(op, "name", name);
    wf_need_user_name(op, "region", region);
    check_address(op, address);
    return wf_fits(op);
}

void wf_member_add(struct wf_op *op, const Wf__AddMemberRequest *r)
{
    if (!wf_need_member(op, r->name, r->region, r->address))
        return;
    if (wf_db_int(&op->s->db, -1, "SELECT role FROM members WHERE name = ?", "s", r->name) ==
        REMOVED) {
        wf_refuse_at(op, WF_ALREADY_EXISTS, WF_WHY_NAME_USED, "name", 0,
                     "%s was removed, and member names cannot be reused: choose a new name",
                     r->name);
        return;
    }
    plan(op, r->name);
}

static const char *role_word(int role)
{
    return role == WF__MEMBER_ROLE__VOTER     ? "voter"
           : role == WF__MEMBER_ROLE__STANDBY ? "standby"
                                              : "spare";
}

static void leave_role(struct wf_op *op, const char *name, int role)
{
    if (wf_db_int(&op->s->db, REMOVED, "SELECT role FROM members WHERE name = ?", "s", name) !=
        REMOVED)
        wf_mark_set(&op->s->db, WF_MARK_MEMBER, name, role_word(role),
                    (int64_t)op->s->meta.applied);
}

void wf_member_assign(struct wf_op *op, const Wf__AssignMemberRequest *r)
{
    wf_need_user_name(op, "name", r->name);
    if (r->role != WF__MEMBER_ROLE__STANDBY && r->role != WF__MEMBER_ROLE__VOTER)
        wf_refuse_field(
            op, WF_WHY_BAD_ROLE, "role", 0,
            "a member's role can be set to STANDBY or VOTER; otherwise remove the member");
    if (!wf_fits(op))
        return;
    plan(op, r->name);
    // A repeat of an earlier request must not meet this change while it is under way.
    leave_role(op, r->name,
               r->role == WF__MEMBER_ROLE__VOTER ? WF__MEMBER_ROLE__STANDBY
                                                 : WF__MEMBER_ROLE__VOTER);
    WF_ANSWER(op, Wf__RolePlanned, wf__role_planned__init)->index = op->s->meta.applied;
}

void wf_member_remove(struct wf_op *op, const Wf__RemoveMemberRequest *r)
{
    if (wf_need_user_name(op, "name", r->name))
        plan(op, r->name);
}

// --- what came of it ----------------------------------------------------------------------------

static const char *word(int action)
{
    switch (action) {
    case WF__CLUSTER_ACTION__MEMBER_ADDED:
        return "added";
    case WF__CLUSTER_ACTION__MEMBER_PROMOTED:
        return "promoted";
    case WF__CLUSTER_ACTION__MEMBER_DEMOTED:
        return "demoted";
    default:
        return "removed";
    }
}

// Appends an event in the name of by, whose request the leader carried out. A new leader does not
// know that name: then the event names the last admin who requested a change of the member, or the
// reporting node if there is none.
static void tell(struct wf_op *op, const char *by, const char *node, int action, const char *detail)
{
    const Wf__Actor *reporter = op->actor;
    const struct wf_principal *caller = op->who;
    struct wf_principal asker = {0};
    sqlite3_stmt *q = wf_db_query(&op->s->db,
                                  "SELECT actor, kind, role, token FROM member_plans WHERE node = ?"
                                  " ORDER BY actor = ? DESC, id DESC LIMIT 1",
                                  "ss", node, by);

    if (wf_db_next(&op->s->db, q)) {
        Wf__Actor *admin = WF_NEW(op->arena, Wf__Actor, wf__actor__init);
        admin->name = wf_arena_text(op->arena, wf_db_text(q, 0));
        admin->kind = (Wf__ActorKind)sqlite3_column_int64(q, 1);
        admin->role = (Wf__Role)sqlite3_column_int64(q, 2);
        snprintf(asker.token_id, sizeof asker.token_id, "%s", wf_db_text(q, 3));
        op->actor = admin;
        op->who = &asker;
        wf_db_done(q);
    }
    wf_cluster_event(op, action, node, detail,
                     wf_arena_printf(op->arena, "Node %s was %s%s%s", node, word(action),
                                     detail[0] != '\0' ? ": " : "", detail));
    op->actor = reporter;
    op->who = caller;
}

static void move_event(struct wf_op *op, const char *name, const char *address)
{
    wf_cluster_event(op, WF__CLUSTER_ACTION__MEMBER_MOVED, name, address,
                     wf_arena_printf(op->arena, "Node %s has moved to %s", name, address));
}

void wf_member_move(struct wf_op *op, const Wf__MoveMemberRequest *r)
{
    struct wf_db *db = &op->s->db;

    wf_need_user_name(op, "name", r->name);
    check_address(op, r->address);
    if (!wf_fits(op))
        return;
    if (wf_db_int(db, REMOVED, "SELECT role FROM members WHERE name = ?", "s", r->name) ==
        REMOVED) {
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_MEMBER, "name", 0, "no member is named %s",
                     r->name);
        return;
    }
    wf_db_run(db, "UPDATE members SET address = ? WHERE name = ?", "ss", r->address, r->name);
    op->s->moves++;
    move_event(op, r->name, r->address);
    (void)WF_ANSWER(op, Wf__MoveMemberResponse, wf__move_member_response__init);
}

static void each_member(struct wf_db *db, void (*each)(void *ctx, const Wf__Member *m), void *ctx)
{
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT name, role, region, address FROM members"
                                  " WHERE role <> 0 ORDER BY name",
                                  "");

    while (wf_db_next(db, q)) {
        Wf__Member m = WF__MEMBER__INIT;
        m.name = wf_db_text(q, 0);
        m.role = (Wf__MemberRole)sqlite3_column_int(q, 1);
        m.region = wf_db_text(q, 2);
        m.address = wf_db_text(q, 3);
        each(ctx, &m);
    }
}

int wf_state_each_member(struct wf_state *s, void (*each)(void *ctx, const Wf__Member *m),
                         void *ctx, struct wf_err *err)
{
    each_member(&s->db, each, ctx);
    return wf_db_fault(&s->db, err);
}

int wf_state_read_members(struct wf_state_reader *r, void (*each)(void *ctx, const Wf__Member *m),
                          void *ctx, struct wf_err *err)
{
    each_member(r->db, each, ctx);
    return wf_reader_finish(r, WF_OK, err);
}

static bool tells_of_restore(const void *canonical, int len)
{
    Wf__Event *e = wf__event__unpack(NULL, (size_t)len, canonical);
    bool restored = e && e->cluster && e->cluster->action == WF__CLUSTER_ACTION__RESTORED;

    wf__event__free_unpacked(e, NULL);
    return restored;
}

// When the record says that the cluster was last restored; 0: never. A member's name may have the
// word, too.
static wf_unix_ms restored_at(struct wf_db *db)
{
    wf_unix_ms at = 0;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT at, canonical FROM events WHERE incident = 0 AND kind = ?"
                                  " AND instr(canonical, CAST('restored' AS BLOB)) > 0"
                                  " ORDER BY seq DESC",
                                  "i", (int64_t)WF__EVENT__WHAT_CLUSTER);

    while (at == 0 && wf_db_next(db, q))
        if (tells_of_restore(sqlite3_column_blob(q, 1), sqlite3_column_bytes(q, 1)))
            at = sqlite3_column_int64(q, 0);
    if (at != 0)
        wf_db_done(q);
    return at;
}

uint64_t wf_state_life(struct wf_state *s, uint64_t incarnation)
{
    if (s->meta.incarnation != incarnation)
        return 0;
    if (s->life_of == incarnation)
        return s->life;
    wf_unix_ms restored = incarnation == 1 ? 0 : restored_at(&s->db);
    uint64_t life = (uint64_t)restored << WF_INCARNATION_BITS;
    s->life_of = incarnation;
    s->life = life > incarnation ? life : incarnation;
    return s->life;
}

int wf_state_each_left_behind(struct wf_state *s, wf_left_behind_fn each, void *ctx,
                              struct wf_err *err)
{
    sqlite3_stmt *q = wf_db_query(&s->db,
                                  "SELECT name, address, signed_hello FROM members, recoveries"
                                  " WHERE role = 0 AND address"
                                  " NOT IN (SELECT address FROM members WHERE role <> 0)"
                                  " ORDER BY name, incarnation",
                                  "");

    while (wf_db_next(&s->db, q))
        each(ctx, wf_db_text(q, 0), wf_db_text(q, 1), sqlite3_column_blob(q, 2),
             (size_t)sqlite3_column_bytes(q, 2));
    return wf_db_fault(&s->db, err);
}

bool wf_state_recovery(struct wf_state *s, unsigned turn, struct wf_buf *out)
{
    sqlite3_stmt *q = wf_db_query(&s->db,
                                  "SELECT signed_hello FROM recoveries ORDER BY incarnation"
                                  " LIMIT 1 OFFSET ? % max(1, (SELECT count(*) FROM recoveries))",
                                  "i", (int64_t)turn);
    bool found = wf_db_next(&s->db, q);

    if (found)
        wf_buf_append(out, sqlite3_column_blob(q, 0), (size_t)sqlite3_column_bytes(q, 0));
    wf_db_done(q);
    return found && !out->failed;
}

bool wf_state_knows_member(struct wf_state_reader *r, const char *name)
{
    struct wf_err ignored; // a damaged state is reported by the next query
    bool known = wf_db_int(r->db, 0, "SELECT 1 FROM members WHERE name = ?", "s", name) != 0;

    (void)wf_reader_finish(r, WF_OK, &ignored);
    return known;
}

bool wf_state_role_was_left(struct wf_state_reader *r, const char *name, int role,
                            struct wf_bytes planned)
{
    struct wf_err ignored; // a damaged state is reported by the next query
    Wf__RolePlanned *p = wf__role_planned__unpack(NULL, planned.len, planned.data);
    bool left = p && (uint64_t)wf_mark(r->db, WF_MARK_MEMBER, name, role_word(role)) > p->index;

    wf__role_planned__free_unpacked(p, NULL);
    (void)wf_reader_finish(r, WF_OK, &ignored);
    return left;
}

bool wf_state_had_member(struct wf_state *s, const char *name)
{
    return wf_db_int(&s->db, 0, "SELECT 1 FROM members WHERE name = ?", "s", name) != 0;
}

bool wf_state_revive(struct wf_state *s, const char *founder)
{
    bool was_removed = wf_mark(&s->db, WF_MARK_REMOVED, founder, "") != 0;

    wf_marks_drop(&s->db, WF_MARK_REMOVED, founder);
    return was_removed;
}

bool wf_state_was_left_behind(struct wf_state *s, const char *name)
{
    return wf_db_int(&s->db, 0, "SELECT 1 FROM left_behind WHERE name = ?", "s", name) != 0;
}

bool wf_state_was_removed(struct wf_state *s, const char *name, const char *address)
{
    return wf_db_int(&s->db, 0,
                     "SELECT 1 FROM members WHERE role = 0 AND (name = ? OR address = ?)", "ss",
                     name, address) != 0;
}

wf_unix_ms wf_state_last_recovery(struct wf_state_reader *r, struct wf_arena *a, const char **lost)
{
    wf_unix_ms at = 0;
    sqlite3_stmt *q = wf_db_query(r->db,
                                  "SELECT n, group_concat(name, ', ') FROM marks WHERE kind = ?"
                                  " AND name IN left_behind GROUP BY n ORDER BY n DESC LIMIT 1",
                                  "i", (int64_t)WF_MARK_REMOVED);

    while (wf_db_next(r->db, q)) {
        at = sqlite3_column_int64(q, 0);
        *lost = wf_arena_text(a, wf_db_text(q, 1));
    }
    return wf_reader_finish(r, WF_OK, NULL) == WF_OK ? at : 0;
}

int wf_state_each_removed(struct wf_state *s, void (*each)(void *ctx, const char *name), void *ctx,
                          struct wf_err *err)
{
    sqlite3_stmt *q = wf_db_query(
        &s->db, "SELECT name FROM members WHERE role = 0 EXCEPT SELECT name FROM left_behind", "");

    while (wf_db_next(&s->db, q))
        each(ctx, wf_db_text(q, 0));
    wf_db_done(q);
    return wf_db_fault(&s->db, err);
}

uint64_t wf_state_moves(const struct wf_state *s)
{
    return s->moves;
}

// Records a member. silent is true for the members with which the cluster begins.
static void note(struct wf_op *op, const char *by, const Wf__Member *m, bool silent)
{
    int64_t role =
        wf_db_int(&op->s->db, REMOVED, "SELECT role FROM members WHERE name = ?", "s", m->name);
    bool moved = wf_db_int(&op->s->db, 0, "SELECT address <> ? FROM members WHERE name = ?", "ss",
                           m->address, m->name) != 0;

    wf_db_run(&op->s->db, "INSERT OR REPLACE INTO members VALUES(?, ?, ?, ?)", "siss", m->name,
              (int64_t)m->role, m->region, m->address);
    // The founder of a restored cluster may have the name of a member that was left behind.
    wf_db_run(&op->s->db, "DELETE FROM left_behind WHERE name = ?", "s", m->name);
    wf_marks_drop(&op->s->db, WF_MARK_REMOVED, m->name);
    op->s->moves += moved;
    if (role != REMOVED && role != (int64_t)m->role)
        leave_role(op, m->name, (int)role);
    if (!silent && moved && role != REMOVED)
        move_event(op, m->name, m->address);
    if (silent || role == (int64_t)m->role || wf_stand_ins_tell(op, m))
        return;
    if (role == REMOVED)
        tell(op, by, m->name, WF__CLUSTER_ACTION__MEMBER_ADDED,
             wf_arena_printf(op->arena, "region %s, %s", m->region, m->address));
    if (role != REMOVED || m->role != WF__MEMBER_ROLE__SPARE)
        tell(op, by, m->name,
             (int64_t)m->role > role ? WF__CLUSTER_ACTION__MEMBER_PROMOTED
                                     : WF__CLUSTER_ACTION__MEMBER_DEMOTED,
             role_word((int)m->role));
}

static bool has(const Wf__MembersCommand *c, const char *name)
{
    for (size_t i = 0; i < c->n_members; i++)
        if (strcmp(c->members[i]->name, name) == 0)
            return true;
    return false;
}

// anew: the cluster begins again, after a recovery or a restore.
static void note_removed(struct wf_op *op, const Wf__MembersCommand *c, bool anew)
{
    char *gone[2 * WF_MEMBERS_MAX];
    size_t n = 0;
    sqlite3_stmt *q =
        wf_db_query(&op->s->db, "SELECT name FROM members WHERE role <> 0 ORDER BY name", "");

    while (wf_db_next(&op->s->db, q))
        if (!has(c, wf_db_text(q, 0)) && n < sizeof gone / sizeof gone[0])
            gone[n++] = wf_arena_text(op->arena, wf_db_text(q, 0));
    for (size_t i = 0; i < n; i++) {
        wf_db_run(&op->s->db, "UPDATE members SET role = 0 WHERE name = ?", "s", gone[i]);
        wf_mark_set(&op->s->db, WF_MARK_REMOVED, gone[i], "", op->time);
        if (!anew) // else what it has given to this node before has no other way to the record
            wf_givers_oust(op, gone[i]);
        else if (!c->restored)
            wf_db_run(&op->s->db, "INSERT OR IGNORE INTO left_behind VALUES(?)", "s", gone[i]);
        tell(op, c->asked_by, gone[i], WF__CLUSTER_ACTION__MEMBER_REMOVED, "");
        wf_db_run(&op->s->db, "DELETE FROM member_plans WHERE node = ?", "s", gone[i]);
        wf_stand_ins_forget(op, gone[i]);
        wf_liveness_forget(op, gone[i]);
        wf_paths_forget(op, gone[i]);
        wf_second_address_store(op, gone[i], "");
        wf_old_keys_note_removal(op, gone[i], anew && c->restored);
        wf_set_aside_forget(op, gone[i]);
    }
}

static bool is_sound(struct wf_op *op, const Wf__MembersCommand *c)
{
    if (c->n_members == 0 || c->n_members > WF_MEMBERS_MAX)
        return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "members", WF_MEMBERS_MAX,
                               "a cluster has 1 to %d members", WF_MEMBERS_MAX);
    if (c->signed_hello.len > WF_SIGNED_MAX)
        return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "signed_hello", WF_SIGNED_MAX,
                               "what a node signs has at most %d bytes", WF_SIGNED_MAX);
    for (size_t i = 0; i < c->n_members; i++)
        if (!wf_need_user_name(op, "members.name", c->members[i]->name) ||
            !wf_need_line(op, "members.region", c->members[i]->region, 0, WF_NODE_NAME_MAX) ||
            !wf_need_line(op, "members.address", c->members[i]->address, 0, WF_ADDRESS_MAX))
            return false;
    return true;
}

static bool has_moved(struct wf_op *op, const Wf__MembersCommand *c)
{
    for (size_t i = 0; i < c->n_members; i++)
        if (wf_db_int(&op->s->db, 0, "SELECT address <> ? FROM members WHERE name = ?", "ss",
                      c->members[i]->address, c->members[i]->name) != 0)
            return true;
    return false;
}

void wf_members_note(struct wf_op *op, const Wf__MembersCommand *c)
{
    struct wf_meta *m = &op->s->meta;
    uint64_t before = m->incarnation != 0 ? m->incarnation : 1;
    bool first = m->incarnation == 0 && c->incarnation == 1;

    if (!is_sound(op, c))
        return;
    if (c->incarnation < before ||
        (c->incarnation == m->incarnation && c->configuration < m->configuration) ||
        (c->incarnation == m->incarnation && c->configuration == m->configuration &&
         !has_moved(op, c))) {
        wf_refuse(op, WF_ALREADY_EXISTS, WF_WHY_MEMBERS_KNOWN,
                  "this membership is on record already");
        return;
    }
    m->incarnation = c->incarnation;
    m->configuration = c->configuration;
    if (c->incarnation > before) {
        wf_db_run(&op->s->db, "DELETE FROM member_plans", ""); // nobody asked for what follows
        wf_db_run(&op->s->db, "DELETE FROM stand_ins", "");
        wf_lost_time_end(op);
        wf_cluster_event(
            op, c->restored ? WF__CLUSTER_ACTION__RESTORED : WF__CLUSTER_ACTION__RECOVERED, "", "",
            c->restored ? "The cluster was restored from a backup"
                        : "The cluster was recovered by force after the loss of its "
                          "quorum");
    }
    if (c->signed_hello.len > 0)
        wf_db_run(&op->s->db, "INSERT OR REPLACE INTO recoveries VALUES(?, ?)", "ib",
                  (int64_t)c->incarnation, c->signed_hello.data, c->signed_hello.len);
    for (size_t i = 0; i < c->n_members; i++)
        note(op, c->asked_by, c->members[i], first);
    note_removed(op, c, c->incarnation > before);
}
