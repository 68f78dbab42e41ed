// SPDX-License-Identifier: Apache-2.0
// Gives up the rights of root. Main thread, before other threads exist.
#ifndef WF_DAEMON_PRIVILEGES_H
#define WF_DAEMON_PRIVILEGES_H

#include "base/result.h"

// Switch to user permanently if the process runs as root (NULL: no switch). Otherwise the process
// must already run as that user. Afterwards the process writes no core dumps, which could contain
// keys, cannot gain privileges, and creates only files that others cannot read.
int wf_privileges_drop(const char *user, struct wf_err *err);
// If the process runs as root, switches to the owner of dir. The server could not read files that root has
// written into its directory.
int wf_privileges_become_owner(const char *dir, struct wf_err *err);

#endif
