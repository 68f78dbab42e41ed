// SPDX-License-Identifier: Apache-2.0
// The XML that an S3 server returns.
// links: wf_daemon
#include "base/assert.h"
#include "daemon/backup/s3_reply.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_s3_reply reply;
    if (wf_s3_reply_parse((struct wf_bytes){data, size}, &reply))
        WF_ASSERT(reply.root && reply.keys->len <= size);
    for (const char *c = reply.message; c && *c; c++)
        WF_ASSERT(g_ascii_isprint(*c));
    wf_s3_reply_free(&reply);
    return 0;
}
