// SPDX-License-Identifier: Apache-2.0
#include "base/s3_url.h"

#include <string.h>

#define WORD "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"

enum { URL_MAX = 512, BUCKET_MIN = 3, BUCKET_MAX = 63, REGION_MAX = 63 };

bool wf_s3_is_url(const char *text)
{
    return text && strncmp(text, WF_S3_SCHEME, strlen(WF_S3_SCHEME)) == 0;
}

// No allowed character needs percent-encoding, so all servers and versions of libcurl sign the same path.
bool wf_s3_is_path(const char *path)
{
    while (*path) {
        size_t n = strspn(path, WORD ".");
        if (n == strspn(path, ".") || (path[n] && path[n] != '/'))
            return false;
        path += n + (path[n] == '/');
    }
    return true;
}

const char *wf_s3_url_problem(const char *url)
{
    const char *path = wf_s3_is_url(url) ? url + strlen(WF_S3_SCHEME) : "";
    size_t bucket = strcspn(path, "/");
    if (bucket >= BUCKET_MIN && bucket <= BUCKET_MAX && strlen(url) <= URL_MAX &&
        wf_s3_is_path(path))
        return NULL;
    return "must be s3://BUCKET or s3://BUCKET/PREFIX, with only letters, digits and . - _ /";
}

const char *wf_s3_region_problem(const char *region)
{
    size_t n = strspn(region, WORD);
    return n > 0 && n <= REGION_MAX && !region[n] ? NULL : "must be a region such as eu-central-1";
}
