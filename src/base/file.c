// SPDX-License-Identifier: Apache-2.0
#include "base/file.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

#include "base/limits.h"

static int cannot_read(const char *name, struct wf_err *err)
{
    int e = errno;
    return wf_fail(err, wf_code_from_errno(e), "cannot read %s: %s", name, strerror(e));
}

int wf_file_load_open(FILE *f, const char *name, struct wf_buf *out, struct wf_err *err)
{
    char chunk[4096];
    size_t n;
    while ((n = fread(chunk, 1, sizeof chunk, f)) > 0)
        if (wf_buf_append(out, chunk, n) != WF_OK)
            return wf_fail(err, WF_INVALID_ARGUMENT, "%s is longer than %zu bytes", name, out->max);
    return ferror(f) ? cannot_read(name, err) : WF_OK;
}

static int load_once(const char *path, struct wf_buf *out, struct wf_err *err)
{
    FILE *f = fopen(path, "re");
    if (!f)
        return cannot_read(path, err);
    int rc = wf_file_load_open(f, path, out, err);
    fclose(f);
    return rc;
}

int wf_file_load(const char *path, struct wf_buf *out, struct wf_err *err)
{
    size_t had = out->len;
    int rc = WF_DATA_LOSS;
    for (int i = 0; i < WF_READ_TRIES && (rc == WF_DATA_LOSS || rc == WF_RESOURCE_EXHAUSTED); i++) {
        out->len = had;
        rc = load_once(path, out, err);
    }
    return rc;
}

ssize_t wf_read_fully(int fd, void *out, size_t n)
{
    size_t got = 0;
    for (int tries = WF_READ_TRIES; got < n;) {
        ssize_t r = read(fd, (char *)out + got, n - got);
        if (r == 0)
            break;
        if (r > 0)
            got += (size_t)r;
        else if (errno != EINTR && --tries == 0)
            return -1;
    }
    return (ssize_t)got;
}

int wf_file_sync(const char *path, struct wf_err *err)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    int rc = fd >= 0 && fsync(fd) == 0 ? WF_OK : wf_fail_errno(err, errno, "cannot sync %s", path);
    if (fd >= 0)
        close(fd);
    return rc;
}

int wf_file_sync_parent(const char *path, struct wf_err *err)
{
    char copy[PATH_MAX];
    if (snprintf(copy, sizeof copy, "%s", path) >= PATH_MAX)
        return wf_fail(err, WF_INVALID_ARGUMENT, "the path %s is too long", path);
    return wf_file_sync(dirname(copy), err);
}
