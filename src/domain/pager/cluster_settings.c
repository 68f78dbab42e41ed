// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/cluster_settings.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/s3_url.h"
#include "base/text/words.h"
#include "domain/pager/match/signal.h"

#define DIGITS "0123456789"
#define LOWER  "abcdefghijklmnopqrstuvwxyz"
#define ALNUM  DIGITS LOWER "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

enum { HOSTNAME_MAX = 253, LABEL_MAX = 63, WORD_MAX = 254, S3_URL_MAX = 512, PORT_MAX = 65535 };

static bool consists_of(const char *text, const char *letters, size_t max)
{
    size_t n = strspn(text, letters);

    return text[n] == '\0' && n <= max;
}

// Returns what follows "http[s]://host[:port]", or NULL if the URL does not begin like that. It uses no URL
// parser, because the state machine's results must not depend on a library's version.
static const char *path_of(const char *url)
{
    if (!wf_is_web_url(url))
        return NULL;
    const char *p = strstr(url, "://") + strlen("://");
    size_t n = *p == '[' ? 1 + strspn(p + 1, DIGITS "abcdefABCDEF:.") : strspn(p, ALNUM "-._");
    if (n == 0 || (*p == '[' && p[n++] != ']'))
        return NULL;
    p += n;
    if (*p == ':') {
        size_t digits = strspn(++p, DIGITS);
        unsigned long port = digits > 0 ? strtoul(p, NULL, 10) : 0;
        if (port == 0 || port > PORT_MAX)
            return NULL;
        p += digits;
    }
    return *p == '\0' || *p == '/' ? p : NULL;
}

bool wf_is_https_origin(const char *url)
{
    const char *path = path_of(url);

    return path && !*path && strncmp(url, "https://", strlen("https://")) == 0;
}

bool wf_address_has_host(const char *address, const char *host)
{
    size_t n = strlen(host);

    return strncasecmp(address, host, n) == 0 && address[n] == ':';
}

static bool is_base_url(const char *url)
{
    return path_of(url) && !strpbrk(url, "?#\"<>") && url[strlen(url) - 1] != '/';
}

static bool is_directory(const char *url)
{
    return path_of(url) && strncmp(url, "https://", strlen("https://")) == 0;
}

const char *wf_s3_endpoint_problem(const char *url)
{
    const char *path = path_of(url);

    if (path && strspn(url, LOWER) == strcspn(url, ":") && (!*path || wf_s3_is_path(path + 1)))
        return NULL;
    return "must be a URL such as https://s3.example.org, without the bucket";
}

static bool is_endpoint(const char *url)
{
    return !wf_s3_endpoint_problem(url) && strlen(path_of(url)) <= strlen("/");
}

static bool is_hostname(const char *name)
{
    if (!consists_of(name, ALNUM "-.", HOSTNAME_MAX) || consists_of(name, DIGITS ".", HOSTNAME_MAX))
        return false;
    for (const char *label = name;; label++) {
        size_t n = strcspn(label, ".");
        if (n == 0 || n > LABEL_MAX)
            return false;
        label += n;
        if (!*label)
            return true;
    }
}

static bool is_email(const char *text)
{
    const char *at = strchr(text, '@');

    return at && at != text && is_hostname(at + 1) && consists_of(text, ALNUM "@.-_+=~'", WORD_MAX);
}

static bool is_s3_url(const char *url)
{
    if (strncmp(url, "s3://", strlen("s3://")) != 0)
        return false;
    const char *bucket = url + strlen("s3://");
    size_t n = strspn(bucket, DIGITS LOWER "-.");
    return n >= 3 && n <= LABEL_MAX && (bucket[n] == '\0' || bucket[n] == '/') &&
           consists_of(bucket, ALNUM "-._/", S3_URL_MAX) && !strstr(bucket, "..") &&
           !strstr(bucket, "//") && !strstr(bucket, "/./") && url[strlen(url) - 1] != '.';
}

static bool is_region(const char *text)
{
    return consists_of(text, ALNUM "-_", LABEL_MAX);
}

static bool is_key_id(const char *text)
{
    return consists_of(text, ALNUM "-._:@+=", WORD_MAX);
}

static bool is_level(const char *text)
{
    return wf_word_among(text, "debug info warn error") && consists_of(text, LOWER, WORD_MAX);
}

static bool is_interface(const char *text)
{
    return wf_word_among(text, "all advertised loopback") && consists_of(text, LOWER, WORD_MAX);
}

const char *wf_setting_problem(const char *field, const char *value)
{
    static const struct {
        const char *field;
        bool (*is_valid)(const char *value);
        const char *expected;
    } rules[] = {
        {"public_url", is_base_url,
         "a URL like https://page.example.org, without a user, query or trailing slash"},
        {"domain", is_hostname, "one DNS name, such as page.example.org"},
        {"acme_directory", is_directory,
         "an HTTPS URL, such as https://acme.example.org/directory"},
        {"acme_email", is_email, "one email address"},
        {"proxy_listen", is_interface, "all, advertised or loopback"},
        {"s3_url", is_s3_url,
         "like s3://bucket/prefix, with only letters, digits and -._/, and 3 to 63 of them in the "
         "bucket"},
        {"s3_endpoint", is_endpoint,
         "a URL without a user or path, such as https://s3.example.org"},
        {"s3_region", is_region, "a region's name, such as eu-central-1"},
        {"s3_access_key_id", is_key_id, "an access key ID, without spaces, commas or slashes"},
        {"heartbeat_url", wf_is_web_url, "a URL that begins with https:// or http://"},
        {"incident_call_url", wf_is_web_url, "a URL that begins with https:// or http://"},
        {"log_level", is_level, "debug, info, warn or error"},
    };

    for (size_t i = 0; *value && i < sizeof rules / sizeof *rules; i++)
        if (strcmp(rules[i].field, field) == 0 && !rules[i].is_valid(value))
            return rules[i].expected;
    return NULL;
}
