// SPDX-License-Identifier: Apache-2.0
// Text with a byte order mark.
#include "check.h"

#include <string.h>

#include "base/text/bom.h"

// Reads a literal as standard input into `text`.
#define READ(literal) read_input((char[]){literal}, sizeof(literal) - 1, &text)

static int read_input(char *bytes, size_t len, struct wf_buf *text)
{
    FILE *in = fmemopen(bytes, len, "r");
    struct wf_err err;

    wf_buf_reset(text);
    int rc = wf_text_file_read("-", in, text, &err);
    fclose(in);
    return rc;
}

static void every_mark_gives_the_same_text(void **state)
{
    WF_SCOPED_BUF(text, 64);

    (void)state;
    assert_int_equal(READ("ë🔥"), WF_OK);
    assert_string_equal(wf_buf_text(&text), "ë🔥");
    assert_int_equal(READ(WF_UTF8_BOM "ë🔥"), WF_OK);
    assert_string_equal(wf_buf_text(&text), "ë🔥");
    assert_int_equal(READ("\xFF\xFE\xEB\0\x3D\xD8\x25\xDD"), WF_OK);
    assert_string_equal(wf_buf_text(&text), "ë🔥");
    assert_int_equal(READ("\xFE\xFF\0\xEB\xD8\x3D\xDD\x25"), WF_OK);
    assert_string_equal(wf_buf_text(&text), "ë🔥");
    assert_int_equal(READ("\xFF\xFE"), WF_OK);
    assert_int_equal(text.len, 0);
}

static void damaged_utf16_stays_as_it_is(void **state)
{
    WF_SCOPED_BUF(text, 64);

    (void)state;
    assert_int_equal(READ("\xFF\xFE#"), WF_OK);
    assert_string_equal(wf_buf_text(&text), "\xFF\xFE#");
}

static void the_limit_applies_to_the_result(void **state)
{
    WF_SCOPED_BUF(text, 10);

    (void)state;
    assert_int_equal(READ("\xFF\xFE\xE5\x65\xE5\x65\xE5\x65"), WF_RESOURCE_EXHAUSTED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_mark_gives_the_same_text),
        cmocka_unit_test(damaged_utf16_stays_as_it_is),
        cmocka_unit_test(the_limit_applies_to_the_result),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
