// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/key.h"

#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "check.h"
#include "delivery/notify/key_files.h"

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

static void a_stamp_is_checked_without_the_page(void **state)
{
    (void)state;
    struct wf_pager_key k = key_of(1), other = key_of(2);
    char token[WF_PAGE_TOKEN_SIZE];
    assert_false(wf_token_is_stamped(&k, wf_page_token(&k, 17, "key", token)));
    wf_token_stamp(&k, token);
    assert_true(wf_token_is_stamped(&k, token) && wf_page_token_ok(&k, token, "key"));
    assert_false(wf_page_token_ok(&k, token, "key after a restore"));
    assert_false(wf_token_is_stamped(&other, token) || wf_token_is_stamped(NULL, token));
    assert_false(wf_token_is_stamped(&k, "") || wf_token_is_stamped(&k, "12345678"));
    for (char *p = token; *p; *p++ ^= 1) {
        *p ^= 1;
        assert_false(wf_token_is_stamped(&k, token) || wf_page_token_ok(&k, token, "key"));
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
    assert_string_equal(k.keys[0].id, same.keys[0].id);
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

static void a_new_key_takes_over_and_the_old_key_still_opens(void **state)
{
    (void)state;
    struct wf_pager_key k = key_of(1), removed = key_of(1);
    uint8_t old[WF_SEALED_SECRET_MAX], fresh[WF_SEALED_SECRET_MAX], hash[WF_HASH_SIZE] = {9};
    uint8_t push[2][WF_HASH_SIZE], signature[WF_HASH_SIZE];
    char out[WF_SECRET_MAX + 1], token[WF_PAGE_TOKEN_SIZE];
    struct wf_bytes before = {old, wf_pager_key_seal(&k, "sms", "hunter2", old)};
    wf_page_token(&k, 17, "key", token);
    wf_request_signature(&k, hash, signature);
    k.current =
        (unsigned)wf_pager_key_find(&k, wf_pager_key_add(&k, (uint8_t[WF_HASH_SIZE]){2})->id);
    struct wf_bytes after = {fresh, wf_pager_key_seal(&k, "sms", "hunter2", fresh)};
    assert_int_equal(wf_pager_key_unseal(&k, "sms", before, out, NULL), WF_OK);
    assert_int_equal(wf_pager_key_unseal(&k, "sms", after, out, NULL), WF_OK);
    assert_int_equal(wf_pager_key_unseal(&removed, "sms", after, out, NULL),
                     WF_FAILED_PRECONDITION);
    assert_true(wf_request_signature_ok(&k, hash, signature));
    wf_request_signature(&k, hash, signature);
    assert_false(wf_request_signature_ok(&removed, hash, signature));
    wf_pager_key_push(&k, push[0]);
    wf_pager_key_push(&removed, push[1]);
    assert_memory_equal(push[0], push[1], WF_HASH_SIZE);
    assert_true(wf_page_token_ok(&k, token, "key"));
    k.keys[0].verifies_pages = false;
    assert_false(wf_page_token_ok(&k, token, "key"));
    assert_true(wf_lasting_token_ok(&k, token, "key"));
}

static void an_export_gives_another_node_all_keys(void **state)
{
    (void)state;
    struct wf_pager_key k = key_of(1), loaded;
    char dir[] = "/tmp/wf-keyring-XXXXXX", key_file[64], keyring[64];
    WF_SCOPED_BUF(text, WF_KEYRING_TEXT_MAX);
    assert_non_null(mkdtemp(dir));
    snprintf(key_file, sizeof key_file, "%s/pager.key", dir);
    snprintf(keyring, sizeof keyring, "%s/keyring", dir);
    wf_pager_key_add(&k, (uint8_t[WF_HASH_SIZE]){2});
    k.first = 1;
    assert_int_equal(wf_pager_key_export(&k, &text, NULL), WF_OK);
    struct wf_err err;
    assert_int_equal(wf_pager_key_import((struct wf_bytes){text.data, 70}, key_file, dir, &err),
                     WF_INVALID_ARGUMENT);
    assert_int_equal(
        wf_pager_key_import((struct wf_bytes){text.data, text.len}, key_file, dir, &err), WF_OK);
    assert_int_equal(wf_pager_key_load(&loaded, key_file, &err), WF_OK);
    assert_int_equal(loaded.n, 2);
    assert_string_equal(loaded.keys[0].id, k.keys[1].id);
    // An older export takes no key away.
    assert_int_equal(wf_pager_key_import((struct wf_bytes){text.data, 65}, key_file, dir, &err),
                     WF_OK);
    loaded = key_of(3);
    assert_int_equal(wf_pager_key_load_stored(&loaded, key_file, dir, &err), WF_OK);
    assert_int_equal(loaded.n, 3);
    assert_int_equal(unlink(key_file) | unlink(keyring) | rmdir(dir), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_secret_opens_only_with_its_key_and_name),
        cmocka_unit_test(a_token_is_good_for_one_page),
        cmocka_unit_test(a_stamp_is_checked_without_the_page),
        cmocka_unit_test(a_new_key_takes_over_and_the_old_key_still_opens),
        cmocka_unit_test(an_export_gives_another_node_all_keys),
        cmocka_unit_test(the_file_is_whole_and_private),
        cmocka_unit_test(a_mounted_secret_may_be_world_readable),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
