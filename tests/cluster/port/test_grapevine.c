// SPDX-License-Identifier: Apache-2.0
#include "cluster/port/grapevine.h"

#include "check.h"

static void count(void *ctx)
{
    ++*(unsigned *)ctx;
}

static void a_loud_member_starves_no_quiet_one(void **state)
{
    static const struct wf_roster roster = {
        2, {{.id = 1, .name = "loud"}, {.id = 2, .name = "quiet", .region = "fra"}}};
    struct wf_grapevine *g = wf_grapevine_new();
    struct wf_rumor r = {.topic = WF_TOPIC_GASP, .member = 1, .name = "forged"};
    unsigned woken = 0;
    (void)state;
    wf_grapevine_set_roster(g, &roster);
    assert_false(wf_grapevine_deliver(g, &r));
    wf_grapevine_listen(g, WF_TOPIC_GASP, count, &woken);
    while (wf_grapevine_deliver(g, &r))
        ;
    assert_int_equal(woken, WF_RUMORS_IN_MAX);
    r.member = 3;
    assert_false(wf_grapevine_deliver(g, &r));
    r.member = 2;
    assert_true(wf_grapevine_deliver(g, &r));
    assert_false(wf_grapevine_hear(g, WF_TOPIC_PROBES, &r));
    assert_true(wf_grapevine_hear(g, WF_TOPIC_GASP, &r));
    assert_string_equal(r.name, "loud");
    assert_true(wf_grapevine_hear(g, WF_TOPIC_GASP, &r));
    assert_string_equal(r.name, "quiet");
    assert_string_equal(r.region, "fra");
    wf_grapevine_free(g);
}

static void a_full_topic_holds_up_no_other(void **state)
{
    struct wf_grapevine *g = wf_grapevine_new();
    struct wf_rumor r;
    unsigned woken = 0;
    (void)state;
    wf_grapevine_carry(g, count, &woken);
    while (wf_grapevine_say(g, WF_TOPIC_PROBES, 0, false, NULL, 0))
        ;
    assert_int_equal(woken, WF_RUMORS_OUT_MAX);
    assert_true(wf_grapevine_say(g, WF_TOPIC_GASP, 7, true, "paged", 6));
    assert_true(wf_grapevine_collect(g, &r));
    assert_true(wf_grapevine_collect(g, &r));
    assert_int_equal(r.member, 7);
    assert_string_equal((char *)r.data, "paged");
    wf_grapevine_free(g);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_loud_member_starves_no_quiet_one),
        cmocka_unit_test(a_full_topic_holds_up_no_other),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
