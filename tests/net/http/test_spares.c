// SPDX-License-Identifier: Apache-2.0
#include "net/http/spares.h"

#include <malloc.h>
#include <stdlib.h>

#include "check.h"

static void a_block_is_never_too_small(void **state)
{
    struct wf_spares s = {0};

    (void)state;
    for (size_t given = 1; given < 600; given++) {
        wf_spares_give(&s, malloc(given));
        for (size_t n = given > 20 ? given - 20 : 0; n < given + 20; n++) {
            void *block = wf_spares_take(&s, n);
            assert_true(malloc_usable_size(block) >= n);
            wf_spares_give(&s, block);
        }
    }
    wf_spares_give(&s, NULL);
    wf_spares_clear(&s);
}

static void blocks_are_used_again_and_few_are_kept(void **state)
{
    enum { SIZE = 200 };
    struct wf_spares s = {0};

    (void)state;
    for (int i = 0; i < 2 * WF_SPARES_BYTES / SIZE; i++)
        wf_spares_give(&s, malloc(SIZE));
    assert_in_range(s.bytes, WF_SPARES_BYTES - 2 * SIZE, WF_SPARES_BYTES);
    size_t before = s.bytes;
    free(wf_spares_take(&s, SIZE));
    assert_int_equal(s.bytes, before - SIZE);
    wf_spares_clear(&s);
    assert_int_equal(s.bytes, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_block_is_never_too_small),
        cmocka_unit_test(blocks_are_used_again_and_few_are_kept),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
