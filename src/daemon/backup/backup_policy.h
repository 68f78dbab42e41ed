// SPDX-License-Identifier: Apache-2.0
// Which scheduled backups a node keeps, and which of them are full backups. The others are differential:
// one log file with all entries since the last full backup. Pure functions.
#ifndef WF_DAEMON_BACKUP_POLICY_H
#define WF_DAEMON_BACKUP_POLICY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/clock.h"
#include "daemon/runtime/config.h"

enum { WF_BACKUPS_ALWAYS_KEPT = 2 }; // the newest, and a fallback in case that file is damaged

struct wf_backup_policy {
    unsigned days;  // thin by age, reaching back this far; 0: keep a fixed count
    unsigned count; // if days is 0
    int64_t every_ms;
    bool differential;                    // a scheduled backup need not be a full one
    const struct wf_backup_shelf *spared; // states that thinning keeps in addition; may be NULL
};

// A configuration that sets keep or every_minutes, but not keep_days, gets a fixed count.
struct wf_backup_policy wf_backup_policy_of(const struct wf_config_backup *config);

struct wf_backup_candidate {
    wf_unix_ms time;
    bool keep;
};

// Sets keep for each of n backups, which are in log order, oldest first. The newest two always stay.
//
// By age, the first backup of each of the last days + 1 UTC days stays, and that of the last two
// six-hour periods. Only periods with a backup count, and the current time plays no part. A clock
// jump or downtime of any length therefore expires no more than one midnight does.
//
// By count, the newest stay, except those taken less than half an interval after another.
void wf_backup_policy_select(const struct wf_backup_policy *p, struct wf_backup_candidate *backups,
                             size_t n);

// The last full backup, and what has happened since.
struct wf_backup_activity {
    uint64_t full_bytes, log_bytes;
    wf_unix_ms full_time, now; // by the cluster's clock
    int64_t elapsed_ms;        // by the monotonic clock
    int64_t idle_ms;           // since the last scheduled backup, if no entry has followed it; or 0
};

// True if the backup that is due must be a full one. For a large state, that is the first backup of
// every second UTC day, so that the backups kept by default depend on only two full backups.
bool wf_backup_policy_needs_full(const struct wf_backup_policy *p,
                                 const struct wf_backup_activity *a);

#endif
