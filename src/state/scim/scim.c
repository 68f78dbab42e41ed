// SPDX-License-Identifier: Apache-2.0
#include "state/scim/scim.h"

#include <stdio.h>

#include "state/auth/access.h"
#include "state/auth/grants.h"
#include "state/auth/groups.h"
#include "state/auth/oidc.h"
#include "state/auth/principal.h"
#include "state/auth/session_terms.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/scim/resources.h"

enum { UNMANAGED_SHOWN = 100 };

// Returns the token's name as a grant, or NULL if SCIM is off.
static const char *token_name(struct wf_db *db, struct wf_arena *a)
{
    return wf_rows_text(db, a, wf_db_query(db, "SELECT seq FROM scim_token WHERE id = 1", ""));
}

static bool is_suspended(struct wf_db *db, struct wf_arena *a)
{
    const char *name = token_name(db, a);

    return name && wf_orphaned(db, wf_grant_id(a, WF_GRANT_SCIM, name));
}

static int check_token(struct wf_db *db, struct wf_arena *a, const uint8_t *hash, size_t len,
                       struct wf_err *err)
{
    if (wf_schema_version(db) < WF_SCHEMA_9 ||
        !wf_db_int(db, 0, "SELECT 1 FROM scim_token WHERE id = 1 AND secret_hash = ?", "b", hash,
                   len))
        return wf_fail_reason(err, WF_UNAUTHENTICATED, WF_WHY_UNKNOWN_TOKEN,
                              "this is not the SCIM token: a Watchfire admin can create one with "
                              "`watchfire scim token`");
    if (is_suspended(db, a))
        return wf_fail_reason(err, WF_UNAUTHENTICATED, WF_WHY_TOKEN_REVOKED,
                              "the SCIM token is suspended, because the credential that created it "
                              "was revoked: a Watchfire admin can create another with `watchfire "
                              "scim token`");
    return WF_OK;
}

int wf_state_scim_token(struct wf_state_reader *r, const uint8_t hash[WF_HASH_SIZE],
                        struct wf_err *err)
{
    wf_arena_reset(&r->arena);
    return wf_reader_finish(r, check_token(r->db, &r->arena, hash, WF_HASH_SIZE, err), err);
}

void wf_scim_token_create(struct wf_op *op, const Wf__CreateScimTokenCommand *c)
{
    struct wf_db *db = &op->s->db;
    const char *old = token_name(db, op->arena);

    if (!wf_need_all_scopes(op, "up SCIM") || !wf_need_lasting(op, "create the SCIM token") ||
        !wf_need_range(op, "secret_hash", c->secret_hash.len, WF_HASH_SIZE, WF_HASH_SIZE))
        return;
    uint64_t seq = wf_access_event(
        op, WF__ACCESS_OBJECT__SCIM, "", WF__ACCESS_ACTION__CREATED, WF__ROLE__UNSPECIFIED,
        wf_arena_printf(op->arena, "%s %s", op->display,
                        old ? "replaced the SCIM token" : "turned SCIM on"));
    wf_db_run(db, "REPLACE INTO scim_token VALUES(1, ?, ?, ?, ?, 0)", "biis", c->secret_hash.data,
              c->secret_hash.len, (int64_t)seq, op->time, op->actor->name);
    wf_grant_put(op, &(struct wf_new_grant){
                         .kind = WF_GRANT_SCIM,
                         .name = wf_arena_printf(op->arena, "%llu", (unsigned long long)seq),
                         .what = "SCIM token",
                         .role = WF__ROLE__ADMIN});
    if (old)
        wf_grant_forget(op, WF_GRANT_SCIM, old);
    else
        wf_groups_resume_scim(op);
    WF_ANSWER(op, Wf__CreateScimTokenResponse, wf__create_scim_token_response__init)->url = c->url;
}

void wf_scim_disable(struct wf_op *op, const Wf__DisableScimRequest *r)
{
    const char *old = token_name(&op->s->db, op->arena);

    (void)r;
    (void)WF_ANSWER(op, Wf__DisableScimResponse, wf__disable_scim_response__init);
    if (!old)
        return;
    wf_db_run(&op->s->db, "DELETE FROM scim_token WHERE id = 1", "");
    wf_access_event(op, WF__ACCESS_OBJECT__SCIM, "", WF__ACCESS_ACTION__REVOKED,
                    WF__ROLE__UNSPECIFIED,
                    wf_arena_printf(op->arena, "%s turned SCIM off", op->display));
    wf_grant_forget(op, WF_GRANT_SCIM, old);
}

// The provider acts as the cluster, with the token as its credential.
static void act_for_provider(struct wf_op *op)
{
    struct wf_principal *who = wf_arena_alloc(op->arena, sizeof *who);

    *who = (struct wf_principal){
        .display_name = "SCIM", .kind = WF__ACTOR_KIND__NODE, .role = WF__ROLE__ADMIN};
    snprintf(who->name, sizeof who->name, "%s", wf_the_pager.name);
    snprintf(who->token_id, sizeof who->token_id, "%s",
             wf_grant_id(op->arena, WF_GRANT_SCIM, token_name(&op->s->db, op->arena)));
    wf_act_as(op, who);
}

void wf_scim_apply(struct wf_op *op, const Wf__ScimCommand *c)
{
    const Wf__Actor node = op->self;
    struct wf_err why;

    if (check_token(&op->s->db, op->arena, c->token_hash.data, c->token_hash.len, &why) != WF_OK) {
        wf_refuse_err(op, &why);
        return;
    }
    if (!wf_need_message(op, "user", c->group ? (const void *)c->group : c->user))
        return;
    act_for_provider(op);
    wf_db_run(&op->s->db, "UPDATE scim_token SET changed_at = ? WHERE id = 1", "i", op->time);
    (c->group ? wf_scim_change_group : wf_scim_change_user)(op, c);
    op->response = NULL; // of the rules that it has used
    op->self = node;
}

// --- reading ------------------------------------------------------------------------------------

static Wf__ScimToken *read_token(struct wf_db *db, struct wf_arena *a)
{
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT created_at, created_by, changed_at FROM scim_token WHERE id = 1", "");

    if (!wf_db_next(db, q))
        return NULL;
    Wf__ScimToken *token = WF_NEW(a, Wf__ScimToken, wf__scim_token__init);
    token->created_at = wf_arena_time(a, sqlite3_column_int64(q, 0));
    token->created_by = wf_arena_text(a, wf_db_text(q, 1));
    if (sqlite3_column_int64(q, 2) != 0)
        token->last_change_at = wf_arena_time(a, sqlite3_column_int64(q, 2));
    wf_db_done(q);
    token->suspended = is_suspended(db, a);
    return token;
}

static void read_users(struct wf_db *db, struct wf_arena *a, Wf__GetScimResponse *answer)
{
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT name, EXISTS (SELECT 1 FROM scim_links WHERE user = name)"
                                  " FROM users WHERE name > '' AND +kind = ? ORDER BY name",
                                  "i", (int64_t)WF__ACTOR_KIND__USER);

    while (wf_db_next(db, q)) {
        if (sqlite3_column_int(q, 1))
            answer->managed_users++;
        else if (answer->unmanaged_user_count++ < UNMANAGED_SHOWN)
            answer->unmanaged_users =
                wf_arena_grow(a, answer->unmanaged_users, answer->n_unmanaged_users++,
                              wf_arena_text(a, wf_db_text(q, 0)));
    }
}

static void read_unlinked(struct wf_db *db, struct wf_arena *a, Wf__GetScimResponse *answer)
{
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT r.name FROM scim_links l CROSS JOIN scim_resources r USING(id)"
        " WHERE l.user > '' AND active AND NOT EXISTS"
        " (SELECT 1 FROM users u WHERE u.name = l.user AND kind = ?) ORDER BY l.user LIMIT ?",
        "ii", (int64_t)WF__ACTOR_KIND__USER, (int64_t)UNMANAGED_SHOWN);

    while (wf_db_next(db, q))
        answer->unlinked_user_names =
            wf_arena_grow(a, answer->unlinked_user_names, answer->n_unlinked_user_names++,
                          wf_arena_text(a, wf_db_text(q, 0)));
}

static void read_mapping(struct wf_db *db, struct wf_arena *a, const Wf__Oidc *o, int64_t id,
                         Wf__ScimGroup *group)
{
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT name FROM scim_group_names WHERE group_id = ?", "i", id);

    while (wf_db_next(db, q)) {
        const char *name = wf_db_text(q, 0);
        Wf__Role role = wf_groups_role(o, &name, 1);
        group->role = role > group->role ? role : group->role;
    }
    q = wf_db_query(db,
                    "SELECT DISTINCT team FROM scim_group_names CROSS JOIN group_teams USING(name)"
                    " WHERE group_id = ? ORDER BY team",
                    "i", id);
    while (wf_db_next(db, q))
        group->teams =
            wf_arena_grow(a, group->teams, group->n_teams++, wf_arena_text(a, wf_db_text(q, 0)));
}

static void read_groups(struct wf_db *db, struct wf_arena *a, Wf__GetScimResponse *answer)
{
    const Wf__Oidc *o = wf_oidc_read(db, a, NULL);
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT id, name, external_id, members FROM scim_resources WHERE "
                                  "is_group = 1 ORDER BY name",
                                  "");

    while (wf_db_next(db, q)) {
        Wf__ScimGroup *group = WF_NEW(a, Wf__ScimGroup, wf__scim_group__init);
        group->display_name = wf_arena_text(a, wf_db_text(q, 1));
        group->external_id = wf_arena_text(a, wf_db_text(q, 2));
        group->member_count = (uint32_t)sqlite3_column_int(q, 3);
        if (o)
            read_mapping(db, a, o, sqlite3_column_int64(q, 0), group);
        answer->groups = wf_arena_grow(a, answer->groups, answer->n_groups++, group);
    }
}

int wf_query_scim(struct wf_state_reader *r, const Wf__GetScimRequest *q, ProtobufCMessage **out,
                  struct wf_err *err)
{
    Wf__GetScimResponse *answer =
        WF_NEW(&r->arena, Wf__GetScimResponse, wf__get_scim_response__init);

    (void)q, (void)err;
    if (wf_schema_version(r->db) >= WF_SCHEMA_9) {
        answer->token = read_token(r->db, &r->arena);
        read_users(r->db, &r->arena, answer);
        read_unlinked(r->db, &r->arena, answer);
        read_groups(r->db, &r->arena, answer);
    }
    *out = &answer->base;
    return WF_OK;
}
