// SPDX-License-Identifier: Apache-2.0
// The CLI's contexts.yaml. In a file that is accepted, each name finds its own context.
// links: wf_cli
#include "base/assert.h"
#include "config/code/contexts.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    WF_SCOPED_CONTEXTS(c);
    struct wf_err err;
    if (wf_contexts_parse(&c, (struct wf_bytes){data, size}, &err) != WF_OK)
        return 0;
    for (unsigned i = 0; i < c.n; i++)
        WF_ASSERT(wf_contexts_find(&c, c.list[i].name, NULL) == &c.list[i]);
    return 0;
}
