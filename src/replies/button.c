// SPDX-License-Identifier: Apache-2.0
#include "replies/button.h"

#include <openssl/crypto.h>
#include <openssl/hmac.h>
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/limits.h"
#include "http/url.h"
#include "rpc/json_tree.h"

enum { FRESH_S = 300, TREE_MAX = 8 * WF_BUTTON_BYTES_MAX };

static const char *member(struct wf_arena *a, const json_t *object, const char *name)
{
    const char *s = json_string_value(json_object_get(object, name));
    return wf_arena_cut(a, s ? s : "", WF_CONTACT_ADDRESS_MAX);
}

int wf_button_read(struct wf_button *b, struct wf_arena *a, const char *body, struct wf_err *err)
{
    bool slack = *body != '{';
    struct wf_arena tree;
    char *payload = NULL;
    size_t len = strlen(body);
    json_error_t e;
    json_t *root;
    if (slack && (wf_url_param(body, "payload", a, &payload, &len, NULL) != WF_OK || !payload))
        return wf_fail(err, WF_INVALID_ARGUMENT, "the form has no payload");
    wf_arena_init(&tree, TREE_MAX);
    if (wf_json_tree(slack ? payload : body, len, 0, &tree, &root, &e) != WF_OK)
        root = NULL;
    const json_t *action = slack ? json_array_get(json_object_get(root, "actions"), 0)
                                 : json_object_get(root, "context");
    const char *word = member(a, action, "name");
    *b = (struct wf_button){.channel = slack ? WF__CHANNEL__SLACK : WF__CHANNEL__MATTERMOST,
                            .answer = strcmp(word, "ack") == 0       ? WF__ANSWER__ACKNOWLEDGE
                                      : strcmp(word, "resolve") == 0 ? WF__ANSWER__RESOLVE
                                                                     : WF__ANSWER__UNSPECIFIED,
                            .token = member(a, action, "value")};
    b->member = slack ? member(a, json_object_get(root, "user"), "id")
                      : wf_arena_printf(a, "@%s", member(a, root, "user_name"));
    wf_arena_free(&tree);
    return b->answer ? WF_OK : wf_fail(err, WF_INVALID_ARGUMENT, "this is no button of an alert");
}

bool wf_button_signed(struct wf_arena *a, const char *body, const char *secret,
                      const char *timestamp, const char *signature, wf_unix_ms now)
{
    uint8_t mac[WF_HASH_SIZE];
    char hex[WF_HASH_HEX_SIZE];
    if (!*secret || !timestamp || !signature)
        return false;
    long long at = strtoll(timestamp, NULL, 10);
    const char *text = wf_arena_printf(a, "v0:%s:%s", timestamp, body);
    if (at < now / 1000 - FRESH_S || at > now / 1000 + FRESH_S ||
        !HMAC(EVP_sha256(), secret, (int)strlen(secret), (const uint8_t *)text, strlen(text), mac,
              NULL))
        return false;
    const char *right = wf_arena_printf(a, "v0=%s", wf_hex(mac, sizeof mac, hex));
    return strlen(signature) == strlen(right) &&
           CRYPTO_memcmp(signature, right, strlen(right)) == 0;
}

// The text may have a person's display name, which must be no markup.
void wf_button_answer(struct wf_buf *out, const char *text)
{
    wf_buf_puts(out, "{\"response_type\":\"ephemeral\",\"replace_original\":false");
    for (int i = 0; i < 2; i++) {
        wf_buf_printf(out, ",\"%s\":\"", i ? "ephemeral_text" : "text");
        for (const char *p = text; *p; p++)
            wf_buf_putc(out, (unsigned char)*p < ' ' || strchr("\"\\<[", *p) ? ' ' : *p);
        wf_buf_putc(out, '"');
    }
    wf_buf_putc(out, '}');
}
