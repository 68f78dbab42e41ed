// SPDX-License-Identifier: Apache-2.0
// Caches the direct conversations that a chat service has opened, so that a node asks for each only once. No I/O. One
// thread at a time.
#ifndef WF_NOTIFY_CONVERSATIONS_H
#define WF_NOTIFY_CONVERSATIONS_H

#include "base/hash.h"
#include "delivery/notify/dispatch.h"

// All zeros is an empty cache.
struct wf_conversations {
    void *table;
};

// Computes the key of the conversation that a dispatch opens.
void wf_conversation_key(const struct wf_dispatch *e, char key[WF_HASH_HEX_SIZE]);
// Returns the conversation's ID, encoded for a URL, or NULL. It is valid until the cache changes.
const char *wf_conversations_get(const struct wf_conversations *cache, const char *key);
// Stores the ID in a successful response, and returns it as above. NULL if the response has none.
const char *wf_conversations_put(struct wf_conversations *cache, const char *key,
                                 const struct wf_dispatch_end *response);
// Forgets one conversation. If key is NULL, forgets all and frees the cache's memory.
void wf_conversations_drop(struct wf_conversations *cache, const char *key);

#endif
