// SPDX-License-Identifier: Apache-2.0
// SQLite's own checkpoints write the sums. A new connection then reads each page.
#include "check.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/vfs/vfs.h"

enum { ROWS = 1200 }; // a page each: their sums take three blocks

static char dir[] = "/tmp/watchfire-last-sums.XXXXXX";
static sqlite3 *db;
static unsigned writes, fail_at, sync_fails_at;
static _Atomic unsigned syncs; // other tests in this program sync from several threads

// Counts only the writes of sums.
static ssize_t counted_pwrite(int fd, const void *from, size_t n, off_t at)
{
    char link[32], path[200];

    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t len = readlink(link, path, sizeof path);
    if (len > 5 && memcmp(path + len - 5, "-sums", 5) == 0 && ++writes == fail_at)
        return 0; // the disk is full
    return pwrite(fd, from, n, at);
}

// In the place of the system's.
__attribute__((visibility("default"))) int fdatasync(int fd)
{
    if (++syncs != sync_fails_at)
        return (int)syscall(SYS_fdatasync, fd);
    errno = EIO;
    return -1;
}

static void run(sqlite3 *conn, const char *sql)
{
    if (sqlite3_exec(conn, sql, NULL, NULL, NULL) != SQLITE_OK)
        fail_msg("%s: %s", sql, sqlite3_errmsg(conn));
}

static sqlite3 *open_db(void)
{
    char path[100];
    sqlite3 *conn;

    snprintf(path, sizeof path, "%s/a", dir);
    assert_int_equal(
        sqlite3_open_v2(path, &conn, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, wf_sums_vfs()),
        SQLITE_OK);
    sqlite3_extended_result_codes(conn, 1);
    return conn;
}

static int checkpoint(void)
{
    return sqlite3_wal_checkpoint_v2(db, NULL, SQLITE_CHECKPOINT_PASSIVE, NULL, NULL);
}

// Returns the sum of all rows, or SQLite's error as a negative number.
static int total(void)
{
    sqlite3 *conn = open_db();
    sqlite3_stmt *q;
    int rc = sqlite3_prepare_v2(conn, "SELECT sum(n) FROM t", -1, &q, NULL);

    if (rc == SQLITE_OK)
        rc = sqlite3_step(q);
    int n = rc == SQLITE_ROW ? sqlite3_column_int(q, 0) : -rc;
    sqlite3_finalize(q);
    sqlite3_close(conn);
    return n;
}

// Changes each row. The reader keeps a checkpoint from reaching the log's end, and so from its sync.
static sqlite3 *change_beside_a_reader(void)
{
    sqlite3 *reader = open_db();

    run(db, "UPDATE t SET n = n + 1");
    run(reader, "BEGIN; SELECT count(*) FROM other");
    run(db, "INSERT INTO other VALUES(1)");
    return reader;
}

static void neighbours_go_in_one_write(void **state)
{
    (void)state;
    run(db, "UPDATE t SET n = 1");
    assert_int_equal(checkpoint(), SQLITE_OK);
    assert_int_equal(writes, 3);
    assert_int_equal(total(), ROWS);
}

static void those_between_them_stay(void **state)
{
    (void)state;
    run(db, "UPDATE t SET n = 1 WHERE rowid % 100 = 0");
    assert_int_equal(checkpoint(), SQLITE_OK);
    assert_int_equal(total(), ROWS / 100);

    // Each of the pages between still has its entry: an older one is refused.
    char command[300];
    snprintf(command, sizeof command, "cd %s && cp a older", dir);
    assert_int_equal(system(command), 0);
    run(db, "UPDATE t SET n = 2 WHERE rowid = 150");
    assert_int_equal(checkpoint(), SQLITE_OK);
    run(db, "UPDATE t SET n = 3 WHERE rowid IN (100, 200)");
    assert_int_equal(checkpoint(), SQLITE_OK);
    snprintf(
        command, sizeof command,
        "cd %s && dd if=older of=a bs=4096 skip=120 seek=120 count=60 conv=notrunc status=none",
        dir);
    assert_int_equal(system(command), 0);
    assert_int_equal(total(), -SQLITE_IOERR_DATA);
}

static void a_checkpoint_without_a_sync_writes_them_too(void **state)
{
    sqlite3 *reader = change_beside_a_reader();
    (void)state;

    assert_int_equal(checkpoint(), SQLITE_OK);
    assert_int_equal(writes, 3);
    assert_int_equal(total(), ROWS);
    sqlite3_close(reader);
}

static void a_checkpoint_fails_with_a_write_and_the_next_one_mends_it(void **state)
{
    (void)state;
    for (int i = 1; i <= 2; i++) {
        run(db, "UPDATE t SET n = n + 1");
        fail_at = writes + (unsigned)i;
        assert_int_equal(checkpoint(), SQLITE_FULL);
        assert_int_equal(total(), i * ROWS);
        assert_int_equal(checkpoint(), SQLITE_OK);
        assert_int_equal(total(), i * ROWS);
    }
}

static void end_process(void *ctx, const struct wf_err *why)
{
    (void)ctx;
    _exit(strcmp(why->reason, "DISK_FULL") == 0 ? 68 : 1);
}

static void a_failure_of_its_last_write_ends_the_process_and_damages_nothing(void **state)
{
    int status;
    (void)state;

    sqlite3_close(db);
    pid_t child = fork();
    if (child == 0) {
        db = open_db();
        run(db, "PRAGMA wal_autocheckpoint = 0");
        change_beside_a_reader();
        wf_sums_on_failure(end_process, NULL);
        fail_at = 3;
        _exit(checkpoint());
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    db = open_db();
    assert_int_equal(WEXITSTATUS(status), 68);
    assert_int_equal(total(), ROWS);
    assert_int_equal(total(), ROWS); // the first one has made a checkpoint at its close
}

static void count_failure(void *ctx, const struct wf_err *why)
{
    assert_string_equal(why->reason, "STATE_DAMAGED");
    ++*(int *)ctx;
}

// A commit syncs the log's new header. Its checkpoint syncs the log, the sums and the database, and
// SQLite tells nobody if that fails.
static void each_sync_that_fails_is_told(void **state)
{
    int told = 0;
    (void)state;

    wf_sums_on_failure(count_failure, &told);
    run(db, "PRAGMA wal_autocheckpoint = 1");
    for (int i = 1; i <= 4; i++) {
        sync_fails_at = syncs + (unsigned)i;
        int rc = sqlite3_exec(db, "INSERT INTO other VALUES(1)", NULL, NULL, NULL);
        assert_int_equal(rc, i == 1 ? SQLITE_IOERR_FSYNC : SQLITE_OK);
        assert_int_equal(told, i);
        run(db, "INSERT INTO other VALUES(1)");
    }
    wf_sums_on_failure(NULL, NULL);
}

static int set_up(void **state)
{
    sqlite3_vfs *vfs = sqlite3_vfs_find(NULL);
    char fill[200];
    (void)state;

    memcpy(dir + sizeof dir - 7, "XXXXXX", 6);
    assert_non_null(mkdtemp(dir));
    assert_int_equal(vfs->xSetSystemCall(vfs, "pwrite64", (sqlite3_syscall_ptr)counted_pwrite),
                     SQLITE_OK);
    db = open_db();
    assert_int_equal(wf_sums_reserve(db), SQLITE_OK);
    run(db, "PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA wal_autocheckpoint = 0;"
            "CREATE TABLE t (n INTEGER, b BLOB); CREATE TABLE other (n INTEGER)");
    snprintf(fill, sizeof fill,
             "WITH RECURSIVE r(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM r WHERE i < %d)"
             " INSERT INTO t SELECT 0, zeroblob(3000) FROM r",
             ROWS);
    run(db, fill);
    assert_int_equal(checkpoint(), SQLITE_OK);
    writes = 0;
    return 0;
}

static int tear_down(void **state)
{
    char command[100];
    (void)state;

    fail_at = sync_fails_at = 0;
    sqlite3_close(db);
    snprintf(command, sizeof command, "rm -r %s", dir);
    return system(command);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(neighbours_go_in_one_write),
        TEST(those_between_them_stay),
        TEST(a_checkpoint_without_a_sync_writes_them_too),
        TEST(a_checkpoint_fails_with_a_write_and_the_next_one_mends_it),
        TEST(a_failure_of_its_last_write_ends_the_process_and_damages_nothing),
        TEST(each_sync_that_fails_is_told),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
