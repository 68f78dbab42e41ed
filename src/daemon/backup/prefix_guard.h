// SPDX-License-Identifier: Apache-2.0
// Keeps a restored copy from uploading into the prefix of a cluster that still runs. The copy may be unable
// to reach that cluster, so the bucket is the evidence:
//
// - A node with a quorum adds a backup or a marker to the bucket every WF_MARKER_INTERVAL_MS.
// - A restored cluster watches the prefix before its first upload. If nothing is added, the prefix is free.
// - A node that has seen another cluster write remembers that, and keeps out during that cluster's outages.
// - A node that may not list the bucket relies on what the restore saw.
//
// Calls block; one thread.
#ifndef WF_DAEMON_PREFIX_GUARD_H
#define WF_DAEMON_PREFIX_GUARD_H

#include "daemon/backup/backup_source.h"

enum {
    WF_MARKER_INTERVAL_MS = 20000,
    WF_PREFIX_WATCH_MS = 2 * WF_MARKER_INTERVAL_MS + 5000,
};

// The owner embeds it, zeroed.
struct wf_prefix_guard {
    GHashTable *seen; // the names in the first listing; NULL: the watch has not begun
    wf_mono_ns since;
};

// Ends the watch, and frees its memory.
void wf_prefix_guard_reset(struct wf_prefix_guard *g);

struct wf_prefix_request {
    struct wf_s3 *s3;
    const char *url, *data_dir;
    uint64_t incarnation;
    bool may_list;
};

// Sets *is_free if the node may upload; otherwise ask again in a few seconds. Returns FAILED_PRECONDITION if
// the prefix belongs to another cluster, or the errors of wf_s3_list().
int wf_prefix_guard_ask(struct wf_prefix_guard *g, const struct wf_prefix_request *r, bool *is_free,
                        struct wf_err *err);

// For a restore: if the source is a bucket with a recent write, prints a warning on stdout and notes the fact
// in data_dir. source may be NULL.
int wf_prefix_guard_prepare(const struct wf_backup_source *source, const char *data_dir,
                            struct wf_err *err);

#endif
