// SPDX-License-Identifier: Apache-2.0
// Requests that a visit needs before it can be judged, and their answers for a while. Only for
// addresses that a protocol has checked: of a sender with a routing key (decision 0075), of the
// OpenID Connect provider, or of a chat provider. Front thread.
#ifndef WF_API_FETCHES_H
#define WF_API_FETCHES_H

#include "api/core/visit.h"
#include "delivery/notify/dispatch.h"

// For begin(): as fetch() of struct wf_intake. After WF_FETCH_LATER the visit begins again when the
// answer is there. *body stays until the next call.
int wf_fetch(struct wf_visit *v, const char *url, struct wf_bytes *body);

struct wf_fetched {
    int status; // of HTTP; 0: there is no answer; or WF_FETCH_LATER
    struct wf_bytes body;
    const char *failure; // why there is none; NULL: too many requests are under way
};

// The same for any request of a login. An answer counts for good_s seconds; with 0, only for those
// who have waited for it. Strangers can begin logins, so these have places of their own, which
// addresses share. So have the browsers of known users; user is 0 for a stranger.
struct wf_fetched wf_fetch_for_login(struct wf_visit *v, uint64_t user, const struct wf_dispatch *d,
                                     unsigned good_s);

// The same for a request to the chat service that has sent the visit. Its answer counts for seconds.
struct wf_fetched wf_fetch_for_chat(struct wf_visit *v, const struct wf_dispatch *d);
// The same for a provider's answer that may be large, and is therefore not kept.
struct wf_fetched wf_fetch_once(struct wf_visit *v, const struct wf_dispatch *d);

// Returns the API worker's transport, which wf_fetches_close() closes. NULL: out of memory.
struct wf_courier *wf_api_courier(struct wf_api *api);

// Requires that no visit waits.
void wf_fetches_close(struct wf_api *api);

#endif
