// SPDX-License-Identifier: Apache-2.0
#include "net/http/forwarded.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "base/networks.h"

// Accepts a port, which Azure's gateway adds. Maps IPv4 into IPv6. Leaves out unchanged on failure.
static bool parse_address(const char *text, size_t len, struct sockaddr_in6 *out)
{
    struct sockaddr_in6 address = {.sin6_family = AF_INET6};
    char entry[INET6_ADDRSTRLEN + sizeof "[]:65535"] = "", ip[sizeof entry + sizeof "::ffff:"];

    if (len >= sizeof entry)
        return false;
    memcpy(entry, text, len);
    if (*entry == '[')
        snprintf(ip, sizeof ip, "%.*s", (int)strcspn(entry + 1, "]"), entry + 1);
    else if (strchr(entry, ':') == strrchr(entry, ':'))
        snprintf(ip, sizeof ip, "::ffff:%.*s", (int)strcspn(entry, ":"), entry);
    else
        snprintf(ip, sizeof ip, "%s", entry);
    if (inet_pton(AF_INET6, ip, &address.sin6_addr) != 1)
        return false;
    *out = address;
    return true;
}

static bool is_proxy(const char *proxies, const struct sockaddr_in6 *address)
{
    return wf_networks_longest(proxies, (const struct sockaddr *)address) >= 0;
}

// Moves *at back to the start of the list's previous entry. Returns its length, or 0 if there is none.
static size_t previous_entry(const char *list, const char **at)
{
    static const char separators[] = ", \t";

    while (*at > list && strchr(separators, (*at)[-1]))
        --*at;
    const char *end = *at;
    while (*at > list && !strchr(separators, (*at)[-1]))
        --*at;
    return (size_t)(end - *at);
}

bool wf_forwarded_client(const char *proxies, const char *peer, const struct wf_header *headers,
                         size_t n_headers, struct sockaddr_in6 *out)
{
    bool found = false;

    if (!proxies || !parse_address(peer, strlen(peer), out))
        return false;
    for (size_t i = n_headers; i-- > 0;) { // HAProxy adds a header instead of an entry
        if (strcmp(headers[i].name, "x-forwarded-for") != 0)
            continue;
        const char *at = headers[i].value + strlen(headers[i].value);
        for (size_t len; (len = previous_entry(headers[i].value, &at)) > 0; found = true)
            if (!is_proxy(proxies, out) || !parse_address(at, len, out))
                return found;
    }
    return found;
}
