// SPDX-License-Identifier: Apache-2.0
// Lists a bucket to find out whether it still has what a restore from one node's uploads needs. It
// reads only names, and an empty file counts as missing. Calls block.
#ifndef WF_DAEMON_BUCKET_CHECK_H
#define WF_DAEMON_BUCKET_CHECK_H

#include "daemon/backup/backup_feed.h"
#include "daemon/backup/s3.h"

// What the node has uploaded.
struct wf_bucket_expected {
    struct wf_backup_name state; // the newest
    const char *bundle;          // "": none
    uint64_t incarnation;        // of the node's newest file
    wf_unix_ms since;            // files dated earlier need not be listed; 0: list all
    uint64_t reach;              // the highest index that the node has stored
    struct wf_backup_feed *feed; // knows the cluster's members
};

struct wf_bucket_contents {
    bool has_state, has_bundle;
    uint64_t reach; // the index to which the node's logs continue the state without a gap
    // The latest file of a cluster that has run beside this one, such as a restored copy. A restore
    // would refuse such a bucket, or restore the other cluster. Its node is "" if there is none.
    struct wf_backup_name other_writer;
    // Likewise, the latest file of an unrelated cluster with the same incarnation.
    struct wf_backup_name unrelated;
};

// Returns the errors of wf_s3_list().
int wf_bucket_check(struct wf_s3 *s3, const struct wf_bucket_expected *expected,
                    struct wf_bucket_contents *out, struct wf_err *err);

#endif
