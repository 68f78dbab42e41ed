// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/language.h"

#include <glib.h>
#include <string.h>

#include "base/text/utf8.h"

static size_t count_letters(const char *s, GUnicodeScript script)
{
    size_t count = 0;
    uint32_t c;
    for (size_t n, left = strlen(s); left > 0; s += n, left -= n) {
        n = wf_utf8_next(s, left, &c);
        count += g_unichar_get_script(c) == script;
    }
    return count;
}

const char *wf_language_of(const char *text)
{
    // Japanese and Korean use Han characters too, and a few Greek letters are units or symbols.
    static const struct {
        GUnicodeScript script;
        unsigned min_letters;
        const char *language;
    } scripts[] = {
        {G_UNICODE_SCRIPT_HIRAGANA, 1, "ja-JP"}, {G_UNICODE_SCRIPT_KATAKANA, 1, "ja-JP"},
        {G_UNICODE_SCRIPT_HANGUL, 1, "ko-KR"},   {G_UNICODE_SCRIPT_HAN, 1, "zh-CN"},
        {G_UNICODE_SCRIPT_CYRILLIC, 2, "ru-RU"}, {G_UNICODE_SCRIPT_ARABIC, 2, "ar-XA"},
        {G_UNICODE_SCRIPT_HEBREW, 2, "he-IL"},   {G_UNICODE_SCRIPT_DEVANAGARI, 2, "hi-IN"},
        {G_UNICODE_SCRIPT_BENGALI, 2, "bn-IN"},  {G_UNICODE_SCRIPT_TAMIL, 2, "ta-IN"},
        {G_UNICODE_SCRIPT_THAI, 2, "th-TH"},     {G_UNICODE_SCRIPT_GREEK, 4, "el-GR"},
    };
    for (size_t i = 0; i < sizeof scripts / sizeof *scripts; i++)
        if (count_letters(text, scripts[i].script) >= scripts[i].min_letters)
            return scripts[i].language;
    return "en-US";
}
