// SPDX-License-Identifier: Apache-2.0
#include "base/networks.h"

#include <netdb.h>

#include "check.h"

static int longest(const char *list, const char *ip)
{
    struct addrinfo *found;
    assert_int_equal(getaddrinfo(ip, NULL, &(struct addrinfo){.ai_flags = AI_NUMERICHOST}, &found),
                     0);
    int bits = wf_networks_longest(list, found->ai_addr);
    freeaddrinfo(found);
    return bits;
}

static void the_longest_prefix_is_found(void **state)
{
    static const char list[] = "10.0.0.0/8, 10.1.0.0/17,::1";
    (void)state;
    assert_int_equal(longest(list, "10.1.128.1"), 96 + 8);
    assert_int_equal(longest(list, "::ffff:10.1.127.1"), 96 + 17);
    assert_int_equal(longest(list, "::1"), 128);
    assert_int_equal(longest(list, "64:ff9b::10.0.0.1"), WF_NETWORK_NONE);
    assert_int_equal(longest(NULL, "10.0.0.1"), WF_NETWORK_NONE);
    assert_int_equal(longest("10.0.0.0/33", "10.0.0.1"), WF_NETWORK_WRONG);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_longest_prefix_is_found)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
