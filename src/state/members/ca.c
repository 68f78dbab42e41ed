// SPDX-License-Identifier: Apache-2.0
#include "state/members/ca.h"

#include <string.h>

#include "state/auth/grants.h"
#include "state/auth/revoked.h"
#include "state/core/events/audit.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/streaks.h"
#include "state/core/db/schema.h"
#include "state/members/old_keys.h"

enum { PEM_MAX = 8192 };

// --- reading ---

static Wf__CaRotation stored_rotation(struct wf_db *db)
{
    return (Wf__CaRotation)wf_mark(db, WF_MARK_CA, "rotation", "");
}

static const struct wf_ca *trusted_ca(struct wf_arena *a, const Wf__ClusterCa *shown,
                                      sqlite3_stmt *q)
{
    struct wf_ca *ca = wf_arena_calloc(a, 1, sizeof *ca);
    const void *key = sqlite3_column_blob(q, 5);
    size_t len = (size_t)sqlite3_column_bytes(q, 5);
    ca->shown = shown;
    if (key)
        ca->sealed_key = (struct wf_bytes){wf_arena_copy(a, key, len), len};
    ca->cross_certificate = wf_arena_text(a, wf_db_text(q, 6));
    ca->chains = sqlite3_column_int(q, 7);
    return ca;
}

static void load_cas(struct wf_db *db, struct wf_arena *a, struct wf_ca_state *s)
{
    Wf__GetCaResponse *r = &s->shown;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT id, retired, certificate, fingerprint, expires_at,"
                                  " sealed_key, cross_certificate, chains FROM cluster_cas"
                                  " WHERE id > 0 ORDER BY id DESC",
                                  "");
    while (wf_db_next(db, q)) {
        Wf__ClusterCa *ca = WF_NEW(a, Wf__ClusterCa, wf__cluster_ca__init);
        ca->id = (uint32_t)sqlite3_column_int(q, 0);
        ca->retired = sqlite3_column_int(q, 1);
        ca->certificate = wf_arena_text(a, wf_db_text(q, 2));
        ca->fingerprint = wf_arena_text(a, wf_db_text(q, 3));
        ca->expires_at = wf_arena_time(a, sqlite3_column_int64(q, 4));
        r->cas = wf_arena_grow(a, r->cas, r->n_cas++, ca);
        if (ca->retired) {
            s->retired = wf_arena_printf(a, "%s%s", s->retired, ca->certificate);
            continue;
        }
        r->bundle = wf_arena_printf(a, "%s%s", r->bundle, ca->certificate);
        *(s->newest ? &s->old : &s->newest) = trusted_ca(a, ca, q);
    }
    r->shared = s->newest != NULL;
}

static void load_members(struct wf_db *db, struct wf_arena *a, Wf__GetCaResponse *r)
{
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT doc, name, pending_days FROM members"
                                  " LEFT JOIN member_certificates ON node = name"
                                  " WHERE role <> 0 ORDER BY name",
                                  "");
    while (wf_db_next(db, q)) {
        Wf__MemberCertificate *m = sqlite3_column_type(q, 0) == SQLITE_NULL
                                       ? NULL
                                       : wf_row_doc(db, a, &wf__member_certificate__descriptor, q);
        if (!m)
            m = WF_NEW(a, Wf__MemberCertificate, wf__member_certificate__init);
        char *name = wf_arena_text(a, wf_db_text(q, 1));
        m->node = name;
        m->pending_days = (uint32_t)sqlite3_column_int(q, 2);
        r->members = wf_arena_grow(a, r->members, r->n_members++, m);
        if (m->holds_key)
            r->holders = wf_arena_grow(a, r->holders, r->n_holders++, name);
    }
}

static bool is_awaited(const struct wf_ca_state *s, const Wf__MemberCertificate *m)
{
    uint32_t newest = s->newest->shown->id;
    if (!s->old)
        return m->oldest_trusted != 0 && m->oldest_trusted < newest;
    return m->newest_trusted != newest || (s->for_nodes == s->newest && m->issuer != newest);
}

// RENEWING is stored until the drop, and nothing is stored while members remove a retired CA.
static void derive_rotation(struct wf_ca_state *s, Wf__CaRotation stored)
{
    bool distributing = stored == WF__CA_ROTATION__DISTRIBUTING, waits = false;
    bool renewing = stored == WF__CA_ROTATION__RENEWING;
    s->for_users = distributing ? s->old : s->newest;
    s->for_nodes = renewing && !s->newest->chains ? s->old : s->for_users;
    if (s->old && s->for_nodes == s->newest && s->newest->chains)
        s->chain = s->newest->cross_certificate;
    for (size_t i = 0; i < s->shown.n_members; i++) {
        s->shown.members[i]->waiting = is_awaited(s, s->shown.members[i]);
        waits |= s->shown.members[i]->waiting != 0;
    }
    s->can_advance = s->old && !waits && !renewing;
    if (renewing && !waits)
        s->shown.rotation = WF__CA_ROTATION__READY;
    else
        s->shown.rotation = !s->old && waits ? WF__CA_ROTATION__DROPPING : stored;
}

static void clear(struct wf_ca_state *s)
{
    *s = (struct wf_ca_state){
        .shown = WF__GET_CA_RESPONSE__INIT, .chain = "", .retired = "", .admin = ""};
}

static void load(struct wf_db *db, struct wf_arena *a, struct wf_ca_state *s)
{
    clear(s);
    if (wf_schema_version(db) < WF_SCHEMA_4)
        return;
    const char *admin =
        wf_rows_text(db, a,
                     wf_db_query(db, "SELECT part FROM marks WHERE kind = ? AND name = 'admin'",
                                 "i", (int64_t)WF_MARK_CA));
    s->admin = admin ? admin : "";
    s->shown.storage = (Wf__CaStorage)wf_mark(db, WF_MARK_CA, "storage", "");
    s->managed = wf_db_int(db, 0, "SELECT 1 FROM member_certificates WHERE node > '' LIMIT 1", "");
    load_cas(db, a, s);
    load_members(db, a, &s->shown);
    if (s->newest)
        derive_rotation(s, s->old ? stored_rotation(db) : WF__CA_ROTATION__UNSPECIFIED);
}

int wf_state_ca(struct wf_state_reader *r, struct wf_arena *a, struct wf_ca_state *out,
                struct wf_err *err)
{
    bool begun = wf_reader_begin(r);
    load(r->db, a, out);
    int rc = wf_reader_end(r, begun, WF_OK, err);
    if (rc != WF_OK)
        clear(out);
    return rc;
}

const Wf__MemberCertificate *wf_ca_member(const struct wf_ca_state *s, const char *node)
{
    for (size_t i = 0; i < s->shown.n_members; i++)
        if (strcmp(s->shown.members[i]->node, node) == 0)
            return s->shown.members[i];
    return NULL;
}

bool wf_ca_has_no_holder(const struct wf_ca_state *s)
{
    return s->managed && !s->newest && s->shown.n_holders == 0 &&
           s->shown.storage != WF__CA_STORAGE__OFFLINE;
}

const char *wf_ca_waiting(const struct wf_ca_state *s, struct wf_arena *a)
{
    const char *names = "";
    for (size_t i = 0; i < s->shown.n_members; i++)
        if (s->shown.members[i]->waiting)
            names =
                wf_arena_printf(a, "%s%s%s", names, *names ? ", " : "", s->shown.members[i]->node);
    return names;
}

int wf_state_ca_history(struct wf_state_reader *r, struct wf_buf *out, struct wf_err *err)
{
    struct wf_ca_state s;
    wf_arena_reset(&r->arena);
    int rc = wf_state_ca(r, &r->arena, &s, err);
    wf_buf_printf(out, "%s%s", s.shown.bundle, s.retired);
    return rc == WF_OK && out->failed ? wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory") : rc;
}

wf_unix_ms wf_state_revoked_until(struct wf_state_reader *r, Wf__ActorKind kind, const char *name)
{
    wf_unix_ms until =
        wf_db_int(r->db, 0, "SELECT at FROM revoked WHERE serial = '' AND kind = ? AND name = ?",
                  "is", (int64_t)kind, name);
    (void)wf_reader_finish(r, WF_OK, NULL); // the next query reports a damaged state
    return until;
}

bool wf_state_user_is_revoked(struct wf_state_reader *r, const char *name, const char *serial,
                              wf_unix_ms issued)
{
    Wf__Caller user = WF__CALLER__INIT;
    user.kind = WF__ACTOR_KIND__USER;
    user.name = name;
    user.serial = serial;
    user.issued_ms = issued;
    bool revoked = wf_certificate_is_revoked(r->db, &user);
    return wf_reader_finish(r, WF_OK, NULL) != WF_OK || revoked;
}

// --- changing ---

static void set_rotation(struct wf_op *op, Wf__CaRotation rotation)
{
    wf_mark_set(&op->s->db, WF_MARK_CA, "rotation", "", rotation);
}

static void set_storage(struct wf_op *op, Wf__CaStorage storage)
{
    wf_mark_set(&op->s->db, WF_MARK_CA, "storage", "", storage);
}

static void set_admin(struct wf_op *op, const char *name)
{
    wf_marks_drop(&op->s->db, WF_MARK_CA, "admin");
    wf_mark_set(&op->s->db, WF_MARK_CA, "admin", name, 1);
}

static bool need_record(struct wf_op *op, const char *field, const Wf__CaRecord *ca, bool with_key)
{
    return wf_need_message(op, field, ca) &&
           wf_need_text(op, "certificate", ca->certificate, 1, PEM_MAX) &&
           wf_need_text(op, "cross_certificate", ca->cross_certificate, 0, PEM_MAX) &&
           wf_need_line(op, "fingerprint", ca->fingerprint, 1, WF_HASH_HEX_SIZE) &&
           wf_need_range(op, "sealed_key", ca->sealed_key.len, with_key, PEM_MAX);
}

static void insert(struct wf_op *op, const Wf__CaRecord *ca)
{
    wf_db_run(&op->s->db,
              "INSERT INTO cluster_cas"
              " SELECT ifnull(max(id), 0) + 1, 0, ?, ?, ?, nullif(?, x''), ?, ? FROM cluster_cas",
              "ssibsi", ca->certificate, ca->fingerprint, ca->expires_ms, ca->sealed_key.data,
              ca->sealed_key.len, ca->cross_certificate, (int64_t)ca->chains);
}

static void retire(struct wf_op *op, const struct wf_ca *ca)
{
    wf_db_run(&op->s->db, "UPDATE cluster_cas SET retired = 1, sealed_key = NULL WHERE id = ?", "i",
              (int64_t)ca->shown->id);
    wf_old_keys_replaced(op, WF_OLD_CA, ca->shown->id);
}

static void advance(struct wf_op *op)
{
    struct wf_ca_state s;
    load(&op->s->db, op->arena, &s);
    if (!s.can_advance)
        return;
    if (s.shown.rotation == WF__CA_ROTATION__DISTRIBUTING) {
        set_rotation(op, WF__CA_ROTATION__RENEWING);
        return;
    }
    retire(op, s.old);
    set_rotation(op, WF__CA_ROTATION__UNSPECIFIED);
    // Unused join tokens name the old CA, and whoever had its key may have created them.
    wf_db_run(&op->s->db,
              "DELETE FROM marks WHERE kind = ? AND name NOT IN (SELECT name FROM members)", "i",
              (int64_t)WF_MARK_INVITED);
}

static bool begin_change(struct wf_op *op, struct wf_ca_state *s)
{
    load(&op->s->db, op->arena, s);
    return wf_need_all_scopes(op, "the CA");
}

static bool need_no_rotation(struct wf_op *op, const struct wf_ca_state *s)
{
    return !s->old || wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_CONFIG,
                                "a CA rotation is in progress: follow it with `watchfire ca show`, "
                                "and finish it with `watchfire ca drop`");
}

static bool need_holder(struct wf_op *op, const struct wf_ca_state *s)
{
    if (s->shown.n_holders > 0)
        return true;
    if (s->newest)
        return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_CONFIG,
                         "the cluster has the only copy of the CA key: first set tls.ca_dir on one "
                         "server, which then writes the key there (docs/operate/offline-ca.md)");
    return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_CONFIG,
                     "no member holds the CA key: put ca/ and cluster.yaml into one server's "
                     "tls.ca_dir. If the key is lost, see docs/operate/offline-ca.md");
}

void wf_ca_set_storage(struct wf_op *op, const Wf__SetCaStorageRequest *r)
{
    static const char *const words[] = {[WF__CA_STORAGE__CLUSTER] = "cluster",
                                        [WF__CA_STORAGE__SERVER] = "server",
                                        [WF__CA_STORAGE__OFFLINE] = "offline"};
    struct wf_ca_state s;
    if (!begin_change(op, &s) ||
        !wf_need_range(op, "storage", r->storage, WF__CA_STORAGE__CLUSTER, WF__CA_STORAGE__OFFLINE))
        return;
    bool unshares = s.newest && r->storage != WF__CA_STORAGE__CLUSTER;
    bool needs_key = unshares || (!s.newest && r->storage != WF__CA_STORAGE__OFFLINE);
    if ((unshares && !need_no_rotation(op, &s)) || (needs_key && !need_holder(op, &s)))
        return;
    (void)WF_ANSWER(op, Wf__SetCaStorageResponse, wf__set_ca_storage_response__init);
    if (r->storage == s.shown.storage)
        return;
    if (unshares)
        wf_db_run(&op->s->db, "DELETE FROM cluster_cas WHERE id = ?", "i",
                  (int64_t)s.newest->shown->id);
    if (!*s.admin && op->who->kind == WF__ACTOR_KIND__USER)
        set_admin(op, op->who->name);
    set_storage(op, r->storage);
    wf_cluster_event(op, WF__CLUSTER_ACTION__CA_STORAGE_SET, "", words[r->storage],
                     wf_arena_printf(op->arena, "%s set the storage of the CA key to %s",
                                     op->display, words[r->storage]));
}

// An admin's credential alone may replace a CA only if the servers had its key, and have lost it.
static bool need_lost_key(struct wf_op *op, const struct wf_ca_state *s)
{
    if (s->shown.n_holders > 0)
        return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_CONFIG,
                         "the CA key is only on %s: run `watchfire ca share` first. If that server "
                         "is lost, remove it from the cluster first",
                         s->shown.holders[0]);
    bool all_reported = wf_ca_has_no_holder(s);
    for (size_t i = 0; i < s->shown.n_members; i++)
        all_reported &= *s->shown.members[i]->serial != '\0';
    return all_reported || wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_CONFIG,
                                     "the CA of this cluster is offline, so the cluster cannot "
                                     "rotate it: see docs/operate/offline-ca.md");
}

void wf_ca_add(struct wf_op *op, const Wf__AddCaCommand *c)
{
    struct wf_ca_state s;
    if (!begin_change(op, &s) || !need_no_rotation(op, &s) ||
        (!s.newest && !need_lost_key(op, &s)) || !need_record(op, "added", c->added, true) ||
        !need_record(op, "previous", c->previous, false))
        return;
    if (strstr(s.retired, c->previous->certificate)) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_CONFIG,
                  "the answering node still used a retired CA: try again, or ask another node");
        return;
    }
    // After a restore from before the last rotation, the servers have another CA than the state.
    if (!s.newest || strcmp(s.newest->shown->certificate, c->previous->certificate) != 0) {
        if (s.newest)
            retire(op, s.newest);
        insert(op, c->previous);
    }
    insert(op, c->added);
    if (!*s.admin && op->who->kind == WF__ACTOR_KIND__USER)
        set_admin(op, op->who->name);
    set_storage(op, WF__CA_STORAGE__CLUSTER);
    set_rotation(op, WF__CA_ROTATION__DISTRIBUTING);
    (void)WF_ANSWER(op, Wf__AddCaResponse, wf__add_ca_response__init);
    wf_cluster_event(
        op, WF__CLUSTER_ACTION__CA_ADDED, "", c->added->fingerprint,
        wf_arena_printf(op->arena, "%s added the CA %s", op->display, c->added->fingerprint));
}

void wf_ca_drop(struct wf_op *op, const Wf__DropCaRequest *r)
{
    struct wf_ca_state s;
    (void)r;
    if (!begin_change(op, &s))
        return;
    if (s.shown.rotation == WF__CA_ROTATION__UNSPECIFIED) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_CONFIG,
                  "there is no old CA to drop: `watchfire ca add` starts a rotation");
        return;
    }
    if (s.shown.rotation != WF__CA_ROTATION__READY &&
        s.shown.rotation != WF__CA_ROTATION__DROPPING) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_CONFIG,
                  "the old CA is still needed, because the rotation waits for %s: see `watchfire "
                  "ca show`. Start a member that is down, or %s",
                  s.can_advance ? "its next step" : wf_ca_waiting(&s, op->arena),
                  wf_has_schema(op, WF_SCHEMA_5)
                      ? "replace it as `watchfire cluster status` says"
                      : "remove it with `watchfire cluster remove NAME`");
        return;
    }
    (void)WF_ANSWER(op, Wf__DropCaResponse, wf__drop_ca_response__init);
    if (s.shown.rotation == WF__CA_ROTATION__DROPPING)
        return;
    set_rotation(op, WF__CA_ROTATION__DROPPING);
    wf_streak_reset(op, WF_STREAK_OLD_CA, "");
    advance(op);
    wf_cluster_event(
        op, WF__CLUSTER_ACTION__CA_DROPPED, "", s.old->shown->fingerprint,
        wf_arena_printf(op->arena, "%s dropped the CA %s", op->display, s.old->shown->fingerprint));
}

void wf_ca_renew(struct wf_op *op, const Wf__RenewCertificatesRequest *r)
{
    struct wf_ca_state s;
    uint32_t days = r->days ? r->days : WF_CA_RENEWAL_DAYS;
    if (!begin_change(op, &s) || !wf_need_range(op, "days", days, 1, WF_CA_RENEWAL_DAYS_MAX))
        return;
    if (!s.newest) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_CONFIG,
                  "the CA key is not replicated: run `watchfire ca share` first, or run `watchfire "
                  "cluster renew` where the CA key is");
        return;
    }
    for (size_t i = 0; i < s.shown.n_members; i++)
        wf_db_run(&op->s->db,
                  "INSERT INTO member_certificates VALUES(?1, '', ?2, NULL)"
                  " ON CONFLICT DO UPDATE SET pending_days = ?2",
                  "si", s.shown.members[i]->node, (int64_t)days);
    (void)WF_ANSWER(op, Wf__RenewCertificatesResponse, wf__renew_certificates_response__init);
    wf_cluster_event(
        op, WF__CLUSTER_ACTION__RENEWAL_REQUESTED, "", wf_arena_printf(op->arena, "%u", days),
        wf_arena_printf(op->arena, "%s requested new certificates for all nodes", op->display));
}

static void share(struct wf_op *op, const Wf__CaReportCommand *c)
{
    insert(op, c->share);
    if (*c->admin)
        set_admin(op, c->admin);
    wf_cluster_event(
        op, WF__CLUSTER_ACTION__CA_SHARED, c->certificate->node, c->share->fingerprint,
        wf_arena_printf(op->arena, "Node %s replicated the CA key", c->certificate->node));
}

void wf_ca_report(struct wf_op *op, const Wf__CaReportCommand *c)
{
    const Wf__MemberCertificate *m = c->certificate;
    struct wf_ca_state s;
    if (!wf_need_message(op, "certificate", m) ||
        !wf_need_line(op, "serial", m->serial, 1, WF_SERIAL_MAX) ||
        !wf_need_text(op, "problem", m->problem, 0, WF_CA_PROBLEM_MAX) ||
        !wf_need_line(op, "admin", c->admin, 0, WF_USER_NAME_MAX) ||
        !wf_need_range(op, "storage", c->storage, 0, WF__CA_STORAGE__OFFLINE) ||
        (c->share && !need_record(op, "share", c->share, true)))
        return;
    load(&op->s->db, op->arena, &s);
    if (!wf_ca_member(&s, m->node))
        return;
    struct wf_bytes doc = wf_row_pack(op->arena, &m->base);
    wf_db_run(&op->s->db,
              "INSERT INTO member_certificates VALUES(?1, ?2, 0, ?3) ON CONFLICT DO UPDATE"
              " SET pending_days = iif(serial = ?2, pending_days, 0), serial = ?2, doc = ?3",
              "ssb", m->node, m->serial, doc.data, doc.len);
    if (s.shown.storage == WF__CA_STORAGE__UNSPECIFIED) {
        s.shown.storage = c->storage;
        set_storage(op, c->storage);
    }
    if (c->share && !s.newest && s.shown.storage == WF__CA_STORAGE__CLUSTER &&
        !strstr(s.retired, c->share->certificate))
        share(op, c);
    advance(op);
}
