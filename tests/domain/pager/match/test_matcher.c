// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include "domain/pager/match/matcher.h"

static bool matches(const char *matcher, int64_t steps)
{
    Wf__Label label = WF__LABEL__INIT, *labels = &label;
    Wf__Signal s = WF__SIGNAL__INIT;

    label.name = "source";
    label.value = "db\"1";
    s.labels = &labels;
    s.n_labels = 1;
    s.severity = WF__ALERT_SEVERITY__WARNING;
    assert_null(wf_matcher_fault(matcher));
    return wf_matchers_match(&matcher, 1, "web", &s, &steps);
}

static void matchers_are_alertmanagers(void **state)
{
    (void)state;
    assert_true(matches(" source = \"db\\\"1\" ", 1000));
    assert_true(matches("source=~db.\\d", 1000) && matches("source=~\"db.\\\\d\"", 1000));
    assert_true(matches("env=", 1000) && matches("env!=prod", 1000));
    assert_true(matches("severity=warning", 1000) && matches("service!~w", 1000));
    assert_false(matches("service!=web", 1000) || matches("env=~.+", 1000));
}

static void a_negation_without_steps_is_no_match(void **state)
{
    (void)state;
    assert_false(matches("service!~web", 15));
}

static void wrong_ones_are_refused(void **state)
{
    (void)state;
    static const char *const wrong[] = {"",      "a",     "=b",    "a!b",         "a~b",
                                        "{a=b}", "a=\"b", "a=b\"", "a=\"b\",c=d", "a=~("};

    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++)
        if (!wf_matcher_fault(wrong[i]))
            fail_msg("%s", wrong[i]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(matchers_are_alertmanagers),
        cmocka_unit_test(a_negation_without_steps_is_no_match),
        cmocka_unit_test(wrong_ones_are_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
