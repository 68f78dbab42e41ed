// SPDX-License-Identifier: Apache-2.0
#include "daemon/consensus/snapshot_file.h"

#include <glib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/file_write.h"
#include "base/version.h"
#include "check.h"
#include "cluster/replication/log/manifest.h"

struct rig {
    char *dir, *path;
    struct wf_state *source, *target;
    struct wf_image_info info;
};

static struct wf_state *open_state(const struct rig *r, const char *name)
{
    struct wf_state *state;
    g_autofree char *dir = g_build_filename(r->dir, name, nullptr);
    assert_int_equal(mkdir(dir, 0700), 0);
    assert_int_equal(wf_state_open(&state, dir, nullptr), WF_OK);
    return state;
}

static int setup(void **state)
{
    struct rig *r = *state = g_new0(struct rig, 1);
    struct wf_state_image *pin;
    struct wf_err err;
    r->dir = g_dir_make_tmp(nullptr, nullptr);
    r->path = g_build_filename(r->dir, "snapshot", nullptr);
    r->source = open_state(r, "source");
    r->target = open_state(r, "target");
    const struct wf_state_batch batch = {.index = 1, .term = 1};
    assert_int_equal(wf_state_apply(r->source, &batch, nullptr, nullptr), WF_OK);
    assert_int_equal(wf_state_image_begin(r->source, &pin, nullptr), WF_OK);
    assert_int_equal(wf_snapshot_write(pin, WF_SCHEMA_10, r->path, &r->info, &err), WF_OK);
    assert_int_equal(wf_snapshot_unpacked_size(r->path), 0);
    assert_int_equal(wf_snapshot_write_compressed(pin, r->path, &r->info, &err), WF_OK);
    assert_int_equal(wf_snapshot_unpacked_size(r->path), wf_state_image_size(pin));
    wf_state_image_end(pin);
    return 0;
}

static int teardown(void **state)
{
    struct rig *r = *state;
    g_autofree char *copy = g_build_filename(r->dir, "backup-snapshot.tmp", nullptr);
    assert_false(g_file_test(copy, G_FILE_TEST_EXISTS));
    wf_state_close(r->source);
    wf_state_close(r->target);
    assert_true(wf_file_remove_tree(r->dir));
    g_free(r->dir);
    g_free(r->path);
    g_free(r);
    return 0;
}

static void a_compressed_snapshot_matches_its_manifest_and_loads(void **state)
{
    struct rig *r = *state;
    uint8_t digest[WF_HASH_SIZE];
    struct wf_err err;
    assert_int_equal(wf_image_check(&wf_files_posix, r->path, &r->info, nullptr), WF_OK);
    assert_int_equal(wf_snapshot_take(r->target, r->path, &r->info, &err), WF_OK);
    assert_int_equal(wf_state_adopt(r->target, &err), WF_OK);
    wf_state_digest(r->target, digest);
    assert_int_equal(wf_state_applied(r->target), 1);
    assert_memory_equal(digest, r->info.digest, sizeof digest);
}

static void damage_is_blamed_on_the_snapshot(void **state)
{
    struct rig *r = *state;
    g_autofree char *bytes = nullptr;
    struct wf_err err;
    size_t size;
    assert_true(g_file_get_contents(r->path, &bytes, &size, nullptr));
    for (size_t at = 4; at < size; at += at < 12 ? 1 : 4999) {
        bool truncated = at > 16 && at % 2 == 0;
        bytes[at] ^= 1;
        assert_true(g_file_set_contents(r->path, bytes, (gssize)(truncated ? at : size), nullptr));
        bytes[at] ^= 1;
        assert_int_equal(wf_snapshot_take(r->target, r->path, &r->info, &err), WF_DATA_LOSS);
        assert_string_equal(err.reason, "IMAGE_DAMAGED");
    }
    assert_int_equal(wf_state_adopt(r->target, &err), WF_OK);
    assert_int_equal(wf_state_applied(r->target), 0);
}

static void a_member_of_the_previous_release_gets_no_compressed_snapshot(void **)
{
    assert_false(wf_snapshot_compresses(WF_SCHEMA_9, WF_IMAGE_MAX));
    assert_true(wf_snapshot_compresses(WF_SCHEMA_10, WF_IMAGE_MAX));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_compressed_snapshot_matches_its_manifest_and_loads, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(damage_is_blamed_on_the_snapshot, setup, teardown),
        cmocka_unit_test(a_member_of_the_previous_release_gets_no_compressed_snapshot),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
