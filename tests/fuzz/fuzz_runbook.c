// SPDX-License-Identifier: Apache-2.0
// A runbook's .md file. Its text is valid, within the limit, and stays the same when it is read again.
// links: wf_code
#include <string.h>

#include "base/assert.h"
#include "base/limits/runbooks.h"
#include "base/text/utf8.h"
#include "config/code/runbook_files.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const char *text;
    const char *again;
    struct wf_arena a;
    struct wf_err err;

    wf_arena_init_sure(&a);
    if (wf_runbook_decode(&a, (struct wf_bytes){data, size}, &text, &err) == WF_OK) {
        size_t len = strlen(text);
        WF_ASSERT(len > 0 && len <= WF_RUNBOOK_BYTES_MAX && wf_utf8_valid(text, len));
        int rc = wf_runbook_decode(&a, (struct wf_bytes){(const uint8_t *)text, len}, &again, &err);
        WF_ASSERT(rc == WF_OK && strcmp(text, again) == 0 && !strchr(text, '\r'));
    }
    wf_arena_free(&a);
    return 0;
}
