// SPDX-License-Identifier: Apache-2.0
#include "config/code/import_condition.h"

#include <string.h>

#include "domain/pager/match/matcher.h"

enum { SHOWN_MAX = 80, NESTING_MAX = 16, COMPARISONS_MAX = 128, GROUPS = 8 };

static const struct wf_import_condition TOO_COMPLEX = {.unsupported = "so many conditions"};

struct wf_import_condition wf_when_constant(bool matches)
{
    static const struct wf_alternative everything;
    return (struct wf_import_condition){.n = matches, .any = &everything};
}

struct wf_import_condition wf_when_unsupported(struct wf_importer *im, const char *what,
                                               const char *text)
{
    return (struct wf_import_condition){
        .unsupported =
            wf_arena_printf(im->a, "%s \"%s\"", what, wf_arena_cut(im->a, text, SHOWN_MAX))};
}

static const char *escape(struct wf_arena *a, const char *text, const char *special)
{
    char *out = wf_arena_calloc(a, strlen(text) + 1, 2), *end = out;
    for (; *text; text++) {
        if (strchr(special, *text))
            *end++ = '\\';
        *end++ = *text;
    }
    return out;
}

static const char *pattern_of(struct wf_arena *a, struct wf_label_test t)
{
    static const char ANY_CASE[] = "(?i)";
    bool regex = t.how == WF_COMPARE_REGEX || t.how == WF_COMPARE_SEARCH;
    bool anywhere = t.how == WF_COMPARE_CONTAINS || t.how == WF_COMPARE_SEARCH;
    if (regex && g_str_has_prefix(t.value, ANY_CASE)) {
        t.any_case = true;
        t.value += strlen(ANY_CASE);
    }
    const char *core = !regex     ? escape(a, t.value, "\\.+*?()|[]{}^$")
                       : anywhere ? wf_arena_printf(a, "(%s)", t.value)
                                  : t.value;
    return wf_arena_printf(a, "%s%s%s%s", t.any_case ? ANY_CASE : "",
                           anywhere || t.how == WF_COMPARE_SUFFIX ? ".*" : "", core,
                           anywhere || t.how == WF_COMPARE_PREFIX ? ".*" : "");
}

struct wf_import_condition wf_when_label(struct wf_importer *im, struct wf_label_test test)
{
    static const char *const operators[2][2] = {{"=", "!="}, {"=~", "!~"}};
    struct wf_alternative *one = wf_arena_calloc(im->a, 1, sizeof *one);
    bool pattern = test.how != WF_COMPARE_EQUALS || (test.any_case && *test.value);
    if (!*test.label || strpbrk(test.label, "=!~\"'`{}[]<>, \t\r\n"))
        return wf_when_unsupported(im, "the field", test.label);
    one->n = 1;
    one->on_details[0] = test.on_details;
    one->matchers[0] =
        wf_arena_printf(im->a, "%s%s\"%s\"", test.label, operators[pattern][test.negated],
                        escape(im->a, pattern ? pattern_of(im->a, test) : test.value, "\\\""));
    if (strpbrk(test.value, "\t\r\n") || wf_matcher_fault(one->matchers[0]))
        return wf_when_unsupported(im, "the pattern", test.value);
    return (struct wf_import_condition){.n = 1,
                                        .any = one,
                                        .narrower = test.partial && !test.negated,
                                        .wider = test.partial && test.negated};
}

struct wf_import_condition wf_when_either(struct wf_importer *im, const char *label, const char *a,
                                          const char *b)
{
    const char *pattern =
        wf_arena_printf(im->a, "%s|%s", pattern_of(im->a, (struct wf_label_test){.value = a}),
                        pattern_of(im->a, (struct wf_label_test){.value = b}));
    return wf_when_label(
        im, (struct wf_label_test){label, pattern, WF_COMPARE_REGEX, .any_case = true});
}

struct wf_import_condition wf_when_time(struct wf_importer *im, const bool *minutes,
                                        const char *zone, bool negated)
{
    if (!minutes)
        return wf_when_constant(!negated);
    struct wf_alternative *one = wf_arena_calloc(im->a, 1, sizeof *one);
    bool *own = wf_arena_calloc(im->a, WF_WEEK_MINUTES, sizeof *own);
    for (int i = 0; i < WF_WEEK_MINUTES; i++)
        own[i] = minutes[i] != negated;
    one->minutes = own;
    one->zone = wf_import_zone(im, zone);
    return (struct wf_import_condition){.n = 1, .any = one};
}

// Adds b's tests to a. False if one route cannot hold both.
static bool intersect(struct wf_importer *im, struct wf_alternative *a,
                      const struct wf_alternative *b)
{
    if (a->n + b->n > WF_MATCHERS_MAX ||
        (a->minutes && b->minutes && strcmp(a->zone, b->zone) != 0))
        return false;
    for (size_t i = 0; i < b->n; i++) {
        a->on_details[a->n] = b->on_details[i];
        a->matchers[a->n++] = b->matchers[i];
    }
    if (a->minutes && b->minutes) {
        bool *both = wf_arena_calloc(im->a, WF_WEEK_MINUTES, sizeof *both);
        for (int i = 0; i < WF_WEEK_MINUTES; i++)
            both[i] = a->minutes[i] && b->minutes[i];
        a->minutes = both;
    } else if (b->minutes) {
        a->minutes = b->minutes;
        a->zone = b->zone;
    }
    return true;
}

struct wf_import_condition wf_when_widest(struct wf_import_condition when)
{
    return when.unsupported || when.narrower ? wf_when_constant(true) : when;
}

// Hours and tests of the details are dropped, which only widens the rule.
void wf_import_unimported_rule(struct wf_importer *im, Wf__UnimportedRule rule,
                               struct wf_import_condition filter,
                               struct wf_import_condition evidence)
{
    struct wf_import_condition when =
        wf_when_widest(wf_when_combine(im, true, wf_when_widest(filter), wf_when_widest(evidence)));
    for (const struct wf_alternative *one = when.any; one < when.any + when.n; one++) {
        const char *matchers[WF_MATCHERS_MAX];
        rule.matchers = matchers;
        rule.n_matchers = 0;
        for (size_t i = 0; i < one->n; i++)
            if (!one->on_details[i])
                matchers[rule.n_matchers++] = one->matchers[i];
        g_ptr_array_add(im->unimported, wf_arena_clone(im->a, &rule.base));
    }
}

struct wf_import_condition wf_when_combine(struct wf_importer *im, bool all,
                                           struct wf_import_condition a,
                                           struct wf_import_condition b)
{
    size_t n = all ? a.n * b.n : a.n + b.n;
    if (a.unsupported || b.unsupported)
        return a.unsupported ? a : b;
    if (n > WF_ROUTES_MAX)
        return TOO_COMPLEX;
    struct wf_alternative *any = wf_arena_calloc(im->a, n + 1, sizeof *any);
    for (size_t i = 0; !all && i < n; i++)
        any[i] = i < a.n ? a.any[i] : b.any[i - a.n];
    for (size_t i = 0; all && i < a.n; i++)
        for (size_t k = 0; k < b.n; k++) {
            any[i * b.n + k] = a.any[i];
            if (!intersect(im, &any[i * b.n + k], &b.any[k]))
                return TOO_COMPLEX;
        }
    return (struct wf_import_condition){
        .n = n, .any = any, .narrower = a.narrower || b.narrower, .wider = a.wider || b.wider};
}

// --- expressions ---------------------------------------------------------------------------------

struct parser {
    struct wf_importer *im;
    const struct wf_comparison_syntax *syntax;
    const char *rest;
    unsigned comparisons;
};

static bool take(struct parser *p, const char *token)
{
    size_t n = strlen(token);
    p->rest += strspn(p->rest, " \t\r\n");
    if (strncmp(p->rest, token, n) != 0 || (g_ascii_isalpha(*token) && g_ascii_isalnum(p->rest[n])))
        return false;
    p->rest += n;
    return true;
}

static struct wf_import_condition parse_comparison(struct parser *p, bool negated)
{
    if (++p->comparisons > COMPARISONS_MAX)
        return TOO_COMPLEX;
    for (const struct wf_comparison_syntax *s = p->syntax; s->regex; s++) {
        g_autoptr(GRegex) regex = g_regex_new(s->regex, G_REGEX_ANCHORED, 0, NULL);
        g_autoptr(GMatchInfo) match = NULL;
        const char *groups[GROUPS];
        if (!g_regex_match(regex, p->rest, 0, &match))
            continue;
        for (int i = 0; i < GROUPS; i++) {
            g_autofree char *group = g_match_info_fetch(match, i);
            groups[i] = wf_arena_text(p->im->a, group ? group : "");
        }
        p->rest += strlen(groups[0]);
        return s->read(p->im, groups, negated);
    }
    return wf_when_unsupported(p->im, "the condition", p->rest);
}

// Negation moves down to the comparisons, by De Morgan's laws.
static struct wf_import_condition parse(struct parser *p, bool negated, unsigned depth)
{
    struct wf_import_condition sum = wf_when_constant(negated);
    if (depth > NESTING_MAX)
        return TOO_COMPLEX;
    do {
        struct wf_import_condition product = wf_when_constant(!negated);
        do {
            bool inverted = negated;
            while (take(p, "not"))
                inverted = !inverted;
            bool nested = take(p, "(");
            struct wf_import_condition factor =
                nested ? parse(p, inverted, depth + 1) : parse_comparison(p, inverted);
            if (factor.unsupported)
                return factor;
            if (nested && !take(p, ")"))
                return wf_when_unsupported(p->im, "the condition", p->rest);
            product = wf_when_combine(p->im, !negated, product, factor);
        } while (take(p, "and"));
        sum = wf_when_combine(p->im, negated, sum, product);
    } while (take(p, "or"));
    return sum;
}

struct wf_import_condition wf_when_expression(struct wf_importer *im, const char *text,
                                              const struct wf_comparison_syntax *syntax)
{
    struct parser p = {im, syntax, text, 0};
    struct wf_import_condition c = parse(&p, false, 0);
    return c.unsupported || !*p.rest ? c : wf_when_unsupported(im, "the condition", text);
}
