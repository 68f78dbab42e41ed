// SPDX-License-Identifier: Apache-2.0
#include "state/members/expiring_credentials.h"

#include <glib.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/time.h"
#include "state/auth/access.h"
#include "state/auth/tokens.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/self_monitoring/owners.h"
#include "state/outbox/outbox.h"
#include "state/contact_methods/quiet_contact.h"

#define HOUR_MS INT64_C(3600000)
#define DAY_MS  (24 * HOUR_MS)

#define NOTICE_MS      (14 * DAY_MS)
#define SHORT_LIVED_MS (2 * DAY_MS)
#define UNUSED_MAX_MS  (35 * DAY_MS) // a monthly job still counts as using its token
#define UNUSED_MIN_MS  (2 * HOUR_MS) // uses are reported hourly, and rounded down to the hour
#define LISTED_FOR_MS  (7 * DAY_MS)  // after the expiry

#define TOKEN_PREFIX       "token/"
#define CERTIFICATE_PREFIX "usercert/"

enum { LISTED_MAX = 100 }; // of each kind, so that the doctor's page stays small

static bool is_short_lived(wf_unix_ms issued, wf_unix_ms expires)
{
    return expires - issued < SHORT_LIVED_MS;
}

static wf_unix_ms announcement_time(wf_unix_ms issued, wf_unix_ms expires)
{
    return expires - MIN(NOTICE_MS, (expires - issued) / 2);
}

bool wf_certificate_expires_soon(wf_unix_ms issued, wf_unix_ms expires, wf_unix_ms now)
{
    return issued > 0 && now < expires && !is_short_lived(issued, expires) &&
           now >= announcement_time(issued, expires);
}

// A credential that was only tried when it was new is not in use, however short its lifetime is.
static bool is_in_use(const struct wf_expiring_credential *c, wf_unix_ms now)
{
    return c->used != 0 &&
           now - c->used <= CLAMP((now - c->issued) / 2, UNUSED_MIN_MS, UNUSED_MAX_MS);
}

static bool is_listed(const struct wf_expiring_credential *c, wf_unix_ms now)
{
    if (now < c->expires)
        return is_in_use(c, now);
    return c->told != 0 && c->expires - c->used <= DAY_MS && now < c->expires + LISTED_FOR_MS;
}

// --- loading ---

// The rows that load_token() reads. Sessions have a login method.
#define TOKENS                                                                                     \
    "SELECT id, name, owner, created_at, last_used_at, expires_at FROM tokens"                     \
    " WHERE method = 0 AND revoked = 0"

static struct wf_expiring_credential *load_token(struct wf_db *db, struct wf_arena *a,
                                                 sqlite3_stmt *q)
{
    struct wf_expiring_credential *c = wf_arena_calloc(a, 1, sizeof *c);
    const char *key =
        wf_arena_printf(a, TOKEN_PREFIX "tok-%lld", (long long)sqlite3_column_int64(q, 0));

    c->key = key;
    c->token_id = key + strlen(TOKEN_PREFIX);
    c->name = wf_arena_text(a, wf_db_text(q, 1));
    c->owner = wf_arena_text(a, wf_db_text(q, 2));
    c->issued = sqlite3_column_int64(q, 3);
    c->used = sqlite3_column_int64(q, 4);
    c->expires = sqlite3_column_int64(q, 5);
    c->told = wf_mark(db, WF_MARK_EXPIRING, c->key, "told");
    return c;
}

// NULL if the token is revoked, deleted, or a session.
static struct wf_expiring_credential *find_token(struct wf_db *db, struct wf_arena *a,
                                                 const char *id)
{
    sqlite3_stmt *q = wf_db_query(db, TOKENS " AND id = ?", "i", (int64_t)wf_token_number(id));
    struct wf_expiring_credential *c = wf_db_next(db, q) ? load_token(db, a, q) : NULL;

    wf_db_done(q);
    return c;
}

// A certificate's key is the prefix and "EXPIRES/USER". NULL if the user was removed.
static struct wf_expiring_credential *find_certificate(struct wf_db *db, struct wf_arena *a,
                                                       const char *key)
{
    struct wf_expiring_credential *c = wf_arena_calloc(a, 1, sizeof *c);
    struct wf_user_row user;
    char *slash;

    c->key = wf_arena_text(a, key);
    c->token_id = c->name = "";
    c->expires = strtoll(c->key + strlen(CERTIFICATE_PREFIX), &slash, 10);
    c->owner = *slash ? slash + 1 : "";
    c->issued = wf_mark(db, WF_MARK_EXPIRING, key, "issued");
    c->used = wf_mark(db, WF_MARK_EXPIRING, key, "used");
    c->told = wf_mark(db, WF_MARK_EXPIRING, key, "told");
    return wf_user_find(db, c->owner, &user) ? c : NULL;
}

// --- recording uses ---

// The timer decides whether the credential is still in use when its time comes.
static void schedule(struct wf_op *op, const struct wf_expiring_credential *c)
{
    if (!c || c->told != 0 || is_short_lived(c->issued, c->expires))
        return;
    wf_due_set(op, WF_DUE_EXPIRY, c->key, MAX(op->time, announcement_time(c->issued, c->expires)));
}

static void certificate_used(struct wf_op *op, const Wf__CertificateUse *use)
{
    struct wf_db *db = &op->s->db;
    struct wf_user_row user;

    if (!wf_certificate_expires_soon(use->issued_ms, use->expires_ms, op->time) ||
        !wf_user_find(db, use->user, &user))
        return;
    const char *key =
        wf_arena_printf(op->arena, CERTIFICATE_PREFIX "%" PRId64 "/%s", use->expires_ms, use->user);
    wf_mark_set(db, WF_MARK_EXPIRING, key, "issued", use->issued_ms);
    wf_mark_set(db, WF_MARK_EXPIRING, key, "used", op->time);
    schedule(op, find_certificate(db, op->arena, key));
}

void wf_credentials_used(struct wf_op *op, const Wf__TokenUseCommand *c)
{
    wf_token_used(op, c);
    if (!wf_has_schema(op, WF_SCHEMA_8))
        return;
    for (size_t i = 0; i < c->n_ids; i++)
        schedule(op, find_token(&op->s->db, op->arena, c->ids[i]));
    for (size_t i = 0; i < c->n_certificates; i++)
        certificate_used(op, c->certificates[i]);
}

// --- announcing ---

static void tell_operators(struct wf_op *op, const struct wf_expiring_credential *c)
{
    char date[WF_RFC3339_SIZE];
    const char *key = c->key;
    const char *what = *c->token_id
                           ? wf_arena_printf(op->arena, "API token %s (%s)", c->name, c->token_id)
                           : "client certificate";
    const char *summary = wf_arena_printf(
        op->arena, "The %s of %s expires on %.10s, and its requests will be refused: replace it",
        what, c->owner, wf_rfc3339(c->expires, date));

    wf_owners_raise(op, key, false, summary, NULL);
}

static void announce(struct wf_op *op, const struct wf_expiring_credential *c)
{
    const struct wf_notice notice = {*c->token_id ? WF__NOTICE_KIND__TOKEN_EXPIRING
                                                  : WF__NOTICE_KIND__CERTIFICATE_EXPIRING,
                                     "",
                                     {.id = c->token_id,
                                      .text = c->name,
                                      .starts_at = wf_arena_time(op->arena, c->used),
                                      .ends_at = wf_arena_time(op->arena, c->expires)}};
    const Wf__Contact *to = wf_silent_contact_with_provider(op, c->owner);

    wf_mark_set(&op->s->db, WF_MARK_EXPIRING, c->key, "told", op->time);
    if (!to || !wf_outbox_notice(op, to, WF__PAGE_KIND__REMINDER, "", &notice))
        tell_operators(op, c);
}

static void forget(struct wf_op *op, const char *key, const char *why)
{
    wf_owners_resolve(op, key, why);
    wf_marks_drop(&op->s->db, WF_MARK_EXPIRING, key);
}

void wf_expiry_fall_due(struct wf_op *op, const char *key)
{
    struct wf_db *db = &op->s->db;
    const struct wf_expiring_credential *c =
        g_str_has_prefix(key, TOKEN_PREFIX) ? find_token(db, op->arena, key + strlen(TOKEN_PREFIX))
                                            : find_certificate(db, op->arena, key);

    if (!c) {
        forget(op, key, "the credential was revoked");
        return;
    }
    if (!is_listed(c, op->time) && (c->told == 0 || op->time >= c->expires)) {
        forget(op, key, "the credential has expired"); // an unused one is scheduled at its next use
        return;
    }
    if (c->told == 0)
        announce(op, c);
    // Many commands can revoke a token, so an open alert is checked every hour instead.
    bool has_alert = wf_owners_find(db, key) != 0;
    wf_due_set(op, WF_DUE_EXPIRY, key, has_alert ? op->time + HOUR_MS : c->expires + LISTED_FOR_MS);
}

// --- listing ---

// Appends the credential if the doctor lists it, and returns the list's new end.
static struct wf_expiring_credential **append(struct wf_expiring_credential **end,
                                              struct wf_expiring_credential *c, wf_unix_ms now,
                                              size_t *n)
{
    if (!c || !is_listed(c, now))
        return end;
    ++*n;
    *end = c;
    return &c->next;
}

int wf_state_expiring_credentials(struct wf_state_reader *r, struct wf_arena *a, wf_unix_ms now,
                                  struct wf_expiring_credential **first, struct wf_err *err)
{
    bool begun = wf_reader_begin(r);
    struct wf_expiring_credential **end = first;
    size_t tokens = 0, certificates = 0;
    sqlite3_stmt *q = wf_db_query(
        r->db, TOKENS " AND last_used_at <> 0 AND expires_at BETWEEN ? AND ? ORDER BY expires_at",
        "ii", now - LISTED_FOR_MS, now + NOTICE_MS);

    *first = NULL;
    while (tokens < LISTED_MAX && wf_db_next(r->db, q))
        end = append(end, load_token(r->db, a, q), now, &tokens);
    wf_db_done(q);
    q = wf_db_query(r->db, "SELECT name FROM marks WHERE kind = ? AND part = 'issued'", "i",
                    (int64_t)WF_MARK_EXPIRING);
    while (certificates < LISTED_MAX && wf_db_next(r->db, q))
        end = append(end, find_certificate(r->db, a, wf_db_text(q, 0)), now, &certificates);
    wf_db_done(q);
    return wf_reader_end(r, begun, WF_OK, err);
}
