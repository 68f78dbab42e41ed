// SPDX-License-Identifier: Apache-2.0
#include "cli/event/spool.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/file_write.h"

enum { DIGITS = 16 };

static int failed(const struct wf_spool *s, const char *what, struct wf_err *err)
{
    return wf_fail(err, WF_INTERNAL, "cannot %s the spool %s: %s", what, s->dir, strerror(errno));
}

// Sync the names of a new folder, and of those above it, which may be new too. A folder that we may
// not read or sync is none that we made.
static bool sync_parents(const char *dir)
{
    char path[PATH_MAX], *slash;
    bool ok = realpath(dir, path) != NULL;
    while (ok && (slash = strrchr(path, '/'))) {
        *slash = '\0';
        int fd = open(*path ? path : "/", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
        if (fd < 0)
            break;
        ok = fsync(fd) == 0 || errno == EINVAL || errno == EROFS;
        close(fd);
    }
    return ok;
}

int wf_spool_open(struct wf_spool *s, const char *dir, struct wf_err *err)
{
    struct stat st;
    *s = (struct wf_spool){.fd = -1, .sender = -1};
    if (!*dir || strlen(dir) >= sizeof s->dir)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "the spool's path is empty or too long: give --spool DIR");
    strcpy(s->dir, dir);
    if (access(dir, F_OK) != 0) {
        int rc = wf_file_mkdirs(dir, 0700, err);
        if (rc != WF_OK)
            return rc;
        if (!sync_parents(dir))
            return failed(s, "sync", err);
    }
    s->fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (s->fd < 0 || fstat(s->fd, &st) != 0)
        return failed(s, "open", err);
    if (st.st_uid != geteuid()) // its owner could not read our files
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "the spool %s is another user's: run this as that user", dir);
    s->sender = openat(s->fd, "lock", O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
    return s->sender < 0 ? failed(s, "lock", err) : WF_OK;
}

static void forget(struct wf_spool *s)
{
    while (s->n > 0)
        free(s->names[--s->n]);
    free(s->names);
    s->names = NULL;
}

void wf_spool_close(struct wf_spool *s)
{
    forget(s);
    if (s->fd >= 0)
        close(s->fd);
    if (s->sender >= 0)
        close(s->sender);
    s->fd = s->sender = -1;
}

static int is_event(const struct dirent *e)
{
    return strspn(e->d_name, "0123456789") == DIGITS && strcmp(e->d_name + DIGITS, ".json") == 0;
}

// Lock the folder and read it. Without the lock a reader could miss one new event and see the next.
static int lock_and_list(struct wf_spool *s, struct wf_err *err)
{
    forget(s);
    int n = flock(s->fd, LOCK_EX) == 0 ? scandir(s->dir, &s->names, is_event, alphasort) : -1;
    if (n < 0)
        return failed(s, "read", err);
    s->n = (size_t)n;
    return WF_OK;
}

int wf_spool_list(struct wf_spool *s, struct wf_err *err)
{
    int rc = lock_and_list(s, err);
    flock(s->fd, LOCK_UN);
    return rc;
}

int wf_spool_add(struct wf_spool *s, const char *event, size_t max, struct wf_err *err)
{
    char path[PATH_MAX];
    int rc = lock_and_list(s, err);
    if (rc == WF_OK && s->n >= max)
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "the spool %s is full: %zu events wait", s->dir,
                     s->n);
    if (rc == WF_OK) {
        unsigned long long last = s->n ? strtoull(s->names[s->n - 1]->d_name, NULL, 10) : 0;
        snprintf(path, sizeof path, "%s/%0*llu.json", s->dir, DIGITS, last + 1);
        rc = wf_file_write(path, event, strlen(event), 0600, false, err);
    }
    flock(s->fd, LOCK_UN);
    return rc;
}

bool wf_spool_claim(struct wf_spool *s)
{
    return flock(s->sender, LOCK_EX | LOCK_NB) == 0;
}

int wf_spool_read(struct wf_spool *s, size_t i, struct wf_buf *out, struct wf_err *err)
{
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/%s", s->dir, s->names[i]->d_name);
    return wf_file_load(path, out, err);
}

int wf_spool_remove(struct wf_spool *s, size_t i, bool refused, struct wf_err *err)
{
    const char *name = s->names[i]->d_name;
    bool gone =
        (refused && renameat(s->fd, name, s->fd, "refused") == 0) || unlinkat(s->fd, name, 0) == 0;
    return gone && fsync(s->fd) == 0 ? WF_OK : failed(s, "take an event out of", err);
}
