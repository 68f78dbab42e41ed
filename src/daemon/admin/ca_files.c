// SPDX-License-Identifier: Apache-2.0
#include "daemon/admin/ca_files.h"

#include <errno.h>
#include <openssl/ec.h>
#include <string.h>
#include <unistd.h>

#include "base/file.h"
#include "base/file_write.h"
#include "base/telemetry/log.h"
#include "cluster/pki/pem.h"
#include "cluster/pki/renewal.h"
#include "net/tls/session.h"

static int write_text(const char *path, const char *text, struct wf_err *err)
{
    return wf_file_write(path, text, strlen(text), 0644, true, err);
}

// Returns NULL if the file cannot be read.
static char *read_text(const char *path)
{
    char *text = NULL;
    return g_file_get_contents(path, &text, NULL, NULL) ? text : NULL;
}

// --- CAs ---

int wf_ca_files_bundle(const char *path, const struct wf_ca_state *s, bool *changed,
                       struct wf_err *err)
{
    const struct wf_ca *other = s->for_users == s->newest ? s->old : s->newest;
    STACK_OF(X509) *listed = wf_pem_load_certs(path);
    WF_SCOPED_BUF(old, WF_PEM_MAX);
    WF_SCOPED_BUF(text, WF_PEM_MAX);
    int rc = WF_OK;
    wf_buf_printf(&text, "%s%s", s->for_users->shown->certificate,
                  other ? other->shown->certificate : "");
    for (int i = 0; rc == WF_OK && i < sk_X509_num(listed); i++) {
        size_t at = old.len;
        rc = wf_pki_cert_pem(sk_X509_value(listed, i), &old, err);
        const char *pem = rc == WF_OK ? wf_buf_text(&old) + at : "";
        if (!strstr(s->shown.bundle, pem) && !strstr(s->retired, pem))
            wf_buf_puts(&text, pem);
    }
    sk_X509_pop_free(listed, X509_free);
    if (rc == WF_OK && text.failed)
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "%s is too large", path);
    if (rc != WF_OK || strcmp(wf_buf_text(&old), wf_buf_text(&text)) == 0)
        return rc;
    rc = write_text(path, wf_buf_text(&text), err);
    *changed |= rc == WF_OK;
    return rc;
}

int wf_ca_files_retired(const char *dir, const struct wf_ca_state *s, struct wf_err *err)
{
    g_autofree char *folder = g_build_filename(dir, "ca", NULL);
    g_autofree char *path = g_build_filename(folder, "retired.pem", NULL);
    g_autofree char *old = read_text(path);
    g_autoptr(GString) text = g_string_new(old);
    size_t before = text->len;
    for (size_t i = 0; i < s->shown.n_cas; i++)
        if (s->shown.cas[i]->retired && !strstr(text->str, s->shown.cas[i]->certificate))
            g_string_append(text, s->shown.cas[i]->certificate);
    if (text->len == before)
        return WF_OK;
    int rc = wf_file_mkdirs(folder, 0700, err);
    return rc == WF_OK ? write_text(path, text->str, err) : rc;
}

static bool is_known_key(const struct wf_ca_state *s, const EVP_PKEY *key)
{
    bool known = false;
    for (size_t i = 0; i < s->shown.n_cas && !known; i++) {
        g_autoptr(X509) ca = wf_pem_cert(s->shown.cas[i]->certificate);
        known = ca && EVP_PKEY_eq(X509_get0_pubkey(ca), key) == 1;
    }
    return known;
}

int wf_ca_files_export(const char *dir, const struct wf_ca_state *s, const struct wf_pki_pair *ca,
                       struct wf_err *err)
{
    g_autofree char *folder = g_build_filename(dir, "ca", NULL);
    g_autofree char *key_path = g_build_filename(folder, "ca.key", NULL);
    g_autofree char *cert_path = g_build_filename(folder, "ca.pem", NULL);
    g_autoptr(EVP_PKEY) key = wf_pem_load_key(key_path);
    bool changed = false;
    if (key ? !is_known_key(s, key) : access(key_path, F_OK) == 0)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "%s is not a key of the replicated CA: move it away", key_path);
    int rc = wf_file_mkdirs(folder, 0700, err);
    if (rc == WF_OK && (!key || EVP_PKEY_eq(key, ca->key) != 1))
        rc = wf_pem_store_key(key_path, ca->key, err);
    return rc == WF_OK ? wf_ca_files_bundle(cert_path, s, &changed, err) : rc;
}

// --- new certificates ---

// Writes NAME.key, NAME.pem and ca.pem. The certificate is backdated, but starts after the name's
// revocation, if there is one.
static int write_identity(const struct wf_ca_server *server, const char *dir,
                          const struct wf_ca_state *s, const struct wf_pki_pair *ca,
                          const char *name, const char *host, struct wf_err *err)
{
    struct wf_identity id = {.kind = host ? WF_ID_NODE : WF_ID_USER};
    wf_unix_ms revoked = wf_state_revoked_until(
        server->reader, host ? WF__ACTOR_KIND__NODE : WF__ACTOR_KIND__USER, name);
    const struct wf_pki_terms terms = {.start =
                                           MAX(server->now - WF_PKI_BACKDATE_MS, revoked + 1000),
                                       .end = server->now + WF_PKI_DAYS(WF_RENEWAL_DAYS),
                                       .host = host};
    g_autofree char *key_path = g_build_filename(dir, host ? "node.key" : "user.key", NULL);
    g_autofree char *cert_path = g_build_filename(dir, host ? "node.pem" : "user.pem", NULL);
    g_autofree char *ca_path = g_build_filename(dir, "ca.pem", NULL);
    WF_SCOPED_PAIR(leaf);
    WF_SCOPED_BUF(pem, WF_PEM_MAX);
    bool changed = false;
    if (terms.start > server->now + WF_CLOCK_SKEW_MS)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "the name %s is revoked until a future time: see docs/operate/revocation.md",
                       name);
    g_strlcpy(id.cluster, server->cluster, sizeof id.cluster);
    g_strlcpy(id.name, name, sizeof id.name);
    int rc = wf_file_mkdirs(dir, 0700, err);
    if (rc == WF_OK)
        rc = wf_pki_issue_with(ca, &id, &terms, &leaf, err);
    if (rc == WF_OK)
        rc = wf_pki_cert_pem(leaf.cert, &pem, err);
    wf_buf_puts(&pem, host ? s->chain : "");
    if (rc == WF_OK)
        rc = wf_pem_store_key(key_path, leaf.key, err);
    if (rc == WF_OK)
        rc = write_text(cert_path, wf_buf_text(&pem), err);
    return rc == WF_OK ? wf_ca_files_bundle(ca_path, s, &changed, err) : rc;
}

int wf_ca_files_create_admin(const struct wf_ca_server *server, const struct wf_ca_state *s,
                             const struct wf_pki_pair *ca, const char *user, struct wf_err *err)
{
    g_autofree char *dir = g_build_filename(server->dir, "admin", NULL);
    g_autofree char *draft = g_strconcat(dir, ".next", NULL);
    g_autofree char *path = g_build_filename(draft, "config.yaml", NULL);
    g_autofree char *config = g_strdup_printf(
        "# For watchfire(1). On another machine, copy this directory to ~/.config/watchfire.\n"
        "endpoints: [\"%s\"] # updated automatically\nca: ca.pem\ncert: user.pem\nkey: user.key\n",
        server->address);
    if (access(dir, F_OK) == 0)
        return WF_OK;
    int rc = write_identity(server, draft, s, ca, user, NULL, err);
    if (rc == WF_OK)
        rc = write_text(path, config, err);
    if (rc == WF_OK && rename(draft, dir) != 0)
        rc = wf_fail_errno(err, errno, "cannot create %s", dir);
    return rc == WF_OK ? wf_file_sync_parent(dir, err) : rc;
}

// The admin keeps the key, so that a running CLI never sees two files that do not match. Only a
// rotation replaces the key, because the reason for the rotation may be a stolen disk.
int wf_ca_files_renew_admin(const struct wf_ca_server *server, const struct wf_ca_state *s,
                            const struct wf_pki_pair *ca, wf_unix_ms due, struct wf_err *err)
{
    g_autofree char *cert_path = g_build_filename(server->dir, "admin", "user.pem", NULL);
    g_autofree char *key_path = g_build_filename(server->dir, "admin", "user.key", NULL);
    g_autoptr(X509) cert = wf_pem_load_cert(cert_path);
    g_autoptr(EVP_PKEY) key = NULL;
    struct wf_identity id;
    if (!cert || wf_certificate_identity(cert, &id, NULL) != WF_OK || id.kind != WF_ID_USER)
        return WF_OK;
    bool same_ca = wf_pki_has_issued(ca->cert, cert), early = wf_pki_is_early(cert, server->now);
    if (same_ca ? !early && id.ends >= due : !s->newest)
        return WF_OK;
    // A date in the future may hide a revocation by name.
    if (wf_state_user_is_revoked(server->reader, id.name, id.serial, early ? 0 : id.begins))
        return WF_OK;
    struct wf_pki_terms terms = wf_pki_renewal_terms(cert, server->now, WF_RENEWAL_DAYS);
    if (!same_ca && !(terms.key = key = EVP_EC_gen("P-256")))
        return wf_fail(err, WF_INTERNAL, "cannot create a key for %s", key_path);
    int rc = wf_pki_resign(ca, cert, &terms, err);
    if (rc == WF_OK && key)
        rc = wf_pem_store_key(key_path, key, err);
    if (rc == WF_OK)
        rc = wf_pem_store_cert(cert_path, cert, err);
    if (rc == WF_OK)
        wf_log(WF_LOG_INFO, "certificate renewed", "of", cert_path, NULL);
    return rc;
}

static int restore(const struct wf_ca_server *server, const struct wf_ca_state *s,
                   const struct wf_pager_key *key, const char *node, const char *admin,
                   struct wf_err *err)
{
    char host[WF_ADDRESS_MAX + 1];
    WF_SCOPED_PAIR(for_nodes);
    WF_SCOPED_PAIR(for_users);
    if (!s->newest)
        return wf_fail(err, WF_NOT_FOUND,
                       "the backup has no CA key, because the cluster did not replicate it: see "
                       "docs/operate/offline-ca.md");
    // A backup from the middle of a rotation may lack the old key.
    bool has_key = s->for_nodes->sealed_key.len > 0;
    int rc = wf_cluster_host(server->address, host, err);
    if (rc == WF_OK)
        rc = wf_authority_load(has_key ? s->for_nodes : s->newest, key, NULL, &for_nodes, err);
    if (rc == WF_OK)
        rc = wf_authority_load(has_key ? s->for_users : s->newest, key, NULL, &for_users, err);
    if (rc == WF_OK)
        rc = write_identity(server, server->dir, s, &for_nodes, node, host, err);
    if (rc == WF_OK && *admin)
        rc = wf_ca_files_create_admin(server, s, &for_users, admin, err);
    return rc == WF_OK ? wf_ca_files_retired(server->dir, s, err) : rc;
}

int wf_ca_files_restore(const struct wf_ca_server *server, const struct wf_pager_key *key,
                        const char *node, const char *admin, struct wf_err *err)
{
    struct wf_ca_state s;
    struct wf_arena arena;
    wf_arena_init_sure(&arena);
    int rc = wf_state_ca(server->reader, &arena, &s, err);
    if (rc == WF_OK)
        rc = restore(server, &s, key, node, admin ? admin : s.admin, err);
    wf_arena_free(&arena);
    return rc;
}
