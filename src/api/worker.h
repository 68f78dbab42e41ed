// SPDX-License-Identifier: Apache-2.0
// Opens and closes an API worker: it joins api/core with the handlers, routes and background jobs of
// the folders above. Everything but wf_api_open() runs on the worker's thread.
#ifndef WF_API_WORKER_H
#define WF_API_WORKER_H

#include "api/core/api.h"

int wf_api_open(struct wf_api **out, const struct wf_api_options *opts, struct wf_err *err);

// Registers the services of watchfire.v1 with rpc. Call before wf_api_page().
void wf_api_serve(struct wf_api *api, struct wf_rpc_server *rpc);

// Ends all streams with UNAVAILABLE and accepts no new ones.
void wf_api_drain(struct wf_api *api);

// True if no work of a call is left on the thread pool, and no call or outsider's request waits.
bool wf_api_idle(const struct wf_api *api);

// Closes the api and calls done, after which the api is freed. Requires that the api is idle and
// that no call and no ask is left.
void wf_api_close(struct wf_api *api, void (*done)(void *ctx), void *ctx);

#endif
