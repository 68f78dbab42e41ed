// SPDX-License-Identifier: Apache-2.0
// Hands encryption keys to members, and checks which keys the members use. API worker threads.
#ifndef WF_API_KEYRING_H
#define WF_API_KEYRING_H

#include <stdbool.h>
#include <stddef.h>

struct wf_api;
struct wf_node_status;
struct wf_request;

// Answers a member that is neither removed nor revoked with a KeyringResponse.
#define WF_KEYRING_PATH "/cluster/keys"
void wf_on_keyring(void *api, struct wf_request *r, const char *const *parts);

// Writes a warning about a member that does not use the cluster's key. Returns its name, or NULL.
const char *wf_warn_of_key(const struct wf_api *api, const struct wf_node_status *s, char *text,
                           size_t size);

#endif
