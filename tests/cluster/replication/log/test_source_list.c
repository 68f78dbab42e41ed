// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/log/source_list.h"

#include <stdio.h>
#include <string.h>

#include "check.h"

static const struct wf_node_key thief = {"syd-1", "a1", 5}, renewed = {"syd-1", "b2", 9},
                                first = {"fra-1", "c3", 5}, second = {"iad-1", "d4", 5};

static void fill(struct wf_source_list *l, const char *name, wf_unix_ms at)
{
    for (unsigned i = 0; i < WF_SOURCES_MAX; i++) {
        struct wf_node_key key = {0};

        snprintf(key.name, sizeof key.name, "%s-%u", name, i);
        (void)wf_source_note(l, &key, at + i);
    }
}

static void follow(struct wf_source_list *l, const struct wf_node_key *key, wf_unix_ms at,
                   const struct wf_source_list *theirs)
{
    (void)wf_source_note(l, key, at);
    (void)wf_source_inherit(l, theirs);
}

static void a_time_only_grows_and_belongs_to_one_certificate(void **state)
{
    struct wf_source_list l = {0};

    (void)state;
    assert_true(wf_source_note(&l, &thief, 100));
    assert_false(wf_source_note(&l, &thief, 100));
    assert_false(wf_source_note(&l, &thief, 50));
    assert_true(wf_source_note(&l, &renewed, 300));
    assert_true(wf_source_note(&l, &thief, 200));
    assert_int_equal(l.n, 2);
    assert_int_equal(wf_source_time(&l, &thief), 200);
    assert_int_equal(wf_source_time(&l, &renewed), 300);
    assert_int_equal(wf_source_time(&l, &first), 0);
}

static void a_full_list_forgets_its_oldest_key_but_not_the_time(void **state)
{
    struct wf_source_list l = {0};

    (void)state;
    (void)wf_source_note(&l, &first, 100);
    fill(&l, "later", 200);
    assert_int_equal(l.n, WF_SOURCES_MAX);
    assert_int_equal(l.forgotten, 100);
    assert_int_equal(wf_source_time(&l, &first), 100);
    assert_true(wf_source_note(&l, &second, 150)); // older than all that are there
    assert_int_equal(l.forgotten, 150);
    assert_int_equal(l.all[WF_SOURCES_MAX - 1].at, 200);
    assert_int_equal(wf_source_horizon(&l), 200 + WF_SOURCES_MAX / 2);
}

// Also the sender's own: the leader passes on when its followers have believed it.
static void all_times_are_taken_over_once(void **state)
{
    struct wf_source_list l = {0}, theirs = {0};

    (void)state;
    (void)wf_source_note(&theirs, &renewed, 9000);
    (void)wf_source_note(&theirs, &thief, 70);
    follow(&l, &renewed, 100, &theirs);
    assert_int_equal(wf_source_time(&l, &renewed), 9000);
    assert_int_equal(wf_source_time(&l, &thief), 70);
    assert_false(wf_source_inherit(&l, &theirs));
}

// The thief has led both nodes. He gives the first one invented keys, and that leads the second.
static void invented_keys_hide_no_time(void **state)
{
    static const wf_unix_ms times[] = {10, 990, 1001, 1000000};

    (void)state;
    for (size_t i = 0; i < sizeof times / sizeof *times; i++) {
        struct wf_source_list invented = {0}, one = {0}, two = {0}, three = {0};

        fill(&invented, "invented", times[i]);
        (void)wf_source_note(&two, &thief, 1000);
        follow(&one, &thief, 1000, &invented);
        follow(&two, &first, 1200, &one);
        follow(&three, &second, 1300, &two);
        assert_true(wf_source_time(&one, &thief) >= 1000);
        assert_true(wf_source_time(&two, &thief) >= 1000);
        assert_true(wf_source_time(&three, &thief) >= 1000);
    }
}

static void bytes_give_the_same_list_or_none(void **state)
{
    struct wf_source_list l = {0}, back;
    WF_SCOPED_BUF(b, WF_SOURCE_LIST_BYTES);

    (void)state;
    (void)wf_source_note(&l, &first, 100);
    wf_source_list_pack(&l, &b);
    size_t one = b.len;

    for (size_t cut = 1; cut < one; cut++)
        assert_false(wf_source_list_unpack(&back, b.data, cut));
    wf_buf_reset(&b);
    wf_source_list_pack(&(struct wf_source_list){0, 2, {{first, 2}, {first, 1}}}, &b);
    assert_false(wf_source_list_unpack(&back, b.data, b.len)); // one key twice
    assert_int_equal(back.n, 0);

    wf_buf_reset(&b);
    (void)wf_source_note(&l, &second, 50);
    wf_source_list_pack(&l, &b);
    assert_true(wf_source_list_unpack(&back, b.data, b.len));
    assert_int_equal(back.n, 2);
    assert_string_equal(back.all[1].key.name, "iad-1");
    assert_int_equal(wf_source_time(&back, &first), 100);
    assert_true(wf_source_list_unpack(&back, NULL, 0));

    wf_buf_reset(&b);
    fill(&l, "many", 200);
    wf_source_list_pack(&l, &b);
    assert_true(wf_source_list_unpack(&back, b.data, b.len));
    assert_int_equal(back.forgotten, 100);
    wf_buf_append(&b, (uint8_t[18]){[10] = 1}, 18);
    assert_false(wf_source_list_unpack(&back, b.data, b.len)); // one too many
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_time_only_grows_and_belongs_to_one_certificate),
        cmocka_unit_test(a_full_list_forgets_its_oldest_key_but_not_the_time),
        cmocka_unit_test(all_times_are_taken_over_once),
        cmocka_unit_test(invented_keys_hide_no_time),
        cmocka_unit_test(bytes_give_the_same_list_or_none),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
