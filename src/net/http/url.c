// SPDX-License-Identifier: Apache-2.0
#include "net/http/url.h"

#include <string.h>

#include "base/hash.h"

static int decode(char *copy, size_t n, size_t *len, struct wf_err *err)
{
    if (!copy)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "the URL is too long");
    char *out = copy;
    for (const char *p = copy; p < copy + n;) {
        int byte = *p == '%' ? wf_hex_byte(p + 1) : (unsigned char)*p;
        if (byte < 0)
            return wf_fail(err, WF_INVALID_ARGUMENT, "the URL has a broken %% escape");
        p += *p == '%' ? 3 : 1;
        *out++ = (char)byte;
    }
    *out = '\0';
    *len = (size_t)(out - copy);
    return WF_OK;
}

int wf_url_decode(const char *s, size_t n, struct wf_arena *a, char **out, size_t *len,
                  struct wf_err *err)
{
    *out = wf_arena_copy(a, s, n);
    return decode(*out, n, len, err);
}

char *wf_url_decode_lenient(const char *s, size_t n, bool form, struct wf_arena *a)
{
    char *copy = wf_arena_copy(a, s, n), *out = copy;
    if (!copy)
        return NULL;
    for (const char *p = copy; *p;) {
        int byte = *p == '%' ? wf_hex_byte(p + 1) : -1;
        *out++ = (char)(byte > 0 ? byte : form && *p == '+' ? ' ' : *p);
        p += byte > 0 ? 3 : 1;
    }
    *out = '\0';
    return copy;
}

int wf_url_param(const char *query, const char *name, struct wf_arena *a, char **value, size_t *len,
                 struct wf_err *err)
{
    size_t length = strlen(name), n;
    for (*value = NULL; *query != '\0'; query += n + (query[n] == '&')) {
        n = strcspn(query, "&");
        if (n < length || memcmp(query, name, length) != 0 || (n > length && query[length] != '='))
            continue;
        const char *from = query + length + (n > length);
        size_t left = n - (size_t)(from - query);
        *value = wf_arena_copy(a, from, left);
        for (size_t i = 0; *value && i < left; i++)
            if ((*value)[i] == '+')
                (*value)[i] = ' ';
        return decode(*value, left, len, err);
    }
    return WF_OK;
}
