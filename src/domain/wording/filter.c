// SPDX-License-Identifier: Apache-2.0
// Scanners mark the bytes to hide. Each reads the text as it is, and again after each round of
// decoding, so that "token%3Dabc" and JSON inside JSON need no rules of their own.
#include "domain/wording/filter.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "base/text/unescape.h"
#include "base/text/words.h"
#include "domain/pager/match/labels.h"
#include "domain/wording/email_addresses.h"
#include "domain/wording/filter_chars.h"
#include "domain/wording/sensitive_names.h"

enum {
    DECODINGS = 2,
    KNOWN_MAX = 512, // bounds the work. Further values are still hidden beside their names
    KNOWN_MIN = 6,   // shorter values occur by chance
    USERINFO_MAX = 2048,
};

enum byte_mark { IN_URL = 1, HIDE = 2, DROP = 4, KEEP = 8 };

struct wf_known_value {
    const char *text;
    size_t length;
    bool whole_word; // it could be a part of a harmless name
    bool any_case;   // an email address
};

// One text, as it is or decoded. Positions are in s.
struct scan {
    const struct wf_filter *filter;
    struct wf_filter *learner; // NULL unless the values are learned
    const char *s;
    size_t n;
    const uint32_t
        *origin;    // of each byte of s and its NUL, in the original; NULL: s is the original
    uint8_t *marks; // for each byte of the original
    bool link;
    bool found;
};

struct span {
    size_t from, to;
};

// --- characters and words -----------------------------------------------------------------------

// Returns the byte before that position. The text begins after a line break.
static char before(const struct scan *t, size_t at)
{
    return (char)(at > 0 ? t->s[at - 1] : '\n');
}

static size_t without_closing_punctuation(const struct scan *t, size_t from, size_t to)
{
    while (to > from && is_one_of(t->s[to - 1], ".,;:)]}>\\ \t" QUOTES))
        to--;
    return to;
}

// --- marks and known values ---------------------------------------------------------------------

static size_t origin_of(const struct scan *t, size_t at)
{
    return t->origin ? t->origin[at] : at;
}

static void mark(struct scan *t, size_t from, size_t to, enum byte_mark what)
{
    for (size_t i = origin_of(t, from); i < origin_of(t, to); i++)
        t->marks[i] |= what;
    t->found |= from < to && (what == HIDE || what == DROP);
}

static bool has_mark(const struct scan *t, size_t at, enum byte_mark what)
{
    return t->marks[origin_of(t, at)] & what;
}

static void remember(struct wf_filter *f, const char *value, size_t n)
{
    enum { DISTINCTIVE = 8 };

    if (f->n_known == KNOWN_MAX || is_among(value, n, wf_no_values) ||
        is_among(value, n, wf_system_accounts) || count_of(value, n, ispunct) == n)
        return;
    for (size_t i = 0; i < f->n_known; i++)
        if (f->known[i]->length == n && memcmp(f->known[i]->text, value, n) == 0)
            return;
    struct wf_known_value *k = wf_arena_alloc(f->arena, sizeof *k);
    *k = (struct wf_known_value){.text = wf_arena_copy(f->arena, value, n),
                                 .length = n,
                                 .whole_word = n < DISTINCTIVE || is_plain_word(value, n),
                                 .any_case = memchr(value, '@', n) != NULL};
    f->known = wf_arena_grow(f->arena, f->known, f->n_known++, k);
}

// An ordinary word is learned only if it is certain to be sensitive.
static void learn(struct scan *t, size_t from, size_t to, bool certain)
{
    if (t->learner && to >= from + KNOWN_MIN && !has_mark(t, from, KEEP) &&
        (certain || !is_plain_word(t->s + from, to - from)))
        remember(t->learner, t->s + from, to - from);
}

static void hide(struct scan *t, size_t from, size_t to, bool certain)
{
    mark(t, from, to, HIDE);
    learn(t, from, to, certain);
}

// Returns the length of the value at that position, or 0. Quotations are often cut in the middle.
static size_t match_known(const struct scan *t, size_t at, const struct wf_known_value *k)
{
    enum { SHORTEST_CUT = 60, LONG_START = 16 };
    const char *s = t->s + at;
    size_t n = 0;

    while (n < k->length &&
           (s[n] == k->text[n] || (s[n] == '+' && k->text[n] == ' ') ||
            (k->any_case && tolower((unsigned char)s[n]) == tolower((unsigned char)k->text[n]))))
        n++;
    if (n == 0 || (k->whole_word && is_word_character(before(t, at))))
        return 0;
    if (n == k->length)
        return k->whole_word && is_word_character(s[n]) ? 0 : n;
    bool cut = is_cut_here(s + n) || (at + n >= SHORTEST_CUT && (!s[n] || s[n] == '\n')) ||
               (n >= LONG_START && is_one_of(s[n], " :"));
    return cut && n >= KNOWN_MIN ? n : 0;
}

static void scan_known(struct scan *t)
{
    for (size_t i = 0; i < t->filter->n_known; i++) {
        const struct wf_known_value *k = t->filter->known[i];
        unsigned char first = (unsigned char)k->text[0];
        const char starts[] = {(char)tolower(first), (char)toupper(first), '\0'};
        for (size_t at = 0, n; (at += strcspn(t->s + at, starts)) < t->n; at += n > 0 ? n : 1) {
            n = match_known(t, at, k);
            mark(t, at, at + n, HIDE);
        }
    }
}

// --- credentials in addresses -------------------------------------------------------------------

static void mark_urls(struct scan *t)
{
    for (const char *p = t->s; (p = strstr(p, "://"));) {
        size_t from = (size_t)(p - t->s);
        while (is_alnum(before(t, from)))
            from--;
        p += strcspn(p, before(t, from) == '\'' ? BLANKS "\"<>'" : BLANKS "\"<>");
        mark(t, from, (size_t)(p - t->s), IN_URL);
    }
}

// In "app:123/x@db.example", the digits begin a password. In "registry:5000/app@sha256:", a port.
static bool is_port(const char *start, const char *colon, size_t n, bool web)
{
    enum { PORT_DIGITS = 5 };
    size_t digits = strspn(colon + 1, DIGITS);
    const char *rest = colon + 1 + digits, *at = memchr(start, '@', n);

    if (digits == 0 || digits > PORT_DIGITS || is_alnum(*rest) || is_one_of(*rest, "@-_!$%*+=~^"))
        return false;
    if (!at || at < rest)
        return true;
    size_t host = strcspn(at + 1, "/:?#" BLANKS);
    return memchr(start, '.', (size_t)(colon - start)) || is_one_of(at[-1], "/'(") ||
           memchr(rest, '=', (size_t)(at - rest)) ||
           (web && (!isalpha((unsigned char)at[1]) || !memchr(at, '.', host)));
}

// Returns the length of the "user:password" that begins the n bytes after "://", or 0. Passwords are
// often not encoded, so they may contain "/", "@", "?" and "#".
static size_t userinfo_length(const char *s, size_t n, bool web)
{
    size_t authority = 0, length = 0;

    while (authority < n && !is_one_of(s[authority], "/?#"))
        authority++;
    const char *colon = *s == '[' ? NULL : memchr(s, ':', authority);
    const char *at = memrchr(s, '@', authority);
    // A host has dots or is in lower case. A token in base64 may contain "/".
    bool token = !colon && !at && !memchr(s, '.', authority) &&
                 count_of(s, authority, isupper) > 0 && count_of(s, authority, islower) > 0 &&
                 strcspn(s, "@") < strcspn(s, "?#.");
    if (!token && (!colon || is_port(s, colon, n, web)))
        return at ? (size_t)(at - s) : 0;
    for (size_t i = 0; i < n; i++) {
        if (length > 0 && is_one_of(s[i], "?#,;") && strcspn(s + length, "./:") < i - length &&
            (s[i + 1] == '/' || begins_pair(s + i + 1)))
            break;
        if (s[i] == '@' && (length == 0 || !is_one_of(s[i - 1], "/'(")))
            length = i;
    }
    // Without an "@", the text may have been cut in the password.
    bool cut = colon && (!s[n] || s[n] == '\n' || memmem(s, n, "...", strlen("...")));
    return length == 0 && cut && authority == n && colon + 1 < s + n &&
                   !memchr(s, '.', (size_t)(colon - s))
               ? n
               : length;
}

static void scan_userinfo(struct scan *t)
{
    for (const char *p = t->s; (p = strstr(p, "://"));) {
        size_t from = (size_t)(p - t->s) + strlen("://"), n = 0;
        bool web =
            memmem(p - (from < 8 ? from - 3 : 5), from < 8 ? from - 3 : 5, "http", 4) != NULL;
        p = t->s + from;
        while (n < USERINFO_MAX && p[n] && !is_one_of(p[n], BLANKS "\"") &&
               strncmp(p + n, "://", strlen("://")) != 0)
            n++;
        n = userinfo_length(p, n, web);
        if (n == 0 || is_among(p, n, wf_system_accounts))
            continue;
        const char *colon = memchr(p, ':', n);
        size_t password = colon ? (size_t)(colon + 1 - t->s) : from;
        learn(t, password, from + n, colon != NULL);
        if (colon && from + n - password < KNOWN_MIN) // "TOKEN:x"
            learn(t, from, password - 1, false);
        mark(t, from, from + n, HIDE);
        if (t->link && !t->origin && p[n] == '@')
            mark(t, from, from + n + 1, DROP);
    }
}

// "app:PASSWORD@tcp(db:3306)/orders" has no scheme.
static void scan_bare_userinfo(struct scan *t)
{
    for (size_t from = 0, n; from < t->n; from += n + 1) {
        const char *s = t->s + from;
        n = strcspn(s, BLANKS QUOTES ",");
        const char *at = memrchr(s, '@', n), *user = s;
        if (!at || !is_alnum(at[1]) || strncmp(at, "@sha", strlen("@sha")) == 0 ||
            has_mark(t, (size_t)(at - t->s), IN_URL))
            continue;
        for (const char *p = s; p + 1 < at; p++) {
            if (*p == ':' && p > user && p[1] != '\\' &&
                !is_among(user, (size_t)(p - user), wf_address_tags)) {
                hide(t, (size_t)(p + 1 - t->s), (size_t)(at - t->s), false);
                break;
            }
            if (!is_name_character(*p))
                user = p + 1;
        }
    }
}

// The domain stays, because it may be what has failed.
static void scan_email_addresses(struct scan *t)
{
    const struct wf_filter *f = t->filter;

    for (struct wf_found_address a = {0}; wf_next_email_address(t->s, &a);)
        if (f->is_outsider(f->context, wf_arena_copy(f->arena, t->s + a.from, a.to - a.from)))
            mark(t, a.from, a.at, HIDE);
}

// --- values after their names -------------------------------------------------------------------

// "name=value", "name: value", "\"name\": \"value\"", "<name>value" or "--name value".
struct pair {
    struct span name;
    struct wf_name_class class;
    size_t value;
    char sign; // '=', ':', '>' or ' '
    bool begins_line, in_sentence;
};

static bool name_contains(const struct scan *t, const struct pair *p, const char *part)
{
    return strcasestr(
               wf_arena_copy(t->filter->arena, t->s + p->name.from, p->name.to - p->name.from),
               part) != NULL;
}

// Returns where the value begins, or 0 if no sign follows the name.
static size_t read_sign(const struct scan *t, struct pair *p)
{
    const char *s = t->s;
    size_t at = p->name.to;
    char first = before(t, p->name.from);

    if (first == '<' && s[at] == '>') {
        p->sign = '>';
        return at + 1;
    }
    if (strncmp(s + p->name.from, "--", 2) == 0 && s[at] == ' ' && s[at + 1] != '-') {
        p->sign = ' ';
        return at + 1;
    }
    at += is_one_of(s[at], QUOTES "*]") ? 1 + is_one_of(s[at + 1], "*]") : 0;
    at += strspn(s + at, " \t");
    p->sign = s[at++];
    // The others are paths, ARNs and names of metrics.
    if (p->sign != '=' &&
        (p->sign != ':' || is_one_of(first, ":/") || s[at] == ':' || strncmp(s + at, "//", 2) == 0))
        return 0;
    at += p->sign == '=' && s[at] == '>';
    at += strncmp(s + at, "** ", 3) == 0 ? 2 : 0; // Markdown
    size_t blanks = strspn(s + at, " \t");
    return p->sign == '=' && blanks > 0 && begins_pair(s + at + blanks) ? 0 : at + blanks;
}

// Classifies the name, with the word before it if that tells more: "API key", "Phone number".
static void read_name(const struct scan *t, struct pair *p)
{
    const char *s = t->s;
    size_t from = p->name.from, earlier = from;

    if (before(t, from) == ' ')
        for (earlier--; isalpha((unsigned char)before(t, earlier)) && from - earlier < WORD_SIZE;)
            earlier--;
    p->in_sentence = from > 1 && s[from - 1] == ' ' && is_alnum(s[from - 2]);
    bool two_words = p->in_sentence && is_plain_word(s + from, p->name.to - from);
    p->class = wf_classify_name(s + (two_words ? earlier : from),
                                p->name.to - (two_words ? earlier : from));
    if (two_words && isupper((unsigned char)s[earlier]) && isupper((unsigned char)s[from]))
        from = earlier; // "Customer Email:"
    while (p->class.kind && is_one_of(before(t, from), " \t-*"))
        from--;
    p->begins_line = before(t, from) == '\n';
}

static size_t end_of_quoted(const struct scan *t, size_t quote)
{
    size_t at = quote + 1;

    while (at < t->n && t->s[at] != t->s[quote] && t->s[at] != '\n')
        at += t->s[at] == '\\' && at + 1 < t->n ? 2 : 1;
    return at;
}

// Hides a whole object or list, and learns the strings in it.
static size_t hide_nested(struct scan *t, size_t from)
{
    size_t at = from, depth = 0;

    do {
        char c = t->s[at];
        if (c == '"' || (c == '\'' && !is_alnum(before(t, at)))) {
            size_t end = end_of_quoted(t, at);
            if (end < t->n && t->s[end + 1] != ':')
                learn(t, at + 1, end, false);
            at = end;
        }
        depth += is_one_of(c, "{[");
        depth -= is_one_of(c, "}]");
    } while (at < t->n && ++at < t->n && depth > 0);
    mark(t, from, at, HIDE);
    return at;
}

// A value may contain separators, unless another pair follows them.
static size_t end_of_value(const struct scan *t, size_t from, const char *ends)
{
    size_t at = from;

    for (const char *s = t->s; s[at] && !is_one_of(s[at], ends); at++)
        if ((is_one_of(s[at], ",;&|") && begins_pair(s + at + 1 + (s[at + 1] == ' '))) ||
            (is_one_of(s[at], QUOTES) && is_one_of(s[at + 1], ",}]")))
            break;
    return without_closing_punctuation(t, from, at);
}

// Tells "token: 9f2c" from "cannot refresh token: connection refused", and from "auth: disk is full".
static bool is_sensitive_word(const struct scan *t, const struct pair *p, struct span word)
{
    enum { SHORT_NUMBER = 3, PORT_DIGITS = 5, PHONE_DIGITS = 5, TOKEN_MIN = 10 };
    const char *s = t->s + word.from, *after = t->s + word.to;
    size_t n = word.to - word.from, digits = count_of(s, n, isdigit);
    bool number = digits > 0 && strspn(s, DIGITS ".%") >= n, colon = p->sign == ':';
    bool passphrase = p->begins_line && name_contains(t, p, "pass") && !p->class.ambiguous;
    bool goes_on = after[0] == ' ' && is_alnum(after[1]);

    if (is_among(s, n, wf_no_values) || (colon && !passphrase && is_among(s, n, wf_error_words)))
        return false;
    if (!p->class.ambiguous && !p->class.plural)
        return p->class.kind != WF_NAME_PERSON || !number || digits == n;
    if (p->class.kind == WF_NAME_CONTACT)
        return memchr(s, '@', n) || is_one_of(*s, "+(") || (!p->class.plural && !colon) ||
               (!p->class.plural &&
                (digits >= PHONE_DIGITS || (number && isdigit(after[goes_on]))));
    if (number && (p->class.plural || digits < n || n <= SHORT_NUMBER ||
                   (colon && word.from == p->name.to + 1 && n <= PORT_DIGITS)))
        return false;
    if (p->class.kind == WF_NAME_PERSON)
        return !colon || !goes_on || !is_plain_word(s, n) || isupper((unsigned char)after[1]);
    return !colon || (!p->in_sentence && !goes_on) || (n >= TOKEN_MIN && !is_plain_word(s, n));
}

// Returns the end of an unquoted value that begins with the word.
static size_t end_of_words(const struct scan *t, const struct pair *p, struct span word)
{
    const char *s = t->s;
    size_t to = word.to;

    if (p->sign == '>')
        return word.from + strcspn(s + word.from, "<\n");
    if (p->class.kind == WF_NAME_COOKIE && p->sign == ':')
        return word.from + strcspn(s + word.from, "\r\n" QUOTES);
    if (p->sign == ':' && p->begins_line && !p->class.ambiguous && !p->class.plural)
        return end_of_value(t, word.from, "\r\n");
    if (before(t, p->name.from) == ';') { // a connection string: ";Password=two words;"
        size_t end = word.from + strcspn(s + word.from, ";=\n");
        to = s[end] == ';' && end > to ? end : to;
    }
    if (p->class.kind == WF_NAME_CONTACT && !memchr(s + word.from, '@', to - word.from))
        to = without_closing_punctuation(t, word.from, to + strspn(s + to, DIGITS " ()-"));
    while (p->class.kind == WF_NAME_PERSON && isupper((unsigned char)s[word.from]) &&
           s[to] == ' ' && isupper((unsigned char)s[to + 1]) && !begins_pair(s + to + 1))
        to = end_of_value(t, to + 1, BLANKS);
    return to;
}

// The label "key" often has the name of a Redis key or of a taint: "node.kubernetes.io/unreachable".
static bool is_key_name(const char *name, size_t name_length, const char *value, size_t n)
{
    return is_among(name, name_length, "key routing_key") && count_of(value, n, isupper) == 0 &&
           (memchr(value, ':', n) ||
            (count_of(value, n, isdigit) == 0 && (memchr(value, '/', n) || memchr(value, '.', n))));
}

// Returns where the scan goes on.
static size_t hide_value(struct scan *t, struct pair *p)
{
    const char *s = t->s;
    struct span v = {p->value, 0};
    bool certain = !p->class.ambiguous && !p->class.plural;

    if (p->sign == ':' && p->begins_line && certain) { // YAML has the value in the next line
        size_t next = v.from + strspn(s + v.from, "|>-");
        size_t gap = is_one_of(s[next], "\r\n") ? strspn(s + next, BLANKS) : 0;
        v.from = gap > 0 && !begins_pair(s + next + gap) ? next + gap : v.from;
    }
    if (is_one_of(s[v.from], "{[") && (s[v.from + 1] != '[' || certain))
        return hide_nested(t, v.from);
    bool quoted = is_one_of(s[v.from], QUOTES);
    v.to = quoted ? end_of_quoted(t, v.from++) : end_of_value(t, v.from, BLANKS);
    size_t scheme = strcspn(s + v.from, BLANKS);
    if (p->class.kind == WF_NAME_SECRET && s[v.from + scheme] == ' ' &&
        (!quoted || v.from + scheme < v.to) && is_among(s + v.from, scheme, wf_auth_schemes) &&
        name_contains(t, p, "auth")) {
        v.from += scheme + 1;
        v.to = quoted ? v.to : end_of_value(t, v.from, BLANKS);
        p->class.ambiguous = false;
    }
    if (v.to <= v.from || is_among(s + v.from, v.to - v.from, wf_no_values) ||
        is_key_name(s + p->name.from, p->name.to - p->name.from, s + v.from, v.to - v.from) ||
        (!quoted && !is_sensitive_word(t, p, v)))
        return p->value;
    if (!quoted) {
        learn(t, v.from, v.to, false);
        v.to = end_of_words(t, p, v);
    }
    hide(t, v.from, v.to, certain && (quoted || p->sign != ':' || p->begins_line));
    return v.to;
}

// Only parameters count in a URL. Queries of graphs have "key:host" and "{user=\"root\"}".
static size_t hide_parameter(struct scan *t, const struct pair *p)
{
    enum { CODE_MIN = 16 };
    const char *s = t->s;
    char first = before(t, p->name.from);
    size_t to = p->value;

    if (s[p->name.to + (first == '[')] != '=' || !is_one_of(first, "?&;#,=/[") ||
        is_one_of(s[to], QUOTES "~="))
        return p->name.to;
    // A decoded value may contain the separators of its own URL, but the first scan has seen it whole.
    while (to < t->n && has_mark(t, to, IN_URL) && !is_one_of(s[to], first == ';' ? ";" : "&#"))
        to++;
    to = t->link ? to : without_closing_punctuation(t, p->value, to);
    bool code = !p->class.kind && to - p->value >= CODE_MIN; // of OAuth, or of Azure Functions
    if ((!p->class.kind && !code) || to == p->value ||
        is_among(s + p->value, to - p->value, wf_no_values) ||
        is_among(s + p->value, to - p->value, "all $__all"))
        return to;
    hide(t, p->value, to, false);
    if (t->link && !t->origin && is_one_of(first, "?&"))
        mark(t, p->name.from, to + (s[to] == '&'), DROP);
    return to;
}

static void scan_pairs(struct scan *t)
{
    struct wf_name_class announced = {0}; // by {"name": "DB_PASSWORD", "value": ...}

    for (size_t at = 0; at < t->n;) {
        struct pair p = {.name = {at, at}};
        while (is_name_character(t->s[p.name.to]))
            p.name.to++;
        const char *name = t->s + at;
        size_t n = p.name.to - at;
        at += n > 0 ? n : 1;
        if (n == 0 || (p.value = read_sign(t, &p)) == 0)
            continue;
        read_name(t, &p);
        if (has_mark(t, p.name.from, IN_URL)) {
            if (p.class.kind || is_among(name, n, "code"))
                at = hide_parameter(t, &p);
            continue;
        }
        if (announced.kind && is_among(name, n, "value"))
            p.class = announced;
        announced = (struct wf_name_class){0};
        if (is_among(name, n, "name key") && t->s[p.value] == '"')
            announced = wf_classify_name(t->s + p.value, end_of_quoted(t, p.value) - p.value);
        if (p.sign == ' ' && is_among(name, n, "--user") && begins_pair(t->s + p.value))
            p.class.ambiguous = false;
        if (p.class.kind && (p.sign != ' ' || !p.class.ambiguous))
            at = hide_value(t, &p);
    }
}

// --- values with a format of their own ----------------------------------------------------------

static size_t end_of_token(const struct scan *t, size_t at)
{
    size_t from = at;

    while (is_alnum(t->s[at]) || is_one_of(t->s[at], "-_.+/=~:"))
        at++;
    return without_closing_punctuation(t, from, at);
}

static void scan_vendors_tokens(struct scan *t)
{
    enum { TOKEN_MIN = 16 };

    for (const struct wf_token_format *f = wf_token_formats; f->prefix; f++) {
        for (const char *p = t->s; (p = strstr(p, f->prefix));) {
            size_t from = (size_t)(p - t->s), body = from + strlen(f->prefix);
            size_t to = end_of_token(t, body);
            if ((f->length ? to - body == f->length : to - body >= TOKEN_MIN) &&
                !is_alnum(before(t, from)) && (!f->dotted || memchr(p, '.', to - from)) &&
                !is_one_of(t->s[body], f->plain ? "-_" : ""))
                hide(t, f->is_address ? body : from, to, true);
            p = t->s + to;
        }
    }
}

static void scan_after_phrase(struct scan *t, const char *phrase)
{
    enum { SECRET_MIN = 8 };

    for (const char *p = t->s; (p = strcasestr(p, phrase));) {
        p += strlen(phrase);
        size_t from = (size_t)(p - t->s), n = end_of_value(t, from, BLANKS) - from;
        if (n >= SECRET_MIN && count_of(p + 1, n - 1, islower) < n - 1) // not an ordinary word
            hide(t, from, from + n, true);
    }
}

static void scan_formats(struct scan *t)
{
    scan_vendors_tokens(t);
    for (const char *const *phrase = wf_secret_phrases; *phrase; phrase++)
        scan_after_phrase(t, *phrase);
    for (const char *p = t->s; (p = strstr(p, " -u "));) { // curl
        size_t from = (size_t)(p - t->s) + strlen(" -u ");
        from += is_one_of(t->s[from], QUOTES);
        if (begins_pair(t->s + from))
            hide(t, from, end_of_value(t, from, BLANKS), false);
        p = t->s + from;
    }
    for (const char *p = t->s; (p = strstr(p, "PRIVATE KEY-----"));) {
        size_t from = (size_t)(p - t->s) + strlen("PRIVATE KEY-----");
        const char *end = strstr(t->s + from, "PRIVATE KEY-----");
        p = end ? end + strlen("PRIVATE KEY-----") : t->s + t->n;
        mark(t, from, (size_t)(p - t->s), HIDE);
    }
}

// --- the scans ----------------------------------------------------------------------------------

// Replaces the scan's text with its decoded form. False if that is the same.
static bool decode(struct scan *t)
{
    if (!strpbrk(t->s, "%\\&"))
        return false;
    char *s = wf_arena_alloc(t->filter->arena, t->n + 1);
    uint32_t *origin = wf_arena_calloc(t->filter->arena, t->n + 1, sizeof *origin);
    size_t n = 0, encoded = t->n;

    for (size_t at = 0; at < encoded; n++) {
        origin[n] = (uint32_t)origin_of(t, at);
        at += wf_unescape_byte(t->s + at, &s[n]);
    }
    origin[n] = (uint32_t)origin_of(t, encoded);
    s[n] = '\0';
    t->s = s;
    t->n = n;
    t->origin = origin;
    return n < encoded;
}

static void scan_all(struct scan *t, const char *text)
{
    t->s = text;
    t->n = strlen(text);
    t->marks = wf_arena_calloc(t->filter->arena, t->n + 1, 1);
    if (t->link)
        mark(t, 0, t->n, IN_URL);
    for (size_t i = 0; i < t->filter->n_kept; i++) {
        const char *kept = t->filter->kept[i];
        for (const char *p = text; (p = strstr(p, kept)); p += strlen(kept))
            mark(t, (size_t)(p - text), (size_t)(p - text) + strlen(kept), KEEP);
    }
    for (int round = 0; round == 0 || (round <= DECODINGS && decode(t)); round++) {
        mark_urls(t);
        scan_userinfo(t);
        scan_bare_userinfo(t);
        scan_pairs(t);
        scan_formats(t);
        if (!t->learner)
            scan_known(t);
        if (!t->learner && t->filter->is_outsider)
            scan_email_addresses(t);
    }
}

static const char *apply(const struct wf_filter *f, const char *text, bool link)
{
    struct wf_arena_mark start = wf_arena_here(f->arena);
    struct scan t = {.filter = f, .link = link};
    size_t n = strlen(text);

    scan_all(&t, text);
    if (!t.found) {
        wf_arena_back(f->arena, start);
        return text;
    }
    char *out = wf_arena_alloc(f->arena, (n / 2 + 1) * sizeof WF_HIDDEN + 1), *to = out;
    bool hiding = false;
    uint8_t marks = 0;
    for (size_t i = 0; i < n; i++) {
        if (((unsigned char)text[i] & 0xc0) != 0x80) // a character is hidden whole, or not at all
            marks = t.marks[i] & KEEP ? 0 : t.marks[i];
        if (!(marks & (HIDE | DROP)))
            *to++ = text[i];
        else if (!(marks & DROP) && !hiding)
            to = stpcpy(to, link ? "hidden" : WF_HIDDEN);
        hiding = marks & (HIDE | DROP);
    }
    to -= hiding && t.marks[n - 1] & DROP && to > out && is_one_of(to[-1], "?&");
    *to = '\0';
    return out;
}

const char *wf_filter_text(const struct wf_filter *f, const char *text)
{
    return apply(f, text, false);
}

const char *wf_text_without_secrets(struct wf_arena *a, const char *text)
{
    return apply(&(struct wf_filter){.arena = a}, text, false);
}

const char *wf_filter_link(const struct wf_filter *f, const char *url)
{
    return apply(f, url, true);
}

void wf_filter_keep(struct wf_filter *f, const char *text)
{
    if (*text)
        f->kept = wf_arena_grow(f->arena, f->kept, f->n_kept++, (void *)(uintptr_t)text);
}

void wf_filter_learn(struct wf_filter *f, const char *text)
{
    struct wf_arena_mark start = wf_arena_here(f->arena);
    struct scan t = {.filter = f, .learner = f};
    size_t known = f->n_known;

    scan_all(&t, text);
    if (f->n_known == known)
        wf_arena_back(f->arena, start);
}

// The user "orders" of the database "orders" is no person, and hiding it would hide the place. Cortex,
// Mimir and Loki have their tenant in the label "user".
static bool is_place(struct wf_arena *a, const Wf__Alert *m, const char *value)
{
    if (strcasestr(m->signal->details, wf_arena_printf(a, "tenant %s", value)) &&
        !strchr(value, '@'))
        return true;
    for (size_t i = 0; i < m->signal->n_labels; i++)
        if (wf_word_among(m->signal->labels[i]->name,
                          "job service app namespace database datname db") &&
            strcmp(m->signal->labels[i]->value, value) == 0)
            return true;
    return strcmp(m->service, value) == 0;
}

static void learn_label(struct wf_filter *f, const Wf__Label *l)
{
    enum { LABEL_MIN = 3, NUMBER_MIN = 4 };
    struct wf_name_class c = wf_classify_name(l->name, strlen(l->name));

    for (size_t i = 0; i <= l->n_more_values; i++) {
        const char *value = wf_label_value(l, i), *space = strchr(value, ' ');
        size_t n = strlen(value);
        bool number = strspn(value, DIGITS ".") == n;
        size_t least = c.kind == WF_NAME_SECRET && c.ambiguous ? KNOWN_MIN
                       : number                                ? NUMBER_MIN
                                                               : LABEL_MIN;
        wf_filter_learn(f, value);
        if (!c.kind || n < least || (c.plural && number) ||
            is_key_name(l->name, strlen(l->name), value, n))
            continue;
        remember(f, value, n);
        if (space && strlen(space) > KNOWN_MIN &&
            is_among(value, (size_t)(space - value), wf_auth_schemes))
            remember(f, space + 1, strlen(space + 1));
    }
}

void wf_filter_learn_alert(struct wf_filter *f, const Wf__Alert *m)
{
    const Wf__Signal *s = m->signal;
    size_t kept = f->n_known;

    if (!s)
        return;
    for (size_t i = 0; i < s->n_labels; i++)
        learn_label(f, s->labels[i]);
    const char *texts[] = {s->summary,
                           s->source,
                           s->url,
                           s->details,
                           m->latest ? m->latest->summary : "",
                           m->latest ? m->latest->details : ""};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        wf_filter_learn(f, texts[i]);
    for (size_t i = kept; i < f->n_known; i++)
        if (!is_place(f->arena, m, f->known[i]->text))
            f->known[kept++] = f->known[i];
    f->n_known = kept;
}
