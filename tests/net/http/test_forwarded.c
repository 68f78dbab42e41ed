// SPDX-License-Identifier: Apache-2.0
#include "net/http/forwarded.h"

#include <arpa/inet.h>

#include "check.h"

static void the_client_is_the_last_entry_that_is_no_proxy(void **state)
{
    static const struct {
        const char *peer, *first, *second, *client;
    } cases[] = {
        {"10.0.0.1:5", "192.0.2.1", "", "::ffff:192.0.2.1"},
        {"[::1]:5", "192.0.2.1:443", "", "::ffff:192.0.2.1"},
        {"10.0.0.1:5", "2001:db8::1", "", "2001:db8::1"},
        {"10.0.0.1:5", "[2001:db8::1]:443", "", "2001:db8::1"},
        {"10.0.0.1:5", "192.0.2.9, 192.0.2.1,10.0.0.2", "", "::ffff:192.0.2.1"},
        {"10.0.0.1:5", "192.0.2.9", "192.0.2.1", "::ffff:192.0.2.1"},
        {"10.0.0.1:5", "192.0.2.1", "10.0.0.2", "::ffff:192.0.2.1"},
        {"10.0.0.1:5", "192.0.2.9, unknown", "", ""},
        {"10.0.0.1:5", " , ", "", ""},
        {"192.0.2.1:5", "192.0.2.9", "", ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct wf_header headers[] = {{"x-forwarded-for", cases[i].first},
                                            {"x-forwarded-for", cases[i].second},
                                            {"x-real-ip", "192.0.2.8"}};
        struct sockaddr_in6 client;
        char text[INET6_ADDRSTRLEN] = "";
        if (wf_forwarded_client("10.0.0.0/24, ::1", cases[i].peer, headers, 3, &client))
            inet_ntop(AF_INET6, &client.sin6_addr, text, sizeof text);
        assert_string_equal(text, cases[i].client);
        assert_false(wf_forwarded_client(NULL, cases[i].peer, headers, 3, &client));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_client_is_the_last_entry_that_is_no_proxy)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
