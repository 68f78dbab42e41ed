// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/key_files.h"

#include <glib.h>
#include <openssl/crypto.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/file_write.h"
#include "base/volume.h"

#define KEYRING "keyring"

static void erase(struct wf_buf *text)
{
    if (text->data)
        OPENSSL_cleanse(text->data, text->len);
}

static bool add_line(struct wf_pager_key *k, const uint8_t *line, size_t len)
{
    char hex[WF_HASH_HEX_SIZE] = "";
    uint8_t random[WF_HASH_SIZE];
    if (len != sizeof hex - 1)
        return false;
    memcpy(hex, line, len);
    bool ok = wf_unhex(hex, random, sizeof random) == WF_OK;
    if (ok && k->n == 0)
        wf_pager_key_init(k, random);
    ok = ok && wf_pager_key_add(k, random);
    OPENSSL_cleanse(hex, sizeof hex);
    OPENSSL_cleanse(random, sizeof random);
    return ok;
}

int wf_pager_key_parse(struct wf_pager_key *k, struct wf_bytes text, struct wf_err *err)
{
    size_t lines = 0;
    bool ok = true;
    for (size_t at = 0, end; ok && at < text.len; at = end + 1) {
        for (end = at; end < text.len && text.data[end] > ' ';)
            end++;
        lines += end > at;
        ok = end == at || add_line(k, text.data + at, end - at);
    }
    if (ok && lines > 0)
        return WF_OK;
    return wf_fail(err, WF_INVALID_ARGUMENT,
                   "expected one to %d lines of 64 hexadecimal digits each", WF_KEYRING_MAX);
}

void wf_key_print(const struct wf_key *key, struct wf_buf *out)
{
    char hex[WF_HASH_HEX_SIZE];
    wf_buf_printf(out, "%s\n", wf_hex(key->secret, sizeof key->secret, hex));
    OPENSSL_cleanse(hex, sizeof hex);
}

int wf_pager_key_export(const struct wf_pager_key *k, struct wf_buf *out, struct wf_err *err)
{
    unsigned first = k->first, n = k->n;
    wf_key_print(&k->keys[first], out);
    for (unsigned i = 0; i < n; i++)
        if (i != first)
            wf_key_print(&k->keys[i], out);
    return out->failed ? wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory") : WF_OK;
}

// --- files ---------------------------------------------------------------------------------------

static int add_file(struct wf_pager_key *k, const char *path, struct wf_err *err)
{
    struct stat st;
    if (stat(path, &st) == 0 && (st.st_mode & S_IROTH) && !wf_is_mounted_secret(path))
        return wf_fail(err, WF_FAILED_PRECONDITION, "everybody can read %s: chmod o-r it", path);
    WF_SCOPED_BUF(text, WF_KEYRING_TEXT_MAX);
    int rc = wf_file_load(path, &text, err);
    if (rc == WF_OK && wf_pager_key_parse(k, (struct wf_bytes){text.data, text.len}, NULL) != WF_OK)
        rc = wf_fail(err, WF_INVALID_ARGUMENT,
                     "%s is not an encryption key of 64 hexadecimal digits: copy another node's",
                     path);
    erase(&text);
    return rc;
}

int wf_pager_key_load(struct wf_pager_key *k, const char *path, struct wf_err *err)
{
    memset(k, 0, sizeof *k);
    return add_file(k, path, err);
}

static char *keyring_beside(const char *key_file)
{
    g_autofree char *dir = g_path_get_dirname(key_file);
    return g_build_filename(dir, KEYRING, NULL);
}

int wf_pager_key_load_stored(struct wf_pager_key *k, const char *key_file, const char *data_dir,
                             struct wf_err *err)
{
    char *paths[] = {g_build_filename(data_dir, KEYRING, NULL), keyring_beside(key_file)};
    int rc = WF_OK;
    for (size_t i = 0; i < G_N_ELEMENTS(paths); i++) {
        int result = access(paths[i], F_OK) == 0 ? add_file(k, paths[i], err) : WF_OK;
        rc = result != WF_OK ? result : rc;
        g_free(paths[i]);
    }
    return rc;
}

static int write_file(const struct wf_pager_key *k, const char *path, struct wf_err *err)
{
    WF_SCOPED_BUF(text, WF_KEYRING_TEXT_MAX);
    int rc = wf_pager_key_export(k, &text, err);
    if (rc == WF_OK)
        rc = wf_file_write(path, text.data, text.len, 0600, true, err);
    erase(&text);
    return rc;
}

int wf_pager_key_store(const struct wf_pager_key *k, const char *key_file, const char *data_dir,
                       struct wf_err *err)
{
    g_autofree char *beside = keyring_beside(key_file);
    g_autofree char *in_data = data_dir ? g_build_filename(data_dir, KEYRING, NULL) : NULL;
    struct wf_err ignored; // the directory is read-only under systemd and Kubernetes
    if (strcmp(beside, key_file) != 0)
        (void)write_file(k, beside, &ignored);
    return in_data ? write_file(k, in_data, err) : WF_OK;
}

int wf_pager_key_import(struct wf_bytes text, const char *key_file, const char *data_dir,
                        struct wf_err *err)
{
    struct wf_pager_key *k = g_new0(struct wf_pager_key, 1);
    int rc = wf_pager_key_parse(k, text, err);
    if (rc != WF_OK)
        wf_wrap(err, rc, "the keyring is damaged");
    if (rc == WF_OK)
        rc = wf_pager_key_load_stored(k, key_file, data_dir, err);
    if (rc == WF_OK && access(key_file, F_OK) != 0)
        rc = write_file(k, key_file, err);
    if (rc == WF_OK)
        rc = wf_pager_key_store(k, key_file, data_dir, err);
    OPENSSL_cleanse(k, sizeof *k);
    g_free(k);
    return rc;
}
