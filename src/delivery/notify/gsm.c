// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/gsm.h"

#include <glib.h>
#include <string.h>

#include "base/text/utf8.h"

static bool among(const char *set, uint32_t c)
{
    return g_utf8_strchr(set, -1, c) != NULL;
}

// Returns the septets of a character; 0: the alphabet lacks it.
static size_t cost(uint32_t c)
{
    if (among("^{}\\[~]|€", c))
        return 2;
    return (c >= ' ' && c <= 'z' && c != '`') ||
           among("\n£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà", c);
}

static uint32_t similar(uint32_t c)
{
    static const char *const alike[] = {"'`´‘’‚", "\"“”„«»", "-‐‑–—−", "lł", "LŁ", "iı", "uµ"};
    gunichar base;
    for (size_t i = 0; i < sizeof alike / sizeof *alike; i++)
        if (among(alike[i], c))
            return (uint32_t)alike[i][0];
    g_unichar_fully_decompose(c, TRUE, &base, 1); // the letter without its accents
    return cost(base) ? base : '?';
}

char *wf_gsm_text(struct wf_arena *a, const char *s, size_t septets)
{
    char *out = wf_arena_alloc(a, 2 * septets + 1), *to = out;
    uint32_t c;
    for (size_t n, left = strlen(s); left > 0; s += n, left -= n) {
        n = wf_utf8_next(s, left, &c);
        c = cost(c) ? c : similar(c);
        if (cost(c) > septets)
            break;
        septets -= cost(c);
        to += g_unichar_to_utf8(c, to);
    }
    *to = 0;
    return out;
}

// Without their marks Vietnamese words are ambiguous, and "not equal" becomes "equal".
static bool loses_meaning(uint32_t c)
{
    return similar(c) == '?' || (c >= 0x1ea0 && c <= 0x1ef9) || among("≠≮≯¼½¾℃℉", c);
}

bool wf_gsm_readable(const char *s, size_t septets)
{
    uint32_t c;
    for (size_t n, left = strlen(s); left > 0 && septets > 0; s += n, left -= n, septets--) {
        n = wf_utf8_next(s, left, &c);
        if (!cost(c) && loses_meaning(c))
            return false;
    }
    return true;
}

char *wf_ucs2_text(struct wf_arena *a, const char *s, size_t units)
{
    size_t end = 0;
    uint32_t c;
    for (size_t n, used = 0, len = strlen(s); end < len; end += n) {
        n = wf_utf8_next(s + end, len - end, &c);
        used += c > 0xffff ? 2 : 1;
        if (used > units)
            break;
    }
    return wf_arena_copy(a, s, end);
}
