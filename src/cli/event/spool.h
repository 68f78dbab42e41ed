// SPDX-License-Identifier: Apache-2.0
// Events that wait on disk, one numbered file each. Many processes may add, and one at a time sends.
// The caller owns the struct; one thread.
#ifndef WF_CLI_SPOOL_H
#define WF_CLI_SPOOL_H

#include <dirent.h>
#include <limits.h>

#include "base/buf.h"
#include "base/result.h"

struct wf_spool {
    char dir[PATH_MAX - NAME_MAX - 2];
    int fd, sender; // of the folder, and of the file that the sender locks
    struct dirent **names;
    size_t n; // events that wf_spool_list() has found
};

// Open the folder, and make it if needed. The caller closes *s, also after a failure.
int wf_spool_open(struct wf_spool *s, const char *dir, struct wf_err *err);
void wf_spool_close(struct wf_spool *s);

// Put an event behind all others, and sync it. RESOURCE_EXHAUSTED if max events wait.
int wf_spool_add(struct wf_spool *s, const char *event, size_t max, struct wf_err *err);

// Become the sender until the spool is closed. Returns false if somebody else is.
bool wf_spool_claim(struct wf_spool *s);

// Find the events that wait, oldest first. Their indexes hold until the next list or add.
int wf_spool_list(struct wf_spool *s, struct wf_err *err);
int wf_spool_read(struct wf_spool *s, size_t i, struct wf_buf *out, struct wf_err *err);
// Take an event out, and sync that. The newest refused one stays as the file "refused".
int wf_spool_remove(struct wf_spool *s, size_t i, bool refused, struct wf_err *err);

#endif
