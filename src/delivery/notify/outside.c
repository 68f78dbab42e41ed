// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/outside.h"

#include <arpa/inet.h>
#include <stdint.h>
#include <string.h>

// The first bits of a network.
struct prefix {
    uint32_t bits;
    int n;
};

#define V4(a, b, c, d, n)                                                                          \
    {                                                                                              \
        (uint32_t)(a) << 24 | (b) << 16 | (c) << 8 | (d), n                                        \
    }

// IANA's special purposes, and Azure's own address.
static const struct prefix inside4[] = {
    V4(0, 0, 0, 0, 8),      V4(10, 0, 0, 0, 8),     V4(100, 64, 0, 0, 10),
    V4(127, 0, 0, 0, 8),    V4(169, 254, 0, 0, 16), V4(168, 63, 129, 16, 32),
    V4(172, 16, 0, 0, 12),  V4(192, 0, 0, 0, 24),   V4(192, 0, 2, 0, 24),
    V4(192, 168, 0, 0, 16), V4(198, 18, 0, 0, 15),  V4(198, 51, 100, 0, 24),
    V4(203, 0, 113, 0, 24), V4(224, 0, 0, 0, 3)};
// Of the global addresses, 2000::/3: Teredo and other protocols, examples, 6to4.
static const struct prefix global6 = {0x20000000, 3};
static const struct prefix inside6[] = {{0x20010000, 23}, {0x20010db8, 32}, {0x20020000, 16}};

static bool is_among(const void *address, const struct prefix *list, size_t n)
{
    uint32_t first;
    memcpy(&first, address, sizeof first);
    for (size_t i = 0; i < n; i++)
        if ((ntohl(first) ^ list[i].bits) >> (32 - list[i].n) == 0)
            return true;
    return false;
}

bool wf_is_outside(const struct sockaddr *address)
{
    if (address->sa_family == AF_INET)
        return !is_among(&((const struct sockaddr_in *)address)->sin_addr, inside4,
                         sizeof inside4 / sizeof *inside4);
    if (address->sa_family != AF_INET6)
        return false;
    const void *ip = &((const struct sockaddr_in6 *)address)->sin6_addr;
    return is_among(ip, &global6, 1) && !is_among(ip, inside6, sizeof inside6 / sizeof *inside6);
}
