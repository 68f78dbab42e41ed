// SPDX-License-Identifier: Apache-2.0
#include "cli/cluster/tarball.h"

#include <string.h>
#include <tar.h>
#include <time.h>
#include <unistd.h>

enum { BLOCK = 512 };
static const char ZEROS[2 * BLOCK];

// The ustar header of POSIX.
struct header {
    char name[100], mode[8], uid[8], gid[8], size[12], mtime[12], checksum[8], type, link[100];
    char magic[TMAGLEN], version[TVERSLEN], user[32], group[32], device[16], prefix[155], rest[12];
};
_Static_assert(sizeof(struct header) == BLOCK, "one block");

int wf_tarball_begin(struct wf_tarball *t, const char *path, struct wf_err *err)
{
    *t = (struct wf_tarball){0};
    int rc = wf_file_begin(&t->draft, path, 0600, err);
    if (rc != WF_OK)
        return rc;
    int fd = dup(fileno(t->draft.f));
    t->gz = fd >= 0 ? gzdopen(fd, "wb") : NULL;
    if (t->gz)
        return WF_OK;
    if (fd >= 0)
        close(fd);
    wf_file_abort(&t->draft);
    return wf_fail(err, WF_RESOURCE_EXHAUSTED, "cannot write %s: out of memory or files", path);
}

static void put(struct wf_tarball *t, const void *data, size_t len)
{
    t->failed |= gzfwrite(data, 1, len, t->gz) != len;
}

void wf_tarball_add(struct wf_tarball *t, const char *directory, const char *name, const char *text)
{
    struct header h = {
        .mode = "0000600", .uid = "0000000", .gid = "0000000", .type = REGTYPE, .magic = TMAGIC};
    size_t len = strlen(text);
    unsigned sum = 0;
    memcpy(h.version, TVERSION, TVERSLEN);
    snprintf(h.prefix, sizeof h.prefix, "%s", directory);
    snprintf(h.name, sizeof h.name, "%s", name);
    snprintf(h.size, sizeof h.size, "%011zo", len);
    snprintf(h.mtime, sizeof h.mtime, "%011llo", (unsigned long long)time(NULL));
    memset(h.checksum, ' ', sizeof h.checksum);
    for (size_t i = 0; i < sizeof h; i++)
        sum += ((const unsigned char *)&h)[i];
    snprintf(h.checksum, sizeof h.checksum, "%06o", sum);
    put(t, &h, sizeof h);
    put(t, text, len);
    put(t, ZEROS, (BLOCK - len % BLOCK) % BLOCK);
}

int wf_tarball_commit(struct wf_tarball *t, bool force, struct wf_err *err)
{
    put(t, ZEROS, sizeof ZEROS);
    if (gzclose(t->gz) == Z_OK && !t->failed)
        return wf_file_commit(&t->draft, force, err);
    int rc = wf_fail(err, WF_INTERNAL, "cannot write %s: check the free disk space", t->draft.path);
    wf_file_abort(&t->draft);
    return rc;
}
