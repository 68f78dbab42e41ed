// SPDX-License-Identifier: Apache-2.0
// X-Forwarded-For. Nothing that a client sends changes the address that its proxy appends.
// links: wf_http
#include <stdio.h>

#include "base/assert.h"
#include "net/http/forwarded.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char value[512];
    const struct wf_header header = {"x-forwarded-for", value};
    struct sockaddr_in6 client;
    int len = snprintf(value, sizeof value, "%.*s", size < 400 ? (int)size : 400,
                       size ? (const char *)data : "");

    (void)wf_forwarded_client("10.0.0.0/8", "10.0.0.1:5", &header, 1, &client);
    snprintf(value + len, sizeof value - (size_t)len, ", 192.0.2.1");
    WF_ASSERT(wf_forwarded_client("10.0.0.0/8", "10.0.0.1:5", &header, 1, &client));
    WF_ASSERT(client.sin6_addr.s6_addr32[3] == htonl(0xc0000201));
    return 0;
}
