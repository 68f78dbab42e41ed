// SPDX-License-Identifier: Apache-2.0
#include "base/text/unescape.h"

#include <ctype.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

static bool read_hex(const char *s, char *out)
{
    if (!isxdigit((unsigned char)s[0]) || !isxdigit((unsigned char)s[1]))
        return false;
    *out = (char)strtol((const char[]){s[0], s[1], '\0'}, NULL, 16);
    return *out != '\0';
}

size_t wf_unescape_byte(const char *s, char *out)
{
    static const struct {
        const char *escape;
        char byte;
    } fixed[] = {{"\\\"", '"'}, {"\\'", '\''}, {"\\\\", '\\'},  {"\\/", '/'},  {"\\n", '\n'},
                 {"\\r", '\r'}, {"\\t", '\t'}, {"&quot;", '"'}, {"&amp;", '&'}};

    if (*s == '%' && read_hex(s + 1, out))
        return strlen("%3D");
    if (strncmp(s, "\\u00", strlen("\\u00")) == 0 && read_hex(s + strlen("\\u00"), out))
        return strlen("\\u003d");
    for (size_t i = 0; (*s == '\\' || *s == '&') && i < sizeof fixed / sizeof *fixed; i++) {
        size_t n = strlen(fixed[i].escape);
        if (strncmp(s, fixed[i].escape, n) == 0) {
            *out = fixed[i].byte;
            return n;
        }
    }
    *out = *s;
    return 1;
}
