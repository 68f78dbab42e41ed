// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "domain/pager/match/pattern.h"

static bool matches(const char *pattern, const char *text)
{
    int64_t steps = 1000000;

    assert_null(wf_pattern_fault(pattern));
    return wf_pattern_matches(pattern, text, &steps);
}

static void a_pattern_matches_whole_texts(void **state)
{
    (void)state;
    static const char *const cases[][3] = {// a pattern, what it matches, and what not
                                           {"db|web", "web", "dbx"},
                                           {"", "", "a"},
                                           {"^a$|", "a", "aa"},
                                           {"a^b|c", "c", "ab"},
                                           {"\\d+\\.\\w\\s\\S", "10._ x", "10x_ x"},
                                           {"(?i)d[a-c][^x]", "DBy", "DBX"},
                                           {".[ä-ü]", "€ö", "€o"},
                                           {"[]a-]+?", "]-a", "b"},
                                           {"(?:a{x)*", "a{x", "a"}};

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        if (!matches(cases[i][0], cases[i][1]) || matches(cases[i][0], cases[i][2]))
            fail_msg("%s", cases[i][0]);
}

static void what_is_not_known_is_refused(void **state)
{
    (void)state;
    static const char *const wrong[] = {"*",           "a**",
                                        "(",           ")",
                                        "[a",          "[a-",
                                        "[b-a]",       "\\",
                                        "\\1",         "\\pL",
                                        "(?=a)",       "[[:alpha:]]",
                                        "a{2,1}",      "a{99999999999}",
                                        "(a{40}){40}", "(((((((((((((((((a)))))))))))))))))"};

    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++)
        if (!wf_pattern_fault(wrong[i]))
            fail_msg("%s", wrong[i]);
}

static void work_is_bounded(void **state)
{
    (void)state;
    char text[256] = "";
    int64_t steps = 5000;

    memset(text, 'a', 255);
    assert_false(wf_pattern_matches("(a*)*b", text, &steps));
    assert_true(steps > 0);
    assert_false(wf_pattern_matches("(.*){300}", text, &steps));
    assert_in_range(-steps, 1, 1025);
    assert_non_null(wf_pattern_fault("(a{999}){0}(a{999}){0}"));
}

static void draw(char *out, unsigned *seed, int depth)
{
    static const char *const atoms[] = {"a", "b", ".", "[^a]"};
    static const char *const times[] = {"", "", "*", "+", "?", "{2}", "{0,2}", "{2,}", "{1,2}"};

    for (int n = rand_r(seed) % 3; n >= 0; n--) {
        bool group = depth > 0 && rand_r(seed) % 3 == 0;
        strcat(out, group ? "(" : atoms[rand_r(seed) % 4]);
        if (group)
            draw(out, seed, depth - 1);
        strcat(out, group ? ")" : "");
        strcat(out, times[rand_r(seed) % 9]);
        strcat(out, n > 0 && rand_r(seed) % 3 == 0 ? "|" : "");
    }
}

static void the_c_library_agrees(void **state)
{
    (void)state;
    for (unsigned round = 0, seed = 1; round < 500; round++) {
        char pattern[1024] = "";
        regmatch_t m;
        regex_t re;
        draw(pattern, &seed, 2);
        assert_int_equal(regcomp(&re, pattern, REG_EXTENDED), 0);
        for (int bits = 1; bits < 64; bits++) {
            char text[8] = "";
            int n = 0;
            for (; bits >> n > 1; n++)
                text[n] = "ab"[bits >> n & 1];
            if (matches(pattern, text) !=
                (regexec(&re, text, 1, &m, 0) == 0 && m.rm_eo - m.rm_so == n))
                fail_msg("%s on %s", pattern, text);
        }
        regfree(&re);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_pattern_matches_whole_texts),
        cmocka_unit_test(what_is_not_known_is_refused),
        cmocka_unit_test(work_is_bounded),
        cmocka_unit_test(the_c_library_agrees),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
