// SPDX-License-Identifier: Apache-2.0
// The service grpc.health.v1: status of the server and its services, and watches of it. Loop
// thread.
#ifndef WF_RPC_HEALTH_H
#define WF_RPC_HEALTH_H

#include <stdbool.h>

#include "net/rpc/call.h"

struct wf_health_service;

struct wf_health_service *wf_health_new(void);
// Requires that no watch is left.
void wf_health_free(struct wf_health_service *h);

// Handles calls of grpc.health.v1.Health. ctx is the struct wf_health_service.
void wf_health_call(void *ctx, struct wf_call *call);

// Sets the status of a service and informs its watchers. "" is the whole server, which is serving
// from the start. At most WF_HEALTH_SERVICES_MAX names; more are ignored.
void wf_health_set(struct wf_health_service *h, const char *service, bool serving);

// Sets all services to not serving, for good. Later calls of wf_health_set() do not change this.
void wf_health_drain(struct wf_health_service *h);

#endif
