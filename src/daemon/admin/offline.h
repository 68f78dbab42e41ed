// SPDX-License-Identifier: Apache-2.0
// Commands for the data of a node that is not running. Main thread. Results are printed on stdout.
#ifndef WF_DAEMON_OFFLINE_H
#define WF_DAEMON_OFFLINE_H

#include <stdbool.h>

#include "daemon/runtime/config.h"

// Recover from a lost quorum. WF_INSPECT prints what data this node still has. WF_ALONE and
// WF_LEAVE_BEHIND make this node the only voter. WF_ALONE first asks the other nodes, and fails
// with CLUSTER_RUNNING unless it is certain that none runs. WF_LEAVE_BEHIND does not ask.
enum wf_recovery { WF_INSPECT, WF_ALONE, WF_LEAVE_BEHIND };
int wf_offline_recover(const struct wf_config *config, enum wf_recovery how, struct wf_err *err);

// Check every record of the log, the pages of the state, the chain of events, and the image.
int wf_offline_verify(const struct wf_config *config, struct wf_err *err);

// Convert data of release ed3c0644 into a backup file: see wf_convert().
int wf_offline_convert(const char *from, const char *to, bool force, struct wf_err *err);

#endif
