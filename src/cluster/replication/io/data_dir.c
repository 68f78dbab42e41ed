// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/io/data_dir.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/disk.h"
#include "base/volume.h"

static int fail(struct wf_err *err, const char *what, const char *path)
{
    return wf_fail_errno(err, errno, "cannot %s the data directory %s", what, path);
}

// Volumes usually arrive as 0755 or 0777, and Kubernetes' fsGroup makes every directory in them setgid
// and group-writable at each start. Ours is closed to others; root's is used as it is.
static bool accept_volume(const char *path, const struct stat *st)
{
    if (!(st->st_mode & S_ISGID) && !wf_is_mount_point(path))
        return false;
    if (st->st_uid == geteuid())
        return (st->st_mode & 0777) == 0700 || chmod(path, 0700) == 0;
    return st->st_uid == 0 && access(path, R_OK | W_OK | X_OK) == 0;
}

static int check(const char *path, struct wf_err *err)
{
    struct stat st;
    if (stat(path, &st) != 0)
        return fail(err, "open", path);
    if (!S_ISDIR(st.st_mode))
        return wf_fail(err, WF_FAILED_PRECONDITION, "the data directory %s is not a directory",
                       path);
    if (accept_volume(path, &st))
        return WF_OK;
    if (st.st_uid != geteuid())
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "the data directory %s belongs to user %u, and this process runs as %u: "
                       "run it as the owner, or chown the directory",
                       path, st.st_uid, geteuid());
    if (st.st_mode & (S_IRWXG | S_IRWXO))
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "the data directory %s is open to other users (mode %04o): run chmod 700 %s",
                       path, st.st_mode & 07777, path);
    return WF_OK;
}

// Reports the process that holds the lock, if the file names one.
static int in_use(int fd, const char *path, struct wf_err *err)
{
    char text[32] = "";
    ssize_t n = pread(fd, text, sizeof text - 1, 0);
    long pid = n > 0 ? strtol(text, NULL, 10) : 0;
    if (pid <= 0)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_IN_USE,
                              "the data directory %s is in use by another process", path);
    return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_IN_USE,
                          "the data directory %s is in use by process %ld: stop that one first",
                          path, pid);
}

// Writes our pid into the lock file, for people and for the error message of the next process that
// wants the lock. It overwrites the old pid in place, because a full disk might not give a freed
// block back. A full disk is no error here: the process that holds the lock must run to wait for
// room.
static int write_pid(int fd)
{
    char text[32];
    int n = snprintf(text, sizeof text, "%ld\n", (long)getpid());
    for (int put = 0; put < n;) {
        ssize_t w = pwrite(fd, text + put, (size_t)(n - put), put);
        if (w >= 0)
            put += (int)w;
        else if (wf_disk_is_full(errno))
            n = 0;
        else if (errno != EINTR)
            return -1;
    }
    return ftruncate(fd, n) == 0 || wf_disk_is_full(errno) ? 0 : -1;
}

static int lock(struct wf_data_dir *d, const char *path, struct wf_err *err)
{
    char file[4096];
    if (snprintf(file, sizeof file, "%s/lock", path) >= (int)sizeof file)
        return wf_fail(err, WF_INVALID_ARGUMENT, "the data directory's path is too long");
    d->lock = open(file, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (d->lock < 0)
        return fail(err, "lock", path);
    if (flock(d->lock, LOCK_EX | LOCK_NB) != 0)
        return errno == EWOULDBLOCK ? in_use(d->lock, path, err) : fail(err, "lock", path);
    return write_pid(d->lock) == 0 ? WF_OK : fail(err, "write to", path);
}

int wf_data_dir_open(struct wf_data_dir *d, const char *path, bool create, struct wf_err *err)
{
    d->lock = -1;
    if (create && mkdir(path, 0700) != 0 && errno != EEXIST)
        return fail(err, "create", path);
    int rc = check(path, err);
    if (rc == WF_OK)
        rc = lock(d, path, err);
    if (rc != WF_OK)
        wf_data_dir_close(d);
    return rc;
}

void wf_data_dir_close(struct wf_data_dir *d)
{
    // Keep the file: if it were removed, a third process could lock a new file of the same name.
    if (d->lock >= 0)
        close(d->lock);
    d->lock = -1;
}
