// SPDX-License-Identifier: Apache-2.0
// Every table has a decision about which of its rows degraded mode copies.
#include <string.h>

#include "paging_rig.h"
#include "state/core/machine.h"
#include "state/degraded/cargo.h"

#define CARGO "src/state/degraded/cargo.c"

static void every_table_is_listed_once(void **state)
{
    struct wf_db *db = &rig.w.s->db;
    sqlite3_stmt *q = wf_db_query(db, "SELECT name FROM sqlite_schema WHERE type = 'table'", "");
    size_t tables = 0, faults = 0;

    (void)state;
    for (; wf_db_next(db, q); tables++) {
        size_t entries = 0;
        for (size_t i = 0; wf_cargo_table(i); i++)
            entries += strcmp(wf_cargo_table(i), wf_db_text(q, 0)) == 0;
        if (entries != 1)
            print_error("The table %s has %zu entries in parts[] of " CARGO
                        ". Give it one: \"1\" if "
                        "degraded mode needs all rows, \"0\" if it needs none, or a condition.\n",
                        wf_db_text(q, 0), entries);
        faults += entries != 1;
    }
    assert_true(tables > 0);
    assert_int_equal(faults, 0);
}

static void every_listed_table_exists(void **state)
{
    (void)state;
    assert_non_null(wf_cargo_table(0));
    for (size_t i = 0; wf_cargo_table(i); i++)
        if (!wf_db_int(&rig.w.s->db, 0,
                       "SELECT 1 FROM sqlite_schema WHERE type = 'table' AND name = ?", "s",
                       wf_cargo_table(i)))
            fail_msg(CARGO " lists %s, which is not a table.", wf_cargo_table(i));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(every_table_is_listed_once),
        PAGING_TEST(every_listed_table_exists),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
