// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <string.h>

#include "domain/pager/match/labels.h"
#include "domain/pager/match/matcher.h"
#include "domain/pager/match/signal.h"

static struct wf_arena arena;

static const char *xs(size_t n)
{
    return memset(wf_arena_calloc(&arena, n + 1, 1), 'x', n);
}

// Fits a signal with oversized text, and n labels that have so many different names.
static const Wf__Signal *fit(size_t n, size_t names, size_t name_size, size_t value_size)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    Wf__Label *labels = wf_arena_calloc(&arena, n, sizeof *labels);

    s.key = xs(WF_ALERT_KEY_MAX);
    s.summary = s.source = s.details = s.runbook_url = xs(20000);
    s.url = wf_arena_printf(&arena, "https://%s", xs(WF_URL_MAX - 8));
    s.labels = wf_arena_calloc(&arena, n, sizeof *s.labels);
    for (size_t i = 0; i < n; i++) {
        wf__label__init(&labels[i]);
        labels[i].name = wf_arena_printf(&arena, "l%zu%s", i % names, xs(name_size));
        labels[i].value = wf_arena_printf(&arena, "%zu%s", i, xs(value_size));
        s.labels[s.n_labels++] = &labels[i];
    }
    const Wf__Signal *once = wf_signal_fit(&arena, &s), *twice = wf_signal_fit(&arena, once);
    assert_true(wf__signal__get_packed_size(once) <= (size_t)WF_SIGNAL_BYTES);
    assert_int_equal(wf__signal__get_packed_size(once), wf__signal__get_packed_size(twice));
    assert_true(wf_labels_equal(once, twice));
    return once;
}

#define assert_match(s, matcher, result)                                                           \
    assert_int_equal(wf_matchers_test((const char *[]){matcher}, 1, "web", s, WF_ANY_RECIPIENT,    \
                                      &(int64_t){1000000}),                                        \
                     WF_MATCH_##result)

static void values_are_cut_before_labels_are_dropped(void **state)
{
    (void)state;
    wf_arena_init_sure(&arena);
    assert_false(fit(256, 256, 40, 100)->labels[255]->cut);
    assert_false(fit(5, 5, 0, 4000)->labels[4]->cut);
    assert_int_equal(fit(256, 256, 40, 5000)->n_labels, 256);
    assert_true(fit(3000, 3000, 200, 200)->dropped_labels > 0);
    assert_true(fit(3000, 2, 0, 200)->labels[1]->cut);
    assert_string_equal(wf_signal_cuts(&arena, fit(1026, 1026, 0, 0)),
                        "the summary; the source; the details; 2 labels dropped (l1024, l1025)");
    wf_arena_free(&arena);
}

static void a_match_that_depends_on_a_cut_is_unknown(void **state)
{
    (void)state;
    wf_arena_init_sure(&arena);
    const Wf__Signal *many = fit(1100, 1100, 0, 0), *wide = fit(1, 1, 0, 5000),
                     *list = fit(3, 1, 0, 0);
    assert_match(many, "l1000=1000", YES);
    assert_match(many, "env!=prod", UNKNOWN);
    assert_match(many, "env=", UNKNOWN);
    assert_match(wide, "env!=prod", YES);
    assert_match(wide, "l0!=prod", YES);
    assert_match(wide, "l0=~0x.*", YES);
    assert_match(wide, "l0=~0x+", UNKNOWN);
    assert_match(wide, "l0!~.*prod", UNKNOWN);
    assert_match(wide, "summary!~.*prod.*", UNKNOWN);
    assert_match(list, "l0=2", YES);
    assert_match(list, "l0!=2", NO);
    assert_match(list, "l0!=3", YES);
    assert_match(fit(1100, 1, 0, 0), "l0!=1099", UNKNOWN);
    wf_arena_free(&arena);
}

static void an_odd_runbook_is_kept_but_is_no_link(void **state)
{
    (void)state;
    Wf__Signal s = WF__SIGNAL__INIT;

    wf_arena_init_sure(&arena);
    s.runbook_url = " https://wiki/Disk full\n";
    assert_string_equal(wf_signal_fit(&arena, &s)->runbook_url, "https://wiki/Disk%20full");
    s.runbook_url = s.url = "javascript:x";
    const Wf__Signal *odd = wf_signal_fit(&arena, &s);
    assert_string_equal(odd->url, "");
    assert_string_equal(odd->runbook_url, "");
    assert_string_equal(odd->runbook_text, "javascript:x");
    wf_arena_free(&arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(values_are_cut_before_labels_are_dropped),
        cmocka_unit_test(a_match_that_depends_on_a_cut_is_unknown),
        cmocka_unit_test(an_odd_runbook_is_kept_but_is_no_link),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
