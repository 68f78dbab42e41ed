// SPDX-License-Identifier: Apache-2.0
// What must change for a cluster to be as the files say. One thread.
//
// Decided here:
// - A field that a file leaves out is cleared. An owner, the cluster's settings, and the fields with
//   WF_KEPT_BY_APPLY or a default (config/code/defaults.h) stay. A new user without a role is a
//   responder. A file with an owner_team and no manager clears the manager.
// - Pruning deletes only in sections that the files have, and never overrides or keys. Of the users, it
//   deletes those whom an earlier apply has listed. Listing such a user again reactivates them.
//   It spares the self-monitoring service, and what that service refers to.
// - A service or schedule is renamed if the files give its current name as a former name of a new one. With
//   pruning, the reverse renames it back. Former names, also of components, stay when the files
//   omit them.
// - Overrides and keys are added if they are missing. What has an ends_at in the past is not made.
// - Unchanged resources are sent for their revisions only in sections of up to WF_THINGS_MAX.
#ifndef WF_CODE_DIFF_H
#define WF_CODE_DIFF_H

#include "config/code/setup.h"

struct wf_diff {
    GPtrArray *changes; // Wf__Change; things that stay are among them, for their revisions
    GPtrArray *items;   // the struct wf_item of each
    GString *text;      // each line begins with "+", "-", "~" or a blank, or is empty
    unsigned made, changed, deleted;
    unsigned spared;   // what pruning would delete
    bool oversized;    // more than a cluster held at schema 2: apply uses batches
    bool site_deleted; // its subscribers go with it
    // Removed from the status page without a rename: "a and b", or NULL.
    const char *lost_components;
    // What pruning has spared for self-monitoring: "service watchfire, policy ops", or NULL.
    const char *self_monitoring;
};

// Completes the things in files from the cluster's. The diff points into both setups.
void wf_diff_make(struct wf_diff *d, struct wf_setup *files, const struct wf_setup *cluster,
                  bool prune, wf_unix_ms now);
void wf_diff_free(struct wf_diff *d);

// Appends the lines of both texts, with their longest common subsequence once.
void wf_diff_lines(GString *out, const char *before, const char *after);

#endif
