// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_shelf.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "check.h"

enum { MINUTE = 60000, HOUR = 60 * MINUTE };

// In an incarnation, time says nothing of the order.
static void add_in(struct wf_backup_shelf *s, enum wf_backup_kind kind, const char *node,
                   uint64_t incarnation, wf_unix_ms time, uint64_t from, uint64_t to)
{
    struct wf_backup_name name = {
        .kind = kind, .time = time, .incarnation = incarnation, .from = from, .to = to};
    strcpy(name.node, node);
    assert_int_equal(wf_backup_shelf_add(s, &name), WF_OK);
}

static void add(struct wf_backup_shelf *s, enum wf_backup_kind kind, const char *node,
                wf_unix_ms time, uint64_t from, uint64_t to)
{
    add_in(s, kind, node, 1, time, from, to);
}

static void note(void *ctx, const struct wf_backup_name *file)
{
    char *text = ctx;
    sprintf(text + strlen(text), "%s%llu ", file->kind == WF_BACKUP_LOG ? "log" : "state",
            (unsigned long long)file->to);
}

// Node a, which has made all states but those of later than index 900, has stored the one that ends
// there.
static const char *trim(struct wf_backup_shelf *s, uint64_t stored, unsigned keep)
{
    static char text[1000];
    struct wf_backup_shelf own = {.n = 0};
    struct wf_backup_name name = {.kind = WF_BACKUP_STATE, .node = "a", .to = stored};
    text[0] = '\0';
    wf_backup_shelf_sort(s);
    for (size_t i = 0; i < s->n; i++) {
        const struct wf_backup_name *f = &s->files[i];
        if (f->kind != WF_BACKUP_STATE || strcmp(f->node, "a") != 0 || f->to > 900)
            continue;
        assert_int_equal(wf_backup_shelf_add(&own, f), WF_OK);
        if (f->to == stored)
            name = *f;
    }
    wf_backup_shelf_trim(s, &own, &name,
                         &(struct wf_backup_policy){.count = keep, .every_ms = HOUR}, note, text);
    wf_backup_shelf_free(&own);
    return text;
}

static void the_oldest_states_go(void **state)
{
    struct wf_backup_shelf s = {.n = 0};
    (void)state;
    assert_string_equal(trim(&s, 5, 2), "");
    for (unsigned i = 5; i >= 1; i--)
        add(&s, WF_BACKUP_STATE, "a", i * HOUR, i, i);
    add(&s, WF_BACKUP_STATE, "b", 0, 1, 1); // another's
    assert_string_equal(trim(&s, 5, 2), "state1 state2 state3 ");
    assert_string_equal(trim(&s, 5, 1), "state1 state2 state3 "); // two stay in any case
    assert_string_equal(trim(&s, 5, 4), "state1 ");
    assert_string_equal(trim(&s, 5, 5), "");
    assert_string_equal(trim(&s, 6, 2), ""); // what was stored is not there
    wf_backup_shelf_free(&s);
}

// A node that starts each minute makes a state each time. They do not push out those of the hours.
static void states_made_too_soon_go(void **state)
{
    struct wf_backup_shelf s = {.n = 0};
    (void)state;
    add(&s, WF_BACKUP_STATE, "a", 0, 1, 1);
    add(&s, WF_BACKUP_STATE, "a", 57 * MINUTE, 2, 2);
    add(&s, WF_BACKUP_STATE, "a", 58 * MINUTE, 3, 3);
    add(&s, WF_BACKUP_STATE, "a", 59 * MINUTE, 4, 4);
    add(&s, WF_BACKUP_STATE, "a", 60 * MINUTE, 5, 5);
    assert_string_equal(trim(&s, 5, 4), "state3 ");
    wf_backup_shelf_free(&s);
}

static void logs_stay_since_the_state_before_the_newest(void **state)
{
    struct wf_backup_shelf s = {.n = 0};
    (void)state;
    for (unsigned i = 1; i < 7; i++)
        add(&s, WF_BACKUP_LOG, "a", i * MINUTE, 10 * i - 5, 10 * i + 5);
    add(&s, WF_BACKUP_LOG, "b", 0, 1, 2);
    add(&s, WF_BACKUP_STATE, "a", 0, 10, 10);
    assert_string_equal(trim(&s, 10, 9), "");
    add(&s, WF_BACKUP_STATE, "a", HOUR, 30, 30);
    assert_string_equal(trim(&s, 30, 9), "");
    add(&s, WF_BACKUP_STATE, "a", 2 * HOUR, 50, 50);
    assert_string_equal(trim(&s, 50, 9), "log15 log25 ");
    add(&s, WF_BACKUP_STATE, "a", 2 * HOUR + MINUTE, 52, 52);
    assert_string_equal(trim(&s, 52, 9), "log15 log25 log35 log45 ");
    wf_backup_shelf_free(&s);
}

// While clocks were ahead the node has stored 2, and then gone on at the right time.
static void clocks_that_were_ahead_change_nothing(void **state)
{
    struct wf_backup_shelf s = {.n = 0};
    (void)state;
    add(&s, WF_BACKUP_STATE, "a", 1 * HOUR, 1, 1);
    add(&s, WF_BACKUP_STATE, "a", 14 * HOUR, 2, 2);
    add(&s, WF_BACKUP_STATE, "a", 3 * HOUR, 3, 3);
    add(&s, WF_BACKUP_STATE, "a", 4 * HOUR, 4, 4);
    add(&s, WF_BACKUP_STATE, "a", 5 * HOUR, 5, 5);
    add(&s, WF_BACKUP_LOG, "a", 5 * HOUR, 4, 6);
    assert_string_equal(trim(&s, 5, 9), "");
    assert_int_equal(wf_backup_shelf_newest(&s, WF_BACKUP_STATE, NULL, NULL)->to, 5);
    // After a recovery from lost quorum or a restore the indexes begin before.
    add_in(&s, WF_BACKUP_STATE, "a", 2, 0, 3, 3);
    wf_backup_shelf_sort(&s);
    assert_int_equal(wf_backup_shelf_newest(&s, WF_BACKUP_STATE, NULL, NULL)->to, 3);
    wf_backup_shelf_free(&s);
}

// Anybody who may write to the folder can put files with a node's name there.
static void what_others_have_put_there_removes_nothing(void **state)
{
    struct wf_backup_shelf s = {.n = 0}, own = {.n = 0};
    char text[1000] = "";
    (void)state;
    for (unsigned i = 1; i < 4; i++) {
        add(&s, WF_BACKUP_STATE, "a", i * HOUR, 10 * i, 10 * i);
        add(&own, WF_BACKUP_STATE, "a", i * HOUR, 10 * i, 10 * i);
    }
    add(&s, WF_BACKUP_LOG, "a", 3 * HOUR, 20, 25);
    for (unsigned i = 0; i < 50; i++) {
        add(&s, WF_BACKUP_STATE, "a", (100 + i) * HOUR, 1000 + i, 1000 + i);
        add(&s, WF_BACKUP_STATE, "a", i * HOUR, 21, 21);
    }
    wf_backup_shelf_sort(&s);
    wf_backup_shelf_trim(&s, &own, &own.files[2],
                         &(struct wf_backup_policy){.count = 3, .every_ms = HOUR}, note, text);
    assert_string_equal(text, "");
    wf_backup_shelf_free(&s);
    wf_backup_shelf_free(&own);
}

static void the_list_comes_back(void **state)
{
    struct wf_backup_shelf s = {.n = 0}, again = {.n = 0};
    char path[] = "/tmp/shelf-XXXXXX";
    (void)state;
    close(mkstemp(path));
    assert_int_equal(unlink(path), 0);
    assert_int_equal(wf_backup_shelf_load(&again, path, NULL), WF_OK);
    assert_int_equal(again.n, 0);
    add(&s, WF_BACKUP_STATE, "a", HOUR, 1, 1);
    add(&s, WF_BACKUP_STATE, "a", 2 * HOUR, 2, 2);
    assert_int_equal(wf_backup_shelf_save(&s, path, NULL), WF_OK);
    assert_int_equal(wf_backup_shelf_load(&again, path, NULL), WF_OK);
    assert_int_equal(again.n, 2);
    assert_non_null(wf_backup_shelf_find(&again, &s.files[1]));
    wf_backup_shelf_remove(&again, &s.files[1]);
    assert_null(wf_backup_shelf_find(&again, &s.files[1]));
    assert_int_equal(unlink(path), 0);
    wf_backup_shelf_free(&s);
    wf_backup_shelf_free(&again);
}

static void the_newest_is_found(void **state)
{
    struct wf_backup_shelf s = {.n = 0};
    (void)state;
    assert_null(wf_backup_shelf_newest(&s, WF_BACKUP_STATE, NULL, NULL));
    add(&s, WF_BACKUP_STATE, "a", 3 * HOUR, 9, 9);
    add(&s, WF_BACKUP_STATE, "b", 2 * HOUR, 7, 7);
    add(&s, WF_BACKUP_LOG, "b", 4 * HOUR, 9, 12);
    wf_backup_shelf_sort(&s);
    const struct wf_backup_name *first = wf_backup_shelf_newest(&s, WF_BACKUP_STATE, NULL, NULL);
    assert_int_equal(first->to, 9);
    const struct wf_backup_name *next = wf_backup_shelf_newest(&s, WF_BACKUP_STATE, NULL, first);
    assert_int_equal(next->to, 7);
    assert_null(wf_backup_shelf_newest(&s, WF_BACKUP_STATE, NULL, next));
    assert_int_equal(wf_backup_shelf_newest(&s, WF_BACKUP_STATE, "b", NULL)->to, 7);
    assert_int_equal(wf_backup_shelf_newest(&s, WF_BACKUP_LOG, NULL, NULL)->to, 12);
    assert_null(wf_backup_shelf_newest(&s, WF_BACKUP_LOG, "a", NULL));
    add(&s, WF_BACKUP_LOG, "b", 5 * HOUR, 14, 20);
    assert_int_equal(wf_backup_shelf_reach(&s, &s.files[1])->to, 12);
    add(&s, WF_BACKUP_LOG, "a", 5 * HOUR, 11, 15);
    wf_backup_shelf_sort(&s);
    assert_int_equal(wf_backup_shelf_reach(&s, &s.files[1])->to, 20);
    wf_backup_shelf_free(&s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_oldest_states_go),
        cmocka_unit_test(states_made_too_soon_go),
        cmocka_unit_test(logs_stay_since_the_state_before_the_newest),
        cmocka_unit_test(clocks_that_were_ahead_change_nothing),
        cmocka_unit_test(what_others_have_put_there_removes_nothing),
        cmocka_unit_test(the_list_comes_back),
        cmocka_unit_test(the_newest_is_found),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
