// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/s3_signature.h"

#include <glib.h>
#include <string.h>

#include "base/hash.h"

// out may be the key.
static void hmac(const void *key, size_t key_len, const char *text, uint8_t out[WF_HASH_SIZE])
{
    g_autoptr(GHmac) h = g_hmac_new(G_CHECKSUM_SHA256, key, key_len);
    g_hmac_update(h, (const guchar *)text, (gssize)strlen(text));
    g_hmac_get_digest(h, out, &(gsize){WF_HASH_SIZE});
}

char *wf_s3_authorization(const struct wf_s3_credentials *c, const struct wf_s3_signed *r)
{
    g_autoptr(GString) canonical = g_string_new(NULL);
    g_autoptr(GString) names = g_string_new(NULL);
    uint8_t mac[WF_HASH_SIZE];
    char hex[WF_HASH_HEX_SIZE];

    g_string_printf(canonical, "%s\n%s\n%s\n", r->method, r->path, r->query);
    for (const struct curl_slist *h = r->headers; h; h = h->next) {
        int name = (int)strcspn(h->data, ":");
        g_string_append_printf(canonical, "%.*s:%s\n", name, h->data, h->data + name + 2);
        g_string_append_printf(names, "%.*s%s", name, h->data, h->next ? ";" : "");
    }
    g_string_append_printf(canonical, "\n%s\n%s", names->str, r->body_hash);

    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, canonical->str, -1);
    g_autofree char *day = g_strndup(r->time, strlen("YYYYMMDD"));
    g_autofree char *scope = g_strdup_printf("%s/%s/s3/aws4_request", day, c->region);
    g_autofree char *text = g_strdup_printf("AWS4-HMAC-SHA256\n%s\n%s\n%s", r->time, scope, digest);
    g_autofree char *key = g_strconcat("AWS4", c->secret, NULL);
    const char *const steps[] = {c->region, "s3", "aws4_request", text};

    hmac(key, strlen(key), day, mac);
    for (size_t i = 0; i < G_N_ELEMENTS(steps); i++)
        hmac(mac, sizeof mac, steps[i], mac);
    return g_strdup_printf("AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s",
                           c->id, scope, names->str, wf_hex(mac, sizeof mac, hex));
}
