// SPDX-License-Identifier: Apache-2.0
#include "state/members/invitations.h"

#include <stdio.h>
#include <string.h>

#include "state/auth/grants.h"
#include "state/auth/principal.h"
#include "state/auth/revoked.h"
#include "state/auth/tokens.h"
#include "state/core/events/audit.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/members/members.h"
#include "state/members/second_address.h"

enum { TTL_S = 3600, TTL_MAX_S = 24 * TTL_S };
enum { NEVER_A_MEMBER = -1 };

static int64_t role_of(struct wf_db *db, const char *name)
{
    return wf_db_int(db, NEVER_A_MEMBER, "SELECT role FROM members WHERE name = ?", "s", name);
}

static bool is_taken(struct wf_db *db, const char *name)
{
    return role_of(db, name) != NEVER_A_MEMBER ||
           wf_db_int(db, 0, "SELECT 1 FROM marks WHERE kind = ? AND name = ?", "is",
                     (int64_t)WF_MARK_REDEEMED, name) != 0;
}

static int check_room(struct wf_db *db, struct wf_err *err)
{
    if (wf_db_int(db, 0, "SELECT count(*) FROM members WHERE role <> 0", "") < WF_MEMBERS_MAX)
        return WF_OK;
    return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_TOO_MANY,
                          "a cluster has at most %d members: remove a member first",
                          WF_MEMBERS_MAX);
}

bool wf_need_inviter(struct wf_op *op)
{
    return !wf_has_schema(op, WF_SCHEMA_4) || wf_need_all_scopes(op, "up a node");
}

bool wf_need_member_room(struct wf_op *op)
{
    struct wf_err err;

    return check_room(&op->s->db, &err) == WF_OK || wf_refuse_err(op, &err);
}

// The replacement of a member that is down may have the same address. A node that has used its token
// holds its address even before it is a member.
static int check_address_free(struct wf_db *db, const char *address, struct wf_err *err)
{
    int rc = WF_OK;
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT name FROM members WHERE role <> 0 AND lower(address) = lower(?1)"
        " UNION SELECT name FROM marks WHERE kind = ?2 AND name NOT IN (SELECT name FROM members)"
        " AND lower(substr(part, instr(part, ' ') + 1)) = lower(?1) ORDER BY name",
        "si", address, (int64_t)WF_MARK_JOINED);
    while (wf_db_next(db, q))
        if (!wf_liveness_is_down(db, wf_db_text(q, 0)))
            rc = wf_fail_reason(
                err, WF_ALREADY_EXISTS, WF_WHY_BAD_ADDRESS,
                "%s is the address of %s, which is not marked as down: choose another "
                "address, or remove that member first",
                address, wf_db_text(q, 0));
    return rc;
}

// The creator's credential is a second mark of the invitation: "by " and the Caller in hexadecimal.
static void store_creator(struct wf_op *op, const char *name)
{
    struct wf_bytes packed = wf_row_pack(op->arena, &op->cmd->caller->base);
    char *hex = wf_arena_alloc(op->arena, 2 * packed.len + 1);
    wf_mark_set(&op->s->db, WF_MARK_INVITED, name,
                wf_arena_printf(op->arena, "by %s", wf_hex(packed.data, packed.len, hex)), 1);
    if (wf_has_schema(op, WF_SCHEMA_4)) // lets a demotion or removal delete the mark above
        wf_mark_set(&op->s->db, WF_MARK_INVITED, name,
                    wf_arena_printf(op->arena, "of %s", op->actor->name), 1);
}

static const Wf__Caller *load_creator(struct wf_db *db, struct wf_arena *a, const char *name)
{
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT substr(part, 4) FROM marks WHERE kind = ? AND name = ? AND part GLOB 'by *'",
        "is", (int64_t)WF_MARK_INVITED, name);
    if (!wf_db_next(db, q))
        return NULL;
    size_t len = strlen(wf_db_text(q, 0)) / 2;
    uint8_t *packed = wf_arena_alloc(a, len);
    int rc = wf_unhex(wf_db_text(q, 0), packed, len);
    wf_db_done(q);
    return rc == WF_OK ? wf_arena_unpack(a, &wf__caller__descriptor, len, packed) : NULL;
}

static bool creator_is_admin(struct wf_db *db, struct wf_arena *a, const char *name, wf_unix_ms now)
{
    const Wf__Caller *c = load_creator(db, a, name);
    struct wf_principal who;
    struct wf_err ignored;
    if (!c)
        return false;
    if (c->token == 0) {
        wf_principal_certificate(db, c->name, (int)c->kind, &who);
        return who.role == WF__ROLE__ADMIN && !wf_certificate_is_revoked(db, c);
    }
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT " WF_TOKEN_COLUMNS " WHERE t.id = ?", "i", (int64_t)c->token);
    return wf_principal_token(db, a, q, now, &who, &ignored) == WF_OK &&
           who.role == WF__ROLE__ADMIN;
}

void wf_invitation_create(struct wf_op *op, const Wf__InviteMemberCommand *c)
{
    const Wf__InviteMemberRequest *r = c->request;
    struct wf_db *db = &op->s->db;
    char hash[WF_HASH_HEX_SIZE];
    struct wf_err err;
    int64_t ttl = 0;

    if (!wf_need_message(op, "request", r) || !wf_need_inviter(op))
        return;
    wf_need_range(op, "token_hash", c->token_hash.len, WF_HASH_SIZE, WF_HASH_SIZE);
    wf_need_duration(op, "ttl", r->ttl, TTL_S, 1, TTL_MAX_S, &ttl);
    if (!wf_need_member(op, r->name, r->region, r->address) ||
        !wf_need_second_address(op, r->second_address, r->address))
        return;
    if (is_taken(db, r->name))
        wf_refuse_at(op, WF_ALREADY_EXISTS, WF_WHY_NAME_USED, "name", 0,
                     "%s is or was a member, and node names are never reused: choose a new name",
                     r->name);
    else if (wf_need_member_room(op) && check_address_free(db, r->address, &err) != WF_OK)
        wf_refuse_field(op, WF_WHY_BAD_ADDRESS, "address", 0, "%s", err.msg);
    if (!wf_fits(op))
        return;
    if (op->who->expires_at != 0 && op->who->expires_at < op->time + ttl)
        ttl = op->who->expires_at - op->time;
    wf_marks_drop(db, WF_MARK_INVITED, r->name);
    store_creator(op, r->name);
    wf_mark_set(db, WF_MARK_INVITED, r->name, wf_hex(c->token_hash.data, WF_HASH_SIZE, hash),
                op->time + ttl);
    wf_second_address_store(op, r->name, r->second_address);
    const char *detail =
        wf_arena_printf(op->arena, "region %s, %s%s%s", r->region, r->address,
                        *r->second_address ? ", second address " : "", r->second_address);
    wf_cluster_event(
        op, WF__CLUSTER_ACTION__MEMBER_INVITED, r->name, detail,
        wf_arena_printf(op->arena, "%s invited node %s: %s", op->display, r->name, detail));
    WF_ANSWER(op, Wf__InviteMemberResponse, wf__invite_member_response__init)->expires_at =
        wf_arena_time(op->arena, op->time + ttl);
}

static int check(struct wf_db *db, struct wf_arena *a, const Wf__RedeemInvitationCommand *c,
                 wf_unix_ms now, struct wf_err *err)
{
    char hash[WF_HASH_HEX_SIZE], when[WF_RFC3339_SIZE];
    if (c->token_hash.len != WF_HASH_SIZE || c->request_hash.len != WF_HASH_SIZE)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "a hash must have %d bytes", WF_HASH_SIZE);
    int64_t role = role_of(db, c->name);
    if ((role == NEVER_A_MEMBER || role == WF__MEMBER_ROLE__SPARE) &&
        wf_mark(db, WF_MARK_REDEEMED, c->name, wf_hex(c->request_hash.data, WF_HASH_SIZE, hash)))
        return WF_OK;
    wf_unix_ms expires =
        wf_mark(db, WF_MARK_INVITED, c->name, wf_hex(c->token_hash.data, WF_HASH_SIZE, hash));
    if (expires == 0)
        return wf_fail_reason(err, WF_UNAUTHENTICATED, WF_WHY_UNKNOWN_TOKEN,
                              "the join token is unknown: it was cancelled, or replaced by a newer "
                              "token. Create another with `watchfire cluster invite`");
    if (is_taken(db, c->name))
        return wf_fail_reason(
            err, WF_ALREADY_EXISTS, WF_WHY_NAME_USED,
            "the join token was already used by node %s. A node that has lost its "
            "disk cannot rejoin under its old name: run `watchfire cluster invite` "
            "with a new name, then `watchfire cluster remove %s`",
            c->name, c->name);
    if (now >= expires)
        return wf_fail_reason(
            err, WF_UNAUTHENTICATED, WF_WHY_TOKEN_EXPIRED,
            "the join token expired at %s. Create another with `watchfire cluster "
            "invite`",
            wf_rfc3339(expires, when));
    if (!creator_is_admin(db, a, c->name, now))
        return wf_fail_reason(
            err, WF_UNAUTHENTICATED, WF_WHY_TOKEN_REVOKED,
            "the join token is revoked: its creator is no longer an admin, or the creator's "
            "credential was revoked. Create another with `watchfire cluster invite`");
    int rc = check_address_free(db, c->address, err);
    return rc == WF_OK ? check_room(db, err) : rc;
}

int wf_invitation_check(struct wf_state_reader *r, const Wf__RedeemInvitationCommand *c,
                        wf_unix_ms now, struct wf_err *err)
{
    wf_arena_reset(&r->arena);
    return wf_reader_finish(r, check(r->db, &r->arena, c, now, err), err);
}

void wf_invitation_redeem(struct wf_op *op, const Wf__RedeemInvitationCommand *c)
{
    struct wf_db *db = &op->s->db;
    char hash[WF_HASH_HEX_SIZE];
    struct wf_err err;

    if (!wf_need_member(op, c->name, c->region, c->address))
        return;
    if (check(db, op->arena, c, op->time, &err) != WF_OK) {
        wf_refuse_err(op, &err);
        return;
    }
    wf_mark_set(db, WF_MARK_REDEEMED, c->name, wf_hex(c->request_hash.data, WF_HASH_SIZE, hash), 1);
    wf_mark_set(db, WF_MARK_JOINED, c->name,
                wf_arena_printf(op->arena, "%s %s", c->region, c->address), 1);
}

// The hash of a member's token stays, so that a second use gets the precise error.
void wf_invitation_forget(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_3))
        return;
    if (role_of(db, name) == NEVER_A_MEMBER) {
        wf_marks_drop(db, WF_MARK_INVITED, name);
        wf_second_address_store(op, name, "");
    }
    wf_marks_drop(db, WF_MARK_REDEEMED, name);
    wf_marks_drop(db, WF_MARK_JOINED, name);
}

void wf_invited_each(struct wf_state *s, void (*each)(void *ctx, const Wf__Member *m), void *ctx)
{
    sqlite3_stmt *q = wf_db_query(
        &s->db,
        "SELECT name, substr(part, 1, instr(part, ' ') - 1), substr(part, instr(part, ' ') + 1)"
        " FROM marks LEFT JOIN members USING (name) WHERE kind = ? AND role IS NOT 0",
        "i", (int64_t)WF_MARK_JOINED);

    while (wf_db_next(&s->db, q)) {
        Wf__Member m = WF__MEMBER__INIT;
        m.name = wf_db_text(q, 0);
        m.region = wf_db_text(q, 1);
        m.address = wf_db_text(q, 2);
        each(ctx, &m);
    }
}
