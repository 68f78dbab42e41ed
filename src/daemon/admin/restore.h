// SPDX-License-Identifier: Apache-2.0
// Prepares an empty data directory, so that a cluster can start from a backup. Main thread. Prints
// its progress on stdout, and asks at the terminal for the key of the backups.
#ifndef WF_DAEMON_RESTORE_H
#define WF_DAEMON_RESTORE_H

#include "daemon/runtime/config.h"

// Restore a cluster. from is the file of `cluster backup`, or a folder of a node's own backups, or
// one state from such a folder. NULL: the folder in the configuration. From a folder, the newest
// good state is restored together with the log after it. A single state is restored without a log.
// The cluster starts with the voters that the backup lists, except those in without (see
// wf_founders_find()). If configured is true, it starts with the members of config->bootstrap
// instead.
// expired: a signature counts although its certificate has ended.
int wf_restore(const struct wf_config *config, const char *from, const char *without,
               bool configured, bool expired, struct wf_err *err);

// Print how new the backups in the folder are. Changes nothing and needs no key.
int wf_restore_inspect(const struct wf_config *config, const char *folder, struct wf_err *err);

#endif
