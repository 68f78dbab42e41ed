// SPDX-License-Identifier: Apache-2.0
// What a load balancer sends first. The bytes behind a header change nothing.
// links: wf_tls
#include <string.h>

#include "base/assert.h"
#include "net/tls/proxy_header.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sockaddr_storage client, again;
    size_t n = wf_proxy_header_read((struct wf_bytes){data, size}, &client);
    WF_ASSERT(n <= size && wf_proxy_header_read((struct wf_bytes){data, n}, &again) == n);
    WF_ASSERT(memcmp(&client, &again, sizeof client) == 0);
    return 0;
}
