// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/delivery/mail_address.h"

#include <string.h>

static char *trim(char *s)
{
    for (size_t n = strlen(s); n > 0 && s[n - 1] == ' '; n--)
        s[n - 1] = '\0';
    return s + strspn(s, " ");
}

static char *unquote(char *s)
{
    size_t n = strlen(s), out = 0;

    if (n < 2 || s[0] != '"' || s[n - 1] != '"')
        return s;
    for (size_t i = 1; i < n - 1; i++) {
        i += s[i] == '\\';
        s[out++] = s[i];
    }
    s[out] = '\0';
    return s;
}

struct wf_mail_address wf_mail_address_parse(struct wf_arena *a, const char *text)
{
    char *s = trim(wf_arena_text(a, text)), *open = strrchr(s, '<');
    char *close = open ? strchr(open, '>') : NULL;

    if (!close || close[1] != '\0')
        return (struct wf_mail_address){"", s};
    *open = *close = '\0';
    return (struct wf_mail_address){unquote(trim(s)), trim(open + 1)};
}

bool wf_mail_address_ok(const char *address)
{
    for (const char *p = address; *p; p++)
        if (*p <= ' ' || *p > '~' || strchr("<>(),;:\"\\", *p))
            return false;
    return strchr(address, '@') != NULL;
}
