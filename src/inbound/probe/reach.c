// SPDX-License-Identifier: Apache-2.0
#include "inbound/probe/reach.h"

#include <arpa/inet.h>
#include <string.h>

#include "base/networks.h"

// After the link-local ones: metadata of AWS, Google, Oracle, Alibaba and Azure elsewhere.
static const char closed[] = "0.0.0.0/8 :: 224.0.0.0/3 ff00::/8 169.254.0.0/16 fe80::/10 "
                             "fd00:ec2::/32 fd20:ce::254 fd00:c1::a9fe:a9fe 192.0.0.192 "
                             "100.100.100.200 168.63.129.16";
static const char this_machine[] = "127.0.0.0/8 ::1";
static const uint8_t nat64[12] = {0, 0x64, 0xff, 0x9b};

bool wf_reach_allows(const struct wf_checker_options *o, const struct sockaddr *address)
{
    const struct sockaddr_in6 *v6 = (const struct sockaddr_in6 *)address;
    struct sockaddr_in v4 = {.sin_family = AF_INET};
    if (address->sa_family == AF_INET6 && memcmp(&v6->sin6_addr, nat64, sizeof nat64) == 0) {
        memcpy(&v4.sin_addr, v6->sin6_addr.s6_addr + sizeof nat64, 4);
        address = (const struct sockaddr *)&v4;
    }
    int allowed = wf_networks_longest(o->allow, address),
        denied = wf_networks_longest(o->deny, address);
    return denied != WF_NETWORK_WRONG && (denied == WF_NETWORK_NONE || allowed > denied) &&
           allowed >= wf_networks_longest(closed, address) &&
           (o->loopback || allowed >= wf_networks_longest(this_machine, address));
}
