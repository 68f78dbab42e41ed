// SPDX-License-Identifier: Apache-2.0
// A node's local backups, by the default policy. The node's own code decides what is written and kept, but the calls
// come from the simulated clock. Any failure ends the program.
#ifndef WF_BENCH_YEAR_BACKUPS_H
#define WF_BENCH_YEAR_BACKUPS_H

#include "daemon/backup/backup_feed.h"
#include "daemon/backup/backup_shelf.h"
#include "testcert.h"

struct backups {
    struct wf_state *state; // NULL until the backups begin
    struct wf_config *config;
    struct wf_backup_policy policy;
    struct wf_backup_feed feed;
    struct wf_backup_shelf own;
    struct testcert_dir certificates;
    struct wf_tls *tls;
    char public_key[128], secret_key[128];

    wf_unix_ms logged_at, full_at;
    uint64_t full_bytes;
    uint64_t written;  // bytes of disk blocks, including temporary files
    double full_cpu_s; // of the newest full backup
};

void backups_begin(struct backups *b, struct wf_state *state);
// Call after each entry that the state has applied.
void backups_add(struct backups *b, const struct wf_batch *batch);
// Takes the hourly backup, and deletes those that are no longer needed.
void backups_end_hour(struct backups *b, wf_unix_ms now);
// Restores the newest full backup and the log after it, and checks the digest and the event chain. Returns the number
// of events.
uint64_t backups_check_restore(struct backups *b);
void backups_end(struct backups *b);

#endif
