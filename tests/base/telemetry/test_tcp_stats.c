// SPDX-License-Identifier: Apache-2.0
#include "base/telemetry/tcp_stats.h"

#include <netinet/in.h>
#include <sys/socket.h>

#include "check.h"

static void the_kernel_tells_of_a_connection(void **state)
{
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    int listener = socket(AF_INET, SOCK_STREAM, 0), fd = socket(AF_INET, SOCK_STREAM, 0);
    struct wf_tcp_stats line;
    (void)state;
    assert_int_equal(bind(listener, (struct sockaddr *)&at, sizeof at), 0);
    assert_int_equal(listen(listener, 1), 0);
    assert_int_equal(getsockname(listener, (struct sockaddr *)&at, &(socklen_t){sizeof at}), 0);
    wf_tcp_stats_read(fd, &line);
    assert_int_equal(line.shortest_us, 0); // no round trip yet, which is not a long one

    assert_int_equal(connect(fd, (struct sockaddr *)&at, sizeof at), 0);
    assert_int_equal(write(fd, "x", 1), 1);
    wf_tcp_stats_read(fd, &line);
    assert_true(line.shortest_us > 0 && line.usual_us > 0);
    assert_int_equal(line.sent - line.repeated, 1);

    close(fd);
    close(listener);
    wf_tcp_stats_read(fd, &line);
    assert_memory_equal(&line, &(struct wf_tcp_stats){0}, sizeof line);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_kernel_tells_of_a_connection)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
