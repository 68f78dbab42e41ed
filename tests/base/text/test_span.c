// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include "base/text/span.h"
#include "base/text/value.h"

static void durations_are_readable_and_parse_back(void **state)
{
    (void)state;
    assert_string_equal(WF_SPAN(0), "0s");
    assert_string_equal(WF_SPAN(5400000), "1h30m");
    assert_string_equal(WF_SPAN(7776000000), "90d");
    assert_string_equal(WF_SPAN(INT64_MIN), "-106751991167d7h12m55s808ms");
    for (int64_t ms = 1, back; ms < 1000000000000; ms = ms * 3 + 1) {
        assert_true(wf_parse_duration(WF_SPAN(ms), &back));
        assert_int_equal(back, ms);
    }
}

static void each_style_has_its_text(void **state)
{
    static const struct {
        int64_t ms;
        const char *text[4]; // from WF_SPAN_ONE_UNIT on
    } cases[] = {
        {0, {"0s", "0 ms", "1 min", "1 min"}},
        {999, {"0s", "999 ms", "1 min", "1 min"}},
        {89999, {"89s", "1 min", "1 min", "1 min"}},
        {90000, {"90s", "1 min", "2 min", "1 min"}},
        {3570000, {"3570s", "59 min", "1 h", "59 min"}},
        {5400000, {"90m", "90 min", "1 h 30 min", "1 h 30 min"}},
        {-7200000, {"-2h", "-2 h", "1 min", "1 min"}},
        {172800000, {"2d", "2 days", "48 h", "48 h"}},
        {259200000, {"3d", "3 days", "72 h", "3 days"}},
        {INT64_MIN, {"-9223372036854775s", "-292471208 years", "1 min", "1 min"}},
        {INT64_MAX,
         {"9223372036854775s", "292471208 years", "2562047788015 h 13 min", "106751991167 days"}},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        for (enum wf_span_style s = WF_SPAN_ONE_UNIT; s <= WF_SPAN_ELAPSED; s++)
            assert_string_equal(WF_SPAN_AS(cases[i].ms, s), cases[i].text[s - WF_SPAN_ONE_UNIT]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(durations_are_readable_and_parse_back),
                                       cmocka_unit_test(each_style_has_its_text)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
