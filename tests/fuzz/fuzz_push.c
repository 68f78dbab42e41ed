// SPDX-License-Identifier: Apache-2.0
// What a browser gives as its subscription: its key, and the endpoint behind that. libcurl must find
// the host in the part of the endpoint that we take for its origin.
// links: wf_notify
#include <curl/curl.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "delivery/notify/web_push.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

// Returns NULL if it is no URL.
static char *part_of(const char *url, CURLUPart which)
{
    CURLU *u = curl_url();
    char *part = NULL;
    if (curl_url_set(u, CURLUPART_URL, url, 0) == CURLUE_OK)
        curl_url_get(u, which, &part, CURLU_DEFAULT_PORT);
    curl_url_cleanup(u);
    return part;
}

static void compare(const char *endpoint, size_t n, CURLUPart which)
{
    char *origin = strndup(endpoint, n);
    char *ours = part_of(origin, which), *dialled = part_of(endpoint, which);
    WF_ASSERT(!dialled || (ours && strcmp(ours, dialled) == 0));
    curl_free(ours);
    curl_free(dialled);
    free(origin);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    Wf__PushSubscription to = WF__PUSH_SUBSCRIPTION__INIT;
    uint8_t key[WF_PUSH_KEY_SIZE], body[WF_PUSH_BODY_MAX];
    if (size < sizeof key)
        return 0;
    char *endpoint = strndup((const char *)data + sizeof key, size - sizeof key);
    size_t n = wf_push_origin(endpoint);
    if (n > 0) {
        compare(endpoint, n, CURLUPART_HOST);
        compare(endpoint, n, CURLUPART_PORT);
    }
    free(endpoint);
    to.p256dh = (ProtobufCBinaryData){sizeof key, memcpy(key, data, sizeof key)};
    to.auth = (ProtobufCBinaryData){WF_PUSH_AUTH_SIZE, key};
    wf_push_encrypt(&to, &(struct wf_push_draw){{1}, {2}}, "{}", body);
    return 0;
}
