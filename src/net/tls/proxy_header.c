// SPDX-License-Identifier: Apache-2.0
#include "net/tls/proxy_header.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <uv.h>

enum { V1_MAX = 107 };
enum { V2_HEAD = 16, V2_LOCAL = 0x20, V2_PROXY = 0x21, V2_TCP4 = 0x11, V2_TCP6 = 0x21 };

// "PROXY TCP4 CLIENT SERVER CLIENT_PORT SERVER_PORT\r\n"
static size_t read_v1(struct wf_bytes in, struct sockaddr_storage *client)
{
    const uint8_t *end = memmem(in.data, MIN(in.len, V1_MAX), "\r\n", 2);
    char line[V1_MAX] = "", version[2], ip[46], port[7];
    struct sockaddr_storage named = {0};
    if (!end)
        return 0;
    size_t len = (size_t)(end - in.data);
    memcpy(line, in.data, len);
    if (strncmp(line, "PROXY UNKNOWN", 13) == 0)
        return len + 2;
    if (sscanf(line, "PROXY TCP%1[46] %45[0-9a-fA-F:.] %*s %6[0-9]", version, ip, port) != 3 ||
        atoi(port) > UINT16_MAX)
        return 0;
    if ((*version == '4' ? uv_ip4_addr(ip, atoi(port), (struct sockaddr_in *)&named)
                         : uv_ip6_addr(ip, atoi(port), (struct sockaddr_in6 *)&named)) != 0)
        return 0;
    *client = named;
    return len + 2;
}

// Behind the signature: command, protocol, u16 length; both addresses, both ports, extensions.
static size_t read_v2(struct wf_bytes in, struct sockaddr_storage *client)
{
    const uint8_t command = in.data[12], protocol = in.data[13], *body = in.data + V2_HEAD;
    size_t len = (size_t)in.data[14] << 8 | in.data[15];
    struct sockaddr_in *v4 = (struct sockaddr_in *)client;
    struct sockaddr_in6 *v6 = (struct sockaddr_in6 *)client;
    if (len > in.len - V2_HEAD || (command != V2_LOCAL && command != V2_PROXY))
        return 0;
    if (command == V2_LOCAL || (protocol != V2_TCP4 && protocol != V2_TCP6))
        return V2_HEAD + len;
    if (len < (protocol == V2_TCP4 ? 12u : 36u))
        return 0;
    if (protocol == V2_TCP4) {
        v4->sin_family = AF_INET;
        memcpy(&v4->sin_addr, body, 4);
        memcpy(&v4->sin_port, body + 8, 2);
    } else {
        v6->sin6_family = AF_INET6;
        memcpy(&v6->sin6_addr, body, 16);
        memcpy(&v6->sin6_port, body + 32, 2);
    }
    return V2_HEAD + len;
}

size_t wf_proxy_header_read(struct wf_bytes in, struct sockaddr_storage *client)
{
    *client = (struct sockaddr_storage){.ss_family = AF_UNSPEC};
    if (in.len >= V2_HEAD && memcmp(in.data, "\r\n\r\n\0\r\nQUIT\n", 12) == 0)
        return read_v2(in, client);
    return in.len >= 6 && memcmp(in.data, "PROXY ", 6) == 0 ? read_v1(in, client) : 0;
}
