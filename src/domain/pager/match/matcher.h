// SPDX-License-Identifier: Apache-2.0
// Matchers as Alertmanager writes them: env=prod, env!="prod", host=~"db.*", host!~db1|db2. A label
// that is missing is empty. Pure functions, any thread.
#ifndef WF_PAGER_MATCHER_H
#define WF_PAGER_MATCHER_H

#include <stdbool.h>

#include "base/limits.h"
#include "base/limits/alerts.h"
#include "watchfire/v1/alert.pb-c.h"

struct wf_matcher {
    bool negated, pattern;
    char name[WF_NAME_MAX + 1], value[WF_MATCHERS_BYTES + 1];
};

// These read the stored form; domain/pager/match/matcher_syntax.h reads what users type.
// Return what is wrong with a matcher, or NULL. Only wf_matcher_fault() checks its pattern.
const char *wf_matcher_read(const char *text, struct wf_matcher *out);
const char *wf_matcher_fault(const char *text);

// Returns the value of an alert's label. Without such a label, "service", "severity", "source" and
// "summary" are the alert's own, and others "".
const char *wf_label_of(const char *service, const Wf__Signal *s, const char *name);

// True if the alert has lost that label, or a part of it, or may have.
bool wf_label_is_cut(const Wf__Signal *s, const char *name);

enum wf_match {
    WF_MATCH_NO,
    WF_MATCH_YES,
    WF_MATCH_UNKNOWN, // it depends on something that was cut
};
// How = and =~ treat a list of responders or teams. A silence needs every recipient to match, so
// that one team's silence does not take the page from another team.
enum wf_match_mode { WF_ANY_RECIPIENT, WF_EVERY_RECIPIENT };

// Takes its work off *steps, and returns NO if that is negative afterwards.
enum wf_match wf_matchers_test(const char *const *matchers, size_t n, const char *service,
                               const Wf__Signal *s, enum wf_match_mode mode, int64_t *steps);

// True if all match for certain. Takes its work off *steps, and is false if that is negative afterwards.
bool wf_matchers_match(const char *const *matchers, size_t n, const char *service,
                       const Wf__Signal *s, int64_t *steps);

#endif
