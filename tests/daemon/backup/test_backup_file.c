// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_file.h"

#include <string.h>
#include <sys/stat.h>

#include "check.h"
#include "testcert.h"

enum { SIZE = 200 * 1000 };

struct world {
    struct testcert_dir dir;
    struct wf_tls *node, *stranger;
    char public_key[WF_BECH32_MAX], secret_key[WF_BECH32_MAX], path[200];
    struct wf_backup_label label;
    struct wf_backup_body source;
    uint8_t body[SIZE];
};

static void setup(struct world *w)
{
    w->dir = testcert_new();
    testcert_ca(&w->dir, "ca");
    testcert_leaf(&w->dir, "ca", "node", "spiffe://prod/node/fra-1", -10, 1000);
    testcert_leaf(&w->dir, "ca", "user", "spiffe://prod/user/mallory", -10, 1000);
    w->node = testcert_load(&w->dir, "ca", "node", "prod");
    w->stranger = testcert_load(&w->dir, "ca", "user", "prod");
    assert_int_equal(wf_seal_new_keys(w->public_key, w->secret_key, NULL), WF_OK);
    snprintf(w->path, sizeof w->path, "%s/backup", w->dir.path);
    for (size_t i = 0; i < SIZE; i++)
        w->body[i] = (uint8_t)(i * 7 + i / 253);
    w->source = (struct wf_backup_body){.data = w->body, .size = SIZE};
    w->label =
        (struct wf_backup_label){.kind = WF_BACKUP_STATE, .time = wf_clock_unix_ms(), .size = SIZE};
    wf_hash_pair(w->body, SIZE, NULL, 0, w->label.hash);
}

static void teardown(struct world *w)
{
    wf_tls_unref(w->node);
    wf_tls_unref(w->stranger);
    testcert_remove(&w->dir);
}

static int read_back(struct world *w, struct wf_backup_proof *proof, struct wf_err *err)
{
    struct wf_backup_file *f;
    struct wf_buf out;
    int rc = proof ? wf_backup_file_reopen(&f, w->path, proof, w->node, err)
                   : wf_backup_file_open(&f, w->path, w->secret_key, w->node, err);
    if (rc != WF_OK)
        return rc;
    wf_buf_init(&out, 2 * SIZE);
    assert_string_equal(wf_backup_file_by(f), "fra-1");
    assert_int_equal(wf_backup_file_label(f)->size, SIZE);
    rc = wf_backup_file_body(f, -1, &out, err);
    if (rc == WF_OK) {
        assert_int_equal(out.len, SIZE);
        assert_memory_equal(out.data, w->body, SIZE);
    }
    wf_buf_free(&out);
    wf_backup_file_close(f);
    return rc;
}

static void comes_back_with_either_key(void **state)
{
    static struct world w;
    struct wf_backup_proof proof;
    struct wf_err err;
    (void)state;
    umask(077); // as the systemd unit has it
    setup(&w);
    assert_int_equal(
        wf_backup_file_write(w.path, w.public_key, w.node, &w.label, &w.source, &proof, &err),
        WF_OK);
    assert_int_equal(read_back(&w, &proof, &err), WF_OK);
    assert_int_equal(read_back(&w, NULL, &err), WF_OK);
    struct stat st;
    assert_int_equal(stat(w.path, &st), 0);
    assert_int_equal(st.st_mode & 0777, 0644); // who restores need not be who wrote it
    // From a file instead of memory, and into one.
    char copy[220];
    snprintf(copy, sizeof copy, "%s.body", w.path);
    int fd = open(copy, O_RDWR | O_CREAT, 0600);
    struct wf_backup_file *f;
    assert_int_equal(wf_backup_file_open(&f, w.path, w.secret_key, w.node, &err), WF_OK);
    assert_int_equal(wf_backup_file_body(f, fd, NULL, &err), WF_OK);
    wf_backup_file_close(f);
    assert_int_equal(wf_backup_file_write(w.path, w.public_key, w.node, &w.label,
                                          &(struct wf_backup_body){.path = copy}, &proof, &err),
                     WF_OK);
    close(fd);
    assert_int_equal(read_back(&w, NULL, &err), WF_OK);
    teardown(&w);
}

static void damage_is_found_by_who_wrote_it(void **state)
{
    static struct world w;
    struct wf_backup_proof proof;
    struct stat st;
    struct wf_err err;
    uint8_t byte;
    (void)state;
    setup(&w);
    assert_int_equal(
        wf_backup_file_write(w.path, w.public_key, w.node, &w.label, &w.source, &proof, &err),
        WF_OK);
    assert_int_equal(stat(w.path, &st), 0);
    int fd = open(w.path, O_RDWR);
    for (off_t at = 0; at < st.st_size; at += (off_t)damage_step(9973)) {
        assert_int_equal(pread(fd, &byte, 1, at), 1);
        byte ^= 1;
        assert_int_equal(pwrite(fd, &byte, 1, at), 1);
        assert_int_equal(read_back(&w, &proof, &err), WF_DATA_LOSS);
        byte ^= 1;
        assert_int_equal(pwrite(fd, &byte, 1, at), 1);
    }
    assert_int_equal(read_back(&w, &proof, &err), WF_OK);
    assert_int_equal(ftruncate(fd, st.st_size / 2), 0);
    assert_int_equal(read_back(&w, &proof, &err), WF_DATA_LOSS);
    close(fd);
    teardown(&w);
}

// Everybody can know the public key.
static void only_a_node_is_believed(void **state)
{
    static struct world w;
    struct wf_backup_proof proof;
    struct wf_err err;
    (void)state;
    setup(&w);
    assert_int_equal(
        wf_backup_file_write(w.path, w.public_key, w.stranger, &w.label, &w.source, &proof, &err),
        WF_OK);
    assert_int_equal(read_back(&w, NULL, &err), WF_PERMISSION_DENIED);
    assert_string_equal(err.reason, "BACKUP_UNSIGNED");
    teardown(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(comes_back_with_either_key),
        cmocka_unit_test(damage_is_found_by_who_wrote_it),
        cmocka_unit_test(only_a_node_is_believed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
