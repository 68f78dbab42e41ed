// SPDX-License-Identifier: Apache-2.0
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/probes.h"
#include "check.h"
#include "domain/pager/match/pattern.h"
#include "inbound/probe/body.h"
#include "inbound/probe/charset.h"

#define BYTES(literal) ((struct wf_bytes){(const uint8_t *)(literal), sizeof(literal) - 1})

static struct wf_check_result result;

static bool search(const char *type, struct wf_bytes body, const char *expect, const char *pattern,
                   size_t part)
{
    struct wf_check_spec spec = {.expect = expect, .pattern = pattern};
    struct wf_body_search *s = wf_body_search_new(&spec, type);

    assert_non_null(s);
    for (size_t at = 0; at < body.len; at += part)
        wf_body_search_feed(
            s, (struct wf_bytes){body.data + at, body.len - at < part ? body.len - at : part});
    result = (struct wf_check_result){0};
    wf_body_search_finish(s, &result);
    wf_body_search_free(s);
    return result.error == WF_CHECK_OK;
}

// Searches for the word as text and as pattern, in one part and byte by byte.
static bool contains(const char *type, struct wf_bytes body, const char *word)
{
    bool found = search(type, body, word, "", body.len);

    assert_int_equal(search(type, body, word, "", 1), found);
    assert_int_equal(search(type, body, "", word, body.len), found);
    assert_int_equal(search(type, body, "", word, 1), found);
    return found;
}

static void declared_character_sets_are_converted(void **state)
{
    (void)state;
    assert_true(contains("text/html; charset=ISO-8859-1", BYTES("\x81 5 \x80"), "5 €"));
    assert_true(contains("text/html;Charset=\"koi8-r\"", BYTES("\xc4\xc1"), "да"));
    assert_true(contains("text/plain; charset=windows-1255", BYTES("\xeb\xef"), "כן"));
    assert_true(contains("text/plain; charset=iso-2022-jp", BYTES("\x1b$B@5>o\x1b(B"), "正常"));
    assert_true(
        contains("", BYTES("<meta name=a><META charset='gb2312'>\xd5\xfd\xb3\xa3"), "正常"));
    assert_true(contains("", BYTES("<meta content=\"text/html; charset=cp1251\">\xe4\xe0"), "да"));
    assert_true(contains("", BYTES("<?xml version='1.0' encoding='ISO-8859-2'?>\xb3"), "ł"));
    assert_true(contains("text/plain; charset=utf-8", BYTES("\xff\xfeo\0k\0"), "ok"));
    assert_true(contains("", BYTES("\xfe\xff\0o\0k"), "ok"));
    assert_true(search("", BYTES("\xef\xbb\xbfok"), "", "^ok$", 1));
    assert_false(contains("text/html; charset=koi8-r", BYTES("\xe4\xe0"), "да"));
}

static void wrong_and_missing_declarations_are_tolerated(void **state)
{
    (void)state;
    assert_true(contains("text/html; charset=ISO-8859-1", BYTES("grün"), "grün"));
    assert_true(contains("text/html; charset=nonsense", BYTES("grün"), "grün"));
    assert_true(contains("text/html", BYTES("gr\xfcn"), "grün"));
    assert_false(search("text/html", BYTES("db ✗"), "", "^[^✗]*$", 1));
}

static void a_match_may_span_blocks(void **state)
{
    static const uint8_t word[] = {0x90, 0xb3, 0x8f, 0xed};
    uint8_t body[2 * WF_CHARSET_PREFIX];

    (void)state;
    for (size_t before = 0; before <= sizeof word; before++) {
        memset(body, ' ', sizeof body);
        memcpy(body + WF_CHARSET_PREFIX - before, word, sizeof word);
        assert_true(
            contains("a/b; charset=Shift_JIS", (struct wf_bytes){body, sizeof body}, "正常"));
    }
}

static void patterns_reach_the_end_of_a_long_page(void **state)
{
    WF_SCOPED_BUF(page, WF_CHECK_BODY_MAX);

    (void)state;
    for (int i = 0; page.len < WF_CHECK_STEPS * 2; i++)
        wf_buf_printf(&page, "<li>item %d: 正常</li>\n", i);
    wf_buf_puts(&page, "Imprint 2024");
    struct wf_bytes body = {page.data, page.len};
    assert_true(search("", body, "Imprint", "(?i)^<li>.*正.*imprint \\d+$", 16000));
    assert_false(search("", body, "", "</li>$", 16000));
    assert_string_equal(result.detail, "the body does not match the pattern");
    assert_false(search("", body, "", "[0-4].{100}!", 16000));
    assert_non_null(strstr(result.detail, "takes too long"));
}

// The last pattern has more states than the search caches.
static void a_search_agrees_with_a_whole_match(void **state)
{
    static const char *const patterns[] = {"^$",       "^a|b$",   "(ab|ä)+ü$",
                                           "[ä-ö]{4}", "[^ö]{9}", "a.{9}b$"};
    static const char *const letters[] = {"a", "b", "ä", "é", "ö", "ü"};
    unsigned seed = 1;

    (void)state;
    for (size_t i = 0; i < 3000; i++) {
        const char *pattern = patterns[i % 6];
        char whole[64];
        int64_t steps = INT32_MAX;
        WF_SCOPED_BUF(text, 2048);
        for (size_t n = 0; n < i / 6; n++)
            wf_buf_puts(&text, letters[rand_r(&seed) % 6]);
        snprintf(whole, sizeof whole, ".*(%s).*", pattern);
        bool matches = wf_pattern_matches(whole, wf_buf_text(&text), &steps);
        assert_int_equal(search("", (struct wf_bytes){text.data, text.len}, "", pattern, 7),
                         matches);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(declared_character_sets_are_converted),
        cmocka_unit_test(wrong_and_missing_declarations_are_tolerated),
        cmocka_unit_test(a_match_may_span_blocks),
        cmocka_unit_test(patterns_reach_the_end_of_a_long_page),
        cmocka_unit_test(a_search_agrees_with_a_whole_match),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
