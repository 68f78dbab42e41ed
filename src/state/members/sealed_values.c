// SPDX-License-Identifier: Apache-2.0
#include "state/members/sealed_values.h"

#include <string.h>

#include "base/limits/delivery.h"
#include "base/limits/probes.h"
#include "base/limits/keys.h"
#include "domain/pager/cluster_settings.h"
#include "proto/kinds.h"
#include "proto/wire.h"
#include "state/auth/oidc_checks.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/members/ca.h"

enum { VALUES_MAX = WF_PROBE_CREDENTIALS_MAX / WF_SECRET_MAX }; // in one row

struct place {
    const char *name;
    // Lists the rows from the key ?1 on, in the order of their keys. Its columns are enum column.
    const char *list;
    const char *update; // sets the column to ?1 in the row with the key ?2
    const char *drop;   // deletes the row with the key ?1; NULL: the values are not disposable
    // The column holds this message, and all of its top-level bytes fields are encrypted values.
    // NULL: the column is the value.
    const ProtobufCMessageDescriptor *message;
    bool hex;  // the column is hexadecimal text
    int since; // the schema version that added the table, if that is later than 3
    // Computes the label of value i of n from the column LABEL. NULL: that column is the label.
    const char *(*label)(struct wf_arena *a, struct wf_bytes column, size_t i, size_t n);
};

enum column { KEY, VALUE, LABEL, NAME, COMMAND }; // the last two: see struct wf_sealed_value

static const char *oidc_label(struct wf_arena *a, struct wf_bytes doc, size_t i, size_t n)
{
    const Wf__Oidc *oidc = wf_arena_unpack(a, &wf__oidc__descriptor, doc.len, doc.data);

    (void)i, (void)n;
    return oidc ? oidc->issuer : "";
}

static const char *probe_label(struct wf_arena *a, struct wf_bytes name, size_t i, size_t n)
{
    return wf_arena_printf(a, "probe/%s/%zu/%zu", (const char *)name.data, i, n);
}

static const char *refresh_token_label(struct wf_arena *a, struct wf_bytes column, size_t i,
                                       size_t n)
{
    (void)column;
    return wf_arena_printf(a, WF_OIDC_REFRESH_LABEL, i, n);
}

_Static_assert(WF__PAGE_KIND__LOGIN == 540, "a statement has this number");
#define OF_ACME " WHERE kind = " WF_MARK_SQL(ACME) " AND name"

// The first places, by their tables, which proto/kinds.h names. GetKeyRotation lists secrets in this order.
// clang-format off
enum { AT_providers, AT_oidc, AT_probe_credentials, AT_primary_secrets, AT_webhook_secrets, AT_mailboxes,
       AT_tracker_secrets };
#define HAS_PLACE(K, Ks, kind, KIND, role, generic, noun, path, max, to, secrets, ...) HAS_##secrets
#define HAS_SECRETS(table) _Static_assert(AT_##table >= 0, "a key rotation must re-encrypt it");
#define HAS_NO_SECRETS
WF_KINDS(HAS_PLACE, )
// clang-format on

// Every place that stores a result of wf_pager_key_seal(). The test system.key_rotation searches all
// tables for values that a rotation has missed.
static const struct place places[] = {
    [AT_providers] = {.name = "provider",
                      .list =
                          "SELECT name, sealed, name, name, 'watchfire provider secret ' || name"
                          " FROM providers WHERE name >= ?1 ORDER BY name",
                      .update = "UPDATE providers SET sealed = ?1 WHERE name = ?2"},
    [AT_oidc] =
        {.name = "oidc",
         .list = "SELECT '', sealed, doc, 'single sign-on', 'watchfire oidc set ISSUER --client ID'"
                 " FROM oidc WHERE ?1 = ''",
         .update = "UPDATE oidc SET sealed = ?1 WHERE ?2 = ''",
         .label = oidc_label},
    [AT_probe_credentials] =
        {.name = "probe",
         .list = "SELECT name, doc, name, name, 'watchfire probe credentials ' || name"
                 " FROM probe_credentials WHERE name >= ?1 ORDER BY name",
         .update = "UPDATE probe_credentials SET doc = ?1 WHERE name = ?2",
         .message = &wf__set_probe_credentials_command__descriptor,
         .label = probe_label},
    [AT_primary_secrets] =
        {.name = "primary pager",
         .list = "SELECT pager || ' ' || slot AS k, sealed, 'primary_pager/' || pager, pager,"
                 " 'watchfire primary-pager secret ' || pager || CASE slot WHEN '' THEN ''"
                 " WHEN '*' THEN ' --default-key' ELSE ' --service ' || slot END"
                 " FROM primary_secrets WHERE k >= ?1 ORDER BY k",
         .update = "UPDATE primary_secrets SET sealed = ?1 WHERE pager || ' ' || slot = ?2",
         .since = WF_SCHEMA_4},
    [AT_webhook_secrets] =
        {.name = "webhook",
         .list = "SELECT webhook || ' ' || slot AS k, sealed, 'webhook/' || webhook, webhook,"
                 " 'watchfire webhook secret ' || webhook || CASE slot WHEN '' THEN ''"
                 " WHEN '/' THEN ' --url-suffix' ELSE ' --header ' || quote(slot) END"
                 " FROM webhook_secrets WHERE k >= ?1 ORDER BY k",
         .update = "UPDATE webhook_secrets SET sealed = ?1 WHERE webhook || ' ' || slot = ?2"},
    [AT_mailboxes] =
        {.name = "mailbox",
         .list =
             "SELECT name, sealed, 'mailbox/' || name, name, 'watchfire mailbox secret ' || name"
             " FROM mailboxes WHERE name >= ?1 ORDER BY name",
         .update = "UPDATE mailboxes SET sealed = ?1 WHERE name = ?2",
         .since = WF_SCHEMA_4},
    [AT_tracker_secrets] = {.name = "tracker",
                            .list = "SELECT tracker, sealed, 'tracker/' || tracker, tracker,"
                                    " 'watchfire tracker secret ' || tracker"
                                    " FROM tracker_secrets WHERE tracker >= ?1 ORDER BY tracker",
                            .update = "UPDATE tracker_secrets SET sealed = ?1 WHERE tracker = ?2",
                            .since = WF_SCHEMA_9},
    {.name = "probe header",
     .list =
         "SELECT probe || ' ' || slot AS k, sealed, '" WF_PROBE_HEADER_LABEL "' || probe, probe,"
         " 'watchfire probe update ' || probe || ' --header HEADER'"
         " FROM probe_headers WHERE k >= ?1 ORDER BY k",
     .update = "UPDATE probe_headers SET sealed = ?1 WHERE probe || ' ' || slot = ?2",
     .since = WF_SCHEMA_10},
    {.name = "s3",
     .list = "SELECT '', sealed, '" WF_S3_SECRET_SEAL "', 'backup bucket',"
             " 'watchfire settings s3-secret' FROM settings_secrets WHERE id = 1 AND ?1 = ''",
     .update = "UPDATE settings_secrets SET sealed = ?1 WHERE id = 1 AND ?2 = ''"},
    {.name = "backup key",
     .list = "SELECT '', sealed, '" WF_RECOVERY_KEY_SEAL "', 'recovery key',"
             " 'watchfire settings backup-key' FROM settings_secrets WHERE id = 2 AND ?1 = ''",
     .update = "UPDATE settings_secrets SET sealed = ?1 WHERE id = 2 AND ?2 = ''",
     .since = WF_SCHEMA_5},
    {.name = "ca",
     .list = "SELECT id, sealed_key, '" WF_CA_KEY_LABEL "', '', '' FROM cluster_cas"
             " WHERE id >= CAST(?1 AS INTEGER) ORDER BY id",
     .update = "UPDATE cluster_cas SET sealed_key = ?1 WHERE id = CAST(?2 AS INTEGER)"},
    {.name = "acme",
     .list = "SELECT name, part, 'ACME key', '', '' FROM marks" OF_ACME " >= ?1 ORDER BY name",
     .update = "UPDATE marks SET part = CAST(?1 AS TEXT)" OF_ACME " = ?2",
     .drop = "DELETE FROM marks" OF_ACME " = ?1",
     .message = &wf__acme_record__descriptor,
     .hex = true},
    {.name = "oidc refresh token",
     .list = "SELECT user, doc, '', '', '' FROM oidc_refresh_tokens WHERE user >= ?1 ORDER BY user",
     .update = "UPDATE oidc_refresh_tokens SET doc = ?1 WHERE user = ?2",
     .drop = "DELETE FROM oidc_refresh_tokens WHERE user = ?1",
     .message = &wf__oidc_refresh_token__descriptor,
     .since = WF_SCHEMA_9,
     .label = refresh_token_label},
    {.name = "login link",
     .list = "SELECT id, doc, 'login link', '', '' FROM pages WHERE contact = 0 AND kind = 540"
             " AND id >= CAST(?1 AS INTEGER) ORDER BY id",
     .update = "UPDATE pages SET doc = ?1 WHERE id = CAST(?2 AS INTEGER)",
     .message = &wf__page__descriptor},
};
enum { PLACES = sizeof places / sizeof *places };

// Returns a copy of the column that ends with a NUL.
static struct wf_bytes copy_column(struct wf_arena *a, sqlite3_stmt *q, enum column column)
{
    const void *data = sqlite3_column_blob(q, (int)column);
    size_t len = (size_t)sqlite3_column_bytes(q, (int)column);

    return (struct wf_bytes){wf_arena_copy(a, data ? data : "", len), len};
}

static struct wf_bytes read_value(const struct place *p, struct wf_arena *a, sqlite3_stmt *q)
{
    struct wf_bytes column = copy_column(a, q, VALUE);
    if (!p->hex)
        return column;
    uint8_t *data = wf_arena_alloc(a, column.len / 2 + 1);
    bool ok = wf_unhex((const char *)column.data, data, column.len / 2) == WF_OK;
    return (struct wf_bytes){data, ok ? column.len / 2 : 0};
}

// Finds the values in a column, and returns their number.
static size_t split(const struct place *p, struct wf_bytes column, struct wf_bytes *out, size_t max)
{
    struct wf_wire wire = wf_wire_of(column.data, column.len);
    struct wf_wire_field f;
    size_t n = 0;

    if (!p->message) {
        *out = column;
        return column.len > 0;
    }
    while (n < max && wf_wire_next(&wire, &f)) {
        const ProtobufCFieldDescriptor *d =
            protobuf_c_message_descriptor_get_field(p->message, (unsigned)f.number);
        if (d && d->type == PROTOBUF_C_TYPE_BYTES && f.len > 0)
            out[n++] = (struct wf_bytes){f.data, f.len};
    }
    return n;
}

static bool visit_row(const struct place *p, struct wf_arena *a, sqlite3_stmt *q,
                      wf_sealed_value_fn *each, void *ctx)
{
    struct wf_bytes values[VALUES_MAX], label = copy_column(a, q, LABEL);
    size_t n = split(p, read_value(p, a, q), values, VALUES_MAX);
    struct wf_sealed_value v = {.place = p->name,
                                .row = wf_db_text(q, KEY),
                                .disposable = p->drop != NULL,
                                .name = wf_db_text(q, NAME),
                                .command = wf_db_text(q, COMMAND)};

    for (size_t i = 0; i < n; i++) {
        v.sealed = values[i];
        v.label = p->label ? p->label(a, label, i, n) : (const char *)label.data;
        if (!each(ctx, &v))
            return false;
    }
    return true;
}

void wf_sealed_values_each(struct wf_db *db, struct wf_arena *scratch, wf_sealed_value_fn *each,
                           void *ctx)
{
    struct wf_arena_mark start = wf_arena_here(scratch);
    bool more = true;

    for (const struct place *p = places; more && p < places + PLACES; p++) {
        if (p->since > wf_schema_version(db))
            continue;
        sqlite3_stmt *q = wf_db_query(db, p->list, "s", "");
        while (more && wf_db_next(db, q)) {
            more = visit_row(p, scratch, q, each, ctx);
            wf_arena_back(scratch, start);
        }
        wf_db_done(q);
    }
}

bool wf_sealed_with(struct wf_bytes sealed, const char *id)
{
    return sealed.len > WF_KEY_FINGERPRINT && strlen(id) >= WF_KEY_FINGERPRINT &&
           memcmp(sealed.data, id, WF_KEY_FINGERPRINT) == 0;
}

// Returns the row's column, or no bytes.
static struct wf_bytes read_row(struct wf_db *db, struct wf_arena *a, const struct place *p,
                                const char *row)
{
    struct wf_bytes column = {NULL, 0};
    sqlite3_stmt *q = wf_db_query(db, p->list, "s", row);

    if (wf_db_next(db, q) && strcmp(wf_db_text(q, KEY), row) == 0)
        column = read_value(p, a, q);
    wf_db_done(q);
    return column;
}

// The new value has the old length, so the rest of a packed message stays as it is.
static void overwrite(struct wf_op *op, const struct place *p, const Wf__ReencryptedValue *v,
                      struct wf_bytes column, size_t offset)
{
    uint8_t *changed = wf_arena_copy(op->arena, column.data, column.len);
    const void *stored = changed;

    memcpy(changed + offset, v->after.data, v->after.len);
    if (p->hex)
        stored = wf_hex(changed, column.len, wf_arena_alloc(op->arena, 2 * column.len + 1));
    wf_db_run(&op->s->db, p->update, "bs", stored, p->hex ? 2 * column.len : column.len, v->row);
}

bool wf_sealed_value_replace(struct wf_op *op, const Wf__ReencryptedValue *v)
{
    const struct place *p = places;
    struct wf_bytes values[VALUES_MAX];

    while (p < places + PLACES && strcmp(p->name, v->place) != 0)
        p++;
    if (p == places + PLACES || (v->after.len > 0 ? v->after.len != v->before.len : !p->drop))
        return false;
    if (!wf_has_schema(op, p->since))
        return false;
    struct wf_bytes column = read_row(&op->s->db, op->arena, p, v->row);
    size_t n = column.len > 0 ? split(p, column, values, VALUES_MAX) : 0;
    for (size_t i = 0; i < n; i++) {
        if (values[i].len != v->before.len ||
            memcmp(values[i].data, v->before.data, v->before.len) != 0)
            continue;
        if (v->after.len > 0)
            overwrite(op, p, v, column, (size_t)(values[i].data - column.data));
        else
            wf_db_run(&op->s->db, p->drop, "s", v->row);
        return true;
    }
    return false;
}

size_t wf_state_plain_headers(struct wf_state_reader *r, struct wf_plain_header *out, size_t max)
{
    struct wf_err ignored;
    size_t n = 0;

    wf_arena_reset(&r->arena);
    if (wf_schema_version(r->db) >= WF_SCHEMA_10) {
        sqlite3_stmt *q = wf_db_query(r->db,
                                      "SELECT probe, slot, plain FROM probe_headers"
                                      " INDEXED BY probe_headers_plain"
                                      " WHERE probe > '' AND plain <> '' LIMIT ?",
                                      "i", (int64_t)max);
        while (wf_db_next(r->db, q))
            out[n++] = (struct wf_plain_header){
                wf_arena_printf(&r->arena, "%s %s", wf_db_text(q, 0), wf_db_text(q, 1)),
                wf_arena_printf(&r->arena, WF_PROBE_HEADER_LABEL "%s", wf_db_text(q, 0)),
                wf_arena_text(&r->arena, wf_db_text(q, 2))};
    }
    return wf_reader_finish(r, WF_OK, &ignored) == WF_OK ? n : 0;
}

void wf_plain_header_replace(struct wf_op *op, const Wf__ReencryptedValue *v)
{
    const char *space = strchr(v->row, ' ');
    uint8_t hash[WF_HASH_SIZE];

    if (!space || v->after.len == 0 || v->before.len != sizeof hash)
        return;
    const char *probe = wf_arena_copy(op->arena, v->row, (size_t)(space - v->row));
    const char *plain = wf_rows_text(
        &op->s->db, op->arena,
        wf_db_query(&op->s->db, "SELECT plain FROM probe_headers WHERE probe = ? AND slot = ?",
                    "ss", probe, space + 1));
    if (!plain || !*plain)
        return;
    wf_hash_pair(plain, strlen(plain), "", 0, hash);
    if (memcmp(hash, v->before.data, sizeof hash) == 0)
        wf_db_run(&op->s->db,
                  "UPDATE probe_headers SET plain = '', sealed = ? WHERE probe = ? AND slot = ?",
                  "bss", v->after.data, v->after.len, probe, space + 1);
}

static const struct place *oauth_place(bool of_mailbox)
{
    return &places[of_mailbox ? AT_mailboxes : AT_providers];
}

void wf_refresh_token_store(struct wf_op *op, const Wf__RefreshTokenCommand *c)
{
    const struct place *p = oauth_place(c->of_mailbox);
    struct wf_bytes stored = read_row(&op->s->db, op->arena, p, c->name);

    if (c->after.len > 0 && stored.len > 0 && stored.len == c->before.len &&
        memcmp(stored.data, c->before.data, stored.len) == 0)
        wf_db_run(&op->s->db, p->update, "bs", c->after.data, c->after.len, c->name);
}

bool wf_state_oauth_secret(struct wf_state_reader *r, bool of_mailbox, const char *name,
                           struct wf_bytes *out)
{
    bool begun = wf_reader_begin(r);
    struct wf_err err;

    *out = read_row(r->db, &r->arena, oauth_place(of_mailbox), name);
    return wf_reader_end(r, begun, WF_OK, &err) == WF_OK;
}
