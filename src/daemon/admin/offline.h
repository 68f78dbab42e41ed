// SPDX-License-Identifier: Apache-2.0
// Commands for the data of a node that is not running. Main thread. Results are printed on stdout.
#ifndef WF_DAEMON_OFFLINE_H
#define WF_DAEMON_OFFLINE_H

#include <stdbool.h>

#include "cluster/replication/node/recover.h"
#include "daemon/runtime/config.h"
#include "state/state.h"

// Recover from a lost quorum. WF_INSPECT prints what data this node still has. WF_ALONE and
// WF_LEAVE_BEHIND make this node the only voter. WF_ALONE first asks the other nodes, and fails
// with CLUSTER_RUNNING unless it is certain that none runs. WF_LEAVE_BEHIND does not ask.
enum wf_recovery { WF_INSPECT, WF_ALONE, WF_LEAVE_BEHIND };
int wf_offline_recover(const struct wf_config *config, enum wf_recovery how, struct wf_err *err);

// The offline steps of daemon/admin/recovery.h. Both return IN_USE while the node runs.
// This one reads the log, and the packed list of the peers whose data the node has accepted. It fails
// unless the node is a member with an intact state.
int wf_offline_look(const struct wf_config *config, struct wf_recover_report *report,
                    struct wf_buf *sources, struct wf_err *err);
// This one makes the node the only voter, unless its log has changed since it was seen. It first calls
// prepare with the new incarnation.
typedef int wf_recovery_prepare_fn(void *ctx, uint64_t incarnation, struct wf_err *err);
int wf_offline_take_over(const struct wf_config *config, const struct wf_recover_report *seen,
                         wf_recovery_prepare_fn *prepare, void *ctx, struct wf_err *err);
// Fails if this machine's clock is behind the state, which may be NULL.
int wf_offline_check_clock(const struct wf_state *state, struct wf_err *err);

// Check every record of the log, the pages of the state, the chain of events, and the image.
int wf_offline_verify(const struct wf_config *config, struct wf_err *err);

// Convert data of release ed3c0644 into a backup file: see wf_convert().
int wf_offline_convert(const char *from, const char *to, bool force, struct wf_err *err);

#endif
