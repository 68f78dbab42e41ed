// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "check.h"
#include "net/rpc/json_tree.h"

// Parses one long token with every size of memory, until it fits.
static void squeeze(const char *before, const char *after)
{
    static char text[40000];
    struct wf_arena a;
    json_error_t e;
    json_t *j;
    int rc = WF_RESOURCE_EXHAUSTED;
    size_t max;
    memset(text, '1', sizeof text);
    memcpy(text, before, strlen(before));
    memcpy(text + sizeof text - strlen(after), after, strlen(after));
    for (max = 1000; rc == WF_RESOURCE_EXHAUSTED; max += 3000) {
        wf_arena_init(&a, max);
        rc = wf_json_tree(text, sizeof text, 0, &a, &j, &e);
        assert_int_equal(json_array_size(j), rc == WF_OK);
        wf_arena_reset(&a);
    }
    assert_int_equal(rc, WF_OK);
    assert_true(max > sizeof text);
}

static void memory_may_end_inside_a_string(void **state)
{
    (void)state;
    squeeze("[\"", "\"]");
}

static void memory_may_end_inside_a_number(void **state)
{
    (void)state;
    squeeze("[0.", "]");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(memory_may_end_inside_a_string),
        cmocka_unit_test(memory_may_end_inside_a_number),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
