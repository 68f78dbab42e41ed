// SPDX-License-Identifier: Apache-2.0
// The routes of Opsgenie's API, except for creating alerts (api/http/intake.h). API worker thread.
#ifndef WF_API_OPSGENIE_H
#define WF_API_OPSGENIE_H

#include "base/hash.h"
#include "api/core/context.h"

// Reads and edits. They need a quorum.
void wf_on_opsgenie(void *api, struct wf_request *r, const char *const *parts);
// For rows that have a struct wf_protocol. Pings and requests by alias go to wf_take_in(), which
// needs no quorum; requests by id are edits.
void wf_on_opsgenie_intake(void *api, struct wf_request *r, const char *const *parts);

// Completes in->key for GET /v2/alerts/requests/ID with the id of the alias's newest alert, if there is
// one. hash is the integration key's. Fails with WF_NOT_FOUND until the node has caught up.
struct wf_visit;
struct wf_intake;
int wf_opsgenie_add_alert_id(struct wf_visit *v, const uint8_t hash[WF_HASH_SIZE],
                             struct wf_intake *in, struct wf_err *err);

#endif
