// SPDX-License-Identifier: Apache-2.0
#include "base/work/crash_table.h"
#include "check.h"

static const wf_unix_ms NOW = INT64_C(1800000000000);
static struct wf_crash_table table;

static int reset(void **state)
{
    (void)state;
    table.n = 0;
    return 0;
}

static struct wf_work probe(const char *name)
{
    return wf_work_of(WF_WORK_PROBE, "", name, 1);
}

static struct wf_work named(enum wf_work_kind kind, const char *name)
{
    return wf_work_of(kind, name, "", 0);
}

static void crash(struct wf_work work, int times)
{
    while (times-- > 0)
        wf_crash_table_count(&table, &work, WF_CAUSE_CRASH, NOW);
}

static bool is_off(struct wf_work work)
{
    return wf_crash_table_blocks(&table, &work);
}

static void the_second_crash_sets_only_that_work_aside(void **state)
{
    (void)state;
    crash(probe("shop"), 1);
    assert_false(is_off(probe("shop")));
    crash(probe("shop"), 1);
    assert_true(is_off(probe("shop")));
    assert_false(is_off(probe("blog")));
    assert_false(is_off(wf_work_of(WF_WORK_WEBHOOK, "", "shop", 1)));
}

static void a_single_crash_is_forgotten(void **state)
{
    (void)state;
    crash(probe("shop"), 1);
    assert_true(wf_crash_table_age(&table, NOW + WF_SET_ASIDE_MS, 0));
    crash(probe("shop"), 1);
    assert_false(is_off(probe("shop")));
}

static void three_probes_set_all_probes_aside_but_providers_do_not(void **state)
{
    static const char *const names[] = {"a", "b", "c"};
    (void)state;
    for (int i = 0; i < 3; i++) {
        assert_false(is_off(probe("other")));
        crash(probe(names[i]), 1);
        crash(named(WF_WORK_PROVIDER, names[i]), 2);
    }
    assert_true(is_off(probe("other")));
    assert_false(is_off(named(WF_WORK_PROVIDER, "other")));
    assert_false(is_off(named(WF_WORK_JOB, "other")));
}

static void work_is_retried_after_an_hour_and_gets_one_chance(void **state)
{
    (void)state;
    crash(probe("shop"), 2);
    assert_false(wf_crash_table_age(&table, NOW + WF_SET_ASIDE_MS, 1));
    assert_true(wf_crash_table_age(&table, NOW + WF_SET_ASIDE_MS, 0));
    assert_false(is_off(probe("shop")));
    crash(probe("shop"), 1);
    assert_true(is_off(probe("shop")));
    assert_true(wf_crash_table_age(&table, NOW - WF_SET_ASIDE_MS, 0)); // the clock was set back
}

static void a_change_is_retried_ever_later(void **state)
{
    struct wf_work work = probe("shop");
    (void)state;
    crash(work, 2);
    assert_false(wf_crash_table_note_version(&table, &work, NOW));
    work.version++;
    assert_true(wf_crash_table_note_version(&table, &work, NOW));
    crash(work, 1);
    work.version++;
    assert_false(wf_crash_table_note_version(&table, &work, NOW));
    assert_true(wf_crash_table_note_version(&table, &work, NOW + WF_RETRY_TRIAL_MS));
}

static void a_crash_before_its_retry_was_saved_counts_for_the_work(void **state)
{
    struct wf_work work = probe("shop");
    (void)state;
    crash(work, 2);
    work.version++;
    crash(work, 1);
    assert_int_equal(table.n, 1);
    assert_false(wf_crash_table_note_version(&table, &work, NOW));

    struct wf_work provider = wf_work_of(WF_WORK_PROVIDER, "sms", WF_WORK_ALL, 1);
    crash(provider, 2);
    crash(wf_work_of(WF_WORK_PROVIDER, "sms", "shop", ++provider.version), 1);
    assert_false(wf_crash_table_note_version(&table, &provider, NOW));
    assert_true(is_off(provider));
}

static void unexplained_crashes_are_reported_and_turn_nothing_off(void **state)
{
    (void)state;
    crash(named(WF_WORK_UNKNOWN, ""), 9);
    assert_false(is_off(probe("shop")));
    assert_int_equal(wf_crash_table_unreported(&table, NOW, 1000)->state, WF_CRASH_COUNTED);
    assert_true(wf_crash_table_age(&table, NOW + WF_SET_ASIDE_MS, 0));
    assert_null(wf_crash_table_unreported(&table, NOW + WF_SET_ASIDE_MS, 1000));
    crash(named(WF_WORK_UNKNOWN, WF_UNCLEAN_EXIT), 3);
    assert_null(wf_crash_table_unreported(&table, NOW, 0));
    crash(named(WF_WORK_UNKNOWN, WF_UNCLEAN_EXIT), 1);
    assert_non_null(wf_crash_table_unreported(&table, NOW, 1000));
}

static void a_crash_is_reported_unless_its_work_is_set_aside(void **state)
{
    (void)state;
    crash(probe("shop"), 1);
    assert_null(wf_crash_table_unreported(&table, NOW, 1000));
    assert_non_null(wf_crash_table_unreported(&table, NOW + 1000, 1000));
    crash(probe("shop"), 1);
    assert_null(wf_crash_table_unreported(&table, NOW + 1000, 1000));
    crash(probe("shop"), 1); // setting it aside has not helped
    assert_non_null(wf_crash_table_unreported(&table, NOW, 1000));
}

static void scattered_crashes_turn_nothing_off_and_do_not_overflow(void **state)
{
    (void)state;
    for (int i = 0; i < WF_CRASH_ROWS + 20; i++)
        crash(named(WF_WORK_CALL, (char[]){(char)('!' + i), '\0'}), 1);
    assert_false(is_off(probe("shop")));
    assert_int_equal(table.n, WF_CRASH_ROWS);
}

static void a_provider_is_set_aside_only_if_it_also_crashes_without_the_text(void **state)
{
    const struct wf_work with_text = wf_work_of(WF_WORK_PROVIDER, "sms", "shop", 1);
    struct wf_work plain = wf_work_of(WF_WORK_PROVIDER, "sms", WF_WORK_ALL, 1);
    (void)state;
    crash(with_text, 1);
    assert_true(wf_crash_table_suspects(&table, &with_text));
    assert_false(is_off(plain));
    crash(plain, 1);
    assert_false(wf_crash_table_suspects(&table, &with_text));
    assert_true(is_off(plain));
    plain.version++;
    assert_true(wf_crash_table_note_version(&table, &plain, NOW));
    assert_false(is_off(with_text));
}

static void scopes_nest(void **state)
{
    const struct wf_work outer = probe("shop"), inner = named(WF_WORK_PROVIDER, "sms");
    (void)state;
    WF_WORKING_ON(&outer);
    struct wf_work_scope scope = wf_work_enter(&inner, WF_HANG_LOOP);
    assert_int_equal(wf_work_current().kind, WF_WORK_PROVIDER);
    wf_work_leave(&scope);
    assert_int_equal(wf_work_current().kind, WF_WORK_PROBE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(the_second_crash_sets_only_that_work_aside, reset),
        cmocka_unit_test_setup(a_single_crash_is_forgotten, reset),
        cmocka_unit_test_setup(three_probes_set_all_probes_aside_but_providers_do_not, reset),
        cmocka_unit_test_setup(work_is_retried_after_an_hour_and_gets_one_chance, reset),
        cmocka_unit_test_setup(a_change_is_retried_ever_later, reset),
        cmocka_unit_test_setup(a_crash_before_its_retry_was_saved_counts_for_the_work, reset),
        cmocka_unit_test_setup(unexplained_crashes_are_reported_and_turn_nothing_off, reset),
        cmocka_unit_test_setup(a_crash_is_reported_unless_its_work_is_set_aside, reset),
        cmocka_unit_test_setup(scattered_crashes_turn_nothing_off_and_do_not_overflow, reset),
        cmocka_unit_test_setup(a_provider_is_set_aside_only_if_it_also_crashes_without_the_text,
                               reset),
        cmocka_unit_test_setup(scopes_nest, reset),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
