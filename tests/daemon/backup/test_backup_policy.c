// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_policy.h"

#include <stdlib.h>
#include <string.h>

#include "check.h"

#define HOUR  INT64_C(3600000)
#define DAY   (24 * HOUR)
#define START (20000 * DAY)

struct folder {
    struct wf_backup_policy policy;
    struct wf_backup_candidate backups[64];
    size_t n;
};

// Adds a backup, thins, and checks the properties that hold under any clock.
static void back_up(struct folder *f, wf_unix_ms time)
{
    size_t kept = 0;
    f->backups[f->n++].time = time;
    wf_backup_policy_select(&f->policy, f->backups, f->n);
    assert_true(f->backups[f->n - 1].keep && (f->n == 1 || f->backups[f->n - 2].keep));
    for (size_t i = 0; i < f->n; i++)
        if (f->backups[i].keep)
            f->backups[kept++] = f->backups[i];
    assert_in_range(f->n - kept, 0, 3);
    assert_in_range(kept, 1, f->policy.days ? f->policy.days + 5 : f->policy.count);
    f->n = kept;
}

static void a_steady_clock_leaves_daily_backups(void **state)
{
    (void)state;
    for (unsigned days = 1, seed = 1; days <= 30; days++) {
        struct folder f = {.policy = {.days = days}};
        for (wf_unix_ms now = START; now < START + 60 * DAY; now += 1 + rand_r(&seed) % HOUR) {
            back_up(&f, now);
            wf_backup_policy_select(&f.policy, f.backups, f.n);
            for (size_t i = 0; i < f.n; i++)
                assert_true(f.backups[i].keep); // thinning again changes nothing
            if (now > START + days * DAY)
                assert_in_range(now - f.backups[0].time, days * DAY - HOUR, (days + 1) * DAY);
            for (size_t i = 1; i < f.n; i++)
                assert_in_range(f.backups[i].time - f.backups[i - 1].time, 1, DAY + HOUR);
        }
    }
}

static void random_clock_jumps_keep_the_properties(void **state)
{
    const int64_t steps[] = {0, 1000, HOUR, HOUR, HOUR, HOUR, -HOUR, -DAY, 400 * DAY, -400 * DAY};
    (void)state;
    for (unsigned run = 0, seed = 2; run < 500; run++) {
        struct folder f = {.policy = {.days = run % 10, .count = 2 + run % 47, .every_ms = HOUR}};
        wf_unix_ms now = START;
        for (int i = 0; i < 300; i++)
            back_up(&f, now += steps[rand_r(&seed) % 10]);
    }
}

static void a_jump_of_years_costs_a_day_and_later_expires(void **state)
{
    (void)state;
    for (int64_t years = -10; years <= 10; years += 20) {
        struct folder f = {.policy = {.days = 7}};
        wf_unix_ms now = START;
        for (; now <= START + 7 * DAY; now += HOUR)
            back_up(&f, now);
        for (int i = 0; i < 12; i++, now += HOUR)
            back_up(&f, now + years * 365 * DAY);
        assert_int_equal(f.backups[0].time, START + DAY);
        for (; now < START + 15 * DAY; now += HOUR)
            back_up(&f, now);
        for (size_t i = 0; i < f.n; i++)
            assert_in_range(f.backups[i].time, START + 7 * DAY, now);
    }
}

static void a_restart_loop_keeps_the_history(void **state)
{
    struct folder f = {.policy = {.days = 2}};
    wf_unix_ms now = START;
    (void)state;
    for (; now < START + 2 * DAY; now += HOUR)
        back_up(&f, now);
    for (int i = 0; i < 1000; i++)
        back_up(&f, now += 5000);
    assert_int_equal(f.backups[0].time, START);
}

static void explicit_keys_keep_their_meaning(void **state)
{
    struct wf_config_backup c = {.every_minutes = 60, .keep = 48, .keep_days = 2};
    (void)state;
    assert_true(wf_backup_policy_of(&c).days == 2 && wf_backup_policy_of(&c).differential);
    for (int i = 0; i < 2; i++) {
        struct wf_config_backup set = c;
        snprintf(i ? set.keep_text : set.every_minutes_text, sizeof set.keep_text, i ? "48" : "60");
        struct folder f = {.policy = wf_backup_policy_of(&set)};
        for (int hour = 0; hour < 100; hour++)
            back_up(&f, START + hour * HOUR);
        assert_true(f.n == 48 && f.backups[0].time == START + 52 * HOUR && !f.policy.differential);
    }
    c.program = (char *)"cat";
    assert_false(wf_backup_policy_of(&c).differential);
    c.every_minutes_text[0] = c.keep_days_text[0] = '2';
    assert_int_equal(wf_backup_policy_of(&c).days, 2);
}

static void a_large_state_gets_a_full_backup_every_second_day(void **state)
{
    const struct wf_backup_policy p = {.every_ms = HOUR, .differential = true};
    const struct wf_backup_activity usual = {.full_bytes = 1 << 24,
                                             .log_bytes = 1 << 22,
                                             .full_time = START + HOUR,
                                             .now = START + 47 * HOUR,
                                             .elapsed_ms = 46 * HOUR,
                                             .idle_ms = 22 * HOUR};
    struct wf_backup_activity due[] = {usual, usual, usual, usual, usual, usual};
    (void)state;
    assert_false(wf_backup_policy_needs_full(&p, &usual));
    assert_true(wf_backup_policy_needs_full(&(struct wf_backup_policy){.every_ms = HOUR}, &usual));
    due[0].full_bytes = due[0].log_bytes = 1000;
    due[1].log_bytes = 1 << 25;
    due[2].now += HOUR;
    due[3].now = START - 1;
    due[4].elapsed_ms = 2 * DAY;
    due[5].idle_ms += HOUR;
    for (size_t i = 0; i < sizeof due / sizeof *due; i++)
        assert_true(wf_backup_policy_needs_full(&p, &due[i]));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_steady_clock_leaves_daily_backups),
        cmocka_unit_test(random_clock_jumps_keep_the_properties),
        cmocka_unit_test(a_jump_of_years_costs_a_day_and_later_expires),
        cmocka_unit_test(a_restart_loop_keeps_the_history),
        cmocka_unit_test(explicit_keys_keep_their_meaning),
        cmocka_unit_test(a_large_state_gets_a_full_backup_every_second_day),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
