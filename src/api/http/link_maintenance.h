// SPDX-License-Identifier: Apache-2.0
// The link of a notice that maintenance ends soon. Its page extends the window without a login. API worker thread.
#ifndef WF_API_HTTP_LINK_MAINTENANCE_H
#define WF_API_HTTP_LINK_MAINTENANCE_H

#include "api/core/visit.h"
#include "watchfire/internal/v1/pager.pb-c.h"

bool wf_link_is_about_maintenance(const Wf__Delivery *d);

// Adds the command for a posted button, whose value is `minutes`. These two invalidate d.
int wf_link_maintenance_extend(struct wf_visit *v, const Wf__Delivery *d, bool personal,
                               const char *minutes, struct wf_err *err);
// Writes the page to the API's scratch buffer, and returns its HTTP status. err is the request's failure, or NULL.
// console is the console's base URL, or NULL on the same host.
int wf_link_maintenance_page(struct wf_visit *v, const Wf__Delivery *d, bool personal,
                             const char *console, const struct wf_err *err);

#endif
