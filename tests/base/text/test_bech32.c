// SPDX-License-Identifier: Apache-2.0
#include "base/text/bech32.h"

#include <string.h>

#include "check.h"

// The example of c2sp.org/age.
static const char known[] =
    "AGE-SECRET-KEY-1GFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPQ4EGAEX";

static void both_ways(void **state)
{
    uint8_t data[WF_BECH32_BYTES], is[WF_BECH32_BYTES];
    char text[WF_BECH32_MAX];
    (void)state;
    memset(data, 0x42, sizeof data);
    wf_bech32_write("age-secret-key-", data, text);
    assert_int_equal(strcasecmp(text, known), 0);
    assert_int_equal(wf_bech32_read("age-secret-key-", known, is), WF_OK);
    assert_memory_equal(is, data, sizeof is);
    for (int i = 0; i < WF_BECH32_BYTES; i++)
        data[i] = (uint8_t)(i * 37 + 11);
    wf_bech32_write("age", data, text);
    assert_int_equal(wf_bech32_read("age", text, is), WF_OK);
    assert_memory_equal(is, data, sizeof is);
}

static void a_misread_letter_is_found(void **state)
{
    uint8_t data[WF_BECH32_BYTES];
    char text[WF_BECH32_MAX + 1];
    (void)state;
    for (size_t i = 0; i < strlen(known); i++) {
        strcpy(text, known);
        text[i] = text[i] == 'Q' ? 'P' : 'Q';
        assert_int_equal(wf_bech32_read("age-secret-key-", text, data), WF_INVALID_ARGUMENT);
        text[i] = '\0';
        assert_int_equal(wf_bech32_read("age-secret-key-", text, data), WF_INVALID_ARGUMENT);
    }
    strcpy(text, known);
    text[20] = 'y'; // it was a Y: cases are mixed
    assert_int_equal(wf_bech32_read("age-secret-key-", text, data), WF_INVALID_ARGUMENT);
    assert_int_equal(wf_bech32_read("age", known, data), WF_INVALID_ARGUMENT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(both_ways),
        cmocka_unit_test(a_misread_letter_is_found),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
