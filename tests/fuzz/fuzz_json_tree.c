// SPDX-License-Identifier: Apache-2.0
// The fast parser of alert bodies must accept what jansson does, and build the same tree.
// links: wf_rpc
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "net/rpc/json_tree.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_arena arena;
    json_error_t e;
    json_t *tree;

    wf_arena_init(&arena, SIZE_MAX / 2);
    int rc = wf_json_tree((const char *)data, size, JSON_DECODE_ANY, &arena, &tree, &e);
    json_t *expected = json_loadb((const char *)data, size, JSON_DECODE_ANY, NULL);
    WF_ASSERT((rc == WF_OK) == (expected != NULL));
    if (expected) { // the texts also compare the order of members
        char *got = json_dumps(tree, JSON_ENCODE_ANY);
        char *wanted = json_dumps(expected, JSON_ENCODE_ANY);
        WF_ASSERT(got && wanted && strcmp(got, wanted) == 0);
        free(got);
        free(wanted);
    }
    json_decref(expected);
    wf_arena_reset(&arena);
    return 0;
}
