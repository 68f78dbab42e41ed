// SPDX-License-Identifier: Apache-2.0
#include "base/file_write.h"

#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <libgen.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/assert.h"
#include "base/file.h"

static int errno_fail(struct wf_err *err, const char *what, const char *path)
{
    int e = errno;
    return wf_fail(err, wf_code_from_errno(e), "cannot %s %s: %s", what, path, strerror(e));
}

static const char *volatile unfinished; // the name of the newest draft that has one

static void on_signal(int number)
{
    if (unfinished)
        unlink(unfinished);
    raise(number);
}

// Signals that are handled or ignored stay so.
static void remove_at_a_signal(const char *temp)
{
    static const int ending[] = {SIGINT, SIGTERM, SIGHUP};
    const struct sigaction once = {.sa_handler = on_signal, .sa_flags = (int)SA_RESETHAND};
    struct sigaction before;
    unfinished = temp;
    for (size_t i = 0; i < sizeof ending / sizeof *ending; i++)
        if (sigaction(ending[i], NULL, &before) == 0 && before.sa_handler == SIG_DFL)
            sigaction(ending[i], &once, NULL);
}

static void draft_free(struct wf_file_draft *d)
{
    if (unfinished == d->temp)
        unfinished = NULL;
    free(d->path);
    free(d->temp);
    *d = (struct wf_file_draft){0};
}

static int open_unnamed(const char *path, mode_t mode)
{
    char *copy = strdup(path);
    int fd = copy ? open(dirname(copy), O_TMPFILE | O_RDWR | O_CLOEXEC, mode) : -1;
    free(copy);
    return fd;
}

int wf_file_begin(struct wf_file_draft *d, const char *path, mode_t mode, struct wf_err *err)
{
    *d = (struct wf_file_draft){.path = strdup(path)};
    if (!d->path || asprintf(&d->temp, "%s.%d-XXXXXX", path, (int)getpid()) < 0) {
        d->temp = NULL;
        draft_free(d);
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    }
    int fd = open_unnamed(path, mode);
    if (fd < 0) {
        fd = mkstemp(d->temp);
        if ((d->named = fd >= 0))
            remove_at_a_signal(d->temp);
    }
    if (fd >= 0 && fchmod(fd, mode) == 0 && (d->f = fdopen(fd, "w")))
        return WF_OK;
    int rc = errno_fail(err, "write", path);
    if (fd >= 0)
        close(fd);
    wf_file_abort(d);
    return rc;
}

void wf_file_abort(struct wf_file_draft *d)
{
    if (d->f)
        fclose(d->f);
    if (d->named)
        unlink(d->temp);
    draft_free(d);
}

static int link_as(const struct wf_file_draft *d, const char *name)
{
    char self[48]; // not /proc/self: a thread may have its own table of descriptors
    snprintf(self, sizeof self, "/proc/thread-self/fd/%d", fileno(d->f));
    return linkat(AT_FDCWD, d->named ? d->temp : self, AT_FDCWD, name, AT_SYMLINK_FOLLOW);
}

// Put the file in place. Without force this uses link(2), which never replaces an existing file.
static int put_in_place(struct wf_file_draft *d, bool force, struct wf_err *err)
{
    if (force && !d->named)
        d->named = link_as(d, d->temp) == 0;
    if (force ? d->named && rename(d->temp, d->path) == 0 : link_as(d, d->path) == 0)
        return wf_file_sync_parent(d->path, err);
    if (errno == EEXIST)
        return wf_fail(err, WF_ALREADY_EXISTS,
                       "%s already exists: nothing was changed; use --force to replace it",
                       d->path);
    return errno_fail(err, "write", d->path);
}

int wf_file_commit(struct wf_file_draft *d, bool force, struct wf_err *err)
{
    WF_ASSERT(d->f);
    int rc =
        fflush(d->f) == 0 && fsync(fileno(d->f)) == 0 ? WF_OK : errno_fail(err, "write", d->path);
    if (rc == WF_OK)
        rc = put_in_place(d, force, err);
    wf_file_abort(d); // removes only the temporary name
    return rc;
}

int wf_file_write(const char *path, const void *data, size_t len, mode_t mode, bool force,
                  struct wf_err *err)
{
    struct wf_file_draft d;
    int rc = wf_file_begin(&d, path, mode, err);
    if (rc != WF_OK)
        return rc;
    if (fwrite(data, 1, len, d.f) != len) {
        rc = errno_fail(err, "write", path);
        wf_file_abort(&d);
        return rc;
    }
    return wf_file_commit(&d, force, err);
}

int wf_file_mkdirs(const char *path, mode_t mode, struct wf_err *err)
{
    char *copy = strdup(path);
    if (!copy)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    int rc = WF_OK;
    for (char *p = copy + (*copy == '/'); rc == WF_OK && *p; p++) {
        if (*p != '/')
            continue;
        *p = '\0';
        if (mkdir(copy, 0755) != 0 && errno != EEXIST)
            rc = errno_fail(err, "create the directory", copy);
        *p = '/';
    }
    if (rc == WF_OK && mkdir(path, mode) != 0 && errno != EEXIST)
        rc = errno_fail(err, "create the directory", path);
    free(copy);
    return rc;
}

int wf_file_read(const char *path, FILE *in, struct wf_buf *out, struct wf_err *err)
{
    return strcmp(path, "-") == 0 ? wf_file_load_open(in, "standard input", out, err)
                                  : wf_file_load(path, out, err);
}

static int remove_one(const char *path, const struct stat *st, int type, struct FTW *at)
{
    (void)st, (void)type, (void)at;
    return remove(path);
}

bool wf_file_remove_tree(const char *path)
{
    enum { OPEN_FOLDERS = 8 };
    return nftw(path, remove_one, OPEN_FOLDERS, FTW_DEPTH | FTW_PHYS) == 0 || errno == ENOENT;
}
