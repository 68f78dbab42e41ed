// SPDX-License-Identifier: Apache-2.0
// Labels and writes a new backup. Backup threads; calls block.
#ifndef WF_DAEMON_BACKUP_WRITE_H
#define WF_DAEMON_BACKUP_WRITE_H

#include "daemon/backup/backup_feed.h"
#include "daemon/backup/backup_file.h"
#include "daemon/runtime/config.h"

bool wf_backup_compresses(const struct wf_config_backup *config, const struct wf_backup_moment *at);

// Returns the label of a pinned state, still without the body's size and hash.
struct wf_backup_label wf_backup_state_label(const struct wf_config_backup *config,
                                             const struct wf_state_image *pin,
                                             const struct wf_backup_moment *at);
struct wf_backup_label wf_backup_log_label(const struct wf_config_backup *config,
                                           const struct wf_backup_run *run);

// Like wf_backup_file_write(), and then reads back, decrypts and decompresses the file.
int wf_backup_write_checked(const char *path, const char *public_key, struct wf_tls *tls,
                            const struct wf_backup_label *label, const struct wf_backup_body *body,
                            struct wf_err *err);

#endif
