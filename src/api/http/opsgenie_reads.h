// SPDX-License-Identifier: Apache-2.0
// The GET requests of Opsgenie's API. They run on the pool.
#ifndef WF_API_OPSGENIE_READS_H
#define WF_API_OPSGENIE_READS_H

#include "api/core/context.h"
#include "inbound/intake/intake.h"

// An authenticated request.
struct wf_og_call {
    struct wf_state_reader *reader;
    struct wf_intake in;
    uint8_t hash[WF_HASH_SIZE];
    const Wf__RoutingKey *key; // NULL for a user's token
    bool sees_addresses;       // of users; viewers do not
    // For reads.
    const char *url; // of the request, without its query
    wf_unix_ms now;
    const atomic_bool *stop; // the client has left
    struct wf_buf *out;
};

// Each takes a struct wf_og_call, and appends the value of "data" to its out.
int wf_og_get_alert(void *call, struct wf_err *err);
int wf_og_list_alerts(void *call, struct wf_err *err);
int wf_og_count_alerts(void *call, struct wf_err *err);
int wf_og_list_notes(void *call, struct wf_err *err);
int wf_og_get_heartbeat(void *call, struct wf_err *err);
int wf_og_list_heartbeats(void *call, struct wf_err *err);
int wf_og_get_on_call(void *call, struct wf_err *err);
int wf_og_list_on_calls(void *call, struct wf_err *err);

#endif
