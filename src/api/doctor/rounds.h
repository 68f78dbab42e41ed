// SPDX-License-Identifier: Apache-2.0
// The checks that each node repeats, on its first API worker. In a round the node
//
// 1. checks itself, and exchanges reports with the other members (api/services/reports.h);
// 2. resolves the public hostname, and sends a test alert along each path (api/doctor/test_alert.h);
// 3. proposes the paths that have changed (api/doctor/path_watch.h), and sends its report again.
//
// A round begins after each interval, sooner after a failure, and at once after a change of the
// settings or certificates, a member's restart, or RunChecks. Spares take no part.
#ifndef WF_API_ROUNDS_H
#define WF_API_ROUNDS_H

#include "api/core/api.h"

extern const struct wf_api_job wf_rounds_job;

#endif
