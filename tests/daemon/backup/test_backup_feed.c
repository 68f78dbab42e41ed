// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_feed.h"

#include <pthread.h>
#include <string.h>

#include "check.h"

static void add(struct wf_backup_feed *f, struct wf_state *s, uint64_t index)
{
    wf_backup_feed_add(f, &(struct wf_batch){.index = index, .term = 1}, s);
}

// A state in memory: index 0.
static void open_feed(struct wf_backup_feed *f, struct wf_state **s)
{
    assert_int_equal(wf_state_open(s, NULL, NULL), WF_OK);
    wf_backup_feed_init(f);
    wf_backup_feed_begin(f, *s);
    f->gap = false; // as if a state had been stored
}

static void runs_follow_each_other(void **state)
{
    struct wf_backup_feed f;
    struct wf_backup_run run;
    struct wf_state *s;
    (void)state;
    open_feed(&f, &s);
    add(&f, s, 1);
    add(&f, s, 2);
    wf_backup_feed_take(&f, &run);
    assert_true(run.from.index == 0 && run.to.index == 2 && run.records.len > 0);
    wf_buf_free(&run.records);
    wf_backup_feed_take(&f, &run);
    assert_true(run.from.index == 2 && run.to.index == 2 && run.records.len == 0);
    add(&f, s, 3);
    wf_backup_feed_take(&f, &run);
    assert_true(run.from.index == 2 && run.to.index == 3);
    uint8_t digest[WF_HASH_SIZE];
    wf_state_digest(s, digest);
    assert_memory_equal(run.from.digest, digest, sizeof digest);
    wf_buf_free(&run.records);
    assert_false(f.gap);
    wf_backup_feed_destroy(&f);
    wf_state_close(s);
}

// The state was replaced by an image: what is between was never applied here. Or it is another one
// at the same index.
static void a_gap_is_closed_by_a_state(void **state)
{
    struct wf_backup_feed f;
    struct wf_backup_run run;
    struct wf_state *s;
    struct wf_backup_moment at;
    (void)state;
    open_feed(&f, &s);
    add(&f, s, 1);
    wf_backup_feed_begin(&f, s);
    assert_true(f.gap);
    assert_true(wf_backup_feed_wait(&f, 3600 * 1000, SIZE_MAX, true)); // it is not waited for
    add(&f, s, 1);
    wf_backup_feed_take(&f, &run);
    assert_true(run.from.index == 0 && run.to.index == 1);
    struct wf_reader records = wf_reader_of(run.records.data, run.records.len);
    struct wf_bytes commands[1];
    uint64_t via[1];
    struct wf_backup_record record;
    assert_int_equal(wf_backup_record_read(&records, commands, via, &record), WF_OK);
    assert_int_equal(records.left, 0); // what was before is not with it
    wf_buf_free(&run.records);
    f.wanted = true;
    wf_backup_feed_look(&f, s, &(struct wf_backup_moment){.time = 6, .incarnation = 1}, false);
    assert_null(f.pin); // who is behind makes none
    wf_backup_feed_look(&f, s, &(struct wf_backup_moment){.time = 7, .incarnation = 2}, true);
    assert_false(f.gap);
    struct wf_state_image *pin = wf_backup_feed_pin(&f, &at);
    assert_non_null(pin);
    assert_true(at.time == 7 && at.incarnation == 2);
    wf_backup_feed_unpin(&f, pin);
    wf_backup_feed_look(&f, s, &(struct wf_backup_moment){.time = 7, .incarnation = 2}, true);
    assert_null(f.pin); // it was not asked for
    wf_backup_feed_destroy(&f);
    wf_state_close(s);
}

static void logs_count_behind_a_state(void **state)
{
    struct wf_backup_feed f;
    wf_unix_ms now = wf_clock_unix_ms();
    (void)state;
    wf_backup_feed_init(&f);
    f.ages.since = now - 86400 * 1000;
    assert_true(wf_backup_feed_age(&f) >= 86400 && wf_backup_feed_age(&f) != WF_NO_BACKUP);
    f.ages.since = now;
    assert_int_equal(wf_backup_feed_age(&f), WF_NO_BACKUP);
    f.ages.log = now - 3600 * 1000;
    assert_int_equal(wf_backup_feed_age(&f), WF_NO_BACKUP);
    f.ages.state = now - 7200 * 1000;
    assert_in_range(wf_backup_feed_age(&f), 3600, 7199);
    f.ages.log = 0;
    assert_in_range(wf_backup_feed_age(&f), 7200, 86400);
    f.ages.log = now + 3600 * 1000; // the clock was set back
    assert_int_equal(wf_backup_feed_age(&f), 0);
    f.ages.bucket_fails = now - 400 * 1000;
    assert_in_range(wf_backup_feed_age(&f), 400, 3599);
    f.ages.state_fails = now - 600 * 1000;
    assert_in_range(wf_backup_feed_age(&f), 600, 3599);
    wf_backup_feed_destroy(&f);
}

static void what_hangs_is_told_once(void **state)
{
    const wf_mono_ns minute = WF_BACKUP_SLOW_MS * UINT64_C(1000000);
    struct wf_backup_feed f;
    (void)state;
    wf_backup_feed_init(&f);
    assert_false(wf_backup_feed_is_slow(&f, 9 * minute));
    f.state_since = f.log_since = 5;
    assert_false(wf_backup_feed_is_slow(&f, 5 + minute));
    assert_true(wf_backup_feed_is_slow(&f, 6 + minute));
    assert_true(wf_backup_feed_is_slow(&f, 6 + minute));
    assert_false(wf_backup_feed_is_slow(&f, 9 * minute));
    wf_backup_feed_destroy(&f);
}

static void *wait_for_a_pin(void *arg)
{
    struct wf_backup_moment at;
    return wf_backup_feed_pin(arg, &at);
}

static void all_who_wait_go_on_at_the_end(void **state)
{
    struct wf_backup_feed f;
    struct wf_state *s;
    pthread_t thread;
    void *pin = &f;
    (void)state;
    open_feed(&f, &s);
    assert_int_equal(pthread_create(&thread, NULL, wait_for_a_pin, &f), 0);
    wf_backup_feed_stop(&f);
    assert_int_equal(pthread_join(thread, &pin), 0);
    assert_null(pin);
    assert_false(wf_backup_feed_wait(&f, 3600 * 1000, SIZE_MAX, false));
    wf_backup_feed_destroy(&f);
    wf_state_close(s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(runs_follow_each_other),
        cmocka_unit_test(a_gap_is_closed_by_a_state),
        cmocka_unit_test(logs_count_behind_a_state),
        cmocka_unit_test(what_hangs_is_told_once),
        cmocka_unit_test(all_who_wait_go_on_at_the_end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
