// SPDX-License-Identifier: Apache-2.0
// The file "revoked" in the data directory: the newest list of revoked certificates that this node
// has applied. A state that is made anew from an older image lacks them until a leader is heard, and
// a revoked key must not be that leader. Any one thread.
#ifndef WF_DAEMON_REVOKED_FILE_H
#define WF_DAEMON_REVOKED_FILE_H

#include "tls/revoked.h"

struct wf_revoked_file {
    uint64_t index; // of the log entry that has made the list
    struct wf_revoked_entry *entries;
    size_t n;
};

// The caller frees the entries. All is 0 if the file is missing, or damaged, which is logged.
struct wf_revoked_file wf_revoked_file_load(const char *dir);

// Replaces the file, durably. A failure is logged, and the caller may go on: the state has the list.
bool wf_revoked_file_store(const char *dir, const struct wf_revoked_file *list);

#endif
