// SPDX-License-Identifier: Apache-2.0
// links: wf_notify
// The text of a keyring, from a file or another member. An accepted keyring survives its export.
#include <string.h>

#include "base/assert.h"
#include "delivery/notify/key_files.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct wf_pager_key parsed, again;
    WF_SCOPED_BUF(text, WF_KEYRING_TEXT_MAX);

    parsed.n = again.n = 0;
    if (wf_pager_key_parse(&parsed, (struct wf_bytes){data, size}, NULL) != WF_OK)
        return 0;
    WF_ASSERT(wf_pager_key_export(&parsed, &text, NULL) == WF_OK);
    WF_ASSERT(wf_pager_key_parse(&again, (struct wf_bytes){text.data, text.len}, NULL) == WF_OK);
    WF_ASSERT(again.n == parsed.n && strcmp(again.keys[0].id, parsed.keys[0].id) == 0);
    return 0;
}
