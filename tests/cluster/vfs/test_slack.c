// SPDX-License-Identifier: Apache-2.0
// Deleted rows are left in a database on purpose, and zeroed while another connection uses it.
#include "check.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/file.h"
#include "cluster/vfs/slack.h"
#include "cluster/vfs/vfs.h"

static char dir[] = "/tmp/watchfire-slack.XXXXXX";
static const char *const files[] = {"a", "a-wal", "a-shm", "a-sums"};
static atomic_bool never, finished;
static int zeroed, writes_left;

static const char *path_of(const char *name)
{
    static char path[100];

    snprintf(path, sizeof path, "%s/%s", dir, name);
    return path;
}

static void run(sqlite3 *conn, const char *sql)
{
    if (sqlite3_exec(conn, sql, NULL, NULL, NULL) != SQLITE_OK)
        fail_msg("%s: %s", sql, sqlite3_errmsg(conn));
}

static sqlite3 *open_db(void)
{
    sqlite3 *conn;

    assert_int_equal(sqlite3_open_v2(path_of("a"), &conn,
                                     SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, wf_sums_vfs()),
                     SQLITE_OK);
    return conn;
}

static sqlite3 *open_pinned(void)
{
    sqlite3 *conn = open_db();

    run(conn,
        "PRAGMA schema_version; PRAGMA wal_checkpoint(TRUNCATE); BEGIN; SELECT 1 FROM t LIMIT 1");
    return conn;
}

static bool has_secret(const char *name)
{
    WF_SCOPED_BUF(bytes, (size_t)1 << 28);

    assert_int_equal(wf_file_load(path_of(name), &bytes, NULL), WF_OK);
    return bytes.len > 0 && memmem(bytes.data, bytes.len, "SECRET", 6);
}

static void assert_intact(sqlite3 *conn)
{
    sqlite3_stmt *q;

    sqlite3_db_release_memory(conn);
    assert_int_equal(
        sqlite3_prepare_v2(conn,
                           "SELECT (SELECT * FROM pragma_integrity_check) || count(*) FROM t"
                           " WHERE text = printf('kept%.*c', id % 100 * 50 + 1, char(13))",
                           -1, &q, NULL),
        SQLITE_OK);
    assert_int_equal(sqlite3_step(q), SQLITE_ROW);
    assert_string_equal((const char *)sqlite3_column_text(q, 0), "ok300");
    sqlite3_finalize(q);
}

// The kept rows are filled with the byte that marks a leaf page, and some need overflow pages.
static int create(void **state)
{
    sqlite3 *conn = open_db();

    (void)state;
    assert_int_equal(wf_sums_reserve(conn), SQLITE_OK);
    run(conn, "PRAGMA journal_mode = WAL; PRAGMA secure_delete = OFF;"
              "CREATE TABLE t(id INTEGER PRIMARY KEY, text, n); CREATE INDEX i ON t(text);"
              "WITH RECURSIVE s(i) AS (SELECT 1 UNION SELECT i + 1 FROM s WHERE i < 900)"
              " INSERT INTO t SELECT i, printf(iif(i % 3, '%.*cSECRET', 'kept%.*c'),"
              " i % 100 * 50 + 1, char(13)), 2 FROM s;"
              "DELETE FROM t WHERE id % 3");
    sqlite3_close(conn);
    assert_true(has_secret("a"));
    return 0;
}

static int destroy(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof files / sizeof *files; i++)
        unlink(path_of(files[i]));
    return 0;
}

static void *zero(void *conn)
{
    zeroed = wf_slack_zero_file(conn, &never);
    sqlite3_close(conn);
    finished = true;
    return NULL;
}

static void a_concurrent_writer_copies_no_deleted_text(void **state)
{
    sqlite3 *writer = open_db();
    pthread_t thread;

    (void)state;
    assert_intact(writer); // fills its cache
    sqlite3 *pinned = open_pinned();
    wf_vfs_zero_reads(writer, true);
    run(writer, "UPDATE t SET n = 3 WHERE id < 450");
    assert_int_equal(pthread_create(&thread, NULL, zero, pinned), 0);
    while (!finished) {
        run(writer, "UPDATE t SET n = 7 - n WHERE id = 3; PRAGMA wal_checkpoint");
        assert_intact(writer);
    }
    pthread_join(thread, NULL);
    assert_int_equal(zeroed, SQLITE_OK);
    assert_false(has_secret("a-wal"));
    assert_intact(writer);
    sqlite3_close(writer);
    assert_false(has_secret("a"));
}

static ssize_t pwrite_until_crash(int fd, const void *from, size_t n, off_t at)
{
    if (--writes_left == 0)
        _exit(1);
    return pwrite(fd, from, n, at);
}

static void a_crash_in_any_phase_leaves_the_database_intact(void **state)
{
    int status = 1, crashes = -1;

    (void)state;
    for (writes_left = 100; status != 0; writes_left += 100, crashes++) {
        assert_true(writes_left < 10000);
        pid_t child = fork();
        if (child == 0) {
            sqlite3 *conn = open_pinned();
            sqlite3_vfs *vfs = sqlite3_vfs_find("unix");
            vfs->xSetSystemCall(vfs, "pwrite", (sqlite3_syscall_ptr)pwrite_until_crash);
            vfs->xSetSystemCall(vfs, "pwrite64", (sqlite3_syscall_ptr)pwrite_until_crash);
            _exit(wf_slack_zero_file(conn, &never));
        }
        assert_int_equal(waitpid(child, &status, 0), child);
        sqlite3 *conn = open_db();
        assert_intact(conn);
        sqlite3_close(conn);
    }
    assert_true(crashes > 5);
    assert_false(has_secret("a"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_crash_in_any_phase_leaves_the_database_intact, create,
                                        destroy),
        cmocka_unit_test_setup_teardown(a_concurrent_writer_copies_no_deleted_text, create,
                                        destroy),
    };
    int failed = mkdtemp(dir) ? cmocka_run_group_tests(tests, NULL, NULL) : 1;

    rmdir(dir);
    return failed;
}
