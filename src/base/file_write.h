// SPDX-License-Identifier: Apache-2.0
// Reads and writes files. A file is written completely or not at all. Any
// thread.
#ifndef WF_BASE_FILE_WRITE_H
#define WF_BASE_FILE_WRITE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/types.h>

#include "base/buf.h"
#include "base/result.h"

// Write a file under a temporary name, fsync it and put it in place. Without force, an existing
// file stays and the result is ALREADY_EXISTS.
int wf_file_write(const char *path, const void *data, size_t len, mode_t mode, bool force,
                  struct wf_err *err);

// Create the directory and its parents.
int wf_file_mkdirs(const char *path, mode_t mode, struct wf_err *err);

// Read the whole file into out, which the caller has initialised. The ceiling of out is the limit.
// "-" reads from in.
int wf_file_read(const char *path, FILE *in, struct wf_buf *out, struct wf_err *err);

// A file that is written piece by piece and has no name yet. Call wf_file_begin(), then
// wf_file_commit() or wf_file_abort(). wf_file_commit() fsyncs the file and the directory, and puts
// the file in place by the rules of wf_file_write(). If the program is interrupted, nothing is
// left. On file systems without unnamed files (NFS) the file has the name temp until it is
// complete, and SIGKILL leaves it.
struct wf_file_draft {
    FILE *f;
    char *path, *temp;
    bool named; // the name temp exists
};
int wf_file_begin(struct wf_file_draft *d, const char *path, mode_t mode, struct wf_err *err);
int wf_file_commit(struct wf_file_draft *d, bool force, struct wf_err *err);
void wf_file_abort(struct wf_file_draft *d);

// Removes a file, or a folder with its contents. Follows no links. False with errno set if any is left.
bool wf_file_remove_tree(const char *path);

#endif
