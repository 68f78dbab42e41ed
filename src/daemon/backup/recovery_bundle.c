// SPDX-License-Identifier: Apache-2.0
// The plaintext is one line with the HMAC-SHA-256 of the rest, in hexadecimal, and then a GKeyFile.
#include "daemon/backup/recovery_bundle.h"

#include <inttypes.h>
#include <openssl/crypto.h>
#include <openssl/hmac.h>
#include <string.h>

#include "base/assert.h"
#include "base/file.h"
#include "daemon/backup/backup_keys.h"
#include "delivery/notify/key_files.h"

#define GROUP       "recovery"
#define NAME_PREFIX "recovery."
#define NAME_SUFFIX ".age"

enum { MAC_LINE = WF_HASH_HEX_SIZE, NAME_DIGITS = 16 };

static void authenticate(const char *recovery_key, const char *text, size_t len,
                         char out[WF_HASH_HEX_SIZE])
{
    uint8_t mac[WF_HASH_SIZE];
    bool done = HMAC(EVP_sha256(), recovery_key, (int)strlen(recovery_key), (const uint8_t *)text,
                     len, mac, NULL) != NULL;
    WF_ASSERT(done); // as with every hash (base/hash.h)
    wf_hex(mac, sizeof mac, out);
}

// --- writing ---

// Erases content.
static void put_content(GKeyFile *file, const char *key, struct wf_buf *content)
{
    g_autofree char *text = g_base64_encode(content->data, content->len);
    g_key_file_set_string(file, GROUP, key, text);
    OPENSSL_cleanse(content->data, content->len);
}

static int put_file(GKeyFile *file, const char *key, const char *path, struct wf_err *err)
{
    WF_SCOPED_BUF(content, WF_SEAL_CHUNK);
    int rc = wf_file_load(path, &content, err);
    if (rc == WF_OK)
        put_content(file, key, &content);
    return rc;
}

// import_encryption_keys() in daemon/serve/restore.c is the counterpart.
static int export_encryption_key(GKeyFile *file, const struct wf_config *config, struct wf_err *err)
{
    if (!config->pager.key_file)
        return wf_fail(err, WF_FAILED_PRECONDITION, "pager.key_file is not set");
    WF_SCOPED_BUF(keys, WF_KEYRING_TEXT_MAX);
    g_autofree struct wf_pager_key *keyring = g_new0(struct wf_pager_key, 1);
    int rc = wf_pager_key_load(keyring, config->pager.key_file, err);
    if (rc == WF_OK)
        rc = wf_pager_key_load_stored(keyring, config->pager.key_file, config->data_dir, err);
    if (rc == WF_OK)
        rc = wf_pager_key_export(keyring, &keys, err);
    if (rc == WF_OK)
        put_content(file, "encryption_key", &keys);
    OPENSSL_cleanse(keyring, sizeof *keyring);
    return rc;
}

static int describe(GKeyFile *file, const struct wf_config *config, const char *const *settings,
                    struct wf_err *err)
{
    if (!config->cluster.id)
        return wf_fail(err, WF_FAILED_PRECONDITION, "cluster.id is not set");
    g_key_file_set_string(file, GROUP, "cluster_name", config->cluster.name);
    g_key_file_set_string(file, GROUP, "cluster_id", config->cluster.id);
    if (settings)
        g_key_file_set_string_list(file, GROUP, "settings", settings,
                                   g_strv_length((char **)settings));
    int rc = put_file(file, "ca", config->tls.ca, err);
    return rc == WF_OK ? export_encryption_key(file, config, err) : rc;
}

static int encrypt(const char *public_key, const char *text, struct wf_buf *out, struct wf_err *err)
{
    struct wf_seal seal;
    size_t len = strlen(text), size = WF_SEAL_HEAD + len + WF_SEAL_TAG;
    uint8_t *room = len <= WF_SEAL_CHUNK ? wf_buf_reserve(out, size) : NULL;
    if (!room)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "it would exceed 64 KiB: check tls.ca");
    int rc = wf_seal_begin(&seal, public_key, room, err);
    if (rc == WF_OK)
        rc = wf_seal_put(&seal, (const uint8_t *)text, len, true, room + WF_SEAL_HEAD, err);
    if (rc == WF_OK)
        wf_buf_commit(out, size);
    wf_seal_end(&seal);
    return rc;
}

int wf_recovery_bundle_make(const struct wf_config *config, const char *const *settings,
                            char name[WF_BACKUP_NAME_MAX], struct wf_buf *out, struct wf_err *err)
{
    char mac[WF_HASH_HEX_SIZE];
    g_autoptr(GKeyFile) file = g_key_file_new();
    const struct wf_backup_keys keys = wf_backup_keys_now(config->backup);
    if (!keys.recovery_key || !wf_recovery_key_matches(keys.recovery_key, keys.public_key))
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "backup.recovery_key belongs to another backup.key: replace both with "
                       "`watchfire settings backup-key`");
    int rc = describe(file, config, settings, err);
    if (rc != WF_OK)
        return rc;
    g_autofree char *content = g_key_file_to_data(file, NULL, NULL);
    authenticate(keys.recovery_key, content, strlen(content), mac);
    snprintf(name, WF_BACKUP_NAME_MAX, NAME_PREFIX "%s.%.*s" NAME_SUFFIX, config->node.name,
             NAME_DIGITS, mac);
    g_autofree char *dated = g_strdup_printf("%stime=%" PRId64 "\n", content, wf_clock_unix_ms());
    authenticate(keys.recovery_key, dated, strlen(dated), mac);
    g_autofree char *text = g_strconcat(mac, "\n", dated, NULL);
    return encrypt(keys.public_key, text, out, err);
}

// --- reading ---

bool wf_recovery_bundle_is_name(const char *name)
{
    return g_str_has_prefix(name, NAME_PREFIX) && g_str_has_suffix(name, NAME_SUFFIX) &&
           strlen(name) < WF_BACKUP_NAME_MAX &&
           !name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-_.")];
}

static GBytes *get_file(GKeyFile *file, const char *key)
{
    gsize len = 0;
    g_autofree char *text = g_key_file_get_string(file, GROUP, key, NULL);
    guchar *data = text ? g_base64_decode(text, &len) : NULL;
    return data ? g_bytes_new_take(data, len) : NULL;
}

static int parse(const char *text, size_t len, struct wf_recovery_bundle *out, struct wf_err *err)
{
    g_autoptr(GKeyFile) file = g_key_file_new();
    *out = (struct wf_recovery_bundle){0};
    if (g_key_file_load_from_data(file, text, len, G_KEY_FILE_NONE, NULL)) {
        out->cluster_name = g_key_file_get_string(file, GROUP, "cluster_name", NULL);
        out->cluster_id = g_key_file_get_string(file, GROUP, "cluster_id", NULL);
        out->settings = g_key_file_get_string_list(file, GROUP, "settings", NULL, NULL);
        out->time = g_key_file_get_int64(file, GROUP, "time", NULL);
        out->ca = get_file(file, "ca");
        out->encryption_key = get_file(file, "encryption_key");
    }
    if (out->cluster_name && out->cluster_id && out->ca && out->encryption_key)
        return WF_OK;
    wf_recovery_bundle_free(out);
    return wf_fail(err, WF_DATA_LOSS, "this version cannot read it");
}

// Only authentic bytes reach the parser.
static int check_and_parse(const char *text, size_t len, const char *secret_key,
                           struct wf_recovery_bundle *out, struct wf_err *err)
{
    char public_key[WF_BECH32_MAX], recovery_key[WF_RECOVERY_KEY_SIZE], mac[WF_HASH_HEX_SIZE];
    int rc = wf_recovery_key_derive(secret_key, public_key, recovery_key, err);
    if (rc != WF_OK)
        return rc;
    authenticate(recovery_key, text + MAC_LINE, len - MAC_LINE, mac);
    OPENSSL_cleanse(recovery_key, sizeof recovery_key);
    if (CRYPTO_memcmp(mac, text, MAC_LINE - 1) != 0)
        return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_BACKUP_UNSIGNED,
                              "its writer did not have this cluster's backup.recovery_key");
    return parse(text + MAC_LINE, len - MAC_LINE, out, err);
}

int wf_recovery_bundle_open(struct wf_bytes file, const char *secret_key,
                            struct wf_recovery_bundle *out, struct wf_err *err)
{
    struct wf_seal seal;
    if (file.len <= WF_SEAL_HEAD + MAC_LINE + WF_SEAL_TAG || file.len > WF_RECOVERY_BUNDLE_MAX)
        return wf_fail(err, WF_DATA_LOSS, "it is not a recovery bundle");
    size_t len = file.len - WF_SEAL_HEAD - WF_SEAL_TAG;
    g_autofree uint8_t *text = g_malloc(len);
    int rc = wf_seal_open(&seal, secret_key, file.data, err);
    if (rc == WF_OK)
        rc = wf_seal_get(&seal, file.data + WF_SEAL_HEAD, len + WF_SEAL_TAG, true, text, err);
    if (rc == WF_OK)
        rc = check_and_parse((const char *)text, len, secret_key, out, err);
    wf_seal_end(&seal);
    OPENSSL_cleanse(text, len);
    return rc;
}

void wf_recovery_bundle_free(struct wf_recovery_bundle *b)
{
    g_free(b->cluster_name);
    g_free(b->cluster_id);
    g_bytes_unref(b->ca);
    g_bytes_unref(b->encryption_key);
    g_strfreev(b->settings);
    *b = (struct wf_recovery_bundle){0};
}
