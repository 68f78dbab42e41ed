// SPDX-License-Identifier: Apache-2.0
#include "net/http/usual.h"

#include <nghttp2/nghttp2.h>
#include <string.h>

#include "check.h"

// Nothing checks them later.
static void each_is_a_valid_name_or_value(void **state)
{
    const char *all = (const char *)&wf_usual;

    (void)state;
    assert_int_equal(all[sizeof wf_usual - 1], '\0');
    for (const char *text = all; wf_is_usual(text); text += strlen(text) + 1) {
        assert_true(*text != '\0');
        assert_true(nghttp2_check_header_value((const uint8_t *)text, strlen(text)));
        assert_true(text == wf_usual.grpc ||
                    nghttp2_check_header_name((const uint8_t *)text, strlen(text)));
    }
}

static void other_texts_are_copied(void **state)
{
    char same[] = "content-type";
    struct wf_arena a;

    (void)state;
    wf_arena_init(&a, 0);
    assert_ptr_equal(wf_usual_or_copy(&a, wf_usual.status), wf_usual.status);
    assert_ptr_equal(wf_usual_or_copy(&a, wf_usual.index), wf_usual.index);
    const char *copy = wf_usual_or_copy(&a, same);
    same[0] = 'x';
    assert_string_equal(copy, "content-type");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_is_a_valid_name_or_value),
        cmocka_unit_test(other_texts_are_copied),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
