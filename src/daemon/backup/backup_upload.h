// SPDX-License-Identifier: Apache-2.0
// Copies a node's new backups from its folder to the bucket that cluster/port/settings.h names, on a thread of its own.
// The folder is the queue, so an outage of the bucket delays nothing else. The thread also lists the bucket
// regularly, and uploads again what has disappeared.
#ifndef WF_DAEMON_BACKUP_UPLOAD_H
#define WF_DAEMON_BACKUP_UPLOAD_H

#include "base/telemetry/metrics.h"
#include "daemon/backup/backup_feed.h"
#include "daemon/runtime/config.h"

struct wf_backup_upload;

// Main thread. The arguments must outlive the uploader, which reports in feed->ages and counts in metrics.
struct wf_backup_upload *wf_backup_upload_new(const struct wf_config *config,
                                              struct wf_backup_feed *feed,
                                              const struct wf_backup_metrics *metrics);
int wf_backup_upload_start(struct wf_backup_upload *u, struct wf_err *err);
// Uploads what it can in a few seconds. Returns false if the thread is stuck; u may then not be freed.
bool wf_backup_upload_stop(struct wf_backup_upload *u);
void wf_backup_upload_free(struct wf_backup_upload *u); // u may be NULL

// Any thread. Announces a state, log or recovery bundle that is now in the folder. A scheduled log is a
// differential backup.
void wf_backup_upload_add(struct wf_backup_upload *u, const char *name, bool scheduled);

#endif
