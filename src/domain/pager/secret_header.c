// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/secret_header.h"

#include <string.h>
#include <strings.h>

#include "base/hash.h"
#include "base/result.h"

#define ENCRYPTED_MARK "\x01" // no valid header has a control character

static size_t name_length(const char *line)
{
    return strcspn(line, ":");
}

static bool has_secret_name(const char *line)
{
    static const char *const endings[] = {"authorization", "auth",  "cookie", "-key",    "_key",
                                          "apikey",        "token", "secret", "password"};
    size_t n = name_length(line);

    for (size_t i = 0; i < sizeof endings / sizeof *endings; i++) {
        size_t len = strlen(endings[i]);
        if (n >= len && strncasecmp(line + n - len, endings[i], len) == 0)
            return true;
    }
    return false;
}

enum wf_header_form wf_header_form(const char *line)
{
    const char *colon = line + name_length(line);

    if (!*colon || !has_secret_name(line))
        return WF_HEADER_IS_PUBLIC;
    if (colon[1] == *ENCRYPTED_MARK)
        return WF_HEADER_IS_ENCRYPTED;
    const char *value = colon + 1 + strspn(colon + 1, " ");
    if (strcmp(value, WF_HEADER_HIDDEN) == 0 || strcmp(value, WF_HEADER_DIFFERENT) == 0)
        return WF_HEADER_IS_HIDDEN;
    return *value ? WF_HEADER_IS_PLAIN : WF_HEADER_IS_PUBLIC;
}

bool wf_headers_have_same_name(const char *a, const char *b)
{
    return name_length(a) == name_length(b) && strncasecmp(a, b, name_length(a)) == 0;
}

bool wf_probe_has_header(const Wf__Probe *p, enum wf_header_form form)
{
    for (size_t i = 0; i < p->n_headers; i++)
        if (wf_header_form(p->headers[i]) == form)
            return true;
    return false;
}

const char *wf_header_name(struct wf_arena *a, const char *line)
{
    return wf_arena_copy(a, line, name_length(line));
}

const char *wf_header_with_value(struct wf_arena *a, const char *line, const char *value)
{
    return wf_arena_printf(a, "%.*s: %s", (int)name_length(line), line, value);
}

const char *wf_header_with_sealed(struct wf_arena *a, const char *line, struct wf_bytes sealed)
{
    return wf_arena_printf(a, "%.*s:" ENCRYPTED_MARK "%s", (int)name_length(line), line,
                           wf_hex(sealed.data, sealed.len, wf_arena_alloc(a, 2 * sealed.len + 1)));
}

struct wf_bytes wf_header_sealed(struct wf_arena *a, const char *line)
{
    if (wf_header_form(line) != WF_HEADER_IS_ENCRYPTED)
        return (struct wf_bytes){(const uint8_t *)"", 0};
    const char *hex = line + name_length(line) + strlen(":" ENCRYPTED_MARK);
    size_t len = strlen(hex) / 2;
    uint8_t *data = wf_arena_alloc(a, len + 1);
    return (struct wf_bytes){data, wf_unhex(hex, data, len) == WF_OK ? len : 0};
}

void wf_probe_hide_headers(struct wf_arena *a, Wf__Probe *p)
{
    const char **headers = wf_arena_calloc(a, p->n_headers + 1, sizeof *headers);

    for (size_t i = 0; i < p->n_headers; i++)
        headers[i] = wf_header_form(p->headers[i]) == WF_HEADER_IS_PUBLIC
                         ? p->headers[i]
                         : wf_header_with_value(a, p->headers[i], WF_HEADER_HIDDEN);
    p->headers = headers;
}

Wf__Probe *wf_event_probe(const Wf__Event *e)
{
    return e->what_case == WF__EVENT__WHAT_CONFIG &&
                   e->config->thing_case == WF__CONFIG_CHANGED__THING_PROBE
               ? e->config->probe
               : NULL;
}
