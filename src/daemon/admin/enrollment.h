// SPDX-License-Identifier: Apache-2.0
// Collects what the API needs from the configuration to admit nodes and install certificates.
// Main thread.
#ifndef WF_DAEMON_ENROLLMENT_H
#define WF_DAEMON_ENROLLMENT_H

#include "api/services/enrollment.h"
#include "daemon/runtime/config.h"

// c and revoked must outlive e. Also completes an interrupted certificate installation, so call
// it before loading the credentials.
void wf_enrollment_open(struct wf_enrollment *e, const struct wf_config *c,
                        struct wf_revoked *revoked);
void wf_enrollment_close(struct wf_enrollment *e);

#endif
