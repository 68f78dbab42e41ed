// SPDX-License-Identifier: Apache-2.0
#include "daemon/serve/restore.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <openssl/crypto.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "api/services/settings.h"
#include "base/file.h"
#include "base/file_write.h"
#include "daemon/admin/ca_files.h"
#include "daemon/admin/restore.h"
#include "daemon/admin/restored_suppressions.h"
#include "daemon/backup/recovery_bundle.h"
#include "daemon/runtime/privileges.h"
#include "daemon/runtime/secret.h"
#include "daemon/serve/create.h"
#include "daemon/serve/inventory.h"
#include "daemon/serve/setup.h"
#include "delivery/notify/key_files.h"
#include "state/members/key_rotation.h"

#define KEY_PREFIX "AGE-SECRET-KEY-1"
// Proves that the directory's files are ours, so that an interrupted restore can be repeated.
#define MARKER ".watchfire-restoring"

enum { KEY_SIZE = 256, KEY_FILE_MAX = 65536 };

struct restore {
    const struct wf_serve_restore_options *o;
    const char *dir;
    char key[KEY_SIZE];
    struct wf_backup_source source;
    GArray *bundles;      // of struct wf_recovery_bundle, the newest first
    struct wf_err unread; // a bundle could not be read
    struct wf_serve_node node;
    struct wf_config *config;
    // What the backup contains.
    char admin[WF_USER_NAME_MAX + 1];
    GString *summary, *old_members;
    GPtrArray *lost_secrets; // names of providers
    char *suppressions;      // the warning about silences and maintenance
    bool has_gap;
};

// --- flags and the key ---

int wf_serve_restore_parse(struct wf_serve_restore_options *o, char **argv, struct wf_err *err)
{
    const GOptionArg text = G_OPTION_ARG_FILENAME; // bytes, whatever the locale
    *o = (struct wf_serve_restore_options){0};
    // clang-format off
    const GOptionEntry flags[] = {
        {"from", 0, 0, text, &o->from, "s3://BUCKET/PREFIX, a backup folder, or one file in either", "BACKUP"},
        {"check", 0, 0, G_OPTION_ARG_NONE, &o->check, "Only test the restore, in a temporary directory", NULL},
        {"key-file", 0, 0, text, &o->key_file, "File with the backup key (WATCHFIRED_BACKUP_KEY, or stdin)", "FILE"},
        {"s3-endpoint", 0, 0, text, &o->s3_endpoint, "S3 server (AWS_ENDPOINT_URL, or AWS)", "URL"},
        {"s3-region", 0, 0, text, &o->s3_region, "Region of the bucket (AWS_REGION, or us-east-1)", "NAME"},
        {"expired", 0, 0, G_OPTION_ARG_NONE, &o->expired, "Accept backups signed by expired certificates", NULL},
        {0}};
    // clang-format on
    g_autoptr(GOptionContext) parser = g_option_context_new("--from BACKUP");
    g_autoptr(GError) error = NULL;
    g_auto(GStrv) args = g_strdupv(argv);
    g_set_print_handler(wf_serve_print_utf8);
    g_set_prgname("watchfired restore");
    g_option_context_set_summary(
        parser,
        "Restores a cluster as one server into an empty directory, for `watchfired serve`.");
    g_option_context_set_description(
        parser,
        "--dir, --name, --region, --advertise, --listen, --admin and --set are as for serve.\n"
        "S3 credentials come from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.\n"
        "Servers that still have their keys can instead use --config FILE, with --from and\n"
        "--without, --bootstrap or --inspect: see `watchfired --help`.");
    g_option_context_set_ignore_unknown_options(parser, TRUE);
    g_option_context_add_main_entries(parser, flags, NULL);
    if (!g_option_context_parse_strv(parser, &args, &error))
        return wf_fail(err, WF_INVALID_ARGUMENT, "%s", error->message);
    if (!o->from || !*o->from)
        return wf_fail(err, WF_INVALID_ARGUMENT, "restore needs --from BACKUP, or --config FILE");
    return wf_serve_options_parse(&o->serve, args, err);
}

void wf_serve_restore_options_free(struct wf_serve_restore_options *o)
{
    wf_serve_options_free(&o->serve);
    g_free(o->from);
    g_free(o->key_file);
    g_free(o->s3_endpoint);
    g_free(o->s3_region);
}

// A key file may have other text around the key, like the files of age-keygen.
static int read_key(const char *path, char key[KEY_SIZE], struct wf_err *err)
{
    WF_SCOPED_BUF(file, KEY_FILE_MAX);
    const char *text = getenv("WATCHFIRED_BACKUP_KEY");
    if (!path && !(text && *text))
        return wf_secret_ask("Paste the backup key, which begins with " KEY_PREFIX ": ", key,
                             KEY_SIZE, err);
    if (path && wf_file_load(path, &file, err) != WF_OK)
        return wf_wrap(err, (int)err->code, "--key-file");
    text = path ? wf_buf_text(&file) : text;
    const char *start = strcasestr(text, KEY_PREFIX);
    start = start ? start : text;
    snprintf(key, KEY_SIZE, "%.*s", (int)strcspn(start, " \t\r\n"), start);
    if (file.data)
        OPENSSL_cleanse(file.data, file.len);
    return WF_OK;
}

int wf_serve_print_recovery_key(struct wf_err *err)
{
    char key[KEY_SIZE], public_key[WF_BECH32_MAX], recovery_key[WF_RECOVERY_KEY_SIZE];
    int rc = read_key(NULL, key, err);
    if (rc == WF_OK)
        rc = wf_recovery_key_derive(key, public_key, recovery_key, err);
    OPENSSL_cleanse(key, sizeof key);
    if (rc == WF_OK)
        printf("# `watchfire settings backup-key --import` sets these values on all servers.\n"
               "# After its first use, servers ignore the values in watchfired.yaml.\n"
               "# The backup key then also opens the encryption key, and so all provider secrets.\n"
               "backup:\n  key: '%s'\n  recovery_key: '%s'\n",
               public_key, recovery_key);
    return rc;
}

// --- recovery bundles ---

// Returns the value of the last --set for the key, or NULL.
static const char *override_of(const struct wf_serve_options *o, const char *key_and_equals)
{
    const char *value = NULL;
    for (char **setting = o->overrides; *setting; setting++)
        if (g_str_has_prefix(*setting, key_and_equals))
            value = *setting + strlen(key_and_equals);
    return value && *value ? value : NULL;
}

static int open_source(struct restore *r, struct wf_err *err)
{
    const struct wf_serve_restore_options *o = r->o;
    const struct wf_settings settings = {
        .s3_endpoint =
            o->s3_endpoint ? o->s3_endpoint : override_of(&o->serve, "backup.s3_endpoint="),
        .s3_region = o->s3_region ? o->s3_region : override_of(&o->serve, "backup.s3_region="),
        .s3_access_key_id = override_of(&o->serve, "backup.s3_access_key_id="),
        .s3_secret_access_key = override_of(&o->serve, "backup.s3_secret_access_key=")};
    if (g_file_test(o->from, G_FILE_TEST_IS_REGULAR) && !wf_backup_source_names_file(o->from))
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_NO_BACKUP,
                              "%s is neither a backup folder nor a file from one. A manual "
                              "backup needs --config, because it has no keys "
                              "(docs/runbooks/restore-without-bundle.md)",
                              o->from);
    return wf_backup_source_open(&r->source, o->from, &settings, err);
}

static int read_bundle(struct restore *r, const char *name, struct wf_err *err)
{
    char path[PATH_MAX];
    struct stat st;
    struct wf_recovery_bundle bundle;
    WF_SCOPED_BUF(file, WF_RECOVERY_BUNDLE_MAX);
    g_autofree char *data_dir = g_build_filename(r->dir, "data", NULL);
    int rc = wf_file_mkdirs(data_dir, 0700, err);
    if (rc == WF_OK)
        rc = wf_backup_source_fetch(&r->source, name, data_dir, path, sizeof path, err);
    if (rc == WF_OK && stat(path, &st) == 0 && !S_ISREG(st.st_mode))
        rc = wf_fail(err, WF_DATA_LOSS, "it is not a file");
    if (rc == WF_OK)
        rc = wf_file_load(path, &file, err);
    if (rc == WF_OK)
        rc = wf_recovery_bundle_open((struct wf_bytes){file.data, file.len}, r->key, &bundle, err);
    if (rc == WF_OK)
        g_array_append_val(r->bundles, bundle);
    return rc;
}

static const struct wf_recovery_bundle *bundle_at(const struct restore *r, unsigned i)
{
    return &g_array_index(r->bundles, struct wf_recovery_bundle, i);
}

static int newest_first(const void *a, const void *b)
{
    const struct wf_recovery_bundle *x = a, *y = b;
    return (x->time < y->time) - (x->time > y->time);
}

static int fail_unread(const struct restore *r, struct wf_err *err)
{
    *err = r->unread;
    return wf_wrap(err, (int)err->code,
                   "a recovery bundle that may be needed cannot be read. Try "
                   "again, or move it away to restore without it");
}

static int read_bundles(struct restore *r, struct wf_err *err)
{
    bool other_key = false;
    for (unsigned i = 0; i < r->source.names->len; i++) {
        const char *name = r->source.names->pdata[i];
        if (!wf_recovery_bundle_is_name(name) || read_bundle(r, name, err) == WF_OK)
            continue;
        if (wf_reason_is(err->reason, WF_WHY_DISK_FAILED)) // it may have the newest key
            r->unread = *err;
        if (wf_reason_is(err->reason, WF_WHY_WRONG_KEY))
            other_key = true;
        else
            printf("Skipped: %s: %s\n", name, err->msg);
    }
    g_array_sort(r->bundles, newest_first);
    if (r->bundles->len > 0)
        return WF_OK;
    if (r->unread.code != WF_OK)
        return fail_unread(r, err);
    if (other_key)
        return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_WRONG_KEY,
                              "this key does not decrypt the recovery bundles in %s: try your "
                              "other backup keys",
                              r->source.location);
    return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_NO_BACKUP,
                          "%s has no recovery bundle. Check the location. Servers store a bundle "
                          "only if backup.recovery_key is set; without one, restore with --config "
                          "(docs/runbooks/restore.md)",
                          r->source.location);
}

// --- the server's files ---

static int write_file(const struct restore *r, const char *name, const void *data, size_t len,
                      mode_t mode, struct wf_err *err)
{
    g_autofree char *path = g_build_filename(r->dir, name, NULL);
    return wf_file_write(path, data, len, mode, true, err);
}

// Until the server gets its certificates, ca.pem has every CA that may have vouched for a backup.
static int write_old_cas(const struct restore *r, struct wf_err *err)
{
    g_autoptr(GString) all = g_string_new(NULL);
    for (unsigned i = 0; i < r->bundles->len; i++) {
        gsize len;
        const char *pem = g_bytes_get_data(bundle_at(r, i)->ca, &len);
        if (len > 0 && !memmem(all->str, all->len, pem, len))
            g_string_append_c(g_string_append_len(all, pem, (gssize)len), '\n');
    }
    return write_file(r, "ca.pem", all->str, all->len, 0644, err);
}

static int write_config(struct restore *r, const char *const *settings, size_t n,
                        struct wf_err *err)
{
    const struct wf_recovery_bundle *newest = bundle_at(r, 0);
    struct wf_serve_node *node = &r->node;
    g_strlcpy(node->cluster.name, newest->cluster_name, sizeof node->cluster.name);
    g_strlcpy(node->cluster.id, newest->cluster_id, sizeof node->cluster.id);
    wf_serve_describe_self(&r->o->serve, &node->self);
    node->cluster.members[0] = node->self;
    node->cluster.n_members = 1;
    node->admin = "admin"; // only a new cluster reads bootstrap.admins
    node->n_settings = (unsigned)MIN(n, G_N_ELEMENTS(node->settings));
    for (unsigned i = 0; i < node->n_settings; i++)
        g_strlcpy(node->settings[i], settings[i], sizeof *node->settings);
    return wf_serve_config_write(&r->o->serve, node, err);
}

// Writes the file again with those of the lost server's own settings for which the cluster has no
// value. The others would override the cluster's settings.
static int inherit_settings(struct restore *r, struct wf_state_reader *reader, struct wf_err *err)
{
    g_autofree char *path = g_build_filename(r->dir, WF_SERVE_CONFIG, NULL);
    char **all = bundle_at(r, 0)->settings;
    size_t n = all ? g_strv_length(all) : 0;
    struct wf_arena arena;
    wf_arena_init_sure(&arena);
    const char **kept = wf_settings_to_inherit(reader, &arena, (const char **)all, &n);
    (void)unlink(path);
    int rc = write_config(r, kept, n, err);
    wf_arena_free(&arena);
    return rc;
}

// Installs the keys of all bundles, and loads them. The state may be older than a key rotation, and a
// node that missed one may have written last.
static int import_encryption_keys(struct restore *r, struct wf_state_reader *reader,
                                  struct wf_pager_key *keyring, struct wf_err *err)
{
    g_autofree char *path = g_build_filename(r->dir, "pager.key", NULL);
    unsigned secrets = 0;
    int rc = WF_OK;
    for (unsigned i = 0; rc == WF_OK && i < r->bundles->len; i++) {
        gsize len;
        const uint8_t *text = g_bytes_get_data(bundle_at(r, i)->encryption_key, &len);
        rc = wf_pager_key_import((struct wf_bytes){text, len}, path, r->config->data_dir, err);
    }
    if (rc == WF_OK)
        rc = wf_pager_key_load(keyring, path, err);
    if (rc == WF_OK)
        rc = wf_pager_key_load_stored(keyring, path, r->config->data_dir, err);
    if (rc == WF_OK)
        rc = wf_inventory_try_key(reader, keyring, &secrets, r->lost_secrets, err);
    g_string_append_printf(r->summary, "  %-13s %u of %u provider secrets decrypted\n", "Secrets",
                           secrets - r->lost_secrets->len, secrets);
    if (rc != WF_OK || r->unread.code == WF_OK)
        return rc;
    struct wf_key_rotation keys;
    rc = wf_state_key_rotation(reader, "", 0, &keys, err);
    bool lacks_key = rc == WF_OK && *keys.current && wf_pager_key_find(keyring, keys.current) < 0;
    return lacks_key || r->lost_secrets->len > 0 ? fail_unread(r, err) : rc;
}

// Replaces ca.pem, and writes the node's and the admin's certificates. If the cluster did not
// replicate the CA's key, this creates a new CA, as `watchfire init --like` does.
static int issue_certificates(struct restore *r, struct wf_state_reader *reader,
                              const struct wf_pager_key *keyring, struct wf_err *err)
{
    g_autofree char *old_cas = g_build_filename(r->dir, "ca.pem", NULL);
    const struct wf_ca_server server = {r->dir, r->node.cluster.name, r->node.self.address, reader,
                                        wf_clock_unix_ms()};
    (void)unlink(old_cas);
    int rc = wf_ca_files_restore(&server, keyring, r->node.self.name, r->admin, err);
    g_string_append_printf(r->summary, "  %-13s %s\n", "CA",
                           rc == WF_NOT_FOUND ? "new; earlier certificates are not valid"
                                              : "restored");
    if (rc != WF_NOT_FOUND)
        return rc;
    rc = write_old_cas(r, err); // they become ca/retired.pem
    return rc == WF_OK ? wf_serve_recreate(&r->o->serve, &r->node, r->admin, err) : rc;
}

static void note_old_member(void *ctx, const Wf__Member *m)
{
    const struct restore *r = ctx;
    if (strcmp(m->name, r->node.self.name) != 0 || strcmp(m->address, r->node.self.address) != 0)
        g_string_append_printf(r->old_members, "       %s at %s\n", m->name, m->address);
}

static int on_replayed(void *ctx, const struct wf_restored *restored, struct wf_err *err)
{
    struct restore *r = ctx;
    struct wf_state_reader *reader;
    char when[WF_RFC3339_SIZE];
    r->has_gap = restored->has_gap;
    r->suppressions = wf_restored_suppressions_warning(restored->state);
    g_string_append_printf(r->summary, "\n  %-13s %s\n  %-13s %s\n  %-13s %" PRIu64 "\n", "Cluster",
                           r->node.cluster.name, "Restored to", wf_rfc3339(restored->until, when),
                           "Events", wf_state_last_seq(restored->state));
    int rc = wf_state_reader_open(&reader, restored->state, err);
    if (rc != WF_OK)
        return rc;
    rc = wf_inventory_describe(reader, r->summary, err);
    if (rc == WF_OK)
        rc = wf_inventory_admin(reader, r->o->serve.admin, r->admin, err);
    g_autofree struct wf_pager_key *keyring = g_new0(struct wf_pager_key, 1);
    if (rc == WF_OK)
        rc = import_encryption_keys(r, reader, keyring, err);
    if (rc == WF_OK)
        rc = issue_certificates(r, reader, keyring, err);
    if (rc == WF_OK)
        rc = inherit_settings(r, reader, err);
    OPENSSL_cleanse(keyring, sizeof *keyring);
    wf_state_reader_close(reader);
    return rc == WF_OK ? wf_state_each_member(restored->state, note_old_member, r, err) : rc;
}

static int fill_directory(struct restore *r, struct wf_err *err)
{
    const struct wf_restore_options options = {.from = r->o->from,
                                               .source = &r->source,
                                               .configured = true,
                                               .expired = r->o->expired,
                                               .key = r->key,
                                               .trial = r->o->check,
                                               .bundles = r->bundles,
                                               .replayed = on_replayed,
                                               .ctx = r};
    int rc = open_source(r, err);
    if (rc == WF_OK)
        rc = read_bundles(r, err);
    if (rc == WF_OK)
        rc = write_config(r, NULL, 0, err);
    if (rc == WF_OK)
        rc = wf_serve_config_load(&r->o->serve, &r->config, err);
    if (rc == WF_OK && !r->o->check) // the address becomes part of the cluster
        rc = wf_serve_check_ports(r->config->listen, NULL, NULL, err);
    if (rc == WF_OK)
        rc = write_old_cas(r, err);
    if (rc == WF_OK)
        rc = wf_restore(r->config, &options, err);
    bool lacks_ca = rc != WF_OK && wf_reason_is(err->reason, WF_WHY_BACKUP_UNSIGNED);
    return lacks_ca && r->unread.code != WF_OK ? fail_unread(r, err) : rc;
}

// --- the directory ---

static void discard_unfinished(const char *dir)
{
    static const char *const names[] = {
        "data",     "ca",       "admin",   "cluster.yaml",  "pager.key", "ca.pem",
        "node.pem", "node.key", "keyring", WF_SERVE_CONFIG, MARKER};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        g_autofree char *path = g_build_filename(dir, names[i], NULL);
        (void)wf_file_remove_tree(path);
    }
}

static int claim_directory(const struct restore *r, int fd, struct wf_err *err)
{
    if (flock(fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_IN_USE,
                              "another watchfired is setting up %s: stop it, or use another --dir",
                              r->dir);
    if (faccessat(fd, MARKER, F_OK, 0) == 0 && faccessat(fd, "data/log.db", F_OK, 0) != 0 &&
        errno == ENOENT)
        discard_unfinished(r->dir);
    if (!wf_serve_is_empty(r->dir))
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_NOT_EMPTY,
                              "%s is not empty. Nothing was changed. Move its files away, or "
                              "choose an empty directory with --dir",
                              r->dir);
    return write_file(r, MARKER, "", 0, 0600, err);
}

static int restore_into_directory(struct restore *r, struct wf_err *err)
{
    int rc = wf_privileges_become_owner(r->dir, err);
    if (rc == WF_OK)
        rc = wf_file_mkdirs(r->dir, 0700, err);
    if (rc != WF_OK)
        return rc;
    int fd = open(r->dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0)
        return wf_fail_errno(err, errno, "cannot open directory %s", r->dir);
    rc = claim_directory(r, fd, err);
    if (rc == WF_OK) {
        rc = fill_directory(r, err);
        if (rc == WF_OK)
            (void)unlinkat(fd, MARKER, 0);
        else
            discard_unfinished(r->dir);
    }
    close(fd);
    return rc;
}

// --- results ---

static char *join_names(const GPtrArray *names)
{
    GString *text = g_string_new(NULL);
    for (unsigned i = 0; i < names->len; i++)
        g_string_append_printf(text, "%s%s", i ? ", " : "", (const char *)names->pdata[i]);
    return g_string_free(text, FALSE);
}

static int report_check(const struct restore *r, struct wf_err *err)
{
    g_autofree char *lost = join_names(r->lost_secrets);
    puts(r->summary->str);
    if (*lost)
        return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_WRONG_KEY,
                              "check failed: no recovery bundle decrypts the secret of %.600s. Run "
                              "`watchfire provider secret NAME` on the cluster",
                              lost);
    if (r->has_gap)
        return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_NO_BACKUP,
                              "check failed: a log file is missing or damaged, so a restore would "
                              "lose later changes. Restart a server to store a full backup");
    printf("Check passed: %s and this key restore the cluster.\n", r->o->from);
    return WF_OK;
}

static void report_restore(const struct restore *r)
{
    g_autofree char *lost = join_names(r->lost_secrets);
    g_autofree char *dir = g_shell_quote(r->dir);
    printf("%s\nRestored into %s as node %s at %s. admin/ is for user %s.\n\n", r->summary->str,
           r->dir, r->node.self.name, r->node.self.address, r->admin);
    (void)fputs(r->suppressions, stdout);
    if (*lost)
        printf("Warning: these providers cannot page until you run `watchfire provider secret "
               "NAME`: %s\n\n",
               lost);
    printf("Next:\n"
           "  1. Start the server, which pages people at once: watchfired serve --dir %s\n"
           "     With the package, run instead: sudo systemctl enable --now watchfired\n"
           "  2. Point DNS, load balancers and monitoring systems at it.\n"
           "  3. Run `watchfire doctor`, and add servers with `watchfire cluster invite`.\n"
           "  4. Repeat the revocations and redactions that were made after the backup.\n",
           dir);
    if (r->old_members->len > 0)
        printf("  5. Keep the old servers off; they would run as a second cluster:\n%s"
               "     Their files still hold keys: `watchfire doctor` says which to replace.\n",
               r->old_members->str);
}

static int check_in_temporary_directory(struct restore *r, struct wf_serve_options *serve,
                                        struct wf_err *err)
{
    g_free(serve->dir);
    r->dir = serve->dir = g_build_filename(g_get_tmp_dir(), "watchfire-check-XXXXXX", NULL);
    if (!mkdtemp(serve->dir))
        return wf_fail_errno(err, errno, "cannot create a directory in %s (TMPDIR)",
                             g_get_tmp_dir());
    int rc = fill_directory(r, err);
    (void)wf_file_remove_tree(r->dir);
    return rc == WF_OK ? report_check(r, err) : rc;
}

int wf_serve_restore(struct wf_serve_restore_options *o, struct wf_err *err)
{
    char recovery_key[WF_RECOVERY_KEY_SIZE];
    g_autofree struct restore *r = g_new0(struct restore, 1);
    g_autoptr(GArray) bundles = g_array_new(FALSE, FALSE, sizeof(struct wf_recovery_bundle));
    g_autoptr(GPtrArray) lost_secrets = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GString) summary = g_string_new(NULL);
    g_autoptr(GString) old_members = g_string_new(NULL);
    r->o = o;
    r->dir = o->serve.dir;
    r->bundles = bundles;
    r->lost_secrets = lost_secrets;
    r->summary = summary;
    r->old_members = old_members;
    umask(077);
    int rc = read_key(o->key_file, r->key, err);
    if (rc == WF_OK)
        rc = wf_recovery_key_derive(r->key, r->node.cluster.backup_key, recovery_key, err);
    if (rc == WF_OK)
        rc = o->check ? check_in_temporary_directory(r, &o->serve, err)
                      : restore_into_directory(r, err);
    if (rc == WF_OK && !o->check)
        report_restore(r);
    for (unsigned i = 0; i < bundles->len; i++)
        wf_recovery_bundle_free(&g_array_index(bundles, struct wf_recovery_bundle, i));
    wf_backup_source_close(&r->source);
    wf_config_free(r->config);
    g_free(r->suppressions);
    OPENSSL_cleanse(r->key, sizeof r->key);
    return rc;
}
