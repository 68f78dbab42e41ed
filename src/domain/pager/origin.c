// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/origin.h"

#include <string.h>
#include <strings.h>

static size_t origin_length(const char *url)
{
    const char *host = strstr(url, "://");
    const char *port = strncasecmp(url, "https:", strlen("https:")) == 0 ? ":443" : ":80";

    if (!host)
        return strlen(url);
    host += strlen("://");
    size_t n = strcspn(host, "/?#");
    if (n > strlen(port) && strncmp(host + n - strlen(port), port, strlen(port)) == 0)
        n -= strlen(port);
    return (size_t)(host - url) + n;
}

bool wf_same_origin(const char *a, const char *b)
{
    size_t n = origin_length(a);

    return n == origin_length(b) && strncasecmp(a, b, n) == 0;
}
