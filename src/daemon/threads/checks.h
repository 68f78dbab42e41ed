// SPDX-License-Identifier: Apache-2.0
// Sets up the members' reports from the configuration. An API worker runs the checks. Main thread.
#ifndef WF_DAEMON_CHECKS_H
#define WF_DAEMON_CHECKS_H

#include "api/services/reports.h"
#include "daemon/runtime/config.h"

// serve: the node runs as `watchfired serve`. The configuration must outlive the result, which the
// caller frees with wf_peer_reports_free().
struct wf_peer_reports *wf_checks_open(const struct wf_config *config, struct wf_tls *tls,
                                       bool serve);

#endif
