// SPDX-License-Identifier: Apache-2.0
// The keys for new backups: the cluster's setting, or else the node's configuration. Any thread.
#ifndef WF_DAEMON_BACKUP_KEYS_H
#define WF_DAEMON_BACKUP_KEYS_H

#include "daemon/runtime/config.h"
#include "cluster/port/settings.h"

// The strings live as long as the configuration.
struct wf_backup_keys {
    const char *public_key;
    const char *recovery_key; // NULL: the node stores no recovery bundle
};

static inline struct wf_backup_keys wf_backup_keys_now(const struct wf_config_backup *config)
{
    const struct wf_settings *s = wf_settings_now();
    return s->backup_key ? (struct wf_backup_keys){s->backup_key, s->recovery_key}
                         : (struct wf_backup_keys){config->key, config->recovery_key};
}

#endif
