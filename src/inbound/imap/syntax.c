// SPDX-License-Identifier: Apache-2.0
#include "inbound/imap/syntax.h"

#include <curl/curl.h>
#include <glib.h>
#include <string.h>

static struct wf_bytes take(struct wf_bytes *s, size_t n)
{
    struct wf_bytes taken = {s->data, n};

    s->data += n;
    s->len -= n;
    return taken;
}

static bool take_word(struct wf_bytes *s, const char *word)
{
    size_t n = strlen(word);

    if (s->len < n || g_ascii_strncasecmp((const char *)s->data, word, n) != 0)
        return false;
    take(s, n);
    return true;
}

static bool take_number(struct wf_bytes *s, uint32_t *out)
{
    uint64_t value = 0;
    size_t n = 0;

    while (n < s->len && g_ascii_isdigit(s->data[n]) && value <= UINT32_MAX)
        value = value * 10 + (uint64_t)(s->data[n++] - '0');
    if (n == 0 || value > UINT32_MAX)
        return false;
    take(s, n);
    *out = (uint32_t)value;
    return true;
}

// Takes the rest of a quoted string. Escapes stay in the result.
static struct wf_bytes take_quoted(struct wf_bytes *s)
{
    size_t n = 0;

    while (n < s->len && s->data[n] != '"' && s->data[n] != '\n')
        n += s->data[n] == '\\' && n + 1 < s->len ? 2 : 1;
    struct wf_bytes text = take(s, n);
    take_word(s, "\"");
    return text;
}

static void skip_until(struct wf_bytes *s, const char *ends)
{
    while (s->len > 0 && (!*s->data || !strchr(ends, *s->data)))
        take(s, 1);
}

// Takes a string, an atom or one other byte. Only a string's data is not NULL.
static struct wf_bytes take_value(struct wf_bytes *s)
{
    uint32_t size;

    if (take_word(s, "\""))
        return take_quoted(s);
    if (take_word(s, "{") && take_number(s, &size) && take_word(s, "}\r\n"))
        return take(s, MIN(size, s->len));
    if (!take_word(s, " ") && !take_word(s, "(") && !take_word(s, ")"))
        skip_until(s, " ()\n");
    return (struct wf_bytes){NULL, 0};
}

static int64_t parse_date(struct wf_bytes text)
{
    char date[40] = "";

    if (text.data && text.len < sizeof date)
        memcpy(date, text.data, text.len);
    time_t seconds = curl_getdate(date, NULL);
    return MAX(seconds, 0);
}

// The items come in any order. Nested lists hold flags, which may have any name.
static void take_items(struct wf_bytes *s, struct wf_imap_response *out)
{
    for (int64_t depth = 0; s->len > 0 && *s->data != '\n';) {
        if (depth == 0 && take_word(s, "UID ")) {
            take_number(s, &out->number);
        } else if (depth == 0 && take_word(s, "INTERNALDATE ")) {
            out->arrived = parse_date(take_value(s));
        } else if (depth == 0 && (take_word(s, "BODY[]<0> ") || take_word(s, "BODY[] "))) {
            out->body = take_value(s);
        } else {
            depth += (*s->data == '(') - (*s->data == ')');
            take_value(s);
        }
    }
}

// Knows the response codes of RFC 5530 and Gmail. Microsoft 365 sends only a sentence.
static void take_cause(struct wf_bytes *s, struct wf_imap_response *out)
{
    static const struct {
        const char *text;
        enum wf_imap_cause cause;
    } signs[] = {{"[UNAVAILABLE]", WF_IMAP_BUSY},   {"[INUSE]", WF_IMAP_BUSY},
                 {"[LIMIT]", WF_IMAP_BUSY},         {"[OVERQUOTA]", WF_IMAP_BUSY},
                 {"throttled", WF_IMAP_BUSY},       {"Server Unavailable", WF_IMAP_BUSY},
                 {"[CORRUPTION]", WF_IMAP_DAMAGED}, {"[EXPUNGEISSUED]", WF_IMAP_DAMAGED},
                 {"[PARSE]", WF_IMAP_DAMAGED}};
    enum { SEARCHED = 512 };

    for (int at = 0; at < SEARCHED && s->len > 0 && *s->data != '\n'; at++, take(s, 1)) {
        struct wf_bytes rest = *s;
        if (take_word(&rest, "Backoff Time: "))
            take_number(&rest, &out->backoff_ms);
        for (size_t i = 0; i < G_N_ELEMENTS(signs) && !out->cause; i++)
            if (take_word(&rest, signs[i].text))
                out->cause = signs[i].cause;
    }
}

bool wf_imap_next(struct wf_bytes *input, struct wf_imap_response *out)
{
    struct wf_bytes s = *input;
    uint32_t n;

    *out = (struct wf_imap_response){.kind = WF_IMAP_OTHER};
    if (take_word(&s, WF_IMAP_TAG " ")) {
        out->kind = take_word(&s, "OK") ? WF_IMAP_DONE : WF_IMAP_REFUSED;
        take_cause(&s, out);
    } else if (take_word(&s, "* OK [UIDVALIDITY ")) {
        out->kind = take_number(&s, &out->number) ? WF_IMAP_VALIDITY : WF_IMAP_OTHER;
    } else if (take_word(&s, "* SEARCH")) {
        out->kind = WF_IMAP_SEARCH;
        while (take_word(&s, " ") && take_number(&s, &n))
            out->number = out->number ? MIN(out->number, n) : n;
    } else if (take_word(&s, "* ") && take_number(&s, &n)) {
        if (take_word(&s, " EXISTS")) {
            *out = (struct wf_imap_response){.kind = WF_IMAP_EXISTS, .number = n};
        } else if (take_word(&s, " FETCH (")) {
            out->kind = WF_IMAP_FETCH;
            take_items(&s, out);
        }
    }
    skip_until(&s, "\n");
    if (!take_word(&s, "\n"))
        return false;
    *input = s;
    return true;
}

// Appends characters that are not printable ASCII (RFC 3501, section 5.1.3).
static void append_encoded(GString *out, const char *text, size_t len)
{
    glong n = 0;
    g_autofree gunichar2 *units = g_utf8_to_utf16(text, (glong)len, NULL, &n, NULL);

    for (glong i = 0; i < n; i++)
        units[i] = GUINT16_TO_BE(units[i]);
    g_autofree char *base64 = g_base64_encode((const guchar *)units, 2 * (size_t)n);
    base64[strcspn(base64, "=")] = '\0';
    g_string_append_printf(out, "&%s-", g_strdelimit(base64, "/", ','));
}

const char *wf_imap_folder(struct wf_arena *a, const char *name)
{
    g_autoptr(GString) out = g_string_new("");

    while (*name) {
        size_t n = 0;
        while (name[n] && !g_ascii_isprint(name[n]))
            n++;
        if (n > 0)
            append_encoded(out, name, n);
        else if (*name == '&')
            g_string_append(out, "&-");
        else
            g_string_append_printf(out, "%s%c", strchr("\"\\", *name) ? "\\" : "", *name);
        name += MAX(n, 1);
    }
    return wf_arena_printf(a, "\"%s\"", out->str);
}
