// SPDX-License-Identifier: Apache-2.0
// SQLite itself writes through the buffer. A copy of its files is what a crash would leave.
#include "check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster/vfs/vfs.h"

static char dir[] = "/tmp/watchfire-frames.XXXXXX";
static ssize_t (*real_pwrite)(int fd, const void *from, size_t n, off_t at);
static unsigned writes, fail_at;

static ssize_t counted_pwrite(int fd, const void *from, size_t n, off_t at)
{
    return ++writes == fail_at ? 0 : real_pwrite(fd, from, n, at); // 0: the disk is full
}

static void run(sqlite3 *db, const char *sql)
{
    if (sqlite3_exec(db, sql, NULL, NULL, NULL) != SQLITE_OK)
        fail_msg("%s: %s", sql, sqlite3_errmsg(db));
}

static sqlite3 *open_db(const char *name, const char *options)
{
    char uri[200];
    sqlite3 *db;

    snprintf(uri, sizeof uri, "file:%s/%s?%s", dir, name, options);
    assert_int_equal(sqlite3_open_v2(uri, &db,
                                     SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_URI,
                                     wf_plain_vfs()),
                     SQLITE_OK);
    run(db, "PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA wal_autocheckpoint = 0;"
            "CREATE TABLE IF NOT EXISTS t (n INTEGER, b BLOB)");
    return db;
}

static int sum(sqlite3 *db)
{
    sqlite3_stmt *s;

    assert_int_equal(
        sqlite3_prepare_v2(db, "SELECT sum(n), (SELECT * FROM pragma_integrity_check) FROM t", -1,
                           &s, NULL),
        SQLITE_OK);
    assert_int_equal(sqlite3_step(s), SQLITE_ROW);
    assert_string_equal(sqlite3_column_text(s, 1), "ok");
    int n = sqlite3_column_int(s, 0);
    sqlite3_finalize(s);
    return n;
}

static void shell(const char *command)
{
    char line[300];

    snprintf(line, sizeof line, "cd %s && %s", dir, command);
    assert_int_equal(system(line), 0);
}

// Another connection sees that sum, and so does a start after a crash.
static void expect(int want)
{
    shell("cp a crashed && cp a-wal crashed-wal");
    sqlite3 *other = open_db("a", ""), *crashed = open_db("crashed", "");

    assert_int_equal(sum(other), want);
    assert_int_equal(sum(crashed), want);
    sqlite3_close(other);
    sqlite3_close(crashed);
}

static void finish(sqlite3 *db)
{
    assert_int_equal(sqlite3_close(db), SQLITE_OK);
    shell("rm -f a* crashed*");
}

#define ROWS(n)                                                                                    \
    "WITH RECURSIVE r(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM r WHERE i < " #n ")"             \
    " INSERT INTO t SELECT 1, zeroblob(3000) FROM r;"

static void a_commit_is_one_write(void **state)
{
    sqlite3 *db = open_db("a", "");

    (void)state;
    writes = 0;
    run(db, ROWS(20));
    assert_int_equal(writes, 1);
    expect(20);
    finish(db);
}

// SQLite writes pages before the commit, reads them again, writes over them and renews checksums.
static void a_transaction_may_be_larger_than_the_cache(void **state)
{
    sqlite3 *db = open_db("a", "");

    (void)state;
    run(db, "PRAGMA cache_size = 10; BEGIN;" ROWS(
                200) "UPDATE t SET n = 2; UPDATE t SET n = 3; COMMIT");
    expect(600);
    finish(db);
}

static void frames_that_were_rolled_back_never_land_on_anothers_commit(void **state)
{
    sqlite3 *db = open_db("a", ""), *other = open_db("a", "");

    (void)state;
    run(db, "PRAGMA cache_size = 10; BEGIN;" ROWS(25) "ROLLBACK");
    run(other, ROWS(7));
    run(db, ROWS(1));
    sqlite3_close(other);
    expect(8);
    finish(db);
}

// Without powersafe overwrite SQLite repeats the commit frame up to a sector's end, and splits it there.
static void a_split_frame_is_written_whole(void **state)
{
    sqlite3 *db = open_db("a", "psow=0"), *other = open_db("a", "");

    (void)state;
    run(db, "PRAGMA synchronous = FULL");
    for (int i = 1; i <= 40; i++) {
        run(db, "INSERT INTO t VALUES (1, NULL)");
        assert_int_equal(sum(other), i);
    }
    sqlite3_close(other);
    finish(db);
}

static void a_failed_write_fails_its_statement_and_no_other(void **state)
{
    static const char *const steps[] = {ROWS(40), "UPDATE t SET n = 2", ROWS(40)};

    (void)state;
    for (unsigned n = 1, failed = 1; failed; n++) {
        sqlite3 *db = open_db("a", "");

        run(db, "PRAGMA cache_size = 10; BEGIN");
        writes = 0;
        fail_at = n;
        for (int i = 0; i < 3; i++)
            (void)sqlite3_exec(db, steps[i], NULL, NULL, NULL);
        (void)sqlite3_exec(db, "COMMIT", NULL, NULL, NULL);
        failed = writes >= n;
        fail_at = 0;
        assert_true(sqlite3_get_autocommit(db));
        assert_int_equal(sum(db) % 40, 0);
        assert_true(failed || (n > 3 && sum(db) == 120));
        expect(sum(db));
        finish(db);
    }
}

static sqlite3 *open_alone(void)
{
    sqlite3 *db;
    char path[100];

    snprintf(path, sizeof path, "%s/a", dir);
    assert_int_equal(
        sqlite3_open_v2(path, &db, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, wf_plain_vfs()),
        SQLITE_OK);
    run(db,
        "PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; PRAGMA wal_autocheckpoint = 0;"
        "PRAGMA synchronous = OFF; CREATE TABLE t (n INTEGER, b BLOB)");
    return db;
}

static int sum_of_copy(const char *copy)
{
    shell("rm -f crashed*");
    shell(copy);
    sqlite3 *crashed = open_db("crashed", "");
    int n = sum(crashed);

    sqlite3_close(crashed);
    return n;
}

static void a_checkpoint_writes_runs_and_hears_of_each_failure(void **state)
{
    (void)state;
    for (unsigned n = 1, failed = 1; failed; n++) {
        sqlite3 *db = open_alone();

        run(db, ROWS(100));
        writes = 0;
        fail_at = n;
        int rc = sqlite3_wal_checkpoint(db, NULL);
        failed = writes >= n;
        fail_at = 0;
        assert_int_equal(rc, failed ? SQLITE_FULL : SQLITE_OK);
        if (!failed) {
            assert_int_equal(writes, 7); // for 102 pages
            assert_int_equal(sum_of_copy("cp a crashed"), 100);
        }
        run(db, "UPDATE t SET n = 2");
        assert_int_equal(sum_of_copy("cp a crashed && cp a-wal crashed-wal"), 200);
        assert_int_equal(sqlite3_wal_checkpoint(db, NULL), SQLITE_OK);
        assert_int_equal(sum_of_copy("cp a crashed"), 200);
        finish(db);
    }
}

// A reader makes the checkpoint partial. SQLite then relies on its pages without a sync.
static void pages_never_wait_beside_other_connections(void **state)
{
    sqlite3 *db = open_db("a", ""), *reader = open_db("a", "");

    (void)state;
    run(db, ROWS(10));
    run(reader, "BEGIN; SELECT count(*) FROM t");
    run(db, ROWS(1));
    assert_int_equal(sqlite3_wal_checkpoint(db, NULL), SQLITE_OK);
    run(reader, "COMMIT");
    assert_int_equal(sum(reader), 11);
    sqlite3_close(reader);
    finish(db);
}

static int begin(void **state)
{
    sqlite3_vfs *unix_vfs = sqlite3_vfs_find(NULL);
    const char *name = unix_vfs->xGetSystemCall(unix_vfs, "pwrite64") ? "pwrite64" : "pwrite";

    (void)state;
    real_pwrite = (__typeof__(real_pwrite))unix_vfs->xGetSystemCall(unix_vfs, name);
    unix_vfs->xSetSystemCall(unix_vfs, name, (sqlite3_syscall_ptr)counted_pwrite);
    return real_pwrite && mkdtemp(dir) ? 0 : -1;
}

static int end(void **state)
{
    (void)state;
    return rmdir(dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_commit_is_one_write),
        cmocka_unit_test(a_transaction_may_be_larger_than_the_cache),
        cmocka_unit_test(frames_that_were_rolled_back_never_land_on_anothers_commit),
        cmocka_unit_test(a_split_frame_is_written_whole),
        cmocka_unit_test(a_failed_write_fails_its_statement_and_no_other),
        cmocka_unit_test(a_checkpoint_writes_runs_and_hears_of_each_failure),
        cmocka_unit_test(pages_never_wait_beside_other_connections),
    };

    return cmocka_run_group_tests(tests, begin, end);
}
