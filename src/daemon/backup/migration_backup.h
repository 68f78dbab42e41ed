// SPDX-License-Identifier: Apache-2.0
// The pre-migration backup: the state just before a schema migration, which the previous release can restore.
//
// The consensus thread pins that state (backup_feed.h). It cannot be pinned again, so the backup thread first
// encrypts it into the data directory, where it waits until the folder or program has taken it, also across restarts.
// This module owns these files in the data directory:
//
//   migration.expected   the state's schema version, while it is older than this binary's. It reveals a migration
//                        whose backup a crash has prevented
//   migration.list       the names of the backups that thinning spares
//   migration.NAME       a backup that waits for the folder or program
//
// Calls block. Any thread may read the list; the rest is for the thread that stores states.
#ifndef WF_DAEMON_MIGRATION_BACKUP_H
#define WF_DAEMON_MIGRATION_BACKUP_H

#include "daemon/backup/backup_feed.h"
#include "daemon/backup/backup_shelf.h"
#include "net/tls/tls.h"

enum { WF_MIGRATION_BACKUP_KEEP_MS = 14 * 24 * 3600 * 1000 };

// Writes the backup of a migration since the last call to the data directory. Call it before each regular backup.
// If the backup cannot be written, the loss is reported, and the node's newest backup is spared instead, unless
// that is NULL.
void wf_migration_backup_save(const struct wf_config *config, struct wf_backup_feed *feed,
                              const char *scratch_dir, struct wf_tls *tls,
                              const struct wf_backup_name *newest);

// Any thread. Logs the loss, and has the node's backups count as failing for a while.
void wf_migration_backup_report_loss(struct wf_backup_ages *ages, const char *why);

// Fills an empty shelf with the backups that are still spared at that time. The caller frees it, also after a failure.
int wf_migration_backup_list(const char *data_dir, wf_unix_ms now, struct wf_backup_shelf *out,
                             struct wf_err *err);

typedef int (*wf_backup_delivered_fn)(void *ctx, const struct wf_backup_name *name,
                                      struct wf_err *err);
// Moves the waiting backups to the folder or program, and deletes those that have expired. Calls in_folder for
// each backup that has reached the folder.
int wf_migration_backup_deliver(const struct wf_config *config, wf_unix_ms now,
                                wf_backup_delivered_fn in_folder, void *ctx, struct wf_err *err);

#endif
