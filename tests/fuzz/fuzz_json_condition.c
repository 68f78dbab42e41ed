// SPDX-License-Identifier: Apache-2.0
// links: wf_probe
// A probe's JSON condition on the first line, then the target's body.
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "domain/pager/json_condition.h"
#include "inbound/probe/json_check.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const uint8_t *body = size ? memchr(data, '\n', size) : NULL;
    char *text = body ? strndup((const char *)data, (size_t)(body - data)) : NULL;
    if (!text)
        return 0;
    struct wf_check_spec spec = {.json_conditions = (const char *[]){text}, .n_json_conditions = 1};
    struct wf_check_result r = {0};
    struct wf_json_condition condition;
    bool valid = !wf_json_condition_parse(text, &condition);
    wf_check_judge_json(&spec, (struct wf_bytes){body, size - (size_t)(body - data)}, &r);
    WF_ASSERT(valid ? r.error != WF_CHECK_INVALID : r.error != WF_CHECK_OK);
    free(text);
    return 0;
}
