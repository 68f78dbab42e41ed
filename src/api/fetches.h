// SPDX-License-Identifier: Apache-2.0
// GET requests that a visit needs before it can be judged, and their answers for a while. Only for
// addresses that a protocol has checked, of a sender with a routing key (decision 0075). Front thread.
#ifndef WF_API_FETCHES_H
#define WF_API_FETCHES_H

#include "api/visit.h"

// For begin(): as fetch() of struct wf_intake. After WF_FETCH_LATER the visit begins again when the
// answer is there. *body stays until the next call.
int wf_fetch(struct wf_visit *v, const char *url, struct wf_bytes *body);

// Requires that no visit waits.
void wf_fetches_close(struct wf_api *api);

#endif
