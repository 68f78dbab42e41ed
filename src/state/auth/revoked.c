// SPDX-License-Identifier: Apache-2.0
#include "state/auth/revoked.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits.h"
#include "base/limits/state.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/auth/givers.h"
#include "state/auth/grants.h"
#include "state/core/events/events.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"

Wf__RevokedCertificate *wf_revoked_row(struct wf_arena *a, sqlite3_stmt *q)
{
    Wf__RevokedCertificate *c = WF_NEW(a, Wf__RevokedCertificate, wf__revoked_certificate__init);

    c->serial = wf_arena_text(a, wf_db_text(q, 1));
    c->kind = (Wf__ActorKind)sqlite3_column_int(q, 2);
    c->name = wf_arena_text(a, wf_db_text(q, 3));
    c->reason = wf_arena_text(a, wf_db_text(q, 4));
    c->revoked_at = wf_arena_time(a, sqlite3_column_int64(q, 5));
    c->revoked_by = wf_arena_text(a, wf_db_text(q, 6));
    c->expires_at = wf_arena_time(a, sqlite3_column_int64(q, 7));
    return c;
}

int wf_state_each_revoked(struct wf_state *s,
                          void (*each)(void *ctx, const struct wf_state_revoked *r), void *ctx,
                          struct wf_err *err)
{
    sqlite3_stmt *q =
        wf_db_query(&s->db, "SELECT serial, kind, name, at FROM revoked ORDER BY id", "");

    while (wf_db_next(&s->db, q)) {
        struct wf_state_revoked r = {.kind = sqlite3_column_int(q, 1),
                                     .at = sqlite3_column_int64(q, 3)};
        snprintf(r.serial, sizeof r.serial, "%s", wf_db_text(q, 0));
        snprintf(r.name, sizeof r.name, "%s", wf_db_text(q, 2));
        each(ctx, &r);
    }
    wf_db_done(q);
    return wf_db_fault(&s->db, err);
}

// Each tick asks this for each member. With OR, or an index for IN, SQLite would open temporary tables.
static wf_unix_ms shut_out_at(struct wf_db *db, const char *node, const char *serial,
                              wf_unix_ms issued)
{
    if (!node)
        return wf_db_int(db, 0, "SELECT min(n) FROM marks WHERE kind IN (?, ?, ?)", "iii",
                         (int64_t)WF_MARK_REMOVED, (int64_t)WF_MARK_REVOKED,
                         (int64_t)WF_MARK_SERIAL);
    return wf_db_int(
        db, 0,
        "SELECT min(n) FROM (SELECT n FROM marks WHERE kind = ?4 AND name = ?1"
        " UNION ALL SELECT n FROM marks WHERE kind = ?5 AND name = ?1 AND n >= ?3"
        " UNION ALL SELECT n FROM marks WHERE kind = ?6 AND name = ?2 AND +part IN ('', ?1))",
        "ssiiii", node, serial, issued, (int64_t)WF_MARK_REMOVED, (int64_t)WF_MARK_REVOKED,
        (int64_t)WF_MARK_SERIAL);
}

wf_unix_ms wf_state_shut_out_at(struct wf_state *s, const char *node, const char *serial,
                                wf_unix_ms issued)
{
    return shut_out_at(&s->db, node, serial, issued);
}

wf_unix_ms wf_state_read_shut_out_at(struct wf_state_reader *r, const char *node,
                                     const char *serial, wf_unix_ms issued)
{
    wf_unix_ms at = shut_out_at(r->db, node, serial, issued);

    return wf_reader_finish(r, WF_OK, NULL) == WF_OK ? at : 1;
}

bool wf_certificate_is_revoked(struct wf_db *db, const Wf__Caller *c)
{
    return wf_db_int(
        db, 0,
        "SELECT 1 FROM revoked WHERE serial = ?1 AND kind IN (0, ?2) AND name IN ('', ?3)"
        " UNION ALL SELECT 1 FROM revoked"
        " WHERE serial = '' AND kind = ?2 AND name = ?3 AND at >= ?4",
        "sisi", c->serial, (int64_t)c->kind, c->name, c->issued_ms);
}

bool wf_need_certificate(struct wf_op *op)
{
    const Wf__Caller *c = op->cmd->caller;

    return c->good_at == 0 || c->good_at >= op->s->meta.revoked_at ||
           (*c->serial && c->issued_ms != 0 && !wf_certificate_is_revoked(&op->s->db, c)) ||
           wf_refuse(op, WF_UNAVAILABLE, WF_WHY_ACCESS_CHANGED,
                     "certificates were revoked since the node looked at yours: nothing was done, "
                     "try again");
}

// Returns the serial in the stored form: lower-case digits without colons and leading zeros. NULL
// after refusing.
static const char *need_serial(struct wf_op *op, const char *serial)
{
    char *out = wf_arena_text(op->arena, serial), *end = out;

    for (const char *p = serial; *p != '\0'; p++) {
        bool upper = *p >= 'A' && *p <= 'F';
        if (*p == ':' || (*p == '0' && end == out))
            continue;
        if (!upper && !(*p >= '0' && *p <= '9') && !(*p >= 'a' && *p <= 'f')) {
            wf_refuse_field(op, WF_WHY_BAD_SERIAL, "serial", 0,
                            "serial must have hexadecimal digits only, as "
                            "\"openssl x509 -noout -serial\" prints them");
            return NULL;
        }
        *end++ = upper ? (char)(*p - 'A' + 'a') : *p;
    }
    *end = '\0';
    return wf_need_text(op, "serial", out, serial[0] != '\0', WF_SERIAL_MAX) ? out : NULL;
}

static bool need_subject(struct wf_op *op, const Wf__RevokeCertificateRequest *r)
{
    if (r->serial[0] != '\0' && r->kind == WF__ACTOR_KIND__UNSPECIFIED && r->name[0] == '\0')
        return true;
    if (r->kind == WF__ACTOR_KIND__UNSPECIFIED)
        return wf_refuse_field(op, WF_WHY_REQUIRED, "kind", 0,
                               "kind is missing: say whose certificates, or give a serial");
    return wf_need_user_name(op, "name", r->name);
}

// Returns when the entry may be deleted. A certificate that has ended is revoked for what was made with it.
static wf_unix_ms end_of(struct wf_op *op, const Wf__RevokeCertificateRequest *r)
{
    wf_unix_ms most = op->time + WF_REVOKED_MS;
    wf_unix_ms at = r->expires_at && r->serial[0] != '\0' ? wf_timestamp_ms(r->expires_at) : most;

    return at < op->time ? op->time : at < most ? at : most;
}

static Wf__RevokedCertificate *find(struct wf_op *op, const char *serial, int kind,
                                    const char *name)
{
    Wf__RevokedCertificate *c = NULL;
    sqlite3_stmt *q = wf_db_query(
        &op->s->db, "SELECT " WF_REVOKED_COLUMNS " WHERE serial = ? AND kind = ? AND name = ?",
        "sis", serial, (int64_t)kind, name);

    if (wf_db_next(&op->s->db, q))
        c = wf_revoked_row(op->arena, q);
    wf_db_done(q);
    return c;
}

static bool is_known(struct wf_op *op, const char *name)
{
    return wf_db_int(
        &op->s->db, 0,
        "SELECT 1 FROM users WHERE name = ?1 UNION ALL SELECT 1 FROM members WHERE name = ?1", "s",
        name);
}

// Makes room in a full list by deleting the certificate that expired first. What is made up leaves
// room for the names of users and members.
static bool make_room(struct wf_op *op, bool by_name)
{
    struct wf_db *db = &op->s->db;
    int most = WF_REVOKED_MAX - (by_name ? 0 : WF_REVOKED_NAMES);

    if (wf_db_int(db, 0, "SELECT count(*) FROM revoked", "") < most)
        return true;
    int64_t ended = wf_db_int(
        db, 0, "SELECT id FROM revoked WHERE expires_at <= ? ORDER BY expires_at, id LIMIT 1", "i",
        op->time);
    if (ended != 0) {
        wf_db_run(db, "DELETE FROM revoked WHERE id = ?", "i", ended);
        return true;
    }
    return wf_refuse(
        op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY,
        "the limit of %d revoked certificates is reached: %s", most,
        by_name ? "remove the user or member instead (watchfire user remove, watchfire cluster "
                  "remove), and give the cluster a new CA"
                : "revoke all of a user or member at once, with --user, --service or --node");
}

// Describes the revocation: "all certificates of user ricardo issued until now", "certificate 3f
// (user ricardo)".
static const char *what(struct wf_op *op, const Wf__RevokedCertificate *c)
{
    static const char *const kinds[] = {[WF__ACTOR_KIND__USER] = "user",
                                        [WF__ACTOR_KIND__SERVICE] = "service",
                                        [WF__ACTOR_KIND__NODE] = "node"};

    if (c->serial[0] == '\0')
        return wf_arena_printf(op->arena, "all certificates of %s %s issued until now",
                               kinds[c->kind], c->name);
    if (c->kind == WF__ACTOR_KIND__UNSPECIFIED)
        return wf_arena_printf(op->arena, "certificate %s", c->serial);
    return wf_arena_printf(op->arena, "certificate %s of %s %s", c->serial, kinds[c->kind],
                           c->name);
}

void wf_revoked_set_back(struct wf_op *op, wf_unix_ms before)
{
    if (before > wf_mark(&op->s->db, WF_MARK_LATEST, "", ""))
        wf_mark_set(&op->s->db, WF_MARK_LATEST, "", "", before);
}

// Returns the latest "not before" that is revoked by that name; 0: none.
static wf_unix_ms reached(struct wf_db *db, int kind, const char *name)
{
    return wf_db_int(db, 0, "SELECT at FROM revoked WHERE serial = '' AND kind = ? AND name = ?",
                     "is", (int64_t)kind, name);
}

// Returns the latest "not before" that a revocation of all certificates of a name covers at that time.
static wf_unix_ms reach_at(struct wf_db *db, wf_unix_ms time, int kind, const char *name)
{
    wf_unix_ms latest = wf_mark(db, WF_MARK_LATEST, "", ""), before = reached(db, kind, name);

    return MAX(time, MAX(latest, before));
}

static wf_unix_ms reach(struct wf_op *op, const Wf__RevokeCertificateRequest *r)
{
    if (!r->time_is_right)
        return reach_at(&op->s->db, op->time, (int)r->kind, r->name);
    wf_unix_ms kept =
        r->kind == WF__ACTOR_KIND__NODE ? reached(&op->s->db, (int)r->kind, r->name) : 0;

    return MAX(op->time, kept);
}

wf_unix_ms wf_state_reach(struct wf_state_reader *r, const char *node)
{
    struct wf_err ignored; // a damaged state is reported by the next query
    wf_unix_ms at = reach_at(r->db, 0, WF__ACTOR_KIND__NODE, node);

    (void)wf_reader_finish(r, WF_OK, &ignored);
    return at;
}

// A revocation that reaches into the future also hits new certificates, and only an admin can end
// it. The caller must not count on another one: that may be the thief (decision 0140).
static bool leaves_an_admin(struct wf_op *op, const Wf__RevokeCertificateRequest *r)
{
    struct wf_user_row user;
    char until[WF_RFC3339_SIZE];
    wf_unix_ms at = reach(op, r);

    if (at <= op->time || !wf_user_find(&op->s->db, r->name, &user) || user.kind != (int)r->kind ||
        user.role != WF__ROLE__ADMIN ||
        (strcmp(r->name, op->actor->name) != 0 && wf_other_admins(op, r->name)))
        return true;
    return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_LAST_ADMIN,
                     "nothing was revoked: the cluster's time was once %s, so admin %s could have "
                     "no new certificate until then. If the nodes' clocks are right now, add "
                     "--time-is-right; if not, set them first",
                     wf_rfc3339(at, until), r->name);
}

// The list keeps only the last revocation of a name. wf_state_shut_out_at() needs each.
static void shut_out(struct wf_op *op, const char *serial, const char *node, wf_unix_ms at)
{
    struct wf_db *db = &op->s->db;

    wf_givers_oust(op, serial[0] != '\0' ? serial : node);
    // A spare may repeat its join, which hands out new keys. A serial number may be any spare's.
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_db_run(db, "UPDATE marks SET part = 'revoked' WHERE kind = ? AND ? IN ('', name)", "is",
                  (int64_t)WF_MARK_REDEEMED, node);
    if (serial[0] != '\0') {
        wf_mark_set(db, WF_MARK_SERIAL, serial, node, at);
        return;
    }
    wf_mark_set(db, WF_MARK_REVOKED, node,
                wf_arena_printf(op->arena, "%llu", (unsigned long long)op->s->meta.applied), at);
}

static void put(struct wf_op *op, const char *serial, const Wf__RevokeCertificateRequest *r,
                wf_unix_ms at, wf_unix_ms end)
{
    struct wf_db *db = &op->s->db;

    if (serial[0] == '\0' && r->time_is_right)
        wf_marks_drop(db, WF_MARK_LATEST, "");
    // REPLACE is for a second revocation of all certificates of a name.
    wf_db_run(db,
              "INSERT OR REPLACE INTO revoked"
              " SELECT ifnull(max(id), 0) + 1, ?, ?, ?, ?, ?, ?, ? FROM revoked",
              "sissisi", serial, (int64_t)r->kind, r->name, r->reason, at, op->actor->name, end);
    op->s->meta.revoked_at = op->s->meta.applied; // nodes compare the versions of their lists
    op->s->revocations++;
    if (r->kind != WF__ACTOR_KIND__USER && r->kind != WF__ACTOR_KIND__SERVICE)
        shut_out(op, serial, r->name, r->time_is_right ? op->time : at);
}

bool wf_revocation_names(struct wf_op *op, const Wf__RevokeCertificateRequest *r,
                         char node[WF_NODE_NAME_MAX + 1], char serial[WF_SERIAL_MAX + 1])
{
    const char *stored = need_serial(op, r->serial);

    if (!stored || strlen(r->name) > WF_NODE_NAME_MAX ||
        (r->kind != WF__ACTOR_KIND__NODE && (r->kind != WF__ACTOR_KIND__UNSPECIFIED || !*stored)))
        return false;
    strcpy(node, *stored ? "" : r->name);
    strcpy(serial, stored);
    return true;
}

void wf_certificate_revoke(struct wf_op *op, const Wf__RevokeCertificateRequest *r)
{
    Wf__RevokeCertificateResponse *answer =
        WF_NEW(op->arena, Wf__RevokeCertificateResponse, wf__revoke_certificate_response__init);
    const char *serial = need_serial(op, r->serial);
    wf_unix_ms end = end_of(op, r);

    need_subject(op, r);
    wf_need_line(op, "reason", r->reason, 0, WF_TITLE_MAX);
    if (!wf_fits(op) || (serial[0] == '\0' && !leaves_an_admin(op, r)))
        return;
    op->response = &answer->base;
    answer->certificate = find(op, serial, (int)r->kind, r->name);
    if (answer->certificate &&
        serial[0] != '\0') { // a thief may have entered it, with an early end
        wf_db_run(&op->s->db, "UPDATE revoked SET expires_at = max(expires_at, ?) WHERE serial = ?",
                  "is", end, serial);
        answer->certificate = find(op, serial, (int)r->kind, r->name);
        return;
    }
    if (!answer->certificate && !make_room(op, serial[0] == '\0' && is_known(op, r->name)))
        return;
    put(op, serial, r, serial[0] != '\0' ? op->time : reach(op, r), end);
    const Wf__RevokedCertificate *c = answer->certificate = find(op, serial, (int)r->kind, r->name);
    wf_access_event(op, WF__ACCESS_OBJECT__CERTIFICATE, serial[0] != '\0' ? serial : r->name,
                    WF__ACCESS_ACTION__REVOKED, WF__ROLE__UNSPECIFIED,
                    wf_arena_printf(op->arena, "%s revoked %s%s%s", op->display, what(op, c),
                                    r->reason[0] != '\0' ? ": " : "", r->reason));
    if (r->kind != WF__ACTOR_KIND__NODE)
        answer->orphans = wf_grants_revoke_certificate(op, serial, r->name);
}

// --- removed users ------------------------------------------------------------------------------

void wf_revoked_note_removal(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;

    if (wf_has_schema(op, WF_SCHEMA_5))
        wf_db_run(db, "UPDATE removed_users SET removed_at = ? WHERE name = ?", "is",
                  reach_at(db, op->time, WF__ACTOR_KIND__UNSPECIFIED, name), name);
}

// Before schema 5, only the audit log has the time of a removal. Returns 0 if it has none.
static wf_unix_ms audited_removal(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;
    int64_t seq =
        wf_db_int(db, 0,
                  "SELECT seq FROM audit WHERE target = ? AND code = 0"
                  " AND method = '/watchfire.v1.AccessService/RevokeRole' ORDER BY id DESC",
                  "s", name);
    const Wf__Event *e = seq > 0 ? wf_event_read(db, op->arena, (uint64_t)seq) : NULL;

    // Other entries are about a resource of that name, which a successor took over.
    return e && e->what_case == WF__EVENT__WHAT_ACCESS ? wf_timestamp_ms(e->at) : 0;
}

// Returns 0 for a name that was never removed, and the present if the time is unknown.
static wf_unix_ms removal_time(struct wf_op *op, const char *name)
{
    wf_unix_ms recorded =
        wf_db_int(&op->s->db, -1, "SELECT removed_at FROM removed_users WHERE name = ?", "s", name);
    wf_unix_ms at = recorded > 0 ? recorded : audited_removal(op, name);

    return at == 0 && recorded == 0 ? op->time : at;
}

bool wf_revoke_former_certificates(struct wf_op *op, const Wf__User *u)
{
    Wf__RevokeCertificateRequest r = WF__REVOKE_CERTIFICATE_REQUEST__INIT;
    wf_unix_ms at = wf_has_schema(op, WF_SCHEMA_5) ? removal_time(op, u->name) : 0;

    if (at == 0 || at <= reached(&op->s->db, (int)u->kind, u->name))
        return true;
    if (!find(op, "", (int)u->kind, u->name) && !make_room(op, true))
        return false;
    r.kind = u->kind;
    r.name = u->name;
    r.reason = "issued before the user was removed";
    put(op, "", &r, at, op->time + WF_REVOKED_MS);
    wf_access_event(op, WF__ACCESS_OBJECT__CERTIFICATE, u->name, WF__ACCESS_ACTION__REVOKED,
                    WF__ROLE__UNSPECIFIED,
                    wf_arena_printf(op->arena,
                                    "%s revoked the certificates that %s had before their removal",
                                    op->display, u->name));
    return true;
}
