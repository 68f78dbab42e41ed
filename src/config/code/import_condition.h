// SPDX-License-Identifier: Apache-2.0
// The condition of another pager's routing rule, as alternatives that each fit one route.
// Everything lives in the importer's arena and is never changed.
#ifndef WF_CODE_IMPORT_CONDITION_H
#define WF_CODE_IMPORT_CONDITION_H

#include "base/limits/alerts.h"
#include "config/code/importer.h"

struct wf_alternative {
    size_t n;
    const char *matchers[WF_MATCHERS_MAX];
    bool on_details[WF_MATCHERS_MAX]; // see Route.detail_matchers
    const bool *minutes;              // of the week, from Monday; NULL: all
    const char *zone;
};

struct wf_import_condition {
    size_t n; // 0: it never matches
    const struct wf_alternative *any;
    const char *unsupported; // what routes cannot express, or NULL
    bool narrower, wider;    // it may match fewer, or more alerts than in the old pager
};

enum wf_comparison {
    WF_COMPARE_EQUALS,
    WF_COMPARE_CONTAINS,
    WF_COMPARE_PREFIX,
    WF_COMPARE_SUFFIX,
    WF_COMPARE_REGEX,  // the whole value
    WF_COMPARE_SEARCH, // a regular expression, anywhere in the value
};

struct wf_label_test {
    const char *label, *value;
    enum wf_comparison how;
    bool negated, any_case, on_details;
    bool partial; // the old pager also found the value in places that the label does not cover
};

struct wf_import_condition wf_when_constant(bool matches);
struct wf_import_condition wf_when_unsupported(struct wf_importer *im, const char *what,
                                               const char *text);
struct wf_import_condition wf_when_label(struct wf_importer *im, struct wf_label_test test);
// One matcher for a label that has either value, in any case.
struct wf_import_condition wf_when_either(struct wf_importer *im, const char *label, const char *a,
                                          const char *b);
// minutes: as wf_old_hours() sets them; NULL: always.
struct wf_import_condition wf_when_time(struct wf_importer *im, const bool *minutes,
                                        const char *zone, bool negated);
// a and b if all is set, else a or b.
struct wf_import_condition wf_when_combine(struct wf_importer *im, bool all,
                                           struct wf_import_condition a,
                                           struct wf_import_condition b);
// Returns the condition, or one that always matches if routes would miss some of its alerts.
struct wf_import_condition wf_when_widest(struct wf_import_condition when);

// Reports a rule of the old pager that changes alerts. The changed alerts match both conditions.
void wf_import_unimported_rule(struct wf_importer *im, Wf__UnimportedRule rule,
                               struct wf_import_condition filter,
                               struct wf_import_condition evidence);

// One kind of comparison in an expression language. groups has at least 8 strings.
struct wf_comparison_syntax {
    const char *regex;
    struct wf_import_condition (*read)(struct wf_importer *im, const char *const *groups,
                                       bool negated);
};

// Parses comparisons joined by "and", "or", "not" and parentheses. syntax ends with a NULL regex.
struct wf_import_condition wf_when_expression(struct wf_importer *im, const char *text,
                                              const struct wf_comparison_syntax *syntax);

#endif
