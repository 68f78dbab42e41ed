// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_format.h"

#include <string.h>

#include "check.h"

static void names_come_back(void **state)
{
    static const char *const good[] = {
        "20261217T130510Z.fra-1.3.1200-1260.log.age",
        "20261217T130510Z.fra-1.1797512710123.7-7.state.age",
        "20261217T130510Z.a.b_c-9.0.0-18446744073709551615.log.age",
    };
    static const char *const bad[] = {
        "",
        ".log.age",
        "20261217T130510Z.fra-1.3.1200-1260.log",
        "20261217T130510Z.fra-1.3.1200.log.age",
        "20261217T130510Z.3.1200-1260.log.age",
        "20261217T130510Z..3.1200-1260.log.age",
        "20261217T130510Z.fra-1.3.+1200-1260.log.age",
        "20261217T130510Z.fra-1.3.1200-1260x.log.age",
        "20261217T130510Z.fra-1.3.1200-99999999999999999999999.log.age",
        "20261399T130510Z.fra-1.3.1200-1260.log.age",
        "20261217T130510Z.../../etc.3.1200-1260.log.age",
        "20261217T130510Z.fra-1.1200-1260.log.age",
        "20261217T130510Z.fra-1.03.1200-1260.log.age",
        ".20261217T130510Z.fra-1.3.1200-1260.log.age.new",
    };
    struct wf_backup_name name;
    char again[WF_BACKUP_NAME_MAX];
    (void)state;
    for (size_t i = 0; i < sizeof good / sizeof *good; i++) {
        assert_int_equal(wf_backup_name_read(good[i], &name), WF_OK);
        wf_backup_name_write(&name, again);
        assert_string_equal(again, good[i]);
    }
    assert_int_equal(wf_backup_name_read(good[0], &name), WF_OK);
    assert_int_equal(name.kind, WF_BACKUP_LOG);
    assert_int_equal(name.time, 1797512710000);
    assert_string_equal(name.node, "fra-1");
    assert_true(name.incarnation == 3 && name.from == 1200 && name.to == 1260);
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        assert_int_equal(wf_backup_name_read(bad[i], &name), WF_INVALID_ARGUMENT);
}

static void labels_come_back(void **state)
{
    struct wf_backup_label l = {.kind = WF_BACKUP_LOG,
                                .time = 1797512710123,
                                .incarnation = 4,
                                .size = 77},
                           is;
    struct wf_buf b;
    (void)state;
    l.from.index = 5;
    l.to.index = 9;
    memset(l.from.digest, 1, sizeof l.from.digest);
    memset(l.to.digest, 2, sizeof l.to.digest);
    memset(l.hash, 3, sizeof l.hash);
    wf_buf_init(&b, 1024);
    wf_backup_label_write(&l, &b);
    assert_int_equal(wf_backup_label_read(b.data, b.len, &is), WF_OK);
    assert_true(is.kind == l.kind && is.time == l.time && is.incarnation == 4 && is.size == l.size);
    assert_true(is.from.index == 5 && is.to.index == 9);
    assert_memory_equal(is.from.digest, l.from.digest, WF_HASH_SIZE);
    assert_memory_equal(is.to.digest, l.to.digest, WF_HASH_SIZE);
    assert_memory_equal(is.hash, l.hash, WF_HASH_SIZE);
    char name[WF_BACKUP_NAME_MAX];
    wf_backup_label_name(&is, "fra-1", name);
    assert_string_equal(name, "20261217T130510Z.fra-1.4.5-9.log.age");
    for (size_t n = 0; n < b.len; n++)
        assert_int_equal(wf_backup_label_read(b.data, n, &is), WF_DATA_LOSS);
    l.last = (struct wf_backup_event){6, {7}};
    wf_buf_reset(&b);
    wf_backup_label_write(&l, &b);
    assert_int_equal(wf_backup_label_read(b.data, b.len - 1, &is), WF_DATA_LOSS);
    assert_int_equal(wf_backup_label_read(b.data, b.len, &is), WF_OK);
    assert_true(is.last.seq == 6 && is.last.hash[0] == 7);
    b.data[0] ^= 1; // a node signs other words, too
    assert_int_equal(wf_backup_label_read(b.data, b.len, &is), WF_DATA_LOSS);
    wf_buf_free(&b);
}

static void records_come_back(void **state)
{
    struct wf_bytes commands[WF_ENTRY_COMMANDS_MAX];
    uint64_t via[WF_ENTRY_COMMANDS_MAX];
    const struct wf_bytes two[] = {{(const uint8_t *)"first", 5}, {(const uint8_t *)"", 0}};
    const uint64_t members[] = {3, 1};
    const struct wf_batch full = {
        .index = 8, .term = 2, .time = 99, .commands = two, .via = members, .n = 2};
    const struct wf_batch empty = {.index = 9, .term = 4};
    uint8_t digest[WF_HASH_SIZE];
    struct wf_backup_record r;
    struct wf_buf b;
    (void)state;
    memset(digest, 7, sizeof digest);
    wf_buf_init(&b, 300);
    assert_int_equal(wf_backup_record_write(&b, &full, digest), WF_OK);
    size_t first = b.len;
    assert_int_equal(wf_backup_record_write(&b, &empty, digest), WF_OK);
    struct wf_reader all = wf_reader_of(b.data, b.len);
    assert_int_equal(wf_backup_record_read(&all, commands, via, &r), WF_OK);
    assert_true(r.batch.index == 8 && r.batch.term == 2 && r.batch.time == 99 && r.batch.n == 2);
    assert_true(via[0] == 3 && via[1] == 1 && commands[0].len == 5 && commands[1].len == 0);
    assert_memory_equal(commands[0].data, "first", 5);
    assert_memory_equal(r.digest, digest, sizeof digest);
    assert_int_equal(wf_backup_record_read(&all, commands, via, &r), WF_OK);
    assert_true(r.batch.index == 9 && r.batch.term == 4 && r.batch.n == 0 && all.left == 0);
    for (size_t n = 1; n < first; n++) {
        struct wf_reader cut = wf_reader_of(b.data, n);
        assert_int_equal(wf_backup_record_read(&cut, commands, via, &r), WF_DATA_LOSS);
    }
    size_t len = b.len;
    while (wf_backup_record_write(&b, &full, digest) == WF_OK)
        len = b.len;
    assert_int_equal(b.len, len); // what did not fit is not there in part
    wf_buf_free(&b);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(names_come_back),
        cmocka_unit_test(labels_come_back),
        cmocka_unit_test(records_come_back),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
