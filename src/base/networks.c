// SPDX-License-Identifier: Apache-2.0
#include "base/networks.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>

static const uint8_t mapped[12] = {[10] = 0xff, 0xff};

// Reads a network as one of IPv6. Returns the bits of its prefix, or WF_NETWORK_WRONG.
static int read_network(const char *s, size_t n, uint8_t out[16])
{
    char text[INET6_ADDRSTRLEN + 4] = "", *bits = text;
    if (n >= sizeof text)
        return WF_NETWORK_WRONG;
    memcpy(text, s, n);
    strsep(&bits, "/");
    memcpy(out, mapped, sizeof mapped);
    int most = inet_pton(AF_INET, text, out + 12) == 1 ? 32 : 128;
    if (most == 128 && inet_pton(AF_INET6, text, out) != 1)
        return WF_NETWORK_WRONG;
    if (bits && (!*bits || bits[strspn(bits, "0123456789")] || strtol(bits, NULL, 10) > most))
        return WF_NETWORK_WRONG;
    return bits ? 128 - most + atoi(bits) : 128;
}

static int longest(const char *list, const uint8_t ip[16])
{
    int best = WF_NETWORK_NONE;
    for (size_t n; list && *(list += strspn(list, ", ")); list += n) {
        uint8_t net[16];
        int bits = read_network(list, n = strcspn(list, ", "), net), same = 0;
        if (bits == WF_NETWORK_WRONG)
            return WF_NETWORK_WRONG;
        while (same < bits && !((ip[same / 8] ^ net[same / 8]) & (0x80 >> same % 8)))
            same++;
        if (same == bits && bits > best)
            best = bits;
    }
    return best;
}

bool wf_networks_ok(const char *list)
{
    return longest(list, (uint8_t[16]){0}) != WF_NETWORK_WRONG;
}

int wf_networks_longest(const char *list, const struct sockaddr *address)
{
    uint8_t ip[16];
    memcpy(ip, mapped, sizeof mapped);
    if (address->sa_family == AF_INET6)
        memcpy(ip, &((const struct sockaddr_in6 *)address)->sin6_addr, 16);
    else if (address->sa_family == AF_INET)
        memcpy(ip + 12, &((const struct sockaddr_in *)address)->sin_addr, 4);
    else
        return WF_NETWORK_WRONG;
    return longest(list, ip);
}
