// SPDX-License-Identifier: Apache-2.0
#include "cli/event/mail_charset.h"

#include <gmime/gmime.h>
#include <string.h>

#define WIDE_LABELS "utf-?(16|32)|ucs|unicode$"

// Returns the options with which GMime takes the first character set that fits text with this label.
static GMimeParserOptions *options_for(const char *label)
{
    // Mailers use some labels for a larger set. Any bytes fit a set with one byte per character, so UTF-8
    // comes before it.
    struct {
        const char *labels, *charsets[4];
    } rows[] = {{"^(iso.?8859.?1|latin1|)$", {"UTF-8", "CP1252"}},
                {"^gb", {"csGB2312", "UTF-8", "GB18030"}},
                {"shift.jis|sjis", {"UTF-8", "CP932"}},
                {"euc-kr|5601", {"CP949", "UTF-8"}},
                {"2022|big5|euc|utf-7|" WIDE_LABELS, {label, "UTF-8"}},
                {"", {"UTF-8", label, "CP1252"}}},
      *row = rows;
    GMimeParserOptions *options = g_mime_parser_options_new();

    while (!g_regex_match_simple(row->labels, label, G_REGEX_CASELESS | G_REGEX_RAW, 0))
        row++;
    g_mime_parser_options_set_fallback_charsets(options, row->charsets);
    return options;
}

static size_t remove_byte(char *text, size_t len, char byte)
{
    size_t n = 0;

    for (size_t i = 0; i < len; i++)
        if (text[i] != byte)
            text[n++] = text[i];
    return n;
}

char *wf_mail_to_utf8(struct wf_bytes text, const char *label)
{
    GMimeParserOptions *options = options_for(label ? label : "");
    g_autoptr(GString) raw = g_string_new_len((const char *)text.data, (gssize)text.len);
    // A stray NUL would end GMime's result.
    bool wide =
        label && g_regex_match_simple(WIDE_LABELS, label, G_REGEX_CASELESS | G_REGEX_RAW, 0);
    g_autofree char *utf8 = g_mime_utils_decode_8bit(
        options, raw->str, wide ? raw->len : remove_byte(raw->str, raw->len, '\0'));

    g_mime_parser_options_free(options);
    return g_utf8_make_valid(utf8, (gssize)remove_byte(utf8, strlen(utf8), '\r'));
}

size_t wf_mail_encoded_word_length(const char *text)
{
    if (strncmp(text, "=?", 2) != 0)
        return 0;
    const char *s = text + 2 + strcspn(text + 2, "? ");
    if (*s != '?' || !s[1] || !strchr("bBqQ", s[1]) || s[2] != '?')
        return 0;
    const char *end = strstr(s + 3, "?=");
    return end ? (size_t)(end + 2 - text) : 0;
}

// Takes adjacent words with the same label and encoding together, because mailers split characters
// between them.
static char *take_encoded_words(const char **text)
{
    const char *first = *text;
    size_t head = strcspn(first + 2, "?") + strlen("=??q?"), len;
    g_autofree char *label = g_strndup(first + 2, strcspn(first + 2, "?*"));
    g_autoptr(GString) payload = g_string_new("");
    int state = 0;
    guint32 saved = 0;

    for (const char *s = first; (len = wf_mail_encoded_word_length(s)) > 0;
         s = *text + strspn(*text, " \t")) {
        *text = s;
        if (g_ascii_strncasecmp(s, first, head) != 0)
            break;
        g_string_append_len(payload, s + head, (gssize)(len - head - 2));
        *text = s + len;
    }
    g_autoptr(GString) decoded = g_string_sized_new(payload->len + 8);
    guchar *bytes = (guchar *)decoded->str;
    if (g_ascii_tolower(first[head - 2]) == 'q') {
        len = g_mime_encoding_quoted_decode_step((guchar *)g_strdelimit(payload->str, "_", ' '),
                                                 payload->len, bytes, &state, &saved);
    } else {
        g_string_append(payload, "=="); // the padding may be missing
        len = g_base64_decode_step(payload->str, payload->len, bytes, &state, &saved);
    }
    return wf_mail_to_utf8((struct wf_bytes){bytes, len}, label);
}

char *wf_mail_header_to_utf8(const char *value)
{
    GString *out = g_string_new("");

    while (*value) {
        size_t plain = 0;
        while (value[plain] && wf_mail_encoded_word_length(value + plain) == 0)
            plain++;
        g_autofree char *part =
            plain > 0 ? wf_mail_to_utf8((struct wf_bytes){(const uint8_t *)value, plain}, NULL)
                      : take_encoded_words(&value);
        g_string_append(out, part);
        value += plain;
    }
    return g_string_free(out, false);
}
