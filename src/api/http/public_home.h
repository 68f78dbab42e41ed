// SPDX-License-Identifier: Apache-2.0
// What a typed address leads to at a public listener that does not serve the console. API worker.
#ifndef WF_API_PUBLIC_HOME_H
#define WF_API_PUBLIC_HOME_H

#include "net/http/routes.h"

// Serves the status page under its hostname, and otherwise says where the console is.
void wf_on_public_home(void *api, struct wf_request *r, const char *const *parts);
// Links to the same path and query at the console. Answers only under the public hostname.
void wf_on_console_elsewhere(void *api, struct wf_request *r, const char *const *parts);

#endif
