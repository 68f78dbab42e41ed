// SPDX-License-Identifier: Apache-2.0
#include "base/text/utf8.h"

#include <string.h>

#include "check.h"

static void accepts_all_lengths(void **state)
{
    (void)state;
    const char *s = "a\xC3\xA9\xE2\x82\xAC\xF0\x9F\x94\xA5";
    assert_true(wf_utf8_valid(s, strlen(s)));
    assert_int_equal(wf_utf8_length(s, strlen(s)), 4);
    assert_true(wf_utf8_valid("", 0));
}

static void stops_at_what_is_malformed(void **state)
{
    (void)state;
    static const struct {
        const char *bytes;
        size_t len, valid;
    } table[] = {
        {"ab\xC0\x80", 4, 2},       // overlong NUL
        {"\xE0\x80\xAF", 3, 0},     // overlong slash
        {"x\xED\xA0\x80", 4, 1},    // surrogate
        {"\xF4\x90\x80\x80", 4, 0}, // past U+10FFFF
        {"\xF5\x80\x80\x80", 4, 0}, // no such first byte
        {"abc\x80", 4, 3},          // lone continuation
        {"abc\xE2\x82", 5, 3},      // cut short
        {"a\0b", 3, 1},             // NUL
        {"\xFF", 1, 0},
    };
    for (size_t i = 0; i < sizeof table / sizeof table[0]; i++)
        assert_int_equal(wf_utf8_valid_prefix(table[i].bytes, table[i].len), table[i].valid);
}

static void a_cut_text_has_whole_characters(void **state)
{
    (void)state;
    char out[8], mixed[] = "\xFF"
                           "a\xE2\x82"
                           "b\xC3\xA9\xA9"
                           "c\xF0\x9F";
    wf_utf8_copy(out, sizeof out, "abc\xE2\x82\xAC\xE2\x82\xAC");
    assert_string_equal(out, "abc\xE2\x82\xAC");
    wf_utf8_copy(out, sizeof out, "");
    assert_string_equal(out, "");
    wf_utf8_mend(mixed);
    assert_string_equal(mixed, "ab\xC3\xA9"
                               "c");
}

static void characters_are_taken_one_by_one(void **state)
{
    (void)state;
    static const uint32_t expected[] = {'a', 0x85, 0x202E, 0x1F525, 0xFFFD, 0, 'z'};
    const char s[] = "a\xC2\x85\xE2\x80\xAE\xF0\x9F\x94\xA5\x9B\0z";
    size_t at = 0;
    for (size_t i = 0; i < sizeof expected / sizeof expected[0]; i++) {
        uint32_t code;
        at += wf_utf8_next(s + at, sizeof s - 1 - at, &code);
        assert_int_equal(code, expected[i]);
    }
    assert_int_equal(at, sizeof s - 1);
}

static void what_drives_a_terminal_is_a_control(void **state)
{
    (void)state;
    static const uint32_t yes[] = {0, 0x1B, 0x7F, 0x85, 0x9B, 0x2028, 0x202E, 0x2066, 0x2069};
    static const uint32_t no[] = {' ', '~', 0xA0, 0x200D, 0x2027, 0x202F, 0x5D0, 0x1F525, 0xFFFD};
    for (size_t i = 0; i < sizeof yes / sizeof yes[0]; i++)
        assert_true(wf_utf8_is_control(yes[i]));
    for (size_t i = 0; i < sizeof no / sizeof no[0]; i++)
        assert_false(wf_utf8_is_control(no[i]));
}

static void what_nobody_sees_is_hidden(void **state)
{
    (void)state;
    static const uint32_t yes[] = {'\t',   0xA0,   0xAD,   0x200B, 0x200D,
                                   0x202E, 0x2060, 0x3164, 0xFEFF, 0xE0041};
    static const uint32_t no[] = {' ', 'a', 0xA1, 0xE9, 0x2014, 0x5D0, 0x4E00, 0xFF08, 0x1F525};
    for (size_t i = 0; i < sizeof yes / sizeof yes[0]; i++)
        assert_true(wf_utf8_is_hidden(yes[i]));
    for (size_t i = 0; i < sizeof no / sizeof no[0]; i++)
        assert_false(wf_utf8_is_hidden(no[i]));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(accepts_all_lengths),
        cmocka_unit_test(stops_at_what_is_malformed),
        cmocka_unit_test(a_cut_text_has_whole_characters),
        cmocka_unit_test(characters_are_taken_one_by_one),
        cmocka_unit_test(what_drives_a_terminal_is_a_control),
        cmocka_unit_test(what_nobody_sees_is_hidden),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
