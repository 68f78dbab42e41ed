// SPDX-License-Identifier: Apache-2.0
#include "notify/key.h"

#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "check.h"

static struct wf_pager_key key_of(uint8_t first)
{
    struct wf_pager_key k;
    wf_pager_key_init(&k, (uint8_t[WF_HASH_SIZE]){first});
    return k;
}

static void a_secret_opens_only_with_its_key_and_name(void **state)
{
    (void)state;
    struct wf_pager_key k = key_of(1), other = key_of(2);
    uint8_t bytes[WF_SEALED_SECRET_MAX], again[WF_SEALED_SECRET_MAX];
    char out[WF_SECRET_MAX + 1], longest[WF_SECRET_MAX + 1] = "";
    struct wf_bytes sealed = {bytes, wf_pager_key_seal(&k, "sms", "hunter2", bytes)};
    assert_null(memmem(bytes, sealed.len, "hunter2", 7));
    assert_int_equal(wf_pager_key_seal(&k, "sms", "a longer password", again), sealed.len);
    assert_memory_not_equal(bytes, again, 20); // the nonce
    assert_int_equal(wf_pager_key_unseal(&k, "sms", sealed, out, NULL), WF_OK);
    assert_string_equal(out, "hunter2");
    assert_int_equal(wf_pager_key_unseal(&k, "mail", sealed, out, NULL), WF_DATA_LOSS);
    assert_int_equal(wf_pager_key_unseal(&other, "sms", sealed, out, NULL), WF_FAILED_PRECONDITION);
    assert_int_equal(wf_pager_key_unseal(NULL, "sms", sealed, out, NULL), WF_FAILED_PRECONDITION);
    for (size_t i = 1; i < sealed.len; i++) {
        assert_int_not_equal(wf_pager_key_unseal(&k, "sms", (struct wf_bytes){bytes, i}, out, NULL),
                             WF_OK);
        bytes[i] ^= 1;
        assert_int_not_equal(wf_pager_key_unseal(&k, "sms", sealed, out, NULL), WF_OK);
        assert_string_equal(out, "");
        bytes[i] ^= 1;
    }
    sealed.len = wf_pager_key_seal(&k, "sms", memset(longest, 'x', WF_SECRET_MAX), bytes);
    assert_int_equal(wf_pager_key_unseal(&k, "sms", sealed, out, NULL), WF_OK);
    assert_string_equal(out, longest);
}

static void a_token_is_good_for_one_page(void **state)
{
    (void)state;
    struct wf_pager_key k = key_of(1), other = key_of(2);
    char token[WF_PAGE_TOKEN_SIZE];
    assert_int_equal(wf_page_token_number(wf_page_token(&k, 17, "key", token)), 17);
    assert_true(wf_page_token_ok(&k, token, "key"));
    assert_false(wf_page_token_ok(&k, token, "key after a restore"));
    assert_false(wf_page_token_ok(&other, token, "key"));
    assert_false(wf_page_token_ok(NULL, token, "key"));
    assert_false(wf_page_token_ok(&k, "17-", "key"));
    for (char *p = token; *p; *p++ ^= 1) {
        *p ^= 1;
        assert_false(wf_page_token_ok(&k, token, "key"));
    }
}

static void the_file_is_whole_and_private(void **state)
{
    (void)state;
    struct wf_pager_key k, same = key_of(1);
    struct wf_err err;
    char path[] = "/tmp/wf-pager-key-XXXXXX";
    int fd = mkstemp(path);
    assert_int_equal(wf_pager_key_load(&k, path, &err), WF_INVALID_ARGUMENT);
    assert_int_equal(dprintf(fd, "01%062d\n", 0), 65);
    assert_int_equal(wf_pager_key_load(&k, path, &err), WF_OK);
    assert_string_equal(k.fingerprint, same.fingerprint);
    assert_int_equal(fchmod(fd, 0644), 0);
    assert_int_equal(wf_pager_key_load(&k, path, &err), WF_FAILED_PRECONDITION);
    close(fd);
    unlink(path);
    assert_int_equal(wf_pager_key_load(&k, path, &err), WF_NOT_FOUND);
}

static void a_mounted_secret_may_be_world_readable(void **state)
{
    (void)state;
    struct wf_pager_key k;
    struct wf_err err;
    char dir[] = "/tmp/wf-secret-XXXXXX", path[64];
    if (unshare(CLONE_NEWNS) != 0 || mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0)
        not_allowed_here("mounting a volume");
    assert_non_null(mkdtemp(dir));
    assert_int_equal(mount("secret", dir, "tmpfs", 0, NULL), 0);
    snprintf(path, sizeof path, "%s/pager.key", dir);
    int fd = creat(path, 0600);
    assert_int_equal(dprintf(fd, "01%062d\n", 0), 65);
    assert_int_equal(fchmod(fd, 0644), 0);
    close(fd);
    assert_int_equal(wf_pager_key_load(&k, path, &err), WF_FAILED_PRECONDITION);
    assert_int_equal(mount(path, path, NULL, MS_BIND, NULL), 0);
    assert_int_equal(wf_pager_key_load(&k, path, &err), WF_OK);
    assert_int_equal(umount(path), 0);
    assert_int_equal(mount(NULL, dir, NULL, MS_REMOUNT | MS_RDONLY, NULL), 0);
    assert_int_equal(wf_pager_key_load(&k, path, &err), WF_OK);
    assert_int_equal(umount(dir), 0);
    assert_int_equal(rmdir(dir), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_secret_opens_only_with_its_key_and_name),
        cmocka_unit_test(a_token_is_good_for_one_page),
        cmocka_unit_test(the_file_is_whole_and_private),
        cmocka_unit_test(a_mounted_secret_may_be_world_readable),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
