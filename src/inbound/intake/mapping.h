// SPDX-License-Identifier: Apache-2.0
// Applies the mapping of a named integration. For this folder only. Pure functions, any thread.
#ifndef WF_INTAKE_MAPPING_H
#define WF_INTAKE_MAPPING_H

#include <jansson.h>

#include "inbound/intake/catalog.h"
#include "inbound/intake/intake.h"

// Returns the value at a path such as "checks.0.name", or NULL.
json_t *wf_mapping_follow(json_t *at, const char *path);

// Adds the items for one alert. A payload that does not fit triggers an alert that shows it.
void wf_mapping_apply(struct wf_intake *in, const struct wf_integration *tool, json_t *root);

#endif
