// SPDX-License-Identifier: Apache-2.0
// The list of revoked certificates that another node tells. What is one packs to the same bytes.
// links: wf_tls
#include "base/limits/state.h"
#include "net/tls/revoked.h"

#include <stdlib.h>
#include <string.h>

#include "base/assert.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_revoked_entry *entries;
    struct wf_buf again;
    size_t n;
    if (wf_revoked_unpack(data, size, &entries, &n) != WF_OK)
        return 0;
    wf_buf_init(&again, WF_REVOKED_BYTES_MAX);
    wf_revoked_pack(entries, n, &again);
    WF_ASSERT(!again.failed && again.len == size);
    WF_ASSERT(size == 0 || memcmp(again.data, data, size) == 0);
    wf_buf_free(&again);
    free(entries);
    return 0;
}
