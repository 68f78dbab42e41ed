// SPDX-License-Identifier: Apache-2.0
#include "state/auth/oidc_checks.h"

#include <string.h>

#include "state/auth/access.h"
#include "state/auth/tokens.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"

enum { ERROR_MAX = 200 };

// True for a row that is due at the time ?1. A check that is further away than ?2 dates from before a clock was set back.
#define IS_DUE "(due_at <= ?1 OR due_at > ?1 + ?2)"
#define FAR_MS ((int64_t)2 * WF_OIDC_CHECK_MS)

// The tokens of the user ?1 that `watchfire login URL` has obtained. web/screens/CliLogin.svelte gives them this name.
#define CLI_LOGINS "SELECT id FROM tokens WHERE owner = ?1 AND method = 0 AND name = 'CLI login'"

static bool is_storable(const Wf__OidcRefreshToken *token)
{
    return token && token->n_parts > 0 && token->n_parts <= WF_OIDC_REFRESH_PARTS_MAX;
}

static void store(struct wf_op *op, const char *user, const Wf__OidcRefreshToken *token)
{
    struct wf_bytes doc = wf_row_pack(op->arena, &token->base);

    wf_db_run(&op->s->db,
              "INSERT INTO oidc_refresh_tokens VALUES(?1, ?2, ?3, '', ?4) ON CONFLICT DO UPDATE"
              " SET serial = max(serial + 1, ?2), due_at = ?3, error = '', doc = ?4",
              "siib", user, (int64_t)op->s->meta.applied, op->time + WF_OIDC_CHECK_MS, doc.data,
              doc.len);
}

bool wf_is_disabled_at_provider(struct wf_db *db, const char *user)
{
    return wf_mark(db, WF_MARK_DISABLED_AT_PROVIDER, user, "") != 0;
}

void wf_oidc_checks_enable_user(struct wf_op *op, const char *user)
{
    if (wf_is_disabled_at_provider(&op->s->db, user))
        wf_mark_set(&op->s->db, WF_MARK_DISABLED_AT_PROVIDER, user, "", 0);
}

void wf_oidc_checks_note_login(struct wf_op *op, const Wf__Oidc *o, const Wf__OidcSessionCommand *c)
{
    wf_oidc_checks_enable_user(op, c->user);
    if (wf_has_schema(op, WF_SCHEMA_9) && !o->no_checks && is_storable(c->refresh_token))
        store(op, c->user, c->refresh_token);
}

void wf_oidc_checks_forget(struct wf_op *op, const char *user)
{
    if (wf_has_schema(op, WF_SCHEMA_9))
        wf_db_run(&op->s->db, "DELETE FROM oidc_refresh_tokens WHERE user = ?", "s", user);
}

void wf_oidc_checks_remap(struct wf_op *op, const Wf__Oidc *old, const Wf__Oidc *o)
{
    bool same = old && o && !o->no_checks && strcmp(old->issuer, o->issuer) == 0 &&
                strcmp(old->client_id, o->client_id) == 0;

    if (!same && wf_has_schema(op, WF_SCHEMA_9))
        wf_db_run(&op->s->db, "DELETE FROM oidc_refresh_tokens WHERE user > ''", "");
}

// Providers also refuse a token after a change of password, so nothing that a script uses may end. A session that was
// opened with an API token, such as that of a wall display, lasts as long as that token.
void wf_oidc_checks_log_out(struct wf_op *op, const char *user, const char *sentence)
{
    struct wf_db *db = &op->s->db;

    wf_oidc_checks_forget(op, user);
    wf_db_run(db,
              "UPDATE tokens SET revoked = 1 WHERE owner = ?1 AND revoked = 0 AND expires_at > ?2"
              " AND (method NOT IN (0, ?3) OR id IN (" CLI_LOGINS ")"
              " OR method = ?3 AND (SELECT maker FROM token_makers m WHERE m.id = tokens.id)"
              " IN (" CLI_LOGINS "))",
              "sii", user, op->time, (int64_t)WF__LOGIN_METHOD__TOKEN);
    if (sqlite3_changes(db->conn) == 0)
        return;
    wf_tokens_end_provisional(op, user);
    wf_access_event(op, WF__ACCESS_OBJECT__SESSION, user, WF__ACCESS_ACTION__REVOKED,
                    WF__ROLE__UNSPECIFIED, sentence);
}

static void log_out_refused(struct wf_op *op, const char *user)
{
    wf_oidc_checks_log_out(op, user,
                           wf_arena_printf(op->arena,
                                           "Single sign-on logged out %s, because the provider no "
                                           "longer accepts their login",
                                           user));
}

static void disable(struct wf_op *op, const char *user)
{
    log_out_refused(op, user);
    wf_mark_set(&op->s->db, WF_MARK_DISABLED_AT_PROVIDER, user, "", 1);
    wf_access_event(op, WF__ACCESS_OBJECT__ACCOUNT, user, WF__ACCESS_ACTION__REVOKED,
                    WF__ROLE__UNSPECIFIED,
                    wf_arena_printf(op->arena,
                                    "Single sign-on turned off login by email for %s, because the "
                                    "provider has disabled their account",
                                    user));
}

static void postpone(struct wf_op *op, const char *user, int64_t by, const char *error)
{
    wf_db_run(
        &op->s->db,
        "UPDATE oidc_refresh_tokens SET due_at = ?, error = coalesce(?, error) WHERE user = ?",
        "iss", op->time + by, error, user);
}

static void begin(struct wf_op *op, const char *user)
{
    if (wf_db_int(&op->s->db, 0, "SELECT " IS_DUE " FROM oidc_refresh_tokens WHERE user = ?3",
                  "iis", op->time, FAR_MS, user))
        postpone(op, user, WF_OIDC_CHECK_RETRY_MS, NULL);
    else
        wf_refuse(op, WF_ABORTED, WF_WHY_STALE_REVISION, "the check is not due");
}

// The refresh token has expired. Or the new token is too long, and the old token may be spent.
static bool leaves_no_token(const struct wf_op *op, const Wf__OidcCheckCommand *c)
{
    if (c->step == WF__OIDC_CHECK_STEP__ACCEPTED)
        return c->refresh_token && !is_storable(c->refresh_token);
    return c->step == WF__OIDC_CHECK_STEP__EXPIRED && wf_has_schema(op, WF_SCHEMA_10);
}

void wf_oidc_check(struct wf_op *op, const Wf__OidcCheckCommand *c)
{
    if (!wf_db_int(&op->s->db, 0, "SELECT 1 FROM oidc_refresh_tokens WHERE user = ? AND serial = ?",
                   "si", c->user, (int64_t)c->serial)) {
        wf_refuse(op, WF_ABORTED, WF_WHY_STALE_REVISION,
                  "the refresh token was replaced or deleted");
    } else if (c->step == WF__OIDC_CHECK_STEP__BEGIN) {
        begin(op, c->user);
    } else if (c->step == WF__OIDC_CHECK_STEP__REFUSED) {
        log_out_refused(op, c->user);
    } else if (c->step == WF__OIDC_CHECK_STEP__DISABLED && wf_has_schema(op, WF_SCHEMA_10)) {
        disable(op, c->user);
    } else if (leaves_no_token(op, c)) {
        wf_oidc_checks_forget(op, c->user);
    } else if (c->step != WF__OIDC_CHECK_STEP__ACCEPTED) {
        postpone(op, c->user, WF_OIDC_CHECK_RETRY_MS, wf_arena_cut(op->arena, c->error, ERROR_MAX));
    } else if (is_storable(c->refresh_token)) {
        store(op, c->user, c->refresh_token);
    } else {
        postpone(op, c->user, WF_OIDC_CHECK_MS, "");
    }
}

Wf__OidcChecks *wf_oidc_checks_summary(struct wf_db *db, struct wf_arena *a)
{
    if (wf_schema_version(db) < WF_SCHEMA_9)
        return NULL;
    Wf__OidcChecks *checks = WF_NEW(a, Wf__OidcChecks, wf__oidc_checks__init);
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT error FROM oidc_refresh_tokens WHERE due_at > 0 ORDER BY due_at DESC", "");

    while (wf_db_next(db, q)) {
        checks->checked_users++;
        if (*wf_db_text(q, 0) && checks->failing_users++ == 0)
            checks->error = wf_arena_text(a, wf_db_text(q, 0));
    }
    checks->unchecked_users = (uint32_t)wf_db_int(
        db, 0,
        "SELECT count(DISTINCT owner) FROM tokens WHERE expires_at > (SELECT time FROM meta)"
        " AND method = ? AND revoked = 0"
        " AND NOT EXISTS (SELECT 1 FROM oidc_refresh_tokens WHERE user = owner)",
        "i", (int64_t)WF__LOGIN_METHOD__OIDC);
    return checks;
}

Wf__OidcCheckCommand *wf_state_oidc_check_due(struct wf_state_reader *r, struct wf_arena *a,
                                              wf_unix_ms now)
{
    Wf__OidcCheckCommand *c = NULL;
    sqlite3_stmt *q = wf_db_query(
        r->db,
        "SELECT doc, user, serial FROM oidc_refresh_tokens WHERE user = coalesce("
        "(SELECT user FROM oidc_refresh_tokens WHERE due_at <= ?1 ORDER BY due_at LIMIT 1),"
        " (SELECT user FROM oidc_refresh_tokens WHERE due_at > ?1 + ?2 LIMIT 1))",
        "ii", now, FAR_MS);

    if (wf_db_next(r->db, q)) {
        c = WF_NEW(a, Wf__OidcCheckCommand, wf__oidc_check_command__init);
        c->user = wf_arena_text(a, wf_db_text(q, 1));
        c->serial = (uint64_t)sqlite3_column_int64(q, 2);
        c->refresh_token = wf_row_doc(r->db, a, &wf__oidc_refresh_token__descriptor, q);
        wf_db_done(q);
    }
    return wf_reader_finish(r, WF_OK, NULL) == WF_OK ? c : NULL;
}

bool wf_state_oidc_checks_user(struct wf_state_reader *r, const char *user)
{
    bool has_token =
        wf_schema_version(r->db) >= WF_SCHEMA_9 &&
        wf_db_int(r->db, 0, "SELECT 1 FROM oidc_refresh_tokens WHERE user = ?", "s", user);

    return wf_reader_finish(r, WF_OK, NULL) == WF_OK && has_token;
}
