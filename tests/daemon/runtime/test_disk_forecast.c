// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/disk_forecast.h"

#include <glib.h>
#include <unistd.h>

#include "check.h"

#define HOUR  INT64_C(3600000)
#define DAY   (24 * HOUR)
#define START (20000 * DAY)
#define MB    INT64_C(1000000)
#define GB    (1000 * MB)

static wf_unix_ms see(struct wf_disk_forecast *f, int64_t hour, int64_t headroom)
{
    (void)wf_disk_forecast_add(f, START + hour * HOUR, headroom);
    return wf_disk_forecast_judge(f, START + hour * HOUR, headroom);
}

// Backups grow in steps, and need a temporary file.
static void steady_growth_is_announced_weeks_ahead_and_once(void **)
{
    struct wf_disk_forecast f = {};
    int64_t first = 0;
    for (int64_t hour = 0; hour < 200 * 24; hour++) {
        int64_t headroom = 9600 * MB - hour * MB - hour / 48 * 48 * MB;
        bool was = f.warning;
        (void)wf_disk_forecast_add(&f, START + hour * HOUR, headroom - (hour % 48 ? 0 : GB));
        wf_unix_ms full_at = see(&f, hour, headroom);
        assert_true(f.warning || !was);
        if (f.warning && !was) {
            first = hour / 24;
            assert_in_range(full_at, START + 196 * DAY, START + 204 * DAY);
        }
    }
    assert_in_range(200 - first, 25, 32);
}

static void fast_growth_is_announced_within_hours(void **)
{
    struct wf_disk_forecast f = {};
    int64_t hour = 0;
    for (; hour < 500; hour++)
        assert_int_equal(see(&f, hour, 40 * GB), 0);
    for (; !f.warning; hour++)
        (void)see(&f, hour, 40 * GB - (hour - 499) * GB);
    assert_in_range(hour, 502, 508);
}

static void one_large_file_is_no_trend(void **)
{
    for (int64_t at = 1; at < 400; at += 7) {
        struct wf_disk_forecast f = {};
        for (int64_t hour = 0; hour < 500; hour++) {
            assert_int_equal(see(&f, hour, hour < at ? 40 * GB : 2 * GB), 0);
            assert_false(f.warning);
        }
    }
}

static void a_nearly_full_disk_needs_no_history_and_a_larger_one_ends_the_warning(void **)
{
    struct wf_disk_forecast f = {};
    assert_int_equal(see(&f, 0, -GB), 0);
    assert_true(f.warning);
    (void)see(&f, 0, 300 * MB);
    assert_true(f.warning);
    (void)see(&f, 0, GB);
    assert_false(f.warning);
    (void)see(&f, 0, 300 * MB);
    assert_false(f.warning);
}

static void the_history_survives_a_restart_and_a_wrong_clock(void **)
{
    struct wf_disk_forecast f = {}, loaded;
    g_autofree char *path = nullptr;
    close(g_file_open_tmp(nullptr, &path, nullptr));
    for (int64_t day = 0; day < 20; day += 2)
        (void)see(&f, day * 24, (40 - day) * GB);
    (void)see(&f, 100000, 20 * GB);
    assert_int_equal(wf_disk_forecast_save(&f, path, nullptr), WF_OK);
    wf_disk_forecast_load(&loaded, path);
    assert_in_range(see(&loaded, 20 * 24, 20 * GB), START + 39 * DAY, START + 41 * DAY);

    assert_true(g_file_set_contents(path, "day\nday x 1\nday -1 5\nweek 1 2\n\xff", -1, nullptr));
    wf_disk_forecast_load(&loaded, path);
    assert_int_equal(loaded.series[0].n + loaded.series[1].n, 0);
    unlink(path);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(steady_growth_is_announced_weeks_ahead_and_once),
        cmocka_unit_test(fast_growth_is_announced_within_hours),
        cmocka_unit_test(one_large_file_is_no_trend),
        cmocka_unit_test(a_nearly_full_disk_needs_no_history_and_a_larger_one_ends_the_warning),
        cmocka_unit_test(the_history_survives_a_restart_and_a_wrong_clock),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
