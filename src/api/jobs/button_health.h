// SPDX-License-Identifier: Apache-2.0
// Adds to this node's health check of a provider why its buttons do not work. The check stays GOOD, so
// that the provider keeps its place in the order of attempts. Front thread.
#ifndef WF_API_JOBS_BUTTON_HEALTH_H
#define WF_API_JOBS_BUTTON_HEALTH_H

#include "api/core/context.h"

struct wf_button_health {
    char problem[WF_ACCOUNT_MAX + 1]; // "": the buttons work
    uint64_t next_report;             // the loop's time
};

// Call while the stored check differs from h. milliseconds is the stored check's duration.
void wf_button_health_report(struct wf_api *api, struct wf_button_health *h, const char *provider,
                             uint32_t milliseconds);

#endif
