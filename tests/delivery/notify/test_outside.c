// SPDX-License-Identifier: Apache-2.0
#include <arpa/inet.h>

#include "check.h"

#include "delivery/notify/outside.h"

static bool outside(const char *text)
{
    struct sockaddr_in four = {.sin_family = AF_INET};
    struct sockaddr_in6 six = {.sin6_family = AF_INET6};
    if (inet_pton(AF_INET, text, &four.sin_addr) == 1)
        return wf_is_outside((struct sockaddr *)&four);
    assert_int_equal(inet_pton(AF_INET6, text, &six.sin6_addr), 1);
    return wf_is_outside((struct sockaddr *)&six);
}

static void only_the_public_internet_is_outside(void **state)
{
    static const char *const open[] = {"1.1.1.1",        "172.15.255.255",  "172.32.0.0",
                                       "100.128.0.0",    "223.255.255.255", "2606:4700::1111",
                                       "2001:4860::8888"};
    static const char *const closed[] = {"0.0.0.0",
                                         "127.8.8.8",
                                         "10.1.2.3",
                                         "172.31.255.255",
                                         "192.168.0.1",
                                         "169.254.169.254",
                                         "100.100.100.200",
                                         "168.63.129.16",
                                         "192.0.0.192",
                                         "255.255.255.255",
                                         "::",
                                         "::1",
                                         "::ffff:10.0.0.1",
                                         "64:ff9b::a00:1",
                                         "2002:a00:1::",
                                         "2001::1",
                                         "fd00:ec2::254",
                                         "fe80::1",
                                         "ff02::1"};
    (void)state;
    for (size_t i = 0; i < sizeof open / sizeof *open; i++)
        if (!outside(open[i]))
            fail_msg("%s is closed", open[i]);
    for (size_t i = 0; i < sizeof closed / sizeof *closed; i++)
        if (outside(closed[i]))
            fail_msg("%s is open", closed[i]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_the_public_internet_is_outside)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
