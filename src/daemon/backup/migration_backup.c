// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/migration_backup.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/assert.h"
#include "base/disk.h"
#include "base/file_write.h"
#include "base/telemetry/log.h"
#include "base/version.h"
#include "daemon/backup/backup_io.h"
#include "daemon/backup/backup_program.h"
#include "daemon/backup/backup_keys.h"
#include "daemon/backup/backup_write.h"
#include "cluster/replication/io/env.h"

#define EXPECTED "migration.expected"
#define LIST     "migration.list"
#define WAITING  "%s/migration.%s"

// Returns the schema version from which a migration is expected, or 0.
static int expected_schema(const char *data_dir)
{
    g_autofree char *path = g_build_filename(data_dir, EXPECTED, NULL);
    g_autofree char *text = NULL;
    return g_file_get_contents(path, &text, NULL, NULL) ? (int)g_ascii_strtoll(text, NULL, 10) : 0;
}

static int record_schema(const char *data_dir, int schema, struct wf_err *err)
{
    g_autofree char *path = g_build_filename(data_dir, EXPECTED, NULL);
    int expected = schema < WF_SCHEMA_VERSION ? schema : 0;
    char text[16];
    if (expected == expected_schema(data_dir))
        return WF_OK;
    if (expected == 0)
        return unlink(path) == 0 ? WF_OK : wf_fail_errno(err, errno, "cannot remove %s", path);
    int len = snprintf(text, sizeof text, "%d\n", expected);
    return wf_file_write(path, text, (size_t)len, 0600, true, err);
}

static bool has_expired(const struct wf_backup_name *name, wf_unix_ms now)
{
    return now - name->time > WF_MIGRATION_BACKUP_KEEP_MS;
}

int wf_migration_backup_list(const char *data_dir, wf_unix_ms now, struct wf_backup_shelf *out,
                             struct wf_err *err)
{
    g_autofree char *path = g_build_filename(data_dir, LIST, NULL);
    int rc = wf_backup_shelf_load(out, path, err);
    size_t n = 0;
    for (size_t i = 0; i < out->n; i++)
        if (!has_expired(&out->files[i], now))
            out->files[n++] = out->files[i];
    out->n = n;
    return rc;
}

static int spare(const char *data_dir, const struct wf_backup_name *name, struct wf_err *err)
{
    g_autofree char *path = g_build_filename(data_dir, LIST, NULL);
    struct wf_backup_shelf list = {.n = 0};
    int rc = wf_backup_shelf_load(&list, path, err);
    wf_backup_shelf_remove(&list, name);
    if (rc == WF_OK && wf_backup_shelf_add(&list, name) != WF_OK)
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for the list of backups");
    if (rc == WF_OK)
        rc = wf_backup_shelf_save(&list, path, err);
    wf_backup_shelf_free(&list);
    return rc;
}

void wf_migration_backup_report_loss(struct wf_backup_ages *ages, const char *why)
{
    wf_log(WF_LOG_ERROR,
           "the pre-migration backup is lost: a downgrade needs an older backup or another node's",
           "why", why, NULL);
    ages->migration_lost = wf_clock_unix_ms();
}

static int write_waiting(const struct wf_config *config, const struct wf_backup_migration *m,
                         const char *scratch_dir, struct wf_tls *tls, struct wf_err *err)
{
    struct wf_backup_label label = wf_backup_state_label(config->backup, m->pin, &m->at);
    struct wf_backup_body body;
    struct wf_backup_name name;
    char text[WF_BACKUP_NAME_MAX];
    wf_backup_label_name(&label, config->node.name, text);
    int rc = wf_backup_name_read(text, &name);
    WF_ASSERT(rc == WF_OK);
    // A node removes leftover files with this prefix when it starts.
    g_autofree char *plain = g_build_filename(scratch_dir, "backup-migration.tmp", NULL);
    g_autofree char *draft = g_build_filename(scratch_dir, "backup-migration.new", NULL);
    g_autofree char *path = g_strdup_printf(WAITING, config->data_dir, text);
    rc = wf_disk_need(scratch_dir, wf_state_image_size(m->pin), WF_DISK_LOW, "a backup", err);
    if (rc == WF_OK)
        rc = wf_backup_body_of_state(m->pin, plain, &label, &body, err);
    if (rc == WF_OK)
        rc = wf_disk_need(scratch_dir, body.size, WF_DISK_LOW, "a backup", err);
    if (rc == WF_OK)
        rc = wf_backup_write_checked(draft, wf_backup_keys_now(config->backup).public_key, tls,
                                     &label, &body, err);
    if (rc == WF_OK)
        rc = spare(config->data_dir, &name, err);
    if (rc == WF_OK)
        rc = wf_files_posix.publish(wf_files_posix.ctx, draft, path, err);
    (void)unlink(plain);
    (void)unlink(draft);
    return rc;
}

void wf_migration_backup_save(const struct wf_config *config, struct wf_backup_feed *feed,
                              const char *scratch_dir, struct wf_tls *tls,
                              const struct wf_backup_name *newest)
{
    struct wf_backup_migration m;
    struct wf_err err;
    int schema = wf_backup_feed_take_migration(feed, &m), rc = WF_OK;
    int expected = expected_schema(config->data_dir);
    if (m.pin && !m.needless) {
        (void)record_schema(config->data_dir, m.at.schema, &err); // only matters after a crash
        rc = write_waiting(config, &m, scratch_dir, tls, &err);
    } else if (!m.pin && (m.happened || (expected != 0 && expected < schema))) {
        rc = wf_fail(&err, WF_UNAVAILABLE,
                     "the node was interrupted, or received the migration in a snapshot");
    }
    wf_state_image_end(m.pin);
    if (rc != WF_OK) {
        wf_migration_backup_report_loss(&feed->ages, err.msg);
        rc = newest ? spare(config->data_dir, newest, &err) : WF_OK;
    }
    if (rc == WF_OK && schema != 0)
        rc = record_schema(config->data_dir, schema, &err);
    if (rc != WF_OK)
        wf_log(WF_LOG_WARN, "cannot keep track of pre-migration backups", "why", err.msg, NULL);
}

static int copy_file(const char *from, int to, struct wf_err *err)
{
    struct wf_paced_file out = {.fd = to};
    uint8_t chunk[65536];
    int in = open(from, O_RDONLY | O_CLOEXEC), rc = WF_OK;
    ssize_t n = in < 0 ? -1 : 1;
    while (rc == WF_OK && n > 0 && (n = read(in, chunk, sizeof chunk)) > 0)
        rc = wf_paced_write(&out, chunk, (size_t)n, err);
    if (n < 0)
        rc = wf_fail_errno(err, errno, "cannot read %s", from);
    if (in >= 0)
        close(in);
    return rc;
}

static int copy_to_folder(const struct wf_config *config, const char *from, const char *name,
                          struct wf_err *err)
{
    const char *folder = config->backup->folder;
    g_autofree char *path = g_build_filename(folder, name, NULL);
    g_autofree char *draft = g_strdup_printf("%s/backup-%s.state.new", folder, config->node.name);
    (void)unlink(draft); // others may write to the folder, so it could be a link
    int fd = open(draft, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
    if (fd < 0)
        return wf_fail_errno(err, errno, "cannot create %s", draft);
    (void)fchmod(fd, 0644); // whatever the umask is: the file is encrypted
    int rc = copy_file(from, fd, err);
    if (rc == WF_OK && fsync(fd) != 0)
        rc = wf_fail_errno(err, errno, "cannot sync");
    close(fd);
    if (rc == WF_OK)
        rc = wf_files_posix.publish(wf_files_posix.ctx, draft, path, err);
    (void)unlink(draft);
    return rc == WF_OK ? rc : wf_wrap(err, rc, "store %s", path);
}

int wf_migration_backup_deliver(const struct wf_config *config, wf_unix_ms now,
                                wf_backup_delivered_fn in_folder, void *ctx, struct wf_err *err)
{
    const char *program = config->backup->program;
    struct wf_backup_shelf all = {.n = 0};
    int rc = wf_migration_backup_list(config->data_dir, 0, &all, err);
    for (size_t i = 0; rc == WF_OK && i < all.n; i++) {
        char name[WF_BACKUP_NAME_MAX];
        struct stat st;
        wf_backup_name_write(&all.files[i], name);
        g_autofree char *path = g_strdup_printf(WAITING, config->data_dir, name);
        if (has_expired(&all.files[i], now))
            (void)unlink(path);
        if (stat(path, &st) != 0)
            continue;
        rc = program ? wf_backup_program_run(program, path, name,
                                             WF_BACKUP_PROGRAM_MS + st.st_size / 1024, err)
                     : copy_to_folder(config, path, name, err);
        if (rc == WF_OK && !program)
            rc = in_folder(ctx, &all.files[i], err);
        if (rc != WF_OK)
            break;
        (void)unlink(path);
        wf_log(WF_LOG_INFO, "the pre-migration backup is stored", "file", name, NULL);
    }
    wf_backup_shelf_free(&all);
    return rc;
}
