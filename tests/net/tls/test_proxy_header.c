// SPDX-License-Identifier: Apache-2.0
#include "net/tls/proxy_header.h"

#include <netdb.h>
#include <string.h>

#include "check.h"

#define BYTES(s) ((struct wf_bytes){(const uint8_t *)(s), sizeof(s) - 1})
#define V2       "\r\n\r\n\0\r\nQUIT\n"
#define IP4S     "\300\0\2\1\12\0\0\1"
#define IP6      "\40\1\15\270\0\0\0\0\0\0\0\0\0\0\0"
#define PORTS    "\22\147\1\273"

static void is_none(struct wf_bytes in)
{
    struct sockaddr_storage client;
    assert_int_equal(wf_proxy_header_read(in, &client), 0);
    assert_int_equal(client.ss_family, AF_UNSPEC);
}

// ip NULL: nobody. No part of the header counts, and nothing behind it.
static void names(struct wf_bytes header, const char *ip)
{
    struct sockaddr_storage client;
    char host[64], port[8];
    for (size_t n = 0; n < header.len; n++)
        is_none((struct wf_bytes){header.data, n});
    assert_int_equal(wf_proxy_header_read((struct wf_bytes){header.data, header.len + 1}, &client),
                     header.len);
    assert_int_equal(client.ss_family == AF_UNSPEC, !ip);
    if (!ip)
        return;
    assert_int_equal(getnameinfo((struct sockaddr *)&client, sizeof client, host, sizeof host, port,
                                 sizeof port, NI_NUMERICHOST | NI_NUMERICSERV),
                     0);
    assert_string_equal(host, ip);
    assert_string_equal(port, "4711");
}

static void both_versions_name_the_client(void **state)
{
    (void)state;
    names(BYTES("PROXY TCP4 192.0.2.1 10.0.0.1 4711 443\r\n"), "192.0.2.1");
    names(BYTES("PROXY TCP6 2001:db8::1 ::1 4711 443\r\n"), "2001:db8::1");
    names(BYTES(V2 "\x21\x11\0\14" IP4S PORTS), "192.0.2.1");
    names(BYTES(V2 "\x21\x11\0\20" IP4S PORTS "\4\0\1x"), "192.0.2.1"); // with an extension
    names(BYTES(V2 "\x21\x21\0\44" IP6 "\1" IP6 "\2" PORTS), "2001:db8::1");
}

static void a_health_check_names_nobody(void **state)
{
    (void)state;
    names(BYTES("PROXY UNKNOWN\r\n"), NULL);
    names(BYTES(V2 "\x20\0\0\0"), NULL);
    names(BYTES(V2 "\x20\x11\0\14" IP4S PORTS), NULL);
}

static void other_bytes_are_no_header(void **state)
{
    (void)state;
    is_none(BYTES("\x16\3\1\2\0\1 a greeting of TLS\r\n"));
    is_none(BYTES("PROXY TCP4 2001:db8::1 ::1 4711 443\r\n"));
    is_none(BYTES("PROXY TCP4 192.0.2.1 10.0.0.1 65536 443\r\n"));
    is_none(BYTES("PROXY TCP4 192.0.2.1\r\n"));
    is_none(BYTES(V2 "\x31\x11\0\14" IP4S PORTS));
    is_none(BYTES(V2 "\x21\x21\0\14" IP4S PORTS));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(both_versions_name_the_client),
        cmocka_unit_test(a_health_check_names_nobody),
        cmocka_unit_test(other_bytes_are_no_header),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
