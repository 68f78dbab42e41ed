// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_source.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/s3_url.h"
#include "daemon/backup/recovery_bundle.h"

static int list_folder(struct wf_backup_source *s, struct wf_err *err)
{
    DIR *dir = opendir(s->location);
    if (!dir)
        return wf_fail_errno(err, errno, "cannot read the backups in %s", s->location);
    errno = 0;
    for (const struct dirent *e = readdir(dir); e; e = readdir(dir)) {
        g_ptr_array_add(s->names, g_strdup(e->d_name));
        errno = 0;
    }
    int failure = errno;
    closedir(dir);
    return failure ? wf_fail_errno(err, failure, "cannot read the backups in %s", s->location)
                   : WF_OK;
}

static void add_if_backup(void *ctx, const char *name)
{
    struct wf_backup_source *s = ctx;
    struct wf_backup_name file;
    if (wf_backup_name_read(name, &file) == WF_OK || wf_backup_marker_read(name, &file) == WF_OK ||
        wf_recovery_bundle_is_name(name) || g_strcmp0(name, s->state) == 0)
        g_ptr_array_add(s->names, g_strdup(name));
}

static int list_bucket(struct wf_backup_source *s, struct wf_settings settings, struct wf_err *err)
{
    settings.s3_url = s->location;
    s->listed_at = wf_clock_unix_ms();
    int rc = wf_s3_open(&s->s3, &settings, NULL, err);
    if (rc != WF_OK)
        return rc;
    struct wf_err why;
    rc = wf_s3_list(s->s3, "", add_if_backup, s, &why);
    return rc == WF_OK ? rc : wf_fail_reason(err, why.code, WF_WHY_NO_BACKUP, "%s", why.msg);
}

bool wf_backup_source_names_file(const char *from)
{
    return g_str_has_suffix(from, ".state.age") || g_str_has_suffix(from, ".log.age");
}

int wf_backup_source_open(struct wf_backup_source *s, const char *from,
                          const struct wf_settings *settings, struct wf_err *err)
{
    bool one_file = wf_backup_source_names_file(from);
    *s = (struct wf_backup_source){.location = one_file ? g_path_get_dirname(from) : g_strdup(from),
                                   .state = one_file ? g_path_get_basename(from) : NULL,
                                   .names = g_ptr_array_new_with_free_func(g_free),
                                   .downloads = g_ptr_array_new_with_free_func(g_free)};
    if (!wf_s3_is_url(from))
        return list_folder(s, err);
    int rc = list_bucket(s, *settings, err);
    if (rc == WF_OK && s->state &&
        !g_ptr_array_find_with_equal_func(s->names, s->state, g_str_equal, NULL))
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_NO_BACKUP, "%s does not exist", from);
    return rc;
}

void wf_backup_source_close(struct wf_backup_source *s)
{
    for (unsigned i = 0; s->downloads && i < s->downloads->len; i++)
        (void)unlink(s->downloads->pdata[i]);
    g_clear_pointer(&s->downloads, g_ptr_array_unref);
    g_clear_pointer(&s->names, g_ptr_array_unref);
    g_clear_pointer(&s->s3, wf_s3_close);
    g_clear_pointer(&s->location, g_free);
    g_clear_pointer(&s->state, g_free);
}

static int download(struct wf_s3 *s3, const char *name, const char *path, struct wf_err *err)
{
    FILE *file = fopen(path, "we");
    if (!file)
        return wf_fail_errno(err, errno, "cannot create %s", path);
    int rc = wf_s3_get(s3, name, file, err);
    if (fclose(file) != 0 && rc == WF_OK)
        rc = wf_fail_errno(err, errno, "cannot write %s", path);
    return rc;
}

int wf_backup_source_fetch(struct wf_backup_source *s, const char *name, const char *dir,
                           char *path, size_t size, struct wf_err *err)
{
    struct wf_err why;
    // A node removes leftover files with this prefix when it starts.
    snprintf(path, size, s->s3 ? "%s/backup-%s" : "%s/%s", s->s3 ? dir : s->location, name);
    if (!s->s3 || g_ptr_array_find_with_equal_func(s->downloads, path, g_str_equal, NULL))
        return WF_OK;
    int rc = download(s->s3, name, path, &why);
    if (rc == WF_OK) {
        g_ptr_array_add(s->downloads, g_strdup(path));
        return WF_OK;
    }
    (void)unlink(path);
    return wf_fail_reason(err, why.code, rc == WF_NOT_FOUND ? WF_WHY_NO_BACKUP : WF_WHY_DISK_FAILED,
                          "%s", why.msg);
}

int wf_backup_shelf_of_names(struct wf_backup_shelf *shelf, const GPtrArray *names,
                             struct wf_err *err)
{
    struct wf_backup_name file;
    for (unsigned i = 0; i < names->len; i++)
        if (wf_backup_name_read(names->pdata[i], &file) == WF_OK &&
            wf_backup_shelf_add(shelf, &file) != WF_OK)
            return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for the list of backups");
    wf_backup_shelf_sort(shelf);
    return WF_OK;
}

int wf_backup_source_survey(struct wf_backup_shelf *shelf, const struct wf_config *config,
                            const struct wf_backup_source *bucket, const char **folder,
                            struct wf_err *err)
{
    if (!*folder)
        *folder = config->backup ? config->backup->folder : NULL;
    if (!*folder)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_CONFIG,
                              "the configuration names no backup folder: add --from FOLDER, or "
                              "--from FILE for a file from watchfire cluster backup");
    int rc = wf_s3_is_url(*folder) ? wf_backup_shelf_of_names(shelf, bucket->names, err)
                                   : wf_backup_shelf_read(shelf, *folder, err);
    return rc == WF_OK ? wf_backup_shelf_tell(shelf, *folder, err) : rc;
}

int wf_backup_source_kind(const char *from, enum wf_backup_source_kind *out, struct wf_err *err)
{
    static const char sealed[] = "age-encryption.org/";
    char head[sizeof sealed - 1] = "";
    struct stat st;
    *out = WF_SOURCE_FOLDER;
    if (!from || wf_s3_is_url(from))
        return WF_OK;
    int fd = open(from, O_RDONLY | O_CLOEXEC);
    if (fd < 0 || fstat(fd, &st) != 0)
        return wf_fail_errno(err, errno, "cannot open %s", from);
    if (!S_ISDIR(st.st_mode))
        *out = wf_read_fully(fd, head, sizeof head) == sizeof head &&
                       memcmp(head, sealed, sizeof head) == 0
                   ? WF_SOURCE_SEALED
                   : WF_SOURCE_PLAIN;
    close(fd);
    return WF_OK;
}
