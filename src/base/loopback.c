// SPDX-License-Identifier: Apache-2.0
#include "base/loopback.h"

#include <arpa/inet.h>
#include <string.h>

bool wf_is_loopback(const char *authority)
{
    char host[INET_ADDRSTRLEN] = "";
    struct in_addr ip;
    size_t n = strncmp(authority, "[::1]", 5) == 0 ? 5 : strcspn(authority, ":");
    const char *port = authority + n;
    if (n >= sizeof host || (*port && (*port != ':' || port[1 + strspn(port + 1, "0123456789")])))
        return false;
    memcpy(host, authority, n);
    return strcasecmp(host, "localhost") == 0 || strcmp(host, "[::1]") == 0 ||
           (inet_pton(AF_INET, host, &ip) == 1 && ntohl(ip.s_addr) >> 24 == IN_LOOPBACKNET);
}
