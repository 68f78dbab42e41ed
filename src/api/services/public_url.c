// SPDX-License-Identifier: Apache-2.0
#include "api/services/public_url.h"

#include <arpa/inet.h>
#include <glib.h>
#include <string.h>

#define FIX "run `watchfire settings set` with --domain or --public-url"

// Private networks do not count as local: a phone can reach them through a VPN.
static bool is_local(const char *host)
{
    struct in_addr v4;
    struct in6_addr v6;
    if (inet_aton(host, &v4))
        return ntohl(v4.s_addr) >> 24 == IN_LOOPBACKNET || v4.s_addr == INADDR_ANY;
    if (inet_pton(AF_INET6, host, &v6) == 1)
        return IN6_IS_ADDR_LOOPBACK(&v6) || IN6_IS_ADDR_UNSPECIFIED(&v6) ||
               (IN6_IS_ADDR_V4MAPPED(&v6) && v6.s6_addr[12] == IN_LOOPBACKNET);
    return g_regex_match_simple("(^|\\.)localhost\\.?$", host, G_REGEX_CASELESS, 0);
}

#define ADVICE(problem, fix) ((struct wf_url_advice){problem, fix, problem ": " fix})

struct wf_url_advice wf_public_url_advice(const char *public_url, bool has_key)
{
    g_autofree char *host = NULL;
    if (!public_url)
        return ADVICE(
            "there is no public URL, so pages have no link to acknowledge or read a runbook "
            "without a login (buttons work in Slack's Socket Mode and in Telegram)",
            FIX);
    if (!has_key)
        return ADVICE(
            "pages have no acknowledge link because this server has no encryption key",
            "set pager.key_file to a file with mode 0600, and restart the server; its log has the "
            "cause");
    if (!g_uri_split_network(public_url, G_URI_FLAGS_NONE, NULL, &host, NULL, NULL) ||
        is_local(host))
        return ADVICE(
            "a phone cannot open the links in pages because the public URL works only on this "
            "machine",
            FIX);
    return (struct wf_url_advice){0};
}

const char *wf_public_url_problem(const char *public_url, bool has_key)
{
    return wf_public_url_advice(public_url, has_key).both;
}
