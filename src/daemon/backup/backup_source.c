// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_source.h"

#include <dirent.h>
#include <errno.h>
#include <string.h>
#include <unistd.h>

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

int wf_backup_source_open(struct wf_backup_source *s, const char *from,
                          const struct wf_settings *settings, struct wf_err *err)
{
    bool one_state = g_str_has_suffix(from, ".state.age");
    *s =
        (struct wf_backup_source){.location = one_state ? g_path_get_dirname(from) : g_strdup(from),
                                  .state = one_state ? g_path_get_basename(from) : NULL,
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
