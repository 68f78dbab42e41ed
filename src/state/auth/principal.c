// SPDX-License-Identifier: Apache-2.0
#include "state/auth/principal.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/limits/state.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/auth/auditors.h"
#include "state/auth/tokens.h"
#include "state/core/allowance.h"
#include "state/core/hooks.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"

static void copy_text(char *to, size_t size, const char *from)
{
    size_t n = strnlen(from, size - 1);

    memcpy(to, from, n);
    to[n] = '\0';
}

// A deactivated user has no role, even while they keep their duties.
static bool fill_user(struct wf_db *db, const char *name, struct wf_principal *out)
{
    struct wf_user_row u;

    if (!wf_user_find(db, name, &u))
        return false;
    copy_text(out->name, sizeof out->name, u.name);
    copy_text(out->share, sizeof out->share, u.name);
    copy_text(out->display_name, sizeof out->display_name,
              u.display_name[0] != '\0' ? u.display_name : u.name);
    out->kind = u.kind;
    out->role = u.deactivated ? WF__ROLE__UNSPECIFIED : u.role;
    out->auditor = !u.deactivated && wf_is_auditor(db, u.name);
    out->held_until = wf_allowance_back(&u);
    return true;
}

void wf_principal_certificate(struct wf_db *db, const char *name, int kind,
                              struct wf_principal *out)
{
    memset(out, 0, sizeof *out);
    // A service's certificate is not valid for a user with the same name.
    if (fill_user(db, name, out) && out->kind == kind)
        return;
    copy_text(out->name, sizeof out->name, name);
    copy_text(out->share, sizeof out->share, name);
    copy_text(out->display_name, sizeof out->display_name, name);
    out->kind = kind;
    out->role = WF__ROLE__UNSPECIFIED;
}

// --- tokens -------------------------------------------------------------------------------------

static int refuse_token(struct wf_err *err, enum wf_reason reason, const struct wf_principal *who,
                        const char *what)
{
    return wf_fail_reason(
        err, WF_UNAUTHENTICATED, reason,
        who->session ? "the session%s: log in again" : "the token%s: ask for a new token", what);
}

static int check_end(const struct wf_principal *who, wf_unix_ms now, struct wf_err *err)
{
    if (who->expires_at == 0 || who->expires_at > now)
        return WF_OK;
    return refuse_token(err, WF_WHY_TOKEN_EXPIRED, who, " has expired");
}

static int fill_token(struct wf_db *db, const Wf__Token *t, struct wf_principal *out,
                      struct wf_err *err)
{
    bool known = fill_user(db, t->owner, out);

    copy_text(out->name, sizeof out->name, t->owner);
    if (t->revoked)
        return refuse_token(err, WF_WHY_TOKEN_REVOKED, out,
                            t->orphaned ? " was made with an access that was revoked"
                                        : " was revoked");
    if (!known)
        return refuse_token(err, WF_WHY_TOKEN_REVOKED, out, "'s owner was removed");
    if (out->role == WF__ROLE__UNSPECIFIED)
        return wf_fail_reason(err, WF_UNAUTHENTICATED, WF_WHY_TOKEN_REVOKED,
                              "the user %s is deactivated: ask an admin", out->name);
    if (out->role != WF__ROLE__INGEST &&
        (t->role == WF__ROLE__INGEST || (int)t->role < out->role)) {
        out->role = (int)t->role;
        out->lesser = true;
        out->auditor = false;
    }
    copy_text(out->token_id, sizeof out->token_id, t->id);
    for (size_t i = 0; i < t->n_scopes && i < WF_TOKEN_SCOPES_MAX; i++)
        copy_text(out->scopes[out->n_scopes++], sizeof out->scopes[0], t->scopes[i]);
    out->lesser = out->lesser || out->n_scopes > 0;
    if (out->lesser) {
        struct wf_user_row own = wf_allowance_of_lesser(db, out->name, out->role);
        out->held_until = wf_allowance_back(&own);
        snprintf(out->share, sizeof out->share, "a lesser token of %.45s", out->name);
    }
    out->expires_at = wf_timestamp_ms(t->expires_at);
    out->last_used = t->last_used_at ? wf_timestamp_ms(t->last_used_at) : 0;
    return WF_OK;
}

int wf_principal_token(struct wf_db *db, struct wf_arena *a, sqlite3_stmt *q, wf_unix_ms now,
                       struct wf_principal *out, struct wf_err *err)
{
    memset(out, 0, sizeof *out);
    if (!wf_db_next(db, q))
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_TOKEN,
                              "the token is not known here");
    const Wf__Token *t = wf_token_row(a, q);
    out->session = sqlite3_column_int(q, 12) != 0;
    out->provisional = sqlite3_column_int64(q, 0) >= WF_PROVISIONAL;
    wf_db_done(q);
    int rc = fill_token(db, t, out, err);
    return rc == WF_OK ? check_end(out, now, err) : rc;
}

// --- the command at hand ------------------------------------------------------------------------

static struct wf_caller *slot_of(struct wf_state *s, const Wf__Caller *c)
{
    uint64_t h = c->token;

    for (const char *p = c->name; *p != '\0'; p++)
        h = (h ^ (uint8_t)*p) * 16777619u;
    return &s->callers[h % WF_CALLERS];
}

static bool holds(const struct wf_state *s, const struct wf_caller *slot, const Wf__Caller *c)
{
    return slot->as_of == s->access && slot->token == c->token &&
           (c->token != 0 ||
            (slot->who.kind == (int)c->kind && strcmp(slot->who.name, c->name) == 0));
}

static int look_up(struct wf_op *op, const Wf__Caller *c, wf_unix_ms now, struct wf_caller *slot,
                   struct wf_err *err)
{
    struct wf_db *db = &op->s->db;
    int rc = WF_OK;

    slot->as_of = 0;
    if (c->token == 0)
        wf_principal_certificate(db, c->name, (int)c->kind, &slot->who);
    else
        rc = wf_principal_token(
            db, op->arena,
            wf_db_query(db, "SELECT " WF_TOKEN_COLUMNS " WHERE t.id = ?", "i", (int64_t)c->token),
            now, &slot->who, err);
    if (rc == WF_NOT_FOUND) // expired tokens are deleted
        return refuse_token(err, WF_WHY_TOKEN_EXPIRED, &slot->who, " has expired");
    if (rc == WF_OK) {
        slot->as_of = op->s->access;
        slot->token = c->token;
    }
    return rc;
}

void wf_act_as(struct wf_op *op, const struct wf_principal *who)
{
    op->who = who;
    op->self.name = who->name;
    op->self.kind = (Wf__ActorKind)who->kind;
    op->self.role = (Wf__Role)who->role;
    op->display = who->display_name;
}

bool wf_need_caller(struct wf_op *op)
{
    static const struct wf_principal node = {.kind = WF__ACTOR_KIND__NODE};
    const Wf__Caller *c = op->cmd->caller;
    struct wf_err err;

    if (!c || (c->token == 0 && (c->kind == WF__ACTOR_KIND__UNSPECIFIED || c->name[0] == '\0')))
        return wf_refuse(op, WF_UNAUTHENTICATED, WF_WHY_NO_ACTOR, "the command names no caller");
    if (!wf_need_line(op, "caller.name", c->name, 0, WF_USER_NAME_MAX))
        return false;
    if (c->token == 0 && c->kind == WF__ACTOR_KIND__NODE) {
        wf_act_as(op, &node);
        op->self.name = c->name;
        op->display = c->name;
        return true;
    }
    // A spooled alert, post or login was taken, and must not be lost because its access has run out since.
    bool taken =
        wf_accepted_post(op) ||
        (op->spooled && (op->spooled->login || op->s->hooks->spooled_alarm(op->arena, op->cmd)));
    wf_unix_ms now = taken ? wf_when(op) : op->time;
    if (op->spooled && c->ends_ms != 0 && c->ends_ms <= now)
        return wf_refuse(op, WF_UNAUTHENTICATED, WF_WHY_CERTIFICATE_REFUSED,
                         "the certificate of %s has expired: have a new one made", c->name);
    struct wf_caller *slot = slot_of(op->s, c);
    int rc =
        holds(op->s, slot, c) ? check_end(&slot->who, now, &err) : look_up(op, c, now, slot, &err);
    if (rc != WF_OK)
        return wf_refuse_err(op, &err);
    wf_act_as(op, &slot->who);
    return true;
}

Wf__Command *wf_act_for_contact(struct wf_op *op, const Wf__Contact *contact, uint32_t credential,
                                bool answers_page)
{
    Wf__Command *cmd = wf_arena_alloc(op->arena, sizeof *cmd);

    *cmd = *op->cmd;
    cmd->caller = WF_NEW(op->arena, Wf__Caller, wf__caller__init);
    cmd->caller->name = contact->user;
    cmd->caller->kind = WF__ACTOR_KIND__USER;
    cmd->caller->good_at = op->s->meta.revoked_at; // no certificate was shown
    op->cmd = cmd;
    op->contact = contact->id;
    if (!wf_need_caller(op))
        return NULL;
    // A chat account or a link is not enough to act in anybody's place.
    struct wf_principal *who = wf_arena_alloc(op->arena, sizeof *who);
    *who = *op->who;
    who->role = who->role == WF__ROLE__ADMIN ? WF__ROLE__COMMANDER : who->role;
    who->credential = wf_has_schema(op, WF_SCHEMA_10) ? credential : 0;
    struct wf_user_row u;
    if (who->role == WF__ROLE__UNSPECIFIED && wf_user_find(&op->s->db, who->name, &u) &&
        u.deactivated) {
        who->role = answers_page ? u.role : WF__ROLE__UNSPECIFIED;
        who->held = who->credential != 0;
        if (who->role == WF__ROLE__UNSPECIFIED) {
            wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_NO_ROLE,
                      "your account is deactivated%s: ask an admin",
                      u.role ? ", so you can only answer pages" : "");
            return NULL;
        }
    }
    wf_act_as(op, who);
    return wf_need_role(op, WF__ROLE__VIEWER) ? cmd : NULL;
}

// --- who a caller is ----------------------------------------------------------------------------

int wf_state_certificate(struct wf_state_reader *r, const char *name, int kind,
                         struct wf_principal *out, struct wf_err *err)
{
    wf_principal_certificate(r->db, name, kind, out);
    return wf_reader_finish(r, WF_OK, err);
}

int wf_state_token(struct wf_state_reader *r, const uint8_t secret_hash[WF_HASH_SIZE],
                   wf_unix_ms now, struct wf_principal *out, struct wf_err *err)
{
    // A clock that is behind the log's time is wrong.
    wf_unix_ms least = wf_db_int(r->db, 0, "SELECT time FROM meta", "");

    wf_arena_reset(&r->arena);
    int rc =
        wf_principal_token(r->db, &r->arena,
                           wf_db_query(r->db, "SELECT " WF_TOKEN_COLUMNS " WHERE t.secret_hash = ?",
                                       "b", secret_hash, (size_t)WF_HASH_SIZE),
                           now > least ? now : least, out, err);
    return wf_reader_finish(r, rc, err);
}
