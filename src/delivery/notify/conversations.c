// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/conversations.h"

#include <glib.h>
#include <jansson.h>
#include <stdint.h>
#include <string.h>

#include "base/hash.h"
#include "delivery/notify/dispatch.h"
#include "delivery/notify/provider_internal.h"

enum {
    CACHED_MAX = 10000, // about 3 MB; a full cache starts again
    ID_MAX = 500,       // Microsoft's have about 130 bytes
};

void wf_conversation_key(const struct wf_dispatch *e, char key[WF_HASH_HEX_SIZE])
{
    uint8_t hash[WF_HASH_SIZE];

    wf_hash_pair(e->url, strlen(e->url) + 1, e->conversation, strlen(e->conversation), hash);
    wf_hex(hash, sizeof hash, key);
}

const char *wf_conversations_get(const struct wf_conversations *cache, const char *key)
{
    return cache->table ? g_hash_table_lookup(cache->table, key) : NULL;
}

const char *wf_conversations_put(struct wf_conversations *cache, const char *key,
                                 const struct wf_dispatch_end *response)
{
    json_auto_t *j = wf_dispatch_end_json(response);
    const char *id = wf_provider_text(j, "id");

    // An ID of dots alone would change the URL's path.
    if (response->failure || response->status / 100 != 2 || !id[strspn(id, ".")] ||
        strlen(id) > ID_MAX)
        return NULL;
    if (!cache->table)
        cache->table = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    if (g_hash_table_size(cache->table) >= CACHED_MAX)
        g_hash_table_remove_all(cache->table);
    g_hash_table_insert(cache->table, g_strdup(key), g_uri_escape_string(id, NULL, false));
    return wf_conversations_get(cache, key);
}

void wf_conversations_drop(struct wf_conversations *cache, const char *key)
{
    if (!key)
        g_clear_pointer(&cache->table, g_hash_table_destroy);
    else if (cache->table)
        g_hash_table_remove(cache->table, key);
}
