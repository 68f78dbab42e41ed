// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <stdio.h>

#include "pager/delivery/way.h"

static void another_region_and_then_another_provider(void **state)
{
    (void)state;
    static const struct wf_way_node nodes[] = {{.name = "a1", .region = "a"},
                                               {.name = "a2", .region = "a"},
                                               {.name = "b1", .region = "b"},
                                               {.name = "c1", .region = "c"}};
    static const char *const expected[] = {"first a2 0", "first b1 0", "second c1 0", "second a1 0",
                                           "first b1 2000"};
    Wf__Provider first = WF__PROVIDER__INIT, second = WF__PROVIDER__INIT;
    struct wf_way_provider all[] = {{.m = &second}, {.m = &first}};
    Wf__Attempt attempts[5], *list[5];
    Wf__Page page = WF__PAGE__INIT;
    int64_t pause;
    char way[40];

    first.name = "first";
    second.name = "second";
    second.rank = 1;
    for (page.attempts = list; page.n_attempts < 5; page.n_attempts++) {
        const Wf__Provider *p = wf_way_provider(&page, all, 2, &pause);
        Wf__Attempt *a = list[page.n_attempts] = &attempts[page.n_attempts];
        wf__attempt__init(a);
        a->node = wf_way_node(&page, p, nodes, 4, "a2");
        a->provider = p->name;
        a->outcome = WF__OUTCOME__UNREACHABLE;
        snprintf(way, sizeof way, "%s %s %d", p->name, a->node, (int)pause);
        assert_string_equal(way, expected[page.n_attempts]);
    }
    assert_false(wf_way_may_repeat(&page));
    struct wf_way_node two[] = {nodes[0], {.name = "d1", .region = "d", .down = true}};
    two[0].silent = true;
    assert_string_equal(wf_way_node(&page, &first, two, 2, "a1"), "a1");
    page.n_attempts = 0;
    all[1].failed = true;
    assert_ptr_equal(wf_way_provider(&page, all, 2, &pause), &second);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(another_region_and_then_another_provider),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
