// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/capacity.h"

#include <glib.h>

bool wf_is_capacity_text(const void *text, size_t length)
{
    enum { LENGTH_MAX = 300 };
#define UNITS "(call|channel|circuit|line|trunk|session|connection|request|message)"
    static const char pattern[] =
        "(" UNITS "s?|rate|sending) ?limit|(too many|max|maximum|no free|no available|out of) [a-z "
        "]{0,20}" UNITS "s"
        "|no (free )?(circuit|channel|line)|all " UNITS
        "s|concurren|simultaneous|\\bcps\\b|per second"
        "|capacity|congest|overload|throttl|too (fast|quickly)|at a rate"
        "|\\bD(1|2|3|22)$"; // Telnyx's limits for an account, a profile, a connection and a number
    g_autofree char *copy = g_strndup(length ? text : "", MIN(length, LENGTH_MAX));
    return g_regex_match_simple(pattern, copy, G_REGEX_CASELESS | G_REGEX_RAW, 0);
}
