// SPDX-License-Identifier: Apache-2.0
// The recovery bundle: everything besides the backups that a restore needs on an empty machine
// (docs/reference/backups.md). Any thread.
//
// A bundle is encrypted to the public backup key, which anybody may know. It names the CAs that vouch for the
// backups, so it is authenticated with the recovery key: nodes store that key, and a restore derives it from the
// secret backup key.
#ifndef WF_DAEMON_RECOVERY_BUNDLE_H
#define WF_DAEMON_RECOVERY_BUNDLE_H

#include <glib.h>

#include "base/recovery_key.h"
#include "daemon/backup/backup_format.h"
#include "daemon/runtime/config.h"

enum {
    WF_RECOVERY_BUNDLE_MAX = WF_SEAL_HEAD + WF_SEAL_CHUNK + WF_SEAL_TAG,
};

struct wf_recovery_bundle {
    char *cluster_name, *cluster_id;
    GBytes *ca;             // PEM: the CAs that the node trusted
    GBytes *encryption_key; // from wf_pager_key_export()
    char **settings;        // "section.key=value", as a joining node receives them
    wf_unix_ms time;        // by the node's clock
};

void wf_recovery_bundle_free(struct wf_recovery_bundle *b);

// Reads the node's files, and appends the encrypted bundle to out. Requires a recovery key. settings ends
// with NULL, or is NULL. The file's name changes with its content, but not with its time.
int wf_recovery_bundle_make(const struct wf_config *config, const char *const *settings,
                            char name[WF_BACKUP_NAME_MAX], struct wf_buf *out, struct wf_err *err);

bool wf_recovery_bundle_is_name(const char *name);

// Decrypts and authenticates a file's content. Reasons: WRONG_KEY, BACKUP_UNSIGNED. The caller frees the bundle
// after WF_OK.
int wf_recovery_bundle_open(struct wf_bytes file, const char *secret_key,
                            struct wf_recovery_bundle *out, struct wf_err *err);

#endif
