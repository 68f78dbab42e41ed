// SPDX-License-Identifier: Apache-2.0
#include "daemon/revoked_file.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "check.h"

static void the_newest_list_is_read_whole_or_not_at_all(void **state)
{
    struct wf_revoked_entry two[] = {{.kind = WF_ID_NODE, .name = "syd-1", .until = 5},
                                     {.kind = WF_ID_USER, .name = "blake", .until = 6}};
    char dir[] = "/tmp/wf-revoked-XXXXXX", path[64];
    (void)state;
    snprintf(path, sizeof path, "%s/revoked", mkdtemp(dir));
    assert_int_equal(wf_revoked_file_load(dir).index, 0);
    assert_true(wf_revoked_file_store(dir, &(struct wf_revoked_file){7, two, 2}));
    assert_true(wf_revoked_file_store(dir, &(struct wf_revoked_file){9, two, 1}));
    struct wf_revoked_file got = wf_revoked_file_load(dir);
    assert_true(got.index == 9 && got.n == 1);
    assert_string_equal(got.entries->name, "syd-1");
    free(got.entries);

    int fd = open(path, O_WRONLY);
    assert_int_equal(write(fd, "x", 1), 1);
    for (off_t size = lseek(fd, 0, SEEK_END); size >= 0; size--) {
        assert_int_equal(ftruncate(fd, size), 0);
        assert_int_equal(wf_revoked_file_load(dir).index, 0);
    }
    assert_int_equal(close(fd) | unlink(path) | rmdir(dir), 0);
    assert_false(wf_revoked_file_store(dir, &(struct wf_revoked_file){9, two, 1}));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_newest_list_is_read_whole_or_not_at_all),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
