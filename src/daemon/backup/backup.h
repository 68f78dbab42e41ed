// SPDX-License-Identifier: Apache-2.0
// A node's own backups (decision 0033). One thread stores the state from time to time. Another
// thread stores the new log entries every few seconds. A third uploads both to S3. A folder,
// program or bucket that hangs blocks only these threads.
#ifndef WF_DAEMON_BACKUP_H
#define WF_DAEMON_BACKUP_H

#include "api/core/node_ask.h"
#include "base/telemetry/metrics.h"
#include "daemon/backup/backup_feed.h"
#include "daemon/runtime/config.h"
#include "net/tls/tls.h"

struct wf_backup;

// The configuration must have a section "backup". config, metrics and scratch_dir must outlive the
// backup. scratch_dir is the directory of the node's other files.
int wf_backup_new(struct wf_backup **out, const struct wf_config *config, const char *scratch_dir,
                  struct wf_tls *tls, struct wf_metrics *metrics, struct wf_err *err);
// The feed that the consensus thread fills, and the ages of the backups.
struct wf_backup_feed *wf_backup_feed_of(struct wf_backup *b);
const struct wf_backup_ages *wf_backup_ages_of(const struct wf_backup *b);

// Main thread, here and below. Sets the certificate that signs new backups.
void wf_backup_set_tls(struct wf_backup *b, struct wf_tls *tls);
// Call before the start. Sets what the recovery bundle passes on to a restored server: "section.key=value", ending
// with NULL. The list must outlive the backup's threads.
void wf_backup_set_settings(struct wf_backup *b, const char *const *settings);
int wf_backup_start(struct wf_backup *b, struct wf_err *err);
// Call after the consensus thread has ended. Stores the rest of the log. Returns false if this
// takes longer than WF_BACKUP_STOP_MS. The threads then continue, and nothing that they use may be
// freed.
bool wf_backup_stop(struct wf_backup *b);
// Call after the backup has stopped, or if it was never started. b may be NULL.
void wf_backup_free(struct wf_backup *b);

#endif
