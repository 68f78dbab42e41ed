// SPDX-License-Identifier: Apache-2.0
// /readyz?for=alerts: the health check for load balancers and Kubernetes. API worker's thread.
#ifndef WF_API_READINESS_H
#define WF_API_READINESS_H

#include "api/core/api.h"

bool wf_asks_about_alerts(const struct wf_request *r);

// For a node that is not ready: true if it should get alerts all the same.
bool wf_accepts_alerts(const struct wf_api *api, const struct wf_view *view);

#endif
