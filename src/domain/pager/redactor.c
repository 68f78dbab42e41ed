// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/redactor.h"

#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/limits/alerts.h"
#include "proto/placeholder.h"
#include "proto/wire.h"

enum { MARKER = sizeof WF_REDACTED - 1, SHORT_STRING = 100, TELLING_PREFIX = 12, DEPTH_MAX = 16 };

#define FNV_BASIS UINT64_C(0xcbf29ce484222325)

static uint64_t fnv(uint64_t hash, char c)
{
    return (hash ^ (uint8_t)c) * UINT64_C(0x100000001b3);
}

static char lower(char c)
{
    return (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
}

static bool is_word(char c)
{
    return (lower(c) >= 'a' && lower(c) <= 'z') || (c >= '0' && c <= '9');
}

// Control characters equal spaces, as after wf_signal_line().
static uint8_t flat(char c)
{
    return (uint8_t)c < ' ' || c == 0x7f ? ' ' : (uint8_t)c;
}

uint64_t wf_name_fingerprint(const char *s, size_t len)
{
    uint64_t hash = FNV_BASIS;

    for (size_t i = 0; i < len; i++)
        hash = fnv(hash, s[i]);
    return hash << 8 | len;
}

uint64_t wf_address_fingerprint(const char *s, size_t len)
{
    uint64_t hash = FNV_BASIS;

    for (size_t i = 0; i < len; i++)
        hash = fnv(hash, lower(s[i]));
    return hash << 8 | len;
}

int wf_also_fingerprints(const char *const *also, size_t n, uint64_t out[WF_REDACT_TEXTS],
                         struct wf_err *err)
{
    for (size_t i = 0; i < n; i++) {
        size_t len = strlen(also[i]);
        if (i == WF_REDACT_TEXTS || len < WF_REDACT_MIN || len > WF_IDENTIFIER_MAX)
            return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                                  "also: give at most %d texts, each of %d to %d bytes",
                                  WF_REDACT_TEXTS, WF_REDACT_MIN, WF_IDENTIFIER_MAX);
        out[i] = wf_address_fingerprint(also[i], len);
    }
    return WF_OK;
}

bool wf_is_redacted(const char *s)
{
    return strstr(s, WF_REDACTED) || strstr(s, "***");
}

static void note_lengths(struct wf_redactor *r, const uint64_t *fingerprints, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if ((uint8_t)fingerprints[i] > r->longest_identifier)
            r->longest_identifier = (uint8_t)fingerprints[i];
}

void wf_redactor_init(struct wf_redactor *r, const Wf__Sweep *sweep)
{
    *r = (struct wf_redactor){.sweep = sweep, .name = WF_REDACTED};
    for (size_t i = 0; i < sweep->n_texts; i++)
        r->starts[flat(sweep->texts[i]->text[0])] = true;
    note_lengths(r, sweep->names, sweep->n_names);
    note_lengths(r, sweep->addresses, sweep->n_addresses);
    note_lengths(r, sweep->own_names, sweep->n_own_names);
    note_lengths(r, sweep->own_addresses, sweep->n_own_addresses);
}

// True if a field of that length may have been cut, between characters, to fit its limit.
static bool is_at_limit(size_t len)
{
    static const size_t limits[] = {WF_NAME_MAX, WF_TITLE_MAX, WF_LABEL_VALUE_MAX, WF_SUMMARY_MAX,
                                    WF_BODY_MAX};

    for (size_t i = 0; i < sizeof limits / sizeof *limits; i++)
        if (len <= limits[i] && len + 4 > limits[i])
            return true;
    return false;
}

// True if s, or the quotation after its first colon, was cut at s + end.
static bool is_cut_at(const char *s, size_t end)
{
    if (s[end])
        return end >= WF_REDACT_CONTEXT && strncmp(s + end, "...", 3) == 0;
    const char *colon = strstr(s, ": ");
    return is_at_limit(end) || (colon && is_at_limit(strlen(colon + 2)));
}

// True if the n bytes at s + at are what a truncation has left of the text.
static bool is_truncated_copy(const Wf__SweepText *t, const char *s, size_t at, size_t n)
{
    const char *rest = s + at + n;
    size_t same = 0;

    if (n == 0 || at + n < WF_REDACT_CONTEXT)
        return false;
    if (n >= TELLING_PREFIX && (!*rest || strncmp(rest, "...", 3) == 0) && 2 * n >= strlen(t->text))
        return true;
    while (same < at && same < t->before.len &&
           flat(s[at - same - 1]) == flat((char)t->before.data[t->before.len - same - 1]))
        same++;
    return same + n >= WF_REDACT_CONTEXT && (!is_word(*rest) || rest[-1] == ' ');
}

static size_t match_text(struct wf_redactor *r, const Wf__SweepText *t, const char *s, size_t at)
{
    size_t n = 0;

    r->steps++;
    if (at > 0 && (t->exact || (t->word && is_word(s[at - 1]) && is_word(s[at]))))
        return 0;
    while (t->text[n] && s[at + n] && flat(t->text[n]) == flat(s[at + n]))
        n++;
    r->steps += n;
    while (n > 0 && ((uint8_t)s[at + n] & 0xc0) == 0x80)
        n--;
    if (t->text[n])
        return is_truncated_copy(t, s, at, n) ||
                       (r->short_ends && n >= WF_REDACT_MIN && is_cut_at(s, at + n))
                   ? n
                   : 0;
    if (n < WF_REDACT_MIN && at > 0 && (at < 2 || strncmp(s + at - 2, ": ", 2) != 0))
        return 0; // a note "1" is not part of "INC-1"
    return (t->exact && s[at + n]) || (t->word && is_word(s[at + n])) ? 0 : n;
}

bool wf_fingerprint_in(const uint64_t *list, size_t n, uint64_t fingerprint)
{
    for (size_t i = 0; i < n; i++)
        if (list[i] == fingerprint)
            return true;
    return false;
}

// Like is_word(), but also true for the first byte of an accented Latin, a Greek or a Cyrillic letter.
// Scripts that do not separate words, such as Chinese, must not count.
static bool starts_letter(char c)
{
    return is_word(c) || ((uint8_t)c >= 0xc3 && (uint8_t)c <= 0xd4);
}

static bool follows_letter(const char *s, size_t at)
{
    if (at >= 2 && ((uint8_t)s[at - 1] & 0xc0) == 0x80)
        return starts_letter(s[at - 2]);
    return at > 0 && is_word(s[at - 1]);
}

// True for lee@example.com in amy.lee@example.com or lee@example.com.au.
static bool is_in_longer_email(const char *s, size_t at, size_t n)
{
    const char *rest = s + at + n;

    return memchr(s + at, '@', n) &&
           ((at > 0 && strchr("._-", s[at - 1]) && follows_letter(s, at - 1)) ||
            (*rest == '.' && rest[1] >= 'a' && rest[1] <= 'z'));
}

// Scripts without case count as capitalised.
static bool is_capital(char c)
{
    return (c >= 'A' && c <= 'Z') || (uint8_t)c >= 0xc0;
}

// True for "Ada Lovelace", and in a note for "Ada". Users choose their names, and may choose "disk full".
static bool looks_like_name(const struct wf_redactor *r, const char *s, size_t n)
{
    size_t last_word = n;

    while (last_word > 0 && s[last_word - 1] != ' ')
        last_word--;
    return is_capital(*s) &&
           (last_word > 0 ? is_capital(s[last_word]) : r->record == WF_RECORD_NOTE);
}

// True for an email address, a phone number or a numeric chat ID, but not for "db-prod-1".
static bool looks_like_address(const char *s, size_t n)
{
    return memchr(s, '@', n) || strspn(s, "+0123456789") >= n;
}

static bool is_user_name(const struct wf_redactor *r, uint64_t fingerprint, const char *s, size_t n)
{
    const Wf__Sweep *w = r->sweep;
    bool shared = wf_fingerprint_in(w->names, w->n_names, fingerprint);

    if (!wf_fingerprint_in(w->own_names, w->n_own_names, fingerprint))
        return shared;
    return r->record == WF_RECORD_OWN || (shared && looks_like_name(r, s, n));
}

static bool is_user_address(const struct wf_redactor *r, uint64_t fingerprint, const char *s,
                            size_t n)
{
    const Wf__Sweep *w = r->sweep;
    bool shared = wf_fingerprint_in(w->addresses, w->n_addresses, fingerprint);

    if (!wf_fingerprint_in(w->own_addresses, w->n_own_addresses, fingerprint))
        return shared;
    return r->record == WF_RECORD_OWN || (shared && looks_like_address(s, n));
}

static size_t match_identifier(struct wf_redactor *r, const char *text, size_t at,
                               const char **replacement)
{
    const char *s = text + at;
    const Wf__Sweep *w = r->sweep;
    uint64_t name = FNV_BASIS, address = FNV_BASIS;
    size_t found = 0;

    for (size_t n = 1; n <= r->longest_identifier && s[n - 1]; n++, r->steps++) {
        name = fnv(name, s[n - 1]);
        address = fnv(address, lower(s[n - 1]));
        if (starts_letter(s[n]) || ((uint8_t)s[n] & 0xc0) == 0x80)
            continue;
        r->steps += w->n_names + w->n_addresses + w->n_own_names + w->n_own_addresses;
        bool is_name = is_user_name(r, name << 8 | n, s, n);
        if (is_name || is_user_address(r, address << 8 | n, s, n)) {
            found = n;
            *replacement = is_name ? r->name : WF_REDACTED;
        }
    }
    if (found == 0 || is_in_longer_email(text, at, found))
        return 0;
    return r->spare && r->spare(r->ctx, text, at, found) ? 0 : found;
}

size_t wf_redactor_next(struct wf_redactor *r, const char *s, size_t *at, const char **replacement)
{
    for (size_t i = *at; s[i]; i++, r->steps++) {
        size_t n = 0;
        *replacement = WF_REDACTED;
        if (r->keeps_placeholders && wf_starts_with_placeholder(s + i)) {
            i += WF_PLACEHOLDER_LEN - 1;
            continue;
        }
        if (r->longest_identifier > 0 && ((uint8_t)s[i] & 0xc0) != 0x80 && !follows_letter(s, i))
            n = match_identifier(r, s, i, replacement);
        for (size_t k = 0; r->starts[flat(s[i])] && k < r->sweep->n_texts; k++) {
            size_t len = match_text(r, r->sweep->texts[k], s, i);
            n = len > n ? len : n;
        }
        if (n <= MARKER && s[i] == '[' && strncmp(s + i, WF_REDACTED, MARKER) == 0) {
            i += MARKER - 1;
        } else if (n > 0) {
            *at = i;
            return n;
        }
    }
    return 0;
}

// Searches s, and overwrites the same positions of its copy.
static bool mask(struct wf_redactor *r, const char *s, void *copy)
{
    const char *unused;
    size_t at = 0;

    for (size_t n; (n = wf_redactor_next(r, s, &at, &unused)) > 0; at += n)
        memset((char *)copy + at, '*', n);
    return at > 0;
}

const char *wf_redactor_replace(struct wf_redactor *r, struct wf_arena *a, const char *s)
{
    const char *replacement;
    size_t at = 0, done = 0, used = 0, n = wf_redactor_next(r, s, &at, &replacement);

    if (n == 0)
        return NULL;
    size_t len = strlen(s), room = len > SHORT_STRING ? len : SHORT_STRING;
    char *out = wf_arena_alloc(a, room + 1);
    for (; n > 0 && used <= room; n = wf_redactor_next(r, s, &at, &replacement)) {
        used += (size_t)snprintf(out + used, room + 1 - used, "%.*s%s", (int)(at - done), s + done,
                                 replacement);
        done = at += n;
    }
    if (used + len - done <= room) {
        memcpy(out + used, s + done, len - done + 1);
    } else {
        memcpy(out, s, len + 1);
        mask(r, s, out);
    }
    return strcmp(out, s) != 0 ? out : NULL;
}

// A string can look like a message by chance, so whatever has no match as a message is also searched as
// a string.
// NOLINTNEXTLINE(misc-no-recursion): limited by DEPTH_MAX
static bool mask_field(struct wf_redactor *r, struct wf_arena *a, uint8_t *data, size_t len,
                       int depth)
{
    struct wf_wire wire = wf_wire_of(data, len);
    struct wf_wire_field f;
    bool changed = false, binary = false;

    while (wf_wire_next(&wire, &f))
        continue;
    bool is_message = wire.p == wire.end && depth < DEPTH_MAX;
    for (wire = wf_wire_of(data, len); is_message && wf_wire_next(&wire, &f);)
        if (f.data && f.len > 0)
            changed |= mask_field(r, a, data + (f.data - data), f.len, depth + 1);
    for (size_t i = 0; i < len; i++)
        binary |= data[i] < ' ' && data[i] != '\n' && data[i] != '\r' && data[i] != '\t';
    r->steps += len;
    if (is_message && (binary || changed))
        return changed;
    return mask(r, wf_arena_copy(a, data, len), data);
}

bool wf_redactor_mask_message(struct wf_redactor *r, struct wf_arena *a, uint8_t *data, size_t len)
{
    return len > 0 && mask_field(r, a, data, len, 0);
}
