// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/match/matcher_syntax.h"

#include <string.h>

#include "domain/pager/match/matcher.h"
#include "domain/pager/match/pattern.h"
#include "domain/pager/match/signal.h"

#define QUOTES      "\"'`"
#define NBSP        "\u00a0"
#define SYNTAX      "write a label's name, then =, !=, =~ or !~, then a value"
#define UNBALANCED  "its quotes do not enclose the value"
#define NEEDS_COMMA "separate matchers with a comma, or put the value in double quotes"

struct parser {
    const char *at;
    struct wf_matcher m; // the last one read
};

static bool starts_with(const char *s, const char *prefix)
{
    return strncmp(s, prefix, strlen(prefix)) == 0;
}

static const char *skip_space(const char *s)
{
    for (s += strspn(s, " \t\r\n"); starts_with(s, NBSP); s += strspn(s, " \t\r\n"))
        s += strlen(NBSP);
    return s;
}

static const char *trim_end(const char *s, const char *end)
{
    for (;;) {
        if (end > s && strchr(" \t\r\n", end[-1]))
            end--;
        else if (end - s >= 2 && starts_with(end - 2, NBSP))
            end -= 2;
        else
            return end;
    }
}

// Chats and word processors put these in place of straight quotes.
static bool is_typographic_quote(const char *s)
{
    static const char *const quotes[] = {"‘", "’", "‚", "“", "”", "„", "«", "»", "´"};

    for (size_t i = 0; i < sizeof quotes / sizeof *quotes; i++)
        if (starts_with(s, quotes[i]))
            return true;
    return false;
}

static const char *read_name(struct parser *p)
{
    bool quoted = *p->at && strchr(QUOTES, *p->at);
    const char *name = p->at + quoted;
    size_t n = (size_t)(trim_end(name, name + strcspn(name, "=!~<>{}, \t\r\n" QUOTES)) - name);

    if (quoted && name[n] != *p->at)
        return "put only the value in quotes; a label's name cannot have spaces or operators";
    if (n == 0 || skip_space(name) != name || name[n - 1] == ':' || strchr("([", *name) ||
        is_typographic_quote(name))
        return SYNTAX;
    if (n > WF_NAME_MAX)
        return "it is too long";
    memcpy(p->m.name, name, n);
    p->m.name[n] = '\0';
    p->at = skip_space(name + n + quoted);
    return NULL;
}

static const char *read_operator(struct parser *p)
{
    static const char *const operators[] = {"!==", "==", "=~", "!~", "!=", "="};

    for (size_t i = 0; i < sizeof operators / sizeof *operators; i++) {
        if (!starts_with(p->at, operators[i]))
            continue;
        p->m.negated = operators[i][0] == '!';
        p->m.pattern = operators[i][1] == '~';
        p->at = skip_space(p->at + strlen(operators[i]));
        return *p->at && strchr("=~!<>", *p->at)
                   ? "the operators are =, !=, =~ and !~; put a value that starts with such a sign "
                     "in double quotes"
                   : NULL;
    }
    return SYNTAX;
}

// Copies one character or escape sequence, and returns what follows it.
static const char *unescape(const char *s, char quote, char *out)
{
    bool escaped = quote != '`' && *s == '\\' && s[1] && (s[1] == quote || strchr("\\\"n", s[1]));

    *out = s[escaped];
    if (escaped && *out == 'n')
        *out = '\n';
    return s + escaped + 1;
}

static const char *read_quoted(struct parser *p)
{
    char quote = *p->at++, *out = p->m.value;

    while (*p->at && *p->at != quote)
        p->at = unescape(p->at, quote, out++);
    *out = '\0';
    if (!*p->at)
        return UNBALANCED;
    p->at = skip_space(p->at + 1);
    return !*p->at || *p->at == ',' ? NULL : strpbrk(p->at, "=~") ? NEEDS_COMMA : UNBALANCED;
}

// A comma ends a value, except in the brackets of a regular expression: db[0-9]{1,3}.
static const char *end_of_bare(const char *s, bool pattern)
{
    bool in_class = false;
    int depth = 0;

    for (; *s && (*s != ',' || depth > 0 || in_class); s++) {
        if (!pattern)
            continue;
        if (*s == '\\' && s[1])
            s++;
        else if (in_class || *s == '[')
            in_class = *s != ']';
        else
            depth += (*s == '(' || *s == '{') - (*s == ')' || *s == '}');
    }
    return s;
}

// True for the value in a=b c=d, a=b and c=d, a=b;c=d or a=b&c=d, but not for a URL's query.
static bool hides_matcher(const char *value)
{
    const char *gap = strpbrk(value, strchr(value, '?') ? " \t\n" : " \t\n;&|");

    gap = gap ? gap : strstr(value, NBSP);
    return gap && (strchr(gap, '=') || strstr(gap, "!~"));
}

static const char *read_bare(struct parser *p)
{
    const char *s = p->at;
    char *value = p->m.value, *out = value;

    if (is_typographic_quote(s) || starts_with(s, "\\\"") || starts_with(s, "\\'"))
        return "put the value in plain double quotes (\")";
    p->at = end_of_bare(s, p->m.pattern);
    const char *end = trim_end(s, p->at);
    while (s < end && *s != '"')
        s = unescape(s, '"', out++);
    *out = '\0';
    if (hides_matcher(value))
        return NEEDS_COMMA;
    if (s < end || (out > value && strpbrk(value, "'`") == out - 1))
        return UNBALANCED;
    return out > value && out[-1] == '}' && !strchr(value, '{') ? "it has a } without a {" : NULL;
}

static const char *read_matcher(struct parser *p, bool first)
{
    const char *problem = read_name(p);

    if (problem || (problem = read_operator(p)))
        return first ? problem
                     : "a comma starts another matcher; write name=~\"a|b\" for one of "
                       "several values, or put the value in double quotes";
    return *p->at && strchr(QUOTES, *p->at) ? read_quoted(p) : read_bare(p);
}

static const char *stored_form(struct wf_arena *a, const struct wf_matcher *m)
{
    static const char *const operators[2][2] = {{"=", "=~"}, {"!=", "!~"}};
    char *value = wf_arena_calloc(a, strlen(m->value) + 1, 2), *out = value;

    for (const char *s = m->value; *s; s++) {
        if (strchr("\\\"\n", *s))
            *out++ = '\\';
        *out++ = (char)(*s == '\n' ? 'n' : *s);
    }
    return wf_arena_printf(a, "%s%s\"%s\"", m->name, operators[m->negated][m->pattern], value);
}

static bool is_stored_form(const char *text, const struct wf_matcher *m)
{
    struct wf_matcher as;

    return !wf_matcher_read(text, &as) && as.negated == m->negated && as.pattern == m->pattern &&
           strcmp(as.name, m->name) == 0 && strcmp(as.value, m->value) == 0;
}

// Appends the matchers of a text to out, which has room for most_in(text). Returns the problem, or NULL.
static const char *parse(struct wf_arena *a, const char *text, const char **out, size_t *n)
{
    struct parser p = {.at = skip_space(text)};

    if (strlen(text) > WF_MATCHERS_BYTES)
        return "it is too long";
    if (*p.at == '{') {
        const char *end = trim_end(p.at, p.at + strlen(p.at));
        if (end[-1] != '}')
            return "it has a { without a }";
        p.at = skip_space(wf_arena_copy(a, p.at + 1, (size_t)(end - p.at) - 2));
    }
    for (bool first = true; first || *p.at; first = false) {
        const char *problem = read_matcher(&p, first);
        if (problem)
            return problem;
        out[(*n)++] = first && is_stored_form(text, &p.m) ? text : stored_form(a, &p.m);
        p.at = skip_space(p.at + (*p.at == ','));
    }
    return NULL;
}

static size_t most_in(const char *text)
{
    size_t n = 1;

    for (; *text; text++)
        n += *text == ',';
    return n;
}

const char *wf_matchers_normalize_new(struct wf_arena *a, const char ***list, size_t *n,
                                      const char *const *stored, size_t n_stored)
{
    size_t most = 1, count = 0;

    for (size_t i = 0; i < *n; i++)
        most += most_in((*list)[i]);
    const char **out = wf_arena_calloc(a, most, sizeof *out);
    for (size_t i = 0; i < *n; i++) {
        const char *text = (*list)[i], *problem;
        size_t k = 0;
        while (k < n_stored && strcmp(stored[k], text) != 0)
            k++;
        if (k < n_stored)
            out[count++] = text;
        else if ((problem = parse(a, text, out, &count)))
            return wf_arena_printf(a, "the matcher %s cannot be read: %s",
                                   wf_signal_line(a, text, WF_NAME_MAX), problem);
    }
    *list = out;
    *n = count;
    return NULL;
}

const char *wf_matchers_normalize(struct wf_arena *a, const char ***list, size_t *n)
{
    return wf_matchers_normalize_new(a, list, n, NULL, 0);
}

// Returns advice for a valid matcher that probably has the wrong operator, or NULL.
static const char *operator_advice(const struct wf_matcher *m, bool quoted)
{
    const char *v = m->value;
    size_t n = strlen(v);

    if (!m->pattern && (strstr(v, ".*") || (!quoted && strpbrk(v, "*|"))))
        return "compares literally: use =~ or !~ for a regular expression";
    if (m->pattern && n > 1 && v[n - 1] == '*' && !strpbrk(v, ".[(\\"))
        return "is a regular expression, where * repeats one character: write .* for any text";
    if (m->pattern && !quoted && n > 2 && v[0] == '/' && strchr(v + 1, '/') == v + n - 1)
        return "matches its slashes, too: put the regular expression in double quotes instead";
    return NULL;
}

// Returns advice for a matcher that probably misspells a severity, or NULL.
static const char *severity_advice(const struct wf_matcher *m)
{
    // The last three are usual values of Prometheus's label.
    static const char *const known[][2] = {
        {"critical", "crit"}, {"error", "err"},     {"warning", "warn"}, {"info", "info"},
        {"page", "page"},     {"ticket", "ticket"}, {"none", "none"}};
    int64_t steps = WF_SILENCE_STEPS;
    bool any = false, misspelt = false;

    if (strcasecmp(m->name, "severity") != 0 || !*m->value ||
        (m->pattern && wf_pattern_fault(m->value)))
        return NULL;
    if (strcmp(m->name, "severity") != 0)
        return "does not test the alert's severity: write the name in lower case";
    for (size_t i = 0; i < sizeof known / sizeof *known; i++) {
        bool hit = m->pattern ? wf_pattern_matches(m->value, known[i][0], &steps)
                              : strcmp(m->value, known[i][0]) == 0;
        any = any || hit;
        misspelt = misspelt || (!hit && strcasestr(m->value, known[i][1]));
    }
    if (!misspelt && (any || !m->negated))
        return NULL;
    return m->negated ? "names an unknown severity, so it may match critical alerts, too: write "
                        "critical, error, warning or info"
                      : "names an unknown severity: write critical, error, warning or info";
}

const char *wf_matcher_warning(struct wf_arena *a, const char *stored)
{
    const char **meant = wf_arena_calloc(a, most_in(stored), sizeof *meant);
    struct wf_matcher m;
    size_t n = 0;

    if (wf_matcher_read(stored, &m))
        return NULL; // such a matcher is never stored
    const char *advice = parse(a, stored, meant, &n);
    if (!advice && meant[0] == stored) {
        advice = operator_advice(&m, strchr(stored, '"') != NULL);
        advice = advice ? advice : severity_advice(&m);
        return advice ? wf_arena_printf(a, "the matcher %s %s", stored, advice) : NULL;
    }
    if (!advice) {
        advice = wf_arena_printf(a, "you probably meant %s", meant[0]);
        for (size_t i = 1; i < n && i < WF_MATCHERS_MAX; i++)
            advice = wf_arena_printf(a, "%s,%s", advice, meant[i]);
    }
    return wf_arena_printf(a, "the matcher %s is read as %s: %s", stored, stored_form(a, &m),
                           advice);
}
