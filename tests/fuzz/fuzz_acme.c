// SPDX-License-Identifier: Apache-2.0
// An ACME server's responses. No input can hold a certificate for the order's random key.
// links: wf_acme
#include "../daemon/acme/script.h"
#include "base/assert.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_err err = {0};
    int rc = script_run((const char *)data, size, &err);
    WF_ASSERT(rc != WF_OK && *err.msg);
    return 0;
}
