// SPDX-License-Identifier: Apache-2.0
// Older endpoints that monitoring tools still use. See inbound/intake/intake.h.
#ifndef WF_INTAKE_LEGACY_H
#define WF_INTAKE_LEGACY_H

#include "inbound/intake/intake.h"

// PagerDuty's Events API v1.
extern const struct wf_protocol wf_events_v1;
// Alertmanager's POST /api/v1/alerts.
extern const struct wf_protocol wf_prometheus_v1;
// Opsgenie's /v1/json/ paths: Netdata's notifier, and send2opsgenie for Icinga and Nagios.
extern const struct wf_protocol wf_opsgenie_netdata, wf_opsgenie_icinga;

#endif
