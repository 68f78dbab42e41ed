// SPDX-License-Identifier: Apache-2.0
// Finds the changes that responders make by hand and that an apply would undo. One thread.
//
// The cluster does not record whether a value came from a file. So a manual change is one of these,
// if the files do not mention it:
// - a resource of any kind that is "disabled" or "paused";
// - a service's maintenance, or a schedule's temporary rules;
// - with pruning, a resource whose "ends_at" is in the future, such as a silence.
#ifndef WF_CODE_MANUAL_CHANGES_H
#define WF_CODE_MANUAL_CHANGES_H

#include "config/code/setup.h"

struct wf_manual_options {
    bool prune;
    bool keep; // copy the manual changes into the files' setup
    wf_unix_ms now;
    // Receives a phrase such as "re-enables provider sms" or "provider sms stays disabled".
    void (*report)(void *ctx, const char *phrase);
    void *ctx;
};

// Call it before wf_diff_make(). Afterwards files can point into cluster.
void wf_manual_changes(struct wf_setup *files, const struct wf_setup *cluster,
                       const struct wf_manual_options *o);

// Takes the users in the set of names `removed` out of the files' setup, with their contacts and overrides. A field
// that would name such a user again keeps the cluster's value. Call it before wf_manual_changes().
void wf_keep_removals(struct wf_setup *files, const struct wf_setup *cluster, GHashTable *removed,
                      const struct wf_manual_options *o);

#endif
