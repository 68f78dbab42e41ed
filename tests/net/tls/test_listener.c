// SPDX-License-Identifier: Apache-2.0
// Where a listener is bound; what it does with connections is in test_conn.c.
#include "check.h"

#include <errno.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "net/tls/listener.h"

static void an_address_of_another_machine_gets_advice(void **state)
{
    struct wf_err err = {0};
    int fd = -1;
    (void)state;
    assert_int_equal(wf_listener_bind(&fd, "192.0.2.1:7411", false, &err), WF_FAILED_PRECONDITION);
    assert_non_null(strstr(err.msg, "listen: \"[::]:7411\""));
    assert_int_equal(wf_listener_bind(&fd, "nowhere.invalid:7411", false, &err),
                     WF_INVALID_ARGUMENT);
    assert_non_null(strstr(err.msg, "listen: \"[::]:7411\""));
}

static bool no_ipv6;

// In the place of the system's, as one whose administrator has set net.ipv6.bindv6only, or has
// started the kernel with ipv6.disable=1.
int socket(int family, int type, int protocol)
{
    if (family == AF_INET6 && no_ipv6) {
        errno = EAFNOSUPPORT;
        return -1;
    }
    int on = 1, fd = (int)syscall(SYS_socket, family, type, protocol);
    if (fd >= 0 && family == AF_INET6)
        assert_int_equal(setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &on, sizeof on), 0);
    return fd;
}

static void all_addresses_are_ipv4_ones_too(void **state)
{
    struct wf_err err = {0};
    int fd = -1, only = 1;
    socklen_t len = sizeof only;
    (void)state;
    assert_int_equal(wf_listener_bind(&fd, ":0", false, &err), WF_OK);
    assert_int_equal(getsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &only, &len), 0);
    assert_int_equal(only, 0);
    close(fd);
}

static void all_addresses_are_those_that_the_kernel_has(void **state)
{
    struct wf_err err = {0};
    struct sockaddr_storage at;
    socklen_t len = sizeof at;
    int fd = -1;
    (void)state;
    no_ipv6 = true;
    int rc = wf_listener_bind(&fd, "[::]:0", false, &err);
    no_ipv6 = false;
    assert_int_equal(rc, WF_OK);
    assert_int_equal(getsockname(fd, (struct sockaddr *)&at, &len), 0);
    assert_int_equal(at.ss_family, AF_INET);
    close(fd);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_address_of_another_machine_gets_advice),
        cmocka_unit_test(all_addresses_are_ipv4_ones_too),
        cmocka_unit_test(all_addresses_are_those_that_the_kernel_has),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
