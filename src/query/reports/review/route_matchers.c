// SPDX-License-Identifier: Apache-2.0
#include "query/reports/review/route_matchers.h"

#include <string.h>

#include "domain/pager/match/labels.h"
#include "domain/pager/match/matcher.h"

#define DIGITS "0123456789"

enum { NUMBERS_MAX = 64 }; // of a text, as bits; further numbers are matched as they are

static bool is_occurrence(const struct wf_occurrences *o, const struct wf_past_alert *p)
{
    return p->noise_key == o->latest->noise_key;
}

static const char *value_of(const struct wf_past_alert *p, const char *label)
{
    return wf_label_of("", p->m->signal, label);
}

static const char *matcher(struct wf_arena *a, const char *label, const char *sign,
                           const char *value)
{
    g_autoptr(GString) text = g_string_new("");

    g_string_printf(text, "%s%s\"", label, sign);
    for (const char *c = value; *c; c++) {
        if (strchr("\\\"\n", *c))
            g_string_append_c(text, '\\');
        g_string_append_c(text, *c == '\n' ? 'n' : *c);
    }
    g_string_append_c(text, '"');
    return wf_arena_text(a, text->str);
}

// True if every occurrence matches. With `alone`, no other alert may match.
static bool all_match(const struct wf_occurrences *o, const char *const *matchers, size_t n,
                      bool alone)
{
    for (size_t i = 0; i < n; i++)
        if (wf_matcher_fault(matchers[i]))
            return false;
    for (size_t i = 0; i < o->w->alerts->len; i++) {
        const struct wf_past_alert *p = o->w->alerts->pdata[i];
        int64_t steps = WF_ROUTE_STEPS / 2; // the service's other routes need the rest
        if (!is_occurrence(o, p) && !alone)
            continue;
        enum wf_match match =
            wf_matchers_test(matchers, n, "", p->m->signal, WF_ANY_RECIPIENT, &steps);
        if (steps < 0 || (match == WF_MATCH_YES) != is_occurrence(o, p))
            return false;
    }
    return true;
}

const char *wf_shared_label_matcher(const struct wf_occurrences *o, const char *label)
{
    const char *text = matcher(&o->w->arena, label, "=", value_of(o->latest, label));

    return all_match(o, &text, 1, false) ? text : NULL;
}

// --- values that differ ---------------------------------------------------------------------------

// Reads a number as wf_noise_key() does.
static size_t number_length(const char *c)
{
    return g_ascii_isdigit(*c) ? strspn(c, DIGITS ".,") : 0;
}

// True if the number at c belongs to a name, as in "db4", "web-7" and "10.0.0.5".
static bool is_in_name(const char *text, const char *c)
{
    size_t dots = 0;

    for (size_t i = 0, n = number_length(c); i + 1 < n; i++)
        dots += c[i] == '.';
    if (c > text + 1 && strchr("-_.", c[-1]))
        c--;
    return dots > 1 || (c > text && g_ascii_isalnum(c[-1]));
}

// Returns a bit for each number of a that differs from the number at the same position in b.
static uint64_t differing_numbers(const char *a, const char *b)
{
    uint64_t bits = 0;

    for (unsigned i = 0; i < NUMBERS_MAX && *a; i++) {
        a += strcspn(a, DIGITS);
        b += strcspn(b, DIGITS);
        size_t n = number_length(a), other = number_length(b);
        bits |= (uint64_t)(n != other || strncmp(a, b, n) != 0) << i;
        a += n;
        b += other;
    }
    return bits;
}

// Returns a pattern for the text, in which the numbers with a bit may be any number, unless they belong
// to a name. Free it with g_free().
static char *pattern_of(const char *text, uint64_t measurements)
{
    GString *pattern = g_string_new("");

    for (const char *c = text; *c;) {
        size_t number = number_length(c);
        const char *end = c + MAX(number, 1);
        if (number > 0 && measurements & 1 && !is_in_name(text, c)) {
            g_string_append(pattern, "[0-9][0-9.,]*");
            c = end;
        }
        for (; c < end; c++) {
            if (strchr("\\.+*?()|[]{}^$", *c))
                g_string_append_c(pattern, '\\');
            g_string_append_c(pattern, *c);
        }
        measurements >>= number > 0;
    }
    return g_string_free(pattern, FALSE);
}

// Returns the numbers in a label that measure something, as bits. A label's value that repeats is a name,
// such as that of a shard.
static uint64_t measurements_in(const struct wf_occurrences *o, const char *label)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    bool is_summary = strcmp(label, "summary") == 0;
    uint64_t bits = 0;

    for (size_t i = 0; i < o->w->alerts->len; i++) {
        const struct wf_past_alert *p = o->w->alerts->pdata[i];
        if (!is_occurrence(o, p))
            continue;
        if (!is_summary && !g_hash_table_add(seen, (void *)(uintptr_t)value_of(p, label)))
            return 0;
        bits |= differing_numbers(value_of(o->latest, label), value_of(p, label));
    }
    return bits;
}

// Returns a matcher for the values that the occurrences had, or NULL if there are too many.
static const char *seen_values_matcher(const struct wf_occurrences *o, const char *label)
{
    const char *shared = wf_shared_label_matcher(o, label);

    if (shared)
        return shared;
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GString) any = g_string_new("");
    uint64_t measurements = measurements_in(o, label);

    for (size_t i = 0; i < o->w->alerts->len && any->len <= WF_MATCHERS_BYTES; i++) {
        const struct wf_past_alert *p = o->w->alerts->pdata[i];
        if (!is_occurrence(o, p))
            continue;
        char *pattern = pattern_of(value_of(p, label), measurements);
        if (g_hash_table_add(seen, pattern))
            g_string_append_printf(any, "%s%s", g_hash_table_size(seen) > 1 ? "|" : "", pattern);
    }
    return any->len <= WF_MATCHERS_BYTES ? matcher(&o->w->arena, label, "=~", any->str) : NULL;
}

// --- the alert's identity -------------------------------------------------------------------------

const char *wf_naming_label(const Wf__Signal *s)
{
    static const char *const labels[] = {"alertname", "heartbeat", "probe", "vital"};

    for (size_t i = 0; i < G_N_ELEMENTS(labels); i++)
        if (wf_label_find(s, labels[i]))
            return labels[i];
    return NULL;
}

// False if the label has no matcher, or there is no room for it.
static bool add_label(const struct wf_occurrences *o, const char *label,
                      const char *out[WF_MATCHERS_MAX], size_t *n)
{
    const char *text = *n < WF_MATCHERS_MAX ? seen_values_matcher(o, label) : NULL;

    if (text)
        out[(*n)++] = text;
    return text != NULL;
}

// Lists matchers for the alert's labels, source and summary. Returns 0 if they do not fit.
static size_t match_every_label(const struct wf_occurrences *o, const char *out[WF_MATCHERS_MAX])
{
    const Wf__Signal *s = o->latest->m->signal;
    bool has_source = !*s->source || wf_label_find(s, "source");
    size_t n = 0;

    for (size_t i = 0; i < s->n_labels; i++) {
        const Wf__Label *l = s->labels[i];
        has_source |= strcmp(l->value, s->source) == 0;
        if (!l->cut && strcmp(l->name, "severity") != 0 && strcmp(l->name, "summary") != 0 &&
            !add_label(o, l->name, out, &n))
            return 0;
    }
    return (has_source || add_label(o, "source", out, &n)) && add_label(o, "summary", out, &n) ? n
                                                                                               : 0;
}

size_t wf_identifying_matchers(const struct wf_occurrences *o, const char *out[WF_MATCHERS_MAX])
{
    const char *label = wf_naming_label(o->latest->m->signal);
    bool own_monitor = label && strcmp(label, "alertname") != 0 &&
                       g_str_has_prefix(o->latest->m->signal->key, label);

    // A heartbeat, probe or health metric watches one thing.
    if (own_monitor && (out[0] = wf_shared_label_matcher(o, label)) && all_match(o, out, 1, true))
        return 1;
    size_t n = match_every_label(o, out);
    return n > 0 && all_match(o, out, n, true) ? n : 0;
}
