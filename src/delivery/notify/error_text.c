// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/error_text.h"

#include <glib.h>
#include <string.h>

#include "base/text/utf8.h"
#include "delivery/notify/provider_internal.h"

enum {
    TEXT_MAX = 300,
    READ_MAX = 1024, // bounds the work of the patterns
    SECRET_PART_MIN = 8,
    NAME_MIN = 3, // a shorter part of an address identifies nobody
};

// --- finding the message ------------------------------------------------------------------------

static const char *find_message(const json_t *j)
{
    static const char *const names[] = {"description",       "message", "detail", "title",
                                        "error_description", "error",   "errors", "reason"};
    while (j && !json_is_string(j)) {
        const json_t *inner = json_array_get(j, 0);
        for (size_t i = 0; !inner && i < sizeof names / sizeof *names; i++)
            inner = json_object_get(j, names[i]);
        j = inner;
    }
    return j ? json_string_value(j) : "";
}

static char *replace(struct wf_arena *a, const char *text, const char *pattern, const char *by)
{
    g_autoptr(GRegex) regex = g_regex_new(pattern, G_REGEX_RAW, 0, NULL);
    g_autofree char *result = g_regex_replace_literal(regex, text, -1, 0, by, 0, NULL);
    return wf_arena_text(a, result ? result : "");
}

static bool is_smtp_reply(const char *text)
{
    return strspn(text, "0123456789") == 3 && (text[3] == ' ' || text[3] == '-');
}

// Each line of an SMTP reply repeats the status and the enhanced status code.
static char *join_smtp_lines(struct wf_arena *a, const char *reply)
{
    return replace(a, reply + strlen("550 "), "\\n\\d{3}[ -]([45]\\.\\d{1,3}\\.\\d{1,3} )?", " ");
}

static char *read_message(struct wf_arena *a, struct wf_bytes body)
{
    json_t *j = wf_dispatch_end_json(&(struct wf_dispatch_end){.body = body});
    if (j) {
        char *message = wf_arena_text(a, find_message(j));
        json_decref(j);
        return message;
    }
    char *text = body.len > 0 ? wf_arena_copy(a, body.data, body.len) : wf_arena_text(a, "");
    if (is_smtp_reply(text))
        return join_smtp_lines(a, text);
    // A proxy's web page, or JSON that was cut off, is no message.
    bool plain = body.len <= TEXT_MAX && wf_utf8_valid(text, body.len) && !strpbrk(text, "<{");
    return plain ? text : wf_arena_text(a, "");
}

// --- making it safe to show ---------------------------------------------------------------------

// Masks each word of the secret that has at least min bytes.
static void mask(struct wf_arena *a, char *text, const char *secret, const char *separators,
                 size_t min)
{
    for (char *rest = wf_arena_text(a, secret), *word; (word = strsep(&rest, separators));) {
        size_t n = strlen(word);
        for (char *at = text; n >= min && (at = strstr(at, word)); at += n)
            memset(at, '*', n);
    }
}

static bool encodes_secret(struct wf_arena *a, const char *base64, size_t n, const char *secret)
{
    gsize size;
    // The padding completes a last group that is short, and is ignored otherwise.
    g_autofree guchar *decoded =
        g_base64_decode(wf_arena_printf(a, "%.*s==", (int)n, base64), &size);

    for (char *rest = wf_arena_text(a, secret), *word; (word = strsep(&rest, " \t\r\n"));)
        if (*word && memmem(decoded, size, word, strlen(word)))
            return true;
    return false;
}

// Masks the secret in Base64, as in a repeated AUTH command or Authorization header.
static void mask_encoded(struct wf_arena *a, char *text, const char *secret)
{
    static const char alphabet[] = G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "+/";

    for (char *at = text; *(at += strcspn(at, alphabet));) {
        size_t n = strspn(at, alphabet);
        if (n >= SECRET_PART_MIN && encodes_secret(a, at, n, secret))
            memset(at, '*', n + strspn(at + n, "="));
        at += n;
    }
}

// Turns each run of blanks, line breaks and invisible characters into one space.
static void make_one_line(char *text)
{
    char *to = text;
    uint32_t code;

    wf_utf8_mend(text);
    for (const char *from = text, *end = text + strlen(text); from < end;) {
        size_t n = wf_utf8_next(from, (size_t)(end - from), &code);
        if (code != ' ' && !wf_utf8_is_control(code) && !wf_utf8_is_hidden(code))
            to = (char *)memmove(to, from, n) + n;
        else if (to > text && to[-1] != ' ')
            *to++ = ' ';
        from += n;
    }
    *to = '\0';
    g_strchomp(text);
}

// Cuts after a whole word, so that no pattern meets half an address.
static const char *shorten(struct wf_arena *a, const char *text, size_t max)
{
    static const char dots[] = "...";

    if (strlen(text) <= max)
        return text;
    const char *space = max >= sizeof dots ? memrchr(text, ' ', max - strlen(dots)) : NULL;
    return space ? wf_arena_printf(a, "%.*s%s", (int)(space - text), text, dots) : "";
}

static const char *without_secret(struct wf_arena *a, struct wf_bytes body, const char *secret)
{
    char *text = read_message(a, body);

    make_one_line(text);
    mask_encoded(a, text, secret);
    mask(a, text, secret, " \t\r\n", 1);
    mask(a, text, secret, " \t\r\n/?&=:%+", SECRET_PART_MIN); // a token within a URL
    return shorten(a, text, READ_MAX);
}

const char *wf_provider_error_text(struct wf_arena *a, struct wf_bytes body, const char *secret)
{
    return shorten(a, without_secret(a, body, secret), TEXT_MAX);
}

// Returns the pattern for the recipient's address, and for the part of it that names the person: "ada"
// of "ada@example.org", or the key at the end of "ops:803511".
static const char *recipient_pattern(struct wf_arena *a, const char *address)
{
    char *name = wf_arena_copy(a, address, strcspn(address, "@"));
    const char *last = name + strlen(name);

    while (last > name && last[-1] != ':' && last[-1] != '/')
        last--;
    g_autofree char *whole = g_regex_escape_string(address, -1);
    g_autofree char *part = g_regex_escape_string(strlen(last) >= NAME_MIN ? last : address, -1);
    return *address ? wf_arena_printf(a, "(?<!\\w)(?:%s|%s)(?!\\w)", whole, part) : "(?!)";
}

// The groups of the pattern in wf_provider_error_quote().
enum group { LINK_HOST = 1, EMAIL, PHONE, RECIPIENT };

static gboolean append_replacement(const GMatchInfo *match, GString *out, void *data)
{
    const struct wf_quote_filter *filter = data;
    int group = g_match_info_get_match_count(match) - 1;
    g_autofree char *text = g_match_info_fetch(match, group);

    if (group < LINK_HOST)
        g_string_append(out, "[hidden]");
    else if (group == RECIPIENT || g_ascii_strcasecmp(text, filter->recipient) == 0)
        g_string_append(out, "[recipient]");
    else if (group == LINK_HOST || g_ascii_strcasecmp(text, filter->sender) == 0)
        g_string_append(out, text);
    else
        g_string_append(out, "[address]");
    return false; // go on with the next match
}

const char *wf_provider_error_quote(struct wf_arena *a, struct wf_bytes body,
                                    const struct wf_quote_filter *filter, size_t max)
{
    static const char link[] = "https?://(?:[^\\s/]*@)?([\\w.-]*)\\S*";
    static const char email[] = "<?([^\\s<>()\\[\\]\",;:]+@[\\w.\\x80-\\xff-]*[\\w\\x80-\\xff])>?";
    static const char phone[] = "(\\+\\d(?:[\\d ()-]|\\.(?=\\d)){5,}\\d"       // +1 555 123 0100
                                "|\\(\\d{2,5}\\)[ -]?\\d{3,}(?:[ .-]\\d{2,})*" // (555) 123-0100
                                "|\\b(?:1[ .-])?\\d{3}[ .-]\\d{3,4}[ .-]\\d{4}\\b" // 555-123-0100
                                "|\\b\\d{7,}\\b)";
    // A masked secret, or a long word with a digit, such as an access token or an encoded login.
    static const char token[] = "\\*{3,}|(?=[\\w+/=.~-]*\\d)[\\w+/=~-]{20,}[\\w+/=.~-]*";
    const char *pattern = wf_arena_printf(a, "%s|%s|%s|(%s)|%s", link, email, phone,
                                          recipient_pattern(a, filter->recipient), token);
    g_autoptr(GRegex) regex = g_regex_new(pattern, G_REGEX_RAW | G_REGEX_CASELESS, 0, NULL);
    g_autofree char *text =
        regex ? g_regex_replace_eval(regex, without_secret(a, body, filter->secret), -1, 0, 0,
                                     append_replacement, (void *)(uintptr_t)filter, NULL)
              : NULL;
    char *quote = wf_arena_text(a, text ? text : "");

    wf_utf8_mend(quote);
    return shorten(a, quote, max);
}
