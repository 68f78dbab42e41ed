// SPDX-License-Identifier: Apache-2.0
#include "cluster/vfs/page_stream.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "check.h"
#include "cluster/vfs/vfs.h"

static char source[64], target[64];
static int target_fd;
static sqlite3 *db;
static struct wf_err err;

static sqlite3 *open_db(const char *path)
{
    sqlite3 *conn;
    assert_int_equal(sqlite3_open_v2(path, &conn, SQLITE_OPEN_READWRITE, wf_sums_vfs()), SQLITE_OK);
    return conn;
}

static void run(sqlite3 *conn, const char *sql)
{
    assert_int_equal(sqlite3_exec(conn, sql, NULL, NULL, NULL), SQLITE_OK);
}

static void expect(sqlite3 *conn, const char *sql, const char *result)
{
    sqlite3_stmt *q;
    assert_int_equal(sqlite3_prepare_v2(conn, sql, -1, &q, NULL), SQLITE_OK);
    assert_int_equal(sqlite3_step(q), SQLITE_ROW);
    assert_string_equal(sqlite3_column_text(q, 0), result);
    sqlite3_finalize(q);
}

// Page splits leave copies of rows behind, which secure_delete misses.
static int create(void **state)
{
    (void)state;
    snprintf(source, sizeof source, "/tmp/page-stream-XXXXXX");
    snprintf(target, sizeof target, "/tmp/page-stream-XXXXXX");
    close(mkstemp(source));
    target_fd = mkstemp(target);
    db = open_db(source);
    assert_int_equal(wf_sums_reserve(db), SQLITE_OK);
    run(db, "PRAGMA journal_mode = WAL; PRAGMA secure_delete = ON; PRAGMA synchronous = OFF;"
            "CREATE TABLE t(id INTEGER PRIMARY KEY, body TEXT); CREATE INDEX by_body ON t(body);"
            "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 4000)"
            " INSERT INTO t SELECT i * 7919 % 4001, replace(printf('%*s', iif(i % 97, 1 + i % 23, "
            "2000), ''),"
            " ' ', iif(i % 4, 'public', 'SECRET')) FROM n;"
            "DELETE FROM t WHERE body LIKE 'SECRET%'");
    return 0;
}

static int destroy(void **state)
{
    char sums[80];
    (void)state;
    sqlite3_close(db);
    snprintf(sums, sizeof sums, "%s-sums", source);
    return close(target_fd) | unlink(source) | unlink(sums) | unlink(target);
}

static int save(void *ctx, const uint8_t *page, size_t size, uint64_t offset, struct wf_err *e)
{
    (void)ctx, (void)e;
    assert_null(memmem(page, size, "SECRET", 6));
    assert_true(offset == 0 || offset == size || (off_t)offset == lseek(target_fd, 0, SEEK_END));
    assert_int_equal(pwrite(target_fd, page, size, (off_t)offset), size);
    return WF_OK;
}

static void the_pages_are_the_pinned_database_without_deleted_text(void **state)
{
    sqlite3 *pinned = open_db(source);
    (void)state;
    wf_vfs_zero_reads(pinned, true);
    run(pinned, "BEGIN; PRAGMA schema_version");
    run(db, "DELETE FROM t");
    assert_int_equal(wf_page_stream(pinned, save, NULL, &err), WF_OK);
    sqlite3_close(pinned);
    sqlite3 *copy = open_db(target);
    expect(copy, "PRAGMA integrity_check", "ok");
    expect(copy, "PRAGMA journal_mode", "delete");
    expect(copy, "SELECT count(*) FROM t WHERE replace(body, 'public', '') = ''", "3000");
    assert_true(wf_sums_has(copy));
    sqlite3_close(copy);
}

static int refuse(void *calls, const uint8_t *page, size_t size, uint64_t offset, struct wf_err *e)
{
    (void)page, (void)size, (void)offset;
    ++*(int *)calls;
    return wf_fail(e, WF_RESOURCE_EXHAUSTED, "disk full");
}

static void a_callback_error_ends_the_stream(void **state)
{
    int calls = 0;
    (void)state;
    wf_vfs_zero_reads(db, true);
    run(db, "BEGIN; PRAGMA schema_version");
    assert_int_equal(wf_page_stream(db, refuse, &calls, &err), WF_RESOURCE_EXHAUSTED);
    assert_string_equal(err.msg, "disk full");
    assert_int_equal(calls, 1);
}

static void a_damaged_page_gets_no_new_checksum(void **state)
{
    (void)state;
    sqlite3_close(db);
    int fd = open(source, O_WRONLY);
    assert_int_equal(pwrite(fd, "damage", 6, 100000), 6);
    close(fd);
    db = open_db(source);
    wf_vfs_zero_reads(db, true);
    run(db, "BEGIN; PRAGMA schema_version");
    assert_int_equal(wf_page_stream(db, save, NULL, &err), WF_DATA_LOSS);
    assert_string_equal(err.reason, "STATE_DAMAGED");
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, create, destroy)
    const struct CMUnitTest tests[] = {
        TEST(the_pages_are_the_pinned_database_without_deleted_text),
        TEST(a_callback_error_ends_the_stream),
        TEST(a_damaged_page_gets_no_new_checksum),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
