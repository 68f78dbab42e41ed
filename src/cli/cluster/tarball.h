// SPDX-License-Identifier: Apache-2.0
// Writes a gzip-compressed tar archive of small files. One thread.
#ifndef WF_CLI_TARBALL_H
#define WF_CLI_TARBALL_H

#include <zlib.h>

#include "base/file_write.h"

struct wf_tarball {
    struct wf_file_draft draft;
    gzFile gz;
    bool failed;
};

int wf_tarball_begin(struct wf_tarball *t, const char *path, struct wf_err *err);
// Adds DIRECTORY/NAME. Each may have 99 bytes. wf_tarball_commit() reports a failure.
void wf_tarball_add(struct wf_tarball *t, const char *directory, const char *name,
                    const char *text);
// Puts the file in place, readable only by its owner, and frees t. force: replace an existing file.
int wf_tarball_commit(struct wf_tarball *t, bool force, struct wf_err *err);

#endif
