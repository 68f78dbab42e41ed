// SPDX-License-Identifier: Apache-2.0
#include <uv.h>

#include "check.h"
#include "base/networks.h"
#include "inbound/probe/reach.h"

static bool allows(const char *allow, const char *deny, const char *ip)
{
    struct sockaddr_in6 a;
    assert_true(uv_ip4_addr(ip, 80, (void *)&a) == 0 || uv_ip6_addr(ip, 80, &a) == 0);
    return wf_reach_allows(&(struct wf_checker_options){.allow = allow, .deny = deny}, (void *)&a);
}

static void metadata_and_this_machine_are_closed_in_every_spelling(void **state)
{
    const char *closed[] = {"169.254.169.254",
                            "::ffff:169.254.169.254",
                            "64:ff9b::a9fe:a9fe",
                            "fd00:ec2::254",
                            "100.100.100.200",
                            "168.63.129.16",
                            "febf::1",
                            "127.8.0.1",
                            "::1",
                            "::",
                            "0.0.0.0",
                            "255.255.255.255"};
    (void)state;
    for (size_t i = 0; i < sizeof closed / sizeof *closed; i++)
        assert_false(allows(NULL, NULL, closed[i]) || allows("0.0.0.0/0, ::/0", NULL, closed[i]));
    assert_true(allows(NULL, NULL, "10.0.0.1") && allows("", "", "2001:db8::1"));
}

static void the_longest_prefix_decides(void **state)
{
    (void)state;
    assert_true(allows("127.0.0.0/8", NULL, "127.0.0.1"));
    assert_true(allows("10.1.0.0/17", "10.0.0.0/8", "10.1.127.1"));
    assert_false(allows("10.1.0.0/17", "10.0.0.0/8", "10.1.128.1"));
    assert_false(allows("10.0.0.0/8", "10.0.0.0/8", "10.0.0.1"));
}

static void a_wrong_list_closes_everything(void **state)
{
    const char *wrong[] = {"10.0.0.0/33", "10.0.0.0/", "::/-1", "::1 example.com"};
    (void)state;
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++)
        assert_false(wf_networks_ok(wrong[i]) || allows(NULL, wrong[i], "192.0.2.1"));
    assert_true(wf_networks_ok(NULL) && wf_networks_ok("10.0.0.0/8, ::1"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(metadata_and_this_machine_are_closed_in_every_spelling),
        cmocka_unit_test(the_longest_prefix_decides),
        cmocka_unit_test(a_wrong_list_closes_everything),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
