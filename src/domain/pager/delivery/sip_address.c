// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/delivery/sip_address.h"

#include <stdlib.h>
#include <string.h>

#define DIGITS       "0123456789"
#define ALPHANUMERIC DIGITS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"

static const char user_characters[] = ALPHANUMERIC "+-_.*~!";

static bool skip(const char **s, const char *prefix)
{
    bool found = strncmp(*s, prefix, strlen(prefix)) == 0;
    *s += found ? strlen(prefix) : 0;
    return found;
}

static size_t host_length(const char *s)
{
    if (*s != '[')
        return strspn(s, ALPHANUMERIC "-._");
    size_t n = strspn(s + 1, DIGITS "abcdefABCDEF:.");
    return n > 1 && s[n + 1] == ']' ? n + 2 : 0;
}

bool wf_sip_server_parse(const char *url, struct wf_sip_server *out)
{
    *out = (struct wf_sip_server){.transport = "udp", .srtp = skip(&url, "sips:")};
    if (!out->srtp && !skip(&url, "sip:"))
        return false;
    skip(&url, "//");
    size_t n = host_length(url);
    if (n == 0 || n >= sizeof out->host)
        return false;
    memcpy(out->host, url, n);
    url += n;
    if (skip(&url, ":")) {
        n = strspn(url, DIGITS);
        long port = n > 0 ? strtol(url, NULL, 10) : 0;
        if (port < 1 || port > 65535)
            return false;
        out->port = (int)port;
        url += n;
    }
    bool tls = skip(&url, ";transport=tls") || out->srtp;
    if (tls)
        out->transport = "tls";
    else if (skip(&url, ";transport=tcp"))
        out->transport = "tcp";
    else
        skip(&url, ";transport=udp");
    if (out->port == 0)
        out->port = tls ? 5061 : 5060;
    return *url == '\0';
}

bool wf_sip_host_ok(const char *host)
{
    return host[host_length(host)] == '\0';
}

bool wf_sip_user_ok(const char *user)
{
    return user[strspn(user, user_characters)] == '\0';
}

const char *wf_sip_dial(struct wf_arena *a, const char *format, const char *number)
{
    const char *user = "";
    int numbers = 0;
    for (format = *format ? format : "{number}"; *format;) {
        const char *part;
        bool plus = skip(&format, "{number}");
        if (plus || skip(&format, "{digits}")) {
            part = number + (!plus && *number == '+');
            numbers++;
        } else if (skip(&format, "#")) {
            part = "%23";
        } else if (strchr(user_characters, *format)) {
            part = wf_arena_printf(a, "%c", *format++);
        } else {
            return NULL;
        }
        user = wf_arena_printf(a, "%s%s", user, part);
    }
    return numbers == 1 && wf_sip_user_ok(number) ? user : NULL;
}
