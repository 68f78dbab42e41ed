// SPDX-License-Identifier: Apache-2.0
#include "notify/gsm.h"

#include <glib.h>
#include <string.h>

#include "base/utf8.h"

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
