// SPDX-License-Identifier: Apache-2.0
// Reads small files as a whole, and syncs files. Any thread.
#ifndef WF_BASE_FILE_H
#define WF_BASE_FILE_H

#include <stdio.h>
#include <sys/types.h>

#include "base/buf.h"
#include "base/result.h"

// Reads the whole file into out. The caller initialises out; its maximum size is the limit.
// An error that may pass is tried again.
int wf_file_load(const char *path, struct wf_buf *out, struct wf_err *err);

// Like wf_file_load(), for an open file, which stays open. name is used in error messages.
int wf_file_load_open(FILE *f, const char *name, struct wf_buf *out, struct wf_err *err);

// Like read(), but it returns less than n only at the file's end. An error is tried again.
ssize_t wf_read_fully(int fd, void *out, size_t n);

// Make a file or folder durable, or the folder that path is in.
int wf_file_sync(const char *path, struct wf_err *err);
int wf_file_sync_parent(const char *path, struct wf_err *err);

#endif
