// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "check.h"
#include "state/core/db/migration.h"

static wf_migration_step steps[] = {
    {"CREATE TABLE a(x INTEGER, y INTEGER) STRICT", "CREATE INDEX a_x ON a(x)"},
    {"ALTER TABLE a ADD COLUMN z TEXT NOT NULL DEFAULT ''", "DROP INDEX a_x"},
    {"ALTER TABLE a DROP COLUMN y", "ALTER TABLE a RENAME TO b"},
};

static bool has_version(struct wf_db *db, int version)
{
    uint8_t found[WF_HASH_SIZE], expected[WF_HASH_SIZE];

    wf_migration_fingerprint(db, found);
    assert_false(db->broken);
    assert_int_equal(wf_migration_expected(steps, version, expected, NULL), WF_OK);
    return memcmp(found, expected, sizeof found) == 0;
}

static void altered_tables_and_dropped_indexes_are_recognised(void **state)
{
    struct wf_db db;

    (void)state;
    assert_int_equal(wf_db_open(&db, ":memory:", SQLITE_OPEN_READWRITE, NULL), WF_OK);
    for (int version = 1; version <= 3; version++) {
        assert_false(has_version(&db, version));
        wf_migration_run(&db, steps, version - 1, version);
        assert_true(has_version(&db, version));
    }
    wf_db_close(&db);
}

static void any_other_difference_is_noticed(void **state)
{
    static const char *const changes[] = {
        "DROP INDEX a_x", "ALTER TABLE a ADD COLUMN w TEXT", "CREATE VIEW v AS SELECT 1",
        "CREATE TRIGGER t AFTER INSERT ON a BEGIN DELETE FROM a; END"};
    struct wf_db db;

    (void)state;
    for (size_t i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        assert_int_equal(wf_db_open(&db, ":memory:", SQLITE_OPEN_READWRITE, NULL), WF_OK);
        wf_migration_run(&db, steps, 0, 1);
        wf_db_exec(&db, changes[i]);
        assert_false(has_version(&db, 1));
        wf_db_close(&db);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(altered_tables_and_dropped_indexes_are_recognised),
        cmocka_unit_test(any_other_difference_is_noticed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
