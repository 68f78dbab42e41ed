// SPDX-License-Identifier: Apache-2.0
#include "state/auth/sessions.h"

#include <string.h>

#include "base/limits/state.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/auth/grants.h"
#include "state/auth/groups.h"
#include "state/auth/oidc.h"
#include "state/auth/oidc_checks.h"
#include "state/auth/principal.h"
#include "state/auth/tokens.h"
#include "state/core/allowance.h"
#include "state/core/methods.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"

#define COLUMNS                                                                                    \
    "t.id, t.owner, t.role, t.method, t.name, t.created_at, t.created_by, t.expires_at,"           \
    " t.last_used_at, coalesce(m.maker, 0) FROM tokens t LEFT JOIN token_makers m ON m.id = t.id"
// The sessions of the owner ?1 that are good at the time ?2.
#define GOOD "owner = ?1 AND method <> 0 AND revoked = 0 AND expires_at > ?2"

static Wf__Session *row(struct wf_db *db, struct wf_arena *a, sqlite3_stmt *q)
{
    Wf__Session *s = WF_NEW(a, Wf__Session, wf__session__init);

    s->id = wf_arena_printf(a, "tok-%lld", (long long)sqlite3_column_int64(q, 0));
    s->provisional = sqlite3_column_int64(q, 0) >= WF_PROVISIONAL;
    s->owner = wf_arena_text(a, wf_db_text(q, 1));
    s->role = (Wf__Role)sqlite3_column_int(q, 2);
    s->method = (Wf__LoginMethod)sqlite3_column_int(q, 3);
    s->browser = wf_arena_text(a, wf_db_text(q, 4));
    s->created_at = wf_arena_time(a, sqlite3_column_int64(q, 5));
    s->created_by = wf_arena_text(a, wf_db_text(q, 6));
    s->expires_at = wf_arena_time(a, sqlite3_column_int64(q, 7));
    if (sqlite3_column_int64(q, 8) != 0)
        s->last_used_at = wf_arena_time(a, sqlite3_column_int64(q, 8));
    if (sqlite3_column_int64(q, 9) != 0)
        s->made_with = wf_arena_printf(a, "tok-%lld", (long long)sqlite3_column_int64(q, 9));
    wf_unix_ms until = wf_session_terms_read(db, sqlite3_column_int64(q, 0)).until;
    if (until > sqlite3_column_int64(q, 7))
        s->renews_until = wf_arena_time(a, until);
    return s;
}

static Wf__Session *find_at(struct wf_op *op, int64_t number, wf_unix_ms time)
{
    Wf__Session *s = NULL;
    sqlite3_stmt *q = wf_db_query(&op->s->db,
                                  "SELECT " COLUMNS " WHERE t.id = ? AND t.method <> 0"
                                  " AND t.revoked = 0 AND t.expires_at > ?",
                                  "ii", number, time);

    if (wf_db_next(&op->s->db, q))
        s = row(&op->s->db, op->arena, q);
    wf_db_done(q);
    return s;
}

// Returns NULL unless the number is that of a session that is still good.
static Wf__Session *find(struct wf_op *op, int64_t number)
{
    return find_at(op, number, op->time);
}

Wf__Session *wf_login_read(struct wf_op *op, int64_t number)
{
    return find_at(op, number, wf_when(op));
}

static void revoke(struct wf_op *op, int64_t number)
{
    wf_db_run(&op->s->db, WF_TOKENS_REVOKE("SELECT ?"), "i", number);
}

static void log_out(struct wf_op *op, int64_t number)
{
    if (wf_session_terms_read(&op->s->db, number).personal)
        wf_db_run(&op->s->db, "UPDATE tokens SET revoked = 1 WHERE id = ?", "i", number);
    else
        revoke(op, number);
}

static void record(struct wf_op *op, const Wf__Session *s, int action, const char *sentence)
{
    wf_access_event(op, WF__ACCESS_OBJECT__SESSION, s->id, action, (int)s->role, sentence);
}

// --- beginning ----------------------------------------------------------------------------------

// Finds the session that has to end for a new one; *number is 0 if none has to. Links go first. A
// session that something was made with stays, and so does the caller's own.
static bool need_room(struct wf_op *op, const char *owner, int64_t *number)
{
    struct wf_db *db = &op->s->db;
    int64_t own = (int64_t)op->cmd->caller->token;

    *number = 0;
    if (wf_db_int(db, 0, "SELECT count(*) FROM tokens WHERE " GOOD, "si", owner, op->time) <
        wf_places(op, WF_SESSIONS_OF_ONE_MAX))
        return true;
    *number = wf_db_int(
        db, 0,
        WF_TOKENS_MADE(
            "SELECT ?3") "SELECT id FROM tokens t WHERE " GOOD " AND id <> ?3"
                         " AND (?4 = 0 OR id IN made) AND NOT EXISTS (SELECT 1 FROM token_makers m "
                         "JOIN tokens c"
                         " ON c.id = m.id WHERE m.maker = t.id AND c.revoked = 0 AND c.expires_at "
                         "> ?2)"
                         " ORDER BY opened_ends = 0, max(last_used_at, created_at), id LIMIT 1",
        "siii", owner, op->time, own, (int64_t)op->who->lesser);
    return *number != 0 ||
           wf_refuse_at(
               op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "owner", WF_SESSIONS_OF_ONE_MAX,
               "%s has reached the limit of %d sessions: revoke some with watchfire session revoke",
               owner, (int)wf_places(op, WF_SESSIONS_OF_ONE_MAX));
}

// All that makes a session has this answer.
static void announce(struct wf_op *op, int64_t number, int64_t pushed_out)
{
    static const char *const with[] = {[WF__LOGIN_METHOD__LINK] = "a link",
                                       [WF__LOGIN_METHOD__TOKEN] = "a token",
                                       [WF__LOGIN_METHOD__EMAIL] = "an emailed link",
                                       [WF__LOGIN_METHOD__INVITATION] = "an invitation",
                                       [WF__LOGIN_METHOD__CERTIFICATE] = "a certificate",
                                       [WF__LOGIN_METHOD__OIDC] = "OpenID Connect"};
    Wf__Session *s = find(op, number);
    const char *more = pushed_out == 0 ? ""
                                       : wf_arena_printf(op->arena, "; tok-%lld has made room",
                                                         (long long)pushed_out);

    if (!s) // the database has failed
        return;
    if (*s->browser && wf_has_schema(op, WF_SCHEMA_4)) // a login ends the unused invitation
        wf_db_run(
            &op->s->db,
            "UPDATE tokens SET revoked = 1 WHERE owner = ? AND method = ? AND opened_ends <> 0",
            "si", s->owner, (int64_t)WF__LOGIN_METHOD__INVITATION);
    WF_ANSWER(op, Wf__CreateLoginLinkResponse, wf__create_login_link_response__init)->session = s;
    const char *did = s->method == WF__LOGIN_METHOD__INVITATION ? "invited"
                      : s->method == WF__LOGIN_METHOD__EMAIL    ? "emailed a login link to"
                                                                : "made a login link for";
    record(
        op, s, WF__ACCESS_ACTION__CREATED,
        s->browser[0] == '\0'
            ? wf_arena_printf(op->arena, "%s %s %s (%s)%s", op->display, did, s->owner, s->id, more)
            : wf_arena_printf(op->arena, "%s logged in with %s (%s, %s)%s", op->display,
                              with[s->method], s->id, s->browser, more));
}

static int64_t insert(struct wf_op *op, const struct wf_new_token *t, int64_t *pushed_out)
{
    if (!wf_need_secret(op, t->secret_hash) || !wf_need_few_ended(op, t->owner) ||
        !need_room(op, t->owner, pushed_out))
        return 0;
    if (*pushed_out != 0)
        log_out(op, *pushed_out);
    return wf_token_insert(op, t);
}

int64_t wf_login_insert(struct wf_op *op, const struct wf_new_token *t)
{
    int64_t pushed_out;

    return insert(op, t, &pushed_out);
}

static void begin(struct wf_op *op, const struct wf_new_token *t)
{
    int64_t pushed_out, number = insert(op, t, &pushed_out);

    if (number != 0)
        announce(op, number, pushed_out);
}

const char *wf_login_scopes(struct wf_op *op)
{
    const char *joined = "";

    for (int i = 0; i < op->who->n_scopes; i++)
        joined = wf_arena_printf(op->arena, "%s%s%s", joined, i > 0 ? " " : "", op->who->scopes[i]);
    return joined;
}

static wf_unix_ms earlier(wf_unix_ms a, wf_unix_ms b)
{
    return b != 0 && b < a ? b : a;
}

static wf_unix_ms renewal_limit(const struct wf_op *op)
{
    return op->time + WF_SESSION_RENEWAL_SECONDS * 1000;
}

// Returns the most that the caller's credential can pass on to a new session.
static struct wf_session_terms inherited_terms(struct wf_op *op, wf_unix_ms certificate_ends)
{
    int64_t token = (int64_t)op->cmd->caller->token;

    if (wf_caller_is_personal(op))
        return wf_session_terms_read(&op->s->db, token);
    return (struct wf_session_terms){
        .until = earlier(renewal_limit(op), token != 0 ? op->who->expires_at : certificate_ends),
        .personal = token == 0};
}

bool wf_login_issue_link(struct wf_op *op, struct wf_new_token link)
{
    const Wf__Actor caller = op->self;
    struct wf_user_row owner;

    if (!wf_user_find(&op->s->db, link.owner, &owner) ||
        !wf_role_suffices(owner.role, WF__ROLE__VIEWER))
        return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "role", 0,
                               "logging in needs the role VIEWER or higher");
    link.name = link.scopes = "";
    link.role = owner.role;
    link.opened_ends = link.ends; // opening it renews it
    link.terms = (struct wf_session_terms){renewal_limit(op), true};
    if (owner.role == WF__ROLE__ADMIN && wf_caller_is_temporary(op)) {
        link.terms = inherited_terms(op, 0);
        link.ends = link.opened_ends = earlier(link.ends, link.terms.until);
    }
    if (caller.kind == WF__ACTOR_KIND__NODE) // a user may have the node's name
        op->self.name = wf_the_pager.name;
    begin(op, &link);
    op->self = caller;
    return wf_fits(op);
}

void wf_login_create(struct wf_op *op, const Wf__CreateSessionCommand *c)
{
    const Wf__CreateLoginLinkRequest *r = c->request;
    bool by_token = op->cmd->caller->token != 0;
    int64_t link_life, life;

    if (!wf_need_message(op, "request", r))
        return;
    struct wf_new_token t = {.secret_hash = &c->secret_hash,
                             .name = c->browser,
                             .owner = r->owner[0] != '\0' ? r->owner : op->actor->name,
                             .scopes = wf_login_scopes(op),
                             .method = by_token ? WF__LOGIN_METHOD__TOKEN
                                                : WF__LOGIN_METHOD__CERTIFICATE};
    wf_need_line(op, "browser", c->browser, 0, WF_NAME_MAX);
    wf_need_duration(op, "link_life", r->link_life, WF_LOGIN_LINK_SECONDS_DEFAULT, 1,
                     WF_LOGIN_LINK_SECONDS_MAX, &link_life);
    wf_need_duration(op, "session_life", r->session_life, WF_SESSION_SECONDS_DEFAULT, 1,
                     WF_SESSION_SECONDS_MAX, &life);
    if (!wf_fits(op) || (t.role = wf_need_token_role(op, t.owner, (int)r->role)) == 0)
        return;
    if (t.role == WF__ROLE__INGEST) {
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "role", 0, "a browser needs VIEWER or more");
        return;
    }
    struct wf_session_terms terms = inherited_terms(op, c->certificate_ends);
    terms.personal &= r->role == WF__ROLE__UNSPECIFIED;
    if (!r->session_life)
        t.terms = terms;
    t.ends = earlier(op->time + life, terms.until);
    if (t.ends <= op->time) {
        wf_refuse(op, WF_UNAUTHENTICATED, WF_WHY_NONE, "the certificate has expired");
        return;
    }
    if (c->browser[0] == '\0') {
        t.method = WF__LOGIN_METHOD__LINK;
        t.opened_ends = t.ends;
        t.ends = earlier(op->time + link_life, t.ends);
    }
    begin(op, &t);
}

// Goes on in a user's name, in a command of a node.
static bool act_for(struct wf_op *op, const char *name, int kind)
{
    struct wf_principal *who = wf_arena_alloc(op->arena, sizeof *who);

    wf_principal_certificate(&op->s->db, name, kind, who);
    wf_act_as(op, who);
    return wf_need_role(op, WF__ROLE__VIEWER);
}

void wf_login_use_link(struct wf_op *op, int64_t number, const char *owner,
                       const Wf__OpenSessionCommand *c)
{
    wf_tokens_drop_expired(op, owner, &c->secret_hash);
    wf_db_run(&op->s->db,
              "UPDATE tokens SET secret_hash = ?, name = ?, expires_at = opened_ends,"
              " opened_ends = 0 WHERE id = ?",
              "bsi", c->secret_hash.data, c->secret_hash.len, c->browser, number);
}

const Wf__Session *wf_login_open_link(struct wf_op *op, const Wf__OpenSessionCommand *c)
{
    struct wf_db *db = &op->s->db;
    struct wf_user_row owner;
    int64_t number =
        wf_db_int(db, 0, "SELECT id FROM tokens WHERE secret_hash = ? AND opened_ends <> 0", "b",
                  c->link_hash.data, c->link_hash.len);
    const Wf__Session *s = find(op, number);

    if (!s || !wf_user_find(db, s->owner, &owner)) {
        wf_refuse(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_TOKEN, "the link was used, or has expired");
        return NULL;
    }
    if (!wf_need_line(op, "browser", c->browser, 1, WF_NAME_MAX) ||
        !wf_need_secret(op, &c->secret_hash) || !act_for(op, owner.name, owner.kind))
        return NULL;
    wf_login_use_link(op, number, owner.name, c);
    wf_session_renew(op, number);
    announce(op, number, 0);
    return s;
}

static void begin_by_oidc(struct wf_op *op, const Wf__OidcSessionCommand *c)
{
    const Wf__Oidc *o = wf_oidc_read(&op->s->db, op->arena, NULL);
    struct wf_new_token t = {.secret_hash = &c->secret_hash,
                             .name = c->browser,
                             .owner = c->user,
                             .scopes = "",
                             .method = WF__LOGIN_METHOD__OIDC};
    int64_t life;

    if (!o || o->revision != c->revision) {
        wf_refuse(op, WF_ABORTED, WF_WHY_STALE_REVISION,
                  "the settings of the provider were changed meanwhile");
        return;
    }
    t.on = wf_grant_id(op->arena, WF_GRANT_OIDC, wf_oidc_name(op->arena, o));
    if (wf_orphaned(&op->s->db, t.on)) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_ORPHANED,
                  "this login was set up with an access that is revoked. For an admin: watchfire "
                  "grant list");
        return;
    }
    if (!wf_need_line(op, "browser", c->browser, 1, WF_NAME_MAX) || !wf_oidc_provision(op, o, c) ||
        !wf_need_person(op, "user", c->user) || !act_for(op, c->user, WF__ACTOR_KIND__USER) ||
        !wf_need_allowance(op) ||
        !wf_need_duration(op, "session_life", o->session_life, WF_SESSION_SECONDS_DEFAULT, 1,
                          WF_SESSION_SECONDS_MAX, &life))
        return;
    t.role = wf_oidc_session_role(op, o, c);
    t.ends = op->time + life;
    // It does not renew: without a refresh token, only a new login shows that the provider still accepts the user.
    if (!o->session_life && t.role == op->who->role)
        t.terms = (struct wf_session_terms){t.ends, true};
    begin(op, &t);
    if (!wf_fits(op))
        return;
    wf_groups_remember(op, o, c);
    wf_oidc_checks_note_login(op, o, c);
}

// A request id is remembered under the name that it was looked up by: the node's.
void wf_login_begin_oidc(struct wf_op *op, const Wf__OidcSessionCommand *c)
{
    const Wf__Actor node = op->self;

    begin_by_oidc(op, c);
    op->self = node;
}

// --- ending -------------------------------------------------------------------------------------

// Returns a session that has ended, or its owner has logged out of, if something rests on it.
static const Wf__Session *find_ended(struct wf_op *op, const char *id, uint64_t number)
{
    Wf__Session *s = WF_NEW(op->arena, Wf__Session, wf__session__init);
    bool bearer = wf_db_int(&op->s->db, 0, "SELECT method = 0 FROM tokens WHERE id = ?", "i",
                            (int64_t)number);

    s->id = id;
    s->owner = bearer ? NULL : wf_grant_bearer(op, id);
    return s->owner ? s : NULL;
}

static void revoke_one(struct wf_op *op, const char *id, Wf__RevokeSessionsResponse *answer)
{
    uint64_t number = wf_token_number(id);
    const Wf__Session *s = find(op, (int64_t)number);

    answer->revoked = s != NULL;
    if (!s && !(s = find_ended(op, id, number))) {
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_TOKEN, "id", 0,
                     "there is no session \"%s\": it may have expired",
                     wf_arena_cut(op->arena, id, 40));
        return;
    }
    if (!wf_need_reach(op, s->id, s->owner))
        return;
    revoke(op, (int64_t)number);
    record(op, s, WF__ACCESS_ACTION__REVOKED,
           wf_arena_printf(op->arena, "%s ended session %s of %s", op->display, s->id, s->owner));
    answer->orphans = wf_grants_revoke_token(op, s->id);
}

static void revoke_all(struct wf_op *op, const char *owner, Wf__RevokeSessionsResponse *answer)
{
    struct wf_db *db = &op->s->db;

    if (!wf_need_user_name(op, "owner", owner) || !wf_need_reach(op, "each session", owner))
        return;
    answer->revoked = (uint32_t)wf_db_int(db, 0, "SELECT count(*) FROM tokens WHERE " GOOD, "si",
                                          owner, op->time);
    wf_tokens_end_provisional(op, owner);
    if (!wf_grants_have_sessions(op, owner))
        return;
    wf_db_run(db, WF_TOKENS_REVOKE("SELECT id FROM tokens WHERE owner = ? AND method <> 0"), "s",
              owner);
    wf_access_event(op, WF__ACCESS_OBJECT__SESSION, owner, WF__ACCESS_ACTION__REVOKED,
                    WF__ROLE__UNSPECIFIED,
                    wf_arena_printf(op->arena, "%s ended all sessions of %s", op->display, owner));
    answer->orphans = wf_grants_revoke_sessions(op, owner);
}

// Logs out the session r->id, or all of the owner's.
static void log_out_remotely(struct wf_op *op, const Wf__RevokeSessionsRequest *r,
                             Wf__RevokeSessionsResponse *answer)
{
    struct wf_db *db = &op->s->db;
    int64_t numbers[WF_SESSIONS_OF_ONE_MAX] = {(int64_t)wf_token_number(r->id)};
    const Wf__Session *one = find(op, numbers[0]);
    const char *owner = one ? one->owner : *r->owner ? r->owner : op->actor->name;
    const char *which = one ? one->id : "each session";
    size_t n = 1;

    if ((!one && !r->all) || !wf_need_user_name(op, "owner", owner) ||
        !wf_need_reach(op, which, owner))
        return;
    if (r->all) {
        n = wf_rows_numbers(db,
                            wf_db_query(db, "SELECT id FROM tokens WHERE " GOOD " ORDER BY id",
                                        "si", owner, op->time),
                            numbers, WF_SESSIONS_OF_ONE_MAX);
        wf_tokens_end_provisional(op, owner);
    }
    for (size_t i = 0; i < n; i++)
        log_out(op, numbers[i]);
    answer->revoked = (uint32_t)n;
    if (n > 0)
        wf_access_event(
            op, WF__ACCESS_OBJECT__SESSION, one ? one->id : owner, WF__ACCESS_ACTION__REVOKED,
            WF__ROLE__UNSPECIFIED,
            wf_arena_printf(op->arena, "%s logged out %s of %s", op->display, which, owner));
}

void wf_logins_revoke(struct wf_op *op, const Wf__RevokeSessionsRequest *r)
{
    if (r->all ? r->id[0] != '\0' : r->id[0] == '\0' || r->owner[0] != '\0') {
        wf_refuse_field(op, WF_WHY_REQUIRED, "id", 0,
                        r->all             ? "id is for one session, and not for all"
                        : r->id[0] != '\0' ? "id needs no owner"
                                           : "id is missing: name one session, or ask for all");
        return;
    }
    Wf__RevokeSessionsResponse *answer =
        WF_ANSWER(op, Wf__RevokeSessionsResponse, wf__revoke_sessions_response__init);
    if (r->log_out)
        log_out_remotely(op, r, answer);
    else if (r->all)
        revoke_all(op, r->owner[0] != '\0' ? r->owner : op->actor->name, answer);
    else
        revoke_one(op, r->id, answer);
}

void wf_login_end(struct wf_op *op, const Wf__LogOutRequest *r)
{
    int64_t number = (int64_t)op->cmd->caller->token;
    const Wf__Session *s = find(op, number);

    (void)r;
    (void)WF_ANSWER(op, Wf__LogOutResponse, wf__log_out_response__init);
    if (!s)
        return;
    log_out(op, number);
    record(op, s, WF__ACCESS_ACTION__REVOKED,
           wf_arena_printf(op->arena, "%s logged out (%s)", op->display, s->id));
}

void wf_logins_revoke_oidc(struct wf_op *op)
{
    wf_db_run(&op->s->db, WF_TOKENS_REVOKE("SELECT id FROM tokens WHERE method = ?"), "i",
              (int64_t)WF__LOGIN_METHOD__OIDC);
}

// --- reading ------------------------------------------------------------------------------------

int wf_query_sessions(struct wf_state_reader *r, const Wf__ListSessionsRequest *req,
                      ProtobufCMessage **out, struct wf_err *err)
{
#define LIST(whose)                                                                                \
    "SELECT " COLUMNS " WHERE " whose " AND t.method <> 0 AND t.revoked = 0 AND t.expires_at > ?2" \
    " AND (?3 = '' OR ?3 = 'tok-' || t.id) AND t.id < ?4 ORDER BY t.id DESC LIMIT ?5"
    Wf__ListSessionsResponse *answer =
        WF_NEW(&r->arena, Wf__ListSessionsResponse, wf__list_sessions_response__init);
    struct wf_page page;
    int rc = wf_page_begin(&page, req->page_size, req->page_token, err);

    if (rc != WF_OK)
        return rc;
    answer->sessions = wf_reader_rows(r, page.size);
    sqlite3_stmt *q = wf_db_query(r->db, req->all_owners ? LIST("1") : LIST("t.owner = ?1"),
                                  "sisii", req->owner, req->at ? wf_timestamp_ms(req->at) : 0,
                                  req->id, page.below, (int64_t)page.size + 1);
    while (wf_db_next(r->db, q)) {
        Wf__Session *s = row(r->db, &r->arena, q);
        if (!wf_page_take(&page, &s->base, sqlite3_column_int64(q, 0)))
            break;
        answer->sessions[answer->n_sessions++] = s;
    }
    wf_db_done(q);
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}
