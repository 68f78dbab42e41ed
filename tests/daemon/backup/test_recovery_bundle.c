// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/recovery_bundle.h"

#include <string.h>

#include "check.h"
#include "testcert.h"

struct world {
    struct testcert_dir dir;
    char public_key[WF_BECH32_MAX], secret_key[WF_BECH32_MAX], recovery_key[WF_RECOVERY_KEY_SIZE];
    char ca[100], key_file[100], name[WF_BACKUP_NAME_MAX];
    struct wf_config_backup section;
    struct wf_config config;
    struct wf_buf file;
};

#define FIRST_KEY  "1111111111111111111111111111111111111111111111111111111111111111"
#define SECOND_KEY "2222222222222222222222222222222222222222222222222222222222222222"

static void write_key(const char *path, const char *key)
{
    assert_true(g_file_set_contents_full(path, key, -1, G_FILE_SET_CONTENTS_NONE, 0600, NULL));
}

static int setup(void **state)
{
    struct world *w = *state = g_new0(struct world, 1);
    w->dir = testcert_new();
    testcert_ca(&w->dir, "ca");
    snprintf(w->ca, sizeof w->ca, "%s/ca.pem", w->dir.path);
    snprintf(w->key_file, sizeof w->key_file, "%s/pager.key", w->dir.path);
    write_key(w->key_file, FIRST_KEY "\n");
    assert_int_equal(wf_seal_new_keys(w->public_key, w->secret_key, NULL), WF_OK);
    assert_int_equal(wf_recovery_key_derive(w->secret_key, w->public_key, w->recovery_key, NULL),
                     WF_OK);
    w->section = (struct wf_config_backup){.key = w->public_key, .recovery_key = w->recovery_key};
    w->config = (struct wf_config){.cluster = {(char *)"prod", (char *)"5b1f"},
                                   .node = {.name = (char *)"fra-1"},
                                   .tls = {.ca = w->ca},
                                   .data_dir = w->dir.path,
                                   .pager = {.key_file = w->key_file},
                                   .backup = &w->section};
    wf_buf_init(&w->file, WF_RECOVERY_BUNDLE_MAX);
    return 0;
}

static int teardown(void **state)
{
    struct world *w = *state;
    wf_buf_free(&w->file);
    testcert_remove(&w->dir);
    g_free(w);
    return 0;
}

static int make(struct world *w)
{
    static const char *const settings[] = {"backup.s3_secret_access_key=a;b\\c", NULL};
    wf_buf_reset(&w->file);
    return wf_recovery_bundle_make(&w->config, settings, w->name, &w->file, NULL);
}

static void a_new_encryption_key_gives_a_new_bundle(void **state)
{
    struct world *w = *state;
    struct wf_recovery_bundle b;
    assert_int_equal(make(w), WF_OK);
    g_autofree char *first = g_strdup(w->name);
    assert_true(wf_recovery_bundle_is_name(first));
    assert_int_equal(make(w), WF_OK);
    assert_string_equal(w->name, first);
    g_autofree char *keyring = g_build_filename(w->dir.path, "keyring", NULL);
    write_key(keyring, SECOND_KEY "\n");
    assert_int_equal(make(w), WF_OK);
    assert_string_not_equal(w->name, first);
    assert_int_equal(wf_recovery_bundle_open((struct wf_bytes){w->file.data, w->file.len},
                                             w->secret_key, &b, NULL),
                     WF_OK);
    static const char both[] = FIRST_KEY "\n" SECOND_KEY "\n";
    assert_int_equal(g_bytes_get_size(b.encryption_key), strlen(both));
    assert_memory_equal(g_bytes_get_data(b.encryption_key, NULL), both, strlen(both));
    assert_string_equal(b.settings[0], "backup.s3_secret_access_key=a;b\\c");
    wf_recovery_bundle_free(&b);
}

static void the_public_key_alone_makes_no_valid_bundle(void **state)
{
    struct world *w = *state;
    struct wf_recovery_bundle b;
    struct wf_err err;
    memset(strchr(w->recovery_key, '-') + 1, '0', 64);
    assert_int_equal(make(w), WF_OK);
    const struct wf_bytes file = {w->file.data, w->file.len};
    assert_int_equal(wf_recovery_bundle_open(file, w->secret_key, &b, &err), WF_PERMISSION_DENIED);
    assert_true(wf_reason_is(err.reason, WF_WHY_BACKUP_UNSIGNED));
    assert_int_equal(wf_recovery_bundle_open((struct wf_bytes){file.data, file.len - 1},
                                             w->secret_key, &b, &err),
                     WF_DATA_LOSS);
}

static void a_recovery_key_of_an_old_backup_key_is_noticed(void **state)
{
    struct world *w = *state;
    assert_int_equal(wf_seal_new_keys(w->public_key, w->secret_key, NULL), WF_OK);
    assert_int_equal(make(w), WF_FAILED_PRECONDITION);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_new_encryption_key_gives_a_new_bundle, setup, teardown),
        cmocka_unit_test_setup_teardown(the_public_key_alone_makes_no_valid_bundle, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(a_recovery_key_of_an_old_backup_key_is_noticed, setup,
                                        teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
