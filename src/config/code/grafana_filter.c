// SPDX-License-Identifier: Apache-2.0
#include "config/code/grafana_filter.h"

#include <string.h>

#include "base/text/words.h"

// --- Jinja2 --------------------------------------------------------------------------------------

#define QUOTED(text) "[\"']" text "[\"']"
// .name, ["name"] or .get("name"), with an empty default at most.
#define MEMBER(name)                                                                               \
    "(?|\\.get\\(" QUOTED(name) "(?:,\\s*(?:\\{\\}|\"\"|''))?\\)|\\[" QUOTED(name) "\\]|\\." name  \
                                                                                   "\\b)"
#define FIRST_ALERT MEMBER("alerts") "(?:\\[0\\]|\\.0)"
#define LABELS      "(?:" FIRST_ALERT ")?" MEMBER("(?:commonLabels|groupLabels|labels)")
// Three groups: the path to the labels or "", the field's name, and a change of case or "".
#define FIELD                                                                                      \
    "payload(" LABELS                                                                              \
    ")?" MEMBER("([\\w-]+)") "(\\s*\\|\\s*(?:lower|upper)|\\.(?:lower|upper)\\(\\))?"
#define STRING "(?|\"([^\"\\\\]*)\"|'([^'\\\\]*)')"
#define VALUE  "(?|" STRING "|(\\d+)\\b)"

// field has the groups of FIELD. The generic webhook lists unknown top-level fields in the details.
static struct wf_import_condition test_field(struct wf_importer *im, const char *const *field,
                                             struct wf_label_test t)
{
    t.label = field[1];
    t.any_case = *field[2] != '\0';
    if (*field[0])
        return wf_when_label(im, t);
    if (wf_word_among(t.label, "commonLabels groupLabels labels alerts"))
        return wf_when_unsupported(im, "the field", t.label);
    if (wf_word_among(t.label, "title summary")) {
        t.label = "summary";
        return wf_when_label(im, t);
    }
    wf_import_remark(im, "a route tested a top-level field of the payload, and now tests the "
                         "label or the line of the details with that name: send a test alert");
    t.partial = true;
    struct wf_import_condition label = wf_when_label(im, t);
    t.on_details = true;
    if (strcmp(t.label, "message") == 0 && t.how == WF_COMPARE_CONTAINS)
        t.label = "details";
    bool absence = t.negated != !*t.value; // must hold in both places
    return wf_when_combine(im, absence, label, wf_when_label(im, t));
}

static struct wf_import_condition read_equals(struct wf_importer *im, const char *const *groups,
                                              bool negated)
{
    return test_field(
        im, groups + 1,
        (struct wf_label_test){.value = groups[5], .negated = negated != (*groups[4] == '!')});
}

// The constant comes first, with "==", "!=", "in" or "not in".
static struct wf_import_condition read_reversed(struct wf_importer *im, const char *const *groups,
                                                bool negated)
{
    struct wf_label_test t = {.value = groups[1]};
    t.how = strchr(groups[2], '=') ? WF_COMPARE_EQUALS : WF_COMPARE_CONTAINS;
    t.negated = negated != (*groups[2] == '!' || *groups[2] == 'n');
    return test_field(im, groups + 3, t);
}

static struct wf_import_condition read_list(struct wf_importer *im, const char *const *groups,
                                            bool negated)
{
    g_auto(GStrv) parts = g_regex_split_simple(STRING, groups[5], 0, 0);
    struct wf_label_test t = {.negated = negated != (*groups[4] != '\0')};
    struct wf_import_condition when = wf_when_constant(t.negated);
    for (unsigned i = 1, n = g_strv_length(parts); i < n && !when.unsupported; i += 2) {
        t.value = parts[i];
        when = wf_when_combine(im, t.negated, when, test_field(im, groups + 1, t));
    }
    return when;
}

static struct wf_import_condition read_call(struct wf_importer *im, const char *const *groups,
                                            bool negated)
{
    struct wf_label_test t = {.value = groups[5], .how = WF_COMPARE_SEARCH, .negated = negated};
    if (strcmp(groups[4], "startswith") == 0)
        t.how = WF_COMPARE_PREFIX;
    else if (strcmp(groups[4], "endswith") == 0)
        t.how = WF_COMPARE_SUFFIX;
    else if (strcmp(groups[4], "regex_match") == 0)
        t.value = wf_arena_printf(im->a, "^(%s)", t.value);
    return test_field(im, groups + 1, t);
}

static struct wf_import_condition read_defined(struct wf_importer *im, const char *const *groups,
                                               bool negated)
{
    return test_field(
        im, groups + 1,
        (struct wf_label_test){.value = "", .negated = negated == (*groups[4] != '\0')});
}

#define TAG(text) "\\{%-?\\s*" text "\\s*-?%\\}\\s*"

static struct wf_import_condition read_template(struct wf_importer *im, const char *text)
{
    static const struct wf_comparison_syntax syntax[] = {
        {FIELD "\\s*([=!])=\\s*" VALUE, read_equals},
        {STRING "\\s*([=!]=|in|not in)\\s*" FIELD, read_reversed},
        {FIELD "\\s+(not )?in\\s*\\[((?:\\s*" STRING "\\s*,?)+)\\s*\\]", read_list},
        {FIELD "(?|\\.(startswith|endswith)|\\s*\\|\\s*(regex_match|regex_search))\\(" STRING "\\)",
         read_call},
        {FIELD "\\s+is (not )?defined", read_defined},
        {0}};
    static const char frame[] = "\\A(?|\\{\\{-?(.*?)-?\\}\\}|" TAG(
        "if\\b(.*?)") "(?:true|1)\\s*"
                      "(?:" TAG("else") "(?:false|0)\\s*)?" TAG("endif") ")\\z";
    g_auto(GStrv) parts = g_regex_split_simple(frame, text, G_REGEX_DOTALL | G_REGEX_CASELESS, 0);
    if (g_strv_length(parts) < 2)
        return wf_when_unsupported(im, "the template", text);
    return wf_when_expression(im, parts[1], syntax);
}

// --- regular expressions for the payload's JSON text ---------------------------------------------

static struct wf_import_condition test_member(struct wf_importer *im, const char *name,
                                              const char *pattern)
{
    wf_import_remark(im, "a route searched the whole payload for a field, and now tests only the "
                         "label with that name");
    struct wf_import_condition when =
        wf_when_label(im, (struct wf_label_test){name, pattern, WF_COMPARE_REGEX, .partial = true});
    if (when.unsupported ||
        !g_regex_match_simple(wf_arena_printf(im->a, "\\A(?:%s)\\z", pattern), "", 0, 0))
        return when;
    // A matcher takes a missing label for an empty one, but the member had to exist.
    return wf_when_combine(im, true, when,
                           wf_when_label(im, (struct wf_label_test){name, "", .negated = true}));
}

#define QUOTE "\\\\?\""
#define SPACE "(?:(?:\\\\? |\\\\s|\\[ \\])[*+?]?)*"
#define ANY   "(?:\\.\\*)?"

// Reads alternatives such as "name": "pattern". The last one may lack its closing quote.
static struct wf_import_condition read_regex(struct wf_importer *im, const char *text)
{
    static const char member[] = ANY QUOTE "([\\w-]+)" QUOTE SPACE "\\\\?:" SPACE QUOTE "([^\"]*?)"
                                           "(" QUOTE ANY "(?:\\|(?!\\z)|\\z)|\\z)";
    const char *flags = g_str_has_prefix(text, "(?i)") ? "(?i)" : "";
    g_autoptr(GRegex) regex = g_regex_new(member, G_REGEX_ANCHORED, 0, NULL);
    struct wf_import_condition when = wf_when_constant(false);
    const char *rest = text + strlen(flags);
    if (strcmp(rest, ".*") == 0)
        return wf_when_constant(true);
    do {
        g_autoptr(GMatchInfo) match = NULL;
        if (!g_regex_match(regex, rest, 0, &match))
            return wf_when_unsupported(im, "the condition", text);
        g_auto(GStrv) groups = g_match_info_fetch_all(match);
        const char *pattern =
            wf_arena_printf(im->a, *groups[3] ? "%s%s" : "%s(%s).*", flags, groups[2]);
        when = wf_when_combine(im, false, when, test_member(im, groups[1], pattern));
        rest += strlen(groups[0]);
    } while (*rest && !when.unsupported);
    return when;
}

struct wf_import_condition wf_grafana_filter(struct wf_importer *im, json_t *route)
{
    const char *text = g_strstrip(wf_arena_text(im->a, wf_dump_text(route, "routing_regex")));
    return wf_dump_is(route, "routing_type", "jinja2") ? read_template(im, text)
                                                       : read_regex(im, text);
}
