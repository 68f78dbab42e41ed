// SPDX-License-Identifier: Apache-2.0
#include "net/tls/udp.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/address.h"
#include "base/limits.h"

enum { MAPPED_AT = 12 };

struct sockaddr_in6 wf_udp_address(const char *ip_port)
{
    struct sockaddr_in6 a = {.sin6_family = AF_INET6};
    char host[WF_IP_PORT_SIZE];
    if (!wf_address_ok(ip_port, 1))
        return a;
    const char *colon = strrchr(ip_port, ':');
    int len = (int)(colon - ip_port);
    if (*ip_port == '[')
        snprintf(host, sizeof host, "%.*s", len - 2, ip_port + 1);
    else
        snprintf(host, sizeof host, "::ffff:%.*s", len, ip_port);
    if (inet_pton(AF_INET6, host, &a.sin6_addr) == 1)
        a.sin6_port = htons((uint16_t)atoi(colon + 1));
    return a;
}

void wf_udp_send(int fd, const struct sockaddr_in6 *to, struct wf_bytes datagram)
{
    // Linux takes an address of IPv4 on a socket of either family.
    struct sockaddr_in v4 = {.sin_family = AF_INET, .sin_port = to->sin6_port};
    bool mapped = IN6_IS_ADDR_V4MAPPED(&to->sin6_addr);
    const struct sockaddr *address = mapped ? (const void *)&v4 : (const void *)to;
    memcpy(&v4.sin_addr, to->sin6_addr.s6_addr + MAPPED_AT, sizeof v4.sin_addr);
    (void)sendto(fd, datagram.data, datagram.len, 0, address, mapped ? sizeof v4 : sizeof *to);
}

ssize_t wf_udp_receive(int fd, struct sockaddr_in6 *from, uint8_t *out, size_t cap)
{
    struct sockaddr_in v4;
    socklen_t len = sizeof *from;
    ssize_t n = recvfrom(fd, out, cap, 0, (struct sockaddr *)from, &len);
    if (n < 0 || from->sin6_family == AF_INET6)
        return n;
    memcpy(&v4, from, sizeof v4);
    *from = (struct sockaddr_in6){.sin6_family = AF_INET6, .sin6_port = v4.sin_port};
    memset(from->sin6_addr.s6_addr + MAPPED_AT - 2, 0xff, 2);
    memcpy(from->sin6_addr.s6_addr + MAPPED_AT, &v4.sin_addr, sizeof v4.sin_addr);
    return n;
}
