// SPDX-License-Identifier: Apache-2.0
// Prepares an empty data directory, so that a cluster can start from a backup. Main thread. Prints
// its progress on stdout, and asks at the terminal for the key of the backups.
#ifndef WF_DAEMON_RESTORE_H
#define WF_DAEMON_RESTORE_H

#include "daemon/backup/backup_source.h"
#include "daemon/runtime/config.h"
#include "state/state.h"

struct wf_restored {
    struct wf_state *state;
    wf_unix_ms until; // it has everything that was applied up to then
    bool has_gap;     // there are later logs, which a missing or damaged file cuts off
};

struct wf_restore_options {
    // The file of `cluster backup`, or a folder or bucket of a node's own backups, or one file from there.
    // NULL: the folder in the configuration. From a folder, the newest good state is restored together with
    // the log after it. A single state is restored without a log, and a single log with all before it.
    const char *from;
    struct wf_backup_source *source; // from, opened; required for a bucket
    // The cluster starts with the voters that the backup lists, except those in without (see
    // wf_founders_find()). If configured is true, it starts with the members of config->bootstrap instead.
    const char *without;
    bool configured;
    bool expired;          // a signature counts although its certificate has ended
    const char *key;       // NULL: ask for the backup key
    bool trial;            // do not ask whether the old cluster is running
    const GArray *bundles; // the recovery bundles, if the caller has read them
    // For a node that has no certificate yet; otherwise NULL. Called when the backups are verified and
    // replayed, before the log is created. The caller then prints the result.
    int (*replayed)(void *ctx, const struct wf_restored *restored, struct wf_err *err);
    void *ctx;
};

int wf_restore(const struct wf_config *config, const struct wf_restore_options *o,
               struct wf_err *err);

// Print how new the backups in the folder or bucket are. Changes nothing and needs no key.
int wf_restore_inspect(const struct wf_config *config, const struct wf_restore_options *o,
                       struct wf_err *err);

#endif
