// SPDX-License-Identifier: Apache-2.0
// Every combination of sights of one member, for 2 to 9 nodes.
#include "check.h"
#include "cluster/gossip/verdict.h"

#define ALL_HEARD UINT64_C(0x5555555555555555)

// Node 0 judges the last one. of has two bits for each witness.
static enum wf_health judge(struct wf_testimony *t, uint64_t of)
{
    enum wf_health out[WF_MEMBERS_MAX];
    unsigned last = t->n - 1;

    for (unsigned w = 0; w < last; w++)
        t->sights[w] = ALL_HEARD ^ (uint64_t)(WF_SIGHT_HEARD ^ wf_sight_at(of, w)) << 2 * last;
    wf_testimony_judge(t, out);
    for (unsigned w = 0; w < last; w++)
        assert_int_not_equal(out[w], WF_HEALTH_DOWN);
    return out[last];
}

static void down_takes_a_majority_this_node_and_no_objection(void **state)
{
    (void)state;
    for (unsigned n = 2; n <= 9; n++) {
        struct wf_testimony t = {.n = n,
                                 .voters = (1u << n) - 1,
                                 .witnesses = (1u << (n - 1)) - 1,
                                 .region = {0, 1, 2, 3, 4, 5, 6, 7, 8}};
        for (uint64_t of = 0; of < 1u << 2 * (n - 1); of++) {
            unsigned are[4] = {0};
            for (unsigned w = 0; w < n - 1; w++)
                are[wf_sight_at(of, w)]++;
            assert_int_equal(judge(&t, of) == WF_HEALTH_DOWN,
                             wf_sight_at(of, 0) == WF_SIGHT_SILENT &&
                                 are[WF_SIGHT_SILENT] > n / 2 &&
                                 are[WF_SIGHT_HEARD] + are[WF_SIGHT_LINK] == 0);
        }
    }
}

static void one_region_does_not_outvote_two(void **state)
{
    (void)state;
    struct wf_testimony t = {
        .n = 7, .voters = 0x7f, .witnesses = 0x3f, .region = {0, 0, 0, 0, 4, 5, 6}};

    assert_int_equal(judge(&t, 0xff), WF_HEALTH_SUSPECT);
    assert_int_equal(judge(&t, 0x3ff), WF_HEALTH_DOWN);
    t.doubting = 1 << 4;
    assert_int_equal(judge(&t, 0x3ff), WF_HEALTH_SUSPECT);
}

static void a_quorum_is_enough_however_many_standbys_are_lost(void **state)
{
    (void)state;
    struct wf_testimony t = {.n = 9, .voters = 0x103, .witnesses = 3, .region = {0, 1}};

    assert_int_equal(judge(&t, 0xf), WF_HEALTH_DOWN);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(down_takes_a_majority_this_node_and_no_objection),
        cmocka_unit_test(one_region_does_not_outvote_two),
        cmocka_unit_test(a_quorum_is_enough_however_many_standbys_are_lost),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
