// SPDX-License-Identifier: Apache-2.0
// The directory that holds a node's data. It belongs to our user alone, and one process uses it at
// a time. The caller keeps it open as long as any file in it is open.
#ifndef WF_REPLICATION_DATA_DIR_H
#define WF_REPLICATION_DATA_DIR_H

#include <stdbool.h>

#include "base/result.h"

struct wf_data_dir {
    int lock; // the lock file, locked
};

// Checks and locks the directory. If create is true and there is no directory, makes it (mode 0700;
// its parent must exist). A mounted volume may have any mode that lets us write, and may belong to root.
// On failure err says what to do. Fails with
//   WF_NOT_FOUND            the directory or its parent does not exist
//   WF_PERMISSION_DENIED    it belongs to another user, is open to others, or we may not enter it
//   WF_FAILED_PRECONDITION  reason IN_USE: another process uses it; err names its pid
int wf_data_dir_open(struct wf_data_dir *d, const char *path, bool create, struct wf_err *err);

void wf_data_dir_close(struct wf_data_dir *d);

#endif
