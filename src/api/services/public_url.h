// SPDX-License-Identifier: Apache-2.0
// Checks that the links in pages open on a phone, for `cluster status` and `doctor`. API worker thread.
#ifndef WF_API_PUBLIC_URL_H
#define WF_API_PUBLIC_URL_H

#include <stdbool.h>

// Returns why a phone cannot open the links in this node's pages, with the fix, or NULL.
// public_url may be NULL. has_key: the node has the encryption key, which signs links.
const char *wf_public_url_problem(const char *public_url, bool has_key);

// The same in parts, which are NULL if there is no problem.
struct wf_url_advice {
    const char *problem, *fix, *both;
};
struct wf_url_advice wf_public_url_advice(const char *public_url, bool has_key);

#endif
