// SPDX-License-Identifier: Apache-2.0
#include "probe/reach.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>

// After the link-local ones: metadata of AWS, Google, Oracle, Alibaba and Azure elsewhere.
static const char closed[] = "0.0.0.0/8 :: 224.0.0.0/3 ff00::/8 169.254.0.0/16 fe80::/10 "
                             "fd00:ec2::/32 fd20:ce::254 fd00:c1::a9fe:a9fe 192.0.0.192 "
                             "100.100.100.200 168.63.129.16";
static const char this_machine[] = "127.0.0.0/8 ::1";
static const uint8_t mapped[12] = {[10] = 0xff, 0xff}, nat64[12] = {0, 0x64, 0xff, 0x9b};

enum { NONE = -1, WRONG = -2 };

// Reads a network as one of IPv6. Returns the bits of its prefix, or WRONG.
static int read_network(const char *s, size_t n, uint8_t out[16])
{
    char text[INET6_ADDRSTRLEN + 4] = "", *bits = text;
    if (n >= sizeof text)
        return WRONG;
    memcpy(text, s, n);
    strsep(&bits, "/");
    memcpy(out, mapped, sizeof mapped);
    int most = inet_pton(AF_INET, text, out + 12) == 1 ? 32 : 128;
    if (most == 128 && inet_pton(AF_INET6, text, out) != 1)
        return WRONG;
    if (bits && (!*bits || bits[strspn(bits, "0123456789")] || strtol(bits, NULL, 10) > most))
        return WRONG;
    return bits ? 128 - most + atoi(bits) : 128;
}

// Returns the longest prefix in the list that has the address, or NONE, or WRONG.
static int longest(const char *list, const uint8_t ip[16])
{
    int best = NONE;
    for (size_t n; list && *(list += strspn(list, ", ")); list += n) {
        uint8_t net[16];
        int bits = read_network(list, n = strcspn(list, ", "), net), same = 0;
        if (bits == WRONG)
            return WRONG;
        while (same < bits && !((ip[same / 8] ^ net[same / 8]) & (0x80 >> same % 8)))
            same++;
        if (same == bits && bits > best)
            best = bits;
    }
    return best;
}

bool wf_reach_list_ok(const char *networks)
{
    return longest(networks, (uint8_t[16]){0}) != WRONG;
}

bool wf_reach_allows(const struct wf_checker_options *o, const struct sockaddr *address)
{
    uint8_t ip[16];
    if (address->sa_family == AF_INET6)
        memcpy(ip, &((const struct sockaddr_in6 *)address)->sin6_addr, 16);
    else if (address->sa_family == AF_INET)
        memcpy(ip + 12, &((const struct sockaddr_in *)address)->sin_addr, 4);
    else
        return false;
    if (address->sa_family == AF_INET || memcmp(ip, nat64, sizeof nat64) == 0)
        memcpy(ip, mapped, sizeof mapped);
    int allowed = longest(o->allow, ip), denied = longest(o->deny, ip);
    return denied != WRONG && (denied == NONE || allowed > denied) &&
           allowed >= longest(closed, ip) && (o->loopback || allowed >= longest(this_machine, ip));
}
