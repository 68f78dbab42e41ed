// SPDX-License-Identifier: Apache-2.0
// The status site's routes. They answer only under the site's host name, and only while it is on.
// Files come from memory: they need neither the state nor a quorum. Front thread.
#ifndef WF_API_SITE_H
#define WF_API_SITE_H

#include "net/http/routes.h"

void wf_on_site_file(void *api, struct wf_request *r, const char *const *parts);
// The form of /subscribe.
void wf_on_subscribe(void *api, struct wf_request *r, const char *const *parts);
// A subscriber's link. GET only shows a button, since mail scanners open links. The row's `with` is
// NULL to unsubscribe.
void wf_on_subscription(void *api, struct wf_request *r, const char *const *parts);

#endif
