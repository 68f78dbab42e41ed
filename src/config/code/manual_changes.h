// SPDX-License-Identifier: Apache-2.0
// Finds the changes that responders make by hand and that an apply would undo. One thread.
//
// The cluster does not record whether a value came from a file. So a manual change is one of these,
// if the files do not mention it:
// - a resource of any kind that is "disabled" or "paused";
// - a schedule's temporary rules;
// - with pruning, a resource whose "ends_at" is in the future, such as a silence.
//
// These always stay: a maintenance, its services and adjusted times, a service's own window, and a
// service's being live.
#ifndef WF_CODE_MANUAL_CHANGES_H
#define WF_CODE_MANUAL_CHANGES_H

#include "config/code/setup.h"

struct wf_manual_options {
    bool prune;
    bool keep; // copy the manual changes into the files' setup
    wf_unix_ms now;
    // Receives a phrase such as "re-enables provider sms" or "provider sms stays disabled".
    void (*report)(void *ctx, const char *phrase);
    // Receives a phrase about what stays even without `keep`.
    void (*report_kept)(void *ctx, const char *phrase);
    void *ctx;
};

// Call it before wf_diff_make(). Afterwards files can point into cluster.
void wf_manual_changes(struct wf_setup *files, const struct wf_setup *cluster,
                       const struct wf_manual_options *o);

// True if the files give a service a window, and the cluster has other times.
bool wf_service_windows_differ(struct wf_setup *files, struct wf_setup *cluster);

// If m is a service's own window and the files still have its planned times, they get the times of the cluster's
// service: somebody has adjusted that window, or booked another. Call it before wf_manual_changes().
void wf_keep_adjusted_window(struct wf_setup *files, struct wf_setup *cluster,
                             const Wf__Maintenance *m, wf_unix_ms now);

#endif
