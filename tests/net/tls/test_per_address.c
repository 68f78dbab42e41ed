// SPDX-License-Identifier: Apache-2.0
#include "net/tls/per_address.h"

#include <arpa/inet.h>
#include <string.h>

#include "check.h"
#include "net/tls/neighbours.h"

static uint64_t key(const char *text)
{
    struct sockaddr_in v4 = {.sin_family = AF_INET};
    struct sockaddr_in6 v6 = {.sin6_family = AF_INET6};
    if (inet_pton(AF_INET, text, &v4.sin_addr) == 1)
        return wf_per_address_key((struct sockaddr *)&v4);
    assert_int_equal(inet_pton(AF_INET6, text, &v6.sin6_addr), 1);
    return wf_per_address_key((struct sockaddr *)&v6);
}

static void who_is_one_client(void **state)
{
    (void)state;
    assert_true(key("192.0.2.1") != key("192.0.2.2"));
    assert_true(key("192.0.2.1") == key("::ffff:192.0.2.1"));
    assert_true(key("2001:db8:1:2::1") == key("2001:db8:1:2:ffff::9"));
    assert_true(key("2001:db8:1:2::1") == key("2001:db8:1:ffff::1"));
    assert_true(key("2001:db8:1:2::1") != key("2001:db8:2:2::1"));
    assert_true(key("::1") != key("0.0.0.0"));

    struct sockaddr_in6 member = {.sin6_family = AF_INET6};
    inet_pton(AF_INET6, "2001:db8:1::1", &member.sin6_addr);
    wf_per_address_meet((struct sockaddr *)&member);
    assert_true(key("2001:db8:1::2") != key("2001:db8:1::1")); // a stranger next door
    assert_true(wf_neighbours_has(key("2001:db8:1::2")));      // or its next temporary address
    assert_true(wf_neighbours_has(key("2001:db8:1::1")));
    assert_false(wf_neighbours_has(key("2001:db8:1:2::1")));
}

static void one_address_fills_up_and_others_do_not(void **state)
{
    struct wf_per_address *p = wf_per_address_new(3, 0);
    (void)state;
    assert_non_null(p);
    struct wf_guest *one = wf_per_address_enter(p, key("192.0.2.1"), 0);
    assert_non_null(one);
    for (int i = 1; i < 3; i++)
        assert_ptr_equal(wf_per_address_enter(p, key("192.0.2.1"), 0), one);
    assert_null(wf_per_address_enter(p, key("192.0.2.1"), 0));
    assert_ptr_equal(wf_per_address_enter(p, key("192.0.2.1"), 1), one);
    assert_null(wf_per_address_enter(p, key("192.0.2.1"), 1));
    struct wf_guest *two = wf_per_address_enter(p, key("192.0.2.2"), 0);
    assert_non_null(two);
    wf_per_address_leave(p, one);
    assert_null(wf_per_address_enter(p, key("192.0.2.1"), 0));
    wf_per_address_leave(p, one);
    assert_ptr_equal(wf_per_address_enter(p, key("192.0.2.1"), 0), one);
    for (int i = 0; i < 3; i++)
        wf_per_address_leave(p, one);
    wf_per_address_leave(p, two);
    wf_per_address_free(p);
}

static void who_comes_next_still_finds_room(void **state)
{
    enum { ALL = 1000, MAX = 400 };
    static struct wf_guest *guests[ALL];
    struct wf_per_address *p = wf_per_address_new(MAX, ALL);
    unsigned n = 0, addresses = 0;
    (void)state;
    assert_non_null(p);
    for (;; addresses++) {
        unsigned before = n;
        while ((guests[n] = wf_per_address_enter(p, addresses, 0)))
            n++;
        if (n == before)
            break;
        assert_true(n - before <= MAX && n - before <= ALL - n);
    }
    assert_true(addresses > 200); // and not three, nor ten
    assert_non_null(guests[n] = wf_per_address_enter(p, addresses, 1));
    for (unsigned i = 0; i <= n; i++)
        wf_per_address_leave(p, guests[i]);
    wf_per_address_free(p);
}

static void many_addresses_come_and_go(void **state)
{
    enum { MANY = 20000 };
    static struct wf_guest *guests[MANY];
    struct wf_per_address *p = wf_per_address_new(1, 0);
    (void)state;
    assert_non_null(p);
    for (uint64_t i = 0; i < MANY; i++)
        assert_non_null(guests[i] = wf_per_address_enter(p, i << 32, 0));
    for (uint64_t i = 0; i < MANY; i++)
        assert_null(wf_per_address_enter(p, i << 32, 0));
    for (uint64_t i = 0; i < MANY; i++)
        wf_per_address_leave(p, guests[i]);
    wf_per_address_free(p);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(who_is_one_client),
        cmocka_unit_test(one_address_fills_up_and_others_do_not),
        cmocka_unit_test(who_comes_next_still_finds_room),
        cmocka_unit_test(many_addresses_come_and_go),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
