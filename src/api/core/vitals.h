// SPDX-License-Identifier: Apache-2.0
// The product's health as of now: pushed numbers from the state, the others from the votes that this
// node has heard. It is never part of a cached answer. Front thread.
#ifndef WF_API_VITALS_H
#define WF_API_VITALS_H

#include "api/core/api.h"
#include "state/probes/vital.h"

// Reads into an arena that does not fail.
int wf_vitals_read(struct wf_api *api, struct wf_arena *a, Wf__VitalReading *out[WF_VITALS_MAX],
                   size_t *n, struct wf_err *err);

// Appends the field "health" to the packed answer in the scratch buffer, if it has one.
int wf_vitals_append(struct wf_api *api, const ProtobufCMessage *request, struct wf_err *err);

#endif
