// SPDX-License-Identifier: Apache-2.0
// A connection's table of prepared statements.
#include <stdio.h>

#include "check.h"
#include "state/core/db/db.h"

enum { MANY = 5000 };

// The table finds a statement by the address of its text.
static char texts[MANY][16];

static void run_many(struct wf_db *db)
{
    for (int i = 0; i < MANY; i++) {
        (void)snprintf(texts[i], sizeof texts[i], "SELECT %d", i);
        assert_int_equal(wf_db_int(db, -1, texts[i], ""), i);
    }
}

static int count_prepared(const struct wf_db *db)
{
    int n = 0;

    for (sqlite3_stmt *q = sqlite3_next_stmt(db->conn, NULL); q; q = sqlite3_next_stmt(db->conn, q))
        n++;
    return n;
}

static void any_number_of_statements_is_prepared_once(void **state)
{
    struct wf_db db;

    (void)state;
    assert_int_equal(wf_db_open(&db, ":memory:", SQLITE_OPEN_READWRITE, NULL), WF_OK);
    sqlite3_stmt *running = wf_db_query(&db, "VALUES (1), (2)", "");
    assert_true(wf_db_next(&db, running));
    run_many(&db);
    run_many(&db);
    assert_int_equal(count_prepared(&db), MANY + 1);
    assert_true(wf_db_next(&db, running));
    assert_int_equal(sqlite3_column_int(running, 0), 2);
    wf_db_close(&db);
}

static void write_held(void *db, unsigned n)
{
    run_many(db);
    wf_db_run(db, "INSERT INTO held VALUES (?)", "i", (int64_t)n);
}

static void the_table_may_grow_while_held_rows_are_written(void **state)
{
    static const char *const watched[] = {"held", NULL};
    struct wf_db db;

    (void)state;
    assert_int_equal(wf_db_open(&db, ":memory:", SQLITE_OPEN_READWRITE, NULL), WF_OK);
    wf_db_watch(&db, watched);
    wf_db_exec(&db, "CREATE TABLE held(n)");
    wf_db_hold_back(&db, "held", write_held, &db);
    db.held.n = 7;
    assert_int_equal(wf_db_int(&db, 0, "SELECT n FROM held", ""), 7);
    wf_db_close(&db);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(any_number_of_statements_is_prepared_once),
        cmocka_unit_test(the_table_may_grow_while_held_rows_are_written),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
