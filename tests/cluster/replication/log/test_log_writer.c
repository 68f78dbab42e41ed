// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/log/log_writer.h"

#include <stdlib.h>
#include <string.h>

#include "check.h"
#include "store_fixture.h"

struct world {
    struct fixture f; // its directory and loop
    struct wf_log_writer w;
    char told[16]; // who was answered, in order; in capitals those who were told of a breakdown
    bool closed;
};

static int setup(void **state)
{
    struct world *w = calloc(1, sizeof *w);
    fixture_init(&w->f);
    assert_int_equal(wf_log_writer_init(&w->w, &w->f.loop, NULL, NULL), WF_OK);
    assert_int_equal(wf_log_db_open(&w->w.db, w->f.dir, NULL), WF_OK);
    assert_int_equal(wf_log_db_load(&w->w.db, NULL, NULL, NULL), WF_OK);
    *state = w;
    return 0;
}

static void on_closed(void *arg)
{
    *(bool *)arg = true;
}

static void shut(struct world *w)
{
    wf_log_writer_close(&w->w, on_closed, &w->closed);
    while (!w->closed)
        uv_run(&w->f.loop, UV_RUN_ONCE);
    wf_log_writer_free(&w->w);
}

static int teardown(void **state)
{
    struct world *w = *state;
    fixture_done(&w->f);
    free(w);
    return 0;
}

// One of who asks: a letter, and where it is noted.
struct asker {
    struct world *w;
    char name;
};

static void answered(void *arg, const struct wf_err *err)
{
    struct asker *a = arg;
    size_t n = strlen(a->w->told);
    a->w->told[n] = (char)(err ? a->name - 'a' + 'A' : a->name);
}

static void append(struct asker *a, uint64_t first, unsigned n)
{
    struct wf_log_op *op = wf_log_op_new(WF_LOG_APPEND, n, answered, a);
    op->first = first;
    for (unsigned i = 0; i < n; i++)
        op->records[i] = (struct wf_record){1, WF_RECORD_COMMAND, {(const uint8_t *)"x", 1}};
    wf_log_writer_ask(&a->w->w, op);
}

static int vote(struct world *w, uint64_t term)
{
    struct wf_log_op *op = wf_log_op_new(WF_LOG_VOTE, 0, NULL, NULL);
    op->first = term;
    return wf_log_writer_wait(&w->w, op, NULL);
}

static void what_was_asked_for_is_written_before_it_closes(void **state)
{
    struct world *w = *state;
    struct asker a = {w, 'a'}, b = {w, 'b'}, c = {w, 'c'};
    assert_int_equal(vote(w, 1), WF_OK); // at once: there is no thread yet
    assert_int_equal(w->w.db.term, 1);
    assert_int_equal(wf_log_writer_start(&w->w, NULL), WF_OK);
    append(&a, 1, 3);
    append(&b, 4, 1);
    assert_int_equal(vote(w, 2), WF_OK);
    append(&c, 5, 2);
    assert_string_equal(w->told, ""); // never inside a call
    shut(w);
    assert_string_equal(w->told, "abc");
    assert_int_equal(wf_log_db_open(&w->w.db, w->f.dir, NULL), WF_OK);
    assert_int_equal(wf_log_db_load(&w->w.db, NULL, NULL, NULL), WF_OK);
    assert_int_equal(w->w.db.last_index, 6);
    assert_int_equal(w->w.db.term, 2);
    wf_log_db_close(&w->w.db);
}

static void after_a_breakdown_one_is_told_and_nothing_is_written(void **state)
{
    struct world *w = *state;
    struct asker a = {w, 'a'}, b = {w, 'b'}, c = {w, 'c'};
    assert_int_equal(wf_log_writer_start(&w->w, NULL), WF_OK);
    append(&a, 1, 1);
    while (!w->told[0])
        uv_run(&w->f.loop, UV_RUN_ONCE);
    wf_log_writer_no_memory(&w->w, answered, &b);
    append(&c, 2, 1);
    assert_int_equal(vote(w, 7), WF_RESOURCE_EXHAUSTED);
    assert_int_equal(wf_log_writer_wait(&w->w, NULL, NULL), WF_RESOURCE_EXHAUSTED);
    shut(w);
    assert_string_equal(w->told, "aB");
    assert_int_equal(wf_log_db_open(&w->w.db, w->f.dir, NULL), WF_OK);
    assert_int_equal(wf_log_db_load(&w->w.db, NULL, NULL, NULL), WF_OK);
    assert_int_equal(w->w.db.last_index, 1);
    assert_int_equal(w->w.db.term, 0);
    wf_log_db_close(&w->w.db);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(what_was_asked_for_is_written_before_it_closes, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(after_a_breakdown_one_is_told_and_nothing_is_written, setup,
                                        teardown)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
