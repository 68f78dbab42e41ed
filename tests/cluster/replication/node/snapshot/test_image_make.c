// SPDX-License-Identifier: Apache-2.0
// When a state image is due.
#include "check.h"

#include "cluster/replication/node/node_internal.h"
#include "cluster/replication/node/snapshot/images.h"
#include "trio.h"

#define MIB(n) ((uint64_t)(n) << 20)

static uint64_t room;

static int need(void *ctx, const char *dir, uint64_t bytes, struct wf_err *err)
{
    (void)ctx;
    (void)dir;
    return bytes <= room ? WF_OK : wf_fail(err, WF_RESOURCE_EXHAUSTED, "it is full");
}

// Returns true if the node wants an image so many bytes and entries after one of that size.
static bool due(struct wf_node *n, uint64_t size, uint64_t bytes, uint64_t entries)
{
    struct wf_manifest *m = (struct wf_manifest *)wf_guard_manifest(n->guard), was = *m;
    const struct wf_files *files = n->env->files;
    struct wf_files measured = {.need = need};
    uint8_t data[WF_MANIFEST_SIZE];

    wf_manifest_encode(data, 1, &(struct wf_image_info){.index = 1, .size = size});
    m->index = wf_raft_applied(node_raft(n)) - entries;
    m->data = (struct wf_bytes){data, sizeof data};
    n->env->files = &measured;
    n->opts.image_every_bytes = 0;
    n->log_bytes = bytes;
    n->images->due = false;
    image_make_turn(n);
    n->env->files = files;
    *m = was;
    return n->images->due;
}

static struct wf_node *leader(struct trio *c)
{
    unsigned l = trio_await_leader(c);

    trio_propose_surely(c, l, 1);
    trio_await_even(c);
    room = UINT64_MAX;
    return c->s[l].node;
}

static void an_image_is_due_after_half_the_state_within_bounds(void **state)
{
    static const uint64_t cases[][2] = {{1, 40}, {80, 40}, {100, 50}, {500, 250}, {9000, 1024}};
    struct wf_node *n = leader(*state);

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        for (uint64_t mib = 0; mib < cases[i][1]; mib++)
            assert_false(due(n, MIB(cases[i][0]), MIB(mib), 0));
        assert_true(due(n, MIB(cases[i][0]), MIB(cases[i][1]), 0));
    }
}

static void a_tight_disk_does_not_wait_for_that(void **state)
{
    struct wf_node *n = leader(*state);

    assert_false(due(n, MIB(500), MIB(40), 0));
    room = MIB(600);
    assert_false(due(n, MIB(500), MIB(79), 0));
    assert_true(due(n, MIB(500), MIB(80), 0));
}

static void many_small_entries_do_not_either(void **state)
{
    struct wf_node *n = leader(*state);

    assert_false(due(n, MIB(500), MIB(5), WF_IMAGE_EVERY_ENTRIES - 1));
    assert_true(due(n, MIB(500), MIB(5), WF_IMAGE_EVERY_ENTRIES));
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, trio_setup, trio_teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(an_image_is_due_after_half_the_state_within_bounds),
        TEST(a_tight_disk_does_not_wait_for_that),
        TEST(many_small_entries_do_not_either),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
