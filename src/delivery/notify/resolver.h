// SPDX-License-Identifier: Apache-2.0
// Finds the addresses for a transfer: the current ones if DNS answers within 1.5 s, else the last
// good ones. The URL stays as it is, so TLS verifies the host name as usual. The loop's thread.
#ifndef WF_NOTIFY_RESOLVER_H
#define WF_NOTIFY_RESOLVER_H

#include <curl/curl.h>
#include <uv.h>

struct wf_lookup;

// Looks up the host of url, and the proxy that the environment names for it. done is called once,
// later, with a list for CURLOPT_RESOLVE that belongs to the lookup. libcurl resolves the hosts that
// the list lacks. Returns NULL if there is no name to look up, or no memory: start the transfer then.
typedef void wf_lookup_fn(void *ctx, struct curl_slist *addresses);
struct wf_lookup *wf_lookup_start(uv_loop_t *loop, const char *url, wf_lookup_fn *done, void *ctx);
// Cancels the call of done, if it is still to come. Does nothing for NULL. The loop frees the rest.
void wf_lookup_close(struct wf_lookup *l);

#endif
